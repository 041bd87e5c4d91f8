"""Upgrading 0.6.0 data undoes unsettled account recoveries; see fixtures/README.md."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from bot.config.settings import Settings
from storage.journal import canonical_json
from tests.support.legacy_data import unpack_data_folder, upgraded_world
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

ORGANISER, OWNER, CLAIMANT = 101, 504, 301
UNANSWERED_OWNER, UNANSWERED_CLAIMANT, DRAFT_AUTHOR = 505, 303, 304
OWNER_ID, CLAIMANT_ID = 10, 16

ADD_MAILBOX = """
    INSERT INTO identities (id, person_id, channel, address, verified_at)
    VALUES (100, 10, 'email', 'mailbox@example.org', 1);
    INSERT INTO sessions (token_sha256, identity_id, created_at, seen_at, expires_at)
    VALUES ('token', 100, 1, 1, 9000000000000000);
"""


@pytest.fixture
def legacy(tmp_path: Path) -> Settings:
    return unpack_data_folder(tmp_path)


def edit_database(settings: Settings, script: str) -> None:
    with closing(sqlite3.connect(settings.database_path)) as connection:
        connection.executescript(script)


def add_owner_journal_entry(settings: Settings, action: str) -> None:
    with closing(sqlite3.connect(settings.database_path)) as connection, connection:
        [(ref,)] = connection.execute("SELECT ref FROM people WHERE id = ?", (OWNER_ID,))
        entry = canonical_json({"act": action, "about": {"person": ref}})
        connection.execute(
            "INSERT INTO journal SELECT MAX(id) + 1, ?, '', '' FROM journal", [entry]
        )


async def addresses(world: World, person_id: int) -> set[object]:
    rows = await world.rows("SELECT person_id, address FROM identities")
    return {address for person, address in rows if person == person_id}


async def test_unsettled_recoveries_are_undone_with_notice(legacy: Settings) -> None:
    async with upgraded_world(legacy) as world:
        await world.settle()
        for owner in (OWNER, UNANSWERED_OWNER):
            assert str(world.messages(owner)).count("Перенос вашего участия") == 1
            assert "представитель" in await world.says(owner, "/menu")
        for claimant in (CLAIMANT, UNANSWERED_CLAIMANT):
            assert "Перенос участия на эту учётную запись отменён" in world.screen(claimant)
            assert "пока без организации" in await world.says(claimant, "/menu")
        assert str(world.messages(ORGANISER)).count(": перенос участия на другую") == 2
        assert await world.rows("PRAGMA foreign_key_check") == []


async def test_pending_work_of_recoveries_is_discarded(legacy: Settings) -> None:
    edit_database(
        legacy,
        "UPDATE deliveries SET state = 'ready', settled_at = NULL WHERE kind LIKE 'account %'",
    )
    async with upgraded_world(legacy) as world:
        states = await world.rows("SELECT state FROM deliveries WHERE kind LIKE 'account %'")
        assert set(states) == {("cancelled",)}
        assert await world.rows("SELECT id FROM due_work WHERE kind = 'account awake'") == []
        assert await world.rows("SELECT id FROM live_cards WHERE press LIKE '%eo:%'") == []
        await world.says(DRAFT_AUTHOR, "Демидова Анна")
        assert "Передать организаторам" in world.labels(DRAFT_AUTHOR)
        await world.presses(UNANSWERED_OWNER, "Да, это я")
        assert "Эта кнопка устарела" in world.alert(UNANSWERED_OWNER)


@pytest.mark.parametrize("action", ["door opened", "people joined"])
async def test_a_mailbox_added_during_a_recovery_is_removed(legacy: Settings, action: str) -> None:
    edit_database(legacy, ADD_MAILBOX)
    add_owner_journal_entry(legacy, action)
    async with upgraded_world(legacy) as world:
        assert await addresses(world, OWNER_ID) == {str(OWNER)}
        assert await world.rows("SELECT id FROM sessions") == []


async def test_the_owners_mailbox_stays_but_sessions_and_links_end(legacy: Settings) -> None:
    add_links = """
        INSERT INTO invitations (sha256, made_by, made_at, expires_at)
        SELECT 'after', 10, linked_at + 1, 9000000000000000 FROM account_claims WHERE id = 1
        UNION SELECT 'before', 10, 1, 9000000000000000;
    """
    edit_database(legacy, ADD_MAILBOX + add_links)
    async with upgraded_world(legacy) as world:
        assert await addresses(world, OWNER_ID) == {str(OWNER), "mailbox@example.org"}
        assert await world.rows("SELECT id FROM sessions") == []
        valid = "SELECT sha256 FROM invitations WHERE made_by = 10 AND revoked_at IS NULL"
        assert await world.rows(valid) == [("before",)]


async def test_a_recovery_by_email_is_undone(legacy: Settings) -> None:
    edit_database(
        legacy,
        "UPDATE account_claims SET channel = 'email' WHERE id = 1;"
        "UPDATE identities SET channel = 'email', address = 'new@example.org' WHERE person_id = 10",
    )
    async with upgraded_world(legacy) as world:
        assert await addresses(world, OWNER_ID) == {str(OWNER)}
        assert await addresses(world, CLAIMANT_ID) == {"new@example.org"}


async def test_the_claimant_inherits_no_role_given_to_the_old_account(legacy: Settings) -> None:
    edit_database(legacy, "INSERT INTO organisers (person_id, since) VALUES (16, 1)")
    async with upgraded_world(legacy) as world:
        assert await addresses(world, OWNER_ID) == {str(OWNER)}
        assert await addresses(world, CLAIMANT_ID) == set()


async def test_a_settled_recovery_stays_in_effect(legacy: Settings) -> None:
    edit_database(legacy, "UPDATE account_claims SET settled_at = linked_at WHERE id = 1")
    async with upgraded_world(legacy) as world:
        await world.settle()
        assert await addresses(world, OWNER_ID) == {str(CLAIMANT)}
        assert "Перенос" not in str(world.messages(CLAIMANT))
