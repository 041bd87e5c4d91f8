"""File links and cached screens work only for their owner, and only while the access lasts."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path

import pytest

from tests.plugins.documents import steps as documents
from tests.support import users
from tests.support.labels import ru
from tests.support.samples.word import DOCX_MIME, strategy_file
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, ORGANISER
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.concurrent_votes import (
    log_in_by_email,
    open_two_channel_world,
)
from tests.support.web_client import WebClient
from tests.support.world import World

SECRET = strategy_file()


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await open_two_channel_world(tmp_path)
    yield world
    await world.app.close()


async def announce_with_file(world: World) -> None:
    await world.says(ORGANISER, "/announce")
    await world.sends_file(ORGANISER, "Смета.docx", SECRET, mime=DOCX_MIME)
    await world.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await world.presses(ORGANISER, ru("form-send-announcement"))
    await world.app.file_fetcher.download_pending()


async def send_file_for_review(world: World) -> None:
    await documents.add_document(world, SECRET, name="Смета.docx")
    await documents.open_review(world, title="Смета")
    await world.app.file_fetcher.download_pending()


@pytest.mark.parametrize(
    "loss",
    ["UPDATE listings SET ended_at = :now", "UPDATE organisations SET status = 'former'"],
)
@pytest.mark.parametrize("send_file", [announce_with_file, send_file_for_review])
async def test_downloads_end_with_the_access(
    world: World, loss: str, send_file: Callable[[World], Awaitable[None]]
) -> None:
    anna = await log_in_by_email(world)
    await send_file(world)
    await anna.opens("/announcements/1" if send_file is announce_with_file else "/documents/1")
    if send_file is send_file_for_review:
        await anna.presses(ru("version-number", edition=1))
    link = anna.button("Смета.docx").action
    assert (await anna.client.get(link)).content == SECRET
    await anna.posts(command="mydata")
    saved_reply = anna.url
    assert saved_reply.startswith("/now/")

    async def list_downloads(browser: WebClient) -> list[bool]:
        paths = (link, link.replace("/file/", "/picture/"), f"/paper{saved_reply}")
        return ["content-disposition" in (await browser.client.get(path)).headers for path in paths]

    assert all(await list_downloads(anna))
    assert not any(await list_downloads(await anna.site.new_client().logs_in("vera@x.example")))
    await world.execute(loss, now=world.clock.now())
    assert not any(await list_downloads(anna))
    assert (await anna.client.get(saved_reply)).url.path == "/"


async def test_a_deleted_announcement_offers_no_file(world: World) -> None:
    anna = await log_in_by_email(world)
    await announce_with_file(world)
    world.clock.tick(minutes=2)
    await world.settle()
    await dispatch_callbacks(world, users.APPLICANT, ["file:1:1:announcement"])  # a second copy
    await world.settle()
    await anna.opens("/announcements/1")
    first = anna.button("Смета.docx").action
    assert (await anna.client.get(first)).content == SECRET
    await world.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    world.clock.tick(minutes=3)
    await world.settle()
    await anna.opens("/announcements/1", status=404)
    assert "Смета.docx" not in anna.html
    assert SECRET not in (await anna.client.get(first)).content
