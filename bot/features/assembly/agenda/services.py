"""Adding, editing and deleting the items of a meeting's agenda."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import timedelta

from bot.features.assembly.agenda import forms, rules
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, Stage
from bot.framework.forms.engine import Answers
from bot.framework.records import copies
from bot.framework.records.declaration import type_of
from bot.framework.records.editing import delete_record
from bot.framework.records.models import Audience
from bot.framework.request import Context, Request
from bot.lib.refusal import Refusal

NOTE_TAKING_PAUSE = timedelta(hours=1)
"""After the meeting, a chat text is a note only this soon after the last press."""


def is_changeable(meeting: Meeting) -> bool:
    """An absentee vote's items follow its questions, and have no screen of their own."""
    return not (meeting.is_remote or meeting.cancel_reason)


def get_meeting(context: Context, part: AgendaItem | Ballot) -> Meeting:
    """Return the meeting of an item or a ballot; raise Refusal unless it `is_changeable`."""
    meeting = context.store.meetings.get(part.meeting_id)
    if not is_changeable(meeting):
        raise Refusal("record-is-cancelled" if meeting.cancel_reason else "button-expired")
    return meeting


def is_being_minuted(context: Context, meeting: Meeting) -> bool:
    """Return whether the meeting is running, or is over and has no minutes yet."""
    has_begun = is_changeable(meeting) and meeting.stage(context.now) is not Stage.BEFORE
    return has_begun and context.store.minutes.find_latest(meeting.id) is None


def takes_chat_notes(request: Request, meeting: Meeting) -> bool:
    """Return False for an item's screen that has been lying in the chat since the meeting."""
    is_recent = request.last_action_at and request.now < request.last_action_at + NOTE_TAKING_PAUSE
    is_at_work = is_recent or meeting.stage(request.now) is Stage.RUNNING
    return bool(is_at_work) and is_being_minuted(request, meeting)


def list_ballots(context: Context, item: AgendaItem) -> list[Ballot]:
    all_ballots = context.store.ballots.list_for_meeting(item.meeting_id)
    return [ballot for ballot in all_ballots if ballot.agenda_item_id == item.id]


def add_item(request: Request, meeting: Meeting, answers: Answers) -> AgendaItem:
    number = len(request.store.agenda.list_for(meeting.id)) + 1
    empty = AgendaItem(meeting_id=meeting.id, number=number, title="")
    is_late = any(copy.may_have_arrived for copy in copies.list_notices(request, meeting))
    item = request.store.agenda.add(replace(forms.apply_answers(empty, answers), is_late=is_late))
    copies.update_copies(request, meeting)
    return item


def list_editable(request: Request, item: AgendaItem) -> Collection[str]:
    meeting = request.store.meetings.get(item.meeting_id)
    return forms.to_answers(item).keys() if is_changeable(meeting) else ()


def save_edit(request: Request, item: AgendaItem, answers: Answers) -> None:
    """The first notes show that an item was considered, unless they are written in advance."""
    meeting, edited = get_meeting(request, item), forms.apply_answers(item, answers)
    is_first_note = any(rules.get_notes(edited).values()) > any(rules.get_notes(item).values())
    if is_first_note and meeting.stage(request.now) is not Stage.BEFORE and not item.is_reached:
        edited = replace(edited, is_reached=True)
    was_voted_on = any(b.opened_at and not b.cancel_reason for b in list_ballots(request, item))
    if was_voted_on and not edited.is_reached:
        raise Refusal("item-was-voted-on")
    request.store.agenda.update(edited)
    copies.update_copies(request, meeting)


def audience(context: Context, item: AgendaItem) -> Audience:
    """Until the meeting begins, its invitees can be told of a change."""
    meeting = context.store.meetings.get(item.meeting_id)
    if not is_changeable(meeting) or meeting.stage(context.now) is not Stage.BEFORE:
        return Audience()
    return type_of(context, meeting).messages.audience(context, meeting)


def is_relied_on(context: Context, item: AgendaItem) -> bool:
    """An item with opened ballots or action items stays, as does one in issued minutes."""
    store, meeting = context.store, context.store.meetings.get(item.meeting_id)
    action_items = store.action_items.list_for_meeting(meeting.id)
    return (
        not is_changeable(meeting)
        or store.minutes.find_latest(meeting.id) is not None
        or any(each.agenda_item_id == item.id for each in action_items)
        or any(ballot.opened_at for ballot in list_ballots(context, item))
    )


def delete_item(request: Request, item: AgendaItem) -> None:
    """Delete it with its prepared ballots, and close the gap in the numbers."""
    store = request.store
    for ballot in list_ballots(request, item):
        delete_record(request, ballot)
    store.agenda.delete(item.id)
    for number, other in enumerate(store.agenda.list_for(item.meeting_id), 1):
        if other.number != number:
            store.agenda.update(replace(other, number=number))
    copies.update_copies(request, store.meetings.get(item.meeting_id))
