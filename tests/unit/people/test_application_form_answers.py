"""Validation, normalisation and display of answers in application forms."""

from __future__ import annotations

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.people.applications.forms import APPLICATION_FORM
from bot.refusal import Refusal
from bot.ui.forms.engine import InputKind, ParseContext, Question
from bot.ui.i18n import Language, refusal_text
from bot.ui.screen import Text
from tests.support.samples.applications import (
    MAX_ANSWER_CHARS,
    NOW,
    QUESTIONS,
    TEXTS,
    TODAY,
    noon_on,
)


def catch_answer_refusal(text: str, *, key: str, today: date = TODAY, **answers: str) -> Refusal:
    """Return the refusal of an answer, checking that it is translated."""
    with pytest.raises(Refusal) as caught:
        QUESTIONS[key].parse(text, ParseContext(answers, noon_on(today)))
    assert russian_message(caught.value) != TEXTS.to_html(refusal_text(caught.value), Language.EN)
    return caught.value


def russian_message(refusal: Refusal) -> str:
    return TEXTS.to_html(refusal_text(refusal), Language.RU)


@pytest.mark.parametrize(
    ("key", "text", "fragment", "suggestion"),
    [
        ("inn", "5499000019", "контрольное число не сходится", None),
        ("inn", "549900001", "Вы ввели 9", None),
        ("inn", "0000000000", "из одних нулей", None),
        ("ogrn", "1165499000018", "контрольная цифра не сходится", None),
        ("ogrn", "11654990000017", "Вы ввели 14", None),
        ("kpp", "54990100", "Вы ввели 8", None),
        ("inn", "5499OOOO18", "имели в виду 5499000018", "5499000018"),
        ("inn", "5499ООО0з2", "имели в виду 5499000032", "5499000032"),
    ],
)
def test_invalid_number_is_explained_and_a_typo_gets_a_suggestion(
    key: str, text: str, fragment: str, suggestion: str | None
):
    refusal = catch_answer_refusal(text, key=key, inn="5499000018")

    assert fragment in russian_message(refusal)
    assert refusal.suggestion == suggestion


def test_inn_is_parsed_without_a_database():
    assert QUESTIONS["inn"].parse("5499000025", ParseContext({}, NOW)) == "5499000025"


def test_ogrn_must_match_the_kind_of_inn():
    company = catch_answer_refusal("1165499000017", key="ogrn", inn="549900001242")
    entrepreneur = catch_answer_refusal("316549900000122", key="ogrn", inn="5499000018")

    assert "Отправьте ОГРНИП из 15 цифр" in russian_message(company)
    assert "Отправьте ОГРН из 13 цифр" in russian_message(entrepreneur)


@pytest.mark.parametrize("text", ["ip", "", "ООО", "ooo ", "head"])
def test_answer_outside_the_choices_is_refused(text: str):
    assert "на кнопках" in russian_message(catch_answer_refusal(text, key="legal_form"))


def test_an_organisation_is_not_offered_the_form_of_an_entrepreneur():
    assert "ip" not in QUESTIONS["legal_form"].choices


@pytest.mark.parametrize(
    ("text", "fragment"),
    [
        ("26.11.2026", "(26 ноября 2026 г.) ещё не наступила"),
        ("31.12.1989", "выданные с 1990 года"),
        ("31.02.2026", "Такой даты нет"),
        ("вчера", "Не получилось понять дату"),
        ("25 декабря", "В дате нет года. Напишите"),
    ],
)
def test_invalid_power_of_attorney_issue_date_is_refused(text: str, fragment: str):
    refusal = catch_answer_refusal(text, key="proxy_date")

    assert fragment in russian_message(refusal)
    assert refusal.suggestion is None


def test_date_without_a_year_gets_a_suggestion():
    assert catch_answer_refusal("1 июля", key="proxy_date").suggestion == "01.07.2026"
    until = catch_answer_refusal("31 декабря", key="proxy_until", proxy_date="2026-07-01")
    assert until.suggestion == "31.12.2026"


@pytest.mark.parametrize(
    ("text", "fragment"),
    [
        ("30.06.2026", "раньше даты её выдачи (1 июля 2026 г.)"),
        ("24.11.2026", "(24 ноября 2026 г.) истёк"),
        ("бессрочно", "Не получилось понять дату"),
        ("20 июня", "В дате нет года. Напишите"),
    ],
)
def test_invalid_power_of_attorney_expiry_date_is_refused(text: str, fragment: str):
    refusal = catch_answer_refusal(text, key="proxy_until", proxy_date="2026-07-01")

    assert fragment in russian_message(refusal)
    assert refusal.suggestion is None


@pytest.mark.parametrize("day", ["2026-11-25", "2026-11-26", "2030-02-28"])
def test_the_last_day_of_a_power_of_attorney_is_included(day: str):
    on_the_same_day = ParseContext({"proxy_date": "2026-11-25"}, NOW)
    assert QUESTIONS["proxy_until"].parse(day, on_the_same_day) == day


@pytest.mark.parametrize(
    "text", ["", "да", "document:", "sticker:abc", "document:a b", "document:abc\n", "photo:<b>"]
)
def test_scan_must_be_a_file(text: str):
    assert "Здесь нужен файл" in russian_message(catch_answer_refusal(text, key="scan"))


def test_photo_is_accepted_as_a_scan():
    assert QUESTIONS["scan"].parse("photo:AgACAgI-_1", ParseContext({}, NOW)) == "photo:AgACAgI-_1"
    assert QUESTIONS["scan"].input_kind is InputKind.FILE
    assert QUESTIONS["phone"].input_kind is InputKind.CONTACT


@pytest.mark.parametrize(
    ("key", "stored", "expected"),
    [
        (
            "phone",
            "+73830000001;ext=12",
            Text.of("phone-with-extension", number="+7 383 000-00-01", extension="12"),
        ),
        ("proxy_date", "2026-07-01", date(2026, 7, 1)),
        ("proxy_until", "2026-12-31", date(2026, 12, 31)),
        ("scan", "photo:AgAC", Text("form-file-attached")),
        ("legal_form", "nao", Text("legal-form-nao")),
        ("cluster_role", "core_manufacturer", Text("cluster-role-core_manufacturer")),
        ("basis", "proxy", Text("basis-proxy")),
        ("inn", "5499000018", "5499000018"),
    ],
)
def test_answers_are_formatted_for_the_review(key: str, stored: str, expected: object):
    assert QUESTIONS[key].display(stored) == expected


@pytest.mark.parametrize("key", ["full_name", "short_name", "name", "position"])
def test_markup_stays_literal_and_invisible_characters_are_removed(key: str):
    text = '<b>ООО</b> & \u202e"Рога"\u200b'
    assert QUESTIONS[key].parse(text, ParseContext({}, NOW)) == '<b>ООО</b> & "Рога"'


@pytest.mark.parametrize(("key", "limit"), MAX_ANSWER_CHARS.items())
def test_too_long_answer_is_refused_with_the_excess(key: str, limit: int):
    parse = QUESTIONS[key].parse
    long = "1 яблоко " * 456

    longest_valid = long[: limit - 1] + "я"
    assert parse(longest_valid, ParseContext({}, NOW)) == longest_valid
    assert "Сократите его на 1 знак " in russian_message(
        catch_answer_refusal(longest_valid + "я", key=key)
    )
    assert f"Сократите его на {4095 - limit} " in russian_message(
        catch_answer_refusal(long[:4094] + "я", key=key)
    ).replace("\u00a0", "")


@given(st.sampled_from(APPLICATION_FORM.questions), st.text() | st.text("0123456789.- +"))
def test_parsing_is_idempotent_and_every_result_renders(question: Question, text: str):
    context = ParseContext({"inn": "5499000018", "proxy_date": "2026-07-01"}, NOW)
    try:
        stored = question.parse(text, context)
    except Refusal as refusal:
        outcome = refusal_text(refusal)
    else:
        assert question.parse(stored, context) == stored
        outcome = Text.of("form-line", label=question.key, value=question.display(stored))
    assert all(TEXTS.to_html(outcome, language) for language in Language)
