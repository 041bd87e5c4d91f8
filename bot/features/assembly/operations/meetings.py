"""Closing, cancelling and deleting a meeting or an absentee vote. Nothing here is sent."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import TypeVar
from zoneinfo import ZoneInfo

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.roll import list_seats
from bot.framework.request import Context
from bot.lib.refusal import Refusal

MeetingT = TypeVar("MeetingT", bound=Meeting)


def close_meeting(context: Context, meeting: MeetingT) -> MeetingT:
    """Fix the roll and count the open ballots, except paper ones. It is safe to repeat."""
    if meeting.closed_at or meeting.cancel_reason:
        return meeting
    store = context.store
    store.seats.replace_all(meeting.id, list_seats(context, meeting))
    quorum = store.bodies.get(meeting.body_id).terms.quorum
    meeting = replace(meeting, closed_at=context.now, quorum=quorum)
    store.meetings.update(meeting)
    context.audit("meeting closed", meeting=meeting.id)
    for ballot in store.ballots.list_for_meeting(meeting.id):
        if ballot.is_open and not ballot.is_on_paper:
            ballots.close_ballot(context, ballot)
    return meeting


def has_final_result(context: Context, meeting: Meeting) -> bool:
    """Return whether a ballot is final, or the minutes are signed, even if nothing was voted on."""
    if any(edition.is_signed for edition in context.store.minutes.list_editions(meeting.id)):
        return True
    return any(ballot.final_at for ballot in context.store.ballots.list_for_meeting(meeting.id))


def check_may_be_dated(context: Context, meeting: Meeting, began_at: datetime) -> None:
    """Raise Refusal if this beginning would change the date of minutes that have been signed.

    Their decisions are in the register under that date, and people cite them by it.
    """
    editions = context.store.minutes.list_editions(meeting.id)
    signed = [edition for edition in editions if edition.is_signed]
    if not signed:
        return
    content = context.store.minutes.load_content(signed[0])
    if began_at.astimezone(ZoneInfo(content.time_zone)).date() != content.day:
        raise Refusal("minutes-date-is-signed", day=content.day)


def cancel_meeting(context: Context, meeting: MeetingT, reason: str) -> MeetingT:
    """Cancel a meeting with all its ballots; raise Refusal if it has a final result."""
    if has_final_result(context, meeting):
        raise Refusal("ballot-is-final")
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        if not ballot.cancel_reason:
            ballots.cancel_ballot(context, ballot, reason)
    meeting = replace(meeting, cancel_reason=reason)
    context.store.meetings.update(meeting)
    return meeting


def is_relied_on(context: Context, meeting: Meeting) -> bool:
    """Return whether somebody has answered, come or voted, so that it can only be cancelled."""
    if context.store.minutes.find_latest(meeting.id):
        return True
    if any(seat.rsvp or seat.is_present for seat in context.store.seats.list_for(meeting.id)):
        return True
    all_ballots = context.store.ballots.list_for_meeting(meeting.id)
    return any(ballots.is_relied_on(context, ballot) for ballot in all_ballots)


def delete_meeting(context: Context, meeting: Meeting) -> None:
    """Delete a meeting that nobody has relied on, with its ballots."""
    for ballot in reversed(context.store.ballots.list_for_meeting(meeting.id)):
        context.store.ballots.delete(ballot.id)
    context.store.meetings.delete(meeting.id)
