"""Parsing typed action items and matching their assignees."""

from __future__ import annotations

import pytest

from bot.features.meetings.action_items.parser import ActionItemLine, parse_action_item_lines
from bot.features.roadmap.assignees import find_name_index, means_all_participants
from bot.lib.refusal import Refusal

DRAFT_CHARTER = ActionItemLine("Иванову", "подготовить устав", "15 января")

NAMES = ["ООО «Обь-Имплант»", "ООО «Обь-Сервис»"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("ЦКР — справка — 11 июля", ActionItemLine("ЦКР", "справка", "11 июля")),
        (
            "ЦКР - собрать - и сверить - завтра",
            ActionItemLine("ЦКР", "собрать — и сверить", "завтра"),
        ),
        ("Обь-Имплант; отчёт; 11.07.2016", ActionItemLine("Обь-Имплант", "отчёт", "11.07.2016")),
        ("Иванову до 15 января подготовить устав", DRAFT_CHARTER),
        ("Иванову подготовить устав до 15 января.", DRAFT_CHARTER),
        ("Иванову — подготовить устав до 15 января", DRAFT_CHARTER),
        ("Иванову, к 15 января, подготовить устав", DRAFT_CHARTER),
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
def test_line_is_split_into_assignee_task_and_deadline(text: str, expected: ActionItemLine):
    assert parse_action_item_lines(f"\n{text}\n") == [expected]


@pytest.mark.parametrize("text", ["справка", "ЦКР — справка", "ЦКР — — завтра", "ЦКР-справка-11"])
def test_incomplete_line_is_refused(text: str):
    with pytest.raises(Refusal, match="action-line-shape"):
        parse_action_item_lines(text)


def test_too_many_lines_are_refused():
    with pytest.raises(Refusal, match="action-too-many"):
        parse_action_item_lines("ЦКР — справка — завтра\n" * 21)


@pytest.mark.parametrize(
    ("assignee", "expected_index"),
    [("ООО Обь-Имплант", 0), ("ооо «обь-сервис»", 1), ("Обь", None)],
)
def test_several_candidates_require_an_exact_name(assignee: str, expected_index: int | None):
    assert find_name_index(assignee, NAMES) == expected_index


def test_single_candidate_matches_a_partial_name():
    assert find_name_index("Имплант", NAMES[:1]) == 0
    assert find_name_index("Имплант", []) is None
    assert means_all_participants("Все участники.")
