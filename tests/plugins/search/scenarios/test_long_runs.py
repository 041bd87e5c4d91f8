"""A search takes steps in proportion to the length of its text."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.long_runs import check_messages_are_linear
from tests.support.steps.announcements import ANNA, set_up_audience
from tests.support.world import World


async def test_a_search_is_linear(world: World) -> None:
    await set_up_audience(world)
    await check_messages_are_linear(world, ANNA, ru("inbox-search"))
