"""The item that a meeting is discussing."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly.models import AgendaItem, Meeting
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.times import record_business
from bot.framework.request import Context


def find_current(items: Sequence[AgendaItem], meeting: Meeting) -> AgendaItem | None:
    """Return the current item among a meeting's items; None only if the agenda is empty."""
    return get_current(items, meeting) if items else None


def get_current(items: Sequence[AgendaItem], meeting: Meeting) -> AgendaItem:
    """Return the current item of an agenda that is not empty."""
    for item in items:
        if item.id == meeting.current_item_id:
            return item
    return items[0]


def list_considered_ids(
    context: Context, meeting: Meeting, items: Sequence[AgendaItem]
) -> set[int]:
    """Return the ids of those of a meeting's items that its minutes would print as considered."""
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    action_items = context.store.action_items.list_for_meeting(meeting.id)
    with_outcome = {action_item.agenda_item_id for action_item in action_items}
    with_outcome |= {ballot.agenda_item_id for ballot in ballots if ballot.verdict}
    return {item.id for item in items if item.was_considered(has_outcome=item.id in with_outcome)}


def make_current(context: Context, meeting: Meeting, item: AgendaItem) -> None:
    """Move the meeting to an item, which then counts as considered."""
    context.store.meetings.update(replace(meeting, current_item_id=item.id))
    context.store.agenda.update(replace(item, is_reached=True))
    record_business(context, meeting.id)
    redraw_business(context, meeting.id)
