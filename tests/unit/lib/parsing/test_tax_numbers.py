"""Parsing and validation of INN, OGRN and KPP."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest
from hypothesis import given
from hypothesis import strategies as st
from stdnum.ru import inn as stdnum_inn
from stdnum.ru import ogrn as stdnum_ogrn

from bot.lib.parsing.tax_numbers import check_ogrn_matches_inn, parse_inn, parse_kpp, parse_ogrn
from tests.support.refusal_messages import (
    expect_refusal,
    parse_or_none,
    refusal_message,
    render_refusal,
)

if TYPE_CHECKING:
    from collections.abc import Callable

# (INN, OGRN) of the demo organisations. All but the entrepreneur have KPP 549901001.
DEMO_IDENTIFIERS = [
    ("5499000018", "1165499000017"),
    ("5499000025", "1165499000028"),
    ("5499000032", "1165499000039"),
    ("5499000040", "1165499000040"),
    ("5499000057", "1165499000050"),
    ("5499000064", "1165499000061"),
    ("5499000071", "1165499000072"),
    ("5499000089", "1165499000083"),
    ("5499000096", "1165499000094"),
    ("5499000106", "1165499000105"),
    ("5499000113", "1165499000116"),
    ("549900001242", "316549900000122"),
    ("5499000138", "1165499000138"),
    ("5499000145", "1165499000149"),
    ("5499000152", "1165499000150"),
    ("5499000160", "1165499000160"),
    ("5499000177", "1165499000171"),
    ("5499000184", "1165499000182"),
    ("5499000191", "1165499000193"),
    ("5499000201", "1165499000204"),
    ("5499000219", "1165499000215"),
    ("5499000226", "1165499000226"),
    ("5499000233", "1165499000237"),
    ("5499000240", "1165499000248"),
    ("5499000258", "1165499000259"),
    ("5499000265", "1165499000260"),
]


def organisation_inn(first_nine: str) -> str:
    return first_nine + stdnum_inn.calc_company_check_digit(first_nine)


def entrepreneur_inn(first_ten: str) -> str:
    return first_ten + stdnum_inn.calc_personal_check_digits(first_ten)


digits_9 = st.text("0123456789", min_size=9, max_size=9).filter(lambda digits: digits.strip("0"))
digits_10 = st.text("0123456789", min_size=10, max_size=10).filter(lambda digits: digits.strip("0"))


@pytest.mark.parametrize(("taxpayer", "registration"), DEMO_IDENTIFIERS)
def test_demo_inns_and_ogrns_are_accepted(taxpayer: str, registration: str) -> None:
    assert parse_inn(taxpayer) == taxpayer
    assert parse_ogrn(registration) == registration
    check_ogrn_matches_inn(registration, taxpayer)


def test_demo_kpp_is_accepted() -> None:
    assert parse_kpp("549901001") == "549901001"


@pytest.mark.parametrize(
    ("parse", "text", "fragment"),
    [
        (parse_inn, "5499000019", "В ИНН ошибка: контрольное число не сходится."),
        (
            parse_inn,
            "549900001",
            "Здесь их 9. Проверьте номер",
        ),
        (parse_inn, "0000000000", "ИНН из одних нулей не бывает."),
        (parse_inn, "000000000000", "ИНН из одних нулей не бывает."),
        (parse_ogrn, "1165499000018", "В ОГРН ошибка: контрольная цифра не сходится."),
        (
            parse_ogrn,
            "11654990000017",
            "ОГРН состоит из 13 цифр, ОГРНИП — из 15. Вы ввели 14 цифр.",
        ),
        (parse_kpp, "54990100", "КПП состоит из 9 знаков. Вы ввели 8 знаков."),
        (parse_inn, "5499OOOO18", "Похоже, вы имели в виду 5499000018."),
    ],
)
def test_invalid_identifier_is_refused_with_a_reason(
    parse: Callable[[str], str], text: str, fragment: str
) -> None:
    assert fragment in refusal_message(parse, text)


@pytest.mark.parametrize("text", ["5499000019", "549900001", "1165499000018"])
def test_corrected_check_digit_is_never_suggested(text: str) -> None:
    for parse in (parse_inn, parse_ogrn):
        assert expect_refusal(parse, text).suggestion is None


@pytest.mark.parametrize(
    "text",
    [
        " 54 99 000018 ",
        "5499\u00a0000\u2009018",
        "5499-000-018",
        "5499\u2013000\u2014018.",
        "ИНН: 5499000018",
        "инн 5499000018,",
        "ИНН № 5499000018",
        "INN=5499000018",
        "\u200e5499000018\u202c",
        "\uff15\uff14\uff19\uff19\uff10\uff10\uff10\uff10\uff11\uff18",
        "5499\n000018",
    ],
)
def test_labels_and_separators_in_an_inn_are_ignored(text: str) -> None:
    assert parse_inn(text) == "5499000018"


@pytest.mark.parametrize(
    ("text", "suggestion"),
    [
        ("5499OOOO18", "5499000018"),
        ("5499ОООО18", "5499000018"),
        ("5499оооо18", "5499000018"),
        ("54990000l8", "5499000018"),
        ("54990000І8", "5499000018"),
        ("S4990000I8", "5499000018"),
        ("549900003Z", "5499000032"),
        ("54990000З2", "5499000032"),
        ("5499ооооз2", "5499000032"),
        ("54990000Б4", "5499000064"),
        ("54990000b4", "5499000064"),
        ("5499000О1В", "5499000018"),
        ("5499.0000.18", "5499000018"),
        ("'5499000018", "5499000018"),
        ("Наш ИНН — 5499000018, спасибо", "5499000018"),
        ("ИНН/КПП 5499000018/549901001", "5499000018"),
        ("КПП 549901001, ИНН 5499000018, ОГРН 1165499000017", "5499000018"),
        ("ИП, 549900001242", "549900001242"),
    ],
)
def test_inn_with_look_alikes_or_extra_text_gets_a_suggestion(text: str, suggestion: str) -> None:
    refusal = expect_refusal(parse_inn, text)
    assert refusal.suggestion == suggestion
    assert f"Похоже, вы имели в виду {suggestion}." in render_refusal(refusal, language="ru")


def test_other_characters_are_refused_without_a_suggestion() -> None:
    refusal = expect_refusal(parse_inn, "5499ЖЖ0018й")
    assert refusal.suggestion is None
    assert "есть буквы или другие знаки." in render_refusal(refusal, language="ru")
    assert "есть буквы или другие знаки." in refusal_message(parse_inn, "5499000О19")


def test_all_zero_inn_is_not_suggested() -> None:
    assert expect_refusal(parse_inn, "0ООООООООО").suggestion is None


@pytest.mark.parametrize("text", ["ООО Ромашка", "не знаю", "?", "ИНН:", "ЗЗЗЗ"])
def test_text_without_digits_is_refused(text: str) -> None:
    assert refusal_message(parse_inn, text) == (
        "В ответе нет цифр. Отправьте ИНН: 10 цифр у организации, 12 — у предпринимателя."
    )
    assert refusal_message(parse_ogrn, text).startswith(
        "В ответе нет цифр. Отправьте ОГРН (13 цифр)"
    )
    assert refusal_message(parse_kpp, text) == "В ответе нет цифр. Отправьте КПП: 9 знаков."


def test_swapped_inn_and_ogrn_are_recognised() -> None:
    assert refusal_message(parse_inn, "1165499000017").startswith(
        "Вы ввели 13 цифр: похоже, это ОГРН."
    )
    assert refusal_message(parse_inn, "ОГРНИП 316549900000122").startswith(
        "Вы ввели 15 цифр: похоже, это ОГРНИП."
    )
    assert refusal_message(parse_ogrn, "ИНН 5499000018").startswith(
        "Вы ввели 10 цифр: похоже, это ИНН."
    )


@given(digits_9, digits_10)
def test_any_inn_with_valid_check_digits_is_accepted(nine: str, ten: str) -> None:
    for number in (organisation_inn(nine), entrepreneur_inn(ten)):
        assert parse_inn(number) == number


@given(digits_9, st.integers(0, 9), st.integers(1, 9))
def test_inn_with_one_wrong_digit_is_refused(nine: str, place: int, shift: int) -> None:
    number = organisation_inn(nine)
    wrong = str((int(number[place]) + shift) % 10)
    mistyped = number[:place] + wrong + number[place + 1 :]
    if number[-1] != "0":  # remainders 0 and 10 both give 0, so some typos go undetected
        expect_refusal(parse_inn, mistyped)


def test_inn_checksum_misses_some_typos_if_the_check_digit_is_zero() -> None:
    assert parse_inn("5499000040") == "5499000040"
    assert parse_inn("5489000040") == "5489000040"


@given(st.integers(0, 10**11 - 1), st.sampled_from("15"))
def test_any_ogrn_with_a_valid_check_digit_is_accepted(tail: int, first: str) -> None:
    stem = f"{first}{tail:011}"
    number = stem + stdnum_ogrn.calc_check_digit(stem + "0")
    assert parse_ogrn(number) == number


def test_ogrnip_with_a_two_digit_remainder_is_accepted() -> None:
    assert 31654990000035 % 13 == 12
    assert parse_ogrn("316549900000352") == "316549900000352"
    assert refusal_message(parse_ogrn, "316549900000351").startswith(
        "В ОГРНИП ошибка: контрольная цифра"
    )


@pytest.mark.parametrize("text", ["ОГРН: 1165499000017", "1 16 54 99 00001 7", "ogrn1165499000017"])
def test_labels_and_separators_in_an_ogrn_are_ignored(text: str) -> None:
    assert parse_ogrn(text) == "1165499000017"


def test_ogrn_with_look_alikes_gets_a_suggestion() -> None:
    assert expect_refusal(parse_ogrn, "1165499ООООl7").suggestion == "1165499000017"
    assert expect_refusal(parse_ogrn, "З16549900000122").suggestion == "316549900000122"
    assert "В ОГРН бывают только цифры" in refusal_message(parse_ogrn, "1165499ООООl8")
    assert "есть буквы или другие знаки." in refusal_message(parse_ogrn, "116549900001Ж")


def test_first_digit_of_an_ogrn_must_match_its_kind() -> None:
    assert parse_ogrn("5165499000013") == "5165499000013"
    assert (
        "начинается с цифры 1 или 5, а вы ввели номер, который начинается с 2"
        in refusal_message(parse_ogrn, "2165499000014")
    )
    assert "ОГРНИП начинается с цифры 3" in refusal_message(parse_ogrn, "116549900000122")


def test_ogrn_must_match_the_kind_of_inn() -> None:
    def fits(numbers: str) -> None:
        check_ogrn_matches_inn(*numbers.split())

    assert "Отправьте ОГРНИП из 15 цифр" in refusal_message(fits, "1165499000017 549900001242")
    assert "Отправьте ОГРН из 13 цифр" in refusal_message(fits, "316549900000122 5499000018")


@pytest.mark.parametrize(
    ("text", "code"),
    [("5499 01 001", "549901001"), ("КПП: 549901001.", "549901001"), ("5499ab001", "5499AB001")],
)
def test_kpp_is_normalised(text: str, code: str) -> None:
    assert parse_kpp(text) == code


@pytest.mark.parametrize(
    ("text", "suggestion"),
    [
        ("5499О1001", "549901001"),
        ("54990100l", "549901001"),
        ("5499АВ001", "5499AB001"),
        ("5499авOO1", "5499AB001"),
        ("ИНН/КПП 5499000018/549901001", "549901001"),
    ],
)
def test_kpp_with_look_alikes_gets_a_suggestion(text: str, suggestion: str) -> None:
    assert expect_refusal(parse_kpp, text).suggestion == suggestion


def test_malformed_kpp_is_refused() -> None:
    assert refusal_message(parse_kpp, "5499ЖЖ001").startswith(
        "КПП состоит из цифр, и только на пятом и шестом"
    )
    assert refusal_message(parse_kpp, "AB9901001").startswith("КПП состоит из цифр")
    assert refusal_message(parse_kpp, "000000000").startswith("КПП из одних нулей не бывает.")
    assert refusal_message(parse_kpp, "5499010011").startswith(
        "КПП состоит из 9 знаков. Вы ввели 10 знаков."
    )


@given(st.text() | st.text("0123456789OО3Зl- ИНКП:№.", max_size=20))
def test_any_text_is_parsed_idempotently_or_refused(typed: str) -> None:
    for parse in (parse_inn, parse_ogrn, parse_kpp):
        number = parse_or_none(parse, typed)
        assert number is None or parse(str(number)) == number
        assert str(number).isascii()
