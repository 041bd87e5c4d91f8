"""Which databases are adopted and which are refused, and what adoption changes, on both engines."""

from __future__ import annotations

import asyncio
import sqlite3
from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from bot.app.admin.checks import find_damage
from bot.app.admin.engine import select_engine
from bot.app.admin.restore import restore_backup
from bot.app.admin.startup import open_configured_database
from bot.app.registry import build_app_context
from bot.config.errors import FatalError
from bot.config.settings import POSTGRES_SCHEMA, Settings
from storage.readonly import list_tables
from storage.sql import RawConnection
from tests.support.releases.saved import RELEASE, cluster_settings, install_release
from tests.support.world import START_TIME

POSTGRES_CATALOGUE = """
SELECT concat_ws(' ', table_name, rank() OVER (PARTITION BY table_name ORDER BY ordinal_position),
    column_name, data_type, collation_name, is_nullable, column_default)
FROM information_schema.columns WHERE table_schema = current_schema()
UNION SELECT conname || pg_get_constraintdef(oid) FROM pg_constraint
WHERE connamespace = to_regnamespace(current_schema())
UNION SELECT indexdef FROM pg_indexes WHERE schemaname = current_schema()
UNION SELECT viewname || definition FROM pg_views WHERE schemaname = current_schema()
UNION SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
UNION SELECT proname || prosrc FROM pg_proc WHERE pronamespace = to_regnamespace(current_schema())
UNION SELECT table_name FROM last_deleted_ids
UNION SELECT CAST(v AS text) FROM schema_version v
"""
CONFIDENTIAL_SHARE = "UPDATE organisations SET share_disclosure = 'confidential' WHERE id = 2"
TOO_OLD = r"is older than version 1\.2\.0: first upgrade"


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Those of a saved cluster that has not been adopted yet."""
    return install_release(RELEASE, tmp_path / "saved")[0]


@contextmanager
def connect(settings: Settings) -> Iterator[RawConnection]:
    if settings.uses_postgres:
        psycopg = pytest.importorskip("psycopg")
        connection = psycopg.connect(settings.database_url.get_secret_value(), autocommit=True)
        connection.execute(f"SET search_path = {POSTGRES_SCHEMA}")
    else:
        connection = sqlite3.connect(settings.database_path, isolation_level=None)
    with closing(connection):
        yield connection


def execute(settings: Settings, statement: str) -> list[tuple]:
    with connect(settings) as connection:
        cursor = connection.execute(statement)
        return cursor.fetchall() if cursor.description else []


def start(settings: Settings) -> None:
    async def open_and_close() -> None:
        database = await open_configured_database(settings)
        await database.close()

    asyncio.run(open_and_close())


def read_schema(settings: Settings) -> set[str]:
    """Return every definition, without white space."""
    query = "SELECT COALESCE(sql, name) FROM sqlite_master"
    if settings.uses_postgres:
        query = POSTGRES_CATALOGUE
    return {"".join(definition.split()) for (definition,) in execute(settings, query)}


def read_rows(settings: Settings) -> dict[str, Counter]:
    with connect(settings) as connection:
        tables = [*list_tables(connection), "sqlite_sequence"]
        return {table: Counter(connection.execute(f"SELECT * FROM {table}")) for table in tables}


def read_everything(settings: Settings) -> object:
    if settings.uses_postgres:
        return read_schema(settings), read_rows(settings)
    return {path: path.read_bytes() for path in settings.data_dir.rglob("*") if path.is_file()}


def assert_refused_unchanged(settings: Settings, message: str) -> None:
    before = read_everything(settings)
    with pytest.raises(FatalError, match=message):
        start(settings)
    with pytest.raises(FatalError, match=message):
        find_damage(settings, build_app_context(settings), START_TIME)
    assert read_everything(settings) == before


@pytest.mark.essential
def test_adopted_database_has_all_its_rows_and_the_schema_of_a_new_one(
    settings: Settings, tmp_path: Path
):
    new = cluster_settings(tmp_path)
    start(new)
    before = read_rows(settings)

    start(settings)

    assert read_schema(settings) == read_schema(new)
    after = read_rows(settings)
    for table in ("journal", "jobs", "outbox"):
        assert after[table] == before[table], table
    del before["drafts"]  # their forms have changed
    assert after["cards"].total() >= before.pop("live_cards").total()
    for table, rows in before.items():
        assert after[table].total() >= rows.total(), table
    last_ids = dict(after["sqlite_sequence"].keys())
    for table, last_id in before["sqlite_sequence"]:
        assert table == "live_cards" or last_ids[table] >= last_id, table


def test_backup_that_is_taken_before_adoption_can_be_restored(settings: Settings, tmp_path: Path):
    backup = select_engine(settings).back_up(tmp_path / "backup.zip", START_TIME)

    restore_backup(settings, backup.path)

    assert find_damage(settings, build_app_context(settings), START_TIME) == []


@pytest.mark.essential
def test_older_database_is_refused(settings: Settings):
    for version in (1, 23):
        if settings.uses_postgres:
            execute(settings, f"UPDATE schema_version SET version = {version}")
        else:
            execute(settings, f"PRAGMA user_version = {version}")
        assert_refused_unchanged(settings, TOO_OLD)


@pytest.mark.essential
def test_confidential_values_are_refused_until_none_could_be_printed(settings: Settings):
    execute(settings, CONFIDENTIAL_SHARE)
    execute(settings, "UPDATE links SET contract = 'Secret' WHERE id = 4")  # marked by the demo
    assert_refused_unchanged(settings, r"in confidence.*\(/links/4\), [^/]*\(/participants/2\)$")

    execute(settings, "UPDATE organisations SET cluster_share = NULL WHERE id = 2")
    execute(settings, "UPDATE links SET state = 'ended' WHERE id = 4")
    execute(
        settings,
        """INSERT INTO drafts
            (person_id, form, subject, step, answers, version, is_open, changed_at)
        VALUES (1, 'link', 0, 'secret', '{"preset": "confidential"}', 1, 0, 0),
            (1, 'link_edit', 4, 'secret', '{}', 1, 0, 0),
            (1, 'organisation_edit', 2, 'secret', '{}', 1, 0, 0)""",
    )
    start(settings)

    assert execute(settings, "SELECT contract FROM links WHERE id IN (4, 18)") == [(None,)] * 2
    assert execute(settings, "SELECT subject_id FROM changes WHERE old_value = 'Secret'") == [(4,)]
    assert execute(settings, "SELECT form FROM drafts WHERE step = 'secret'") == []


@pytest.mark.sqlite_only
@pytest.mark.parametrize(
    ("statement", "message"),
    [("PRAGMA user_version = 19", TOO_OLD), (CONFIDENTIAL_SHARE, "in confidence")],
    ids=["older", "confidential"],
)
def test_such_data_can_be_backed_up_but_not_restored(
    settings: Settings, tmp_path: Path, statement: str, message: str
):
    execute(settings, statement)
    backup = select_engine(settings).back_up(tmp_path / "backup.zip", START_TIME)
    target = cluster_settings(tmp_path / "target")

    with pytest.raises(FatalError, match=message):
        restore_backup(target, backup.path)
    assert not target.database_path.exists()
