"""Parsing and formatting of phone numbers and email addresses."""

from __future__ import annotations

from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.framework.i18n import Language, Translator
from bot.framework.phones import phone_text
from bot.lib.parsing.phone_and_email import parse_email, parse_phone
from bot.lib.refusal import Refusal
from tests.support.refusal_messages import expect_refusal, parse_or_none, render_refusal

TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))


def phone_as_text(number: str, language: Language = Language.RU) -> str:
    return TEXTS.to_plain_text(phone_text(number), language)


@pytest.mark.parametrize(
    "text",
    [
        "+7 (383) 000-00-01",
        "8 (383) 000-00-01",
        "8(383)0000001",
        "7 383 000-00-01",
        "73830000001",
        "383 000 00 01",
        "+7\u00a0383\u00a0000\u201300\u201301.",
        "(383) 000-00-01",
        "+7(383)000-00-01",
        "тел.: +7 383 000.00.01",
        "Телефон 8-383-000-00-01",
    ],
)
def test_common_phone_formats_are_parsed(text: str) -> None:
    assert parse_phone(text) == "+73830000001"


@pytest.mark.parametrize("number", range(1, 27))
def test_demo_phone_numbers_are_accepted(number: int) -> None:
    text = f"+7 (383) 000-00-{number:02}"
    assert parse_phone(text) == f"+738300000{number:02}"
    assert phone_as_text(parse_phone(text)) == f"+7 383 000-00-{number:02}"


@pytest.mark.parametrize(
    "text",
    [
        "8 (383) 000-00-01 доб. 12",
        "8 (383) 000-00-01, доб.12",
        "8 (383) 000-00-01 (доб. 12)",
        "8 (383) 000-00-01 вн. 12",
        "+7 383 000-00-01 ext. 12",
        "+7 383 000-00-01 #12",
        "+73830000001;ext=12",
    ],
)
def test_extension_is_preserved(text: str) -> None:
    assert parse_phone(text) == "+73830000001;ext=12"
    assert phone_as_text("+73830000001;ext=12") == "+7 383 000-00-01, доб. 12"
    assert phone_as_text("+73830000001;ext=12", Language.EN) == "+7 383 000-00-01, ext. 12"


def test_foreign_phone_number_is_accepted() -> None:
    assert parse_phone("+44 20 7946 0958") == "+442079460958"
    assert parse_phone("020 7946 0958", region="GB") == "+442079460958"
    assert phone_as_text("+442079460958") == "+44 20 7946 0958"


def test_toll_free_number_is_shown_in_national_format() -> None:
    assert phone_as_text(parse_phone("8 800 000-00-01")) == "8 800 000-00-01"


@pytest.mark.parametrize(
    ("text", "suggestion"),
    [
        ("8 (383) ООО-ОО-О1", "+73830000001"),
        ("+7 383 000-00-0l", "+73830000001"),
        ("+8 (383) 000-00-01", "+73830000001"),
        ("+8 (495) 000-00-01 доб. 3", "+74950000001;ext=3"),
    ],
)
def test_phone_typo_gets_a_suggestion(text: str, suggestion: str) -> None:
    refusal = expect_refusal(parse_phone, text)
    assert parse_phone(refusal.suggestion) == suggestion
    assert phone_as_text(suggestion).partition(",")[0] in render_refusal(refusal, language="ru")


@pytest.mark.parametrize(
    ("text", "fragment"),
    [
        ("8 913 55 44 33", "Не хватает цифры"),
        ("8913554433", "Не хватает цифры"),
        ("8 (383) 000-00-0", "Не хватает цифры"),
        ("+7 913 55 44 33", "Не хватает цифры"),
        ("000-00-01", "В номере не хватает кода города."),
        ("112", "Номер телефона слишком короткий."),
        ("1", "Номер телефона слишком короткий."),
        ("+7 (383) 000-00-012", "не подходит по числу цифр."),
        ("4915112345678", "номер другой страны начните с «+»"),
        ("8" * 40, "не подходит по числу цифр."),
        ("+999 123 45 67", "Страны с таким телефонным кодом нет."),
        ("позвоните мне", "В ответе нет цифр. Укажите номер телефона, например"),
        ("()", "В ответе нет цифр."),
        ("8 383 000+00", "есть буквы или другие знаки."),
        ("+8 383", "Номер телефона слишком короткий."),
        ("8 доб. 12", "Номер телефона слишком короткий."),
        ("8 383 000-00-01, 8 383 000-00-02", "есть буквы или другие знаки."),
        ("8 383 000-00-01/02", "есть буквы или другие знаки."),
        ("1-800-FLOWERS", "есть буквы или другие знаки."),
        ("8" * 61, "Ответ слишком длинный"),
    ],
)
def test_invalid_phone_number_is_refused(text: str, fragment: str) -> None:
    refusal = expect_refusal(parse_phone, text)
    assert fragment in render_refusal(refusal, language="ru")
    assert refusal.suggestion is None


def test_cyrillic_local_part_with_a_latin_domain_is_refused() -> None:
    refusal = expect_refusal(parse_email, "нина@ortoline-sib.ru")
    assert "смешаны русские и латинские буквы" in render_refusal(refusal, language="ru")


@pytest.mark.parametrize(
    ("text", "address"),
    [
        ("org01@example.org", "org01@example.org"),
        ("  Org01@Example.ORG. ", "Org01@example.org"),
        ("mailto:org01@example.org", "org01@example.org"),
        ("E-mail: org01@example.org,", "org01@example.org"),
        ("моя почта org01@example.org", "org01@example.org"),
        ("my email is org01@example.org.", "org01@example.org"),
        ("<org01@example.org>", "org01@example.org"),
        ("Образцов О. О. <org01@example.org>;", "org01@example.org"),
        ("org01\u200b@example.org", "org01@example.org"),
        ("иван@кластер.рф", "иван@кластер.рф"),
        ("иван@xn--80akhbyknj4f.xn--p1ai", "иван@испытание.рф"),
        ("o'neill+veche@mail.example.org", "o'neill+veche@mail.example.org"),
    ],
)
def test_common_email_formats_are_parsed(text: str, address: str) -> None:
    assert parse_email(text) == address


@pytest.mark.parametrize(
    ("text", "suggestion"),
    [
        ("org01 @ example.org", "org01@example.org"),
        ("org01@example,org", "org01@example.org"),
        ("org01@example..org", "org01@example.org"),
        ("org01(at)example.org", "org01@example.org"),
        ("org01[собака]example.org", "org01@example.org"),
        ("оrg01@example.org", "org01@example.org"),
        ("org01@exаmple.org", "org01@example.org"),
    ],
)
def test_email_typo_gets_a_suggestion(text: str, suggestion: str) -> None:
    refusal = expect_refusal(parse_email, text)
    assert refusal.suggestion == suggestion
    assert f"Похоже, вы имели в виду {suggestion}." in render_refusal(refusal, language="ru")


@pytest.mark.parametrize(
    ("text", "fragment"),
    [
        ("example.org", "нет знака «@»"),
        ("нет", "нет знака «@»"),
        ("org01@example", "org01@example не похоже на адрес электронной почты."),
        ("@example.org", "не похоже на адрес"),
        ("a@example.org, b@example.org", "Отправьте один адрес"),
        ("org01@жexample.org", "смешаны русские и латинские буквы"),
        ("a" * 250 + "@example.org", "Ответ слишком длинный"),
    ],
)
def test_invalid_email_is_refused(text: str, fragment: str) -> None:
    refusal = expect_refusal(parse_email, text)
    assert fragment in render_refusal(refusal, language="ru")
    assert refusal.suggestion is None


@given(
    st.text()
    | st.text("0123456789+()- доб.extlО#;=", max_size=30)
    | st.text("aбо@.,<> \u0301-_\"'()", max_size=20)
    | st.emails()
)
def test_any_text_is_parsed_idempotently_or_refused(typed: str) -> None:
    for parse in (parse_phone, parse_email):
        contact = parse_or_none(parse, typed)
        assert contact is None or parse(str(contact)) == contact


@given(st.integers(10**9 * 3, 10**10 - 1), st.integers(0, 9999))
def test_formatted_phone_number_round_trips(number: int, extension: int) -> None:
    parsed = parse_phone(f"+7{number} доб. {extension}")
    assert parse_phone(phone_as_text(parsed)) == parsed


@pytest.mark.parametrize(
    ("text", "home", "number"),
    [
        ("(212) 555-0147", "US", "+12125550147"),
        ("020 7946 0958", "GB", "+442079460958"),
        ("8 913 000-00-01", "RU", "+79130000001"),
    ],
)
def test_a_number_gets_only_the_code_of_its_own_country(text: str, home: str, number: str):
    assert parse_phone(text, region=home) == number
    for region in {"US", "RU", "FR"} - {home}:
        with pytest.raises(Refusal):
            parse_phone(text, region=region)


@pytest.mark.parametrize(
    ("text", "region"), [("(212) 555-0147", "DE"), ("2125550147", "RU"), ("(812) 555-0147", "RU")]
)
def test_a_foreign_number_whose_digits_fit_is_refused(text: str, region: str):
    with pytest.raises(Refusal):
        parse_phone(text, region=region)
