"""Makes a psycopg connection run the queries that are written for `sqlite3`."""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import lru_cache
from typing import Any

import psycopg
import psycopg.abc
from psycopg.adapt import PyFormat, Transformer
from psycopg.conninfo import conninfo_to_dict
from psycopg.pq import ExecStatus, TransactionStatus
from psycopg.pq.abc import PGresult
from psycopg.types.numeric import Int8Dumper, IntLoader

from storage.database import DatabaseUnavailableError, DiskFullError, ReadOnlyError
from storage.sql import Cursor, to_micros

SqlError = psycopg.Error
"""A bad query, a violated constraint or a missing privilege."""

_CONNECTION_DEFAULTS = {
    "connect_timeout": "5",
    "target_session_attrs": "read-write",  # a standby would grant the advisory lock too
    "tcp_user_timeout": "8000",  # with the keepalives: notice a cut network within ten seconds
    "keepalives_idle": "4",
    "keepalives_interval": "2",
    "keepalives_count": "2",
    "client_encoding": "UTF8",
    "application_name": "veche",
}
_SESSION_SETTINGS = {
    "lock_timeout": "10s",
    # Plan each query once and by its indexes, as SQLite does. Statistics lag behind a broadcast.
    "plan_cache_mode": "force_generic_plan",
    "enable_seqscan": "off",
    "jit": "off",
}
_MIN_SERVER_VERSION = 14_00_00
_MAX_PREPARED_STATEMENTS = 300
_SUCCESS_STATUSES = (ExecStatus.COMMAND_OK, ExecStatus.TUPLES_OK)
_UNAVAILABLE_SQLSTATES = ("08", "40", "53", "55P03", "57", "58")
"""Connection, rollback, resources, lock time-out, operator and system errors.

Source: PostgreSQL manual, appendix A.
"""
_LITERAL_COMMENT_OR_PARAMETER = re.compile(r"'[^']*'|--.*|(?<!:):(\w+)")

_urls_with_sessions: set[str] = set()
"""Those that have passed `_has_session`, which behind a pooler takes a second connection."""


@dataclass(frozen=True)
class Location:
    """Where one cluster's tables are."""

    url: str = field(repr=False)
    """A libpq connection URI, which may contain a password."""
    schema: str


class Adapter:
    """One connection, with `:name` parameters, SQLite's value types and our exceptions."""

    def __init__(self, location: Location, settings: Mapping[str, str] = {}) -> None:
        """Prepare to `connect`. `settings` are server parameters for the session."""
        self.location = location
        self._settings = {"search_path": f'"{location.schema}"', **settings}
        self._driver: psycopg.Connection[Any] | None = None
        self._statements: dict[object, _Statement] = {}
        self._lock = threading.Lock()  # only `ping` is called from another thread
        self.total_changes = 0
        """How many rows have been inserted, updated or deleted."""

    def connect(self) -> None:
        """Open a new connection in autocommit mode.

        Raises:
            DatabaseUnavailableError: With one line that never contains the password.
        """
        self.close()
        try:
            options: dict[str, Any] = _CONNECTION_DEFAULTS | conninfo_to_dict(self.location.url)
        except (psycopg.ProgrammingError, UnicodeError):  # their messages quote the URL
            raise DatabaseUnavailableError("the address is malformed") from None
        try:
            driver = _open(options)
            self._driver = driver
            if self.location.url not in _urls_with_sessions and not _has_session(driver, options):
                self.close()
                raise DatabaseUnavailableError(
                    "a pooler in transaction mode loses the cluster's lock; "
                    "connect directly or in session mode"
                )
            _urls_with_sessions.add(self.location.url)
        except psycopg.Error as error:
            self.close()
            raise DatabaseUnavailableError(_describe(error)) from None
        except UnicodeError:
            raise DatabaseUnavailableError("the host name is malformed") from None
        self._statements.clear()
        driver.adapters.register_dumper(int, Int8Dumper)
        driver.adapters.register_loader("numeric", IntLoader)  # the type of SUM
        self._transformer = Transformer(driver)
        encoding = driver.info.parameter_status("server_encoding")
        if driver.info.server_version < _MIN_SERVER_VERSION or encoding != "UTF8":
            self.close()
            raise DatabaseUnavailableError("Veche needs PostgreSQL 14 or newer and UTF8 encoding")
        for name, value in (_SESSION_SETTINGS | self._settings).items():
            self.execute("SELECT set_config(:name, :value, false)", {"name": name, "value": value})

    def close(self) -> None:
        with self._lock:
            if self._driver:
                self._driver.close()

    def ping(self) -> None:
        """Restart the server's idle time-outs, also within a transaction. Safe from any thread.

        If the connection has ended, `is_connected` is False afterwards.
        """
        if self._lock.acquire(blocking=False):  # otherwise a statement is running
            try:
                with suppress(psycopg.Error, DatabaseUnavailableError):
                    self.driver.pgconn.exec_(b"")
            finally:
                self._lock.release()

    @property
    def driver(self) -> psycopg.Connection[Any]:
        """The psycopg connection, for scripts and COPY; use it within `translate_errors`."""
        if self._driver is None or self._driver.closed:
            raise DatabaseUnavailableError("the connection is closed")
        return self._driver

    @property
    def is_connected(self) -> bool:
        return self._driver is not None and not self._driver.closed

    @property
    def in_transaction(self) -> bool:
        return self.is_connected and self.driver.pgconn.transaction_status != TransactionStatus.IDLE

    def execute(self, sql: str, params: Mapping[str, Any] = {}, /) -> Cursor:
        """Run one statement; see `translate_errors` for its exceptions."""
        text, names = translate_statement(sql)
        values = [to_parameter(params[name]) for name in names]
        with self._lock:
            try:
                statement, result = self._execute_prepared(text, values)
            except psycopg.Error as error:
                raise self._translate(error) from None
        status = result.command_status
        if status is None:
            status = b""
        row_count = result.command_tuples
        if row_count is None:
            row_count = 0
        if sql == "COMMIT" and status != b"COMMIT":
            raise RuntimeError("rolled back: an SQL error was caught outside a savepoint")
        if status.startswith((b"INSERT", b"UPDATE", b"DELETE")):
            self.total_changes += row_count
        if result.ntuples == 0:
            return _Result([], row_count)
        return _Result(statement.load_rows(result), row_count)

    def _execute_prepared(self, text: str, values: list[object]) -> tuple[_Statement, PGresult]:
        """Run a statement, preparing it on its first use.

        This calls libpq directly: a cursor takes much longer, and forgets its statements after a
        rollback.
        """
        connection = self.driver.pgconn
        transformer = self._transformer
        if len(self._statements) > _MAX_PREPARED_STATEMENTS and not self.in_transaction:
            _check(connection.exec_(b"DEALLOCATE ALL"))
            self._statements.clear()
        dumped = transformer.dump_sequence(values, [PyFormat.AUTO] * len(values))
        key = (text, transformer.types)
        statement = self._statements.get(key)
        if statement is None:
            statement = _Statement(f"s{len(self._statements)}".encode(), Transformer(self.driver))
            _check(connection.prepare(statement.name, text.encode(), transformer.types))
            self._statements[key] = statement
        result = connection.exec_prepared(statement.name, dumped, transformer.formats)  # type: ignore[arg-type]
        return statement, _check(result)

    @contextmanager
    def transaction(self, begin: str = "BEGIN") -> Iterator[None]:
        """Commit the block's changes, or roll them back if it raises."""
        self.execute(begin)
        try:
            yield
        except BaseException:
            if self.in_transaction:
                self.execute("ROLLBACK")
            raise
        self.execute("COMMIT")

    @contextmanager
    def translate_errors(self) -> Iterator[None]:
        """Replace psycopg's exceptions, whose details may quote rows with personal data.

        Raises:
            DatabaseUnavailableError: If the connection or the server fails.
            ReadOnlyError: For a write in a read-only transaction.
            psycopg.Error: For a bad query or a violated constraint.
        """
        try:
            yield
        except psycopg.Error as error:
            raise self._translate(error) from None

    def _translate(self, error: psycopg.Error) -> Exception:
        if isinstance(error, psycopg.errors.ReadOnlySqlTransaction):
            return ReadOnlyError()
        if isinstance(error, psycopg.errors.DiskFull):
            return DiskFullError(_describe(error))
        sqlstate = error.sqlstate
        has_server_failed = sqlstate is not None and sqlstate.startswith(_UNAVAILABLE_SQLSTATES)
        if has_server_failed or not self.is_connected:
            return DatabaseUnavailableError(_describe(error))
        return type(error)(_describe(error))


def _open(options: Mapping[str, Any]) -> psycopg.Connection[Any]:
    return psycopg.connect(
        **options, autocommit=True, prepare_threshold=None, cursor_factory=psycopg.RawCursor
    )


def _has_session(driver: psycopg.Connection[Any], options: Mapping[str, Any]) -> bool:
    """Return whether a connection has a server process to itself.

    A pooler reports a made-up process id. In transaction mode it then gives each statement another
    process, or gives an idle client's process to the next client.
    """

    def ask_process_id(connection: psycopg.Connection[Any]) -> int:
        [(process_id,)] = connection.execute("SELECT pg_backend_pid()").fetchall()
        return int(process_id)

    process_id = ask_process_id(driver)
    if process_id == driver.info.backend_pid:
        return True
    with _open(options) as other:
        is_stable = ask_process_id(driver) == process_id
        return is_stable and ask_process_id(other) != process_id


def _check(result: PGresult) -> PGresult:
    if result.status not in _SUCCESS_STATUSES:
        raise psycopg.errors.error_from_result(result)
    return result


def _describe(error: psycopg.Error) -> str:
    """Return one line without details; if several hosts were tried, it has the reason of each."""
    text = error.diag.message_primary or str(error)
    reasons = re.findall(r"^- host: .*?': (.*)", text, re.MULTILINE)
    if not reasons:
        reasons = [text.partition("\n")[0]]
    return " ".join("; ".join(reasons).split())


@contextmanager
def connect(location: Location, settings: Mapping[str, str] = {}) -> Iterator[Adapter]:
    """Yield a new connection and close it afterwards; see `Adapter.connect`."""
    with closing(Adapter(location, settings)) as connection:
        connection.connect()
        yield connection


@lru_cache(maxsize=2000)
def translate_statement(sql: str) -> tuple[str, tuple[str, ...]]:
    """Return the statement for PostgreSQL, and the names of its parameters in their order.

    `:name` becomes `$1`, `$2`, … and `json_group_array` becomes `json_agg`, which gives NULL
    instead of an empty array.
    """
    numbers: dict[str, int] = {}

    def replace(match: re.Match[str]) -> str:
        name = match[1]
        if name is None:  # a literal or a comment
            return match[0]
        number = numbers.setdefault(name, len(numbers) + 1)
        return f"${number}"

    numbered_sql = _LITERAL_COMMENT_OR_PARAMETER.sub(replace, sql)
    return numbered_sql.replace("json_group_array(", "json_agg("), tuple(numbers)


def to_parameter(value: object) -> object:
    """Convert a value as `sqlite3` and the adapters in `storage.sql` do."""
    if isinstance(value, str):
        return str(value).replace("\0", "\ufffd")  # PostgreSQL's text cannot hold NUL
    if isinstance(value, int):
        return int(value)
    if isinstance(value, datetime):
        return to_micros(value)
    if isinstance(value, date):
        return value.isoformat()
    return value


@dataclass
class _Statement:
    """A prepared statement. The server guarantees that its columns do not change."""

    name: bytes
    transformer: psycopg.abc.Transformer
    row_class: type[tuple[Any, ...]] | None = None

    def load_rows(self, result: PGresult) -> list[Any]:
        self.transformer.set_pgresult(result, set_loaders=self.row_class is None)
        if self.row_class is None:
            names = tuple(result.fname(column) for column in range(result.nfields))
            self.row_class = _row_class(names)
        rows = self.transformer.load_rows(0, result.ntuples, self.row_class)
        result.clear()
        return rows


@dataclass(slots=True)
class _Result:
    rows: list[Any]
    rowcount: int

    def fetchone(self) -> object:
        return self.rows[0] if self.rows else None

    def fetchall(self) -> list[Any]:
        return self.rows

    def __iter__(self) -> Iterator[Any]:
        return iter(self.rows)


@lru_cache(maxsize=2000)
def _row_class(encoded_names: tuple[bytes | None, ...]) -> type[tuple[Any, ...]]:
    """Return a tuple that can also be indexed by column name, like `sqlite3.Row`."""
    names = ["" if name is None else name.decode() for name in encoded_names]
    positions = {name: names.index(name) for name in names}

    class Row(tuple[Any, ...]):
        __slots__ = ()

        def keys(self) -> list[str]:
            return names

        def __getitem__(self, key: Any) -> Any:  # noqa: ANN401 - a position, slice or name
            if isinstance(key, str):
                key = positions[key]
            return tuple.__getitem__(self, key)

    return Row
