"""Named SQL queries are unique, documented, used, portable and indexed."""

from __future__ import annotations

import ast
import re
import sqlite3
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from functools import cache

import aiosql
import pytest

from bot.lib.plugins import PLUGINS_DIR
from storage.database import QUERIES_DIR, list_query_files, load_queries
from storage.migrate import migrate

pytestmark = pytest.mark.sqlite_only

QUERY_NAME = re.compile(r"^-- name: (\w+)[$^!#<*]*$", re.MULTILINE)
PARAMETER = re.compile(r"(?<!:):([a-z_0-9]+)")
QUERY_METHODS = {
    "one",
    "find",
    "get",
    "all",
    "list_of",
    "list_by_name",
    "value",
    "insert",
    "change",
}
QUERY_COMMENT = re.compile(r"^-- name: (\w+).*\n((?:--.*\n)*)", re.MULTILINE)
FULL_SCAN_REASON = re.compile(r"^-- Full scan: \S", re.MULTILINE)
SCANNED_ONLY_BY_OLDER_SQLITE = {"find_running_title"}
"""SQLite 3.40 scans its subquery, so it gives a reason that 3.54 does not need."""


@cache
def sql_by_name() -> dict[str, str]:
    found = {}
    for path in list_query_files():
        queries = aiosql.from_path(path, "aiosqlite", mandatory_parameters=False)
        for name in queries.available_queries:
            if not name.endswith("_cursor"):
                found[name] = getattr(queries, name).sql
    return found


def defined_query_names() -> list[str]:
    return [
        name
        for path in list_query_files()
        for name in QUERY_NAME.findall(path.read_text(encoding="utf-8"))
    ]


@cache
def comments_by_name() -> dict[str, str]:
    return {
        name: comment
        for path in list_query_files()
        for name, comment in QUERY_COMMENT.findall(path.read_text(encoding="utf-8"))
    }


def used_query_names() -> Iterator[str]:
    """Yield the query names that repositories pass as string literals."""
    for path in (*QUERIES_DIR.parent.rglob("*.py"), *PLUGINS_DIR.rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            match node:
                case ast.Call(
                    func=ast.Attribute(attr=method, value=ast.Attribute(attr="_sql")),
                    args=[ast.Constant(value=str(name)), *_],
                ) if method in QUERY_METHODS:
                    yield name
                case ast.Assign(targets=[ast.Name(id="_MERGE_QUERIES")], value=names):
                    yield from ast.literal_eval(names)


@pytest.fixture(scope="module")
def schema(tmp_path_factory: pytest.TempPathFactory) -> Iterator[sqlite3.Connection]:
    path = tmp_path_factory.mktemp("schema") / "veche.db"
    migrate(path)
    with closing(sqlite3.connect(path)) as connection:
        yield connection


def query_plan(schema: sqlite3.Connection, sql: str) -> list[str]:
    values = dict.fromkeys(PARAMETER.findall(sql))
    return [row[3] for row in schema.execute(f"EXPLAIN QUERY PLAN {sql}", values)]


def is_full_scan(step: str, *, stops_early: bool) -> bool:
    """Return whether a plan step is a scan that no LIMIT ends early."""
    is_scan = step.startswith("SCAN ") and step != "SCAN CONSTANT ROW"
    return is_scan and not stops_early and not step.startswith("SCAN json_each")


def test_query_names_are_unique():
    """A duplicate would silently replace the earlier query."""
    assert [name for name, count in Counter(defined_query_names()).items() if count > 1] == []
    assert set(defined_query_names()) == set(sql_by_name())


def test_queries_are_loaded_as_aiosql_reads_them():
    assert load_queries() == sql_by_name()


def test_every_query_has_a_comment():
    undocumented = [
        name
        for name, comment in comments_by_name().items()
        if not re.fullmatch(r"-- \S.*[.:;]\n", comment, re.DOTALL)
    ]
    assert undocumented == []


def test_defined_and_used_query_names_match():
    assert set(used_query_names()) == set(sql_by_name())


@pytest.mark.parametrize("name", sorted(sql_by_name()))
def test_query_compiles_and_has_no_unexpected_full_scan(name: str, schema: sqlite3.Connection):
    """A query that must read a whole table or index says why: `-- Full scan: <reason>`."""
    plan = query_plan(schema, sql_by_name()[name])
    stops_early = "LIMIT" in sql_by_name()[name] and not any("ORDER BY" in step for step in plan)
    full_scans = [step for step in plan if is_full_scan(step, stops_early=stops_early)]

    if name in SCANNED_ONLY_BY_OLDER_SQLITE and not full_scans:
        return
    assert bool(full_scans) == bool(FULL_SCAN_REASON.search(comments_by_name()[name])), full_scans


def test_full_scan_check_detects_an_unindexed_query(schema: sqlite3.Connection):
    plan = query_plan(schema, "SELECT * FROM people WHERE name = :name ORDER BY language LIMIT 1")

    assert plan == ["SCAN people", "USE TEMP B-TREE FOR ORDER BY"]
    assert is_full_scan(plan[0], stops_early=False)


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("mark_absentee_responses", "sqlite_autoindex_ballot_rolls_1 (ballot_id=? AND organis"),
        ("mark_cards_of_organisations_stale", "subject_id=? AND person_id=?)"),
    ],
)
def test_vote_finds_its_own_rows_without_reading_everybodys(name, key, schema: sqlite3.Connection):
    assert key in "\n".join(query_plan(schema, sql_by_name()[name]))


def test_spellings_of_a_mailbox_are_found_without_reading_every_address(schema: sqlite3.Connection):
    plan = query_plan(schema, sql_by_name()["list_similar_email_addresses"])

    assert "identities_by_bare_address (channel=? AND <expr>>? AND <expr><?)" in plan[0]


def test_queries_use_no_sqlite_specific_syntax():
    sqlite_only = r"\b(rowid|OR (IGNORE|REPLACE|ABORT)|datetime\(|strftime|ifnull|GLOB|PRAGMA)\b"
    assert [
        name for name, sql in sql_by_name().items() if re.search(sqlite_only, sql, re.IGNORECASE)
    ] == []


def test_query_files_are_named_after_storage_modules_or_packages():
    """Merging and erasure have files of their own, the only ones that name plug-ins' tables."""
    modules = {
        name for path in QUERIES_DIR.parent.rglob("*.py") for name in (path.stem, path.parent.name)
    }
    assert {path.stem for path in QUERIES_DIR.glob("*.sql")} <= modules | {"merging", "erasure"}


@pytest.mark.parametrize(
    "name", [name for name, sql in sql_by_name().items() if "person_id" in PARAMETER.findall(sql)]
)
def test_per_person_query_does_not_search_by_status_alone(
    schema: sqlite3.Connection, name: str
) -> None:
    """Nearly all participants share one status, so such a search reads almost every row."""
    status_search = re.compile(r"SEARCH \w+ USING .*INDEX \w+ \(status=\?\)")
    assert [
        step for step in query_plan(schema, sql_by_name()[name]) if status_search.fullmatch(step)
    ] == []
