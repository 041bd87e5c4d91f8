"""A decision that was taken without a vote is marked so among the results."""

from __future__ import annotations

from tests.plugins.search.steps import search_in_chat
from tests.support.labels import ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, vote_by_hands
from tests.support.steps.agenda import open_item
from tests.support.steps.minutes import (
    issue_minutes,
)
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = CHAIR + 1
FEE = "Взнос 500 000 руб. с каждого"
MARKED_FEE = f"{FEE}. (Без голосования.)"
CITED_FEE = "протокол № 1 от 02.03.2026, п. 2.1"


async def test_it_is_marked_and_cited(world: World) -> None:
    await samples.add_members(world)
    held = await hold_meeting(world, "О плане работы", "О взносах")
    await vote_by_hands(world, held, "Утвердить план", "+++++++")
    await open_item(world, held, 2)
    await world.says(ORGANISER, "Решили: взнос 500 000 руб. с каждого")
    await issue_minutes(world, held)
    await world.presses(CHAIR, ru("minutes-sign"))
    assert f"{MARKED_FEE}\n{CITED_FEE}" in await search_in_chat(world, MEMBER, "взносы")
