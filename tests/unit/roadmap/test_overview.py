"""Milestone lists, checked against the roadmap of 2016."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

import pytest

from bot.roadmap.milestones import rules
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus
from bot.roadmap.overview import rules as overview_rules
from bot.roadmap.planning.rules import TEMPLATE, template_due_date

ANCHOR = date(2016, 7, 5)


def roadmap_of_2016(*, done: Collection[int]) -> list[Milestone]:
    return [
        Milestone(
            number,
            template.code,
            "",
            "",
            template.phase,
            template_due_date(template, ANCHOR),
            organisation_id=1,
            status=MilestoneStatus.DONE if number in done else MilestoneStatus.PLANNED,
            done_on=template_due_date(template, ANCHOR) if number in done else None,
        )
        for number, template in enumerate(TEMPLATE, 1)
    ]


def ids(milestones: list[Milestone]) -> list[int]:
    return [milestone.id for milestone in milestones]


@pytest.mark.parametrize(
    ("today", "done", "overdue", "due_today", "next_14_days"),
    [
        (date(2016, 7, 5), {1, 2, 3}, [], [4], []),
        (date(2016, 7, 20), {1, 2, 3, 4}, [], [], [5]),
        (date(2016, 9, 10), {1, 2, 3, 4, 5, 6, 7}, [8], [], [9]),
    ],
)
def test_milestones_are_grouped_into_overdue_today_and_upcoming(
    today: date,
    done: set[int],
    overdue: list[int],
    due_today: list[int],
    next_14_days: list[int],
):
    milestones = roadmap_of_2016(done=done)
    assert ids(rules.overdue_milestones(milestones, today)) == overdue
    assert ids(overview_rules.milestones_due_on(milestones, today)) == due_today
    assert ids(overview_rules.milestones_due_soon(milestones, today)) == next_14_days


def test_upcoming_list_covers_exactly_two_weeks():
    milestones = roadmap_of_2016(done=())
    assert ids(overview_rules.milestones_due_soon(milestones, date(2016, 7, 15))) == [5]
    assert ids(overview_rules.milestones_due_soon(milestones, date(2016, 7, 14))) == []
    assert ids(overview_rules.milestones_due_later(milestones, date(2016, 7, 14)))[0] == 5


def test_formalisation_is_due_178_days_after_the_assembly():
    last = overview_rules.find_final_milestone(roadmap_of_2016(done=()))
    assert last is not None
    assert (last.code, (last.due - ANCHOR).days) == ("m14", 178)
    assert overview_rules.find_final_milestone([]) is None


def test_completed_milestones_are_counted_per_phase():
    phase = overview_rules.milestones_in_phase(roadmap_of_2016(done={1, 2}), TEMPLATE[0].phase)
    assert (ids(phase), overview_rules.count_done(phase)) == ([1, 2, 3], 2)
