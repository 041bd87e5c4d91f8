"""Contents of the DOCX minutes, annexes, extracts and management summary."""

from __future__ import annotations

from dataclasses import replace
from io import BytesIO
from itertools import pairwise

import docx
import pytest

from bot.reports.briefing import render_briefing
from bot.reports.minutes import render_minutes, render_minutes_extract
from bot.reports.minutes_annexes import render_attendance_sheet, render_roll_call
from bot.reports.models import (
    Attendee,
    MinutesItem,
    MinutesReport,
    Resolution,
    RollCallVote,
    Signatory,
)
from tests.support.samples.reports import ACTION_ITEMS, DAY, ENGLISH, MINUTES, RUSSIAN, SUMMARY

EMPTY_MINUTES = MinutesReport("Кластер", "Собрание", 1, DAY)


def text_lines(content: bytes) -> list[str]:
    """Return the text of each non-empty paragraph and table cell, in order."""
    document = docx.Document(BytesIO(content))
    lines = []
    for part in document.iter_inner_content():
        if isinstance(part, docx.table.Table):
            lines += [cell.text for row in part.rows for cell in row.cells]
        else:
            lines.append(part.text)
    return [line.replace("\xa0", " ") for line in lines if line]


def headings(content: bytes) -> list[str]:
    document = docx.Document(BytesIO(content))
    return [
        paragraph.text
        for paragraph in document.paragraphs
        if paragraph.style.name.startswith("Heading")
    ]


def test_reworded_item_shows_both_wordings():
    item = MinutesItem(
        1, "О взносе", is_added=True, change_reason="согласны все", original_title="Об уставе"
    )
    lines = text_lines(render_minutes(replace(EMPTY_MINUTES, items=(item,)), RUSSIAN))
    assert "О взносе (формулировка изменена после извещения: было «Об уставе»)" in lines
    reason = "Формулировка изменена после извещения. Основание для решения: согласны все"
    assert reason in lines


def test_minutes_have_the_header_quorum_votes_and_signatures():
    lines = text_lines(render_minutes(MINUTES, RUSSIAN))
    assert "ПРОТОКОЛ № 1 от 5 июля 2016 г." in lines
    assert "Дата и время\t5 июля 2016 г., 10:00–12:30 (НСК)" in lines
    quorum = "Зарегистрировано 16 из 20 участников с правом голоса (80 %): очно — 12, дистанционно"
    assert f"{quorum} — 4. Кворум имеется." in lines
    assert "доверенность № 14 от 20.06.2016" in lines
    item_start = lines.index("СЛУШАЛИ: О мероприятиях и сроках «дорожной карты»")
    assert lines[item_start + 1 : item_start + 6] == [
        "Докладчик: Представитель министерства",
        "РЕШИЛИ: Утвердить «дорожную карту».",
        "Голосовали: «за» — 14, «против» — 1, «воздержались» — 1. Решение принято.",
        "Голосовали против и просили внести это в протокол: АО «НПО „Медлуч“».",
        "Особое мнение, ООО «Лазер-Мед»: сроки второго этапа не обеспечены.",
    ]
    signatures_end = lines.index("Приложение № 1\nк протоколу № 1 от 5 июля 2016 г.")
    assert lines[signatures_end - 4 : signatures_end] == [
        "Председательствующий\t\t\tДемидова А. П.",
        "Секретарь\t\t\tСадовая М. И.",
        "Член счётной комиссии\t\t\tЛугов Е. В.",
        "Член счётной комиссии\t\t\tПолевая В. С.",
    ]


def test_listed_annexes_are_appended_in_order():
    lines = text_lines(render_minutes(MINUTES, RUSSIAN))
    list_start = lines.index("Приложения")
    titles = lines[list_start + 1 : list_start + 4]
    assert titles == ["Перечень поручений", "Лист регистрации", "Итоги голосования по участникам"]
    annexes = [start for start, line in enumerate(lines) if line.startswith("Приложение № ")]
    assert [lines[start + 1] for start in annexes] == titles
    action_items, attendance, votes = (
        lines[start:end] for start, end in pairwise([*annexes, len(lines)])
    )
    assert "Подготовить проект устава" in action_items
    assert "Подготовить проект устава" not in lines[: annexes[0]]
    assert "Подпись" in attendance
    assert "не голосовали" in votes


def test_empty_sections_have_no_headings():
    content = render_minutes(EMPTY_MINUTES, RUSSIAN)
    assert headings(content) == []
    assert "ПРОТОКОЛ № 1 от 5 июля 2016 г." in text_lines(content)


def test_item_retains_its_agenda_number():
    model = replace(EMPTY_MINUTES, items=(MinutesItem(1, "Открытие"), MinutesItem(3, "Разное")))
    assert headings(render_minutes(model, RUSSIAN))[1:] == [
        "СЛУШАЛИ: Открытие",
        "3. СЛУШАЛИ: Разное",
    ]


def test_rejected_motion_is_not_shown_as_a_resolution():
    proposal = Resolution("Создать совет.", is_adopted=False, outcome="Решение не принято.")
    lines = text_lines(
        render_minutes(
            replace(EMPTY_MINUTES, items=(MinutesItem(1, "О совете", resolutions=(proposal,)),)),
            RUSSIAN,
        )
    )
    assert "ПРЕДЛОЖЕНО: Создать совет." in lines
    assert not [line for line in lines if line.startswith("РЕШИЛИ")]


def test_extract_has_one_item_with_its_number():
    lines = text_lines(render_minutes_extract(MINUTES, 5, RUSSIAN))
    assert "ВЫПИСКА из протокола № 1 от 5 июля 2016 г." in lines
    assert [line for line in lines if "СЛУШАЛИ" in line] == [
        "5. СЛУШАЛИ: О мероприятиях и сроках «дорожной карты»"
    ]
    assert lines[-2:] == ["Выписка верна.", "Секретарь\t\t\tСадовая М. И."]


def test_attendance_sheet_has_a_signature_column():
    document = docx.Document(BytesIO(render_attendance_sheet(MINUTES, RUSSIAN)))
    voting, invited = document.tables
    assert [cell.text for cell in voting.rows[0].cells][-2:] == ["Полномочия", "Подпись"]
    assert (len(voting.rows), len(invited.rows)) == (1 + 16, 1 + 3)


def test_roll_call_lists_choices_non_voters_and_absentees():
    votes = (
        RollCallVote("Обь", "за"),
        RollCallVote("Ирис", "за", "поднятая рука"),
        RollCallVote("Луч", ""),
    )
    votes = (*votes, RollCallVote("Форма", "", was_present=False))
    resolution = Resolution("Создать совет.", tallies=(("за", 2), ("против", 0)), roll_call=votes)
    model = replace(EMPTY_MINUTES, items=(MinutesItem(2, "О совете", resolutions=(resolution,)),))
    [table] = docx.Document(BytesIO(render_roll_call(model, RUSSIAN))).tables
    assert [tuple(cell.text for cell in row.cells) for row in table.rows][1:] == [
        ("за", "2", "Обь; Ирис (поднятая рука)"),
        ("против", "0", ""),
        ("не голосовали", "1", "Луч"),
        ("отсутствовали", "1", "Форма"),
    ]
    assert "Голоса внесены за участников: Ирис — «за» (поднятая рука)." in text_lines(
        render_minutes(model, RUSSIAN)
    )


def test_summary_counts_the_items_that_do_not_fit():
    lines = text_lines(
        render_briefing(replace(SUMMARY, overdue_milestones=ACTION_ITEMS * 3), RUSSIAN)
    )
    assert "СВОДКА ДЛЯ РУКОВОДСТВА на 5 июля 2016 г." in lines
    assert "№ 1 от 5 июля 2016 г.: Утвердить «дорожную карту»." in lines
    assert "Просроченные вехи: 9" in lines
    assert "Веха" in " ".join(lines[lines.index("Просроченные вехи: 9") :])
    assert lines[-1] == "И ещё 6."


def test_reports_are_translated_into_english():
    assert "MINUTES No. 1 of 5 July 2016" in text_lines(render_minutes(MINUTES, ENGLISH))
    for render in (render_attendance_sheet, render_roll_call):
        assert "Organisation" in " ".join(text_lines(render(MINUTES, ENGLISH)))
    assert "EXECUTIVE SUMMARY, 5 July 2016" in text_lines(render_briefing(SUMMARY, ENGLISH))


@pytest.mark.parametrize("render", [render_minutes, render_attendance_sheet, render_roll_call])
def test_reports_render_300_organisations_with_long_names(render):
    name = "ООО «" + "Медтехника " * 27 + "»"
    model = replace(
        MINUTES,
        chair=Signatory(name),
        attendees=tuple(Attendee(f"{name} {n}", name, name, name) for n in range(300)),
        items=(
            MinutesItem(
                1,
                name,
                resolutions=(Resolution(name, roll_call=(RollCallVote(name, "за"),) * 300),),
            ),
        ),
    )
    assert name in " ".join(text_lines(render(model, RUSSIAN)))


def test_roll_call_lists_an_organisation_under_each_of_its_marks():
    votes = (
        RollCallVote("Обь", "Анна; Вера", marks=("Анна", "Вера")),
        RollCallVote("Луч", "Вера", marks=("Вера",)),
    )
    resolution = Resolution("Избрать.", tallies=(("Вера", 2), ("Анна", 1)), roll_call=votes)
    model = replace(EMPTY_MINUTES, items=(MinutesItem(2, "О совете", resolutions=(resolution,)),))
    [table] = docx.Document(BytesIO(render_roll_call(model, RUSSIAN))).tables
    rows = [tuple(cell.text for cell in row.cells) for row in table.rows]
    assert rows[1:] == [("Вера", "2", "Обь; Луч"), ("Анна", "1", "Обь")]
