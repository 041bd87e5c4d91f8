"""Benchmark: reply latency while the library reads, compares and saves versions of 100 pages."""

from __future__ import annotations

import shutil
import sqlite3
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from datetime import UTC, datetime
from functools import partial
from hashlib import sha256
from pathlib import Path

import uvloop

from bot.core.file_store import FILES_FOLDER, FileStore
from bot.documents.library.rules import DocumentKind, DocumentUpload, Reading
from bot.documents.word.reader import read_word
from storage.file_contents import FolderContents
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.cluster import create_cluster
from tests.bench.startup import BOT_COMMAND, bot_environment, run_process
from tests.bench.stub_api import StubApi, serve_stub_api
from tests.bench.votes import p99_of_pairs, time_choice
from tests.support.samples.word import long_text, word_file

ORGANISATIONS = 1_000
PRESSES = 300
WARM_UP_PRESSES = 20
DOCUMENTS = 20
UPLOADS_PER_DOCUMENT = 10


def measure_latency_while_comparing() -> tuple[float, float]:
    """Return the p99 reply latency in seconds: (while comparing, while idle).

    Two bot processes get callbacks alternately; one starts with a queue of new versions.
    """
    return uvloop.run(_measure())


async def _measure() -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        busy, idle = Path(folder) / "busy", Path(folder) / "idle"
        (busy / "data").mkdir(mode=0o700, parents=True)
        database_path = busy / "data" / "veche.db"
        [ballot_id] = await create_cluster(database_path, organisations=ORGANISATIONS, ballots=1)
        shutil.copytree(busy, idle)
        await _queue_versions(database_path)
        pairs = []
        async with _run_bot(busy) as busy_api, _run_bot(idle) as idle_api:
            await busy_api.wait_for_messages(1)  # the notice of the first new version
            compared_before = _count_comparisons(database_path)
            for number in range(1, WARM_UP_PRESSES + PRESSES + 1):
                latency = await time_choice(busy_api, ballot_id, number, number)
                pairs.append((latency, await time_choice(idle_api, ballot_id, number, number)))
            compared = _count_comparisons(database_path)
    assert compared_before < compared < DOCUMENTS * UPLOADS_PER_DOCUMENT, "the bot was not busy"
    return p99_of_pairs(pairs[WARM_UP_PRESSES:])


async def _queue_versions(database_path: Path) -> None:
    """Give each document a version, and queue uploads that alternate between two texts."""
    blocks = long_text(100)
    edited = [block.replace("ка", "ко") if isinstance(block, str) else block for block in blocks]
    contents = word_file(*blocks), word_file(*edited)
    reading = Reading(read_word(contents[0], ""), sha256(contents[0]).hexdigest())
    now = partial(datetime.now, UTC)
    database = await open_database(database_path)
    files = FileStore(FolderContents(database_path.parent / FILES_FOLDER), database, None, now=now)
    references = [await files.add("strategy.docx", content) for content in contents]

    def queue(store: Store) -> None:
        for _ in range(DOCUMENTS):
            document_id = store.documents.add(DocumentKind.STRATEGY, "Стратегия", None)
            uploads = [DocumentUpload(each, "", ORGANISATIONS, document_id) for each in references]
            store.documents.add_version(document_id, uploads[0], reading, now())
            for number in range(1, UPLOADS_PER_DOCUMENT + 1):
                store.document_uploads.add(uploads[number % 2])

    await database.transaction(queue)
    await database.close()


def _count_comparisons(database_path: Path) -> int:
    with closing(sqlite3.connect(database_path)) as connection:
        return connection.execute("SELECT count(comparison) FROM document_versions").fetchone()[0]


@asynccontextmanager
async def _run_bot(work_dir: Path) -> AsyncIterator[StubApi]:
    async with serve_stub_api() as (stub, api_url):
        with run_process(BOT_COMMAND, work_dir, bot_environment(api_url)):
            await stub.wait_for_poll()
            yield stub
