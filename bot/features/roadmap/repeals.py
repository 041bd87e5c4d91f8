"""Milestones whose decision was repealed. They stay done until staff reopen or keep them."""

from __future__ import annotations

from bot.features.home.my_tasks import staff_only
from bot.features.roadmap import callbacks
from bot.features.roadmap.models import Milestone
from bot.framework.feature import Task
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Icon, Text


def is_affected(context: Context, milestone: Milestone) -> bool:
    """Return whether it is done by a decision which has since been repealed."""
    affected = context.store.action_items.list_done_by_repealed_decisions()
    return any(item.id == milestone.id for item in affected)


@staff_only
def list_tasks(request: Request) -> list[Task]:
    tasks = []
    for item in request.store.action_items.list_done_by_repealed_decisions():
        title = Text.of("as-is", text=item.text)
        button = Button(Text("record-open"), callbacks.ShowActionItem(item.id))
        detail = Text("task-decision-repealed")
        tasks.append(Task(None, title, button, detail=detail, icon=Icon.MILESTONE))
    return tasks
