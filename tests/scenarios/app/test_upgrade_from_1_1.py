"""The present code goes on with what version 1.1.0 stored for the first time.

test_upgrade.py checks the rest of its data, like those of every released version.
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.assembly import callbacks
from bot.features.minutes.callbacks import SignMinutes
from tests.support.records.clients import open_chat
from tests.support.releases.activity import CHAIR
from tests.support.releases.saved import (
    start_release,
)
from tests.support.world import World


@pytest.fixture
async def upgraded(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release("1.1.0", tmp_path) as world:
        yield world


@pytest.mark.essential
async def test_signature_registers_a_resolution_without_a_vote(upgraded: World):
    typed = "SELECT text, correction FROM decisions WHERE text LIKE 'Собираться%' ORDER BY id"
    corrected = ("Собираться по четвергам", "Собираться по пятницам")
    assert await upgraded.rows(typed) == [corrected]
    editions = await upgraded.app.database.read(lambda store: store.minutes.list_latest())
    [meeting_id] = [each.meeting_id for each in editions if each.awaits_signature]

    chair = await open_chat(upgraded, CHAIR)
    await chair.send(callbacks.ShowMinutes(meeting_id))
    await chair.press(SignMinutes)

    assert await upgraded.rows(typed) == [corrected, ("Собираться по четвергам", None)]
