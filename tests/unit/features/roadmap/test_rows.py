"""What the lines of a road map give. Now is Monday 1 February 2027."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.features.roadmap.rows import Row, read_rows, split_rows

NOW = datetime(2027, 2, 1, 9, tzinfo=ZoneInfo("Europe/Moscow"))


def describe(row: Row) -> str:
    """Return "title · day.month · other cells", without the cells that are in the title."""
    if not row.due:
        return "left out"
    others = [name for name in row.names if name not in row.title]
    return " · ".join([row.title, f"{row.due:%d.%m}", *others])


def read(text: str) -> list[str]:
    return [describe(row) for row in read_rows(text, NOW)]


@pytest.mark.parametrize(
    ("line", "row"),
    [
        (
            "Устав — до 15 мая — рабочая группа по уставу",
            "Устав · 15.05 · рабочая группа по уставу",
        ),
        ("Устав, до 15 мая, юристы", "Устав · 15.05 · юристы"),
        ("Устав (до 15 мая) — юристы", "Устав · 15.05 · юристы"),
        ("Annual Report — 15 May — finance team", "Annual Report · 15.05 · finance team"),
        ("Смета до 15 мая Орлов", "Смета · 15.05 · Орлов"),
        ("Опрос — до 15 мая — Орлов", "Опрос · 15.05 · Орлов"),
        ("Сайт — 1 марта — все", "Сайт · 01.03 · все"),
        ("Сайт — 1 марта — в 2 этапа — 300 000", "Сайт · 01.03 · в 2 этапа · 300 000"),
        ("Аудит. Срок — до 30 июня. Исполнитель — юрист", "Аудит · 30.06 · юрист"),
        ("Надо к 1 марта обновить сайт, отвечает Орлов", "Обновить сайт · 01.03 · Орлов"),
        ("Find an owner for the website by 1 March", "Find an owner for the website · 01.03"),
        ("Добавь в дорожную карту: 15 мая — выставка", "Выставка · 15.05"),
        ("Добавь в дорожную карту — выставка — 15 мая", "Выставка · 15.05"),
        ("Сайт и буклет до 5 апреля", "Сайт и буклет · 05.04"),
    ],
)
def test_the_first_cell_is_the_title_and_no_other_is_lost(line: str, row: str):
    assert read(line) == [row]


@pytest.mark.parametrize(
    ("text", "row"),
    [
        ("Орлов А.В. — смета — до 15 мая", "Смета · 15.05 · Орлов А.В."),
        ("Орлову А.В. в срок до 15 мая сдать смету.", "Сдать смету · 15.05 · Орлову А.В."),
        ("ООО «Альфа» — до 15 мая — пилот", "Пилот · 15.05 · ООО «Альфа»"),
        ("Who\tWhat\tDue\nfinance\tAudit\t1 June", "Audit · 01.06 · finance"),
        ("Мероприятие Срок Кто\n1 Устав до 15 мая юристы", "Устав · 15.05 · юристы"),
        ("Task Owner Due\nFair in Leeds 12 May", "Fair in Leeds · 12.05"),
    ],
)
def test_a_name_or_a_heading_shows_which_cell_is_the_owner(text: str, row: str):
    assert read(text) == [row]


@pytest.mark.parametrize("cells", ["Орлов — смета", "Устав — юристы", "Helen - renew insurance"])
def test_two_cells_stay_together_if_either_may_be_the_task(cells: str):
    [row] = read_rows(f"{cells} — 15 May", NOW)
    assert row.title == cells
    assert cells.split(maxsplit=1)[0] in row.names


@pytest.mark.parametrize(
    ("phrase", "due"),
    [
        ("Expo on 12 May in Leeds", "12.05"),
        ("Представить совету до 20 мая отчёт", "20.05"),
        ("Направить до 20 мая Минпромторгу заявку", "20.05"),
        ("Отчёт (до 15 мая) для министерства", "15.05"),
        ("Выставка 12–14 мая в Казани", "14.05"),
        ("Миссия с 14 по 18 июня в Китай", "18.06"),
        ("Форум в мае в Казани", "31.05"),
        ("Grant report due 1 June to the ministry", "01.06"),
        ("Training from 1 March to 5 April", "05.04"),
        ("Подать заявку до 1 марта на выставку 12 мая", "01.03"),
    ],
)
def test_a_phrase_with_the_date_in_its_middle_stays_whole(phrase: str, due: str):
    assert read(phrase) == [f"{phrase} · {due}"]
    assert read(f"2. {phrase} — Орлов") == [f"{phrase} · {due} · Орлов"]


@pytest.mark.parametrize(
    ("line", "row"),
    [
        ("Отчёт за март — 10 апреля", "Отчёт за март · 10.04"),
        ("Отчёт за март, сдать до 10 апреля", "Отчёт за март, сдать · 10.04"),
        ("Стенд к выставке 12 мая — до 30 апреля", "Стенд к выставке 12 мая · 30.04"),
        ("Сайт — 1 марта — показать совету 10 марта", "Сайт · 01.03 · показать совету 10 марта"),
        ("Выставка с 12 по 14 мая", "Выставка · 14.05"),
        ("Отменить пошлину до 1 мая", "Отменить пошлину · 01.05"),
        ("Цех\t01.03.2027\t30.04.2027", "Цех · 30.04 · 01.03.2027"),
        ("Не допустить срыва поставок\tдо 1 мая", "Не допустить срыва поставок · 01.05"),
    ],
)
def test_the_due_date_is_told_from_other_dates_and_words(line: str, row: str):
    assert read(line) == [row]


@pytest.mark.parametrize(
    "line",
    [
        "Сайт до 1 марта и буклет до 5 апреля",
        "Сайт до 1 марта, буклет до 5 апреля",
        "Сайт 1 марта и буклет 5 апреля",
        "Сайт — 1 марта; буклет — 5 апреля",
        "До 1 марта сайт и до 5 апреля буклет",
    ],
)
def test_two_tasks_with_their_dates_are_two_rows(line: str):
    rows = ["Сайт · 01.03", "Буклет · 05.04"]
    assert read(line) == rows
    assert read(f"{line}\nFair by 1 May and audit by 2 June") == [
        *rows,
        "Fair · 01.05",
        "Audit · 02.06",
    ]


def test_the_lines_that_a_draft_keeps_are_not_divided_any_further():
    lines = split_rows("Сайт до 1 марта и буклет до 5 апреля; каталог до 1 мая")
    assert split_rows("\n".join(lines)) == lines


@pytest.mark.parametrize(
    "line",
    [
        "Сайт до 1 марта буклет до 5 апреля",
        "Сайт 1 марта буклет 5 апреля",
        "Сайт 1 марта и буклет до 5 апреля",
        "Сайт и каталог до 1 марта и буклет до 5 апреля",
        "Сайт — 1 марта — буклет — 5 апреля",
        "Website by 1 March or brochure by 5 April",
        "Выставка 12 или 19 мая",
        "Выставки 12 мая и 19 мая в Казани",
        "Отчёт — 31 марта, 30 июня, 30 сентября",
    ],
)
def test_a_line_whose_dates_compete_gets_none(line: str):
    [row] = read_rows(line, NOW)
    assert (row.due, row.has_several_dates) == (None, True)


@pytest.mark.parametrize(
    "lines",
    [
        "> Сайт — до 1 марта",
        "> Сайт до 1 марта. Буклет до 5 апреля.",
        "Сайт\n> до 1 марта",
        "Сайт\nДо 5 апреля:\nБуклет",
        "Выставка не 12 мая",
        "Отчёт до 1 мая не успеем",
        "Launch not before 1 June",
        "Сдать отчёт за март",
        "Запуск — после 1 марта",
        "The draft was due 20 December, now Boris must send it by 12 February",
        "Регистрация через две недели после собрания",
        "Сайт — до 15 января — показать совету 10 марта",
        "Уточнить задачи и сроки",
    ],
)
def test_a_line_without_a_due_date_of_its_own_is_shown_as_left_out(lines: str):
    left_out = ["left out"] * len(lines.splitlines())
    assert read(f"Форум — 1 мая\n{lines}") == ["Форум · 01.05", *left_out]


@pytest.mark.parametrize(
    ("text", "row"),
    [
        ('"Сайт кластера\nи буклет"\t01.06.2027', "Сайт кластера и буклет · 01.06"),
        ('1 "Сайт ""Лад""\r\nи буклет" 01.06.2027', 'Сайт "Лад" и буклет · 01.06'),
        ('Сайт\t01.06.2027\t"Орлов,\nКим"', "Сайт · 01.06 · Орлов, Ким"),
        ("Сайт июнь - август", "Сайт · 31.08"),
        ("Website\tJune — August\tfinance", "Website · 31.08 · finance"),
        ("Отчёт за март — май", "Отчёт за март · 31.05"),
        ("Праздник к 9 мая — до 30 апреля", "Праздник к 9 мая · 30.04"),
        ("Праздник к 9 мая\t30.04.2027\tОрлов", "Праздник к 9 мая · 30.04 · Орлов"),
    ],
)
def test_a_cell_stays_whole_despite_its_lines_dashes_and_dates(text: str, row: str):
    assert read(text) == [row]
