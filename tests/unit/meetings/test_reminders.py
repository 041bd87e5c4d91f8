"""Meeting reminders for members and quorum warnings for organisers."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus, Seat, is_check_in_open
from bot.meetings.reminders.rules import (
    MeetingReminder,
    check_in_reminder_times,
    is_quorum_at_risk,
    pick_organisations_to_phone,
    upcoming_reminder_times,
)
from bot.meetings.rsvp.rules import (
    QuorumForecast,
    is_rsvp_deadline_near,
)
from tests.support.samples.calendar import CALENDAR

NSK = ZoneInfo("Asia/Novosibirsk")
SEATS = [Seat(n, f"Участник {n}", votes=n != 6) for n in range(1, 7)]
ONE_ACCEPTED = QuorumForecast(promised=1, eligible=5, needed=3)
ONE_SECOND = timedelta(seconds=1)
STARTS = datetime(2016, 7, 20, 10, tzinfo=NSK)
PLAN = MeetingPlan(STARTS, "Технопарк", None, STARTS - timedelta(days=4))
MEETING = Meeting(1, "ref", "Собрание", PLAN, MeetingStatus.ANNOUNCED, 0, STARTS)


def test_quorum_risk_is_reported_in_the_last_week():
    week = timedelta(days=7)
    assert is_quorum_at_risk(MEETING, ONE_ACCEPTED, STARTS - week)
    assert not is_quorum_at_risk(MEETING, ONE_ACCEPTED, STARTS - week - timedelta(minutes=1))
    enough = replace(ONE_ACCEPTED, promised=3)
    assert not is_quorum_at_risk(MEETING, enough, STARTS - timedelta(days=1))
    assert not is_quorum_at_risk(MEETING, ONE_ACCEPTED, STARTS)


def test_quorum_risk_is_reported_after_the_rsvp_deadline():
    early = replace(PLAN, reply_by=STARTS - timedelta(days=10))
    meeting = replace(MEETING, plan=early)
    assert is_quorum_at_risk(meeting, ONE_ACCEPTED, STARTS - timedelta(days=9))


def test_missing_rsvps_are_reported_from_two_days_before_the_deadline():
    assert is_rsvp_deadline_near(PLAN, PLAN.reply_by - timedelta(days=2))
    assert not is_rsvp_deadline_near(PLAN, PLAN.reply_by - timedelta(days=3))
    assert not is_rsvp_deadline_near(PLAN, PLAN.reply_by + timedelta(seconds=1))


def test_call_list_puts_past_attendees_first_and_omits_observers():
    assert pick_organisations_to_phone(SEATS[2:], {4: 2, 5: 3, 6: 9}) == [5, 4, 3]


def at(day: int, hour: int, minute: int = 0, *, month: int = 7) -> datetime:
    """Return a datetime in 2016 in Novosibirsk; 5 July is a Tuesday."""
    return datetime(2016, month, day, hour, minute, tzinfo=NSK)


ANNOUNCED_AT = at(21, 10, month=6)
ASSEMBLY_PLAN = MeetingPlan(at(5, 10), "Технопарк", "https://meet.example.org", at(30, 18, month=6))
ASSEMBLY = Meeting(
    id=1,
    ref="ref",
    title="Собрание",
    plan=ASSEMBLY_PLAN,
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=ANNOUNCED_AT,
)


def test_reminder_schedule_for_the_2016_assembly():
    assert upcoming_reminder_times(ASSEMBLY_PLAN, ANNOUNCED_AT, CALENDAR) == {
        MeetingReminder.TO_REPLY: at(4, 10),
        MeetingReminder.SOON: at(5, 9),  # 08:00 is within quiet hours
        MeetingReminder.TO_OPEN: at(4, 10),
        MeetingReminder.REPLIES_OVER: at(30, 18, month=6) + ONE_SECOND,
    }


def test_rsvp_reminder_for_a_monday_comes_on_friday():
    monday = replace(ASSEMBLY_PLAN, starts=at(11, 10))
    result = upcoming_reminder_times(monday, ANNOUNCED_AT, CALENDAR)
    assert result[MeetingReminder.SOON] == at(11, 9)
    assert result[MeetingReminder.TO_REPLY] == at(8, 10)


def test_reminder_that_would_be_too_late_moves_before_quiet_hours():
    early = replace(ASSEMBLY_PLAN, starts=at(5, 9, 30))
    assert upcoming_reminder_times(early, ANNOUNCED_AT, CALENDAR)[MeetingReminder.SOON] == at(
        4, 19, 59
    )
    monday = replace(ASSEMBLY_PLAN, starts=at(11, 9, 30))
    assert upcoming_reminder_times(monday, ANNOUNCED_AT, CALENDAR)[MeetingReminder.SOON] == at(
        8, 19, 59
    )


def test_short_notice_without_a_reply_by_date_needs_no_rsvp_reminder_or_summary():
    times = upcoming_reminder_times(replace(ASSEMBLY_PLAN, reply_by=None), at(4, 9), CALENDAR)
    assert times.keys() == {MeetingReminder.SOON, MeetingReminder.TO_OPEN}


def test_rsvp_summary_waits_for_the_morning():
    times = upcoming_reminder_times(
        replace(ASSEMBLY_PLAN, reply_by=at(4, 23)), ANNOUNCED_AT, CALENDAR
    )
    assert times[MeetingReminder.REPLIES_OVER] == at(5, 9)


def test_past_reminders_are_not_scheduled():
    late = upcoming_reminder_times(
        replace(ASSEMBLY_PLAN, reply_by=at(5, 9)), at(5, 8, 30), CALENDAR
    )
    assert late == {
        MeetingReminder.SOON: at(5, 9),
        MeetingReminder.TO_OPEN: at(5, 9),
        MeetingReminder.REPLIES_OVER: at(5, 9) + ONE_SECOND,
    }
    assert upcoming_reminder_times(
        replace(ASSEMBLY_PLAN, reply_by=at(5, 9, 58)), at(5, 9, 50), CALENDAR
    ) == {
        MeetingReminder.TO_OPEN: at(5, 10),
        MeetingReminder.REPLIES_OVER: at(5, 9, 58) + ONE_SECOND,
    }


def test_organisers_get_four_reminders_to_open_the_meeting():
    assert check_in_reminder_times(ASSEMBLY_PLAN, CALENDAR) == (
        at(4, 10),
        at(5, 9),
        at(5, 10),
        at(6, 9),
    )
    monday = replace(ASSEMBLY_PLAN, starts=at(11, 8, 30))
    assert check_in_reminder_times(monday, CALENDAR) == (
        at(8, 10),
        at(11, 7, 30),
        at(11, 8, 30),
        at(12, 9),
    )
    evening = replace(ASSEMBLY_PLAN, starts=at(8, 22))  # a Friday, so the follow-up is on Monday
    assert check_in_reminder_times(evening, CALENDAR)[-1] == at(11, 9)


def test_self_check_in_lasts_from_its_opening_until_the_meeting_is_past():
    running = replace(MEETING, status=MeetingStatus.REGISTRATION)
    assert not is_check_in_open(MEETING, STARTS)
    assert is_check_in_open(running, STARTS)
    assert not is_check_in_open(running, STARTS + timedelta(days=1))
