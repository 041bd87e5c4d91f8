"""Which databases are adopted and which are refused, and what adoption changes, on both engines."""

from __future__ import annotations

import asyncio
import shutil
from collections import Counter
from datetime import timedelta
from pathlib import Path

import pytest

from bot.app.admin.archives import list_backups, name_archive
from bot.app.admin.backups import ensure_backup
from bot.app.admin.checks import find_damage
from bot.app.admin.engine import select_engine
from bot.app.admin.restore import restore_backup
from bot.app.admin.startup import open_configured_database
from bot.app.registry import build_app_context
from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.readonly import list_tables
from tests.support.releases.saved import (
    EARLY_RELEASES,
    RELEASE,
    cluster_settings,
    connect,
    every_release,
    install_release,
)
from tests.support.world import START_TIME

POSTGRES_CATALOGUE = """
SELECT concat_ws(' ', table_name, rank() OVER (PARTITION BY table_name ORDER BY ordinal_position),
    column_name, data_type, collation_name, is_nullable, column_default)
FROM information_schema.columns WHERE table_schema = current_schema()
UNION SELECT conname || replace(pg_get_constraintdef(oid), ' NOT VALID', '') FROM pg_constraint
WHERE connamespace = to_regnamespace(current_schema())
UNION SELECT indexdef FROM pg_indexes WHERE schemaname = current_schema()
UNION SELECT viewname || definition FROM pg_views WHERE schemaname = current_schema()
UNION SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
UNION SELECT proname || prosrc FROM pg_proc WHERE pronamespace = to_regnamespace(current_schema())
UNION SELECT table_name FROM last_deleted_ids
UNION SELECT CAST(v AS text) FROM schema_version v
"""
SELECT_JOBS_AND_ANSWERS = """
SELECT kind || key || state, id, due_at, 0 FROM jobs
UNION SELECT subject_type, subject_id, answered_at, organisation_id FROM responses
WHERE answered_at IS NOT NULL
"""


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Those of a saved cluster that has not been adopted yet."""
    return install_release(RELEASE, tmp_path / "saved")[0]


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
    """Return every definition, without white space.

    The test of ids puts a reused PostgreSQL database's constraints back as NOT VALID.
    """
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
@every_release
def test_adopted_database_has_all_its_rows_and_the_schema_of_a_new_one(
    release: Path, tmp_path: Path
):
    settings, _facts = install_release(release, tmp_path / "saved")
    new = cluster_settings(tmp_path)
    start(new)
    before = read_rows(settings)
    work_before = execute(settings, SELECT_JOBS_AND_ANSWERS)

    start(settings)

    assert read_schema(settings) == read_schema(new)
    after = read_rows(settings)
    assert after["journal"] == before["journal"]
    if release in EARLY_RELEASES:
        assert set(execute(settings, SELECT_JOBS_AND_ANSWERS)) >= set(work_before)
        del before["responses"]  # observers no longer owe the reports that they have not given
        del before["drafts"], before["live_cards"]  # 1.3 empties the one, and replaces the other
    else:
        assert after["jobs"] == before["jobs"]
    before.pop("annual_report_texts", None)  # 1.4 drops the table
    for table, rows in before.items():
        assert after[table].total() >= rows.total(), table
    last_ids = dict(after["sqlite_sequence"].keys())
    for table, last_id in before["sqlite_sequence"]:
        assert table == "live_cards" or last_ids[table] >= last_id, table


@every_release
def test_backup_that_is_taken_before_adoption_can_be_restored(release: Path, tmp_path: Path):
    settings, facts = install_release(release, tmp_path / "saved")
    backup = select_engine(settings).back_up(tmp_path / "backup.zip", facts.saved_at)
    assert backup.totals.files

    result = restore_backup(settings, backup.path)

    assert result.missing_files == 0
    assert find_damage(settings, build_app_context(settings), START_TIME) == []


@pytest.mark.essential
def test_database_of_a_development_version_is_refused(settings: Settings):
    execute(settings, "DROP VIEW schema_checksum")
    execute(settings, "CREATE VIEW schema_checksum AS SELECT 26 AS version, 1 AS checksum")

    assert_refused_unchanged(settings, "made by a development version")


def test_older_backup_in_the_folder_does_no_harm_and_expires(settings: Settings):
    start(settings)
    name = name_archive(START_TIME - timedelta(days=1), select_engine(settings).find_cluster_uid())
    settings.backups_dir.mkdir()
    old_backup = shutil.copy(EARLY_RELEASES[0] / "backup.zip", settings.backups_dir / name)

    ensure_backup(settings, START_TIME)
    assert old_backup in list_backups(settings)
    assert find_damage(settings, build_app_context(settings), START_TIME) == []

    for days in range(400, 407):  # a week of later backups
        day = START_TIME + timedelta(days=days)
        name = name_archive(day, select_engine(settings).find_cluster_uid())
        (settings.backups_dir / name).touch()
    ensure_backup(settings, day)
    assert not old_backup.exists()
