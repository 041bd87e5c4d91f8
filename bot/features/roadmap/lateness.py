"""Who may see that a milestone or action item is late: only staff, and an owner with a vote.

Whatever shows an item's state to a member must take it from here, not from `ActionItem.stage`.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import cache

from bot.features.roadmap.models import ActionItem, ActionItemStage
from bot.framework.records.models import Subject
from bot.framework.request import Request

StageFinder = Callable[[ActionItem], ActionItemStage]


def stage_on_paper(item: ActionItem, today: date) -> ActionItemStage | None:
    """Return the stage for a paper of the staff; None if the paper shows the date alone.

    That is so for an observer's past-due item, which is neither called late nor still planned.
    """
    stage = item.stage(today)
    if stage is ActionItemStage.OVERDUE and item.is_for_observer:
        return None
    return stage


def public_stage(item: ActionItem, today: date) -> ActionItemStage:
    """Return the stage that any member may see: an overdue item is one that is due soon."""
    stage = item.stage(today)
    if stage is ActionItemStage.OVERDUE:
        return ActionItemStage.SOON
    return stage


def visible_stages(request: Request) -> StageFinder:
    """Return a function that gives the stage of an item as the user may see it.

    To anybody but its owner and the staff, an overdue item is one that is due soon. An item for
    everybody is late only to those who still owe their report. Call this once for a whole list:
    the function then makes at most two queries.
    """

    @cache
    def list_own_ids() -> set[int]:
        return set(request.list_own_ids())

    @cache
    def list_owed() -> set[Subject]:
        awaited = request.store.responses.list_awaited_from(request.actor.id)
        return {response.subject for response in awaited}

    def is_owner(item: ActionItem) -> bool:
        if item.is_for_everybody:
            return Subject.of(item) in list_owed()
        if item.has_owner_left or item.is_for_observer:
            return False
        return item.organisation_id in list_own_ids()

    def find_stage(item: ActionItem) -> ActionItemStage:
        stage = item.stage(request.today)
        if stage is not ActionItemStage.OVERDUE or request.actor.is_organiser or is_owner(item):
            return stage
        return public_stage(item, request.today)

    return find_stage
