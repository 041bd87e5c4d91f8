"""Copies a cluster between its schema and an SQLite file, which is the format of all backups."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from storage.database import load_queries
from storage.ids import IdRepository
from storage.migrate import create_schema
from storage.postgresql.adapter import Adapter, to_parameter
from storage.postgresql.database import BEGIN_SNAPSHOT
from storage.postgresql.file_contents import list_digests, read_content, write_content
from storage.postgresql.migrate import apply_migrations, schema_version
from storage.readonly import connect_read_only, count_rows, find_journal_head, list_tables
from storage.sql import RawConnection, Sql

_DELETE_UNREFERENCED_CONTENTS = """
DELETE FROM file_contents c WHERE NOT EXISTS (SELECT 1 FROM files f WHERE f.sha256 = c.sha256)
"""
_RESERVE_IDS = (
    "UPDATE last_deleted_ids SET last_id = :id WHERE table_name = :name AND last_id < :id"
)


class IncompleteCopyError(Exception):
    """The copy differs from its source. The message names the table."""


def dump(source: Adapter, database: Path, files_dir: Path) -> None:
    """Write one snapshot to a new SQLite file of the same schema version, and a new folder.

    The cluster may have an owner meanwhile.

    Raises:
        NewerSchemaError: If a newer release wrote the schema.
        IncompleteCopyError: If the row counts or the journal's head differ afterwards.
    """
    with closing(sqlite3.connect(database, isolation_level=None)) as target:
        target.execute("BEGIN")
        create_schema(target, schema_version(source))
        tables = list_tables(target)
        select_triggers = "SELECT name, sql FROM sqlite_master WHERE type = 'trigger'"
        triggers = dict(target.execute(select_triggers))
        for name in triggers:
            target.execute(f'DROP TRIGGER "{name}"')
        with source.transaction(BEGIN_SNAPSHOT), source.translate_errors():
            # Lock before the snapshot starts, or a restore could make the tables look empty.
            source.execute(f"LOCK TABLE {_quote(tables)} IN ACCESS SHARE MODE")
            digests = list_digests(source)
            for table in tables:
                _dump_table(source, target, table)
            _ids(target).reserve(_ids(source).list_last())
            files_dir.mkdir(mode=0o700)
            for digest in digests:
                content = read_content(source, digest)
                if content is None:
                    content = b""  # the archive leaves out a file that differs from its hash
                (files_dir / Path(digest).name).write_bytes(content)
            _verify(source, target, tables)
        for definition in triggers.values():
            target.execute(definition)
        target.execute("COMMIT")


def _dump_table(source: Adapter, target: sqlite3.Connection, table: str) -> None:
    """Copy a table's rows in the order of its primary key.

    Their physical order would show when each was written.
    """
    columns = _list_columns(target, table)
    select_key = "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk"
    key = [row[0] for row in target.execute(select_key, [table])]
    if not key:
        key = columns
    select = f'SELECT {_quote(columns)} FROM "{table}" ORDER BY {_quote(key)}'  # noqa: S608 - schema names
    placeholders = ", ".join("?" for _ in columns)
    insert = f'INSERT INTO "{table}" ({_quote(columns)}) VALUES ({placeholders})'  # noqa: S608 - schema names
    target.execute(f'DELETE FROM "{table}"')  # noqa: S608 - a migration may have inserted rows
    # An unfinished stream would keep the connection locked, and the rollback with it.
    with closing(source.driver.cursor().stream(select)) as rows:  # type: ignore[type-var]
        target.executemany(insert, rows)


def load(
    target: Adapter,
    database: Path,
    find_content: Callable[[str], bytes | None],
) -> None:
    """Replace the cluster's data in one transaction, so that any failure changes nothing.

    Args:
        target: A connection that owns the cluster. Its role must own the tables.
        database: An SQLite file with this release's schema. NUL in its text becomes U+FFFD.
        find_content: Returns the file with a SHA-256; None keeps what the schema has, if anything.

    Raises:
        IncompleteCopyError: If the row counts, the journal's head or a file differ afterwards.
    """
    with connect_read_only(database) as source, target.transaction(), target.translate_errors():
        apply_migrations(target)
        tables = list_tables(source)
        select_digests = "SELECT DISTINCT sha256 FROM files WHERE sha256 <> ''"
        digests = [row[0] for row in source.execute(select_digests)]
        for table in tables:
            target.execute(f'ALTER TABLE "{table}" DISABLE TRIGGER USER')
        target.execute(f"TRUNCATE {_quote(tables)}")
        target.execute("SET CONSTRAINTS ALL DEFERRED")
        for table in tables:
            _load_table(source, target, table)
        target.execute("SET CONSTRAINTS ALL IMMEDIATE")
        for table, last_id in _ids(source).list_last().items():
            target.execute(_RESERVE_IDS, {"name": table, "id": last_id})
        for table in tables:
            target.execute(f'ALTER TABLE "{table}" ENABLE TRIGGER USER')
        target.execute(_DELETE_UNREFERENCED_CONTENTS)
        for digest in digests:
            content = find_content(digest)
            if content is None:
                continue
            write_content(target, digest, content)
            if read_content(target, digest) != content:
                raise IncompleteCopyError(f"the file {digest} differs")
        _verify(source, target, tables)
        # Plans are poor without statistics, and also with those of an empty table that then grows.
        filled_tables = [table for table in tables if count_rows(source, table) > 0]
        target.execute(f"ANALYZE {_quote(filled_tables)}")


def _load_table(source: sqlite3.Connection, target: Adapter, table: str) -> None:
    columns = _quote(_list_columns(source, table))
    with target.driver.cursor().copy(f'COPY "{table}" ({columns}) FROM STDIN') as copy:
        for row in source.execute(f'SELECT {columns} FROM "{table}"'):  # noqa: S608 - schema names
            copy.write_row([to_parameter(value) for value in row])


def _verify(source: RawConnection, target: RawConnection, tables: list[str]) -> None:
    for table in tables:
        expected = count_rows(source, table)
        actual = count_rows(target, table)
        if actual != expected:
            raise IncompleteCopyError(f"{table} has {actual} rows instead of {expected}")
    if find_journal_head(target) != find_journal_head(source):
        raise IncompleteCopyError("the journal ends differently")


def _ids(connection: RawConnection) -> IdRepository:
    return IdRepository(Sql(connection, load_queries()))


def _list_columns(connection: sqlite3.Connection, table: str) -> list[str]:
    return [row[0] for row in connection.execute("SELECT name FROM pragma_table_info(?)", [table])]


def _quote(names: list[str]) -> str:
    return ", ".join('"' + name.replace('"', '""') + '"' for name in names)
