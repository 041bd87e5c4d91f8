"""Directory search and its index."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.people.directory.rules import Search, SearchField
from tests.support.database import NOW, OTHER_INN, TECHNOPARK, DatabaseHarness


async def search_ids(db: DatabaseHarness, query: str, **filters: object) -> list[int]:
    """Return the ids of matching organisations, ignoring approximate matches."""
    search = replace(Search(0, query, "", SearchField.ANY, 0, NOW), **filters)
    results = await db.run(lambda s: s.directory.search(search))
    return [] if results.is_partial else [match.organisation_id for match in results.matches]


async def test_index_follows_direct_sql_updates(
    db: DatabaseHarness,
) -> None:
    await db.add_organisation()
    assert await search_ids(db, "резиденты") == [1]
    db.execute("UPDATE organisations SET needs = 'Хирургические лазеры'")
    assert await search_ids(db, "резиденты") == []
    assert await search_ids(db, "хирургический лазер") == [1]
    assert db.rows("SELECT COUNT(*) FROM slips WHERE stem = 'резидент'") == [(0,)]
    assert db.rows("SELECT * FROM changed_cards") == []


async def test_ranking_is_name_then_specialisation_offers_and_needs(
    db: DatabaseHarness,
) -> None:
    fields = ("needs", "offers", "specialisation", "short_name")
    for index, field in enumerate(fields):
        card = replace(TECHNOPARK, inn=f"{index:010}", **{field: "Лазер"})
        await db.run(lambda s, card=card: s.organisations.add(card, votes=True))
    assert await search_ids(db, "лазеры") == [4, 3, 2, 1]
    assert await search_ids(db, "лазеры", part=SearchField.OFFERS) == [2]


async def test_search_filters_by_cluster_role(db: DatabaseHarness) -> None:
    await db.add_organisation()
    science = replace(TECHNOPARK, inn=OTHER_INN, cluster_role="science")
    await db.run(lambda s: s.organisations.add(science, votes=True))
    assert await search_ids(db, "технопарк") == [1, 2]
    assert await search_ids(db, "технопарк", cluster_role="science") == [2]


@pytest.mark.parametrize("query", ["", "и", "—", "%", "' OR x = x --", "ооо", "\U0010ffff"])
async def test_query_without_searchable_words_finds_nothing(
    db: DatabaseHarness, query: str
) -> None:
    await db.add_organisation()
    assert await search_ids(db, query) == []
