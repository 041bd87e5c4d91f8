"""A version's file can be downloaded only while the access lasts."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.plugins.documents import steps as documents
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps.concurrent_votes import log_in_by_email, open_two_channel_world
from tests.support.steps.file_access import LOSSES_OF_ACCESS, check_downloads_end
from tests.support.world import World

SECRET = strategy_file()


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await open_two_channel_world(tmp_path)
    yield world
    await world.app.close()


async def send_file_for_review(world: World) -> None:
    await documents.add_document(world, SECRET, name="Смета.docx")
    await documents.open_review(world, title="Смета")
    await world.app.file_fetcher.download_pending()


@pytest.mark.parametrize("loss", LOSSES_OF_ACCESS)
async def test_downloads_end_with_the_access(world: World, loss: str) -> None:
    anna = await log_in_by_email(world)
    await send_file_for_review(world)
    await anna.opens("/documents/1")
    await anna.presses(ru("version-number", edition=1))
    await check_downloads_end(world, anna, SECRET, loss)
