"""Benchmark: how long convening a meeting and closing a ballot hold the write transaction.

This file also runs as a script against version 0.9.0, so it may import only what that version has.
"""

from __future__ import annotations

import asyncio
import gc
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import timedelta
from pathlib import Path

from bot.address import telegram_address
from bot.meetings.scheduling_and_roles.forms import MEETING_FORM
from bot.meetings.scheduling_and_roles.handlers import submit_meeting
from bot.registry import build_app_context
from bot.ui.forms.engine import Draft
from bot.ui.i18n import Language
from bot.ui.permissions import Actor
from bot.ui.request import Request, Sender
from storage.store import Store
from tests.bench import cluster
from tests.bench.cluster import OPENS_AT, account_of, create_cluster
from tests.bench.tally import measure_tally_scaling
from tests.support.paths import ROOT
from tests.support.world import make_settings

BASELINE_COMMIT = "b71a3478"
"""Version 0.9.0, the last one that rendered and inserted every notice on its own."""
ORGANISATIONS = 3000
WARM_UP_ORGANISATIONS = 30
ANSWERS = {
    "meeting_title": "Общее собрание участников кластера",
    "meeting_starts": (OPENS_AT + timedelta(days=40)).isoformat(),
    "meeting_place": "Новосибирск, ул. Примерная, д. 1",
    "meeting_link": "https://example.org/meeting",
    "meeting_agenda": "Отчёт за год — Анна Демидова — 20\nПлан работы — 15\nВыборы совета",
}


@contextmanager
def extract_baseline() -> Iterator[Path]:
    """Yield a temporary folder with the source of BASELINE_COMMIT; exit if Git does not have it."""
    with tempfile.TemporaryDirectory() as folder:
        archive = subprocess.run(
            ["git", "archive", BASELINE_COMMIT], cwd=ROOT, capture_output=True, check=False
        )
        if archive.returncode:
            sys.exit(
                f"This benchmark compares with commit {BASELINE_COMMIT}, which is missing here. "
                "Run it in a full clone, or after `git fetch --unshallow`."
            )
        subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
        yield Path(folder)


def measure_writer_hold(source: Path) -> dict[str, float]:
    """Return the seconds, commit included, of "convene" and "close" with the code in `source`."""
    environment = os.environ | {"PYTHONPATH": str(source)}
    command = [sys.executable, "-P", __file__]
    return dict(json.loads(subprocess.check_output(command, cwd=source, env=environment)))


async def _time_convening(folder: Path, size: int) -> float:
    path = folder / "veche.db"
    await create_cluster(path, organisations=size, ballots=0)
    with closing(sqlite3.connect(path)) as connection, connection:
        connection.execute("UPDATE people SET language = 'en' WHERE id % 10 = 0")
    app, address = build_app_context(make_settings(folder)), telegram_address(account_of(1))

    def convene(store: Store) -> None:
        actor = Actor(address, 1, f"{1:016x}")
        request = Request(OPENS_AT, store, app, actor, Language.RU, Sender(address, ""))
        submit_meeting(request, Draft(MEETING_FORM.name, answers=ANSWERS))

    database = await cluster.open_database(path)  # its own module differs between the versions
    try:
        started_at = time.perf_counter()
        await database.transaction(convene)
        seconds = time.perf_counter() - started_at
    finally:
        await database.close()
    with closing(sqlite3.connect(path)) as connection:
        queued = "SELECT 1 FROM outbox WHERE person_id = ? AND state = 'ready'"
        if not connection.execute(queued, (size,)).fetchone():
            raise LookupError("the notice was not queued")
    return seconds


def _measure_convening(size: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        return asyncio.run(_time_convening(Path(folder), size))


def main() -> None:
    _measure_convening(WARM_UP_ORGANISATIONS)  # loads the locale messages and fills the caches
    gc.freeze()  # as the server does once it has started
    convene = _measure_convening(ORGANISATIONS)
    milliseconds_per_vote, _ = measure_tally_scaling(WARM_UP_ORGANISATIONS, ORGANISATIONS)
    print(json.dumps({"convene": convene, "close": milliseconds_per_vote * ORGANISATIONS / 1000}))


if __name__ == "__main__":
    main()
