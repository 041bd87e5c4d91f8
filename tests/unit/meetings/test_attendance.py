"""Attendance: quorum, check-in period, authority and check-in codes."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.ballots.quorum_and_counting.majorities import QuorumRule
from bot.meetings.attendance.quorum import meeting_quorum
from bot.meetings.attendance.rules import (
    CODE_ATTEMPTS_BEFORE_DELAY,
    AttendanceMode,
    Attendee,
    CheckInRecord,
    FailedCodeAttempts,
    Quorum,
    RollEntry,
    check_attendance_mode,
    check_can_open_check_in,
    check_can_self_check_in,
    check_can_try_code,
    check_meeting_in_progress,
    default_attendance_mode,
    generate_check_in_code,
    is_check_in_link,
    next_code_attempt_time,
    parse_check_in_code,
    pick_representative,
)
from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus, Seat
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.people.accounts.rules import extract_link_code
from bot.people.models import Authority, Basis, Listing, ListingRole
from bot.refusal import Refusal

STARTS = datetime(2016, 7, 5, 4, tzinfo=UTC)
DAY = date(2016, 7, 5)

NOW = datetime(2026, 3, 16, 3, 0, tzinfo=UTC)
PLAN = MeetingPlan(
    STARTS, "Технопарк", "https://meet.example.org", datetime(2016, 6, 30, tzinfo=UTC)
)
MEETING = Meeting(
    id=1,
    ref="ref",
    title="Собрание",
    plan=PLAN,
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=datetime(2016, 6, 21, tzinfo=UTC),
    reason="Зал занят",
)
PRESENCE = CheckInRecord(
    AttendanceMode.IN_PERSON, Attendee("Анна", None, Authority(Basis.HEAD)), STARTS
)


@pytest.mark.parametrize(
    ("eligible", "needed"), [(0, 1), (1, 1), (2, 1), (3, 2), (19, 10), (20, 10), (21, 11)]
)
def test_number_needed_for_quorum_is_half_rounded_up(eligible: int, needed: int):
    assert meeting_quorum(QuorumRule.GTE_HALF, eligible) == needed


@pytest.mark.parametrize(
    ("eligible", "present", "percent", "is_met"),
    [
        (20, 16, 80, True),
        (20, 10, 50, True),
        (20, 9, 45, False),
        (21, 10, 47, False),
        (21, 11, 52, True),
        (399, 199, 49, False),
        (1, 0, 0, False),
        (1, 1, 100, True),
        (0, 0, 0, False),
    ],
)
def test_quorum_reports_counts_percentage_and_whether_it_is_met(
    eligible: int, present: int, percent: int, *, is_met: bool
):
    result = Quorum(present, eligible, QuorumRule.GTE_HALF)
    assert (result.percent, result.is_reached) == (percent, is_met)


def test_quorum_and_percentage_agree_for_every_roll_size():
    for eligible in range(1, 200):
        reached = [
            n for n in range(eligible + 1) if Quorum(n, eligible, QuorumRule.GTE_HALF).is_reached
        ]
        assert reached == [n for n in range(eligible + 1) if 2 * n >= eligible]
        assert all(
            (Quorum(n, eligible, QuorumRule.GTE_HALF).percent >= 50) == (n in reached)
            for n in range(eligible)
        )


def test_check_in_opens_once_from_the_meeting_day_to_30_days_later():
    for today in (DAY, date(2016, 7, 6), date(2016, 8, 4)):
        check_can_open_check_in(MEETING, today=today, held_on=DAY)
    with pytest.raises(Refusal, match="attendance-too-late"):
        check_can_open_check_in(MEETING, today=date(2016, 8, 5), held_on=DAY)
    with pytest.raises(Refusal, match="attendance-another-day"):
        check_can_open_check_in(MEETING, today=date(2016, 7, 4), held_on=DAY)
    with pytest.raises(Refusal, match="attendance-opened-already"):
        check_can_open_check_in(
            replace(MEETING, status=MeetingStatus.CLOSED), today=DAY, held_on=DAY
        )
    with pytest.raises(Refusal, match="meeting-is-cancelled"):
        check_can_open_check_in(
            replace(MEETING, status=MeetingStatus.CANCELLED), today=DAY, held_on=DAY
        )


@pytest.mark.parametrize(
    ("status", "key"),
    [
        (MeetingStatus.ANNOUNCED, "attendance-not-open"),
        (MeetingStatus.CLOSED, "attendance-closed"),
        (MeetingStatus.CANCELLED, "meeting-is-cancelled"),
    ],
)
def test_check_in_is_refused_unless_open(status: MeetingStatus, key: str):
    check_meeting_in_progress(replace(MEETING, status=MeetingStatus.REGISTRATION))
    with pytest.raises(Refusal, match=key):
        check_meeting_in_progress(replace(MEETING, status=status))


def test_self_check_in_ends_twelve_hours_after_the_start():
    opened = replace(MEETING, status=MeetingStatus.REGISTRATION)
    check_can_self_check_in(opened, STARTS + timedelta(hours=11, minutes=59))
    with pytest.raises(Refusal, match="attendance-entered-by-organisers"):
        check_can_self_check_in(opened, STARTS + timedelta(hours=12))
    assert not replace(opened, opened_at=STARTS).is_recorded_retroactively
    assert replace(opened, opened_at=STARTS + timedelta(days=1)).is_recorded_retroactively


def test_attendance_mode_must_be_offered_by_the_meeting():
    check_attendance_mode(PLAN, AttendanceMode.ONLINE)
    check_attendance_mode(PLAN, AttendanceMode.IN_PERSON)
    with pytest.raises(Refusal, match="attendance-mode-impossible"):
        check_attendance_mode(replace(PLAN, link=None), AttendanceMode.ONLINE)
    with pytest.raises(Refusal, match="attendance-mode-impossible"):
        check_attendance_mode(replace(PLAN, place=None), AttendanceMode.IN_PERSON)


@pytest.mark.parametrize(
    ("plan", "answer", "mode"),
    [
        (PLAN, RsvpAnswer.ONLINE, AttendanceMode.ONLINE),
        (PLAN, RsvpAnswer.IN_PERSON, AttendanceMode.IN_PERSON),
        (PLAN, None, AttendanceMode.IN_PERSON),
        (replace(PLAN, link=None), RsvpAnswer.ONLINE, AttendanceMode.IN_PERSON),
        (replace(PLAN, place=None), RsvpAnswer.DEPUTY, AttendanceMode.ONLINE),
    ],
)
def test_default_attendance_mode_follows_the_rsvp(
    plan: MeetingPlan, answer: RsvpAnswer | None, mode: AttendanceMode
):
    assert default_attendance_mode(plan, promised_online=answer is RsvpAnswer.ONLINE) is mode


PRESENCE_IN_2026 = CheckInRecord(
    AttendanceMode.IN_PERSON,
    Attendee("Анна", None, Authority(Basis.HEAD)),
    datetime(2026, 3, 16, 10, tzinfo=UTC),
)


def test_those_who_accepted_are_expected_until_check_in():
    seat = Seat(1, "Лад", votes=True)
    answers = [None, *RsvpAnswer]
    unexpected = [answer for answer in answers if not RollEntry(seat, None, answer).is_expected]
    assert unexpected == [None, RsvpAnswer.DECLINED]
    assert not RollEntry(seat, PRESENCE_IN_2026, RsvpAnswer.ONLINE).is_expected


def test_attendee_is_the_rsvp_author_or_else_the_voting_representative():
    main = Listing(
        1, 1, 1, "", "", "ru", ListingRole.MAIN, *[None] * 5, PRESENCE_IN_2026.at, True, "none"
    )
    other = replace(main, id=2, person_id=2, role=ListingRole.REPRESENTATIVE)
    assert pick_representative([main, other], 2) == other
    assert pick_representative([main, other], 7) == main
    assert pick_representative([], 2) is None


@pytest.mark.parametrize(
    ("text", "code"),
    [("0417", "0417"), (" 04 17 ", "0417"), ("0 4 1 7", "0417"), ("04-17", "0417")]
    + [(other, "") for other in ("417", "04171", "в 1000", "", "0417!", "0  4  1  7")],
)
def test_check_in_code_is_exactly_four_digits(text, code):
    assert parse_check_in_code(text) == code


def test_concurrent_meetings_get_different_codes():
    first = generate_check_in_code(1, "00000000000026ff", ())
    second = generate_check_in_code(2, "00000000000026ff", {first.code, "0000"})
    assert (first.code, second.code) == ("9983", "9984")
    assert generate_check_in_code(3, "000000000000270f", {"9999"}).code == "0000"


def test_check_in_link_is_recognised_as_a_deep_link_code():
    code = generate_check_in_code(1, "0123456789abcdef", ())
    assert extract_link_code(code.link) == code.link
    assert is_check_in_link(code.link)


def test_each_wrong_code_after_the_third_doubles_the_wait():
    assert next_code_attempt_time(None) is None
    assert next_code_attempt_time(FailedCodeAttempts(CODE_ATTEMPTS_BEFORE_DELAY - 1, NOW)) is None
    waits = [
        next_code_attempt_time(FailedCodeAttempts(CODE_ATTEMPTS_BEFORE_DELAY + more, NOW)) - NOW
        for more in range(8)
    ]
    assert [wait // timedelta(minutes=1) for wait in waits] == [1, 2, 4, 8, 16, 32, 32, 32]


def test_throttled_attempt_reports_the_remaining_wait():
    failures = FailedCodeAttempts(CODE_ATTEMPTS_BEFORE_DELAY + 1, NOW)
    check_can_try_code(failures, NOW + timedelta(minutes=2))
    with pytest.raises(Refusal) as refusal:
        check_can_try_code(failures, NOW + timedelta(seconds=30))
    assert refusal.value.details == {"minutes": 2}
