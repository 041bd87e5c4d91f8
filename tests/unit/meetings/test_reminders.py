"""When organisers are led to a meeting, and whom they should phone."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus, Seat
from bot.meetings.reminders.rules import (
    MeetingReminder,
    check_in_reminder_times,
    is_quorum_at_risk,
    is_rsvp_deadline_at_risk,
    pick_organisations_to_phone,
    upcoming_reminder_times,
)
from bot.meetings.rsvp.rules import RsvpAnswer

NSK = ZoneInfo("Asia/Novosibirsk")
SEATS = [Seat(n, f"Участник {n}", votes=n != 6) for n in range(1, 7)]
ONE = {1: RsvpAnswer.IN_PERSON, 2: RsvpAnswer.DECLINED}
A_SECOND = timedelta(seconds=1)
STARTS = datetime(2016, 7, 20, 10, tzinfo=NSK)
PLAN = MeetingPlan(STARTS, "Технопарк", "", STARTS - timedelta(days=4))
MEETING = Meeting(1, "ref", "Собрание", PLAN, MeetingStatus.ANNOUNCED, 0, STARTS)


def test_a_quorum_is_in_danger_in_the_last_week():
    week = timedelta(days=7)
    assert is_quorum_at_risk(MEETING, SEATS, ONE, STARTS - week)
    assert not is_quorum_at_risk(MEETING, SEATS, ONE, STARTS - week - timedelta(minutes=1))
    enough = dict.fromkeys((1, 2, 3), RsvpAnswer.ONLINE)
    assert not is_quorum_at_risk(MEETING, SEATS, enough, STARTS - timedelta(days=1))
    assert not is_quorum_at_risk(MEETING, SEATS, ONE, STARTS)


def test_it_is_also_once_the_deadline_for_replies_has_passed():
    early = replace(PLAN, reply_by=STARTS - timedelta(days=10))
    meeting = replace(MEETING, plan=early)
    assert is_quorum_at_risk(meeting, SEATS, ONE, STARTS - timedelta(days=9))


def test_replies_are_due_two_days_before_the_deadline():
    assert is_rsvp_deadline_at_risk(MEETING, SEATS, ONE, PLAN.reply_by - timedelta(days=2))
    assert not is_rsvp_deadline_at_risk(MEETING, SEATS, ONE, PLAN.reply_by - timedelta(days=3))
    assert not is_rsvp_deadline_at_risk(MEETING, SEATS, ONE, PLAN.reply_by + timedelta(seconds=1))
    everybody = {seat.organisation_id: RsvpAnswer.ONLINE for seat in SEATS}
    assert not is_rsvp_deadline_at_risk(MEETING, SEATS, everybody, PLAN.reply_by)


def test_who_came_before_is_phoned_first_and_observers_are_not():
    assert pick_organisations_to_phone(SEATS, ONE, {4: 2, 5: 3, 6: 9}) == [5, 4, 3]


def at(day: int, hour: int, minute: int = 0, *, month: int = 7) -> datetime:
    """Return a moment of summer 2016 in Novosibirsk; 5 July is a Tuesday."""
    return datetime(2016, month, day, hour, minute, tzinfo=NSK)


CALLED = at(21, 10, month=6)
PLAN_REMINDERS = MeetingPlan(
    at(5, 10), "Технопарк", "https://meet.example.org", at(30, 18, month=6)
)
MEETING_REMINDERS = Meeting(
    id=1,
    ref="ref",
    title="Собрание",
    plan=PLAN_REMINDERS,
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=CALLED,
)


def test_the_assembly_of_2016_is_reminded_of_as_it_was():
    assert upcoming_reminder_times(PLAN_REMINDERS, CALLED, NSK) == {
        MeetingReminder.TO_REPLY: at(30, 10, month=6),
        MeetingReminder.DAY_BEFORE: at(4, 10),
        MeetingReminder.SOON: at(5, 9),  # two hours before is quiet
        MeetingReminder.TO_OPEN: at(4, 10),
        MeetingReminder.REPLIES_OVER: at(30, 18, month=6) + A_SECOND,
    }


def test_two_rungs_that_meet_become_one():
    monday = replace(PLAN_REMINDERS, starts=at(11, 10))
    found = upcoming_reminder_times(monday, CALLED, NSK)
    assert found[MeetingReminder.SOON] == at(11, 9)
    assert MeetingReminder.DAY_BEFORE not in found


def test_a_rung_that_would_come_too_late_goes_before_the_quiet_time():
    early = replace(PLAN_REMINDERS, starts=at(5, 9, 30))
    assert upcoming_reminder_times(early, CALLED, NSK)[MeetingReminder.SOON] == at(4, 19, 59)
    monday = replace(PLAN_REMINDERS, starts=at(11, 9, 30))
    assert upcoming_reminder_times(monday, CALLED, NSK)[MeetingReminder.SOON] == at(8, 19, 59)


def test_the_silent_are_reminded_half_way_when_five_days_do_not_fit():
    tight = replace(PLAN_REMINDERS, reply_by=at(27, 10, month=6))
    assert upcoming_reminder_times(tight, CALLED, NSK)[MeetingReminder.TO_REPLY] == at(
        24, 10, month=6
    )
    called_late = at(1, 10)
    near = replace(PLAN_REMINDERS, reply_by=at(4, 18))
    assert upcoming_reminder_times(near, called_late, NSK)[MeetingReminder.TO_REPLY] == at(4, 9)


def test_what_is_over_is_not_scheduled():
    late = upcoming_reminder_times(replace(PLAN_REMINDERS, reply_by=at(5, 9)), at(5, 8, 30), NSK)
    assert late == {
        MeetingReminder.SOON: at(5, 9),
        MeetingReminder.TO_OPEN: at(5, 9),
        MeetingReminder.REPLIES_OVER: at(5, 9) + A_SECOND,
    }
    assert upcoming_reminder_times(
        replace(PLAN_REMINDERS, reply_by=at(5, 9, 58)), at(5, 9, 50), NSK
    ) == {
        MeetingReminder.TO_REPLY: at(5, 9, 54),
        MeetingReminder.TO_OPEN: at(5, 10),
        MeetingReminder.REPLIES_OVER: at(5, 9, 58) + A_SECOND,
    }


def test_organisers_are_reminded_to_open_it_before_on_the_day_and_afterwards():
    assert check_in_reminder_times(PLAN_REMINDERS, NSK) == (
        at(4, 10),
        at(5, 9),
        at(5, 10),
        at(6, 9),
    )
    monday = replace(PLAN_REMINDERS, starts=at(11, 8, 30))
    assert check_in_reminder_times(monday, NSK) == (
        at(8, 10),
        at(11, 7, 30),
        at(11, 8, 30),
        at(12, 9),
    )
    evening = replace(PLAN_REMINDERS, starts=at(8, 22))  # a Friday: its morning after is a Monday
    assert check_in_reminder_times(evening, NSK)[-1] == at(11, 9)
