"""Counts the work that the application asks of the database, on either engine."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from unittest.mock import patch

from storage.sql import Cursor, Sql


@contextmanager
def count_statements() -> Iterator[Counter[str]]:
    """Yield how often each named query has run within the block, on any thread."""
    counts, execute = Counter[str](), Sql._execute

    def counting(sql: Sql, name: str, params: dict[str, object]) -> Cursor:
        counts[name] += 1
        return execute(sql, name, params)

    with patch.object(Sql, "_execute", counting):
        yield counts


@contextmanager
def count_rows() -> Iterator[Counter[str]]:
    """Yield how many rows each named query has returned in lists within the block."""
    counts = Counter[str]()

    def counting(method: Callable[..., list[object]]) -> Callable[..., list[object]]:
        def run(sql: Sql, name: str, /, *args: object, **params: object) -> list[object]:
            rows = method(sql, name, *args, **params)
            counts[name] += len(rows)
            return rows

        return run

    with patch.multiple(Sql, all=counting(Sql.all), list_of=counting(Sql.list_of)):
        yield counts
