"""The journal is append-only, and its hash chain reveals tampering."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from hashlib import sha256

import pytest

from storage.journal import GENESIS_HASH, JournalVerification, canonical_json, chain_hash
from storage.store import Store
from tests.support import engines
from tests.support.database import MINUTE, NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

ENTRY_COUNT = 40


async def append_entries(db: DatabaseHarness, count: int = ENTRY_COUNT) -> list[str]:
    """Append `count` entries and return their hashes."""

    def operation(store: Store) -> list[str]:
        return [
            store.journal.append(
                "application accepted",
                actor_ref=f"ref-{n % 3}",
                details={"application": n, "organisation": f"Ёж-{n}"},
                now=NOW + n * MINUTE,
            )
            for n in range(count)
        ]

    return await db.run(operation)


async def verify(db: DatabaseHarness) -> JournalVerification:
    return await db.run(lambda store: store.journal.verify())


async def test_empty_journal_is_valid(db: DatabaseHarness):
    assert await verify(db) == JournalVerification(0, GENESIS_HASH, None)


async def test_unmodified_journal_is_valid(db: DatabaseHarness):
    hashes = await append_entries(db)

    assert await verify(db) == JournalVerification(ENTRY_COUNT, hashes[-1], None)
    assert len(set(hashes)) == ENTRY_COUNT


async def test_journal_of_several_pages_is_valid(db: DatabaseHarness):
    hashes = await append_entries(db, 1001)

    assert await verify(db) == JournalVerification(1001, hashes[-1], None)


async def test_chain_can_be_verified_with_plain_sha256(db: DatabaseHarness):
    await append_entries(db, 3)
    expected_hash = "0" * 64
    for entry, previous_hash, entry_hash in db.rows(
        "SELECT entry, previous_hash, hash FROM journal"
    ):
        assert previous_hash == expected_hash
        expected_hash = sha256((previous_hash + entry).encode()).hexdigest()
        assert entry_hash == expected_hash


async def test_entry_is_canonical_json_with_actor_action_and_time(db: DatabaseHarness):
    await append_entries(db, 1)

    ((entry,),) = db.rows("SELECT entry FROM journal")
    assert entry == (
        '{"action":"application accepted","actor":"ref-0","at":"2026-11-25T03:00:00+00:00",'
        '"details":{"application":0,"organisation":"Ёж-0"},"number":1}'
    )
    assert entry == canonical_json(json.loads(entry))


async def test_rollback_leaves_no_gap(db: DatabaseHarness):
    def operation(store: Store) -> None:
        store.journal.append("tried", actor_ref="console", details={}, now=NOW)
        raise LookupError

    await append_entries(db, 2)
    with pytest.raises(LookupError):
        await db.run(operation)
    await append_entries(db, 1)

    verification = await verify(db)
    assert (verification.valid_entries, verification.first_broken) == (3, None)


@pytest.mark.parametrize(
    "statement",
    [
        "UPDATE journal SET entry = '{}' WHERE id = 2",
        "UPDATE journal SET hash = hash",
        "UPDATE journal SET id = id + 100",
        pytest.param("UPDATE OR IGNORE journal SET entry = ''", marks=pytest.mark.sqlite_only),
        "DELETE FROM journal WHERE id = 3",
        "DELETE FROM journal",
        pytest.param(
            "REPLACE INTO journal VALUES (2, '{}', '', 'x', 1)", marks=pytest.mark.sqlite_only
        ),
        pytest.param(
            "REPLACE INTO journal SELECT 4, '{}', '', hash, 1 FROM journal WHERE id = 1",
            marks=pytest.mark.sqlite_only,
        ),
        "INSERT INTO journal VALUES (2, '', '', 'x', 1) ON CONFLICT (id) DO UPDATE SET id = 9",
        "INSERT INTO journal VALUES (5, '{}', '', 'x', 1)",
        "INSERT INTO journal VALUES (0, '{}', '', 'x', 1)",
        "INSERT INTO journal (entry, previous_hash, hash) VALUES ('{}', '', 'x')",
    ],
)
async def test_triggers_reject_changes_to_the_journal(db: DatabaseHarness, statement: str):
    await append_entries(db, 3)
    before = db.rows("SELECT * FROM journal")

    with pytest.raises(INTEGRITY_ERRORS, match="append-only"):
        db.execute(statement)
    assert db.rows("SELECT * FROM journal") == before


Row = tuple[int, str, str, str]


def change_one_character(rows: list[Row], rng: random.Random) -> int:
    index = rng.randrange(len(rows))
    number, entry, previous_hash, entry_hash = rows[index]
    offset = rng.randrange(len(entry))
    rows[index] = (
        number,
        entry[:offset] + chr(ord(entry[offset]) ^ 1) + entry[offset + 1 :],
        previous_hash,
        entry_hash,
    )
    return index


def rewrite_and_rehash_entry(rows: list[Row], rng: random.Random) -> int:
    """Forge an entry with a valid hash, so that the chain breaks at the next one."""
    index = rng.randrange(len(rows) - 1)
    number, entry, previous_hash, _ = rows[index]
    forged = entry.replace("accepted", "refused")
    rows[index] = (number, forged, previous_hash, chain_hash(previous_hash, forged))
    return index + 1


def delete_entry(rows: list[Row], rng: random.Random) -> int:
    index = rng.randrange(len(rows) - 1)
    del rows[index]
    return index


def delete_entry_and_renumber(rows: list[Row], rng: random.Random) -> int:
    index = delete_entry(rows, rng)
    rows[index:] = [(number - 1, *rest) for number, *rest in rows[index:]]
    return index


def insert_forged_entry(rows: list[Row], rng: random.Random) -> int:
    index = rng.randrange(1, len(rows))
    entry = canonical_json(
        {"number": index + 1, "at": "", "action": "forged", "actor": "x", "details": {}}
    )
    previous_hash = rows[index - 1][3]
    rows[index:] = [
        (index + 1, entry, previous_hash, chain_hash(previous_hash, entry)),
        *((number + 1, *rest) for number, *rest in rows[index:]),
    ]
    return index + 1


def swap_entries(rows: list[Row], rng: random.Random) -> int:
    first, second = sorted(rng.sample(range(len(rows)), 2))
    first_row, second_row = rows[first], rows[second]
    rows[first], rows[second] = (first_row[0], *second_row[1:]), (second_row[0], *first_row[1:])
    return first


@pytest.mark.parametrize(
    "tamper",
    [
        change_one_character,
        rewrite_and_rehash_entry,
        delete_entry,
        delete_entry_and_renumber,
        insert_forged_entry,
        swap_entries,
    ],
)
async def test_tampering_is_detected_at_the_first_broken_entry(
    db: DatabaseHarness, tamper: Callable[[list[Row], random.Random], int]
):
    """Each `tamper` function edits the rows and returns the first broken row's index."""
    await append_entries(db)
    original_rows: list[Row] = db.rows("SELECT id, entry, previous_hash, hash FROM journal")
    rng = random.Random(f"{tamper.__name__} 2026-11-25")
    for _ in range(50):
        rows = list(original_rows)
        index = tamper(rows, rng)
        replace_journal_rows(db, rows)
        assert (await verify(db)).first_broken == index + 1

    replace_journal_rows(db, original_rows)
    assert (await verify(db)).first_broken is None


def replace_journal_rows(db: DatabaseHarness, rows: list[Row]) -> None:
    values = ", ".join(map(quote_row, rows))
    columns = "id, entry, previous_hash, hash"
    engines.current.tamper(
        db.path, f"DELETE FROM journal; INSERT INTO journal ({columns}) VALUES {values}"
    )


def quote_row(row: Row) -> str:
    texts = (str(value).replace("'", "''") for value in row)
    return "('" + "', '".join(texts) + "')"


async def test_truncation_changes_the_entry_count_and_last_hash(db: DatabaseHarness):
    """A truncated chain is valid; detecting it needs the last hash saved elsewhere."""
    hashes = await append_entries(db)
    engines.current.tamper(db.path, f"DELETE FROM journal WHERE id > {ENTRY_COUNT - 3}")

    assert await verify(db) == JournalVerification(ENTRY_COUNT - 3, hashes[-4], None)


async def test_hiding_an_entry_from_its_ballot_is_detected(db: DatabaseHarness):
    details = {"ballot": 1, "meeting": 2}
    await db.run(lambda s: s.journal.append("vote", actor_ref="ref", details=details, now=NOW))
    assert (await db.run(lambda s: s.journal.verify())).first_broken is None

    engines.current.tamper(db.path, "UPDATE journal SET ballot_id = NULL")

    assert (await db.run(lambda s: s.journal.verify())).first_broken == 1
