"""A secretary writes a meeting up after its end."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.samples.minutes import add_members, hold_meeting
from tests.support.steps.agenda import open_item
from tests.support.steps.attendance import open_card
from tests.support.steps.minutes import read_minutes
from tests.support.users import ORGANISER
from tests.support.world import World


async def test_only_what_she_calls_a_speech_is_minuted_as_one(world: World):
    await add_members(world)
    meeting = await hold_meeting(world)
    await open_item(world, meeting)

    await world.says(ORGANISER, "Были А, Б и В. Решили: смету утвердить", "Выступили: Ким, против")

    paper = await read_minutes(world, meeting)
    assert "ВЫСТУПИЛИ: Ким, против." in paper
    assert "ОТМЕЧЕНО: Были А, Б и В." in paper


@pytest.mark.parametrize("hours", [3, 24])
async def test_first_item_and_the_card_lead_to_the_minutes_after_the_end(world: World, hours: int):
    await add_members(world)
    meeting = await hold_meeting(world, "О смете", "О плане")
    await open_item(world, meeting)
    assert ru("item-issue") not in world.labels(ORGANISER)
    world.clock.tick(hours=hours)

    await open_card(world, meeting)
    assert ru("item-issue") in world.labels(ORGANISER)
    await open_item(world, meeting)
    await world.says(ORGANISER, "Решили: смету утвердить")
    assert ru("item-issue") in world.labels(ORGANISER)
