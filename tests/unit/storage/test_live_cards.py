"""Storage of live cards, the messages that are edited when their data changes."""

from __future__ import annotations

from storage.live_cards import LiveCard
from storage.message_retention import DORMANT_CARD_TTL
from tests.support.database import MICROSECOND, NOW, DatabaseHarness

ANNA, BORIS = 1, 2
CARD, OTHER_CARD = "no:1", "ul:1:0"


async def open_card(
    db: DatabaseHarness, person: int = ANNA, message: int = 7, press: str = CARD
) -> LiveCard:
    await db.run(lambda s: s.live_cards.add(person, message, press, digest="a", now=NOW))
    return (await list_cards(db))[-1]


async def list_cards(db: DatabaseHarness) -> list[LiveCard]:
    return await db.run(lambda s: s.live_cards.list_to_refresh(limit=10))


async def test_one_card_per_message_and_one_message_per_card(db: DatabaseHarness):
    await db.add_people(2)
    await open_card(db)
    await open_card(db, press=OTHER_CARD)
    await open_card(db, message=8, press=OTHER_CARD)
    await open_card(db, BORIS)
    cards = [(card.message_id, card.callback_data) for card in await list_cards(db)]
    assert cards == [(8, OTHER_CARD), (7, CARD)]


async def test_stale_reference_cannot_update_or_close_a_reopened_card(db: DatabaseHarness):
    await db.add_people(1)
    old = await open_card(db)
    assert await db.run(lambda s: s.live_cards.is_unchanged(old))
    await db.run(lambda s: s.live_cards.add(ANNA, 7, CARD, digest="b", now=NOW + MICROSECOND))
    assert not await db.run(lambda s: s.live_cards.is_unchanged(old))
    await db.run(lambda s: s.live_cards.update_digest(old, "c"))
    await db.run(lambda s: s.live_cards.delete(old))
    [card] = await list_cards(db)
    assert card.digest == "b"
    await db.run(lambda s: s.live_cards.delete_by_message(ANNA, 7))
    assert await list_cards(db) == []


async def test_removing_buttons_invalidates_the_previous_card_state(db: DatabaseHarness):
    await db.add_people(1)
    before = await open_card(db)
    await db.run(lambda s: s.live_cards.mark_buttons_removed(ANNA))
    assert not await db.run(lambda s: s.live_cards.is_unchanged(before))
    [card] = await list_cards(db)
    assert card.has_lost_buttons


async def test_erasure_deletes_the_persons_cards(db: DatabaseHarness):
    await db.add_people(2)
    await open_card(db)
    await open_card(db, BORIS)
    await db.run(lambda s: s.privacy.erase(ANNA, NOW))
    assert await db.run(lambda s: s.live_cards.list_to_refresh(limit=10)) != []
    assert db.rows("SELECT person_id FROM live_cards") == [(BORIS,)]


async def test_dormant_card_is_listed_only_after_it_is_woken(db: DatabaseHarness):
    await db.add_people(2)
    await db.run(lambda s: s.live_cards.add_dormant(ANNA, 7, CARD, NOW))
    await db.run(lambda s: s.live_cards.add_dormant(BORIS, 7, OTHER_CARD, NOW))
    assert await list_cards(db) == []

    await db.run(lambda s: s.live_cards.mark_stale(CARD, NOW + MICROSECOND))
    [card] = await list_cards(db)
    assert (card.callback_data, card.is_dormant) == (CARD, True)
    await db.run(lambda s: s.live_cards.update_digest(card, "b"))
    assert await list_cards(db) == []

    await db.run(lambda s: s.live_cards.delete_expired(NOW + DORMANT_CARD_TTL + MICROSECOND))
    assert db.rows("SELECT callback_data FROM live_cards") == [(CARD,)]
