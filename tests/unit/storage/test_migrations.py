"""Migrations are applied atomically, once, and after a backup."""

from __future__ import annotations

import shutil
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from pathlib import Path
from threading import Barrier

import pytest

from storage.migrate import (
    MIGRATIONS_DIR,
    NewerSchemaError,
    UnsupportedSchemaError,
    list_migrations,
    migrate,
)
from storage.sqlite import open_database
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

pytestmark = pytest.mark.sqlite_only

LATEST_VERSION = list_migrations()[-1][0]
NEXT_VERSION = LATEST_VERSION + 1
VALID_SQL = "ALTER TABLE people ADD COLUMN nickname TEXT NOT NULL DEFAULT '';\n"
FAILING_SQL = "INSERT INTO no_such_table VALUES (1);\n"
STEPS = [
    "CREATE TABLE moods (\n    id INTEGER PRIMARY KEY, -- really; yes\n    mood TEXT\n);\n",
    "INSERT INTO moods (mood) VALUES ('good; even very good');\n",
    "DROP TRIGGER journal_is_never_deleted;\n",
    "DELETE FROM restore_times;\n",
    "DROP TABLE handled_updates;\n",
    "UPDATE people SET name = 'nobody';\n",
]
MIGRATE_SCRIPT = """
import sys
from pathlib import Path
from storage.migrate import migrate
sys.stdin.readline()
print(migrate(Path(sys.argv[1])))
"""


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """A copy of the migrations folder, to which a test can add files."""
    return shutil.copytree(MIGRATIONS_DIR, tmp_path / "migrations")


@pytest.fixture
def database(tmp_path: Path) -> Path:
    """A fully migrated database with a few rows."""
    path = tmp_path / "place" / "veche.db"
    path.parent.mkdir()
    migrate(path)
    with closing(sqlite3.connect(path)) as connection:
        connection.execute("INSERT INTO restore_times VALUES ('backup', 7)")
        connection.execute(
            "INSERT INTO people (ref, name, language, created_at) VALUES ('ref', 'Ёлка', 'ru', 1)"
        )
        connection.execute(
            "INSERT INTO handled_updates (bot_id, update_id, handled_at) VALUES (1, 2, 3)"
        )
        connection.commit()
    return path


def add_migration(folder: Path, number: int, script: str) -> None:
    (folder / f"{number:04}_of_a_test.sql").write_text(script, encoding="utf-8")


def dump_database(path: Path) -> tuple[int, list[str]]:
    """Return the schema version and the lines of an SQL dump."""
    with closing(sqlite3.connect(path)) as connection:
        version = connection.execute("PRAGMA user_version").fetchone()[0]
        return version, list(connection.iterdump())


def list_other_files(database: Path) -> list[str]:
    names = {path.name for path in database.parent.iterdir()}
    return sorted(names - {f"{database.name}{suffix}" for suffix in ("", "-wal", "-shm")})


def test_new_database_gets_every_migration_and_no_backup(tmp_path: Path):
    path = tmp_path / "veche.db"

    assert migrate(path) == [number for number, _ in list_migrations()]
    assert dump_database(path)[0] == LATEST_VERSION
    assert list_other_files(path) == []


def test_migrations_are_numbered_consecutively():
    numbers = [number for number, _ in list_migrations()]
    assert numbers == list(range(numbers[0], LATEST_VERSION + 1))


def test_second_run_does_nothing(database: Path):
    before = dump_database(database)

    assert migrate(database) == []
    assert dump_database(database) == before
    assert list_other_files(database) == []


def test_pending_migration_is_applied_and_preserves_data(database: Path, folder: Path):
    add_migration(folder, NEXT_VERSION, VALID_SQL)

    assert migrate(database, folder) == [NEXT_VERSION]
    with closing(sqlite3.connect(database)) as connection:
        assert connection.execute("SELECT name, nickname FROM people").fetchall() == [("Ёлка", "")]
    assert migrate(database, folder) == []


def test_database_is_backed_up_before_migrating(database: Path, folder: Path):
    before = dump_database(database)
    add_migration(folder, NEXT_VERSION, VALID_SQL)
    migrate(database, folder)

    assert list_other_files(database) == [f"veche.db.before-{NEXT_VERSION:04}"]
    assert dump_database(database.with_name(f"veche.db.before-{NEXT_VERSION:04}")) == before


@pytest.mark.parametrize("failing_step", [0, len(STEPS)])
def test_failure_at_either_end_leaves_the_database_unchanged(
    database: Path, folder: Path, failing_step: int
):
    before = dump_database(database)
    add_migration(
        folder, NEXT_VERSION, "".join([*STEPS[:failing_step], FAILING_SQL, *STEPS[failing_step:]])
    )
    for _ in range(2):
        with pytest.raises(sqlite3.Error, match="no_such_table"):
            migrate(database, folder)
        assert dump_database(database) == before

    assert dump_database(database.with_name(f"veche.db.before-{NEXT_VERSION:04}")) == before
    add_migration(folder, NEXT_VERSION, "".join(STEPS))
    assert migrate(database, folder) == [NEXT_VERSION]


def test_pending_migrations_are_applied_in_one_transaction(database: Path, folder: Path):
    before = dump_database(database)
    add_migration(folder, NEXT_VERSION, VALID_SQL)
    add_migration(folder, NEXT_VERSION + 1, FAILING_SQL)

    with pytest.raises(sqlite3.Error, match="no_such_table"):
        migrate(database, folder)
    assert dump_database(database) == before


def test_faulty_view_leaves_the_database_unchanged_with_its_views(database: Path, folder: Path):
    before = dump_database(database)
    add_migration(folder, NEXT_VERSION, VALID_SQL)
    with (folder / "views.sql").open("a", encoding="utf-8") as views:
        views.write("CREATE VIEW unfinished AS;\n")

    with pytest.raises(sqlite3.Error, match="syntax error"):
        migrate(database, folder)
    assert dump_database(database) == before


def test_new_database_stays_empty_if_a_migration_fails(tmp_path: Path, folder: Path):
    add_migration(folder, NEXT_VERSION, FAILING_SQL)

    with pytest.raises(sqlite3.Error, match="no_such_table"):
        migrate(tmp_path / "veche.db", folder)
    assert dump_database(tmp_path / "veche.db") == (0, ["BEGIN TRANSACTION;", "COMMIT;"])


@pytest.mark.parametrize(
    "last_statement", ["DROP TABLE restore_times", "DROP TABLE restore_times -- the end\n"]
)
def test_last_statement_runs_without_a_semicolon(database: Path, folder: Path, last_statement: str):
    add_migration(folder, NEXT_VERSION, VALID_SQL + last_statement)
    migrate(database, folder)

    assert "restore_times" not in "".join(dump_database(database)[1])


@pytest.mark.parametrize(
    "script", ["DROP TABLE restore_times; DROP TABLE handled_updates;\n", "DROP TABLE ("]
)
def test_malformed_script_changes_nothing(database: Path, folder: Path, script: str):
    before = dump_database(database)
    add_migration(folder, NEXT_VERSION, VALID_SQL + script)

    with pytest.raises((sqlite3.Error, sqlite3.Warning)):
        migrate(database, folder)
    assert dump_database(database) == before


async def test_newer_database_is_refused_unchanged(database: Path):
    with closing(sqlite3.connect(database)) as connection:
        connection.execute(f"PRAGMA user_version = {NEXT_VERSION}")
    before = dump_database(database)

    with pytest.raises(NewerSchemaError):
        migrate(database)
    with pytest.raises(NewerSchemaError):
        await open_database(database)
    assert dump_database(database) == before
    assert list_other_files(database) == []


def test_database_of_an_edited_migration_is_refused_unchanged(database: Path, folder: Path):
    last = list_migrations(folder)[-1][1]
    last.write_text(last.read_text(encoding="utf-8") + VALID_SQL, encoding="utf-8")
    before = database.read_bytes()

    with pytest.raises(UnsupportedSchemaError):
        migrate(database, folder)
    assert database.read_bytes() == before
    assert list_other_files(database) == []


def test_comments_in_a_migration_may_change(database: Path, folder: Path):
    last = list_migrations(folder)[-1][1]
    last.write_text("-- A remark.\n\n" + last.read_text(encoding="utf-8"), encoding="utf-8")

    assert migrate(database, folder) == []


def test_refused_database_of_a_killed_process_keeps_its_log(database: Path, tmp_path: Path):
    with closing(sqlite3.connect(database)) as connection:
        connection.executescript("PRAGMA user_version = 71; PRAGMA application_id = 0")
        killed = shutil.copytree(database.parent, tmp_path / "killed")
    files = [killed / "veche.db", killed / "veche.db-wal"]
    before = [path.read_bytes() for path in files]

    with pytest.raises(UnsupportedSchemaError):
        migrate(killed / "veche.db")
    assert [path.read_bytes() for path in files] == before


def test_start_waits_for_another_that_is_creating_the_same_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """SQLite refuses a switch to WAL at once, without waiting, while another holds the lock."""
    path = tmp_path / "veche.db"
    other = sqlite3.connect(path, isolation_level=None)
    other.execute("BEGIN IMMEDIATE")

    class ConnectionThatOutwaitsTheOther(sqlite3.Connection):
        def execute(self, sql: str, *parameters: object) -> sqlite3.Cursor:
            if sql == "BEGIN IMMEDIATE":
                other.close()
            return super().execute(sql, *parameters)

    connect = partial(sqlite3.connect, factory=ConnectionThatOutwaitsTheOther)
    monkeypatch.setattr(sqlite3, "connect", connect)
    with closing(other):
        assert migrate(path) == [number for number, _ in list_migrations()]


def test_only_one_of_several_concurrent_processes_migrates(tmp_path: Path):
    database = tmp_path / "veche.db"
    processes = [start_migration_process(database) for _ in range(4)]
    for process in processes:
        process.stdin.write("go\n")
        process.stdin.flush()
    outputs = [process.communicate(timeout=HANG_TIMEOUT_SECONDS) for process in processes]

    assert [errors for _, errors in outputs] == [""] * 4
    applied = str([number for number, _ in list_migrations()])
    assert sorted(stdout.strip() for stdout, _ in outputs) == sorted([applied, "[]", "[]", "[]"])
    assert dump_database(database)[0] == LATEST_VERSION


def start_migration_process(database: Path) -> subprocess.Popen[str]:
    command = [sys.executable, "-c", MIGRATE_SCRIPT, str(database)]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    return subprocess.Popen(command, text=True, cwd=MIGRATIONS_DIR.parent.parent, **pipes)


def test_only_one_of_several_concurrent_threads_migrates(database: Path, folder: Path):
    add_migration(folder, NEXT_VERSION, "".join(STEPS))
    before = dump_database(database)
    barrier = Barrier(8)

    def run(_: int) -> list[int]:
        barrier.wait()
        return migrate(database, folder)

    with ThreadPoolExecutor(8) as threads:
        applied = list(threads.map(run, range(8)))

    assert sorted(applied) == [[]] * 7 + [[NEXT_VERSION]]
    assert dump_database(database.with_name(f"veche.db.before-{NEXT_VERSION:04}")) == before
