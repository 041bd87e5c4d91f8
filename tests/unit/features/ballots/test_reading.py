"""What a ballot's text fills in, offers and asks. `tests.support.read_text` sets the day."""

from __future__ import annotations

import pytest

from bot.features.ballots.forms import OPTIONS, QUESTION
from bot.features.ballots.reading import DEADLINE
from tests.support.read_text import ASKED, READERS, outcome


@pytest.mark.parametrize(
    ("line", "is_doubtful", "deadline"),
    [
        ("Раз в полгода, до 1 июля", False, None),
        ("Платить до 1 июля", True, ASKED),
        ("Итоги в пятницу", True, ASKED),
        ("До 1 июля", True, ASKED),
        ("Голосованием до 1 июля", True, ["01.07.2027"]),
        ("Голосуем две недели", True, ASKED),
        ("Закрыть до 1 июля", True, ASKED),
        ("Отложить голосование до 1 июля", True, ASKED),
    ],
)
def test_a_line_that_may_be_an_option_stays_one(line: str, is_doubtful: bool, deadline: object):
    reading = READERS["choice_ballot"](f"Как быть?\nРаз в год\nРаз в квартал\n{line}")
    options = f"Раз в год\nРаз в квартал\n{line}"
    expected = [options, "Раз в год\nРаз в квартал"] if is_doubtful else options
    assert (outcome(reading, OPTIONS), outcome(reading, DEADLINE)) == (expected, deadline)


def test_a_dated_line_that_is_worded_like_the_others_is_only_an_option():
    options = "Платить раз в год\nПлатить раз в квартал\nПлатить до 1 июля"
    reading = READERS["choice_ballot"](f"Как платить взнос?\n{options}")
    assert (outcome(reading, OPTIONS), outcome(reading, DEADLINE)) == (options, None)


@pytest.mark.parametrize(
    ("words", "deadline"),
    [
        ("Голосуем до 10 марта", "10.03.2027"),
        ("Voting closes on 10 March at 12:00", "10.03.2027 12:00"),
        ("Срок до 10 марта", ["10.03.2027"]),
        ("Closes 10 March", ["10.03.2027"]),
        ("Votes must reach me by 10 March", ["10.03.2027"]),
        ("Голосуем две недели", ASKED),
        ("You have a fortnight", ASKED),
        ("Voting opens on 10 March", ASKED),
        ("We meet the bank on 10 March", ASKED),
        ("Nominations closed on 25 January", None),
        ("Хорошей недели!", None),
    ],
)
def test_a_deadline_is_filled_in_only_if_voting_ends_then(words: str, deadline: object):
    reading = READERS["choice_ballot"](f"Which bank?\n1. Harlby\n2. Northreach\n{words}")
    assert outcome(reading, OPTIONS) == "Harlby\nNorthreach"
    assert outcome(reading, DEADLINE) == deadline


@pytest.mark.parametrize(
    ("text", "motion", "deadline"),
    [
        ("Провести аудит до 25 марта", None, None),
        ("Продлить голосование до 25 марта", None, ASKED),
        ("Утвердить смету. Итоги 20 февраля", None, ASKED),
        ("Утвердить смету. У вас три дня", None, ASKED),
        ("Голосуем за то, чтобы продлить аренду до 1 июня", None, None),
        ("Взнос 10.000 руб. Голосуем до 10 февраля", "Взнос 10.000 руб.", "10.02.2027"),
        ("1. Смета 2. План, голосуем до пятницы", "1. Смета\n2. План", "05.02.2027"),
        (
            "Принять устав. Голосуем за/против до 12 марта",
            ["Принять устав", "Принять устав. Голосуем за/против до 12 марта"],
            ["12.03.2027"],
        ),
        (
            "Провести аудит. Срок: до 25 марта",
            ["Провести аудит", "Провести аудит. Срок: до 25 марта"],
            ["25.03.2027"],
        ),
    ],
)
def test_a_motion_keeps_its_own_date(text: str, motion: object, deadline: object):
    reading = READERS["motions"](text)
    assert (outcome(reading, QUESTION), outcome(reading, DEADLINE)) == (motion or text, deadline)


@pytest.mark.parametrize(
    "words", ["Голосование тайное, до 22 февраля", "Срок: 22 февраля\nГолосование тайное"]
)
def test_what_she_says_of_the_vote_is_left_out_visibly(words: str):
    reading = READERS["motions"](f"Утвердить смету. {words}")
    assert reading.unused == ["Голосование тайное"]


@pytest.mark.parametrize(
    ("text", "deadline"),
    [
        ("с 10 до 17 марта", "17.03.2027"),
        ("продлить с 10.03 до 17.03", "17.03.2027"),
        ("extend from 10 to 17 March", "17.03.2027"),
        ("продлеваем на неделю, потому что 12 марта праздник", "17.03.2027 18:00"),
        ("Extend by two days because 8 March is a holiday", "12.03.2027 18:00"),
        ("с 10 по 17 марта директор в отпуске", ASKED),
    ],
)
def test_an_extension_of_a_vote_that_ends_on_10_march(text: str, deadline: object):
    assert outcome(READERS["extension"](text), DEADLINE) == deadline
