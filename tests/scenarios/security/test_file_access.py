"""File links and cached screens work only for their owner, and only while the access lasts."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.samples.word import DOCX_MIME, strategy_file
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, ORGANISER
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.concurrent_votes import (
    log_in_by_email,
    open_two_channel_world,
)
from tests.support.steps.file_access import LOSSES_OF_ACCESS, check_downloads_end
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


@pytest.mark.parametrize("loss", LOSSES_OF_ACCESS)
async def test_downloads_end_with_the_access(world: World, loss: str) -> None:
    anna = await log_in_by_email(world)
    await announce_with_file(world)
    await anna.opens("/announcements/1")
    await check_downloads_end(world, anna, SECRET, loss)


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
