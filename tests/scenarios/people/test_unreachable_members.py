"""Whoever is out of reach is named, with a telephone, wherever organisers count answers."""

from __future__ import annotations

from tests.support import users
from tests.support.steps.ballots import call as call_ballot
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, call, gather, run
from tests.support.world import World

LOST = "ООО «Приобская биокерамика»: "


async def test_organisers_see_whom_to_phone_about_a_meeting_and_a_ballot(world: World) -> None:
    await gather(world)
    world.telegram.block(PEOPLE[CERAMICS])
    await call(world)
    card = await run(world)
    assert f"Позвоните тем, до кого не доходят сообщения: 1\n{LOST}" in card
    assert "+7 " in card.split(LOST)[1].split("\n")[0]
    assert LOST in await world.presses(users.ORGANISER, "Кто что ответил")

    await call_ballot(world)
    await world.says(users.ORGANISER, "/ballots")
    assert LOST in await world.presses(users.ORGANISER, "(идёт)")
    await world.says(PEOPLE[MAKER], "/ballots")
    assert LOST not in await world.presses(PEOPLE[MAKER], "(идёт)")
    letter = await world.presses(users.ORGANISER, "Текст для письма")
    assert LOST not in letter
