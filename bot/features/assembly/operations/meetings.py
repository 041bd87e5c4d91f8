"""Closing, cancelling and deleting a meeting or an absentee vote. Nothing here is sent."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.features.assembly.models import Meeting, Member, Seat, filter_standing
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.cards import redraw_business
from bot.features.assembly.operations.past_members import list_members_at
from bot.features.assembly.operations.roll import (
    MeetingT,
    list_invited_ids,
    list_roll,
    save_roll,
    to_seats,
)
from bot.features.roadmap.template import allow_time_to_sign, follow_held_meeting
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.refusal import Refusal


def close_meeting(context: Context, meeting: MeetingT) -> MeetingT:
    """Fix the roll and count the open ballots, except paper ones. It is safe to repeat."""
    if meeting.is_finished:
        return meeting
    store = context.store
    seats = list_roll(context, meeting)
    meeting = replace(save_roll(context, meeting, seats), closed_at=context.now)
    store.meetings.update(meeting)
    context.audit("meeting closed", meeting=meeting.id)
    context.redraw_cards(meeting)
    redraw_business(context, meeting.id)
    for ballot in store.ballots.list_for_meeting(meeting.id):
        if ballot.is_open_electronically:
            ballots.close_ballot(context, ballot)
    allow_time_to_sign(context, meeting)
    # One that closed by itself, with no sign that it took place, may yet be postponed.
    if context.actor_id or meeting.began_at or any(seat.is_present for seat in seats):
        follow_held_meeting(context, meeting)
    return meeting


def is_on_record(context: Context, meeting: Meeting) -> bool:
    """Return whether anything has been put to the vote or minuted."""
    if context.store.minutes.find_latest(meeting.id):
        return True
    return any(ballot.opened_at for ballot in context.store.ballots.list_for_meeting(meeting.id))


def may_correct_roll(context: Context, meeting: Meeting) -> bool:
    """Return whether a meeting was entered after the event, and nothing rests on its roll yet."""
    if meeting.called_at or not meeting.closed_at:
        return False
    return not is_on_record(context, meeting)


def list_later_seats(context: Context, meeting: Meeting) -> list[Seat]:
    """Return seats for the present members who are not on a roll that can still be corrected.

    The log only knows when staff entered an organisation, which may have been a member for long.
    So staff can say that it came, and that puts it on the roll.
    """
    if not may_correct_roll(context, meeting):
        return []
    on_roll_ids = set(list_invited_ids(context, meeting))
    members = context.store.bodies.list_members(meeting.body_id)
    return to_seats([member for member in members if member.organisation_id not in on_roll_ids], [])


def correct_roll(context: Context, meeting: Meeting) -> None:
    """Put the members of its day, and whoever came, on the roll of a meeting entered later."""
    if not may_correct_roll(context, meeting):
        return
    stored_seats = context.store.seats.list_for(meeting.id)
    members = list_members_at(context, meeting.body_id, meeting.starts_at)
    member_ids = {member.organisation_id for member in members}
    for seat in stored_seats:
        if seat.is_present and seat.organisation_id not in member_ids:
            members.append(Member(seat.organisation_id, seat.name, seat.votes))
    context.store.seats.replace_all(meeting.id, to_seats(members, stored_seats))


def has_final_result(context: Context, meeting: Meeting) -> bool:
    """Return whether a ballot is final, or the minutes are signed, even if nothing was voted on."""
    if context.store.minutes.find_last_signed(meeting.id):
        return True
    return any(ballot.final_at for ballot in context.store.ballots.list_for_meeting(meeting.id))


def check_may_be_dated(context: Context, meeting: Meeting, began_at: datetime) -> None:
    """Raise Refusal if this beginning would change the date of minutes that have been signed.

    Their decisions are in the register under that date, and people cite them by it.
    """
    signed = context.store.minutes.find_last_signed(meeting.id)
    if signed is None:
        return
    content = context.store.minutes.load_content(signed)
    if began_at.astimezone(ZoneInfo(content.time_zone)).date() != content.day:
        raise Refusal("minutes-date-is-signed", day=content.day)


def cancel_meeting(context: Context, meeting: MeetingT, reason: str) -> MeetingT:
    """Cancel a meeting with all its ballots; raise Refusal if it has a final result."""
    if has_final_result(context, meeting):
        raise Refusal("ballot-is-final")
    standing = filter_standing(context.store.ballots.list_for_meeting(meeting.id))
    ballots.cancel_ballots(context, standing, reason)
    context.remark_on_cards(Subject("minutes", meeting.id), Text("card-minutes-void"))
    redraw_business(context, meeting.id)
    meeting = replace(meeting, cancel_reason=reason)
    context.store.meetings.update(meeting)
    return meeting


def is_relied_on(context: Context, meeting: Meeting) -> bool:
    """Return whether somebody has answered, come or voted, so that it can only be cancelled."""
    if context.store.minutes.find_latest(meeting.id):
        return True
    if any(seat.rsvp or seat.is_present for seat in context.store.seats.list_for(meeting.id)):
        return True
    if any(guest.rsvp for guest in context.store.meetings.list_guests(meeting.id)):
        return True
    all_ballots = context.store.ballots.list_for_meeting(meeting.id)
    return any(ballots.is_relied_on(context, ballot) for ballot in all_ballots)


def delete_meeting(context: Context, meeting: Meeting) -> None:
    """Delete a meeting that nobody has relied on, with its ballots."""
    for ballot in reversed(context.store.ballots.list_for_meeting(meeting.id)):
        context.store.ballots.delete(ballot.id)
        context.redraw_cards(ballot)
    context.store.meetings.delete(meeting.id)
