"""File links and cached screens work only for their owner, and only while the access lasts."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support import users
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, ORGANISER
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.concurrent_votes import (
    log_in_by_email,
    open_two_channel_world,
)
from tests.support.web_client import WebClient
from tests.support.world import World

SECRET = b"%PDF-1.7 budget"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await open_two_channel_world(tmp_path)
    yield world
    await world.app.close()


async def announce_with_file(world: World) -> None:
    await world.says(ORGANISER, "/announce")
    await world.sends_file(ORGANISER, "Смета.pdf", SECRET, mime="application/pdf")
    await world.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await world.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    await world.app.file_fetcher.download_pending()


async def run_command(browser: WebClient, command: str) -> str:
    return await browser.submits(browser.forms[0], command=command)


@pytest.mark.parametrize(
    "loss",
    ["UPDATE representatives SET ended_at = :now", "UPDATE organisations SET status = 'excluded'"],
)
async def test_downloads_end_with_the_access(world: World, loss: str) -> None:
    anna = await log_in_by_email(world)
    await announce_with_file(world)
    await anna.opens("/notices")
    link = anna.button("Смета.pdf").action
    assert (await anna.client.get(link)).content == SECRET
    await run_command(anna, "mydata")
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
    await anna.opens("/notices")
    assert "/file/" not in anna.html


async def test_a_withdrawn_announcement_offers_no_file(world: World) -> None:
    anna = await log_in_by_email(world)
    await announce_with_file(world)
    world.clock.tick(minutes=2)
    await world.settle()
    await dispatch_callbacks(world, users.APPLICANT, ["wo:1"])  # "Show it again"
    await world.settle()
    await anna.opens("/notices")
    assert anna.html.count("/file/") == 2
    await world.presses(ORGANISER, "Отозвать", "Да, отозвать")
    world.clock.tick(minutes=3)
    await world.settle()
    await anna.opens("/notices")
    assert "/file/" not in anna.html
