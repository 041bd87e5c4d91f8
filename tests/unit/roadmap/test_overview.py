"""Milestone lists, checked against the roadmap of 2016."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date

import pytest

from bot.roadmap.milestones import rules
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus
from bot.roadmap.overview import rules as overview_rules
from bot.roadmap.planning.rules import TEMPLATE, template_due_date
from tests.support.samples.calendar import CALENDAR

ANCHOR = date(2016, 7, 5)


def roadmap_of_2016(*, done: Collection[int]) -> list[Milestone]:
    return [
        Milestone(
            number,
            template.code,
            "",
            "",
            template.phase,
            template_due_date(template, ANCHOR, CALENDAR),
            organisation_id=1,
            status=MilestoneStatus.DONE if number in done else MilestoneStatus.PLANNED,
            done_on=template_due_date(template, ANCHOR, CALENDAR) if number in done else None,
        )
        for number, template in enumerate(TEMPLATE, 1)
    ]


def ids(milestones: list[Milestone]) -> list[int]:
    return [milestone.id for milestone in milestones]


@pytest.mark.parametrize(
    ("today", "done", "overdue"),
    [(date(2016, 7, 5), {1, 2, 3}, []), (date(2016, 9, 10), {1, 2, 3, 4, 5, 6, 7}, [8])],
)
def test_milestone_is_overdue_from_the_next_day(today: date, done: set[int], overdue: list[int]):
    assert ids(rules.overdue_milestones(roadmap_of_2016(done=done), today)) == overdue


def test_unfinished_milestones_come_first():
    assert ids(overview_rules.by_urgency(roadmap_of_2016(done={1, 3})[:5])) == [2, 4, 5, 3, 1]


@pytest.mark.parametrize(
    ("needs", "start"), [((3, 4), ANCHOR), ((4, 14), ANCHOR), ((), date(2016, 7, 15))]
)
def test_milestone_starts_after_its_earlier_prerequisites(needs: tuple[int, ...], start: date):
    roadmap = roadmap_of_2016(done=())
    assert overview_rules.start_date(replace(roadmap[4], needs=needs), roadmap) == start


def test_months_are_thinned_out_to_the_limit():
    assert overview_rules.month_starts(ANCHOR, ANCHOR, limit=3) == [date(2016, 7, 1)]
    months = overview_rules.month_starts(ANCHOR, date(2017, 1, 1), limit=3)
    assert months == [date(2016, 7, 1), date(2016, 10, 1), date(2017, 1, 1)]


def test_formalisation_is_due_178_days_after_the_assembly():
    last = overview_rules.find_final_milestone(roadmap_of_2016(done=()))
    assert last is not None
    assert (last.code, (last.due - ANCHOR).days) == ("m14", 178)
    assert overview_rules.find_final_milestone([]) is None


def test_completed_milestones_are_counted_per_phase():
    phase = overview_rules.milestones_in_phase(roadmap_of_2016(done={1, 2}), TEMPLATE[0].phase)
    assert (ids(phase), overview_rules.count_done(phase)) == ([1, 2, 3], 2)
