"""What a poll's text fills in, offers and asks. `tests.support.read_text` sets the day."""

from __future__ import annotations

import pytest

from bot.features.polls.forms import DATES, DEADLINE, OPTIONS, QUESTION
from tests.support.read_text import ASKED, READERS, describe, outcome

read_poll = READERS["opinion_poll"]
read_date_poll = READERS["date_poll"]


@pytest.mark.parametrize(
    ("text", "question"),
    [
        ("Poll: which city, York, Leeds or Hull?", "Which city?"),
        ("Подскажите: какой день лучше, вторник или среда?", "Подскажите: какой день лучше?"),
        ("📅 Когда встречаемся?\nутром\nвечером", "Когда встречаемся?"),
        ("Где Вам удобнее?\nв зале\nонлайн", "Где Вам удобнее?"),
        ("Поедете на форум 20 марта? да / нет", "Поедете на форум 20 марта?"),
        ("Спроси всех, когда удобнее: утром или вечером", ["Когда удобнее"]),
        ("ask members if they would come - yes/no", ASKED),
        ("1. Где?\nа) зал\nб) онлайн\n2. Когда?\nа) утром\nб) вечером", ASKED),
    ],
)
def test_the_question_is_in_her_own_words(text: str, question: object):
    assert outcome(read_poll(text), QUESTION) == question


@pytest.mark.parametrize("mark", ["", "- "])
def test_a_second_question_and_its_options_are_left_out(mark: str):
    reading = read_poll(f"Где?\n{mark}зал\n{mark}онлайн\nВо сколько?\n{mark}утром\n{mark}вечером")
    assert outcome(reading, OPTIONS) == ["зал\nонлайн"]
    assert reading.unused == ["Во сколько?", f"{mark}утром", f"{mark}вечером"]


def test_an_abbreviation_keeps_its_full_stop():
    reading = read_poll("Какой взнос?\n- 10.000 руб.\n- 20 тыс. руб.\n- никакого.")
    assert outcome(reading, OPTIONS) == "10.000 руб.\n20 тыс. руб.\nникакого"


@pytest.mark.parametrize(
    ("words", "deadline"),
    [
        ("Закроем 20 февраля", "20.02.2027"),
        ("До 20 февраля", "20.02.2027"),
        ("Tick one by 20 February", ["20.02.2027"]),
        ("Ответьте до конца недели", ASKED),
        ("Форум будет 20 февраля", ASKED),
        ("Жду до вечера", ASKED),
        ("Даю три дня", ASKED),
        ("Спасибо", None),
        ("Have a nice day", None),
    ],
)
def test_no_default_hides_a_deadline(words: str, deadline: object):
    assert outcome(read_poll(f"Нужен автобус? да / нет. {words}"), DEADLINE) == deadline


@pytest.mark.parametrize(
    ("text", "dates"),
    [
        ("Когда? 9 или 11 марта. Закроем 20 февраля", "09.03.2027\n11.03.2027"),
        ("When? Tue 2 March or Wed 3rd", "02.03.2027\n03.03.2027"),
        ("Выставка 23–25 марта. Для сбора остаются 16 и 18 марта", ASKED),
        ("Когда? 9 или 11 марта. 10 марта я в командировке", ["09.03.2027\n11.03.2027"]),
        ("Когда? 9 или 11 марта. 10 марта праздник", ["09.03.2027\n11.03.2027"]),
        ("Когда? 9 или 11 марта (10 марта я в Москве)", ["09.03.2027\n11.03.2027"]),
        ("Когда: 9 или 11 марта? На ответ три дня", "09.03.2027\n11.03.2027"),
        ("Когда?\n9 марта\n11 марта\nИтоги подведу 20 февраля", "9 марта\n11 марта"),
        ("Добрый день!\nВыбираем дату.\nПредлагаю 9 или 11 марта", "09.03.2027\n11.03.2027"),
        ("9 or 11 March, but not 10 March", ["09.03.2027\n11.03.2027"]),
        ("Когда? 9-11 марта, кроме 10 марта", ["09.03.2027\n11.03.2027"]),
        ("Когда соберёмся перед форумом 20 марта? 9 или 11 марта", ["09.03.2027\n11.03.2027"]),
        ("Когда? 9 или 11 марта\n> Давайте 10 марта", "09.03.2027\n11.03.2027"),
        ("Когда? 9-11 марта, кроме 10-го", ASKED),
        ("Когда? Во вторник или в четверг, в среду никак", ["02.02.2027\n04.02.2027"]),
        ("Когда? На той неделе во вторник или в четверг", ASKED),
        ("Когда? 9, 10 или 11 марта, только не в среду", ASKED),
    ],
)
def test_only_the_dates_that_she_proposes_are_polled(text: str, dates: object):
    assert outcome(read_date_poll(text), DATES) == dates


def test_the_maintainers_command_shows_each_part_of_a_reading():
    assert describe("opinion_poll", "Нужен автобус? да или нет. Форум будет 20 февраля") == [
        "value   poll_question: 'Нужен автобус?'",
        "offer   {'poll_options': 'да\\nнет'}",
        "doubt   poll_until: 'Форум будет 20 февраля'",
        "unused  Форум будет 20 февраля",
    ]
