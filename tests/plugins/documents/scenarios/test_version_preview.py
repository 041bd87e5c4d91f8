"""Staff can see the email of a version before it is sent."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.framework.confirmation import Confirm
from bot.plugins.documents.callbacks import PublishVersion
from tests.support.plugins import ALL_FEATURES
from tests.support.records.previews import (
    InChat,
    OnPage,
    open_cluster,
)
from tests.support.records.samples import Sample
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    async with open_cluster(tmp_path) as world:
        yield world


@pytest.mark.parametrize("channel", [InChat, OnPage], ids=["chat", "page"])
async def test_a_confirmed_action_is_sent_from_its_preview_without_asking_again(cluster, channel):
    secretary = await channel.connect(cluster, ORGANISER)
    draft = {"version_send": Sample("no", "no")}
    version_id = await secretary.create(ALL_FEATURES.record_types["document_version"], given=draft)
    assert not secretary.preview_text
    await secretary.send(PublishVersion(version_id))

    await secretary.preview()
    await secretary.press(Confirm)

    await secretary.assert_sent_as_previewed()
