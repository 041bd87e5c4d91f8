"""Somebody else comes to the meeting: who that can be, and how they get there."""

from __future__ import annotations

from tests.support import users
from tests.support.steps.meetings import MAKER, call, card, gather
from tests.support.steps.people import join
from tests.support.world import World


async def test_whoever_sends_a_colleague_learns_how_that_one_can_come(world: World) -> None:
    await gather(world)
    await call(world)
    said = await world.presses(users.APPLICANT, "Придёт коллега")
    assert "Пригласите того, кто придёт" in said
    [share] = [b for row in world.messages(users.APPLICANT)[-1]["buttons"] for b in row][:1]
    assert share["text"] == "Пригласить коллегу"
    assert users.participant(MAKER).inn in share["url"]
    await join(world, users.participant(MAKER))
    await world.presses(users.APPLICANT, "Принять")
    await card(world, users.APPLICANT)
    said = await world.presses(users.APPLICANT, "Придёт коллега")
    assert "Вместо вас отметиться на собрании и голосовать может: Игорь Напарник" in said
