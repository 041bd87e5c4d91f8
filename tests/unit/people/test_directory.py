"""When one organisation may ask another to get in touch, and who may still answer."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.people.directory.rules import (
    PAUSE,
    STAYS,
    Acquaintance,
    Match,
    Matches,
    Part,
    Search,
    check_may_answer,
    check_may_ask,
    excerpt,
    is_call,
    is_on_screen,
    may_be_name,
    others,
    slips,
    stems,
    telling,
)
from bot.refusal import Refusal

NOW = datetime(2026, 3, 2, 3, 0, tzinfo=UTC)


WORDS = st.text("абвгдежз", min_size=5, max_size=12)
PLACES = st.integers(min_value=0, max_value=4)
ASKED = Acquaintance(
    id=1,
    asker_id=5,
    name="Анна Демидова",
    language="ru",
    position="Директор",
    from_organisation_id=1,
    asking="ООО «А»",
    organisation_id=2,
    asked="ООО «Б»",
    words="",
    asked_at=NOW,
    answered_by=None,
    answered_at=None,
    is_made=False,
    holds=True,
)


def test_the_same_organisation_is_asked_once_in_thirty_days() -> None:
    check_may_ask(None, NOW)
    with pytest.raises(Refusal) as refused:
        check_may_ask(ASKED, NOW + PAUSE - timedelta(seconds=1))
    assert refused.value.details["at"] == NOW
    check_may_ask(ASKED, NOW + PAUSE)


def test_whoever_said_not_now_may_still_give_a_contact() -> None:
    declined = replace(ASKED, answered_at=NOW, answered_by=7)
    assert ASKED.waits
    assert not declined.waits
    check_may_answer(declined)


@pytest.mark.parametrize("over", [{"is_made": True}, {"holds": False}])
def test_nobody_answers_what_is_over(over: dict[str, bool]) -> None:
    with pytest.raises(Refusal):
        check_may_answer(replace(ASKED, **over))


def test_the_answer_goes_to_whoever_asked() -> None:
    assert ASKED.person_id == 5


SEARCH = Search(1, "лазер", "", Part.ANY, 0, NOW)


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
    assert stems(one) == stems(other)


def test_a_short_word_keeps_its_ending() -> None:
    assert stems("Обь") == ["обь"]


@given(WORDS, PLACES, st.sampled_from("абвгдежз"))
def test_one_typing_error_leaves_something_in_common(word: str, at: int, letter: str) -> None:
    missing = word[:at] + word[at + 1 :]
    wrong = word[:at] + letter + word[at + 1 :]
    too_many = word[:at] + letter + word[at:]
    swapped = word[:at] + word[at : at + 2][::-1] + word[at + 2 :]
    for typed in (missing, wrong, too_many, swapped):
        assert slips(typed) & slips(word)


def test_short_words_are_taken_as_they_are() -> None:
    assert slips("обь") == {"обь"}


def test_a_list_takes_words_until_something_else_is_opened() -> None:
    assert is_on_screen(SEARCH, pressed_at=NOW, now=NOW)
    assert is_on_screen(SEARCH, pressed_at=None, now=NOW + STAYS)
    assert not is_on_screen(SEARCH, pressed_at=NOW + timedelta(seconds=1), now=NOW + STAYS)
    assert not is_on_screen(SEARCH, pressed_at=NOW, now=NOW + STAYS + timedelta(seconds=1))
    assert not is_on_screen(None, pressed_at=None, now=NOW)


def test_a_question_is_no_name() -> None:
    assert may_be_name("лазеры и световоды")
    assert not is_call("А куда приходить?")
    assert is_call("Кто делает лазеры и световоды?")
    assert not may_be_name("Здравствуйте\nмы готовы")
    assert is_call("клинические испытания имплантатов")
    assert not is_call("мы придём к десяти часам")


def test_an_excerpt_is_the_line_that_was_looked_for() -> None:
    offers = "Пакеты, рулоны и блистеры\nГазовая и радиационная стерилизация"
    assert excerpt(offers, "стерилизации") == "Газовая и радиационная стерилизация"
    assert excerpt(offers, "") == "Пакеты, рулоны и блистеры"
    assert excerpt("", "лазер") == ""
    long = excerpt("слово " * 30, "")
    assert long.endswith("слово…")
    assert len(long) < 100


def test_partners_are_looked_for_among_the_others() -> None:
    matches = Matches([Match(1, Part.NEEDS), Match(2, Part.NEEDS)])
    assert others(matches, {1}).found == [Match(2, Part.NEEDS)]


def test_ones_own_organisation_is_found_by_its_name() -> None:
    matches = Matches([Match(1, Part.NAME), Match(2, Part.SPECIALISATION)])
    assert others(matches, {1, 2}).found == [Match(1, Part.NAME)]


def test_a_general_word_finds_no_partner_beside_one_that_tells_more() -> None:
    assert telling("Стерилизация, медицинское оборудование") == stems("Стерилизация")
    assert telling("Оборудование") == stems("Оборудование")
