"""Functions that run on a thread report their failures to the caller."""

from __future__ import annotations

import asyncio
import sqlite3
import threading
from functools import partial
from types import SimpleNamespace

import pytest

from bot.lib.threads import run_in_thread
from bot.runtime.inbound.reply import render_file
from storage.store import Store
from tests.support.database import NOW, DatabaseHarness


def exhaust_iterator(*_args: object) -> None:
    next(iter(()))


async def test_stop_iteration_rolls_back_only_its_own_transaction(db: DatabaseHarness) -> None:
    def failing_unit(store: Store) -> None:
        store.handled_updates.mark_handled(42, 1, NOW)
        exhaust_iterator()

    with pytest.raises(RuntimeError, match="StopIteration"):
        await db.database.transaction(failing_unit)
    await db.database.transaction(lambda store: store.handled_updates.mark_handled(42, 2, NOW))
    assert db.rows("SELECT update_id FROM handled_updates") == [(2,)]


async def test_stop_iteration_fails_a_read(db: DatabaseHarness) -> None:
    with pytest.raises(RuntimeError, match="StopIteration"):
        await db.database.read(exhaust_iterator)


async def test_stop_iteration_fails_a_call_in_either_thread_pool() -> None:
    with pytest.raises(RuntimeError, match="StopIteration"):
        await run_in_thread(exhaust_iterator)
    with pytest.raises(RuntimeError, match="StopIteration"):
        await render_file(SimpleNamespace(render=exhaust_iterator))


@pytest.mark.sqlite_only
async def test_function_runs_on_the_thread_of_aiosqlite(
    db: DatabaseHarness,
) -> None:
    connection = db.database._writer
    await connection._driver.create_function("thread_id", 0, threading.get_ident)
    [(sql_thread,)] = await connection._driver.execute_fetchall("SELECT thread_id()")
    assert await connection.call(threading.get_ident) == sql_thread != threading.get_ident()
    assert isinstance(connection.raw, sqlite3.Connection)


async def test_calls_run_in_order_and_a_cancelled_one_is_skipped(db: DatabaseHarness) -> None:
    connection = db.database._writer
    release = threading.Event()
    numbers: list[int] = []
    blocker = connection.call(release.wait)
    calls = [connection.call(partial(numbers.append, number)) for number in range(5)]
    await asyncio.sleep(0)  # all are now in the thread's queue

    calls[2].cancel()
    await asyncio.wait([calls[2]])
    release.set()

    await asyncio.wait([blocker, *calls])
    assert numbers == [0, 1, 3, 4]


@pytest.mark.sqlite_only
async def test_closing_waits_for_earlier_calls_and_refuses_later_ones(db: DatabaseHarness) -> None:
    connection = db.database._writer
    earlier = connection.call(lambda: connection.raw.execute("SELECT 7").fetchone()[0])

    await connection.close()

    assert earlier.result() == 7
    with pytest.raises(ValueError, match="Connection closed"):
        await connection.call(threading.get_ident)
