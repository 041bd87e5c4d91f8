"""Transactions: isolation, rollback, savepoints, locking and cancellation."""

from __future__ import annotations

import asyncio
import random
import sqlite3
import threading
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from unittest.mock import Mock

import pytest

from bot.runtime.workers.cleanup import CleanupWorker
from storage.database import DatabaseUnavailableError, ReadOnlyError
from storage.sqlite import open_database
from storage.store import Store
from tests.support.database import NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

BOT_ID = 42


def append_entry(store: Store, number: int = 0) -> str:
    """Append a journal entry, which reads the last entry before it writes."""
    return store.journal.append("tried", actor_ref="console", details={"try": number}, now=NOW)


def write_pair(store: Store, number: int) -> None:
    """Write a handled update and a journal entry with the same number."""
    store.handled_updates.mark_handled(BOT_ID, number, NOW)
    append_entry(store, number)


async def count_verified_entries(db: DatabaseHarness) -> int:
    verification = await db.database.read(lambda store: store.journal.verify())
    assert verification.first_broken is None
    return verification.valid_entries


def incomplete_pairs(db: DatabaseHarness) -> list[tuple[int]]:
    """Return the numbers for which only one row of `write_pair` was saved."""
    return db.rows(
        """
        SELECT n FROM (
            SELECT update_id AS n FROM handled_updates
            UNION ALL SELECT CAST(entry ->> 'details' ->> 'try' AS BIGINT) FROM journal
        ) AS halves GROUP BY n HAVING count(*) <> 2
        """
    )


async def test_concurrent_transactions_lose_no_writes(db: DatabaseHarness):
    await asyncio.gather(*(db.run(lambda store, n=n: append_entry(store, n)) for n in range(60)))

    assert await count_verified_entries(db) == 60


@pytest.mark.sqlite_only
async def test_two_connections_to_one_file_lose_no_writes(db: DatabaseHarness):
    console = await open_database(db.path)
    databases = (db.database, console)
    await asyncio.gather(
        *(database.transaction(append_entry) for database in databases for _ in range(30))
    )
    await console.close()

    assert await count_verified_entries(db) == 60


async def test_transactions_run_in_submission_order(db: DatabaseHarness):
    await asyncio.gather(*(db.run(lambda store, n=n: append_entry(store, n)) for n in range(10)))

    tries = db.rows("SELECT CAST(entry ->> 'details' ->> 'try' AS BIGINT) FROM journal ORDER BY id")
    assert [number for (number,) in tries] == list(range(10))


@pytest.mark.sqlite_only
async def test_external_write_lock_makes_the_database_unavailable_until_released(
    db: DatabaseHarness,
):
    await db.database._writer._driver.execute_fetchall("PRAGMA busy_timeout = 20")
    with db.connect() as other:
        other.execute("BEGIN IMMEDIATE")
        with pytest.raises(DatabaseUnavailableError, match="locked"):
            await db.run(append_entry)
        assert await count_verified_entries(db) == 0
        other.execute("ROLLBACK")

    await db.run(append_entry)
    assert await count_verified_entries(db) == 1


@pytest.mark.sqlite_only
async def test_transaction_waits_for_a_short_external_write_lock(db: DatabaseHarness):
    with db.connect() as other:
        other.execute("BEGIN IMMEDIATE")
        waiting = asyncio.ensure_future(db.run(append_entry))
        done, _ = await asyncio.wait([waiting], timeout=0.02)
        assert not done
        other.execute("COMMIT")
        await waiting

    assert await count_verified_entries(db) == 1


@pytest.mark.sqlite_only
async def test_full_disk_makes_the_database_unavailable_and_rolls_back(db: DatabaseHarness):
    await db.run(append_entry)
    pages = db.rows("PRAGMA page_count")[0][0]
    await db.database._writer._driver.execute_fetchall(f"PRAGMA max_page_count = {pages}")

    def fill(store: Store) -> None:
        store.handled_updates.mark_handled(BOT_ID, 1, NOW)
        store.handled_updates.mark_handled(BOT_ID, 2, NOW, error_code="x" * 1_000_000)

    with pytest.raises(DatabaseUnavailableError, match="full"):
        await db.run(fill)

    await db.database._writer._driver.execute_fetchall(f"PRAGMA max_page_count = {2 * pages}")
    assert db.rows("SELECT * FROM handled_updates") == []
    await db.run(append_entry)
    assert await count_verified_entries(db) == 2


async def test_exception_rolls_back_the_transaction(db: DatabaseHarness):
    def operation(store: Store) -> None:
        write_pair(store, 1)
        raise LookupError("no such thing")

    with pytest.raises(LookupError, match="no such thing"):
        await db.run(operation)

    assert db.rows("SELECT * FROM handled_updates") == []
    assert await count_verified_entries(db) == 0


async def test_constraint_violation_propagates_and_rolls_back(db: DatabaseHarness):
    def operation(store: Store) -> None:
        write_pair(store, 1)
        store.organisers.add(person_id=404, now=NOW)

    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)foreign key"):
        await db.run(operation)

    assert db.rows("SELECT * FROM handled_updates") == []
    await db.run(append_entry)
    assert await count_verified_entries(db) == 1


def fail_in_savepoint(store: Store, number: int) -> None:
    with store.savepoint():
        write_pair(store, number)
        raise LookupError


async def test_savepoint_rolls_back_only_its_own_writes(db: DatabaseHarness):
    def operation(store: Store) -> None:
        write_pair(store, 1)
        with pytest.raises(LookupError):
            fail_in_savepoint(store, 2)
        with store.savepoint():
            write_pair(store, 3)

    await db.run(operation)

    assert db.rows("SELECT update_id FROM handled_updates ORDER BY 1") == [(1,), (3,)]
    assert await count_verified_entries(db) == 2


async def test_inner_savepoint_rollback_preserves_the_outer_one(db: DatabaseHarness):
    def operation(store: Store) -> None:
        with store.savepoint():
            write_pair(store, 1)
            with pytest.raises(LookupError):
                fail_in_savepoint(store, 2)
            write_pair(store, 3)

    await db.run(operation)

    assert db.rows("SELECT update_id FROM handled_updates ORDER BY 1") == [(1,), (3,)]


async def test_error_leaving_nested_savepoints_rolls_back_both(db: DatabaseHarness):
    def nested_savepoints(store: Store) -> None:
        with store.savepoint():
            write_pair(store, 2)
            with store.savepoint():
                write_pair(store, 3)
                store.organisers.add(person_id=404, now=NOW)

    def operation(store: Store) -> None:
        write_pair(store, 1)
        with pytest.raises(INTEGRITY_ERRORS):
            nested_savepoints(store)

    await db.run(operation)

    assert db.rows("SELECT update_id FROM handled_updates") == [(1,)]
    assert incomplete_pairs(db) == []


async def test_transaction_rollback_includes_released_savepoints(db: DatabaseHarness):
    def operation(store: Store) -> None:
        with store.savepoint():
            write_pair(store, 1)
        raise LookupError

    with pytest.raises(LookupError):
        await db.run(operation)

    assert await count_verified_entries(db) == 0


async def test_reader_sees_only_committed_data_and_cannot_write(db: DatabaseHarness):
    def operation(store: Store) -> None:
        append_entry(store)
        assert db.rows("SELECT * FROM journal") == []

    await db.run(operation)

    assert await count_verified_entries(db) == 1
    with pytest.raises(ReadOnlyError):
        await db.database.read(append_entry)


async def yield_to_event_loop(iterations: int) -> None:
    for _ in range(iterations):
        await asyncio.sleep(0)


async def measure_transaction_iterations(db: DatabaseHarness) -> int:
    """Write one pair and return how many event loop iterations it took."""
    task, iterations = asyncio.ensure_future(db.run(lambda store: write_pair(store, 1000))), 0
    while not task.done():
        await asyncio.sleep(0)
        iterations += 1
    return iterations


async def test_transaction_commits_whenever_its_caller_is_cancelled(
    db: DatabaseHarness,
):
    rng, iterations = random.Random(20261125), await measure_transaction_iterations(db)
    for number in range(100):
        caller = asyncio.create_task(db.run(lambda store, n=number: write_pair(store, n)))
        await yield_to_event_loop(1 + rng.randrange(2 * iterations))
        caller.cancel()
        await asyncio.wait([caller])

    assert await count_verified_entries(db) == 101
    assert incomplete_pairs(db) == []


async def test_cancelled_caller_waits_for_its_transaction(db: DatabaseHarness):
    callers = [asyncio.create_task(db.run(lambda s, n=n: write_pair(s, n))) for n in range(5)]
    await yield_to_event_loop(3)
    for caller in callers:
        caller.cancel()
    await asyncio.wait(callers)

    assert all(caller.cancelled() for caller in callers)
    assert await count_verified_entries(db) == 5


async def test_transactions_stay_atomic_when_all_tasks_are_cancelled(
    db: DatabaseHarness,
):
    """Event loop shutdown cancels every task in this way."""
    rng, iterations = random.Random(20261126), await measure_transaction_iterations(db)
    for number in range(100):
        before = asyncio.all_tasks()
        caller = asyncio.create_task(db.run(lambda store, n=number: write_pair(store, n)))
        await yield_to_event_loop(1 + rng.randrange(2 * iterations))
        for task in asyncio.all_tasks() - before:
            task.cancel()
        await asyncio.wait([caller])

    await db.run(lambda store: write_pair(store, 100))  # waits for earlier writes
    assert incomplete_pairs(db) == []
    entry_count = await count_verified_entries(db)
    await db.run(lambda store: write_pair(store, 101))
    assert await count_verified_entries(db) == entry_count + 1


async def test_close_waits_for_the_running_transaction(db: DatabaseHarness):
    running = asyncio.create_task(db.run(lambda store: write_pair(store, 1)))
    await yield_to_event_loop(2)
    await db.database.close()
    await running

    assert db.rows("SELECT id FROM journal") == [(1,)]


async def test_async_transaction_function_is_rejected(db: DatabaseHarness):
    async def operation(store: Store) -> None:
        write_pair(store, 1)
        await asyncio.sleep(0)

    with pytest.raises(RuntimeError, match="plain function"):
        await db.run(operation)

    await db.run(append_entry)
    assert await count_verified_entries(db) == 1


@pytest.mark.sqlite_only
async def test_durability_and_security_pragmas_are_set(db: DatabaseHarness):
    """Commits must survive a power cut, and deleted data must be overwritten."""
    writer = db.database._writer._driver
    names = ["journal_mode", "synchronous", "foreign_keys", "secure_delete", "trusted_schema"]
    pragmas = [await writer.execute_fetchall(f"PRAGMA {name}") for name in names]
    assert [value for [[value]] in pragmas] == ["wal", 2, 1, 1, 0]


IS_SAFE_BY_SQLITE_VERSION = {
    (3, 40, 1): False,
    (3, 44, 5): False,
    (3, 44, 6): True,
    (3, 45, 9): False,
    (3, 50, 7): True,
    (3, 51, 2): False,
    (3, 51, 3): True,
    (3, 52, 0): True,
}


@pytest.mark.parametrize(("version", "is_safe"), IS_SAFE_BY_SQLITE_VERSION.items())
@pytest.mark.sqlite_only
async def test_second_connection_checkpoints_a_large_transaction_only_where_that_is_safe(
    db: DatabaseHarness, monkeypatch, version, is_safe
):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", version)
    connect = Mock(wraps=sqlite3.connect)
    monkeypatch.setattr(sqlite3, "connect", connect)

    def write_many(store: Store) -> None:
        for number in range(1000):
            append_entry(store, number)

    size_before = db.path.stat().st_size
    await db.run(write_many)
    await db.database._wait_for_background_checkpoint()

    assert db.path.stat().st_size > size_before
    assert connect.called is is_safe
    assert await count_verified_entries(db) == 1000


@pytest.mark.sqlite_only
async def test_log_can_be_emptied_straight_after_a_large_transaction(
    db: DatabaseHarness, monkeypatch
):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 51, 3))
    await db.run(lambda store: [append_entry(store, number) for number in range(1000)])

    assert await db.database.truncate_wal()


@asynccontextmanager
async def running_read(db: DatabaseHarness) -> AsyncIterator[list[int]]:
    """Keep a read running. It counts the journal's entries before the block and after it."""
    has_begun = threading.Event()
    may_end = threading.Event()
    counts: list[int] = []

    def count_twice(store: Store) -> None:
        counts.append(store.journal.verify().valid_entries)
        has_begun.set()
        may_end.wait(HANG_TIMEOUT_SECONDS)
        counts.append(store.journal.verify().valid_entries)

    read = asyncio.create_task(db.database.read(count_twice))
    await asyncio.to_thread(has_begun.wait, HANG_TIMEOUT_SECONDS)
    try:
        yield counts
    finally:
        may_end.set()
        await read


async def test_a_read_does_not_see_what_is_committed_meanwhile(db: DatabaseHarness):
    async with running_read(db) as counts:
        await db.run(append_entry)

    assert counts == [0, 0]
    assert await count_verified_entries(db) == 1


@pytest.mark.sqlite_only
async def test_log_is_emptied_as_soon_as_a_short_read_ends(db: DatabaseHarness, monkeypatch):
    monkeypatch.setattr("storage.sqlite._SHORT_READ_SECONDS", HANG_TIMEOUT_SECONDS)
    async with running_read(db):
        await db.run(append_entry)
        truncation = asyncio.create_task(db.database.truncate_wal())
        await asyncio.wait([truncation], timeout=0.1)  # its chance to give up

    assert await truncation


@pytest.mark.sqlite_only
async def test_log_is_emptied_after_a_read_that_outlasts_the_wait(db: DatabaseHarness):
    cleanup = CleanupWorker(db.database, now=lambda: NOW)
    await cleanup._run_once()
    async with running_read(db):
        await db.run(append_entry)
        assert not await db.database.truncate_wal()

    assert cleanup._has_work()
    await cleanup._run_once()
    assert db.path.with_name(f"{db.path.name}-wal").stat().st_size == 0
