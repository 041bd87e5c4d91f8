"""Directory search and its index."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.people.directory.rules import Search, SearchField
from bot.people.organisations.rules import Authority, Basis
from storage.store import Store
from tests.support.database import NOW, OTHER_INN, TECHNOPARK, DatabaseHarness


async def search_ids(db: DatabaseHarness, query: str, **filters: object) -> list[int]:
    """Return the ids of matching organisations, ignoring approximate matches."""
    search = Search(query, **filters)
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
    assert await search_ids(db, "лазеры", part=SearchField.OFFERS) == [2, 3]


async def test_namesakes_keep_their_order_after_a_change(db: DatabaseHarness) -> None:
    await db.add_organisation()
    await db.add_organisation(OTHER_INN)
    db.execute("UPDATE organisations SET ogrn = NULL WHERE id = 1")
    assert await db.run(lambda s: s.directory.list_ids()) == [1, 2]
    assert await search_ids(db, "резиденты") == [1, 2]


async def test_list_filters_by_cluster_role(db: DatabaseHarness) -> None:
    await db.add_organisation()
    science = replace(TECHNOPARK, inn=OTHER_INN, cluster_role="science")
    await db.run(lambda s: s.organisations.add(science, votes=True))
    assert await db.run(lambda s: sorted(s.directory.list_ids())) == [1, 2]
    assert await db.run(lambda s: s.directory.list_ids("science")) == [2]


@pytest.mark.parametrize("query", ["", "и", "—", "%", "' OR x = x --", "ооо", "\U0010ffff"])
async def test_query_without_searchable_words_finds_nothing(
    db: DatabaseHarness, query: str
) -> None:
    await db.add_organisation()
    assert await search_ids(db, query) == []


async def test_best_match_is_found_among_hundreds(db: DatabaseHarness) -> None:
    offers = [*["Лазер"] * 110, *["Скальпель"] * 110, "Лазерный скальпельный блок"]
    cards = [replace(TECHNOPARK, inn=f"{n:010}", offers=text) for n, text in enumerate(offers)]
    cards.append(replace(TECHNOPARK, short_name="Лазертех"))
    await db.run(lambda s: [s.organisations.add(card, votes=True) for card in cards])
    await db.run(lambda s: s.directory.reindex_changed(limit=len(cards)))
    assert await search_ids(db, "лазер скальпель") == [221]
    assert (await search_ids(db, "лазер"))[0] == 222


@pytest.mark.parametrize(
    "change",
    [
        "UPDATE representatives SET ended_at = 1, is_voting = 0",
        "UPDATE people SET name = 'Анна'",
        "UPDATE people SET name = NULL, erased_at = 1",
    ],
)
@pytest.mark.parametrize("basis", [Basis.HEAD, Basis.CONTACT])
async def test_a_name_is_indexed_only_while_it_is_on_the_card(
    db: DatabaseHarness, basis: Basis, change: str
) -> None:
    def add_person(store: Store) -> None:
        person = store.people.add(ref="anna", name="Анна Шмидт", language="ru", now=NOW)
        store.organisations.add_representative(
            1,
            person.id,
            position="Директор",
            phone=None,
            email=None,
            authority=Authority(basis),
            now=NOW,
        )

    await db.add_organisation()
    assert await search_ids(db, "Шмидт") == []
    await db.run(add_person)
    assert await search_ids(db, "Шмидт") == ([1] if basis is Basis.HEAD else [])
    stems = "SELECT stem FROM card_words UNION SELECT stem FROM slips"
    assert ("шмидт",) in db.rows(stems)
    db.execute(change)
    assert ("шмидт",) not in db.rows(stems)
    assert await search_ids(db, "Шмидт") == []
