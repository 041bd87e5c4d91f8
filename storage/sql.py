"""Runs named SQL queries and converts values between rows and Python objects."""

from __future__ import annotations

import sqlite3
import sys
from contextlib import contextmanager
from dataclasses import fields
from datetime import UTC, date, datetime, timedelta
from functools import cache
from typing import TYPE_CHECKING, Any, TypeVar

from bot.refusal import Refusal

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

T = TypeVar("T")

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MICROSECOND = timedelta(microseconds=1)


class Sql:
    """Runs the queries of `queries/*.sql` by name. Use it only on its connection's thread."""

    def __init__(
        self,
        connection: sqlite3.Connection,
        queries: Mapping[str, str],
        *,
        only_reads: bool = False,
    ) -> None:
        """`queries` maps names to SQL. `read_only` informs repositories; it is not enforced."""
        self._connection = connection
        self._queries = queries
        self.only_reads = only_reads

    def _run(self, name: str, values: dict[str, object]) -> sqlite3.Cursor:
        return self._connection.execute(self._queries[name], values)

    def one(self, name: str, /, **values: object) -> Any:  # noqa: ANN401 - the columns depend on the query
        """Run the named query and return its first row, or None."""
        return self._run(name, values).fetchone()

    def find(self, name: str, made: Callable[[Any], T], /, **values: object) -> T | None:
        """Run the named query and return `convert(first row)`, or None if there is no row."""
        row = self.one(name, **values)
        return None if row is None else made(row)

    def get(self, name: str, made: Callable[[Any], T], refusal: str, /, **values: object) -> T:
        """Run the named query and return `convert(first row)`.

        Raises:
            Refusal: With the locale key `refusal_key`, if there is no row.
        """
        row = self.one(name, **values)
        if row is None:
            raise Refusal(refusal)
        return made(row)

    def all(self, name: str, /, **values: object) -> list[Any]:
        """Run the named query and return all its rows."""
        return self._run(name, values).fetchall()

    def list_of(self, name: str, made: Callable[[Any], T], /, **values: object) -> list[T]:
        """Run the named query and return `convert(row)` for each row."""
        return [made(row) for row in self._run(name, values)]

    def value(self, name: str, /, **values: object) -> Any:  # noqa: ANN401 - the type depends on the query
        """Run the named query and return the first column of its first row, or None."""
        row = self._run(name, values).fetchone()
        return row[0] if row else None

    def insert(self, name: str, /, **values: object) -> int | None:
        """Run a named `INSERT … RETURNING id`; return the id, or None if nothing was added."""
        id_: int | None = self.value(name, **values)
        return id_

    def change(self, name: str, /, **values: object) -> int:
        """Run a named INSERT, UPDATE or DELETE and return the number of affected rows."""
        return self._run(name, values).rowcount

    @contextmanager
    def undoable(self) -> Iterator[None]:
        """Roll back the block's changes if it raises, leaving the outer transaction open."""
        self._connection.execute("SAVEPOINT undoable")
        try:
            yield
        except BaseException:
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK TO undoable")
                self._connection.execute("RELEASE undoable")
            raise
        self._connection.execute("RELEASE undoable")


class Repository:
    """The base class for access to one kind of record through named queries."""

    def __init__(self, sql: Sql) -> None:
        self._sql = sql


def micros(instant: datetime) -> int:
    """Convert an aware datetime to its stored form, microseconds since the Unix epoch."""
    return (instant - EPOCH) // _MICROSECOND


def instant(micros_: int) -> datetime:
    """Convert microseconds since the Unix epoch to an aware UTC datetime."""
    return EPOCH + micros_ * _MICROSECOND


def maybe_instant(micros_: int | None) -> datetime | None:
    """Convert microseconds since the Unix epoch to a UTC datetime; None stays None."""
    return None if micros_ is None else instant(micros_)


sqlite3.register_adapter(datetime, micros)
sqlite3.register_adapter(date, date.isoformat)


def record(kind: Callable[..., T], row: Any, **given: object) -> T:  # noqa: ANN401 - a database row
    """Build a dataclass from the columns that have the same names as its fields.

    Columns are converted by the field's annotation: int, str, bool, datetime, date, or a type such
    as an enum that the dataclass's module imports at run time. `field_values` supplies other fields
    and overrides columns. A field with neither silently takes its default.
    """
    for name, read in _readers(kind, tuple(row.keys())):
        if name not in given:
            value = row[name]
            given[name] = None if value is None else read(value)
    return kind(**given)


@cache
def _readers(kind: Any, columns: tuple[str, ...]) -> list[tuple[str, Callable[[Any], object]]]:  # noqa: ANN401 - any dataclass
    """Return (column, converter) for each column that matches a field of the dataclass."""
    ours = {"int": int, "str": str, "bool": bool, "datetime": instant, "date": date.fromisoformat}
    known = vars(sys.modules[kind.__module__]) | ours
    written = {field.name: field.type.removesuffix(" | None") for field in fields(kind)}
    return [(name, known.get(written[name], _refuse)) for name in columns if name in written]


def _refuse(value: object) -> object:
    raise TypeError(f"a column cannot be read by its type: {type(value).__name__}")


def dated(row: Any) -> dict[str, object]:  # noqa: ANN401 - a database row
    """Return a row as a dict, with the columns `at` and `*_at` converted to datetimes."""
    return {
        name: instant(row[name]) if name == "at" or name.endswith("_at") else row[name]
        for name in row.keys()  # noqa: SIM118 - iterating over a row yields values
    }
