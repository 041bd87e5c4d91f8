"""When one organisation may ask another to get in touch, and who may still answer."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.people.directory.rules import (
    ACTIVE_SEARCH_TTL,
    CONTACT_REQUEST_COOLDOWN,
    ContactRequest,
    Search,
    SearchField,
    SearchMatch,
    SearchResults,
    best_matching_excerpt,
    can_be_query,
    check_can_answer_request,
    check_can_request_contact,
    exclude_own_organisations,
    extract_distinctive_stems,
    extract_stems,
    is_search_active,
    looks_like_search,
    typo_variants,
)
from bot.refusal import Refusal

NOW = datetime(2026, 3, 2, 3, 0, tzinfo=UTC)


WORDS = st.text("абвгдежз", min_size=5, max_size=12)
PLACES = st.integers(min_value=0, max_value=4)
ASKED = ContactRequest(
    id=1,
    asker_id=5,
    name="Анна Демидова",
    language="ru",
    position="Директор",
    from_organisation_id=1,
    from_organisation_name="ООО «А»",
    organisation_id=2,
    organisation_name="ООО «Б»",
    words="",
    asked_at=NOW,
    answered_by=None,
    answered_at=None,
    is_accepted=False,
    is_valid=True,
)


def test_the_same_organisation_is_asked_once_in_thirty_days() -> None:
    check_can_request_contact(None, NOW)
    with pytest.raises(Refusal) as refused:
        check_can_request_contact(ASKED, NOW + CONTACT_REQUEST_COOLDOWN - timedelta(seconds=1))
    assert refused.value.details["at"] == NOW
    check_can_request_contact(ASKED, NOW + CONTACT_REQUEST_COOLDOWN)


def test_whoever_said_not_now_may_still_give_a_contact() -> None:
    declined = replace(ASKED, answered_at=NOW, answered_by=7)
    assert ASKED.is_pending
    assert not declined.is_pending
    check_can_answer_request(declined)


@pytest.mark.parametrize("over", [{"is_accepted": True}, {"is_valid": False}])
def test_nobody_answers_what_is_over(over: dict[str, bool]) -> None:
    with pytest.raises(Refusal):
        check_can_answer_request(replace(ASKED, **over))


def test_the_answer_goes_to_whoever_asked() -> None:
    assert ASKED.person_id == 5


SEARCH = Search(1, "лазер", "", SearchField.ANY, 0, NOW)


@pytest.mark.parametrize(
    ("one", "other"),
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
def test_case_endings_and_small_words_do_not_matter(one: str, other: str) -> None:
    assert extract_stems(one) == extract_stems(other)


def test_a_short_word_keeps_its_ending() -> None:
    assert extract_stems("Обь") == ["обь"]


@given(WORDS, PLACES, st.sampled_from("абвгдежз"))
def test_one_typing_error_leaves_something_in_common(word: str, at: int, letter: str) -> None:
    missing = word[:at] + word[at + 1 :]
    wrong = word[:at] + letter + word[at + 1 :]
    too_many = word[:at] + letter + word[at:]
    swapped = word[:at] + word[at : at + 2][::-1] + word[at + 2 :]
    for typed in (missing, wrong, too_many, swapped):
        assert typo_variants(typed) & typo_variants(word)


def test_short_words_are_taken_as_they_are() -> None:
    assert typo_variants("обь") == {"обь"}


def test_a_list_takes_words_until_something_else_is_opened() -> None:
    assert is_search_active(SEARCH, pressed_at=NOW, now=NOW)
    assert is_search_active(SEARCH, pressed_at=None, now=NOW + ACTIVE_SEARCH_TTL)
    assert not is_search_active(
        SEARCH, pressed_at=NOW + timedelta(seconds=1), now=NOW + ACTIVE_SEARCH_TTL
    )
    assert not is_search_active(
        SEARCH, pressed_at=NOW, now=NOW + ACTIVE_SEARCH_TTL + timedelta(seconds=1)
    )
    assert not is_search_active(None, pressed_at=None, now=NOW)


def test_a_question_is_no_name() -> None:
    assert can_be_query("лазеры и световоды")
    assert not looks_like_search("А куда приходить?")
    assert looks_like_search("Кто делает лазеры и световоды?")
    assert not can_be_query("Здравствуйте\nмы готовы")
    assert looks_like_search("клинические испытания имплантатов")
    assert not looks_like_search("мы придём к десяти часам")


def test_an_excerpt_is_the_line_that_was_looked_for() -> None:
    offers = "Пакеты, рулоны и блистеры\nГазовая и радиационная стерилизация"
    assert best_matching_excerpt(offers, "стерилизации") == "Газовая и радиационная стерилизация"
    assert best_matching_excerpt(offers, "") == "Пакеты, рулоны и блистеры"
    assert best_matching_excerpt("", "лазер") == ""
    long = best_matching_excerpt("слово " * 30, "")
    assert long.endswith("слово…")
    assert len(long) < 100


def test_partners_are_looked_for_among_the_others() -> None:
    matches = SearchResults([SearchMatch(1, SearchField.NEEDS), SearchMatch(2, SearchField.NEEDS)])
    assert exclude_own_organisations(matches, {1}).matches == [SearchMatch(2, SearchField.NEEDS)]


def test_ones_own_organisation_is_found_by_its_name() -> None:
    matches = SearchResults(
        [SearchMatch(1, SearchField.NAME), SearchMatch(2, SearchField.SPECIALISATION)]
    )
    assert exclude_own_organisations(matches, {1, 2}).matches == [SearchMatch(1, SearchField.NAME)]


def test_a_general_word_finds_no_partner_beside_one_that_tells_more() -> None:
    assert extract_distinctive_stems("Стерилизация, медицинское оборудование") == extract_stems(
        "Стерилизация"
    )
    assert extract_distinctive_stems("Оборудование") == extract_stems("Оборудование")
