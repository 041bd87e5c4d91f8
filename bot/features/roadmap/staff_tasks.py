"""The milestones and action items among the tasks of staff."""

from __future__ import annotations

from dataclasses import replace

from bot.features.home.my_tasks import staff_only
from bot.features.roadmap import callbacks, lifecycle, views
from bot.features.roadmap.models import ActionItem, ActionItemStage
from bot.framework.dates import was_due
from bot.framework.feature import NEAR_FUTURE, Task
from bot.framework.records import call_list, responses
from bot.framework.request import Request
from bot.framework.screen import Button, Icon, Row, Text


@staff_only
def list_tasks(request: Request) -> list[Task]:
    """Return the staff's and observers' items, late ones, and those to close or reassign.

    A distant milestone is on the road map, and becomes a task when it is near.
    """
    tasks = []
    for item in request.store.action_items.list_open():
        if task := _find_task(request, item):
            tasks.append(task)
    return tasks


def _find_task(request: Request, item: ActionItem) -> Task | None:
    title = Text.of("as-is", text=item.text)
    button = Button(Text("record-open"), callbacks.ShowActionItem(item.id))
    task = Task(None, title, button, icon=Icon.MILESTONE)
    if item.is_reported:
        read = replace(button, label=Text("task-reported-button"))
        return replace(task, detail=Text("task-reported"), button=read)
    if item.has_owner_left:
        return replace(task, detail=Text("task-owner-left"))

    task = replace(task, deadline=lifecycle.deadline(request, item))
    if item.stage(request.today) is ActionItemStage.OVERDUE:
        return _as_late(request, item, task)
    if item.due > request.today + NEAR_FUTURE and (item.is_milestone or item.is_for_observer):
        return None
    if item.is_for_observer:
        return replace(task, detail=Text.of("task-ask-observer", name=item.organisation))
    is_for_user = item.is_for_staff and item.person_id in {None, request.actor.id}
    return task if is_for_user and not item.is_unassigned else None


def _as_late(request: Request, item: ActionItem, task: Task) -> Task | None:
    """Name the owner, and offer the call list while a report is awaited."""
    due = was_due(request, lifecycle.deadline(request, item))
    in_chat = Row(task.text, [due], link=task.button.callback)
    task = replace(task, is_late=True, in_chat=in_chat, advice=Text("task-late-advice"))
    if item.is_for_staff:
        return task
    task = replace(task, detail=views.assignee_text(item))
    is_forgotten = lifecycle.deadline(request, item) < request.now - responses.OVERDUE_TASK_TTL
    if item.is_backdated or is_forgotten or item.is_for_observer:
        return task
    if item.is_milestone:
        return replace(task, secondary_button=call_list.call_button(item))
    return None  # `response_tasks.list_tasks` says how many have not reported
