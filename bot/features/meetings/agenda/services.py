"""Adding, editing and deleting the items of a meeting's agenda."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.features.assembly.models import AgendaItem, Ballot, Meeting, MeetingStage, filter_standing
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.corrections import changing_facts
from bot.features.assembly.operations.roll import release_newcomers
from bot.features.assembly.operations.times import record_business
from bot.features.decisions.typed import save_item
from bot.features.meetings.agenda import forms
from bot.framework.forms.draft import Answers
from bot.framework.records import copies
from bot.framework.records.declaration import type_of
from bot.framework.records.editing import delete_record
from bot.framework.records.models import Audience, Change
from bot.framework.request import Context, Request
from bot.framework.screen import Icon, Meta, Screen, Text
from bot.lib.refusal import Refusal

NOTE_TAKING_PAUSE = timedelta(hours=1)
"""For how long after the user's last action a chat text is a note, once the meeting is over."""


def is_changeable(meeting: Meeting) -> bool:
    """Return whether the items and ballots of a meeting can be changed from their own screens.

    They cannot if it is cancelled, or is an absentee vote, whose items only follow its questions.
    """
    return not meeting.is_remote_or_cancelled


def get_meeting(context: Context, part: AgendaItem | Ballot) -> Meeting:
    """Return the meeting of an item or a ballot; raise Refusal unless it `is_changeable`."""
    meeting = context.store.meetings.get(part.meeting_id)
    meeting.check_is_not_cancelled()
    if not is_changeable(meeting):
        raise Refusal("button-expired")
    return meeting


def check_is_changeable(context: Context, part: AgendaItem | Ballot) -> None:
    """Raise Refusal unless the meeting of an item or a ballot `is_changeable`."""
    get_meeting(context, part)


def is_being_minuted(context: Context, meeting: Meeting) -> bool:
    """Return whether the meeting is running, or is over and has no minutes yet."""
    has_begun = is_changeable(meeting) and meeting.stage(context.now) is not MeetingStage.BEFORE
    return has_begun and context.store.minutes.find_latest(meeting.id) is None


def takes_chat_notes(request: Request, meeting: Meeting) -> bool:
    """Return whether a text that is typed under an item's screen in the chat is a note.

    It is not if the screen has merely been lying in the chat since the meeting.
    """
    is_recent = request.last_action_at and request.now < request.last_action_at + NOTE_TAKING_PAUSE
    is_at_work = is_recent or meeting.stage(request.now) is MeetingStage.RUNNING
    return bool(is_at_work) and is_being_minuted(request, meeting)


def list_ballots(context: Context, item: AgendaItem) -> list[Ballot]:
    all_ballots = context.store.ballots.list_for_meeting(item.meeting_id)
    return [ballot for ballot in all_ballots if ballot.agenda_item_id == item.id]


def has_notice_arrived(context: Context, meeting: Meeting) -> bool:
    """Return whether anybody may have read the agenda, so that a new item is a late one."""
    return any(copy.may_have_arrived for copy in copies.list_notices(context, meeting))


def add_item(request: Request, meeting: Meeting, answers: Answers) -> AgendaItem:
    """Add an item at the end of the agenda, and correct the notices that were sent."""
    number = len(request.store.agenda.list_for(meeting.id)) + 1
    empty = AgendaItem(meeting_id=meeting.id, number=number, title="")
    is_late = has_notice_arrived(request, meeting)
    item = replace(forms.apply_answers(empty, answers), is_late=is_late)
    with changing_facts(request, meeting):
        item = replace(item, id=request.store.agenda.add(replace(item, decided="")).id)
        save_item(request, item)
    copies.update_copies(request, meeting)
    return item


def list_editable(request: Request, item: AgendaItem) -> Collection[str]:
    meeting = request.store.meetings.get(item.meeting_id)
    if not is_changeable(meeting):
        return ()
    return forms.to_answers(item).keys()


def save_edit(request: Request, item: AgendaItem, answers: Answers) -> None:
    """Save an edited item, and correct the meeting's notices.

    Its first notes mark it as considered, unless they are written before the meeting.

    Raises:
        Refusal: If an item on which there was a vote would count as not considered, or a
            typed resolution that is final would be gone.
    """
    meeting = get_meeting(request, item)
    edited = forms.apply_answers(item, answers)
    is_first_note = edited.has_notes and not item.has_notes
    if (
        is_first_note
        and meeting.stage(request.now) is not MeetingStage.BEFORE
        and not item.is_reached
    ):
        edited = replace(edited, is_reached=True)
    ballots = list_ballots(request, item)
    was_voted_on = any(ballot.opened_at for ballot in filter_standing(ballots))
    if was_voted_on and not edited.is_reached:
        raise Refusal("item-was-voted-on")
    with changing_facts(request, meeting):
        save_item(request, edited)
    redraw_business(request, meeting.id)
    for decision in request.store.decisions.list_typed(meeting.id):
        request.redraw_cards(decision)
    if is_first_note and request.now >= meeting.starts_at:  # earlier notes are preparation
        record_business(request, meeting.id)
    copies.update_copies(request, meeting)


def audience(context: Context, item: AgendaItem) -> Audience:
    """Return who can be told of a change: the meeting's invitees, until it begins."""
    meeting = context.store.meetings.get(item.meeting_id)
    if not is_changeable(meeting) or meeting.stage(context.now) is not MeetingStage.BEFORE:
        return Audience()
    return type_of(context, meeting).messages.audience(context, meeting)


def amend_correction(
    context: Context, item: AgendaItem, _changes: Sequence[Change], message: Screen
) -> Screen:
    """Say on the agenda of which meeting the corrected item stands."""
    meeting = context.store.meetings.get(item.meeting_id)
    place = Text.of("item-on-agenda", number=item.number, title=meeting.title, at=meeting.starts_at)
    return message.amend_heading(meta=[Meta(Icon.CALENDAR, place)])


def is_relied_on(context: Context, item: AgendaItem) -> bool:
    """Return whether an item must stay: it has opened ballots or action items, or is minuted."""
    store = context.store
    meeting = store.meetings.get(item.meeting_id)
    action_items = store.action_items.list_for_meeting(meeting.id)
    return (
        not is_changeable(meeting)
        or store.minutes.find_latest(meeting.id) is not None
        or any(action_item.agenda_item_id == item.id for action_item in action_items)
        or any(ballot.opened_at for ballot in list_ballots(context, item))
    )


def delete_item(request: Request, item: AgendaItem) -> None:
    """Delete an item with its prepared ballots, and close the gap in the numbers."""
    store = request.store
    for ballot in list_ballots(request, item):
        delete_record(request, ballot)
    store.agenda.delete(item.id)
    release_newcomers(request, item.meeting_id)
    for number, other in enumerate(store.agenda.list_for(item.meeting_id), 1):
        if other.number != number:
            store.agenda.update(replace(other, number=number))
    copies.update_copies(request, store.meetings.get(item.meeting_id))
