"""Saves the data that the present version makes, in a new folder of tests/fixtures/releases.

Run it once for each release: `.venv/bin/python -m tests.support.releases.save`.
"""

from __future__ import annotations

import asyncio
import json
import os
import re
import shutil
import socket
import sqlite3
import subprocess
import sys
import tarfile
from contextlib import closing
from datetime import UTC, datetime
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from bot.app.admin.engine import select_engine
from bot.lib.version import VERSION
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import cluster as demo
from bot.sandbox.telegram.persistence import TelegramPersistence
from tests.support import engines
from tests.support.paths import ROOT
from tests.support.postgres_engine import PostgresEngine
from tests.support.postgres_server import find_program, run_postgres
from tests.support.releases.activity import Activity
from tests.support.releases.saved import RELEASES_DIR, cluster_settings, send_emails_without_waiting
from tests.support.timeouts import HANG_TIMEOUT_SECONDS, PRODUCT_TIMEOUTS, extend_timeouts
from tests.support.web_client import FakeMailer
from tests.support.world import Clock, World

LEFT_OUT_NAMES = {"lock", "backups"}
"""A lock file holds a process id, and the backups would double the size."""


def save_release(target: Path) -> None:
    """Create the folder with the archives. Its README.md is written by hand."""
    if target.exists():
        sys.exit(f"{target} exists, and the data of a released version are never regenerated")
    extend_timeouts(*PRODUCT_TIMEOUTS)
    with TemporaryDirectory() as name:
        work = Path(name)
        saved = work / "saved"
        saved.mkdir()
        asyncio.run(_run_cluster(work / "sqlite", backup=saved / "backup.zip"))
        _pack(work / "sqlite", saved / "sqlite.tar.xz")
        _run_cluster_on_postgres(work / "postgres")
        _pack(work / "postgres", saved / "postgres.tar.xz")
        _run_demo(work / "demo")
        _pack(work / "demo", saved / "demo.tar.xz")
        shutil.copytree(saved, target)


async def _run_cluster(folder: Path, *, backup: Path | None = None) -> str:
    """Leave a stopped cluster's data in `folder`, and return its DATABASE_URL."""
    folder.mkdir()
    clock = Clock()
    demo_clock = SandboxClock(real=clock.now)
    world = await World.open(
        cluster_settings(folder),
        clock=demo_clock,
        flood_clock=count(step=60).__next__,
        mail=FakeMailer(),
    )
    send_emails_without_waiting(world)
    try:
        demo.create_accounts(world)
        await demo.seed_cluster(world, demo_clock)
        world.clock = clock
        await Activity(world).run()
        TelegramPersistence(folder / "telegram.db", world.telegram).save()
        _write_facts(folder, clock.now(), _list_emailed_links(world))
    finally:
        await world.close()
    if backup:
        select_engine(world.settings).back_up(backup, world.clock.now())
    return world.settings.database_url.get_secret_value()


def _list_emailed_links(world: World) -> list[str]:
    links = set()
    for emails in world.app.mailer.emails.values():
        for email in emails:
            links.update(re.findall(rf"{world.settings.public_url}(/\S+)", email.text))
    return sorted(links)


def _write_facts(folder: Path, saved_at: datetime, links: list[str]) -> None:
    facts = {"saved_at": saved_at.isoformat(), "emailed_links": links}
    (folder / "facts.json").write_text(json.dumps(facts, indent=1), encoding="utf-8")


def _run_cluster_on_postgres(folder: Path) -> None:
    with run_postgres("fsync=off") as server, closing(PostgresEngine(server.url)) as engine:
        engines.current = engine
        url = asyncio.run(_run_cluster(folder))
        options = ["--no-owner", "--no-privileges", "--rows-per-insert=1000"]
        dump = subprocess.check_output([find_program("pg_dump"), *options, url], text=True)
    engines.current = engines.SqliteEngine()
    # Only psql understands these commands, and the test loads the dump without it.
    dump = re.sub(r"(?m)^\\(un)?restrict \w+\n", "", dump)
    (folder / "postgres.sql").write_text(dump, encoding="utf-8")


def _run_demo(folder: Path) -> None:
    """Let the real command seed the demo, and stop it."""
    folder.mkdir()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
    command = [sys.executable, "-m", "bot", "sandbox", f"--port={port}"]
    environment = {"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT), "DATA_DIR": str(folder)}
    with subprocess.Popen(command, cwd=folder, env=environment, stdout=subprocess.PIPE) as process:
        assert any(line.startswith(b"The sandbox is open") for line in process.stdout)
        process.terminate()
        process.communicate(timeout=HANG_TIMEOUT_SECONDS)
    _write_facts(folder, datetime.now(UTC), [])


def _pack(folder: Path, archive: Path) -> None:
    for database in folder.rglob("*.db"):
        with closing(sqlite3.connect(database)) as connection:
            connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    with tarfile.open(archive, "w:xz") as tar:
        for path in sorted(folder.iterdir()):
            tar.add(path, path.name, filter=_without_local_details)


def _without_local_details(member: tarfile.TarInfo) -> tarfile.TarInfo | None:
    if Path(member.name).name in LEFT_OUT_NAMES:
        return None
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


if __name__ == "__main__":
    save_release(RELEASES_DIR / VERSION)
