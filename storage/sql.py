"""The named queries on one connection, and how values go in and come out of the tables."""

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
    """Runs queries of `queries/*.sql` by name, on the thread of its connection."""

    def __init__(
        self,
        connection: sqlite3.Connection,
        queries: Mapping[str, str],
        *,
        only_reads: bool = False,
    ) -> None:
        """Bind loaded queries to a connection, perhaps to one that takes no changes."""
        self._connection = connection
        self._queries = queries
        self.only_reads = only_reads

    def _run(self, name: str, values: dict[str, object]) -> sqlite3.Cursor:
        return self._connection.execute(self._queries[name], values)

    def one(self, name: str, /, **values: object) -> Any:  # noqa: ANN401 - a row's columns are known to its query alone
        """Return the first row, or None."""
        return self._run(name, values).fetchone()

    def find(self, name: str, made: Callable[[Any], T], /, **values: object) -> T | None:
        """Return what is made of the first row, or None."""
        row = self.one(name, **values)
        return None if row is None else made(row)

    def get(self, name: str, made: Callable[[Any], T], refusal: str, /, **values: object) -> T:
        """Return what is made of the first row; without one refuse with this sentence."""
        row = self.one(name, **values)
        if row is None:
            raise Refusal(refusal)
        return made(row)

    def all(self, name: str, /, **values: object) -> list[Any]:
        """Return every row."""
        return self._run(name, values).fetchall()

    def list_of(self, name: str, made: Callable[[Any], T], /, **values: object) -> list[T]:
        """Return what is made of every row."""
        return [made(row) for row in self._run(name, values)]

    def value(self, name: str, /, **values: object) -> Any:  # noqa: ANN401 - see one
        """Return the first column of the first row, or None."""
        row = self._run(name, values).fetchone()
        return row[0] if row else None

    def insert(self, name: str, /, **values: object) -> int | None:
        """Add a row and return its id; None when another row stands in its way."""
        id_: int | None = self.value(name, **values)
        return id_

    def change(self, name: str, /, **values: object) -> int:
        """Run a change and return how many rows it touched: none means somebody got there first."""
        return self._run(name, values).rowcount

    @contextmanager
    def undoable(self) -> Iterator[None]:
        """Undo what the block changed when it raises; the transaction around it goes on."""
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
    """One kind of records in the store, reached by named queries."""

    def __init__(self, sql: Sql) -> None:
        """Bind to a connection."""
        self._sql = sql


def micros(instant: datetime) -> int:
    """Return an aware instant as microseconds since 1970 UTC, as the tables keep it."""
    return (instant - EPOCH) // _MICROSECOND


def instant(micros_: int) -> datetime:
    """Return microseconds since 1970 UTC as an aware instant."""
    return EPOCH + micros_ * _MICROSECOND


def maybe_instant(micros_: int | None) -> datetime | None:
    """Return an instant for a column that may be empty."""
    return None if micros_ is None else instant(micros_)


sqlite3.register_adapter(datetime, micros)
sqlite3.register_adapter(date, date.isoformat)


def record(kind: Callable[..., T], row: Any, **given: object) -> T:  # noqa: ANN401 - a row of the driver
    """Make a dataclass of the columns that its fields are named after; `given` are the others."""
    for name, read in _readers(kind, tuple(row.keys())):
        if name not in given:
            value = row[name]
            given[name] = None if value is None else read(value)
    return kind(**given)


@cache
def _readers(kind: Any, columns: tuple[str, ...]) -> list[tuple[str, Callable[[Any], object]]]:  # noqa: ANN401 - any dataclass
    """Return what reads each column, by the annotation of its field: enumerations read themselves.

    A field of another type has to be given.
    """
    ours = {"int": int, "str": str, "bool": bool, "datetime": instant, "date": date.fromisoformat}
    known = vars(sys.modules[kind.__module__]) | ours
    written = {field.name: field.type.removesuffix(" | None") for field in fields(kind)}
    return [(name, known.get(written[name], _refuse)) for name in columns if name in written]


def _refuse(value: object) -> object:
    """Stand in for a reader that nobody knows: such a field must be given."""
    raise TypeError(f"a column cannot be read by its type: {type(value).__name__}")


def dated(row: Any) -> dict[str, object]:  # noqa: ANN401 - a row of the driver
    """Return a row as it is, its instants readable: they stand in `at` and in columns `…_at`."""
    return {
        name: instant(row[name]) if name == "at" or name.endswith("_at") else row[name]
        for name in row.keys()  # noqa: SIM118 - a row yields its values, not its names
    }
