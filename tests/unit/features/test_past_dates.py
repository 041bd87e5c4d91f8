"""Fields that take no future date. The chat and the website share their questions."""

from __future__ import annotations

import re
from datetime import date, datetime
from itertools import product
from zoneinfo import ZoneInfo

import pytest

from bot.features.minutes import forms as minutes
from bot.features.people.listings import forms as listings
from bot.features.roadmap import forms as roadmap
from bot.framework.forms.question_types import ParseContext
from bot.lib.refusal import Refusal
from tests.support.labels import en, ru

MONDAY = ParseContext({}, datetime(2027, 1, 11, 15, 30, tzinfo=ZoneInfo("Asia/Novosibirsk")))
QUESTIONS = {
    question.key: question
    for question in (
        roadmap.DONE_ON_QUESTION,
        *listings.LISTING_FORM.questions,
        *minutes.ISSUE_FORM.questions,
    )
}
TIME_BY_FIELD = {
    roadmap.DONE_ON: "",
    listings.POWER_DATE: "",
    minutes.BEGAN: "12:00",
    minutes.ENDED: "12:00",
}
DAYS = {
    "29 декабря": date(2026, 12, 29),
    "29.12": date(2026, 12, 29),
    "29-го": date(2026, 12, 29),
    "вторник, 29 декабря": date(2026, 12, 29),
    "the 5th": date(2027, 1, 5),
    "11 January": date(2027, 1, 11),
    "12 January": date(2026, 1, 12),
    "в пятницу": date(2027, 1, 8),
    "Monday": date(2027, 1, 11),
    "вчера": date(2027, 1, 10),
    "«5» июля 2016 г.": date(2016, 7, 5),
}
FUTURE_DAYS = ("завтра", "12.01.2027", "next Monday", "через неделю")


@pytest.mark.parametrize(("field", "time"), TIME_BY_FIELD.items())
def test_day_is_the_latest_one_that_has_come(field, time):
    for typed, day in DAYS.items():
        answer = QUESTIONS[field].parse(f"{typed} {time}", MONDAY)
        assert datetime.fromisoformat(answer).date() == day, typed
    for typed in FUTURE_DAYS:
        with pytest.raises(Refusal):
            QUESTIONS[field].parse(f"{typed} {time}", MONDAY)


@pytest.mark.parametrize("field", TIME_BY_FIELD)
def test_every_suggestion_is_accepted(field):
    days = (*DAYS, *FUTURE_DAYS, "05/07", "среда, 29 декабря", "next Friday")
    times = ("", "10:00", "в 3", "в 5", "с 3 до 5", "в полночь", "вечером")
    suggestions = set()
    for day, time in product(days, times):
        try:
            QUESTIONS[field].parse(f"{day} {time}", MONDAY)
        except Refusal as refusal:
            suggestions.add(refusal.suggestion)
    suggestions.discard(None)
    assert suggestions
    for suggestion in suggestions:
        assert QUESTIONS[field].parse(suggestion, MONDAY)


@pytest.mark.parametrize(("label", "typed"), [(ru, "на прошлой неделе"), (en, "last week")])
def test_unread_day_is_refused_with_recent_examples_that_work(label, typed):
    parse = roadmap.DONE_ON_QUESTION.parse
    with pytest.raises(Refusal) as refused:
        parse(typed, MONDAY)

    examples = re.findall("[«“](.+?)[»”]", label(refused.value.key, typed=typed))

    assert [parse(each, MONDAY) for each in examples] == ["2027-01-10", "2027-01-07", "2026-12-15"]


def test_last_day_of_a_power_of_attorney_is_the_next_such_day():
    december = ParseContext({listings.POWER_DATE: "2027-12-01"}, MONDAY.now.replace(month=12))
    assert QUESTIONS[listings.POWER_UNTIL].parse("15 января", december) == "2028-01-15"


@pytest.mark.parametrize("typed", ["в прошлый четверг", "last Thursday"])
def test_last_thursday_is_asked_about_only_if_this_week_has_had_one(typed):
    parse = roadmap.DONE_ON_QUESTION.parse
    assert parse(typed, MONDAY) == "2027-01-07"
    with pytest.raises(Refusal, match="date-two"):
        parse(typed, ParseContext({}, MONDAY.now.replace(day=15)))
