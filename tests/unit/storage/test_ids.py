"""No table gives out an id twice, so an old button cannot reach a newer record."""

from __future__ import annotations

import pytest

from tests.support.database import DatabaseHarness
from tests.support.ids import add_and_delete_rows

ID_WITHOUT_COUNTER = {
    "cluster_identity",
    "journal",
    "cluster_settings",
    "email_stop_key",
    "group_chats",
}
"""Numbered without gaps, single rows, and the ids of rows in other tables."""


async def test_no_table_reuses_the_id_of_a_deleted_row(db: DatabaseHarness):
    with db.connect() as connection:
        first = add_and_delete_rows(connection)
        second = add_and_delete_rows(connection)

    with_id = db.rows(
        "SELECT t.name FROM sqlite_master t, pragma_table_info(t.name) c"
        " WHERE t.type = 'table' AND c.name = 'id'"
    )
    assert first.keys() == {table for (table,) in with_id} - ID_WITHOUT_COUNTER
    assert [table for table in first if second[table] <= first[table]] == []
    assert await db.run(lambda store: store.ids.list_last()) == second


@pytest.mark.sqlite_only
async def test_reserving_ids_never_lowers_a_counter(db: DatabaseHarness):
    await db.add_people(3)

    await db.run(lambda store: store.ids.reserve({"people": 2, "identities": 7, "jobs": 5}))

    last_ids = await db.run(lambda store: store.ids.list_last())
    assert (last_ids["people"], last_ids["identities"], last_ids["jobs"]) == (3, 7, 5)
