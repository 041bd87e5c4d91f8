"""The words of cards follow the cards, whoever changes them."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.people.directory.rules import Search, SearchField
from tests.support.database import NOW, OTHER_INN, TECHNOPARK, Cabinet


async def found(cabinet: Cabinet, words: str, **among: object) -> list[int]:
    search = replace(Search(0, words, "", SearchField.ANY, 0, NOW), **among)
    matches = await cabinet.do(lambda s: s.directory.search(search))
    return [] if matches.is_partial else [match.organisation_id for match in matches.found]


async def test_what_is_changed_past_the_product_is_found_by_its_new_words(
    cabinet: Cabinet,
) -> None:
    await cabinet.enter_organisation()
    assert await found(cabinet, "резиденты") == [1]
    cabinet.alter("UPDATE organisations SET needs = 'Хирургические лазеры'")
    assert await found(cabinet, "резиденты") == []
    assert await found(cabinet, "хирургический лазер") == [1]
    assert cabinet.rows("SELECT COUNT(*) FROM slips WHERE stem = 'резидент'") == [(0,)]
    assert cabinet.rows("SELECT * FROM changed_cards") == []


async def test_a_name_comes_before_what_is_done_offered_and_needed(cabinet: Cabinet) -> None:
    texts = ("needs", "offers", "specialisation", "short_name")
    for place, text in enumerate(texts):
        card = replace(TECHNOPARK, inn=f"{place:010}", **{text: "Лазер"})
        await cabinet.do(lambda s, card=card: s.organisations.add(card, votes=True))
    assert await found(cabinet, "лазеры") == [4, 3, 2, 1]
    assert await found(cabinet, "лазеры", part=SearchField.OFFERS) == [2]


async def test_a_search_among_one_cluster_role(cabinet: Cabinet) -> None:
    await cabinet.enter_organisation()
    science = replace(TECHNOPARK, inn=OTHER_INN, cluster_role="science")
    await cabinet.do(lambda s: s.organisations.add(science, votes=True))
    assert await found(cabinet, "технопарк") == [1, 2]
    assert await found(cabinet, "технопарк", cluster_role="science") == [2]


@pytest.mark.parametrize("words", ["", "и", "—", "%", "' OR x = x --", "ооо", "\U0010ffff"])
async def test_what_names_nobody_finds_nobody(cabinet: Cabinet, words: str) -> None:
    await cabinet.enter_organisation()
    assert await found(cabinet, words) == []
