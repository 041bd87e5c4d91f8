"""Which RSVPs and check-ins a meeting takes, who is assumed to come, and calendar replies."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.features.assembly.models import Meeting, MeetingFormat, Presence, Rsvp, Seat
from bot.features.meetings.attendance import rules
from bot.features.people.models import Listing, ListingRole
from bot.lib.refusal import Refusal

START, SECOND = datetime(2026, 3, 16, 3, tzinfo=UTC), timedelta(seconds=1)
MEETING = Meeting(
    ref="r",
    title="Собрание",
    starts_at=START,
    ends_at=START,
    format=MeetingFormat.BOTH,
    place="Зал",
    link="https://v.example",
)
IN_HALL = replace(MEETING, format=MeetingFormat.HALL, link=None)
ONLINE = replace(MEETING, format=MeetingFormat.ONLINE, place=None)
SEAT = Seat(1, "Лад", votes=True)


def listing(person_id: int, role: ListingRole) -> Listing:
    missing = dict.fromkeys(("name", "position", "phone", "email", "power", "listed_by"))
    known = {"language": "ru", "listed_at": START, "channel": "none"}
    return Listing(person_id, 1, person_id, role=role, has_signed_in=False, **missing, **known)


MAIN, DEPUTY, CONTACT = map(listing, (1, 2, 3), ListingRole)


def test_answers_depend_on_the_place_and_the_link():
    rest = (Rsvp.COLLEAGUE, Rsvp.NOT_COMING)
    assert rules.list_answers(MEETING) == (Rsvp.COMING, Rsvp.ONLINE, *rest)
    assert rules.list_answers(IN_HALL) == (Rsvp.COMING, *rest)
    assert rules.list_answers(ONLINE) == (Rsvp.ONLINE, *rest)


@pytest.mark.parametrize(
    ("meeting", "now", "key"),
    [
        (MEETING, START, "rsvp-closed"),
        (replace(MEETING, closed_at=START - 2 * SECOND), START - SECOND, "rsvp-closed"),
        (replace(MEETING, cancel_reason="Карантин"), START - SECOND, "record-is-cancelled"),
        (ONLINE, START - SECOND, "attendance-mode-impossible"),
    ],
)
def test_rsvp_is_taken_until_the_start(meeting: Meeting, now: datetime, key: str):
    rules.check_rsvp(MEETING, Rsvp.COMING, START - SECOND)
    with pytest.raises(Refusal, match=key):
        rules.check_rsvp(meeting, Rsvp.COMING, now)


def test_attendance_is_taken_from_an_hour_ahead_unless_cancelled():
    opening = START - timedelta(hours=1)
    rules.check_takes_attendance(MEETING, opening)
    rules.check_takes_attendance(MEETING, START + timedelta(days=400))
    with pytest.raises(Refusal, match="attendance-not-open"):
        rules.check_takes_attendance(MEETING, opening - SECOND)
    with pytest.raises(Refusal, match="record-is-cancelled"):
        rules.check_takes_attendance(replace(MEETING, cancel_reason="Карантин"), START)


@pytest.mark.parametrize(
    ("rsvp", "rsvp_by", "listings", "attendee_id"),
    [
        (None, None, [DEPUTY, MAIN], 1),
        (Rsvp.COMING, 2, [MAIN, DEPUTY], 2),
        (Rsvp.ONLINE, 3, [MAIN, DEPUTY, CONTACT], 1),
        (Rsvp.COMING, 99, [MAIN, DEPUTY], 1),
        (Rsvp.COMING, 3, [DEPUTY, CONTACT], 2),
        (Rsvp.COMING, 3, [CONTACT], None),
        (Rsvp.COLLEAGUE, 1, [MAIN], None),
        (Rsvp.COLLEAGUE, 3, [MAIN, DEPUTY, CONTACT], None),
        (Rsvp.NOT_COMING, 1, [MAIN], None),
    ],
)
def test_attendee_is_never_somebody_who_said_they_would_be_away(
    rsvp, rsvp_by, listings, attendee_id
):
    seat = rules.as_entered(replace(SEAT, rsvp=rsvp, rsvp_by=rsvp_by), listings)
    assert seat.attendee_id == attendee_id


@pytest.mark.parametrize(
    ("rsvp", "presence"),
    [
        (Rsvp.ONLINE, Presence.ONLINE),
        (Rsvp.COMING, Presence.IN_PERSON),
        (Rsvp.COLLEAGUE, Presence.PRESENT),
        (None, Presence.PRESENT),
    ],
)
def test_tick_confirms_only_a_promised_way_of_attending(rsvp, presence):
    seat = replace(rules.as_entered(replace(SEAT, rsvp=rsvp), []), is_present=True)
    assert rules.presence_of(seat) is presence
    assert rules.presence_of(replace(seat, has_left=True)) is Presence.LEFT
    assert rules.as_entered(seat, [MAIN]) == seat


def test_entry_is_awaited_until_staff_enter_somebody_or_the_meeting_closes():
    came, closed = replace(SEAT, is_present=True), replace(MEETING, closed_at=START)
    assert rules.awaits_entry(MEETING, [came])
    assert rules.awaits_entry(closed, [SEAT])
    assert not rules.awaits_entry(closed, [came])
    assert not rules.awaits_entry(MEETING, [replace(came, is_entered=True)])


@pytest.mark.parametrize(
    ("meeting", "before", "is_accepted", "after"),
    [
        (MEETING, None, True, Rsvp.COMING),
        (ONLINE, Rsvp.NOT_COMING, True, Rsvp.ONLINE),
        (MEETING, Rsvp.ONLINE, True, Rsvp.ONLINE),
        (MEETING, Rsvp.COMING, False, Rsvp.NOT_COMING),
        (MEETING, Rsvp.COLLEAGUE, False, Rsvp.COLLEAGUE),
    ],
)
def test_calendar_keeps_a_more_exact_answer(meeting, before, is_accepted, after):
    seat = replace(SEAT, rsvp=before)
    assert rules.answer_from_calendar(meeting, seat, is_accepted=is_accepted) is after
