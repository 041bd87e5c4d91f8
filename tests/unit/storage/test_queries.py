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

from storage.database import QUERIES_DIR, load_queries
from storage.migrate import migrate

pytestmark = pytest.mark.sqlite_only

QUERY_NAME = re.compile(r"^-- name: (\w+)[$^!#<*]*$", re.MULTILINE)
PARAMETER = re.compile(r"(?<!:):([a-z_0-9]+)")
QUERY_METHODS = {"one", "find", "get", "all", "list_of", "value", "insert", "change"}
ALLOWED_FULL_SCANS = {
    "insert_deliveries": "reads its JSON parameter",
    "list_formal_ballots": "the dossier looks at every ballot",
    "list_documents": "the library shows every document; a few dozen",
    "measure_outbox_backlog": "partial index of unsent messages",
    "list_adopted_documents": "partial index of adopted versions",
    "list_possible_file_columns": "reads the schema",
    "delete_drafts_with_outsider_files": "hourly; a few drafts for each person",
    "list_roll_changes": "once for each count; a few rows per organisation",
    "list_withdrawn_consents": "only on restore",
    "list_file_digests": "index only; for `check` and backups",
    "list_milestones_presumed_done": "the roadmap shows every milestone; a few dozen",
    "list_inactive_organisations": "only for organisers; one row per organisation",
    "list_current_details": "only on erasure",
    "list_notices_to_redact": "only on erasure",
    "list_personal_details": "only on erasure",
    "list_official_names": "only on erasure",
    "list_all_searches": "only on erasure",
    "list_parsed_uploads": "only on erasure",
    "list_duplicate_contacts": "only on erasure",
    "count_connected_pairs": "partial index of accepted requests",
    "list_projects": "the list and the export show every project; a few dozen",
    "clear_project_priorities": "once for each priority ballot",
    "list_announced_fingerprints": "weekly; index only",
    "list_pending_replies": "read once at start-up, normally empty",
    "count_attendance": "index only, a few thousand rows, if quorum is at risk",
    "list_pending_applications": "partial index of pending rows",
    "hold_due_deliveries": "once after a restore; partial index of pending rows",
    "close_all_handovers": "once after a restore",
    "delete_all_sessions": "once after a restore",
    "revoke_all_invitations": "once after a restore",
    "delete_link_codes": "holds only the codes of 15 minutes",
    "list_open_action_items_for_organisation": "partial index of open action items",
    "search_cards": "a hundred participants at most, found by an index",
    "list_decisions_without_ballot": "decisions without a ballot, a few dozen a year",
    "list_review_responses": "every organisation is asked",
    "list_unanswered_document_reviews": "partial index of unanswered comments",
    "list_draft_minutes": "partial index of drafts",
    "list_unsigned_minutes": "partial index of unsigned minutes",
    "list_open_action_items": "partial index of open action items",
    "list_organisations": "import and export need every organisation",
    "list_representatives_of_all_organisations": "import and export need every representative",
    "list_former_people": "an import is compared with every former representative",
    "list_uploads_awaiting_votes": "partial index of pending rows",
    "list_published_ballot_ids": "ids only, a few dozen a year",
    "list_journal_ballot_ids": "only for `journal verify` and once after an upgrade",
    "list_unpublished_ballots": "partial index of drafts",
    "list_announcement_ids": "ids only, a few hundred a year",
    "list_sent_announcement_ids": "ids only, a few hundred a year",
    "list_staff_appointments": "a few dozen roles a year",
    "delete_unchanged_drafts": "hourly; a few drafts for each person",
    "list_secret_votes": "one row per secret ballot, a few a year",
    "list_meeting_ids": "ids only, a few dozen a year",
    "void_setup_codes": "one row per start until there is an organiser",
}
"""Queries that may scan a whole table or index, each with the reason."""


@cache
def sql_by_name() -> dict[str, str]:
    queries = aiosql.from_path(QUERIES_DIR, "aiosqlite", mandatory_parameters=False)
    names = [name for name in queries.available_queries if not name.endswith("_cursor")]
    return {name: getattr(queries, name).sql for name in names}


def defined_query_names() -> list[str]:
    return [
        name
        for path in sorted(QUERIES_DIR.glob("*.sql"))
        for name in QUERY_NAME.findall(path.read_text(encoding="utf-8"))
    ]


def used_query_names() -> Iterator[str]:
    """Yield the query names that repositories pass as string literals."""
    for path in sorted(QUERIES_DIR.parent.rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            match node:
                case ast.Call(
                    func=ast.Attribute(attr=method, value=ast.Attribute(attr="_sql")),
                    args=[ast.Constant(value=str(name)), *_],
                ) if method in QUERY_METHODS:
                    yield name
                case ast.Call(func=ast.Attribute(attr="_list"), args=[ast.Constant(str(name)), *_]):
                    yield name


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
        for path in sorted(QUERIES_DIR.glob("*.sql"))
        for name, comment in re.findall(
            r"^-- name: (\w+).*\n((?:--.*\n)*)", path.read_text(encoding="utf-8"), re.MULTILINE
        )
        if not re.fullmatch(r"-- \S.*[.:;]\n", comment, re.DOTALL)
    ]
    assert undocumented == []


def test_defined_and_used_query_names_match():
    assert set(used_query_names()) == set(sql_by_name())


@pytest.mark.parametrize("name", sorted(sql_by_name()))
def test_query_compiles_and_has_no_unexpected_full_scan(name: str, schema: sqlite3.Connection):
    plan = query_plan(schema, sql_by_name()[name])
    stops_early = "LIMIT" in sql_by_name()[name] and not any("ORDER BY" in step for step in plan)
    full_scans = [step for step in plan if is_full_scan(step, stops_early=stops_early)]

    assert bool(full_scans) == (name in ALLOWED_FULL_SCANS), full_scans


def test_full_scan_check_detects_an_unindexed_query(schema: sqlite3.Connection):
    plan = query_plan(schema, "SELECT * FROM people WHERE name = :name ORDER BY language LIMIT 1")

    assert plan == ["SCAN people", "USE TEMP B-TREE FOR ORDER BY"]
    assert is_full_scan(plan[0], stops_early=False)


def test_allowed_full_scans_name_existing_queries():
    assert ALLOWED_FULL_SCANS.keys() <= sql_by_name().keys()


def test_queries_use_no_sqlite_specific_syntax():
    sqlite_only = r"\b(rowid|OR (IGNORE|REPLACE|ABORT)|datetime\(|strftime|ifnull|GLOB|PRAGMA)\b"
    assert [
        name for name, sql in sql_by_name().items() if re.search(sqlite_only, sql, re.IGNORECASE)
    ] == []


def test_query_files_are_named_after_storage_modules():
    modules = {path.stem for path in QUERIES_DIR.parent.rglob("*.py")}
    assert {path.stem for path in QUERIES_DIR.glob("*.sql")} <= modules


@pytest.mark.parametrize(
    "name",
    [
        n
        for n, sql in sql_by_name().items()
        if {"person_id", "telegram_id"} & {*PARAMETER.findall(sql)}
    ],
)
def test_per_person_query_does_not_search_by_status_alone(
    schema: sqlite3.Connection, name: str
) -> None:
    """Nearly all participants share one status, so such a search reads almost every row.

    Meetings are exempt: only a few are scheduled at a time.
    """
    status_search = re.compile(r"SEARCH \w+ USING .*INDEX (?!meetings_)\w+ \(status=\?\)")
    assert [
        step for step in query_plan(schema, sql_by_name()[name]) if status_search.fullmatch(step)
    ] == []
