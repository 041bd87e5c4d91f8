"""Finding typed resolutions in an item's notes, and following them through edits."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import AgendaItem
from bot.features.decisions.typed import match_resolutions, split_off_vote, split_resolutions


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("", []),
        ("взнос 500 000 руб. с каждого", ["Взнос 500 000 руб. с каждого"]),
        ("Принять план\n\n  Собраться в мае ", ["Принять план", "Собраться в мае"]),
        ("1. Принять план\n2) Собраться", ["Принять план", "Собраться"]),
        ("3.1. Принять план\n- собраться", ["Принять план", "Собраться"]),
        ("15.11. собраться снова", ["15.11. собраться снова"]),
        ("1.5 млн выделить на сайт", ["1.5 млн выделить на сайт"]),
        (
            "Одобрить устав.\nОтветственный — Ким Д. С.\nСрок: 1 марта\nСрок полномочий — год",
            ["Одобрить устав.\nОтветственный — Ким Д. С.\nСрок: 1 марта", "Срок полномочий — год"],
        ),
        ("iPhone не покупать", ["iPhone не покупать"]),
        ("Принять план,\nно без сметы", ["Принять план,\nно без сметы"]),
        (
            "Создать группу:\nОрлова\nКим\nУтвердить план",
            ["Создать группу:\nОрлова\nКим", "Утвердить план"],
        ),
        (
            "1. Поручить совету:\n- собрать взносы\n- нанять юриста\n2. Собраться в мае",
            ["Поручить совету:\n- собрать взносы\n- нанять юриста", "Собраться в мае"],
        ),
        (
            "To ask the council:\na) to hire a lawyer;\nb) to report.\nTo meet in May.",
            ["To ask the council:\na) to hire a lawyer;\nb) to report.", "To meet in May."],
        ),
    ],
)
def test_each_line_is_a_resolution_unless_it_continues_one(typed: str, expected: list[str]):
    assert split_resolutions(AgendaItem(number=3, title="Item", decided=typed)) == expected


EARLIER = {"1.1": "Утвердить план работы", "1.2": "Собраться в мае"}


@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        (["Собраться в мае", "Утвердить план работы"], {0: "1.2", 1: "1.1"}),
        (["Нанять юриста", "Собраться в июне"], {0: "1.1", 1: "1.2"}),
        (["Утвердить плам работы", "Утвердить план работы"], {1: "1.1"}),
        (["Утвердить план работы", "Созвониться", "Собраться в мае!"], {0: "1.1", 1: "1.2"}),
        (["Собраться в мае", "Собраться в мае"], {0: "1.2"}),
    ],
)
def test_a_resolution_is_recognised_by_its_exact_words_or_its_place(
    texts: list[str], expected: dict
):
    assert match_resolutions(EARLIER, dict(enumerate(texts))) == expected


@pytest.mark.parametrize(
    ("typed", "motion", "remark"),
    [
        ("Создать союз, единогласно", "Создать союз", "единогласно"),
        ("Создать союз (единогласно).", "Создать союз.", "единогласно"),
        ("Создать союз. Принято единогласно.", "Создать союз.", "Принято единогласно"),
        ("Единогласно создать союз", "Создать союз", "Единогласно"),
        ("Создать союз — большинством голосов", "Создать союз", "большинством голосов"),
        ("Создать союз, все за\nСрок: май", "Создать союз\nСрок: май", "все за"),
        ("Создать союз, за 12, против нет", "Создать союз", "за 12, против нет"),
        ("Создать.\nГолосовали: «за» — 5, 1 против", "Создать", "Голосовали: «за» — 5, 1 против"),
        ("Создать союз. За 4, против 1 (Ким).", "Создать союз.", "За 4, против 1 (Ким)"),
        ("Found a union, carried unanimously", "Found a union", "carried unanimously"),
    ],
)
def test_a_remark_on_the_vote_is_no_part_of_the_motion(typed: str, motion: str, remark: str):
    assert split_off_vote(typed) == (motion, [remark])


@pytest.mark.parametrize(
    "typed",
    [
        "Принимать новых членов единогласно",
        "Признать, единогласно принятый устав не менять",
        "Утвердить отчёт, за 2026 год",
        "Единогласно",
    ],
)
def test_other_words_stay_in_the_motion(typed: str):
    assert split_off_vote(typed) == (typed, [])
