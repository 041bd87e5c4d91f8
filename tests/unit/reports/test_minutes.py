"""The papers of an assembly as a secretary reads them in Word."""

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
from tests.support.samples.reports import DAY, ENGLISH, MINUTES, RUSSIAN, SUMMARY, TASKS

EMPTY = MinutesReport("Кластер", "Собрание", 1, DAY)


def lines(content: bytes) -> list[str]:
    """Return what stands in a file, a cell of a table as a line of its own, without empty ones."""
    read = docx.Document(BytesIO(content))
    said = []
    for part in read.iter_inner_content():
        if isinstance(part, docx.table.Table):
            said += [cell.text for row in part.rows for cell in row.cells]
        else:
            said.append(part.text)
    return [line.replace("\xa0", " ") for line in said if line]


def headings(content: bytes) -> list[str]:
    read = docx.Document(BytesIO(content))
    return [one.text for one in read.paragraphs if one.style.name.startswith("Heading")]


def test_the_minutes_name_both_wordings_of_an_item():
    item = MinutesItem(
        1, "О взносе", is_added=True, change_reason="согласны все", original_title="Об уставе"
    )
    said = lines(render_minutes(replace(EMPTY, items=(item,)), RUSSIAN))
    assert "О взносе (формулировка изменена после извещения: было «Об уставе»)" in said
    reason = "Формулировка изменена после извещения. Основание для решения: согласны все"
    assert reason in said


def test_the_minutes_tell_the_assembly_of_2016():
    said = lines(render_minutes(MINUTES, RUSSIAN))
    assert "ПРОТОКОЛ № 1 от 5 июля 2016 г." in said
    assert "Дата и время\t5 июля 2016 г., 10:00–12:30 (НСК)" in said
    quorum = "Зарегистрировано 16 из 20 участников с правом голоса (80 %): очно — 12, дистанционно"
    assert f"{quorum} — 4. Кворум имеется." in said
    assert "доверенность № 14 от 20.06.2016" in said
    begun = said.index("СЛУШАЛИ: О мероприятиях и сроках «дорожной карты»")
    assert said[begun + 1 : begun + 6] == [
        "Докладчик: Представитель министерства",
        "РЕШИЛИ: Утвердить «дорожную карту».",
        "Голосовали: «за» — 14, «против» — 1, «воздержались» — 1. Решение принято.",
        "Голосовали против и просили внести это в протокол: АО «НПО „Медлуч“».",
        "Особое мнение, ООО «Лазер-Мед»: сроки второго этапа не обеспечены.",
    ]
    signed = said.index("Приложение № 1\nк протоколу № 1 от 5 июля 2016 г.")
    assert said[signed - 4 : signed] == [
        "Председательствующий\t\t\tДемидова А. П.",
        "Секретарь\t\t\tСадовая М. И.",
        "Член счётной комиссии\t\t\tЛугов Е. В.",
        "Член счётной комиссии\t\t\tПолевая В. С.",
    ]


def test_what_the_minutes_name_as_annexes_stands_behind_the_signatures():
    said = lines(render_minutes(MINUTES, RUSSIAN))
    named = said.index("Приложения")
    titles = said[named + 1 : named + 4]
    assert titles == ["Перечень поручений", "Лист регистрации", "Итоги голосования по участникам"]
    annexes = [at for at, line in enumerate(said) if line.startswith("Приложение № ")]
    assert [said[at + 1] for at in annexes] == titles
    duties, attendance, votes = (said[at:until] for at, until in pairwise([*annexes, len(said)]))
    assert "Подготовить проект устава" in duties
    assert "Подготовить проект устава" not in said[: annexes[0]]
    assert "Подпись" in attendance
    assert "не голосовали" in votes


def test_what_is_empty_leaves_no_heading():
    said = render_minutes(EMPTY, RUSSIAN)
    assert headings(said) == []
    assert "ПРОТОКОЛ № 1 от 5 июля 2016 г." in lines(said)


def test_an_item_keeps_the_number_of_the_agenda():
    told = replace(EMPTY, items=(MinutesItem(1, "Открытие"), MinutesItem(3, "Разное")))
    assert headings(render_minutes(told, RUSSIAN))[1:] == [
        "СЛУШАЛИ: Открытие",
        "3. СЛУШАЛИ: Разное",
    ]


def test_a_proposal_that_was_not_adopted_is_no_resolution():
    proposal = Resolution("Создать совет.", is_adopted=False, outcome="Решение не принято.")
    said = lines(
        render_minutes(
            replace(EMPTY, items=(MinutesItem(1, "О совете", resolutions=(proposal,)),)), RUSSIAN
        )
    )
    assert "ПРЕДЛОЖЕНО: Создать совет." in said
    assert not [line for line in said if line.startswith("РЕШИЛИ")]


def test_an_extract_has_one_item_with_its_number():
    said = lines(render_minutes_extract(MINUTES, 5, RUSSIAN))
    assert "ВЫПИСКА из протокола № 1 от 5 июля 2016 г." in said
    assert [line for line in said if "СЛУШАЛИ" in line] == [
        "5. СЛУШАЛИ: О мероприятиях и сроках «дорожной карты»"
    ]
    assert said[-2:] == ["Выписка верна.", "Секретарь\t\t\tСадовая М. И."]


def test_those_who_come_find_a_line_to_sign_on():
    read = docx.Document(BytesIO(render_attendance_sheet(MINUTES, RUSSIAN)))
    voting, invited = read.tables
    assert [cell.text for cell in voting.rows[0].cells][-2:] == ["Полномочия", "Подпись"]
    assert (len(voting.rows), len(invited.rows)) == (1 + 16, 1 + 3)


def test_votes_by_name_tell_who_chose_what_and_who_was_silent():
    votes = (
        RollCallVote("Обь", "за"),
        RollCallVote("Ирис", "за", "поднятая рука"),
        RollCallVote("Луч", ""),
    )
    votes = (*votes, RollCallVote("Форма", "", was_present=False))
    resolution = Resolution("Создать совет.", tallies=(("за", 2), ("против", 0)), roll_call=votes)
    told = replace(EMPTY, items=(MinutesItem(2, "О совете", resolutions=(resolution,)),))
    [read] = docx.Document(BytesIO(render_roll_call(told, RUSSIAN))).tables
    assert [tuple(cell.text for cell in row.cells) for row in read.rows][1:] == [
        ("за", "2", "Обь; Ирис (поднятая рука)"),
        ("против", "0", ""),
        ("не голосовали", "1", "Луч"),
        ("отсутствовали", "1", "Форма"),
    ]
    assert "Голоса внесены организатором: Ирис — «за» (поднятая рука)." in lines(
        render_minutes(told, RUSSIAN)
    )


def test_the_summary_counts_what_it_has_no_room_for():
    said = lines(render_briefing(replace(SUMMARY, overdue_milestones=TASKS * 3), RUSSIAN))
    assert "СВОДКА ДЛЯ РУКОВОДСТВА на 5 июля 2016 г." in said
    assert "№ 1 от 5 июля 2016 г.: Утвердить «дорожную карту»." in said
    assert "Просрочено: 9" in said
    assert said[-1] == "И ещё 6."


def test_english_papers_have_english_words():
    assert "MINUTES No. 1 of 5 July 2016" in lines(render_minutes(MINUTES, ENGLISH))
    for draw in (render_attendance_sheet, render_roll_call):
        assert "Organisation" in " ".join(lines(draw(MINUTES, ENGLISH)))
    assert "SUMMARY FOR MANAGEMENT, 5 July 2016" in lines(render_briefing(SUMMARY, ENGLISH))


@pytest.mark.parametrize("draw", [render_minutes, render_attendance_sheet, render_roll_call])
def test_three_hundred_organisations_with_long_names_have_room(draw):
    name = "ООО «" + "Медтехника " * 27 + "»"
    told = replace(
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
    assert name in " ".join(lines(draw(told, RUSSIAN)))
