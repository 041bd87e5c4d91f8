"""Runs named SQL queries and converts values between rows and Python objects."""

from __future__ import annotations

import json
import sqlite3
import sys
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import fields, is_dataclass
from datetime import UTC, date, datetime, timedelta
from functools import cache, partial
from typing import Any, Protocol, TypeVar

from bot.lib.parsing.text_folding import pad_numbers
from bot.lib.refusal import Refusal

T = TypeVar("T")

RowConverter = Callable[..., T]
"""A dataclass, which is filled by `from_row`, or a function that takes the row."""

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MICROSECOND = timedelta(microseconds=1)


class Cursor(Protocol):
    """The result of a statement. Its rows are indexed by position or by column name."""

    @property
    def rowcount(self) -> int: ...
    def fetchone(self) -> Any: ...  # noqa: ANN401 - the columns depend on the query
    def fetchall(self) -> list[Any]: ...
    def __iter__(self) -> Iterator[Any]: ...


class RawConnection(Protocol):
    """The part of `sqlite3.Connection` that the PostgreSQL adapter also provides."""

    @property
    def in_transaction(self) -> bool: ...
    @property
    def total_changes(self) -> int: ...
    def execute(self, sql: str, params: Mapping[str, Any] = ..., /) -> Cursor: ...


class Sql:
    """Runs the queries of `queries/*.sql` by name. Use it only on its connection's thread."""

    def __init__(
        self, connection: RawConnection, queries: Mapping[str, str], *, read_only: bool = False
    ) -> None:
        """Bind the named queries to a connection.

        Args:
            connection: The connection of either engine.
            queries: SQL texts by name, as from `load_queries`.
            read_only: Tells repositories that the connection cannot write. It is not enforced here.
        """
        self._connection = connection
        self._queries = queries
        self.read_only = read_only
        self.commit_callbacks: list[Callable[[], None]] = []
        """What `Database` calls after the commit. A rollback, also to a savepoint, drops them."""
        self._rollback_count = 0
        self._loaded: dict[Hashable, Any] | None = None
        """The results of `load_once` at `_loaded_revision`; None outside a unit of work."""
        self._loaded_revision = 0

    @property
    def revision(self) -> int:
        """A number that grows whenever this connection changes a row or undoes a savepoint."""
        return self._connection.total_changes + self._rollback_count

    @contextmanager
    def unit_of_work(self) -> Iterator[None]:
        """Let `load_once` keep results within the block, which must lie inside one transaction."""
        self._loaded = {}
        try:
            yield
        finally:
            self._loaded = None

    def load_once(self, key: Hashable, load: Callable[[], T]) -> T:
        """Return the result of `load`, kept until the unit of work writes, rolls back or ends.

        A unit may serve several people, so the result must depend only on the key and the stored
        data. All callers get the same object, and must not change it. What depends on the user goes
        through `Request.load_once` instead.
        """
        if self._loaded is None:
            return load()
        if self._loaded_revision != self.revision:
            self._loaded = {}
            self._loaded_revision = self.revision
        loaded = self._loaded  # if `load` writes, its result is dropped with this dictionary
        if key not in loaded:
            loaded[key] = load()
        result: T = loaded[key]
        return result

    def _execute(self, name: str, params: dict[str, object]) -> Cursor:
        return self._connection.execute(self._queries[name], params)

    def one(self, name: str, /, **params: object) -> Any:  # noqa: ANN401 - the columns depend on the query
        """Run the named query and return its first row, or None."""
        return self._execute(name, params).fetchone()

    def find(self, name: str, convert: RowConverter[T], /, **params: object) -> T | None:
        """Run the named query and return its first row converted, or None if there is no row."""
        row = self.one(name, **params)
        if row is None:
            return None
        return _to_function(convert)(row)

    def get(self, name: str, convert: RowConverter[T], refusal_key: str, /, **params: object) -> T:
        """Run the named query and return its first row converted.

        Raises:
            Refusal: With the locale key `refusal_key`, if there is no row.
        """
        row = self.one(name, **params)
        if row is None:
            raise Refusal(refusal_key)
        return _to_function(convert)(row)

    def all(self, name: str, /, **params: object) -> list[Any]:
        """Run the named query and return all its rows."""
        return self._execute(name, params).fetchall()

    def list_of(self, name: str, convert: RowConverter[T], /, **params: object) -> list[T]:
        """Run the named query and return all its rows converted."""
        return list(map(_to_function(convert), self._execute(name, params)))

    def list_by_name(self, name: str, convert: RowConverter[T], /, **params: object) -> list[T]:
        """Like `list_of`, sorted by the column "name" with numbers by value, unlike in SQL."""
        return list(map(_to_function(convert), sort_by_name(self.all(name, **params))))

    def value(self, name: str, /, **params: object) -> Any:  # noqa: ANN401 - the type depends on the query
        """Run the named query and return the first column of its first row, or None."""
        row = self._execute(name, params).fetchone()
        return row[0] if row else None

    def insert(self, name: str, /, **params: object) -> int | None:
        """Run a named `INSERT … RETURNING id`; return the id, or None if nothing was added."""
        row_id: int | None = self.value(name, **params)
        return row_id

    def change(self, name: str, /, **params: object) -> int:
        """Run a named INSERT, UPDATE or DELETE and return the number of affected rows."""
        return self._execute(name, params).rowcount

    def change_unnamed(self, statement: str, /, **params: object) -> None:
        """Run a statement that is not in `queries/`: a generated one, or one for one engine."""
        self._connection.execute(statement, params)

    def all_unnamed(self, query: str, /, **params: object) -> list[Any]:
        """Run a query that was generated from the schema, and return all its rows."""
        return self._connection.execute(query, params).fetchall()

    def search_column(self, table: str, column: str, part: str) -> Iterator[str]:
        """Yield a column's values that contain `part`. The names must come from the schema."""
        select = f'SELECT DISTINCT "{column}" FROM "{table}" WHERE "{column}" LIKE :pattern'  # noqa: S608 - schema names
        rows = self._connection.execute(select, {"pattern": f"%{part}%"})
        return (str(row[0]) for row in rows)

    @contextmanager
    def savepoint(self) -> Iterator[None]:
        """Roll back the block's changes if it raises, leaving the outer transaction open."""
        self._connection.execute("SAVEPOINT undoable")
        callback_count = len(self.commit_callbacks)
        try:
            yield
        except BaseException:
            del self.commit_callbacks[callback_count:]
            self._rollback_count += 1
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK TO undoable")
                self._connection.execute("RELEASE undoable")
            raise
        self._connection.execute("RELEASE undoable")


def sort_by_name(rows: Iterable[Any]) -> list[Any]:
    """Sort rows by the column "name", with numbers by value."""
    return sorted(rows, key=lambda row: pad_numbers(row["name"]))


def _to_function(convert: RowConverter[T]) -> Callable[[sqlite3.Row], T]:
    is_record_type = is_dataclass(convert)
    if is_record_type:
        return partial(from_row, convert)
    return convert


class Repository:
    """The base class for access to one kind of record through named queries."""

    def __init__(self, sql: Sql) -> None:
        self._sql = sql


def to_micros(value: datetime) -> int:
    """Convert an aware datetime to its stored form, microseconds since the Unix epoch."""
    return (value - EPOCH) // _MICROSECOND


def from_micros(microseconds: int) -> datetime:
    """Convert microseconds since the Unix epoch to an aware UTC datetime."""
    return EPOCH + microseconds * _MICROSECOND


def from_optional_micros(microseconds: int | None) -> datetime | None:
    """Convert microseconds since the Unix epoch to a UTC datetime; None stays None."""
    return None if microseconds is None else from_micros(microseconds)


def to_json_rows(rows: Iterable[Mapping[str, object]]) -> str:
    """Encode rows as a JSON array for a query with `json_each`, with flags and times as stored."""
    stored_rows = []
    for row in rows:
        stored_rows.append({name: _to_stored_value(value) for name, value in row.items()})
    return json.dumps(stored_rows)


def _to_stored_value(value: object) -> object:
    if isinstance(value, datetime):
        return to_micros(value)
    if isinstance(value, bool):
        return int(value)
    return value


sqlite3.register_adapter(datetime, to_micros)
sqlite3.register_adapter(date, date.isoformat)


def from_row(cls: Callable[..., T], row: Any, **field_values: object) -> T:  # noqa: ANN401 - a database row
    """Build a dataclass from the columns that have the same names as its fields.

    Columns are converted by the field's annotation: int, str, bool, datetime, date, or a type such
    as an enum that the dataclass's module imports at run time. `field_values` supplies other fields
    and overrides columns. A `str | None` field is never "": columns that are NOT NULL store a
    missing value that way.

    Raises:
        TypeError: If a field has neither a column nor a value, even if it has a default.
    """
    # Columns are read by position, because a lookup by name is slow.
    if isinstance(row, dict):
        values = tuple(row.values())
    else:
        values = tuple(row)
    for position, name, convert in _column_converters(cls, tuple(row.keys())):
        if name not in field_values:
            value = values[position]
            field_values[name] = None if value is None else convert(value)
    missing = _field_names(cls) - field_values.keys()
    if missing:
        raise TypeError(f"the row has no column for {sorted(missing)} of {cls.__name__}")
    return cls(**field_values)


@cache
def _field_names(cls: type) -> frozenset[str]:
    return frozenset(field.name for field in fields(cls))


@cache
def _column_converters(
    cls: type, columns: tuple[str, ...]
) -> list[tuple[int, str, Callable[[Any], object]]]:
    """Return (position, name, converter) for each column that matches a field of the dataclass."""
    annotations_by_field = {field.name: str(field.type) for field in fields(cls)}
    converters = []
    for position, name in enumerate(columns):
        if name in annotations_by_field:
            convert = _choose_converter(cls, annotations_by_field[name])
            # Python compares a keyword that is not interned with each parameter's name in turn.
            converters.append((position, sys.intern(name), convert))
    return converters


def _choose_converter(cls: type, annotation: str) -> Callable[[Any], object]:
    """Return the function that turns a column's value, unless NULL, into that of a field.

    The annotation is text, such as "Phase | None". A name that is not a basic type is looked up
    in the module of the dataclass.
    """
    if annotation == "str | None":
        return _to_optional_text
    basic_converters = {
        "int": int,
        "str": str,
        "bool": bool,
        "datetime": from_micros,
        "date": date.fromisoformat,
    }
    converters: dict[str, Any] = {**vars(sys.modules[cls.__module__]), **basic_converters}
    type_name = annotation.removesuffix(" | None")
    converter: Callable[[Any], object] = converters.get(type_name, _raise_unsupported_type)
    return converter


def _to_optional_text(value: object) -> str | None:
    return str(value) or None


def _raise_unsupported_type(value: object) -> object:
    raise TypeError(f"unsupported field annotation for a column of type {type(value).__name__}")
