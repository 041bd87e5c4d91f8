"""Lines, paragraphs and names: what people type becomes clean or is refused."""

from __future__ import annotations

import unicodedata
from collections.abc import Callable

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.ui.parsing.text import (
    line_parser,
    name_parser,
    normalise_text,
    paragraph_parser,
    parse_line,
    visible_length,
)
from tests.support.refusal_messages import check_any, refused, said, sentence


def test_a_line_loses_what_nobody_sees_and_keeps_the_rest() -> None:
    typed = "\t ООО\u00a0 \n «Обь\u200b-\u202eИмплант\u202c»\x00 \U000e0041"
    assert parse_line(typed, limit=64) == "ООО «Обь-Имплант»"


def test_a_name_with_html_and_quotes_is_kept_as_typed() -> None:
    assert name_parser(64)('<b>ООО</b> & "Рога"') == '<b>ООО</b> & "Рога"'


def test_a_letter_and_its_accent_become_one_character() -> None:
    assert parse_line("и\u0306од", limit=3) == "йод"


def test_an_accent_hidden_from_its_letter_by_a_zero_width_space_comes_together() -> None:
    assert parse_line("и\u200b\u0306", limit=1) == "й"


def test_a_tower_of_accents_is_cut_down_and_a_stray_one_is_dropped() -> None:
    assert parse_line("\u0301 x" + "\u0301" * 500, limit=1) == "x" + "\u0301" * 3


@pytest.mark.parametrize(
    "typed",
    ["", " \n\t", "\u200b\u200d\ufeff", "\u202e\u202c", "\u3164", "\u2800", "\U000e0041", "\ud800"],
)
def test_an_answer_of_nothing_visible_is_refused(typed: str) -> None:
    assert said(line_parser(10), typed) == "Ответ пуст. Напишите его текстом и отправьте ещё раз."
    assert refused(paragraph_parser(10), typed).key == "answers-empty"


def test_a_message_of_4095_characters_is_refused_and_says_by_how_many() -> None:
    assert said(line_parser(100), "ж" * 4095) == (
        "Ответ слишком длинный: здесь помещается до 100 знаков. "
        "Сократите его на 3\u00a0995 знаков и отправьте ещё раз."
    )
    assert "до 21 знака. Сократите его на 1 знак и" in said(line_parser(21), "ж" * 22)
    assert "Сократите его на 2 знака и" in said(line_parser(20), "ж" * 22)
    assert "by 2 characters" in sentence(refused(line_parser(20), "ж" * 22), language="en")


@pytest.mark.parametrize("parser", [line_parser, paragraph_parser])
@pytest.mark.parametrize("typed", ["ж" * 4096, "ж " * 2048, "\N{GRINNING FACE}" * 2048])
def test_of_a_text_that_telegram_may_have_cut_nobody_says_by_how_many(
    parser: Callable[[int], Callable[[str], str]], typed: str
) -> None:
    refusal = refused(parser(100), typed)
    told = sentence(refusal, language="ru")
    assert "до 100 знаков. Он занял целое сообщение Telegram" in told
    assert "на" not in told.split()
    assert "send it as one message" in sentence(refusal, language="en")


def test_a_message_of_exactly_the_limit_is_taken() -> None:
    assert line_parser(4096)("ж" * 4096) == "ж" * 4096


def test_characters_are_counted_as_a_person_sees_them() -> None:
    assert visible_length("Ёж") == visible_length("Е\u0308ж") == 2
    assert visible_length("\U0001f1f7\U0001f1fa") == 1
    assert visible_length("\U0001f44d\U0001f3fd") == 1
    assert visible_length("\U0001f600" * 5) == 5


def test_a_paragraph_keeps_single_line_breaks() -> None:
    assert paragraph_parser(100)(" Чистые  помещения \r\n\n\u200b\n офисы\u2028стенды ") == (
        "Чистые помещения\nофисы\nстенды"
    )
    assert line_parser(100)("Чистые\nпомещения") == "Чистые помещения"


def test_a_paragraph_that_is_too_long_is_refused() -> None:
    assert refused(paragraph_parser(3), "аб\nвг").details == {"limit": 3, "excess": 2}


@pytest.mark.parametrize("typed", ["12345", "!!!", "—", "№ 5", "\U0001f600"])
def test_a_name_without_a_letter_is_refused(typed: str) -> None:
    assert said(name_parser(64), typed).startswith(
        "В названии или имени должна быть хотя бы одна буква."
    )


@pytest.mark.parametrize("typed", ["АО «НПО „Медлуч“»", "Ы", "3M", "O'Neill-Штейн"])
def test_a_name_with_a_letter_is_taken(typed: str) -> None:
    assert name_parser(64)(typed) == typed


@given(st.text())
def test_cleaning_twice_changes_nothing(typed: str) -> None:
    once = normalise_text(typed)
    assert normalise_text(once) == once
    assert unicodedata.is_normalized("NFC", once)


@given(
    st.text(
        alphabet="а\u0301\u0306\u200b \n\u0345\u1161\u1100\u11a8\u09c7\u09be\u0f71\u0f72и\ufe0f"
    )
)
def test_cleaning_difficult_writing_twice_changes_nothing(typed: str) -> None:
    once = normalise_text(typed)
    assert normalise_text(once) == once
    assert unicodedata.is_normalized("NFC", once)


@given(st.text())
def test_a_paragraph_cleaned_twice_stays_as_it_is(typed: str) -> None:
    once = check_any(paragraph_parser(4096), typed)
    assert once is None or paragraph_parser(4096)(str(once)) == once
