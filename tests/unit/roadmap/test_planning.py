"""The roadmap template, and parsing of dependencies and reminder offsets."""

from __future__ import annotations

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.refusal import Refusal
from bot.roadmap.planning import rules
from bot.roadmap.planning.rules import TEMPLATE
from tests.support.samples.calendar import CALENDAR

ANCHOR = date(2016, 7, 5)
DATES_OF_2016 = (
    "2014-12-09 2016-06-17 2016-07-01 2016-07-05 2016-07-29 2016-08-19 2016-08-26 "
    "2016-09-09 2016-09-23 2016-10-14 2016-10-20 2016-11-25 2016-12-02 2016-12-30"
)


def test_template_anchored_at_the_assembly_gives_the_2016_dates():
    days = [
        rules.template_due_date(template, ANCHOR, CALENDAR).isoformat() for template in TEMPLATE
    ]
    assert " ".join(days) == DATES_OF_2016


def test_template_milestones_depend_only_on_earlier_ones():
    earlier_codes: set[str] = set()
    for template in TEMPLATE:
        assert earlier_codes >= set(template.needs)
        earlier_codes.add(template.code)


def test_template_milestones_due_before_today_are_past():
    past_codes = [t.code for t in TEMPLATE if rules.template_due_date(t, ANCHOR, CALENDAR) < ANCHOR]
    assert past_codes == ["m01", "m02", "m03"]


@pytest.mark.parametrize("text", ["3, 5", "№ 5 и № 3", "5;3;5", "3 5"])
def test_milestone_numbers_are_parsed_with_any_separator(text: str):
    assert rules.parse_milestone_ids(text) == [3, 5]


def test_text_without_numbers_is_refused():
    with pytest.raises(Refusal, match="roadmap-numbers-shape"):
        rules.parse_milestone_ids("первые две")


@pytest.mark.parametrize("text", ["-14, -3, 0, 1, 7", "−14 −3 0 +1 7", "7;1;0;-3;-14;7"])
def test_reminder_offsets_are_parsed(text: str):
    assert rules.parse_reminder_offsets(text) == [-14, -3, 0, 1, 7]


@pytest.mark.parametrize("text", ["за неделю", "", " , ", "1.5", "1-2", "10000"])
def test_malformed_offsets_are_refused(text: str):
    with pytest.raises(Refusal, match="roadmap-offsets-shape"):
        rules.parse_reminder_offsets(text)


@pytest.mark.parametrize("text", ["400", "-367", " ".join(map(str, range(11)))])
def test_too_many_or_too_large_offsets_are_refused(text: str):
    with pytest.raises(Refusal, match="roadmap-offsets-range"):
        rules.parse_reminder_offsets(text)


@given(st.sets(st.integers(-366, 366), min_size=1, max_size=10))
def test_offsets_round_trip_through_text(days: set[int]):
    assert rules.parse_reminder_offsets(", ".join(map(str, sorted(days)))) == sorted(days)


def test_anchor_date_out_of_range_is_refused():
    assert rules.assembly_date_from_ordinal(ANCHOR.toordinal()) == ANCHOR
    for ordinal in (0, 2**62, date(2009, 12, 31).toordinal(), date(2100, 1, 1).toordinal()):
        with pytest.raises(Refusal, match="roadmap-anchor-range"):
            rules.assembly_date_from_ordinal(ordinal)
