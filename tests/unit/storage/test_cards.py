"""Storage of cards, the messages that are redrawn when their record changes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.framework.records.models import Subject
from storage.cards import ChatCard, NewCard
from storage.message_retention import BODY_RETENTION
from tests.support.database import MICROSECOND, NOW, DatabaseHarness

ANNA, BORIS = 1, 2
CARD = NewCard(person_id=ANNA, message_id=7, subject_type="poll", subject_id=1, page="p:1")


@pytest.fixture(autouse=True)
async def people(db: DatabaseHarness) -> None:
    await db.add_people(2)


async def save(db: DatabaseHarness, **fields: object) -> None:
    await db.run(lambda s: s.cards.save(replace(CARD, **fields), NOW))


async def mark(db: DatabaseHarness, *, keeps_marks: bool = False) -> None:
    poll = Subject("poll", 1)
    await db.run(lambda s: s.cards.mark_stale(poll, NOW, only_pages=False, keeps_marks=keeps_marks))


async def list_cards(db: DatabaseHarness) -> list[ChatCard]:
    return await db.run(lambda s: s.cards.list_to_draw(NOW, limit=10))


async def test_only_the_last_copy_of_a_page_is_watched(db: DatabaseHarness):
    await save(db, is_watched=True)
    await save(db, is_watched=True, message_id=8)
    await save(db, is_watched=True, person_id=BORIS)
    assert [(card.person_id, card.message_id) for card in await list_cards(db)] == [
        (ANNA, 8),
        (BORIS, 7),
    ]


async def test_a_change_during_a_redrawing_leads_to_one_more(db: DatabaseHarness):
    await save(db)
    await save(db, message_id=8, subject_id=2)
    await mark(db)
    [old] = await list_cards(db)
    await mark(db)
    assert not await db.run(lambda s: s.cards.is_unchanged(old))
    await db.run(lambda s: s.cards.save_drawing(replace(old, due_at=None)))
    await db.run(lambda s: s.cards.delete(old))
    [card] = await list_cards(db)
    await db.run(lambda s: s.cards.save_drawing(replace(card, due_at=None)))
    assert await list_cards(db) == []


async def test_removing_buttons_invalidates_the_previous_card_state(db: DatabaseHarness):
    await save(db, is_watched=True)
    [before] = await list_cards(db)
    await db.run(lambda s: s.cards.mark_buttons_removed(ANNA))
    assert not await db.run(lambda s: s.cards.is_unchanged(before))
    [card] = await list_cards(db)
    assert card.has_lost_buttons


async def test_secret_marks_stay_while_the_vote_can_be_cast(db: DatabaseHarness):
    await save(db, has_marks=True)
    await mark(db, keeps_marks=True)
    assert await list_cards(db) == []
    await mark(db)
    assert await list_cards(db)


async def test_stale_cards_wait_for_a_due_message(db: DatabaseHarness):
    await save(db)
    await mark(db)
    await db.run(lambda s: s.outbox.enqueue(BORIS, kind="notice", key="", body="{}", now=NOW))
    assert await list_cards(db) == []


async def test_erasure_and_age_delete_cards(db: DatabaseHarness):
    await save(db)
    await save(db, person_id=BORIS)
    await db.run(lambda s: s.privacy.erase(ANNA, NOW))
    await db.run(lambda s: s.cards.delete_expired(NOW + BODY_RETENTION))
    assert db.rows("SELECT person_id FROM cards") == [(BORIS,)]
    await db.run(lambda s: s.cards.delete_expired(NOW + BODY_RETENTION + MICROSECOND))
    assert db.rows("SELECT person_id FROM cards") == []
