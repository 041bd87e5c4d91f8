"""A file for many people crosses the line once, and holds up nothing else."""

from __future__ import annotations

import asyncio
from unittest.mock import AsyncMock

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support.bot_process import wait_until
from tests.support.steps.absentee import send_vote
from tests.support.steps.files import queue_notice
from tests.support.steps.records import file_names, pdf, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

NUMBERS = (2, 3, 4, 5, 6)
READERS = [VOTER_BASE + number for number in NUMBERS]
TEXT = "Please read the charter."


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, *NUMBERS)
    await wait(world)
    return world


async def store_files(world: World, *names: str) -> list[str]:
    """Store files as the website does, and return their references."""
    return [await world.app.file_store.add(name, pdf(name).content) for name in names]


async def send_to_all(world: World, references: list[str]) -> None:
    await queue_notice(world, READERS, TEXT, references)
    await wait(world)


@pytest.mark.parametrize("names", [["a.pdf"], ["a.pdf", "b.pdf", "c.pdf"]])
async def test_each_file_is_read_and_uploaded_once_and_once_more_for_a_new_bot(
    cluster: World, monkeypatch: pytest.MonkeyPatch, names: list[str]
) -> None:
    read = AsyncMock(side_effect=cluster.app.file_store.read)
    monkeypatch.setattr(cluster.app.file_store, "read", read)
    references = await store_files(cluster, *names)
    for times in (1, 2):
        await send_to_all(cluster, references)
        assert all(file_names(cluster, reader) == names * times for reader in READERS)
        assert cluster.telegram.line.upload_counts == dict.fromkeys(names, times)
        assert read.call_count == len(names) * times
        cluster.telegram.data.files.clear()


async def test_large_album_is_uploaded_file_by_file(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.channels.telegram.upload_cache.MAX_FILE_BYTES", 20)
    await send_to_all(cluster, await store_files(cluster, "a.pdf", "b.pdf"))
    assert all(file_names(cluster, reader) == ["a.pdf", "b.pdf"] for reader in READERS)
    assert cluster.telegram.line.upload_counts == {"a.pdf": 1, "b.pdf": 1}
    assert not any("attach://" in str(call.params) for call in cluster.telegram.log)


@pytest.mark.parametrize(("kind", "unreached"), [("403", 1), ("429", 0), ("500", 0), ("lost", 0)])
async def test_one_other_message_takes_over_a_failed_upload(
    cluster: World, kind: str, unreached: int
) -> None:
    cluster.telegram.faults.add(Fault(kind, "sendDocument"))
    await send_to_all(cluster, await store_files(cluster, "a.pdf"))
    assert sum(not file_names(cluster, reader) for reader in READERS) == unreached
    assert cluster.telegram.line.upload_counts == {"a.pdf": 2}


async def test_picture_that_passes_only_as_a_document_is_not_tried_for_everybody(
    cluster: World,
) -> None:
    picture = await cluster.app.file_store.add("map.png", b"\x89PNG unreadable", "photo")
    await send_to_all(cluster, [picture])
    assert all(file_names(cluster, reader) == ["map.png"] for reader in READERS)
    assert cluster.telegram.line.upload_counts == {"map.png": 2}


async def test_vote_and_other_messages_pass_during_an_upload(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await send_vote(cluster)
    await wait(cluster)
    outbox = cluster.app.telegram_outbox
    monkeypatch.setattr("bot.runtime.delivery.outbox.MAX_IN_FLIGHT", 2)  # fewer than the readers
    line = cluster.telegram.line
    line.upload_counts.clear()
    line_is_free = asyncio.Event()
    line.sleep = lambda _seconds: line_is_free.wait()
    first, *others, voter = READERS
    references = await store_files(cluster, "a.pdf")
    await queue_notice(cluster, [first], TEXT, references)
    stop = asyncio.Event()
    sending = asyncio.create_task(outbox.run(stop))
    await wait_until(lambda: line.upload_counts)
    await queue_notice(cluster, others, TEXT, references)

    ballot = cluster.messages(voter)[-1]
    cluster.telegram.press(voter, ballot["message_id"], ballot["buttons"][0][0]["data"])
    [press] = await cluster.fetch_updates()
    await cluster.app.update_receiver.accept(press)
    await cluster.app.update_receiver.drain()
    assert texts(cluster, voter, "✓ Голос ")
    cluster.clock.tick(seconds=5)
    await queue_notice(cluster, [voter], "Other news", [])
    await wait_until(lambda: texts(cluster, voter, "Other news"))
    assert file_names(cluster, first) == []

    line_is_free.set()
    await wait_until(lambda: all(file_names(cluster, reader) for reader in (first, *others)))
    stop.set()
    outbox.wake()
    await sending
    assert line.upload_counts == {"a.pdf": 1}
