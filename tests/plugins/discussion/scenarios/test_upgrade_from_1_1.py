"""The plug-in goes on with what version 1.1.0 stored."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.plugins.discussion.callbacks import ShowDiscussion
from tests.support.labels import ru
from tests.support.records.clients import open_chat
from tests.support.releases.activity import DISSENTER
from tests.support.releases.saved import (
    start_release,
)
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release("1.1.0", tmp_path) as world:
        yield world


@pytest.mark.essential
async def test_discussion_keeps_an_edit_and_a_removal(upgraded: World):
    [(ballot_id,)] = await upgraded.rows("SELECT max(ballot_id) FROM ballot_comments")
    member = await open_chat(upgraded, DISSENTER)

    discussion = await member.send(ShowDiscussion(ballot_id))

    assert "Предлагаю май." in discussion
    assert ru("discussion-removed-mark") in discussion
