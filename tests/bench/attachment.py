"""A large file from the website goes to many people over a slow line."""

from __future__ import annotations

import asyncio
import os
import re
import statistics
import time
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from tests.bench.actions import ANNOUNCEMENT, cast_vote
from tests.bench.cluster import account_of, check_votes_saved, create_cluster, database_path
from tests.bench.effort import Effort
from tests.bench.processes import resident_megabytes, run_bot
from tests.bench.results import Result
from tests.bench.stub_api import HttpConnection, StubApi, extract_number
from tests.support.steps.files import queue_notice
from tests.support.world import Clock, World, make_settings

FILE_BYTES = 10 * 1024 * 1024
RECIPIENTS = 60
BITS_PER_SECOND = 20_000_000
GIVE_UP_SECONDS = 120
CHAT_ID = re.compile(rb'chat_id(?:=|"\r\n\r\n)(\d+)')  # in a plain or a multipart form


class SlowLineApi(StubApi):
    """Takes documents. All its connections together read at most BITS_PER_SECOND."""

    def __init__(self) -> None:
        super().__init__()
        self.line_free_at = 0.0
        self.upload_times: list[float] = []
        """When each upload began, by `time.perf_counter`."""
        self.upload_began = asyncio.Event()
        self.reached: set[int] = set()

    def create_connection(self) -> HttpConnection:
        return SlowConnection(self)

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        if method != b"senddocument":
            super().handle_call(connection, method, body)
            return
        chat = extract_number(CHAT_ID, body)
        message = {
            "message_id": next(self._ids),
            "date": int(time.time()),
            "chat": {"id": chat, "type": "private"},
            "document": {"file_id": "uploaded", "file_unique_id": "uploaded"},
        }
        connection.send_result(message)
        self.reached.add(chat)
        self._called.set()


class SlowConnection(HttpConnection):
    _stub: SlowLineApi

    def data_received(self, data: bytes) -> None:
        api = self._stub
        if b"multipart/form-data" in data:
            api.upload_times.append(time.perf_counter())
            api.upload_began.set()
        loop = asyncio.get_running_loop()
        api.line_free_at = max(api.line_free_at, loop.time()) + 8 * len(data) / BITS_PER_SECOND
        self._transport.pause_reading()
        loop.call_at(api.line_free_at, self._arrive, data)

    def _arrive(self, data: bytes) -> None:
        super().data_received(data)
        self._transport.resume_reading()


async def measure(effort: Effort) -> list[Result]:
    uploads, unreached, memory, seconds, vote = zip(*await effort.repeat(_send), strict=True)
    return [
        Result("attachment.uploads", max(uploads), goal=1),
        Result("attachment.unreached", max(unreached), goal=0),
        Result("attachment.memory", max(memory), "MB", goal=300),
        Result("attachment.time", statistics.median(seconds), "s"),
        Result("attachment.vote", statistics.median(vote), "ms", goal=1000),
    ]


async def _send(folder: Path, effort: Effort) -> tuple[int, int, float, float, float]:
    """Return one round's figures, in the order of `measure`."""
    recipients = effort.scale(RECIPIENTS)
    accounts = [account_of(number) for number in range(1, recipients + 1)]
    await create_cluster(folder, recipients)
    await _queue_file(folder, accounts)
    api = SlowLineApi()
    async with run_bot(folder, api=api) as bot:
        await api.upload_began.wait()
        assert not api.reached, "the upload ended before the vote"
        vote_latency = await cast_vote(api, recipients)
        with suppress(TimeoutError):
            async with asyncio.timeout(GIVE_UP_SECONDS):
                await api.wait_until(lambda: api.reached.issuperset(accounts))
        seconds = time.perf_counter() - api.upload_times[0]
        memory = resident_megabytes(bot.pid, "VmHWM")
    check_votes_saved(folder, 1)
    return len(api.upload_times), len(set(accounts) - api.reached), memory, seconds, vote_latency


async def _queue_file(folder: Path, accounts: list[int]) -> None:
    settings = make_settings(database_path(folder).parent)
    world = await World.open(settings, clock=Clock(datetime.now(UTC)))
    try:
        reference = await world.app.file_store.add("Устав.pdf", os.urandom(FILE_BYTES))
        await queue_notice(world, accounts, ANNOUNCEMENT, [reference])
    finally:
        await world.close()
