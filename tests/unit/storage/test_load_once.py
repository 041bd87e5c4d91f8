"""What a unit of work has loaded once is never stale."""

from __future__ import annotations

from contextlib import suppress

import pytest

from storage.store import Store
from tests.support.database import DatabaseHarness
from tests.support.statements import count_statements


def list_names(store: Store) -> list[str | None]:
    return store.load_once("bodies", lambda: [body.name for body in store.bodies.list_all()])


async def test_a_unit_loads_it_once(db: DatabaseHarness) -> None:
    for run in (db.database.read, db.database.transaction):
        with count_statements() as counts:
            await run(lambda store: [list_names(store), list_names(store)])
        assert counts.total() == 1


async def test_a_write_and_its_undoing_are_seen(db: DatabaseHarness) -> None:
    def work(store: Store) -> None:
        assert "Council" not in list_names(store)
        with suppress(LookupError), store.savepoint():
            store.bodies.add("Council")
            assert "Council" in list_names(store)
            raise LookupError
        assert "Council" not in list_names(store)

    await db.database.transaction(work)


async def test_a_load_that_writes_is_not_kept(db: DatabaseHarness) -> None:
    def work(store: Store) -> None:
        def load_and_write() -> list[str | None]:
            store.bodies.add("Council")
            store.load_once("another", list)
            return []

        store.load_once("bodies", load_and_write)
        assert "Council" in list_names(store)

    await db.database.transaction(work)


async def test_a_failed_transaction_leaves_nothing(db: DatabaseHarness) -> None:
    def fail(store: Store) -> None:
        store.bodies.add("Council")
        raise LookupError(list_names(store))

    with pytest.raises(LookupError, match="Council"):
        await db.database.transaction(fail)

    assert "Council" not in await db.database.transaction(list_names)


async def test_a_read_sees_what_was_committed_since_the_last_one(db: DatabaseHarness) -> None:
    assert "Council" not in await db.database.read(list_names)
    await db.database.transaction(lambda store: store.bodies.add("Council"))
    assert "Council" in await db.database.read(list_names)
