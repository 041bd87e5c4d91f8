"""RSVP rules and free-text answers."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus
from bot.meetings.rsvp.rules import (
    RsvpAnswer,
    check_can_rsvp,
    guess_rsvp_answers,
    possible_answers,
)
from bot.refusal import Refusal

STARTS = datetime(2016, 7, 5, 4, tzinfo=UTC)
REPLY_BY = datetime(2016, 6, 30, 12, tzinfo=UTC)
PLAN = MeetingPlan(STARTS, "Технопарк", "https://meet.example.org", REPLY_BY)
MEETING = Meeting(
    id=1,
    ref="ref",
    title="Собрание",
    plan=PLAN,
    status=MeetingStatus.ANNOUNCED,
    edition=0,
    called_at=datetime(2016, 6, 21, 4, tzinfo=UTC),
)
SECOND = timedelta(seconds=1)


def test_rsvp_options_depend_on_venue_and_link():
    rest = (RsvpAnswer.DEPUTY, RsvpAnswer.DECLINED)
    assert possible_answers(PLAN) == (RsvpAnswer.IN_PERSON, RsvpAnswer.ONLINE, *rest)
    assert possible_answers(replace(PLAN, link=None)) == (RsvpAnswer.IN_PERSON, *rest)
    assert possible_answers(replace(PLAN, place=None)) == (RsvpAnswer.ONLINE, *rest)
    online_only = replace(MEETING, plan=replace(PLAN, place=None))
    with pytest.raises(Refusal, match="meeting-answer-impossible"):
        check_can_rsvp(online_only, RsvpAnswer.IN_PERSON, now=REPLY_BY)


@pytest.mark.parametrize("status", [MeetingStatus.ANNOUNCED, MeetingStatus.REGISTRATION])
def test_rsvps_are_open_until_the_start(status: MeetingStatus):
    check_can_rsvp(replace(MEETING, status=status), RsvpAnswer.ONLINE, now=STARTS - SECOND)
    with pytest.raises(Refusal, match="meeting-replies-closed"):
        check_can_rsvp(MEETING, RsvpAnswer.ONLINE, now=STARTS)


@pytest.mark.parametrize(
    ("status", "key"),
    [
        (MeetingStatus.CANCELLED, "meeting-is-cancelled"),
        (MeetingStatus.CLOSED, "meeting-replies-closed"),
    ],
)
def test_meeting_that_is_over_refuses_rsvps(status: MeetingStatus, key: str):
    with pytest.raises(Refusal, match=key):
        check_can_rsvp(replace(MEETING, status=status), RsvpAnswer.ONLINE, now=REPLY_BY)


@pytest.mark.parametrize(
    ("text", "answers"),
    [
        ("Не приду", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("к сожалению, не сможем прийти", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("I can't come", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("I can’t come", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("Не буду участвовать", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("В понедельник не получится, извините", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("Не смогу: командировка", (RsvpAnswer.DECLINED, RsvpAnswer.DEPUTY)),
        ("Не получил материалы", ()),
        ("Не смогу открыть файл", ()),
        ("не успел прочитать", ()),
        ("I can’t open the file", ()),
        ("Я приду, а когда начало?", ()),
        ("придём вдвоём", (RsvpAnswer.IN_PERSON, RsvpAnswer.ONLINE)),
        ("Буду.", (RsvpAnswer.IN_PERSON, RsvpAnswer.ONLINE)),
        ("We will join online", (RsvpAnswer.ONLINE,)),
        ("буду ждать протокол", ()),
        ("Куда приходить?", ()),
    ],
)
def test_free_text_maps_to_possible_rsvps(text, answers):
    assert guess_rsvp_answers(text) == answers
