"""What people type finds the texts that they mean, and no others."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.framework.records.models import Void
from bot.plugins.search.matching import Keyword, find_passage
from bot.plugins.search.models import Entry, Kind
from bot.plugins.search.rules import asks_for, search
from tests.plugins.search.queries import CONTACTS, FORMS, PARTS, SPELLINGS, UNRELATED

KIND_NAMES = dict.fromkeys(Kind, "")


def finds(typed: str, text: str) -> bool:
    """Return whether the text is found, with all the typed words."""
    results = search(typed, [Entry("announcement", 1, "", text)], KIND_NAMES)
    return any(hit.word_count == len(results.terms) for hit in results.hits)


@pytest.mark.parametrize(("typed", "text"), [*FORMS, *PARTS, *SPELLINGS, *CONTACTS])
def test_a_text_is_found(typed: str, text: str) -> None:
    assert finds(typed, text)


@pytest.mark.parametrize(("typed", "text"), UNRELATED)
def test_an_unrelated_text_is_not_found(typed: str, text: str) -> None:
    assert not finds(typed, text)


@pytest.mark.parametrize(
    ("typed", "name"), [("Medluch", "АО «Медлуч»"), ("sibtech", "Сибтех"), ("полимед", "PolyMed")]
)
def test_a_name_is_found_in_the_other_alphabet(typed: str, name: str) -> None:
    assert search(typed, [Entry("organisation", 1, name, names=name)], KIND_NAMES).hits


@pytest.mark.parametrize("typed", ["ИНН 5499000071", "inn: 5499000071", "ОГРН 1025400000000"])
def test_the_label_of_a_number_is_not_looked_for(typed: str) -> None:
    assert finds(typed, "5499000071\n1025400000000")


@pytest.mark.parametrize("typed", ["пртокол", "протаколы", "проткоолы"])
def test_a_mistyped_kind_finds_its_records(typed: str) -> None:
    entries = [Entry(Kind.MINUTES, 1, "Общее собрание")]
    assert search(typed, entries, KIND_NAMES | {Kind.MINUTES: "Протоколы"}).hits


def test_a_whole_name_comes_before_a_part_and_the_void_come_last() -> None:
    entries = [
        Entry("organisation", 1, "Луч", void=Void.LEFT, names="Луч"),
        Entry("organisation", 2, "Медлуч", names="Медлуч"),
        Entry("organisation", 3, "АО Луч", names="АО Луч"),
    ]
    assert [hit.entry.id for hit in search("луч", entries, KIND_NAMES).hits] == [3, 2, 1]


@pytest.mark.parametrize(
    ("word", "text", "quoted"),
    [
        ("бюджет", "Об\u00adщий Бюд\u00adжет на год", "Бюджет"),
        ("смета", "Наша Cмeтa на год", "Cмeтa"),
        ("керамика", "Новая биокерамика", "керамика"),
    ],
)
def test_the_found_word_is_quoted(word: str, text: str, quoted: str) -> None:
    assert find_passage(text, [Keyword(word)]).word == quoted


@pytest.mark.parametrize("typed", ["по\u00adвестка", "пoвeсткa", "пове\u0301стка"])
def test_a_section_is_named_in_any_spelling(typed: str) -> None:
    assert asks_for(typed, "повестка")


@given(st.lists(st.sampled_from(["отчёт", "1", " ", "\n", "İ", "ß", "²"]) | st.text(max_size=5)))
def test_any_text_can_be_quoted(parts: list[str]) -> None:
    find_passage("".join(parts), [Keyword("отчет"), Keyword("1")])
