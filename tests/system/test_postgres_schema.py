"""PostgreSQL has the same schema as SQLite, and accepts every query."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing

import pytest
from psycopg.postgres import types
from psycopg.pq import ExecStatus

from storage.database import load_queries
from storage.migrate import migrate
from storage.postgresql import migrate as postgres_migrations
from storage.postgresql.adapter import Adapter, Location, translate_statement
from storage.postgresql.ownership import take_ownership
from tests.support.postgres_server import run_postgres

POSTGRES_ONLY_TABLES = {"schema_version", "file_contents", "last_deleted_ids"}
INTEGER, BIGINT, TEXT, UNKNOWN = types["int4"].oid, types["int8"].oid, types["text"].oid, 0
BOUND_AS = {INTEGER: BIGINT, BIGINT: BIGINT, TEXT: UNKNOWN}
"""The type in which the adapter sends a parameter, by the type that the server infers."""


@pytest.fixture(scope="module")
def postgres() -> Iterator[Adapter]:
    with run_postgres() as server, closing(Adapter(Location(server.url, "veche"))) as connection:
        connection.connect()
        take_ownership(connection)
        postgres_migrations.migrate(connection)
        yield connection


@pytest.fixture(scope="module")
def sqlite(tmp_path_factory: pytest.TempPathFactory) -> Iterator[sqlite3.Connection]:
    path = tmp_path_factory.mktemp("schema") / "veche.db"
    migrate(path)
    with closing(sqlite3.connect(path)) as connection:
        yield connection


def test_both_engines_have_the_same_columns(postgres: Adapter, sqlite: sqlite3.Connection):
    expected = sqlite.execute(
        """SELECT t.name, c.name, replace(c.type, 'INTEGER', 'BIGINT'), c."notnull" OR c.pk,
            c.dflt_value IS NOT NULL OR (c.pk AND t.sql LIKE '% AUTOINCREMENT%')
        FROM sqlite_master t, pragma_table_xinfo(t.name) c
        WHERE t.type = 'table' AND t.name <> 'sqlite_sequence'"""
    )
    found = postgres.execute(
        """SELECT table_name, column_name, upper(data_type), is_nullable = 'NO',
            column_default IS NOT NULL
        FROM information_schema.columns JOIN sqlite_master ON name = table_name
        WHERE table_schema = current_schema()"""
    )
    assert set(expected) == {row for row in found if row[0] not in POSTGRES_ONLY_TABLES}


def test_both_engines_have_the_same_indexes_views_and_triggers(postgres, sqlite):
    expected = sqlite.execute("SELECT name FROM sqlite_master WHERE type <> 'table' AND sql <> ''")
    found = postgres.execute(
        """SELECT indexname FROM pg_indexes
        WHERE schemaname = current_schema() AND indexname NOT IN (SELECT conname FROM pg_constraint)
        UNION SELECT viewname FROM pg_views
        WHERE schemaname = current_schema() AND viewname NOT LIKE 'sqlite%'
        UNION SELECT tgname FROM pg_trigger WHERE NOT tgisinternal
            AND tgname <> 'record_deleted_ids'"""
    )
    assert set(found) == set(expected)


def test_text_compares_as_in_sqlite_whatever_the_database_default(postgres: Adapter):
    assert postgres.execute("SELECT 'a' < 'B'").fetchone()[0]
    others = postgres.execute(
        """SELECT table_name, column_name
        FROM information_schema.columns JOIN sqlite_master ON name = table_name
        WHERE table_schema = current_schema() AND data_type = 'text'
            AND collation_name IS DISTINCT FROM 'C'"""
    )
    assert others.fetchall() == []


def find_problem(postgres: Adapter, sql: str) -> str:
    """Prepare a query as for None and text values, then as for integers; return the error."""
    connection, (text, names) = postgres.driver.pgconn, translate_statement(sql)
    result = connection.prepare(b"", text.encode())
    if result.status == ExecStatus.COMMAND_OK:
        described = connection.describe_prepared(b"")
        inferred = [described.param_type(index) for index in range(len(names))]
        if odd := [n for n, oid in zip(names, inferred, strict=True) if oid not in BOUND_AS]:
            return f"neither text nor an integer: {odd}"
        result = connection.prepare(b"", text.encode(), [BOUND_AS[oid] for oid in inferred])
    return result.error_message.decode()


def test_every_query_prepares(postgres: Adapter):
    problems = {name: find_problem(postgres, sql) for name, sql in load_queries().items()}
    report = "\n".join(f"{name}: {problem}" for name, problem in problems.items() if problem)
    assert not report, report


@pytest.mark.parametrize("sql", ["SELECT instr('a', :part)", "SELECT id FROM people WHERE :flag"])
def test_sqlite_dialect_is_noticed(postgres: Adapter, sql: str):
    assert find_problem(postgres, sql)
