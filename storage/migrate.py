"""Upgrades the database schema by applying each numbered .sql file once.

A database's schema version is the number of the last file applied to it. A new database gets all
the files, whose numbers begin at 25 with the whole schema. A database that already has
migrations below 25 gets those that it lacks from the folder `until_1_2` in place of that file.

The views are in `views.sql`. They are dropped before a migration and created after the last one,
because PostgreSQL fixes a view's columns when it is created, and refuses to change a column that a
view reads. They are also created anew if only that file has changed.
"""

from __future__ import annotations

import re
import sqlite3
import zlib
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from storage.migrations.control_keys import move_control_keys
from storage.migrations.news_keys import convert_news_keys
from storage.sql import RawConnection

MIGRATIONS_DIR = Path(__file__).parent / "migrations"
FIRST_VERSION = 25
"""The number of the file with the whole schema."""
_EARLY_FOLDER = "until_1_2"
LAST_VERSION_WITH_VIEWS = 27
"""The migrations up to this one create and drop views themselves, and expect to find them."""
_APPLICATION_ID = 936127192
"""Marks the databases of all releases, so that each release recognises a newer one's."""
_LOCK_TIMEOUT_SECONDS = 60
"""How long a process waits for another one's migration, which includes copying the database."""
_VIEW_NAME = re.compile(r"^(?:CREATE VIEW|DROP VIEW IF EXISTS) (\w+)", re.MULTILINE)

BeforeMigration = Callable[[RawConnection, int], None]
"""Is called with the number of each migration, just before it and in its transaction."""


class SchemaError(Exception):
    """The database does not have the schema of this release."""


class NewerSchemaError(SchemaError):
    """The database was written by a newer version of the product."""


class OlderSchemaError(SchemaError):
    """The database has pending migrations or outdated views, which starting the bot would mend."""


class UnsupportedSchemaError(SchemaError):
    """No migration can upgrade the database, for example because its own were edited since."""


def do_nothing(_connection: RawConnection, _version: int) -> None:
    """Serve as the `BeforeMigration` of a database whose rows nobody needs to see."""


def list_migrations(folder: Path = MIGRATIONS_DIR) -> list[tuple[int, Path]]:
    """Return (schema version, path) for each migration file, oldest first."""
    return [(int(path.name[:4]), path) for path in sorted(folder.glob("[0-9]*.sql"))]


def migrate(
    database: Path, folder: Path = MIGRATIONS_DIR, *, before_each: BeforeMigration = do_nothing
) -> list[int]:
    """Create or upgrade a database and return the versions that were applied.

    An existing database is first backed up to `<name>.before-<version>`. The migrations and the
    views are one transaction, so any error leaves the database unchanged. If two processes start at
    once, the second one waits.

    Raises:
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If no migration can upgrade the database.
        sqlite3.Error: If a migration fails.
    """
    if database.exists():
        _check_upgradable(database, folder)
    connection = sqlite3.connect(database, isolation_level=None, timeout=_LOCK_TIMEOUT_SECONDS)
    with closing(connection):
        _switch_to_wal(connection)
        if _is_up_to_date(connection, folder):
            return []
        connection.execute("BEGIN IMMEDIATE")
        with connection:  # commits, or rolls back after an error
            pending = _pending_migrations(connection, folder)
            if pending and schema_version(connection, folder):
                next_version, _path = pending[0]
                _back_up(database, backup_name=f"{database.name}.before-{next_version:04}")
            _apply(connection, pending, before_each)
            create_views(connection, folder)
        return [version for version, _ in pending]


def create_schema(connection: sqlite3.Connection, version: int) -> None:
    """Give an empty database the schema of this version; raise NewerSchemaError if unknown."""
    migrations = list_migrations()
    latest_version, _path = migrations[-1]
    if version > latest_version:
        raise NewerSchemaError
    if version < FIRST_VERSION:
        migrations = list_migrations(MIGRATIONS_DIR / _EARLY_FOLDER)
    _apply(connection, [(number, path) for number, path in migrations if number <= version])
    if version == latest_version:  # the views may not fit an earlier one
        create_views(connection, MIGRATIONS_DIR)


def check_schema(connection: sqlite3.Connection) -> None:
    """Check that the database has exactly the schema of this release.

    Raises:
        OlderSchemaError: If migrations are pending, or the views are outdated.
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If no migration can upgrade the database.
    """
    if not _is_up_to_date(connection, MIGRATIONS_DIR):
        raise OlderSchemaError


def _is_up_to_date(connection: sqlite3.Connection, folder: Path) -> bool:
    return not _pending_migrations(connection, folder) and has_current_views(connection, folder)


def _switch_to_wal(connection: sqlite3.Connection) -> None:
    """If two processes do this at once, SQLite refuses one of them instead of making it wait."""
    try:
        connection.execute("PRAGMA journal_mode = WAL")
    except sqlite3.OperationalError:
        connection.execute("BEGIN IMMEDIATE")  # this does wait for the other
        connection.execute("ROLLBACK")
        connection.execute("PRAGMA journal_mode = WAL")


def _check_upgradable(database: Path, folder: Path) -> None:
    """Raise SchemaError for a database that cannot be upgraded, and leave its files as they are."""
    # A writable connection would merge an existing write-ahead log into the file when it closes.
    # A read-only one would create a missing log and leave it behind.
    has_log = database.with_name(f"{database.name}-wal").exists()
    mode = "ro" if has_log else "rw"
    uri = f"{database.absolute().as_uri()}?mode={mode}"
    with closing(sqlite3.connect(uri, uri=True)) as connection:
        _pending_migrations(connection, folder)


def _pending_migrations(connection: sqlite3.Connection, folder: Path) -> list[tuple[int, Path]]:
    return list_migrations_after(schema_version(connection, folder), folder)


def list_migrations_after(current_version: int, folder: Path) -> list[tuple[int, Path]]:
    """Return those that a database of this version lacks; raise NewerSchemaError if it is ahead."""
    migrations = list_migrations(folder)
    latest_version, _path = migrations[-1]
    if current_version > latest_version:
        raise NewerSchemaError
    if 0 < current_version <= FIRST_VERSION:
        migrations = list_migrations(folder / _EARLY_FOLDER) + migrations[1:]
    return [(version, path) for version, path in migrations if version > current_version]


def schema_version(connection: sqlite3.Connection, folder: Path = MIGRATIONS_DIR) -> int:
    """Return the number of the last applied migration; 0 if the database has no tables yet.

    Raises:
        UnsupportedSchemaError: If no migration can upgrade the database.
    """
    version = connection.execute("PRAGMA user_version").fetchone()[0]
    if not version:
        return 0
    if connection.execute("PRAGMA application_id").fetchone()[0] != _APPLICATION_ID:
        raise UnsupportedSchemaError
    check_version(connection, version, folder)
    return int(version)


def check_version(connection: RawConnection, stored_version: int, folder: Path) -> None:
    """Refuse a database of either engine that cannot be upgraded. A newer one is let through.

    Raises:
        UnsupportedSchemaError: If a migration has been edited since it was applied.
    """
    latest_version, _path = list_migrations(folder)[-1]
    if FIRST_VERSION < stored_version <= latest_version:  # earlier ones have no checksum
        version, checksum = connection.execute("SELECT * FROM schema_checksum").fetchone()
        if checksum != _checksum(version, folder):
            raise UnsupportedSchemaError


def record_checksum(connection: RawConnection, version: int, folder: Path) -> None:
    """Note in a database of either engine which edit of the migrations it has got.

    The note is a view, so that it belongs to the schema and is never copied with the rows.
    """
    connection.execute("DROP VIEW IF EXISTS schema_checksum")
    columns = f"{version} AS version, {_checksum(version, folder)} AS checksum"
    connection.execute(f"CREATE VIEW schema_checksum AS SELECT {columns}")


def _checksum(version: int, folder: Path) -> int:
    """Sum both engines' migrations after the first, without comment lines and white space."""
    words = []
    for number, path in list_migrations(folder) + list_migrations(folder / "postgresql"):
        if FIRST_VERSION < number <= version:
            words += _strip_comments(path.read_text(encoding="utf-8")).split()
    return zlib.crc32("".join(words).encode())


def has_current_views(connection: RawConnection, folder: Path) -> bool:
    """Whether a fully migrated database of either engine has the views of today's `views.sql`."""
    stored_checksum: int = connection.execute("SELECT checksum FROM views_checksum").fetchone()[0]
    return stored_checksum == zlib.crc32(_read_views(folder).encode())


def drop_views(connection: RawConnection, folder: Path) -> None:
    """Drop the views that `views.sql` names, on either engine. An operator's own views stay."""
    for name in reversed(_VIEW_NAME.findall(_read_views(folder))):
        connection.execute(f"DROP VIEW IF EXISTS {name}")
    _record_views_checksum(connection, 0)


def create_views(connection: RawConnection, folder: Path) -> None:
    """Replace the views with those of `views.sql`, on either engine. Call it in a transaction."""
    drop_views(connection, folder)
    script = _read_views(folder)
    for statement in split_statements(script):
        connection.execute(statement)
    _record_views_checksum(connection, zlib.crc32(script.encode()))


def _read_views(folder: Path) -> str:
    return _strip_comments((folder / "views.sql").read_text(encoding="utf-8"))


def _record_views_checksum(connection: RawConnection, checksum: int) -> None:
    """Note which edit of `views.sql` the database has, in the manner of `record_checksum`."""
    connection.execute("DROP VIEW IF EXISTS views_checksum")
    column = f"CAST({checksum} AS BIGINT) AS checksum"  # a prepared query needs a constant type
    connection.execute(f"CREATE VIEW views_checksum AS SELECT {column}")


def _apply(
    connection: sqlite3.Connection,
    pending: list[tuple[int, Path]],
    before_each: BeforeMigration = do_nothing,
) -> None:
    for version, path in pending:
        before_each(connection, version)
        convert_news_keys(connection, version)
        if version > LAST_VERSION_WITH_VIEWS:
            drop_views(connection, path.parent)
        for statement in split_statements(path.read_text(encoding="utf-8")):
            connection.execute(statement)
        move_control_keys(connection, version)
        record_checksum(connection, version, path.parent)
        connection.execute(f"PRAGMA application_id = {_APPLICATION_ID}")
        connection.execute(f"PRAGMA user_version = {version}")


def split_statements(script: str) -> list[str]:
    """Return the statements of a script, without comment lines.

    They are run one by one, because `executescript` would commit the open transaction.
    """
    statements = []
    buffer = ""
    for line in _strip_comments(script).splitlines(keepends=True):
        buffer += line
        if sqlite3.complete_statement(buffer):
            statements.append(buffer.strip())
            buffer = ""
    if buffer.strip():  # the last statement has no semicolon
        statements.append(buffer.strip())
    return statements


def _strip_comments(script: str) -> str:
    return re.sub(r"(?m)^ *--.*\n", "", script)


def _back_up(database: Path, *, backup_name: str) -> None:
    """Back up through a second connection: the one holding the write lock cannot do it."""
    with (
        closing(sqlite3.connect(database)) as reader,
        closing(sqlite3.connect(database.with_name(backup_name))) as backup,
    ):
        reader.backup(backup)
