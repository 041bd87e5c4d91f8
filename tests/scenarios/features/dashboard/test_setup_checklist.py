"""An empty cluster's organiser is led to the first steps."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.users import ORGANISER
from tests.support.world import World


async def test_my_tasks_of_an_empty_cluster_are_the_first_steps(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    await world.says(ORGANISER, "/desk")
    assert world.telegram.history(ORGANISER)[-1]["text"].startswith(f"🏢 {ru('checklist')}")
    assert ru("applicants-invite") in world.labels(ORGANISER)


@pytest.mark.essential
async def test_menu_of_an_empty_cluster_has_both_ways_to_gather_participants(world: World) -> None:
    await start_and_consent(world, ORGANISER)
    assert ru("checklist-add", count=0) in await world.says(ORGANISER, "/menu")
    assert world.labels(ORGANISER)[:2] == [ru("applicants-invite"), ru("organisation-new")]
