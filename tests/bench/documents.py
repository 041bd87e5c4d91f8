"""Reply latency while the library reads, compares and saves versions of 100 pages."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from bot.plugins.documents.repository import DocumentRepository
from bot.runtime.file_store import FILES_FOLDER, FileStore
from storage.file_contents import FolderContents
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.actions import compare_reply_latency
from tests.bench.cluster import ORGANISATIONS, count_rows, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import run_bot
from tests.bench.results import Pair, Result, compare
from tests.support.samples.word import long_text, word_file

LATENCY_SECONDS = 15
DOCUMENTS = 20
UPLOADS_PER_DOCUMENT = 10
COMPARED_VERSIONS = "document_versions WHERE comparison IS NOT NULL"


async def measure(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_reply_latency)
    return [compare("documents.interactive_p99", rounds, "ms", against="at rest", goal=2)]


async def _reply_latency(folder: Path, _effort: Effort) -> Pair:
    await _queue_versions(await create_cluster(folder / "busy", ORGANISATIONS))
    await create_cluster(folder / "idle", ORGANISATIONS)
    async with run_bot(folder / "idle") as idle, run_bot(folder / "busy") as busy:
        compared_before = count_rows(folder / "busy", COMPARED_VERSIONS)
        latencies = await compare_reply_latency(busy.api, idle.api, LATENCY_SECONDS)
        compared = count_rows(folder / "busy", COMPARED_VERSIONS)
    assert compared_before < compared < DOCUMENTS * UPLOADS_PER_DOCUMENT, "the bot was not busy"
    return latencies


async def _queue_versions(database_path: Path) -> None:
    """Give each document unread versions that alternate between two texts."""
    blocks = long_text(100)
    edited = [block.replace("ка", "ко") if isinstance(block, str) else block for block in blocks]
    contents = word_file(*blocks), word_file(*edited)
    now = partial(datetime.now, UTC)
    database = await open_database(database_path)
    files = FileStore(FolderContents(database_path.parent / FILES_FOLDER), database, None, now=now)
    references = [await files.add("strategy.docx", content) for content in contents]

    def queue(store: Store) -> None:
        documents = store.use(DocumentRepository)
        for _ in range(DOCUMENTS):
            document_id = documents.add("Стратегия", None)
            for number in range(UPLOADS_PER_DOCUMENT + 1):
                documents.add_version(document_id, references[number % 2], "", now(), is_sent=False)

    await database.transaction(queue)
    await database.close()
