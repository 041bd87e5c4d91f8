"""Directory search."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.people.models import Organisation, OrganisationDetails, OrganisationStatus
from bot.people.organisations.search import (
    SEARCH_REQUEST,
    best_matching_excerpt,
    can_be_query,
    extract_distinctive_stems,
    extract_query,
    extract_stems,
    find_suppliers,
    search,
    typo_variants,
)

WORDS = st.text("абвгдежз", min_size=5, max_size=12)
POSITIONS = st.integers(min_value=0, max_value=4)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("Стерилизация", "стерилизации"),
        ("Тренажёры", "тренажеров"),
        ("чистое помещение", "ЧИСТЫХ ПОМЕЩЕНИЙ"),
        ("ООО «Обь-Имплант»", "обь имплант"),
        ("549 900 0025", "5499000025"),
        ("implants", "implant"),
        ("услуги для клиник", "услуга клиники"),
    ],
)
def test_stemming_ignores_case_endings_and_stop_words(first: str, second: str) -> None:
    assert extract_stems(first) == extract_stems(second)


def test_a_short_word_keeps_its_ending() -> None:
    assert extract_stems("Обь") == ["обь"]


@given(WORDS, POSITIONS, st.sampled_from("абвгдежз"))
def test_word_with_one_typo_shares_a_variant_with_the_original(
    word: str, at: int, letter: str
) -> None:
    missing = word[:at] + word[at + 1 :]
    wrong = word[:at] + letter + word[at + 1 :]
    too_many = word[:at] + letter + word[at:]
    swapped = word[:at] + word[at : at + 2][::-1] + word[at + 2 :]
    for text in (missing, wrong, too_many, swapped):
        assert typo_variants(text) & typo_variants(word)


def test_short_words_have_no_typo_variants() -> None:
    assert typo_variants("обь") == {"обь"}


@pytest.mark.parametrize(
    ("text", "query"),
    [
        ("кто у нас делает стерилизацию?", "стерилизацию"),
        ("подскажите, кто может сделать корпуса?", "корпуса"),
        ("ищу поставщика титана", "титана"),
        ("нам нужна 3D-печать", "3D-печать"),
        ("who does sterilisation?", "sterilisation"),
        ("we are looking for a supplier of titanium", "titanium"),
    ],
)
def test_explicit_request_gives_its_subject(text: str, query: str) -> None:
    assert re.search(SEARCH_REQUEST, text)
    assert extract_query(text) == query


@pytest.mark.parametrize(
    "text", ["кто придёт?", "нужна помощь", "нужна ли печать?", "we need to go"]
)
def test_other_questions_are_not_requests_for_a_partner(text: str) -> None:
    assert not re.search(SEARCH_REQUEST, text)


def test_search_queries_are_distinguished_from_other_messages() -> None:
    assert can_be_query("лазеры и световоды")
    assert can_be_query("ЧПУ")
    assert not can_be_query("нет")
    assert not can_be_query("Здравствуйте\nмы готовы")


def test_excerpt_is_the_matching_line() -> None:
    offers = "Пакеты, рулоны и блистеры\nГазовая и радиационная стерилизация"
    assert best_matching_excerpt(offers, "стерилизации") == "Газовая и радиационная стерилизация"
    assert best_matching_excerpt(offers, "") == "Пакеты, рулоны и блистеры"
    assert best_matching_excerpt("", "лазер") == ""
    long = best_matching_excerpt("слово " * 30, "")
    assert long.endswith("слово…")
    assert len(long) < 100


def test_generic_words_are_ignored_next_to_specific_ones() -> None:
    assert extract_distinctive_stems("Стерилизация, медицинское оборудование") == ["стерил"]
    assert extract_distinctive_stems("Оборудование") == ["оборуд"]


def test_a_need_is_matched_and_quoted_by_the_same_distinctive_stems():
    offers = "Поставки расходных материалов; Газовая стерилизация"

    assert extract_distinctive_stems("поставщик титана") == ["титан"]
    assert best_matching_excerpt(offers, "стерилизовать инструмент") == "Газовая стерилизация"


def cards(*fields: dict[str, str]) -> list[Organisation]:
    details = [
        OrganisationDetails(**{"short_name": "Лад", "full_name": "Лад", **each}) for each in fields
    ]
    return [Organisation(n, each, OrganisationStatus.VOTES) for n, each in enumerate(details, 1)]


def find_ids(query: str, organisations: list[Organisation]) -> list[int]:
    return [match.organisation.id for match in search(query, organisations, {})[0]]


def test_ranking_is_name_then_specialisation_offers_and_needs() -> None:
    known = cards(
        *({field: "Лазер"} for field in ("needs", "offers", "specialisation", "short_name"))
    )
    assert find_ids("лазеры", known) == [4, 3, 2, 1]
    assert [each.id for each in find_suppliers("лазеры", known)] == [2, 3]


@pytest.mark.parametrize("query", ["", "и", "—", "%", "' OR x = x --", "ооо", "\U0010ffff"])
def test_query_without_searchable_words_finds_nothing(query: str) -> None:
    assert find_ids(query, cards({"short_name": "ООО «Лад»"})) == []


def test_best_match_is_found_among_hundreds() -> None:
    offers = [*["Лазер"] * 110, *["Скальпель"] * 110, "Лазерный скальпельный блок"]
    known = cards(*({"offers": text} for text in offers), {"short_name": "Лазертех"})
    assert find_ids("лазер скальпель", known) == [221]
    assert find_ids("лазер", known)[0] == 222
