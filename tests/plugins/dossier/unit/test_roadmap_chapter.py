"""The dossier's chapter on the road map, and the counts that the summary shares with it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from types import SimpleNamespace
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest

from bot.features.roadmap.models import ActionItem, Phase, State
from bot.framework.i18n import Language, Translator
from bot.lib.reports import render_process
from bot.lib.reports.docx_model import Cell, GroupRow, Paragraph, RuledTable, Style
from bot.plugins.dossier.chapters.roadmap import add_chapter
from bot.plugins.dossier.paper import Chapters
from bot.plugins.dossier.progress import count_progress

TODAY = date(2026, 12, 29)
AHEAD = ActionItem(text="Устав", due=date(2027, 6, 7), phase=Phase.LEGAL_FORM)
SOON = replace(AHEAD, due=TODAY)
LATE = replace(AHEAD, due=date(2026, 12, 25))
REPORTED = replace(LATE, is_reported=True)
DONE = replace(AHEAD, due=date(2026, 11, 9), state=State.DONE, done_on=date(2026, 11, 9))


@pytest.fixture(autouse=True)
def render(monkeypatch: pytest.MonkeyPatch) -> Mock:
    monkeypatch.setattr(render_process, "render", spy := Mock(return_value=b"png"))
    return spy


def write(
    milestones: Sequence[ActionItem],
    language: Language = Language.RU,
    *,
    has_project_milestones: bool = False,
) -> Chapters:
    translate = Translator(ZoneInfo("UTC")).for_language(language)
    contents = SimpleNamespace(
        milestones=milestones,
        has_project_milestones=has_project_milestones,
        decisions={},
        today=TODAY,
        translate=translate,
        plain=lambda value: translate("as-is", text=value),
    )
    chapters = Chapters(translate)
    add_chapter(chapters, contents)
    return chapters


def list_texts(chapters: Chapters, style: Style) -> list[str]:
    paragraphs = [block for block in chapters.blocks if isinstance(block, Paragraph)]
    return ["".join(each.spans) for each in paragraphs if each.style is style]


def find_table(chapters: Chapters) -> RuledTable:
    [table] = (block for block in chapters.blocks if isinstance(block, RuledTable))
    return table


def test_without_a_road_map_there_is_no_chapter():
    assert write([]).blocks == []


@pytest.mark.parametrize(
    ("milestones", "russian", "english"),
    [
        (
            [DONE] * 4 + [AHEAD] * 10 + [LATE],
            (
                "Мероприятий в дорожной карте — 15: выполненных — 4, в плане — 10, "
                "с прошедшим сроком — 1. Срок завершающего мероприятия — 7 июня 2027 г."
            ),
            (
                "The road map has 15 milestones: 4 done, 10 planned, 1 overdue. "
                "The due date of the last one is 7 June 2027."
            ),
        ),
        (
            [SOON] + [AHEAD] * 13,
            (
                "Мероприятий в дорожной карте — 14, все они в плане. "
                "Срок завершающего мероприятия — 7 июня 2027 г."
            ),
            (
                "The road map has 14 milestones, all of which are planned. "
                "The due date of the last one is 7 June 2027."
            ),
        ),
        (
            [DONE] * 21,
            "Мероприятий в дорожной карте — 21, все они выполнены.",
            "The road map has 21 milestones, all of which are done.",
        ),
        (
            [DONE],
            "В дорожной карте одно мероприятие, и оно выполнено.",
            "The road map has one milestone, which is done.",
        ),
    ],
)
def test_lead_counts_the_milestones_without_a_zero(
    milestones: list[ActionItem], russian: str, english: str
):
    assert list_texts(write(milestones), Style.PROSE) == [russian]
    assert list_texts(write(milestones, Language.EN), Style.PROSE) == [english]


def test_counts_add_up_and_the_next_milestone_is_not_a_late_one():
    progress = count_progress([AHEAD, LATE, DONE, SOON, REPORTED], TODAY)

    assert (progress.done_count, progress.reported_count, progress.late_count) == (1, 1, 1)
    assert (progress.ahead_count, progress.total) == (2, 5)
    assert (progress.next, progress.last) == (SOON, AHEAD)


def test_an_earlier_milestone_is_not_called_the_last_because_the_last_is_done():
    assert count_progress([LATE, replace(DONE, due=AHEAD.due)], TODAY).last is None


def test_table_goes_by_phase_and_is_numbered_like_the_figures(render: Mock):
    phases = [Phase.STRATEGY, Phase.INITIATION]
    milestones = [
        replace(AHEAD, text=f"Шаг {day}", due=TODAY + timedelta(day), phase=phases[day % 2])
        for day in range(30)
    ]

    chapters = write(milestones)

    rows = find_table(chapters).rows
    groups = [row.title for row in rows if isinstance(row, GroupRow)]
    assert groups == ["Стратегические документы", "Инициирование"]
    in_table = [(row[0], row[1].lines[0]) for row in rows if not isinstance(row, GroupRow)]
    drawn_rows = [row for call in render.call_args_list for row in call.args[0].rows]
    assert in_table == [(str(row.number), row.title) for row in drawn_rows]
    assert list_texts(chapters, Style.FIGURE_CAPTION) == [
        "Рисунок 1 — Сроки мероприятий 1–22",
        "Рисунок 2 — Сроки мероприятий 23–30",
    ]


def test_row_has_the_result_and_the_organisation_but_no_person():
    late = replace(LATE, result="Проект устава", organisation="ЦКР", person="Иван Петров")

    _, row = find_table(write([late])).rows

    assert row[1:] == (
        Cell(("Устав",), ("Ожидается: Проект устава",)),
        "ЦКР",
        Cell(("25.12.2026",), ("срок прошёл",)),
    )


def test_estimated_day_is_printed_as_a_month_and_explained():
    chapters = write([replace(DONE, code="register", published_on=TODAY)], Language.EN)

    assert find_table(chapters).rows[1][-1] == Cell(("Nov 2026",), ("done",))
    assert "approximate" in list_texts(chapters, Style.REMARK)[0]
    assert list_texts(write([DONE]), Style.REMARK) == []


def test_remark_says_where_the_milestones_of_projects_are():
    chapters = write([DONE], Language.EN, has_project_milestones=True)

    assert "passports" in list_texts(chapters, Style.REMARK)[0]


def test_expected_result_is_never_printed_as_achieved():
    done = replace(DONE, result="Анкеты")

    _, *rows = find_table(write([done, replace(done, achieved_result="Реестр")])).rows

    assert [row[1].notes for row in rows] == [(), ("Результат: Реестр",)]
