"""What members are advised to do is open to them, and does what is promised."""

from __future__ import annotations

import re

import pytest

from tests.support.labels import en, ru
from tests.support.steps.roadmap import (
    OWNER,
    OWNER_NAME,
    add_item,
    list_messages_of_days,
    open_item,
)
from tests.support.steps.voters import add_voters
from tests.support.world import World


@pytest.mark.parametrize("text", [ru, en])
@pytest.mark.parametrize("key", ["news-late-for-owner", "report-hint-public"])
async def test_a_late_owner_is_told_how_to_report(world: World, text, key: str):
    await add_voters(world, 2)
    await add_item(world, "Каталог", OWNER_NAME, "04.03.2026", ru("phase-initiation"))
    await world.execute("UPDATE people SET language = :language", language=text.__name__)
    await list_messages_of_days(world, 10)
    if key == "report-hint-public":
        await open_item(world, OWNER, "Каталог")
    assert text(key) in world.screen(OWNER)

    [label] = re.findall("[«“](.+?)[»”]", text(key))
    await world.presses(OWNER, label)
    await world.says(OWNER, "Каталог издан")
    receipt = await world.presses(OWNER, text("action-today"), text("form-send-report"))
    assert text("report-to-confirm") in receipt
