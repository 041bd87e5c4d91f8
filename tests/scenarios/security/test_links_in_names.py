"""A name may hold an address: in the bot's own cards nobody can tap it."""

from __future__ import annotations

from dataclasses import replace

from tests.support import users
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World

LURES = "ООО «Приз evil.com @durov /forget»"


async def test_nothing_in_the_name_of_a_stranger_can_be_tapped_by_an_organiser(
    world: World,
) -> None:
    await seat_organisers(world)
    await apply(world, replace(users.participant(2), short_name=LURES, full_name=LURES))
    card = world.messages(users.ORGANISER)[-1]
    assert LURES in card["text"]
    told = {entity["type"] for entity in card["entities"]}
    assert told.isdisjoint({"url", "mention", "bot_command"})


async def test_an_organiser_s_answer_keeps_its_links(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(users.ORGANISER, "Задать вопрос")
    await world.says(users.ORGANISER, "Заполнили https://example.org/form?")
    asked = world.messages(users.APPLICANT)[-1]
    assert "url" in {entity["type"] for entity in asked["entities"]}
