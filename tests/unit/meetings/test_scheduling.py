"""Scheduling, changing and repeating meetings, and assigning meeting roles."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus
from bot.meetings.rsvp.rules import RsvpAnswer, invalidated_answers
from bot.meetings.scheduling_and_roles.rules import (
    MeetingRoleHolder,
    check_can_change_meeting,
    check_can_change_roles,
    check_plan,
    check_plan_change,
    filter_by_role,
)
from bot.refusal import Refusal
from tests.unit.meetings import test_rsvp

NSK = ZoneInfo("Asia/Novosibirsk")

CHAIR, TELLER = (
    MeetingRoleHolder(i, "ru", "Имя", role) for i, role in enumerate(("chair", "teller"))
)


def at(day: int, hour: int, minute: int = 0, *, month: int = 7) -> datetime:
    """Return a datetime in 2016 in Novosibirsk; 5 July is a Tuesday."""
    return datetime(2016, month, day, hour, minute, tzinfo=NSK)


ANNOUNCED_AT = at(21, 10, month=6)
PLAN = MeetingPlan(at(5, 10), "Технопарк", "https://meet.example.org", at(30, 18, month=6))
MEETING = Meeting(
    id=1,
    ref="ref",
    title="Собрание",
    plan=PLAN,
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=ANNOUNCED_AT,
)


def test_rsvp_deadline_must_be_between_now_and_the_start():
    check_plan(PLAN, ANNOUNCED_AT)
    for now, plan, key in (
        (PLAN.starts, PLAN, "meeting-starts-past"),
        (PLAN.reply_by, PLAN, "meeting-reply-by-past"),
        (ANNOUNCED_AT, replace(PLAN, reply_by=PLAN.starts), "meeting-reply-by-late"),
    ):
        with pytest.raises(Refusal, match=key):
            check_plan(plan, now)


@pytest.mark.parametrize(
    ("status", "key"),
    [
        (MeetingStatus.CANCELLED, "meeting-is-cancelled"),
        (MeetingStatus.REGISTRATION, "meeting-began"),
        (MeetingStatus.CLOSED, "meeting-began"),
    ],
)
def test_only_an_announced_meeting_can_be_changed(status: MeetingStatus, key: str):
    check_can_change_meeting(MEETING)
    with pytest.raises(Refusal, match=key):
        check_can_change_meeting(replace(MEETING, status=status))


@pytest.mark.parametrize(
    ("new", "answers"),
    [
        (replace(PLAN, starts=at(6, 10)), set(RsvpAnswer)),
        (replace(PLAN, place="Академгородок"), {RsvpAnswer.IN_PERSON, RsvpAnswer.DEPUTY}),
        (replace(PLAN, link=None), {RsvpAnswer.ONLINE}),
        (replace(PLAN, link="https://other.example.org"), set()),
        (replace(PLAN, reply_by=at(1, 18)), set()),
    ],
)
def test_change_invalidates_only_the_affected_rsvps(new: MeetingPlan, answers: set[RsvpAnswer]):
    check_plan_change(PLAN, new, ANNOUNCED_AT, PLAN.starts)
    assert invalidated_answers(PLAN, new) == answers


def test_past_deadline_may_stay_but_cannot_be_set():
    later = at(1, 12)
    check_plan_change(PLAN, replace(PLAN, place="Академгородок"), later, PLAN.starts)
    with pytest.raises(Refusal, match="meeting-reply-by-past"):
        check_plan_change(PLAN, replace(PLAN, reply_by=at(1, 11)), later, PLAN.starts)
    with pytest.raises(Refusal, match="meeting-nothing-changed"):
        check_plan_change(PLAN, PLAN, later, PLAN.starts)
    with pytest.raises(Refusal, match="meeting-starts-past"):
        check_plan_change(PLAN, replace(PLAN, starts=at(1, 11)), later, PLAN.starts)


def test_officers_are_filtered_by_role():
    assert filter_by_role([CHAIR, TELLER], "teller") == [TELLER]
    assert filter_by_role([CHAIR], "teller") == []


def test_roles_cannot_be_assigned_after_closing_or_cancellation():
    check_can_change_roles(test_rsvp.MEETING)
    check_can_change_roles(replace(test_rsvp.MEETING, status=MeetingStatus.REGISTRATION))
    for status in (MeetingStatus.CLOSED, MeetingStatus.CANCELLED):
        with pytest.raises(Refusal, match="staff-over"):
            check_can_change_roles(replace(test_rsvp.MEETING, status=status))


@pytest.mark.parametrize("shift", [timedelta(hours=-10), timedelta(days=21)])
def test_start_moves_only_with_a_day_of_notice(shift: timedelta):
    moved = replace(PLAN, starts=PLAN.starts + shift)
    check_plan_change(PLAN, moved, moved.starts - timedelta(days=1), PLAN.starts)
    with pytest.raises(Refusal, match="meeting-moved-too-soon"):
        check_plan_change(PLAN, moved, moved.starts - timedelta(minutes=1), PLAN.starts)


def test_start_can_be_delayed_at_the_last_moment():
    check_plan_change(
        PLAN, replace(PLAN, starts=PLAN.starts + timedelta(hours=1)), PLAN.starts, PLAN.starts
    )


def test_place_can_be_corrected_for_30_days_after_the_corrected_start():
    held = replace(PLAN, starts=PLAN.starts + timedelta(days=28))
    now = held.starts + timedelta(days=4)
    check_plan_change(held, replace(held, place="Академгородок"), now, PLAN.starts)
    later = replace(held, starts=held.starts + timedelta(days=1))
    with pytest.raises(Refusal, match="meeting-correction-limits"):
        check_plan_change(held, later, now, PLAN.starts)
