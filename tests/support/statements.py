"""Counts the work that the application asks of the database, on either engine."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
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
