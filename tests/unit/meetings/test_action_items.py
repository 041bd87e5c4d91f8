"""Assignments as people type them: what is read in a line."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as some

from bot.meetings.action_items.forms import ActionItemLine, parse_action_item_lines
from bot.meetings.action_items.rules import (
    ActionItemSource,
    find_name_index,
    means_all_participants,
)
from bot.refusal import Refusal

PLAIN = ActionItemLine("Иванову", "подготовить устав", "15 января")

NAMES = ["ООО «Обь-Имплант»", "ООО «Обь-Сервис»"]


@pytest.mark.parametrize(
    ("typed", "read"),
    [
        ("ЦКР — справка — 11 июля", ActionItemLine("ЦКР", "справка", "11 июля")),
        (
            "ЦКР - собрать - и сверить - завтра",
            ActionItemLine("ЦКР", "собрать — и сверить", "завтра"),
        ),
        ("Обь-Имплант; отчёт; 11.07.2016", ActionItemLine("Обь-Имплант", "отчёт", "11.07.2016")),
        ("Иванову до 15 января подготовить устав", PLAIN),
        ("Иванову подготовить устав до 15 января.", PLAIN),
        ("Иванову — подготовить устав до 15 января", PLAIN),
        ("Иванову, к 15 января, подготовить устав", PLAIN),
        (
            "Всем участникам прислать данные до 25.03.2026",
            ActionItemLine("Всем участникам", "прислать данные", "25.03.2026"),
        ),
        (
            "Иванову до среды подготовить устав",
            ActionItemLine("Иванову", "подготовить устав", "среды"),
        ),
        ("Ivanov to draft it by 15 January", ActionItemLine("Ivanov", "draft it", "15 January")),
    ],
)
def test_a_line_says_who_what_and_by_when(typed: str, read: ActionItemLine):
    assert parse_action_item_lines(f"\n{typed}\n") == [read]


@pytest.mark.parametrize("typed", ["справка", "ЦКР — справка", "ЦКР — — завтра", "ЦКР-справка-11"])
def test_a_line_that_lacks_something_is_refused(typed: str):
    with pytest.raises(Refusal, match="duties-line-shape"):
        parse_action_item_lines(typed)


def test_too_many_lines_are_refused():
    with pytest.raises(Refusal, match="duties-too-many"):
        parse_action_item_lines("ЦКР — справка — завтра\n" * 21)


@pytest.mark.parametrize(
    ("who", "at"),
    [("ООО Обь-Имплант", 0), ("ооо «обь-сервис»", 1), ("Обь", None)],
)
def test_of_several_names_the_very_one_is_meant(who: str, at: int | None):
    assert find_name_index(who, NAMES) == at


def test_a_name_that_is_alone_is_meant():
    assert find_name_index("Имплант", NAMES[:1]) == 0
    assert find_name_index("Имплант", []) is None
    assert means_all_participants("Все участники.")


@given(some.integers(0, 10**6), some.integers(0, 999), some.integers(1, 10**6))
def test_a_source_comes_back_from_its_number(meeting: int, item: int, ballot: int):
    for source in (ActionItemSource(meeting, item), ActionItemSource(ballot_id=ballot)):
        assert ActionItemSource.from_form_subject(source.form_subject) == source
