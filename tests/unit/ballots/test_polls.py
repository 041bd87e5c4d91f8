"""Quick polls: dates as options, answers, and the dates to call a meeting on."""

from __future__ import annotations

from datetime import datetime

import pytest

from bot.ballots.polls import rules
from bot.refusal import Refusal
from tests.support.samples.ballots import NOON, ZONE

DATES = rules.build_poll("Когда?", ["2016-10-10", "2016-10-12", "2016-10-13T15:00:00+07:00"])
PLACES = rules.build_poll("Где?", ["В зале", "2016-10-12"])


def test_only_a_poll_on_dates_allows_several_answers_by_default():
    assert (DATES.max_marks, PLACES.max_marks) == (3, 1)
    assert rules.option_dates(PLACES) == {}


def test_a_poll_ends_with_its_last_date_or_after_a_week():
    assert rules.default_end(DATES, NOON) == datetime(2016, 10, 13, 15, tzinfo=ZONE)
    assert rules.default_end(PLACES, NOON) == datetime(2016, 10, 18, 18, tzinfo=ZONE)


def test_a_press_replaces_a_single_answer_and_toggles_one_of_several():
    assert rules.updated_choice(PLACES, "1", "2", is_marked=True) == "2"
    assert rules.updated_choice(DATES, "C", "1", is_marked=True) == "AC"
    assert rules.updated_choice(DATES, "AC", "1", is_marked=False) == "C"
    with pytest.raises(Refusal):
        rules.updated_choice(DATES, None, "4", is_marked=True)


@pytest.mark.parametrize(("quorum", "days"), [(1, [13, 12]), (2, [13]), (3, [13])])
def test_future_dates_with_a_quorum_are_offered_or_else_the_best(quorum: int, days: list[int]):
    tallies = [*map(rules.Tally, DATES.options, (2, 2, 2), (2, 1, 2))]
    starts = rules.best_meeting_starts(DATES, tallies, quorum=quorum, local_now=NOON)
    assert [start.day for start in starts.values()] == days
