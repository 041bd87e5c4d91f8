"""Which entries a text finds, in what order, and when it names a section."""

from __future__ import annotations

import pytest

from bot.plugins.search.models import Entry, Kind
from bot.plugins.search.rules import Results, asks_for, search

KIND_NAMES = dict.fromkeys(Kind, "") | {Kind.MINUTES: "протокол", Kind.DECISION: "решение"}
ENTRIES = (
    Entry(Kind.DECISION, 1, "Утвердить взносы", "Взнос вносится до марта", "2024-05-01", 7),
    Entry(Kind.DECISION, 2, "Отменить взнос", day="2025-02-01", number=8),
    Entry(Kind.MINUTES, 3, "Общее собрание", "Слушали об уставе", "2025-02-01", 8),
    Entry("organisation", 4, "Обь", "Делает импланты, 8 видов"),
    Entry("organisation", 5, "Имплант"),
)


def find(text: str) -> Results:
    return search(text, ENTRIES, KIND_NAMES)


@pytest.mark.parametrize(
    ("text", "ids"),
    [
        pytest.param("о взносах", [2, 1], id="any form, the latest first"),
        pytest.param("взнос в марте", [1, 2], id="more words first"),
        pytest.param("имплант", [5, 4], id="without dates, a title first"),
        pytest.param("решения", [2, 1], id="a kind by itself"),
        pytest.param("решение об уставе", [3], id="a kind alone is no match for more"),
        pytest.param("протокол № 8", [3], id="a citation hides other matches"),
        pytest.param("решения 2024", [1], id="a year"),
        pytest.param("бухгалтерия", [], id="nothing"),
        pytest.param("а где?", [], id="no keyword"),
    ],
)
def test_what_is_found(text: str, ids: list[int]) -> None:
    assert [hit.entry.id for hit in find(text).hits] == ids


def test_a_typo_is_corrected_only_in_a_short_text() -> None:
    short = find("утвредить")
    assert (short.corrections, [hit.entry.id for hit in short.hits]) == (["утвердить"], [1])
    assert find("утвредить бюджет лаборатории института").hits == []


@pytest.mark.parametrize(
    ("text", "is_asked"),
    [
        ("когда собрание?", True),
        ("собрание по бюджету", True),
        ("где?", True),
        ("бюджет", False),
        ("собрание акционеров", False),
    ],
)
def test_a_section_must_be_named_and_cover_every_keyword(text: str, is_asked: bool) -> None:
    assert asks_for(text, "собрание когда где", details="Бюджет на год") is is_asked
