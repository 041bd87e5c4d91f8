"""Cleaning and validation of lines, paragraphs and names."""

from __future__ import annotations

import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.lib.parsing.text import (
    line_parser,
    name_parser,
    normalise_text,
    paragraph_parser,
    parse_line,
    visible_length,
)
from tests.support.refusal_messages import (
    expect_refusal,
    parse_or_none,
    refusal_message,
    render_refusal,
)


def test_invisible_characters_and_extra_spaces_are_removed() -> None:
    text = "\t ООО\u00a0 \n «Обь\u200b-\u202eИмплант\u202c»\x00 \U000e0041"
    assert parse_line(text, limit=64) == "ООО «Обь-Имплант»"


def test_html_and_quotes_in_a_name_are_preserved() -> None:
    assert name_parser(64)('<b>ООО</b> & "Рога"') == '<b>ООО</b> & "Рога"'


def test_combining_accent_is_composed() -> None:
    assert parse_line("и\u0306од", limit=3) == "йод"


def test_accent_is_composed_across_a_zero_width_space() -> None:
    assert parse_line("и\u200b\u0306", limit=1) == "й"


def test_stacked_accents_are_limited_and_a_stray_one_is_dropped() -> None:
    assert parse_line("\u0301 x" + "\u0301" * 500, limit=1) == "x" + "\u0301" * 3


@pytest.mark.parametrize(
    "text",
    ["", " \n\t", "\u200b\u200d\ufeff", "\u202e\u202c", "\u3164", "\u2800", "\U000e0041", "\ud800"],
)
def test_answer_without_visible_characters_is_refused(text: str) -> None:
    assert (
        refusal_message(line_parser(10), text)
        == "Ответ пуст. Напишите его текстом и отправьте ещё раз."
    )
    assert expect_refusal(paragraph_parser(10), text).key == "answers-empty"


def test_too_long_answer_is_refused_with_the_excess() -> None:
    assert refusal_message(line_parser(100), "ж" * 4095) == (
        "Ответ слишком длинный: здесь помещается до 100 знаков. "
        "Сократите его на 3\u00a0995 знаков и отправьте ещё раз."
    )
    assert "до 21 знака. Сократите его на 1 знак и" in refusal_message(line_parser(21), "ж" * 22)
    assert "Сократите его на 2 знака и" in refusal_message(line_parser(20), "ж" * 22)
    assert "by 2 characters" in render_refusal(
        expect_refusal(line_parser(20), "ж" * 22), language="en"
    )


def test_length_limit_is_inclusive() -> None:
    assert line_parser(4096)("ж" * 4096) == "ж" * 4096


def test_length_counts_visible_characters() -> None:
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
    assert expect_refusal(paragraph_parser(3), "аб\nвг").details == {"limit": 3, "excess": 2}


@pytest.mark.parametrize("text", ["12345", "!!!", "—", "№ 5", "\U0001f600"])
def test_a_name_without_a_letter_is_refused(text: str) -> None:
    assert refusal_message(name_parser(64), text).startswith(
        "В названии или имени должна быть хотя бы одна буква."
    )


@pytest.mark.parametrize("text", ["АО «НПО „Медлуч“»", "Ы", "3M", "O'Neill-Штейн"])
def test_name_with_a_letter_is_accepted(text: str) -> None:
    assert name_parser(64)(text) == text


@given(st.text())
def test_cleaning_is_idempotent(typed: str) -> None:
    once = normalise_text(typed)
    assert normalise_text(once) == once
    assert unicodedata.is_normalized("NFC", once)


@given(
    st.text(
        alphabet="а\u0301\u0306\u200b \n\u0345\u1161\u1100\u11a8\u09c7\u09be\u0f71\u0f72и\ufe0f"
    )
)
def test_cleaning_combining_characters_is_idempotent(typed: str) -> None:
    once = normalise_text(typed)
    assert normalise_text(once) == once
    assert unicodedata.is_normalized("NFC", once)


@given(st.text())
def test_cleaning_a_paragraph_is_idempotent(typed: str) -> None:
    once = parse_or_none(paragraph_parser(4096), typed)
    assert once is None or paragraph_parser(4096)(str(once)) == once
