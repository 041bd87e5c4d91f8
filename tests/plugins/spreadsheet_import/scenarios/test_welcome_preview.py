"""After an import, staff can see the welcome before it is sent."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.people import callbacks as people
from tests.support.labels import ru
from tests.support.records.previews import (
    InChat,
    open_cluster,
)
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    async with open_cluster(tmp_path) as world:
        yield world


async def test_an_import_offers_the_preview_of_the_welcome(cluster):
    secretary = InChat(cluster, ORGANISER)
    await secretary.send(people.ShowDirectory())
    await cluster.presses(ORGANISER, ru("import-start"))
    await cluster.says(ORGANISER, "ООО «Ромашка» — Анна Орлова, orlova@example.org")
    await cluster.presses(ORGANISER, ru("import-confirm"), ru("email-preview-button"))

    assert "orlova@example.org" in cluster.screen(ORGANISER)
    assert not cluster.app.mailer.emails
