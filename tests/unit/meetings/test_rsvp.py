"""Rules of replies: in time, as people can take part, and how many promise to come."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.meetings.overview.rules import Meeting, MeetingStatus, Plan, Seat
from bot.meetings.rsvp.rules import (
    Answer,
    Forecast,
    Replied,
    check_may_enter,
    check_may_reply,
    counted,
    forecast,
    meant,
    possible_answers,
    replied,
    silent,
    takes_replies,
)
from bot.refusal import Refusal

STARTS = datetime(2016, 7, 5, 4, tzinfo=UTC)
REPLY_BY = datetime(2016, 6, 30, 12, tzinfo=UTC)
PLAN = Plan(STARTS, "Технопарк", "https://meet.example.org", REPLY_BY)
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
SEATS = [Seat(1, "А", votes=True), Seat(2, "Б", votes=True), Seat(3, "Н", votes=False)]


def test_one_replies_only_as_one_can_take_part():
    rest = (Answer.DEPUTY, Answer.DECLINED)
    assert possible_answers(PLAN) == (Answer.IN_PERSON, Answer.ONLINE, *rest)
    assert possible_answers(replace(PLAN, link="")) == (Answer.IN_PERSON, *rest)
    assert possible_answers(replace(PLAN, place="")) == (Answer.ONLINE, *rest)
    online_only = replace(MEETING, plan=replace(PLAN, place=""))
    with pytest.raises(Refusal, match="meeting-answer-impossible"):
        check_may_reply(online_only, Answer.IN_PERSON, now=REPLY_BY)


def test_the_deadline_is_the_last_moment_for_a_reply():
    check_may_reply(MEETING, Answer.ONLINE, now=REPLY_BY)
    assert takes_replies(MEETING, REPLY_BY)
    with pytest.raises(Refusal, match="meeting-replies-closed"):
        check_may_reply(MEETING, Answer.ONLINE, now=REPLY_BY + SECOND)


@pytest.mark.parametrize(
    ("status", "key"),
    [
        (MeetingStatus.CANCELLED, "meeting-is-cancelled"),
        (MeetingStatus.REGISTRATION, "meeting-replies-closed"),
        (MeetingStatus.CLOSED, "meeting-replies-closed"),
    ],
)
def test_a_meeting_that_is_not_simply_announced_takes_no_reply(status: MeetingStatus, key: str):
    with pytest.raises(Refusal, match=key):
        check_may_reply(replace(MEETING, status=status), Answer.ONLINE, now=REPLY_BY)


def test_observers_are_not_in_the_forecast_and_a_deputy_is():
    replies = {1: Answer.DEPUTY, 2: Answer.DECLINED, 3: Answer.IN_PERSON}
    assert forecast(SEATS, replies) == Forecast(promised=1, eligible=2, needed=1)


def test_the_assembly_of_2016_promised_sixteen_of_twenty():
    answers = [Answer.IN_PERSON] * 12 + [Answer.ONLINE] * 4 + [Answer.DECLINED] * 2
    seats = [Seat(n, "", votes=n < 20) for n in range(23)]
    replies = dict(enumerate(answers)) | dict.fromkeys((20, 21, 22), Answer.IN_PERSON)
    assert forecast(seats, replies) == Forecast(promised=16, eligible=20, needed=10)
    assert counted(seats[:20], replies)[None] == 2


def test_silence_is_counted_and_named():
    assert silent(SEATS, {2: Answer.ONLINE}) == (SEATS[0], SEATS[2])
    assert counted(SEATS, {2: Answer.ONLINE}) == {Answer.ONLINE: 1, None: 2}


def test_an_organiser_enters_replies_until_the_meeting_begins():
    check_may_enter(MEETING, Answer.DECLINED, now=REPLY_BY + SECOND)
    with pytest.raises(Refusal, match="nothing-to-enter"):
        check_may_enter(MEETING, Answer.DECLINED, now=STARTS)
    in_person = replace(MEETING, plan=replace(PLAN, link=""))
    with pytest.raises(Refusal, match="impossible"):
        check_may_enter(in_person, Answer.ONLINE, now=REPLY_BY)


def test_who_has_replied_is_listed_by_the_answer_with_its_source():
    answers = {1: Answer.DECLINED, 3: Answer.ONLINE}
    found = replied(SEATS, answers, {1: "phone"})
    assert found == [Replied(SEATS[2], Answer.ONLINE), Replied(SEATS[0], Answer.DECLINED, "phone")]


@pytest.mark.parametrize(
    ("text", "answers"),
    [
        ("Не приду", (Answer.DECLINED, Answer.DEPUTY)),
        ("к сожалению, не сможем прийти", (Answer.DECLINED, Answer.DEPUTY)),
        ("I can't come", (Answer.DECLINED, Answer.DEPUTY)),
        ("I can’t come", (Answer.DECLINED, Answer.DEPUTY)),
        ("Не буду участвовать", (Answer.DECLINED, Answer.DEPUTY)),
        ("В понедельник не получится, извините", (Answer.DECLINED, Answer.DEPUTY)),
        ("Не смогу: командировка", (Answer.DECLINED, Answer.DEPUTY)),
        ("Не получил материалы", ()),
        ("Не смогу открыть файл", ()),
        ("не успел прочитать", ()),
        ("I can’t open the file", ()),
        ("Я приду, а когда начало?", ()),
        ("придём вдвоём", (Answer.IN_PERSON, Answer.ONLINE)),
        ("Буду.", (Answer.IN_PERSON, Answer.ONLINE)),
        ("We will join online", (Answer.ONLINE,)),
        ("буду ждать протокол", ()),
        ("Куда приходить?", ()),
    ],
)
def test_loose_words_may_mean_a_reply(text, answers):
    assert meant(text) == answers
