"""The erasure log in PostgreSQL. It is outside the cluster's schema, to survive a restore."""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress

import psycopg

from storage.postgresql.adapter import Adapter
from storage.postgresql.ownership import ensure_schema

_CREATE = """
CREATE TABLE veche.erasures (
    cluster_schema TEXT COLLATE "C", ref TEXT COLLATE "C", PRIMARY KEY (cluster_schema, ref)
)
"""
_INSERT = """
INSERT INTO veche.erasures SELECT :schema, json_array_elements_text(CAST(:refs AS json))
ON CONFLICT DO NOTHING
"""
_SELECT = "SELECT ref FROM veche.erasures WHERE cluster_schema = :schema"
_LIST_TABLES = """
SELECT string_agg(quote_ident(tablename), ', ') FROM pg_tables WHERE schemaname = :schema
"""
_CREATED_MEANWHILE = (
    psycopg.errors.UniqueViolation,
    psycopg.errors.DuplicateTable,
    psycopg.errors.DuplicateObject,
)


def ensure_erasure_log(connection: Adapter) -> None:
    """Create the log's schema and the table unless they exist. Call it outside a transaction."""
    ensure_schema(connection, "veche")
    if not _has_log(connection):
        with suppress(*_CREATED_MEANWHILE):
            connection.execute(_CREATE)


def append_to_log(connection: Adapter, entries: Iterable[str]) -> bool:
    """Add entries to the cluster's log; return False if none were new."""
    params = {"schema": connection.location.schema, "refs": json.dumps(sorted(entries))}
    return connection.execute(_INSERT, params).rowcount > 0


def _has_log(connection: Adapter) -> bool:
    return bool(connection.execute("SELECT to_regclass('veche.erasures')").fetchone()[0])


def read_log(connection: Adapter) -> set[str]:
    if not _has_log(connection):
        return set()
    return {row[0] for row in connection.execute(_SELECT, {"schema": connection.location.schema})}


def vacuum(connection: Adapter) -> None:
    """Free the cluster's old row versions. Autovacuum may never get to them in a small table."""
    tables = connection.execute(_LIST_TABLES, {"schema": connection.location.schema}).fetchone()[0]
    connection.execute(f"VACUUM (SKIP_LOCKED, TRUNCATE false, INDEX_CLEANUP on) {tables}")
