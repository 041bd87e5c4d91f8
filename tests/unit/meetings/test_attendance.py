"""Rules of attendance: the quorum and its boundaries, authority, the day and the way."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.ballots.counting.rules import meeting_quorum
from bot.meetings.attendance.rules import (
    CODE_ATTEMPTS_BEFORE_DELAY,
    AttendanceMode,
    CheckInRecord,
    FailedCodeAttempts,
    Quorum,
    RollEntry,
    attending_organisation_ids,
    check_attendance_mode,
    check_authority,
    check_can_open_check_in,
    check_can_self_check_in,
    check_can_try_code,
    check_meeting_in_progress,
    count_quorum,
    default_attendance_mode,
    filter_authorised,
    generate_check_in_code,
    is_check_in_link,
    next_code_attempt_time,
    parse_check_in_code,
    pick_representative,
    seats_still_expected,
    sort_roll,
)
from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus, Seat
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.people.organisations.rules import Authority, Basis, Representative
from bot.people.staff.rules import looks_like_link_code
from bot.refusal import Refusal

STARTS = datetime(2016, 7, 5, 4, tzinfo=UTC)
DAY = date(2016, 7, 5)
HEAD = Authority(Basis.HEAD)
EXPIRED = Authority(Basis.PROXY, "7", date(2016, 1, 1), date(2016, 7, 4))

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
LAST_DAY = replace(EXPIRED, valid_until=DAY)
HERE = CheckInRecord(AttendanceMode.IN_PERSON, HEAD, STARTS)


def roll(*, voting: int, came: int, observers: int = 0) -> list[RollEntry]:
    """Make a roll on which so many came; observers all came."""
    voters = [RollEntry(Seat(n, "", votes=True), HERE if n < came else None) for n in range(voting)]
    return voters + [RollEntry(Seat(100 + n, "", votes=False), HERE) for n in range(observers)]


@pytest.mark.parametrize(
    ("eligible", "needed"), [(0, 1), (1, 1), (2, 1), (3, 2), (19, 10), (20, 10), (21, 11)]
)
def test_a_quorum_is_at_least_half(eligible: int, needed: int):
    assert meeting_quorum(eligible) == needed


@pytest.mark.parametrize(
    ("eligible", "came", "percent", "is_there"),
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
def test_at_least_half_is_a_quorum(eligible: int, came: int, percent: int, *, is_there: bool):
    found = count_quorum(roll(voting=eligible, came=came))
    assert (found.registered, found.eligible) == (came, eligible)
    assert (found.percent, found.is_reached) == (percent, is_there)


def test_for_every_size_a_quorum_begins_with_the_first_that_makes_half():
    for eligible in range(1, 200):
        reached = [n for n in range(eligible + 1) if Quorum(n, eligible).is_reached]
        assert reached == [n for n in range(eligible + 1) if 2 * n >= eligible]
        assert all((Quorum(n, eligible).percent >= 50) == (n in reached) for n in range(eligible))


def test_the_assembly_of_2016_had_its_quorum():
    found = count_quorum(roll(voting=20, came=16, observers=3))
    assert (found, found.percent, found.is_reached) == (Quorum(16, 20), 80, True)


def test_observers_never_enter_the_quorum():
    assert count_quorum(roll(voting=20, came=9, observers=5)) == Quorum(9, 20)


def test_registration_opens_once_on_the_day_or_afterwards():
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
def test_one_registers_only_between_opening_and_closing(status: MeetingStatus, key: str):
    check_meeting_in_progress(replace(MEETING, status=MeetingStatus.REGISTRATION))
    with pytest.raises(Refusal, match=key):
        check_meeting_in_progress(replace(MEETING, status=status))


def test_people_register_themselves_until_twelve_hours_after_the_beginning():
    opened = replace(MEETING, status=MeetingStatus.REGISTRATION)
    check_can_self_check_in(opened, STARTS + timedelta(hours=11, minutes=59))
    with pytest.raises(Refusal, match="attendance-entered-by-organisers"):
        check_can_self_check_in(opened, STARTS + timedelta(hours=12))
    assert not replace(opened, opened_at=STARTS).is_recorded_retroactively
    assert replace(opened, opened_at=STARTS + timedelta(days=1)).is_recorded_retroactively


def test_one_takes_part_in_the_ways_that_the_meeting_has():
    check_attendance_mode(PLAN, AttendanceMode.ONLINE)
    check_attendance_mode(PLAN, AttendanceMode.IN_PERSON)
    with pytest.raises(Refusal, match="attendance-mode-impossible"):
        check_attendance_mode(replace(PLAN, link=""), AttendanceMode.ONLINE)
    with pytest.raises(Refusal, match="attendance-mode-impossible"):
        check_attendance_mode(replace(PLAN, place=""), AttendanceMode.IN_PERSON)


def test_a_power_of_attorney_holds_through_its_last_day():
    check_authority(HEAD, DAY)
    check_authority(LAST_DAY, DAY)
    with pytest.raises(Refusal, match="attendance-authority-expired"):
        check_authority(EXPIRED, DAY)


def _representative(number: int, authority: Authority) -> Representative:
    return Representative(
        id=number,
        organisation_id=1,
        person_id=number,
        ref="",
        name="",
        language="ru",
        position="",
        phone="",
        email="",
        authority=authority,
        is_voting=number == 1,
    )


def test_an_organiser_ticks_by_whoever_has_an_authority_in_force():
    first, second = _representative(1, EXPIRED), _representative(2, HEAD)
    assert filter_authorised([first, second], DAY) == [second]
    assert not filter_authorised([first], DAY)


@pytest.mark.parametrize(
    ("plan", "answer", "mode"),
    [
        (PLAN, RsvpAnswer.ONLINE, AttendanceMode.ONLINE),
        (PLAN, RsvpAnswer.IN_PERSON, AttendanceMode.IN_PERSON),
        (PLAN, None, AttendanceMode.IN_PERSON),
        (replace(PLAN, link=""), RsvpAnswer.ONLINE, AttendanceMode.IN_PERSON),
        (replace(PLAN, place=""), RsvpAnswer.DEPUTY, AttendanceMode.ONLINE),
    ],
)
def test_who_is_ticked_takes_part_as_they_replied(
    plan: MeetingPlan, answer: RsvpAnswer | None, mode: AttendanceMode
):
    assert default_attendance_mode(plan, promised_online=answer is RsvpAnswer.ONLINE) is mode


THERE = CheckInRecord(AttendanceMode.IN_PERSON, HEAD, datetime(2026, 3, 16, 10, tzinfo=UTC))
ROLL = [
    RollEntry(Seat(number, f"{number}", votes=True), THERE if number == 3 else None)
    for number in (1, 2, 3, 4)
]


def test_those_who_promised_stand_first_and_are_awaited_until_they_come():
    coming = attending_organisation_ids(
        {1: RsvpAnswer.DECLINED, 3: RsvpAnswer.ONLINE, 4: RsvpAnswer.DEPUTY}
    )
    assert [line.seat.organisation_id for line in sort_roll(ROLL, coming)] == [3, 4, 1, 2]
    assert [seat.organisation_id for seat in seats_still_expected(ROLL, coming)] == [4]


def test_whoever_promised_has_come_else_the_main_representative():
    main = Representative(1, 1, 1, "", "", "ru", "", "", "", HEAD, is_voting=True)
    other = replace(main, id=2, person_id=2, is_voting=False)
    assert pick_representative([main, other], 2) == other
    assert pick_representative([main, other], 7) == main
    assert pick_representative([], 2) is None


@pytest.mark.parametrize(
    ("typed", "code"),
    [("0417", "0417"), (" 04 17 ", "0417"), ("0 4 1 7", "0417"), ("04-17", "0417")]
    + [(other, "") for other in ("417", "04171", "в 1000", "", "0417!", "0  4  1  7")],
)
def test_four_digits_are_a_code_and_nothing_else(typed, code):
    assert parse_check_in_code(typed) == code


def test_two_meetings_of_one_moment_have_different_codes():
    first = generate_check_in_code(1, "00000000000026ff", ())
    second = generate_check_in_code(2, "00000000000026ff", {first.code, "0000"})
    assert (first.code, second.code) == ("9983", "9984")
    assert generate_check_in_code(3, "000000000000270f", {"9999"}).code == "0000"


def test_the_link_travels_as_every_code_does():
    made = generate_check_in_code(1, "0123456789abcdef", ())
    assert looks_like_link_code(made.link)
    assert is_check_in_link(made.link)


def test_each_wrong_code_after_the_third_doubles_the_wait():
    assert next_code_attempt_time(None) is None
    assert next_code_attempt_time(FailedCodeAttempts(CODE_ATTEMPTS_BEFORE_DELAY - 1, NOW)) is None
    waits = [
        next_code_attempt_time(FailedCodeAttempts(CODE_ATTEMPTS_BEFORE_DELAY + more, NOW)) - NOW
        for more in range(8)
    ]
    assert [wait // timedelta(minutes=1) for wait in waits] == [1, 2, 4, 8, 16, 32, 32, 32]


def test_whoever_must_wait_is_told_how_long():
    wrong = FailedCodeAttempts(CODE_ATTEMPTS_BEFORE_DELAY + 1, NOW)
    check_can_try_code(wrong, NOW + timedelta(minutes=2))
    with pytest.raises(Refusal) as refusal:
        check_can_try_code(wrong, NOW + timedelta(seconds=30))
    assert refusal.value.details == {"minutes": 2}
