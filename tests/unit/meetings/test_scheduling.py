"""Rules of convening: what may be called and changed, and who is asked again."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.meetings.scheduling.rules import (
    MeetingRoleHolder,
    check_can_change_meeting,
    check_can_change_roles,
    check_plan,
    check_plan_change,
    filter_by_role,
    invalidated_answers,
    suggest_rsvp_deadline,
)
from bot.refusal import Refusal
from tests.unit.meetings import test_rsvp

NSK = ZoneInfo("Asia/Novosibirsk")

CHAIR, TELLER = (
    MeetingRoleHolder(i, "ru", "Имя", role) for i, role in enumerate(("chair", "teller"))
)


def at(day: int, hour: int, minute: int = 0, *, month: int = 7) -> datetime:
    """Return a moment of summer 2016 in Novosibirsk; 5 July is a Tuesday."""
    return datetime(2016, month, day, hour, minute, tzinfo=NSK)


CALLED = at(21, 10, month=6)
PLAN = MeetingPlan(at(5, 10), "Технопарк", "https://meet.example.org", at(30, 18, month=6))
MEETING = Meeting(
    id=1,
    ref="ref",
    title="Собрание",
    plan=PLAN,
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=CALLED,
)


def test_a_meeting_is_called_for_the_future_with_a_deadline_before_it():
    check_plan(PLAN, CALLED)
    for now, plan, key in (
        (PLAN.starts, PLAN, "meeting-starts-past"),
        (PLAN.reply_by, PLAN, "meeting-reply-by-past"),
        (CALLED, replace(PLAN, reply_by=PLAN.starts), "meeting-reply-by-late"),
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
def test_only_an_announced_meeting_is_changed(status: MeetingStatus, key: str):
    check_can_change_meeting(MEETING)
    with pytest.raises(Refusal, match=key):
        check_can_change_meeting(replace(MEETING, status=status))


@pytest.mark.parametrize(
    ("new", "answers"),
    [
        (replace(PLAN, starts=at(6, 10)), set(RsvpAnswer)),
        (replace(PLAN, place="Академгородок"), {RsvpAnswer.IN_PERSON, RsvpAnswer.DEPUTY}),
        (replace(PLAN, link=""), {RsvpAnswer.ONLINE}),
        (replace(PLAN, link="https://other.example.org"), set()),
        (replace(PLAN, reply_by=at(1, 18)), set()),
    ],
)
def test_only_those_whom_a_change_concerns_are_asked_again(
    new: MeetingPlan, answers: set[RsvpAnswer]
):
    check_plan_change(PLAN, new, CALLED)
    assert invalidated_answers(PLAN, new) == answers


def test_an_old_deadline_may_stand_only_where_nobody_is_asked_again():
    later = at(1, 12)
    check_plan_change(PLAN, replace(PLAN, link="https://other.example.org"), later)
    with pytest.raises(Refusal, match="meeting-reply-by-past"):
        check_plan_change(PLAN, replace(PLAN, place="Академгородок"), later)
    with pytest.raises(Refusal, match="meeting-nothing-changed"):
        check_plan_change(PLAN, PLAN, later)
    with pytest.raises(Refusal, match="meeting-starts-past"):
        check_plan_change(PLAN, replace(PLAN, starts=at(1, 11)), later)


def test_each_role_has_its_people():
    assert filter_by_role([CHAIR, TELLER], "teller") == [TELLER]
    assert filter_by_role([CHAIR], "teller") == []


def test_roles_are_given_until_the_minutes_are_written():
    check_can_change_roles(test_rsvp.MEETING)
    check_can_change_roles(replace(test_rsvp.MEETING, status=MeetingStatus.REGISTRATION))
    for status in (MeetingStatus.CLOSED, MeetingStatus.CANCELLED):
        with pytest.raises(Refusal, match="offices-over"):
            check_can_change_roles(replace(test_rsvp.MEETING, status=status))


def at_repeating(day: int, hour: int) -> datetime:
    return datetime(2016, 7, day, hour, tzinfo=NSK)


PLAN_REPEATING = MeetingPlan(at_repeating(5, 10), "Технопарк", "", at_repeating(1, 18))


def test_the_deadline_is_as_many_days_before_at_the_same_hour():
    assert suggest_rsvp_deadline(
        PLAN_REPEATING, at_repeating(20, 15), at_repeating(6, 9), NSK
    ) == at_repeating(16, 18)


def test_where_that_has_passed_it_is_half_way():
    assert suggest_rsvp_deadline(
        PLAN_REPEATING, at_repeating(8, 12), at_repeating(6, 12), NSK
    ) == at_repeating(7, 12)
