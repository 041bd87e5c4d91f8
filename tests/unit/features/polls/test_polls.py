"""Polls: dates as options, answers, what an edit keeps, and the dates to call a meeting on."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.polls import rules
from bot.features.polls.models import NONE_SUITS, Poll, PollAnswer
from bot.lib.refusal import Refusal
from bot.lib.work_calendar import WorkCalendar

ZONE = ZoneInfo("Asia/Novosibirsk")
NOON = datetime(2016, 10, 11, 12, tzinfo=ZONE)
DATE_TITLES = ["10.10.2016", "12.10.2016", "13.10.2016 15:00"]
PLACE_TITLES = ["В зале", "12.10.2016"]


def poll_of(titles: list[str], *, is_on_dates: bool = False) -> Poll:
    poll = Poll(body_id=1, question="?", is_on_dates=is_on_dates, closes_at=NOON)
    return rules.with_options(poll, titles)


DATES, PLACES = poll_of(DATE_TITLES, is_on_dates=True), poll_of(PLACE_TITLES)


def test_only_a_poll_on_dates_allows_several_answers_by_default():
    assert (rules.takes_several(DATES), rules.takes_several(PLACES)) == (True, False)
    assert rules.option_dates(PLACES) == {}


@pytest.mark.parametrize(
    ("titles", "day", "hour"),
    [
        ([], 18, 18),
        (["25.10.2016", "26.10.2016"], 18, 18),
        (["20.10.2016", "14.10.2016 15:00"], 13, 18),
        (["10.10.2016", "12.10.2016 15:00", "20.10.2016"], 12, 15),
        (["12.10.2016", "13.10.2016"], 12, 10),
        (["12.10.2016 15:00", "12.10.2016"], 12, 10),
        (["11.10.2016", "12.10.2016"], 11, 18),
    ],
)
def test_a_poll_ends_after_a_week_or_while_all_its_dates_can_be_chosen(titles, day, hour):
    deadline = rules.default_deadline(titles, NOON, WorkCalendar("RU", ZONE))
    assert deadline == datetime(2016, 10, day, hour, tzinfo=ZONE)


def test_a_poll_is_open_until_its_deadline_unless_it_is_cancelled():
    just_before = NOON - timedelta(seconds=1)
    assert PLACES.is_open(just_before)
    assert not PLACES.is_open(NOON)
    assert not replace(PLACES, cancel_reason="Ошибка").is_open(just_before)


def test_a_press_replaces_a_single_answer_and_toggles_one_of_several():
    assert rules.updated_marks(PLACES, frozenset({1}), 2, is_ticked=True) == {2}
    assert rules.updated_marks(DATES, frozenset({3}), 1, is_ticked=True) == {1, 3}
    assert rules.updated_marks(DATES, frozenset({1, 3}), 1, is_ticked=False) == {3}
    assert rules.updated_marks(DATES, frozenset({3}), 1, is_ticked=False) == {3}
    for poll, key in ((DATES, 4), (PLACES, NONE_SUITS)):
        with pytest.raises(Refusal):
            rules.updated_marks(poll, frozenset(), key, is_ticked=True)


@pytest.mark.parametrize(
    ("old", "new", "is_kept"),
    [
        ("В праке", "В парке", False),
        ("в парке", "В Парке", True),
        ("В Томске", "В Омске", False),
        ("Надеть", "Надуть", False),
        ("В июне", "В июле", False),
        ("Согласен", "Не согласен", False),
        ("Нужно", "Ненужно", False),
        ("Взнос 500000", "Взнос 50000", False),
        ("Вариант А", "Вариант Б", False),
        ("10.10.2016 10:00", "10.10.2016 11:00", False),
    ],
)
def test_only_an_unchanged_option_keeps_its_answers(old: str, new: str, is_kept: bool):
    before = poll_of([old, "Другое"])
    after = rules.with_options(before, ["Другое", new])
    assert rules.surviving_marks(before, after, frozenset({1, 2})) == ({1, 2} if is_kept else {2})


def test_an_answer_keeps_its_words_when_the_options_change_places():
    reordered = rules.with_options(DATES, DATE_TITLES[::-1])
    assert [reordered.title_of(key) for key in (1, 2, 3)] == DATE_TITLES


def test_key_of_a_removed_option_is_not_used_again():
    shorter = rules.with_options(DATES, DATE_TITLES[:2])
    longer = rules.with_options(shorter, [*DATE_TITLES[:2], "14.10.2016"])
    assert [option.key for option in longer.options] == [1, 2, 4]


@pytest.mark.parametrize(
    ("counts", "voter_counts", "expected"),
    [
        ({}, {}, []),
        ({2: 5, 3: 4}, {2: 3, 3: 4}, [3]),  # voters decide
        ({2: 5, 3: 4}, {2: 4, 3: 4}, [2]),  # and then observers
        ({2: 4, 3: 4}, {2: 4, 3: 4}, [2, 3]),
        ({1: 9, 2: 1}, {1: 9, 2: 1}, [2]),  # the first date has passed
        ({1: 9}, {1: 9}, [1]),
    ],
)
def test_best_date(counts: dict[int, int], voter_counts: dict[int, int], expected: list[int]):
    assert rules.best_date_keys(DATES, counts, voter_counts, local_now=NOON) == expected


def test_marks_are_counted_by_option():
    answers = [PollAnswer(1, "А", frozenset({1, 2})), PollAnswer(2, "Б", frozenset({2}))]
    assert rules.count_marks(answers) == {1: 1, 2: 2}


def test_only_a_date_that_has_not_begun_is_offered_or_hurries_the_result():
    poll = poll_of(["10.10.2016 12:00", "11.10.2016 12:00", "12.10.2016 12:00"], is_on_dates=True)
    tomorrow = NOON + timedelta(days=1)
    starts = rules.future_starts(poll, [1, 2, 3], NOON)
    assert starts == {3: tomorrow}
    assert rules.result_useful_until(poll, NOON) == tomorrow


@pytest.mark.parametrize(
    ("people", "is_possible"),
    [
        ([{1}, {2}, {3}], True),
        ([{1, 2}, {1}, set(), {2, 3}], True),
        ([{1, 2}, {3, 4}], False),
        ([{1}, {2}, {1}, {2}], False),
        ([{1}, {1}, {2, 3}], False),
    ],
)
def test_totals_need_three_people_in_three_organisations(people: list[set[int]], is_possible: bool):
    assert rules.can_have_totals(people) is is_possible
