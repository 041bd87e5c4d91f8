"""The stages of an item, the template's dates, and what counts as news."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

import pytest

from bot.features.roadmap import rules
from bot.features.roadmap.models import ActionItem, ActionItemStage, Phase, State
from bot.features.roadmap.rules import Event
from tests.support.samples.calendar import CALENDAR

DUE = date(2016, 8, 19)
MILESTONE = ActionItem(
    text="Карта",
    due=DUE,
    phase=Phase.STRATEGY,
    published_on=date(2016, 7, 5),
    notified_stage=ActionItemStage.PLANNED,
    notified_due=DUE,
)


@pytest.mark.parametrize(
    ("days_left", "stage"),
    [
        (8, ActionItemStage.PLANNED),
        (7, ActionItemStage.SOON),
        (0, ActionItemStage.SOON),
        (-1, ActionItemStage.OVERDUE),
    ],
)
def test_item_is_overdue_from_the_day_after_its_date(days_left: int, stage: ActionItemStage):
    assert MILESTONE.stage(DUE - timedelta(days_left)) is stage


@pytest.mark.parametrize(
    "change", [{"is_reported": True}, {"state": State.DONE}, {"state": State.CANCELLED}]
)
def test_reported_or_finished_item_is_not_overdue(change: dict):
    assert replace(MILESTONE, **change).stage(date.max) is not ActionItemStage.OVERDUE


def test_template_gives_the_dates_of_2016():
    dates = [rules.template_due_date(each, date(2016, 7, 5), CALENDAR) for each in rules.TEMPLATE]
    assert dates == sorted(dates)
    assert dates[3:5] == [date(2016, 7, 5), date(2016, 7, 29)]
    assert dates[-1] == date(2016, 12, 30)


@pytest.mark.parametrize(("offset_days", "day"), [(-2, 1), (4, 11)])
def test_a_step_on_a_day_off_moves_away_from_the_assembly(offset_days: int, day: int):
    entry = replace(rules.TEMPLATE[0], offset_days=offset_days)
    assert rules.template_due_date(entry, date(2016, 7, 5), CALENDAR) == date(2016, 7, day)


def test_open_items_come_first_and_then_the_latest_closed_ones():
    items = [replace(MILESTONE, id=n, due=DUE + timedelta(n)) for n in range(4)]
    items[:2] = [replace(item, state=State.DONE) for item in items[:2]]
    assert [item.id for item in rules.by_urgency(items)] == [2, 3, 1, 0]


def test_timeline_goes_phase_by_phase_and_ends_with_what_was_closed_long_ago():
    items = [
        replace(MILESTONE, text="old", due=DUE - timedelta(400), state=State.DONE),
        replace(MILESTONE, text="action item", due=DUE - timedelta(9), phase=None),
        replace(MILESTONE, text="project", due=DUE - timedelta(5), phase=None, project_id=1),
        replace(MILESTONE, text="strategy 1", state=State.DONE),
        replace(MILESTONE, text="agreement", due=DUE + timedelta(1), phase=Phase.AGREEMENT),
        replace(MILESTONE, text="strategy 2", due=DUE + timedelta(2)),
    ]
    order = [item.text for item in rules.in_timeline_order(items, DUE)]
    assert order == ["strategy 1", "strategy 2", "agreement", "project", "action item", "old"]


def test_next_milestone_is_of_the_same_project_or_else_of_the_cluster_and_never_late():
    late = replace(MILESTONE, due=DUE - timedelta(1))
    of_project = replace(MILESTONE, due=DUE + timedelta(9), phase=None, project_id=1)
    milestones = [late, MILESTONE, of_project]
    assert rules.find_next(of_project, milestones, DUE) is of_project
    assert rules.find_next(replace(of_project, project_id=2), milestones, DUE) is MILESTONE
    assert rules.find_next(MILESTONE, [late, of_project], DUE) is None


def test_milestone_is_under_way_from_the_start_of_its_bar():
    start = DUE - rules.DEFAULT_DURATION
    assert rules.is_under_way(MILESTONE, [], start)
    assert not rules.is_under_way(MILESTONE, [], start - timedelta(1))
    assert rules.is_under_way(replace(MILESTONE, phase=None), [], date.min)


def test_postponed_milestone_keeps_its_start_only_if_it_has_begun():
    start = DUE - rules.DEFAULT_DURATION
    assert rules.find_start_to_keep(MILESTONE, [], start - timedelta(1)) is None
    assert rules.find_start_to_keep(MILESTONE, [], DUE) == start
    postponed = replace(MILESTONE, due=DUE + timedelta(90), started_on=start)
    assert rules.is_under_way(postponed, [], DUE)


@pytest.mark.parametrize(
    ("days_left", "stage"), [(3, ActionItemStage.PLANNED), (-1, ActionItemStage.OVERDUE)]
)
def test_new_milestone_that_is_due_soon_is_yet_to_be_announced(
    days_left: int, stage: ActionItemStage
):
    assert rules.stage_to_remember(MILESTONE, DUE - timedelta(days_left)) is stage


@pytest.mark.parametrize(
    ("change", "days_left", "event"),
    [
        ({}, 7, None),
        ({"is_for_everybody": True}, 7, Event.SOON),
        ({"is_for_everybody": True, "notified_due": DUE + timedelta(30)}, 3, Event.SOON),
        ({"notified_due": DUE - timedelta(1)}, 30, None),
        ({"notified_due": DUE - timedelta(1), "is_move_public": True}, 30, Event.MOVED),
        ({"notified_due": DUE - timedelta(9), "notified_stage": ActionItemStage.OVERDUE}, 3, None),
        ({}, -1, None),
        ({"state": State.DONE}, 30, Event.DONE),
        ({"notified_due": DUE + timedelta(9), "is_move_public": True}, -1, None),
        ({"state": State.CANCELLED, "is_move_public": True}, 30, None),
        ({"notified_stage": ActionItemStage.DONE}, 30, Event.REOPENED),
        ({"state": State.DONE, "phase": None}, 30, None),
    ],
)
def test_everybody_hears_of_a_milestone_that_is_theirs_or_reached_but_never_late(
    change: dict, days_left: int, event: Event | None
):
    item = replace(MILESTONE, **change)
    assert rules.find_public_event(item, DUE - timedelta(days_left)) is event


def test_milestone_right_after_long_holidays_is_announced_before_them():
    today = DUE - timedelta(12)
    assert rules.news_day(MILESTONE, today, today + timedelta(3)) == today
    assert MILESTONE.stage(rules.news_day(MILESTONE, today, DUE)) is ActionItemStage.SOON


def test_step_entered_after_its_date_is_news_once_it_is_really_reached():
    started = DUE + timedelta(30)
    ticked_off = replace(MILESTONE, published_on=started, state=State.DONE, done_on=started)
    assert not rules.is_history(replace(ticked_off, code=None))
    ticked_off = replace(ticked_off, code="register")  # a step of the template
    assert rules.is_history(ticked_off)
    assert not rules.is_history(replace(ticked_off, decision_id=1))
    assert not rules.is_history(replace(ticked_off, done_on=started + timedelta(20)))


def test_bar_starts_at_the_previous_milestone_of_its_phase():
    earlier = replace(MILESTONE, due=DUE - timedelta(40))
    items = [earlier, replace(MILESTONE, due=DUE - timedelta(3), phase=Phase.ASSEMBLY), MILESTONE]
    assert rules.start_date(MILESTONE, items) == earlier.due
    assert rules.start_date(earlier, items) == earlier.due - rules.DEFAULT_DURATION


@pytest.mark.parametrize(
    ("change", "days_left", "event"),
    [
        ({}, 8, None),
        ({}, 7, Event.SOON),
        ({"notified_stage": ActionItemStage.SOON}, 1, None),
        ({"notified_stage": ActionItemStage.SOON}, -1, Event.OVERDUE),
        ({"notified_stage": ActionItemStage.OVERDUE}, -300, None),
        ({"notified_due": DUE - timedelta(1)}, 30, Event.MOVED),
        ({"state": State.DONE}, 30, Event.DONE),
        ({"state": State.DONE, "notified_stage": ActionItemStage.DONE}, 30, None),
        ({"notified_stage": ActionItemStage.DONE}, 30, Event.REOPENED),
        ({"is_reported": True}, -1, None),
        ({"published_on": DUE + timedelta(1)}, -1, None),
        ({"phase": None}, -1, None),
    ],
)
def test_news_is_the_difference_from_what_was_told(change: dict, days_left: int, event: Event):
    assert rules.find_event(replace(MILESTONE, **change), DUE - timedelta(days_left)) is event


@pytest.mark.parametrize("days_late", [-40, -10, 0, 1, 30, 400])
def test_template_proposes_nothing_in_the_past_and_takes_nothing_as_done(days_late: int):
    assembly = date(2026, 7, 6)
    today = assembly + timedelta(days_late)

    steps = rules.plan_template(assembly, {}, today, CALENDAR)

    days = [step.day for step in steps.values()]
    assert days == sorted(days)
    assert days[0] >= today
    assert not any(step.is_done for step in steps.values())
    assert {entry.code for entry in rules.TEMPLATE if entry.offset_days > 0} <= set(steps)


def test_template_does_not_propose_an_assembly_whose_day_has_passed():
    steps = rules.plan_template(date(2026, 7, 6), {}, date(2026, 7, 7), CALENDAR)
    assert set(steps) == {entry.code for entry in rules.TEMPLATE if entry.offset_days > 0}


@pytest.mark.parametrize(
    ("message", "title"),
    [
        ("Стратегия принята сегодня", "Принять стратегию кластера"),
        ("Ассоциация зарегистрирована 26 января. Поздравляем!", "Зарегистрировать ассоциацию"),
        ("We have printed the catalogues", "Catalogue"),
        ("Собрание кластера в четверг", None),
        ("", None),
    ],
)
def test_a_message_resembles_a_title_by_two_words_or_by_its_only_one(message, title):
    titles = ("Принять стратегию кластера", "Зарегистрировать ассоциацию", "Catalogue", "?")
    items = [replace(MILESTONE, text=each) for each in titles]
    found = rules.find_resembled(message, items)
    assert (found.text if found else None) == title
