"""Console commands, stored files and moves between engines, as an ordinary PostgreSQL role."""

from __future__ import annotations

import asyncio
import json
import os
import re
import secrets
import shutil
import signal
import socket
import sqlite3
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path
from zipfile import ZipFile

import psycopg
import pytest
from pydantic import SecretStr

from bot.app.admin.archives import list_backups
from bot.app.admin.backups import BackupWorker
from bot.app.admin.checks import check_cluster
from bot.app.admin.data_check import RefusedDataError
from bot.app.admin.engine import select_engine
from bot.app.admin.startup import is_sqlite_data_left_behind, open_configured_database
from bot.config.errors import FatalError
from bot.config.settings import Settings, allowed_env_names
from bot.runtime.file_store import MAX_FILE_BYTES, FileStore, open_file_contents
from storage.database import ClusterOwnedError, DatabaseUnavailableError
from storage.files import NewFile
from storage.readonly import list_tables
from storage.store import Store
from tests.support import fork_server
from tests.support.bot_process import free_port
from tests.support.demo import open_demo
from tests.support.plugins import collect
from tests.support.postgres_server import SERVER_ACCOUNT, PostgresServer, run_postgres
from tests.support.programs import require_program
from tests.support.stopped_cluster import add_numbered_organiser, appoint, list_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import START_TIME, make_settings

PASSWORD = "correct-horse"
NOW = START_TIME + timedelta(minutes=1)


@dataclass
class Cluster:
    """A data folder and a DATABASE_URL, which is empty for SQLite."""

    folder: Path
    url: str = ""
    minutes_passed: int = 0
    secret_key: str = "k" * 32
    data_dir: str = "data"

    @property
    def settings(self) -> Settings:
        return make_settings(self.folder / "data", database_url=SecretStr(self.url))

    def run(self, *arguments: object, exit_code: int = 0, **environment: str) -> str:
        """Run a command a minute after the previous one; return all that it printed."""
        self.folder.mkdir(exist_ok=True)
        self.minutes_passed += 1
        output, clock = self.folder / "output", self.folder / "clock"
        output.write_text("")
        clock.write_text((NOW + timedelta(minutes=self.minutes_passed)).isoformat())
        inherited = {k: v for k, v in os.environ.items() if k not in allowed_env_names()}
        settings = {"DATABASE_URL": self.url, "VECHE_ENV": "test", "TEST_CLOCK_FILE": str(clock)}
        settings |= {"DATA_DIR": self.data_dir} if self.data_dir else {}
        settings |= {"SECRET_KEY": self.secret_key} if self.secret_key else {}
        process = fork_server.start(
            *(fork_server.run_cli, *map(str, arguments)),
            folder=self.folder,
            environment=inherited | settings | environment,
            output=output,
        )
        process.join(HANG_TIMEOUT_SECONDS)
        process.kill()
        assert process.exitcode == exit_code, output.read_text()
        return output.read_text()

    def json(self, *arguments: object) -> dict:
        return json.loads(self.run(*arguments, "--json"))[0]

    def back_up(self) -> Path:
        return self.folder / self.json("backup")["path"]

    def connect(self) -> psycopg.Connection:
        return psycopg.connect(self.url, autocommit=True, options="-c search_path=veche_default")

    def sql(self, statement: str) -> list[tuple]:
        with self.connect() as connection:
            cursor = connection.execute(statement)
            return cursor.fetchall() if cursor.description else []


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresServer]:
    with run_postgres("fsync=off") as server:
        rules = "host all veche 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n"
        (server.folder / "data" / "pg_hba.conf").write_text(rules)
        server.run("pg_ctl", "reload")
        with psycopg.connect(server.url, autocommit=True) as connection:
            for role in ("operator", "stranger"):
                connection.execute(f"CREATE ROLE {role} LOGIN PASSWORD '{PASSWORD}'")
        yield server


@pytest.fixture
def cluster(server: PostgresServer, tmp_path: Path) -> Cluster:
    """A cluster in an empty database of its own."""
    name = f"test_{secrets.token_hex(4)}"
    with psycopg.connect(server.url, autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name} OWNER operator")
    return Cluster(tmp_path, f"postgresql://operator:{PASSWORD}@127.0.0.1:{server.port}/{name}")


@pytest.fixture(scope="module")
def demo_backup(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A backup of the demo cluster, made on SQLite."""
    demo = Cluster(tmp_path_factory.mktemp("demo"))

    async def seed() -> None:
        demo.settings.data_dir.mkdir()
        async with open_demo(demo.settings.data_dir):
            pass

    asyncio.run(seed())
    return demo.back_up()


@pytest.fixture
def demo(cluster: Cluster, demo_backup: Path) -> Cluster:
    cluster.run("restore", demo_backup)
    return cluster


def read_archive(archive: Path) -> dict[str, object]:
    """Return the rows by table, the schema, and the stored files by name."""
    with ZipFile(archive) as packed, closing(sqlite3.connect(":memory:")) as connection:
        connection.deserialize(packed.read("veche.db"))
        tables = [*list_tables(connection), "(SELECT name, sql FROM sqlite_master)"]
        rows = {t: sorted(connection.execute(f"SELECT * FROM {t}"), key=repr) for t in tables}
        return rows | {n: packed.read(n) for n in packed.namelist() if n.startswith("files/")}


def edit_database(archive: Path, folder: Path, script: str) -> Path:
    """Return the archive's database as a bare file, changed by an SQL script."""
    with ZipFile(archive) as packed:
        path = Path(packed.extract("veche.db", folder / "edited"))
    with closing(sqlite3.connect(path)) as connection:
        connection.executescript(script)
    return path


def test_a_move_to_postgres_and_back_equals_two_restores_on_sqlite(
    cluster: Cluster, demo_backup: Path
):
    reference = Cluster(cluster.folder / "reference")
    assert cluster.json("restore", demo_backup) == reference.json("restore", demo_backup)
    moved, unmoved = cluster.json("backup"), reference.json("backup")
    archive = cluster.folder / moved["path"]
    assert moved["totals"] == unmoved["totals"]
    assert read_archive(archive) == read_archive(reference.folder / unmoved["path"])
    assert {path.name for path in cluster.settings.data_dir.iterdir()} == {"backups"}

    back = Cluster(cluster.folder / "back", minutes_passed=reference.minutes_passed)
    shown = "{rows} rows, {files} files, journal head {journal_head:.16}".format_map(
        moved["totals"]
    )
    assert shown in back.run("restore", archive)
    reference.run("restore", reference.folder / unmoved["path"])
    assert read_archive(back.back_up()) == read_archive(reference.back_up())


def test_ids_of_deleted_rows_stay_used_after_a_move_to_postgres_and_back(
    cluster: Cluster, demo_backup: Path
):
    last_id = "SELECT seq FROM sqlite_sequence WHERE name = 'account_messages'"
    add_and_delete = """
        INSERT INTO account_messages (id, channel, address, body, not_before, expires_at)
        VALUES ({}, 'email', '', '', 0, 0); DELETE FROM account_messages"""
    cluster.run("restore", demo_backup)  # for its files, which a bare database lacks
    cluster.run("restore", edit_database(demo_backup, cluster.folder, add_and_delete.format(500)))
    cluster.sql(add_and_delete.format("DEFAULT"))
    assert cluster.sql(last_id) == [(501,)]

    back = Cluster(cluster.folder / "back")
    back.run("restore", cluster.back_up())

    with closing(sqlite3.connect(back.settings.database_path)) as connection:
        assert connection.execute(last_id).fetchall() == [(501,)]


@pytest.mark.parametrize(
    "change",
    [
        "ALTER TABLE schema_version DROP checksum; UPDATE schema_version SET version = 71",
        "UPDATE schema_version SET checksum = checksum + 1",
    ],
)
def test_the_schema_of_a_development_version_is_refused(
    demo: Cluster, demo_backup: Path, change: str
):
    demo.sql(change)
    before = demo.sql("SELECT * FROM journal ORDER BY id")

    for command in ("check", "backup", f"restore {demo_backup}"):
        assert "made by a development version" in demo.run(*command.split(), exit_code=1)
    with pytest.raises(FatalError, match="made by a development version"):
        asyncio.run(open_configured_database(demo.settings))
    assert demo.sql("SELECT * FROM journal ORDER BY id") == before


def test_reading_commands_print_the_same_as_on_sqlite_while_a_worker_owns_the_cluster(
    demo: Cluster, demo_backup: Path
):
    reference = Cluster(demo.folder / "reference")
    reference.run("restore", demo_backup)
    number = demo.sql("SELECT MIN(id) FROM ballots WHERE final_at IS NOT NULL")[0][0]
    with select_engine(demo.settings).lock():
        for command in (
            "journal verify",
            f"ballot export {number} ballot.json",
            "export participants list.csv",
            *collect("installation", "READING_COMMAND"),
        ):
            expected = reference.run(*command.split())
            expected = expected.replace(str(reference.folder), str(demo.folder))
            assert demo.run(*command.split()) == expected
        [problem] = json.loads(demo.run("check", "--json", exit_code=1))
        assert problem["code"] == "jobs-late"  # the lock is held, but no bot is running
        assert "Verified" in demo.run("backup")
        assert "Nothing was changed" in demo.run("restore", "--dry-run", demo_backup)
        assert "stop it and any standby" in demo.run("restore", demo_backup, exit_code=1)
    assert (demo.folder / "list.csv").read_text() == (reference.folder / "list.csv").read_text()


def test_a_restore_without_any_settings_says_where_the_data_went(tmp_path: Path, demo_backup: Path):
    report = Cluster(tmp_path / "elsewhere", data_dir="").run("restore", demo_backup)
    assert f"Warning: the data are in {tmp_path / 'elsewhere' / 'data'}" in report


def test_commands_explain_themselves_before_the_first_start(cluster: Cluster):
    report = cluster.run("check")
    assert "No problems found" in report
    assert "Telegram and email were not checked" in report
    assert "SECRET_KEY: it is required" in replace(cluster, secret_key="").run("check", exit_code=1)
    assert "nothing to back up" in cluster.run("backup", exit_code=1)
    assert "first start" in cluster.run("organiser", exit_code=1)
    appoint(cluster.settings, 7)
    assert cluster.json("organiser")["code"]


def erase_somebody(cluster: Cluster) -> str:
    """Erase a listed person, log the erasure as a running bot does, and return their ref."""

    def erase(store: Store) -> str:
        person = store.people.get(store.listings.get(1).person_id)
        assert person.name
        store.privacy.erase(person.id, NOW, scans=[])
        return person.ref

    async def write() -> str:
        database = await open_configured_database(cluster.settings)
        try:
            return await database.transaction(erase)
        finally:
            await database.close()

    ref = asyncio.run(write())
    select_engine(cluster.settings).log_erasures([ref])
    return ref


def is_erased(cluster: Cluster, ref: str) -> bool:
    person = select_engine(cluster.settings).read(lambda store: store.people.find_by_ref(ref))
    return person is None or person.name is None


def test_an_erasure_outlives_the_schema_and_the_data_folder(demo: Cluster, demo_backup: Path):
    ref = erase_somebody(demo)
    demo.sql("DROP SCHEMA veche_default CASCADE")
    shutil.rmtree(demo.settings.data_dir)
    demo.run("restore", demo_backup)
    assert is_erased(demo, ref)


@pytest.mark.parametrize("uses_postgres", [True, False])
def test_a_copy_of_the_backups_folder_is_complete(
    cluster: Cluster, demo_backup: Path, uses_postgres: bool
):
    """It includes the erasure and the stop that came after the newest archive."""
    cluster = cluster if uses_postgres else Cluster(cluster.folder)
    cluster.run("restore", demo_backup)
    archive = cluster.back_up()
    settings, before = cluster.settings, read_archive(archive)

    def withdraw(store: Store) -> tuple[str, str]:
        person = store.people.get(store.listings.get(1).person_id)
        store.privacy.erase(person.id, NOW, scans=[])
        address = next(each.email for each in store.privacy.list_known() if each.email)
        store.email_stops.add(address, NOW + timedelta(hours=1))
        return person.ref, address

    async def serve() -> tuple[str, str]:
        database = await open_configured_database(settings)
        try:
            withdrawn = await database.transaction(withdraw)
            files = FileStore(open_file_contents(settings), database, None, now=lambda: NOW)
            await BackupWorker(settings, database, files, now=lambda: NOW).finish_erasures()
            return withdrawn
        finally:
            await database.close()

    ref, address = asyncio.run(serve())
    copy = shutil.copytree(settings.backups_dir, cluster.folder / "elsewhere")
    shutil.rmtree(settings.data_dir)
    if uses_postgres:
        cluster.sql("DROP SCHEMA veche_default, veche CASCADE")

    assert "Warning" not in cluster.run("restore", copy / archive.name)

    assert is_erased(cluster, ref)
    restored = cluster.back_up()
    stopped = "SELECT address FROM identities WHERE is_stopped = 1"
    with closing(sqlite3.connect(edit_database(restored, cluster.folder, ""))) as connection:
        assert (address,) in connection.execute(stopped).fetchall()
    after = read_archive(restored)
    assert any(name.startswith("files/") for name in before)
    assert after.keys() == before.keys()
    for table in ("organisations", "votes", "minutes", "documents"):
        assert after[table] == before[table]


@pytest.mark.parametrize("starts_on_postgres", [True, False])
def test_an_erasure_on_one_engine_is_repeated_on_the_other(
    cluster: Cluster, demo_backup: Path, starts_on_postgres: bool
):
    engines = [cluster, Cluster(cluster.folder)]
    first, second = engines if starts_on_postgres else reversed(engines)
    first.run("restore", demo_backup)
    ref = erase_somebody(first)
    second.run("restore", demo_backup)
    assert is_erased(second, ref)


@pytest.mark.parametrize("remaining", ["backups", "files"])
def test_a_lost_schema_is_not_replaced_with_an_empty_one(
    demo: Cluster, demo_backup: Path, remaining: str
):
    async def start() -> None:
        await (await open_configured_database(demo.settings)).close()

    if remaining == "backups":
        demo.back_up()
    else:  # as after a move from SQLite that skipped the restore
        open_file_contents(Cluster(demo.folder).settings).write(sha256(b"a").hexdigest(), b"a")
    demo.sql("DROP SCHEMA veche_default CASCADE")
    for _ in range(2):  # the first attempt leaves a schema without tables
        with pytest.raises(FatalError, match=r"veche_default is missing.*restore FILE"):
            asyncio.run(start())
    for command in ("check", "backup", "organiser"):
        assert "has backups or files" in demo.run(*command.split(), exit_code=1)
    demo.run("restore", demo_backup)
    asyncio.run(start())


async def test_a_start_notices_sqlite_data_that_were_not_moved(cluster: Cluster, demo_backup: Path):
    async def is_left_behind() -> bool:
        database = await open_configured_database(cluster.settings)
        try:
            return await is_sqlite_data_left_behind(database, cluster.settings)
        finally:
            await database.close()

    assert not await is_left_behind()
    Cluster(cluster.folder).run("restore", demo_backup)
    assert await is_left_behind()
    cluster.run("restore", "--force", cluster.settings.database_path)
    assert not await is_left_behind()


def test_restore_keeps_the_replaced_data_and_the_schemas_lock_key(demo: Cluster, demo_backup: Path):
    find_oid = "SELECT oid FROM pg_namespace WHERE nspname = 'veche_default'"
    oid = demo.sql(find_oid)
    appoint(demo.settings, 777)
    kept = demo.json("restore", demo_backup)["kept"]
    assert 777 not in list_organisers(demo.settings)
    demo.run("restore", kept)
    assert 777 in list_organisers(demo.settings)
    assert demo.sql(find_oid) == oid
    with pytest.raises(psycopg.IntegrityError, match="append-only"):
        demo.sql("DELETE FROM journal")


@pytest.mark.parametrize("table", ["votes", "activity"])
def test_a_restore_that_fails_while_loading_changes_nothing(
    demo: Cluster, demo_backup: Path, table: str
):
    before = read_archive(demo.back_up())
    bad = edit_database(demo_backup, demo.folder, f"UPDATE {table} SET at = 'yesterday'")
    error = demo.run("restore", bad, exit_code=1)
    assert error.count("\n") == 1
    assert "unchanged" in error
    assert read_archive(demo.back_up()) == before


def test_restore_says_how_to_replace_a_damaged_schema(demo: Cluster, demo_backup: Path):
    demo.sql("ALTER TABLE votes DROP COLUMN at CASCADE")
    assert "ALTER SCHEMA" in demo.run("restore", demo_backup, exit_code=1)
    demo.sql("ALTER SCHEMA veche_default RENAME TO damaged")
    demo.run("restore", demo_backup)
    demo.run("journal", "verify")


def test_any_text_can_be_loaded(cluster: Cluster, demo_backup: Path):
    script = r"UPDATE people SET name = 'a' || char(0, 9, 10) || '\N' WHERE id = 1"
    cluster.run("restore", edit_database(demo_backup, cluster.folder, script))
    assert cluster.sql("SELECT name FROM people WHERE id = 1") == [("a\ufffd\t\n\\N",)]


@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        ("password", "password authentication failed"),
        ("database", "does not exist"),
        ("privileges", "permission denied"),
        ("server", "refused"),
        ("option", "malformed"),
        ("port", "port"),
    ],
)
def test_a_wrong_url_gets_one_line_without_the_password(
    cluster: Cluster, demo_backup: Path, fault: str, reason: str
):
    address = cluster.url.partition("@")[2].partition("/")[0]
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        cluster.url = {
            "password": cluster.url.replace(PASSWORD, f"{PASSWORD}2"),
            "database": f"{cluster.url}2",
            "privileges": cluster.url.replace("operator", "stranger"),
            "server": cluster.url.replace(address, f"127.0.0.1:{unused.getsockname()[1]}"),
            "option": f"{cluster.url}?colour=red",
            "port": cluster.url.replace(address, "127.0.0.1:port"),
        }[fault]
        for command in (
            "backup",
            f"restore {demo_backup}",
            "journal verify",
            "organiser",
            "export votes votes.csv",
            "ballot export 1 ballot.json",
        ):
            (line,) = cluster.run(*command.split(), exit_code=1).splitlines()
            assert "DATABASE_URL" in line
            assert reason in line
            assert PASSWORD not in line
        report = cluster.run("check", exit_code=1)
    assert re.search("database-unusable: .*: DATABASE_URL", report)
    assert PASSWORD not in report


@contextmanager
def behind_pgbouncer(cluster: Cluster, server: PostgresServer, options: str) -> Iterator[Cluster]:
    """Yield the cluster as it is reached through a PgBouncer with these lines of settings."""
    port = free_port()
    users, settings = server.folder / f"{port}.users", server.folder / f"{port}.ini"
    users.write_text(f'"operator" "{PASSWORD}"\n')
    settings.write_text(
        f"[databases]\n* = host=127.0.0.1 port={server.port}\n[pgbouncer]\n"
        f"listen_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n"
        f"auth_type = scram-sha-256\nauth_file = {users}\n{options}\n"
    )
    for path in (users, settings):
        path.chmod(0o644)
    command = [require_program("pgbouncer"), settings]
    with subprocess.Popen(
        command, user=SERVER_ACCOUNT, stderr=subprocess.PIPE, text=True
    ) as pooler:
        try:
            assert any("process up" in line for line in pooler.stderr)
            yield replace(cluster, url=cluster.url.replace(f":{server.port}/", f":{port}/"))
        finally:
            pooler.kill()


@pytest.mark.parametrize("round_robin", [0, 1])
def test_pooling_by_transaction_is_refused_in_one_line(
    cluster: Cluster, server: PostgresServer, round_robin: int
):
    options = f"pool_mode = transaction\nserver_round_robin = {round_robin}"
    with behind_pgbouncer(cluster, server, options) as pooled:
        with pooled_transaction(pooled), pooled_transaction(pooled):
            pass  # the pool now has two server processes to choose from
        start = {"BOT_TOKEN": "1:a", "TELEGRAM_API_URL": "http://127.0.0.1:9"}
        for output in (pooled.run("run", exit_code=1, **start), pooled.run("check", exit_code=1)):
            [line] = output.splitlines()
            assert "connect directly or in session mode" in line


@contextmanager
def pooled_transaction(cluster: Cluster) -> Iterator[None]:
    with psycopg.connect(cluster.url) as connection:
        connection.execute("SELECT 1")
        yield


async def test_pooling_by_session_works(cluster: Cluster, server: PostgresServer):
    with behind_pgbouncer(cluster, server, "pool_mode = session") as pooled:
        database = await open_configured_database(pooled.settings)
        try:
            await database.transaction(lambda store: add_numbered_organiser(store, 7))
            with pytest.raises(ClusterOwnedError):
                await open_configured_database(pooled.settings)
        finally:
            await database.close()
        pooled.run("restore", pooled.back_up())
        assert list_organisers(pooled.settings) == [7]


async def test_the_largest_file_is_stored_repaired_and_in_the_daily_backup(cluster: Cluster):
    settings, content = cluster.settings, os.urandom(MAX_FILE_BYTES)
    database = await open_configured_database(settings)
    try:
        files = FileStore(open_file_contents(settings), database, None, now=lambda: NOW)
        reference = await files.add("scan.pdf", content)
        cluster.sql("UPDATE file_contents SET content = 'damaged'")
        assert await files.read(reference) is None
        await files.add("scan.pdf", content)
        assert await files.read_or_download(reference) == content
        await BackupWorker(settings, database, files, now=lambda: NOW)._run_once()
    finally:
        await database.close()
    (archive,) = list_backups(settings)
    assert read_archive(archive)[f"files/{sha256(content).hexdigest()}"] == content


async def test_a_former_owner_cannot_delete_what_the_new_owner_is_saving(cluster: Cluster):
    contents, digest = open_file_contents(cluster.settings), sha256(b"text").hexdigest()
    former = await open_configured_database(cluster.settings)
    cluster.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_locks WHERE locktype = 'advisory'")
    owner = await open_configured_database(cluster.settings)
    try:
        contents.write(digest, b"text")
        contents.write("0" * 64, b"unused")
        with pytest.raises(DatabaseUnavailableError):
            await FileStore(contents, former, None, now=lambda: NOW).delete_unreferenced()
        new_file = NewFile("document:1", "a.txt", 4, NOW)
        await owner.transaction(lambda store: store.files.mark_stored(new_file, digest))
        await FileStore(contents, owner, None, now=lambda: NOW).delete_unreferenced()
    finally:
        await former.close()
        await owner.close()
    assert contents.list_digests() == [digest]


async def test_closing_does_not_wait_for_a_frozen_server(cluster: Cluster, monkeypatch):
    monkeypatch.setattr("storage.postgresql.ownership.RELEASE_TIMEOUT_SECONDS", 0.1)
    database = await open_configured_database(cluster.settings)
    await database.read(lambda store: store.journal.verify())
    others = "SELECT pid FROM pg_stat_activity WHERE usename = user AND pid <> pg_backend_pid()"
    backend_ids = [pid for (pid,) in cluster.sql(f"{others} AND datname = current_database()")]
    assert len(backend_ids) >= 2
    try:
        for pid in backend_ids:
            os.kill(pid, signal.SIGSTOP)
        await asyncio.wait_for(database.close(), HANG_TIMEOUT_SECONDS)
    finally:
        for pid in backend_ids:
            os.kill(pid, signal.SIGCONT)


async def test_earlier_versions_of_secret_votes_leave_the_tables_file(
    demo: Cluster, server: PostgresServer
):
    def count_copies() -> int:
        with psycopg.connect(server.url, autocommit=True) as connection:
            connection.execute("CHECKPOINT")
        ((path,),) = demo.sql("SELECT pg_relation_filepath('secret_votes')")
        return (server.folder / "data" / path).read_bytes().count(b"first-code")

    database = await open_configured_database(demo.settings)
    try:
        await database.transaction(lambda s: s.votes.add_secret_choice(1, "first-code", "for"))
        await database.transaction(lambda s: s.votes.add_secret_choice(1, "next-code", "against"))
        with demo.connect() as reader, reader.transaction():
            reader.execute("SELECT * FROM secret_votes")
            assert not await database.truncate_wal()
        assert count_copies() == 2
        assert await database.truncate_wal()
        assert count_copies() == 1
    finally:
        await database.close()


def test_init_generates_the_key_and_a_lost_schema_is_not_replaced(cluster: Cluster) -> None:
    """The data folder has no backups to show the loss."""
    cluster.secret_key = ""
    values = ("BOT_TOKEN=1:a", "TELEGRAM_API_URL=http://127.0.0.1:1", f"HTTP_PORT={free_port()}")
    assert "/start " in cluster.run("init", "--no-check", *(f"--set={each}" for each in values))
    assert re.search(r"SECRET_KEY='\w{64}'", (cluster.folder / ".env").read_text())
    cluster.sql("DROP SCHEMA veche_default CASCADE")
    assert "init --start-anew" in cluster.run("run", exit_code=1)


def test_data_of_a_deleted_plugin_are_refused(cluster: Cluster, monkeypatch: pytest.MonkeyPatch):
    owners = {"organisers": "notes", "meetings": "unused", "table_of_a_later_migration": "later"}
    monkeypatch.setattr("storage.plugin_tables.read_owners", lambda: owners)
    appoint(cluster.settings, 1)
    cluster.sql("UPDATE schema_version SET version = version - 1")
    version = cluster.sql("SELECT version FROM schema_version")

    with pytest.raises(RefusedDataError, match="put notes back"):
        appoint(cluster.settings, 2)

    assert cluster.sql("SELECT version FROM schema_version") == version
    assert "put notes back" in check_cluster(cluster.settings)[-1].describe()
