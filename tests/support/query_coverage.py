"""Finds the scenarios that would show PostgreSQL nothing new, so that CI need not repeat them.

A scenario runs the same Python on both engines; only the queries can differ. The run on SQLite
records how each scenario uses them. A use is a query with one kind of value for one parameter
(its type, and whether it is empty), or with one kind of result (no row, one, several, an error).
The run on PostgreSQL keeps enough scenarios to repeat every use.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import wraps
from pathlib import Path

from storage.sql import Sql

_QUERY_METHODS = ("one", "all", "list_of", "value", "change", "search_column")
"""The other methods of `Sql` call one of these."""

_collections: list[set[str]] = []


def install() -> None:
    """Make `Sql` report to `collect` for the rest of the process."""
    for method in _QUERY_METHODS:
        setattr(Sql, method, _reporting(getattr(Sql, method)))


@contextmanager
def collect() -> Iterator[set[str]]:
    """Yield a set that receives the uses of queries, from any thread. Blocks may be nested."""
    _collections.append(set())
    try:
        yield _collections[-1]
    finally:
        report(_collections.pop())


def report(uses: Iterable[str]) -> None:
    """Add uses to the innermost `collect` block, if there is one."""
    for collection in _collections[-1:]:
        collection.update(uses)


def append_record(path: Path, test_id: str, uses: set[str]) -> None:
    """Add a line of JSON to the file, in one write, because all xdist workers share it."""
    with path.open("ab", buffering=0) as file:
        file.write(json.dumps([test_id, sorted(uses)]).encode() + b"\n")


def find_redundant_tests(path: Path) -> set[str]:
    """Return the ids of recorded tests that can all be left out without losing a use.

    Source: the greedy algorithm for set cover (Chvátal, 1979).
    """
    records = map(json.loads, path.read_text(encoding="utf-8").splitlines())
    new_uses = {test_id: set(uses) for test_id, uses in sorted(records)}
    while any(new_uses.values()):
        covered = new_uses.pop(max(new_uses, key=lambda test_id: len(new_uses[test_id])))
        for uses in new_uses.values():
            uses.difference_update(covered)
    return set(new_uses)


def _reporting(method: Callable[..., object]) -> Callable[..., object]:
    @wraps(method)
    def wrapper(sql: Sql, name: str, /, *args: object, **params: object) -> object:
        if not _collections:
            return method(sql, name, *args, **params)
        outcome = "error"
        try:
            result = method(sql, name, *args, **params)
            outcome = f"{_count_rows(method.__name__, result)} rows"
            return result
        finally:
            report([f"{name}: {kind}" for kind in (outcome, *_describe(params))])

    return wrapper


def _count_rows(method: str, result: object) -> int:
    """Return 0, 1, or 2 for any greater number."""
    if isinstance(result, list):
        return min(len(result), 2)
    return min(result, 2) if method == "change" else int(result is not None)


def _describe(params: Mapping[str, object]) -> Iterator[str]:
    for key, value in params.items():
        is_empty = not value or value == "[]"  # lists are passed as JSON
        yield f"{key} is {'an empty' if is_empty else 'a'} {type(value).__name__}"
