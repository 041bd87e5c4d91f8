"""Rules of convening: what may be called and changed, and who is asked again."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.meetings.overview.rules import Meeting, MeetingStatus, Plan
from bot.meetings.rsvp.rules import Answer
from bot.meetings.scheduling.rules import (
    Officer,
    check_change,
    check_may_change,
    check_may_name,
    check_plan,
    of_role,
    outdated,
    reply_by,
)
from bot.refusal import Refusal
from tests.unit.meetings import test_rsvp

NSK = ZoneInfo("Asia/Novosibirsk")

CHAIR, TELLER = (Officer(i, "ru", "Имя", role) for i, role in enumerate(("chair", "teller")))


def at(day: int, hour: int, minute: int = 0, *, month: int = 7) -> datetime:
    """Return a moment of summer 2016 in Novosibirsk; 5 July is a Tuesday."""
    return datetime(2016, month, day, hour, minute, tzinfo=NSK)


CALLED = at(21, 10, month=6)
PLAN = Plan(at(5, 10), "Технопарк", "https://meet.example.org", at(30, 18, month=6))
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
    check_may_change(MEETING)
    with pytest.raises(Refusal, match=key):
        check_may_change(replace(MEETING, status=status))


@pytest.mark.parametrize(
    ("new", "answers"),
    [
        (replace(PLAN, starts=at(6, 10)), set(Answer)),
        (replace(PLAN, place="Академгородок"), {Answer.IN_PERSON, Answer.DEPUTY}),
        (replace(PLAN, link=""), {Answer.ONLINE}),
        (replace(PLAN, link="https://other.example.org"), set()),
        (replace(PLAN, reply_by=at(1, 18)), set()),
    ],
)
def test_only_those_whom_a_change_concerns_are_asked_again(new: Plan, answers: set[Answer]):
    check_change(PLAN, new, CALLED)
    assert outdated(PLAN, new) == answers


def test_an_old_deadline_may_stand_only_where_nobody_is_asked_again():
    later = at(1, 12)
    check_change(PLAN, replace(PLAN, link="https://other.example.org"), later)
    with pytest.raises(Refusal, match="meeting-reply-by-past"):
        check_change(PLAN, replace(PLAN, place="Академгородок"), later)
    with pytest.raises(Refusal, match="meeting-nothing-changed"):
        check_change(PLAN, PLAN, later)
    with pytest.raises(Refusal, match="meeting-starts-past"):
        check_change(PLAN, replace(PLAN, starts=at(1, 11)), later)


def test_each_role_has_its_people():
    assert of_role([CHAIR, TELLER], "teller") == [TELLER]
    assert of_role([CHAIR], "teller") == []


def test_roles_are_given_until_the_minutes_are_written():
    check_may_name(test_rsvp.MEETING)
    check_may_name(replace(test_rsvp.MEETING, status=MeetingStatus.REGISTRATION))
    for status in (MeetingStatus.CLOSED, MeetingStatus.CANCELLED):
        with pytest.raises(Refusal, match="offices-over"):
            check_may_name(replace(test_rsvp.MEETING, status=status))


def at_repeating(day: int, hour: int) -> datetime:
    return datetime(2016, 7, day, hour, tzinfo=NSK)


PLAN_REPEATING = Plan(at_repeating(5, 10), "Технопарк", "", at_repeating(1, 18))


def test_the_deadline_is_as_many_days_before_at_the_same_hour():
    assert reply_by(PLAN_REPEATING, at_repeating(20, 15), at_repeating(6, 9), NSK) == at_repeating(
        16, 18
    )


def test_where_that_has_passed_it_is_half_way():
    assert reply_by(PLAN_REPEATING, at_repeating(8, 12), at_repeating(6, 12), NSK) == at_repeating(
        7, 12
    )
