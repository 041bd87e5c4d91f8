"""CI leaves a scenario out on PostgreSQL only if the others use the queries in the same ways."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

from storage.sql import Sql
from tests.support import query_coverage
from tests.support.snapshots import cached_step
from tests.support.world import World

QUERIES = {"numbers": "SELECT value FROM json_each('[1, 2, 3]') WHERE value > :above"}


def test_only_repeated_kinds_of_parameters_and_results_are_redundant(tmp_path: Path) -> None:
    record = tmp_path / "queries.jsonl"
    cases = {"several": 1, "several again": -1, "one": 2, "zero": 0, "null": None}
    with closing(sqlite3.connect(":memory:")) as connection:
        for test_id, above in cases.items():
            with query_coverage.collect() as uses:
                Sql(connection, QUERIES).all("numbers", above=above)
            query_coverage.append_record(record, test_id, uses)
    assert query_coverage.find_redundant_tests(record) == {"several", "several again"}


async def test_cached_step_counts_for_every_test_that_takes_it(world: World) -> None:
    @cached_step
    async def step(_world: World) -> None:
        query_coverage.report(["a use"])

    before = await world.take_snapshot()
    for _ in range(2):
        await world.restore_snapshot(before)
        with query_coverage.collect() as uses:
            await step(world)
        assert "a use" in uses
