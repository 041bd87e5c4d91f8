"""Milestones whose decision was repealed. They stay done until staff reopen or keep them."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.home.my_tasks import staff_only
from bot.features.roadmap import callbacks
from bot.features.roadmap.models import Milestone, State
from bot.framework.feature import Task
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Icon, Text


def select_affected(context: Context, milestones: Sequence[Milestone]) -> list[Milestone]:
    """Return those that are done by a decision which has since been repealed."""
    decision_ids = [item.decision_id for item in milestones if item.decision_id]
    if not decision_ids:
        return []
    decisions = context.store.decisions.get_many(decision_ids).values()
    repealed_ids = {decision.id for decision in decisions if decision.repealed_by_id}
    done = [item for item in milestones if item.state is State.DONE]
    return [item for item in done if item.decision_id in repealed_ids]


@staff_only
def list_tasks(request: Request) -> list[Task]:
    tasks = []
    for item in select_affected(request, request.store.action_items.list_milestones()):
        title = Text.of("as-is", text=item.text)
        button = Button(Text("record-open"), callbacks.ShowActionItem(item.id))
        detail = Text("task-decision-repealed")
        tasks.append(Task(None, title, button, detail=detail, icon=Icon.MILESTONE))
    return tasks
