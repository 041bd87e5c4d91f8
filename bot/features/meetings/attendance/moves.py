"""What a meeting's new time or format does to its RSVPs and check-ins.

Answers are dropped only when people are told, so an edit that is undone before then loses none.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.features.assembly.models import Guest, Meeting, MeetingStage, Rsvp, Seat
from bot.features.assembly.operations import attendance
from bot.features.assembly.operations.meetings import is_on_record
from bot.features.assembly.operations.roll import list_seats
from bot.features.meetings.attendance import rules, services
from bot.framework.dates import local_day
from bot.framework.records import responses
from bot.framework.records.models import Subject
from bot.framework.request import Context


def list_outdated_rsvps(
    context: Context, meeting: Meeting, old_start: datetime, moved_at: datetime
) -> tuple[list[Seat], list[Guest]]:
    """Return those whose answer is no longer offered, or who declined another day.

    Args:
        old_start: The start that people were last told.
        moved_at: When the meeting got its present start. A later "no" is about that one.
    """
    if not rules.takes_rsvps(meeting, context.now):
        return [], []
    is_new_day = local_day(context, old_start) != local_day(context, meeting.starts_at)
    standing = {None, *rules.list_answers(meeting)}

    def is_outdated(answer: Rsvp | None, answered_at: datetime | None) -> bool:
        if answer is Rsvp.NOT_COMING and is_new_day:
            return answered_at is None or answered_at <= moved_at
        return answer not in standing

    times = {
        each.organisation_id: each.answered_at for each in responses.list_for(context, meeting)
    }
    seats = list_seats(context, meeting)
    guests = context.store.meetings.list_guests(meeting.id)
    return (
        [seat for seat in seats if is_outdated(seat.rsvp, times.get(seat.organisation_id))],
        [guest for guest in guests if is_outdated(guest.rsvp, guest.rsvp_at)],
    )


def drop_outdated_rsvps(
    context: Context, meeting: Meeting, old_start: datetime, moved_at: datetime
) -> None:
    """Await new answers from those of `list_outdated_rsvps`."""
    store = context.store
    seats, guests = list_outdated_rsvps(context, meeting, old_start, moved_at)
    store.seats.save(meeting.id, [replace(seat, rsvp=None, rsvp_by=None) for seat in seats])
    store.responses.clear(Subject.of(meeting), [seat.organisation_id for seat in seats])
    store.attendance.clear_guest_rsvps(meeting.id, [guest.person_id for guest in guests])
    if seats or guests:
        context.redraw_cards(meeting)


def list_outdated_check_ins(
    context: Context, old: Meeting, meeting: Meeting
) -> tuple[list[Seat], list[Guest]]:
    """Return who has checked in, if the edit closes check-in again before business has begun."""
    if (
        meeting.stage(context.now) is not MeetingStage.BEFORE
        or old.began_at
        or is_on_record(context, old)
    ):
        return [], []
    return (
        rules.filter_present(context.store.seats.list_for(old.id)),
        rules.filter_present(context.store.meetings.list_guests(old.id)),
    )


def clear_outdated_check_ins(context: Context, old: Meeting, meeting: Meeting) -> None:
    seats, guests = list_outdated_check_ins(context, old, meeting)
    attendance.remove_attendance(context, old, seats)
    guest_ids = [guest.person_id for guest in guests]
    services.set_guests_present(context, old, guest_ids, is_present=False)
