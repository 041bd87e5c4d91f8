"""URLs, mentions and commands in user-supplied names are not clickable."""

from __future__ import annotations

from dataclasses import replace

from tests.support import users
from tests.support.labels import ru
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

NAME_WITH_LINKS = "ООО «Приз evil.com @durov /forget»"


async def test_links_in_an_applicants_name_are_not_clickable(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(
        world, replace(users.participant(2), short_name=NAME_WITH_LINKS, full_name=NAME_WITH_LINKS)
    )
    card = world.messages(users.ORGANISER)[-1]
    assert NAME_WITH_LINKS in card["text"]
    entity_types = {entity["type"] for entity in card["entities"]}
    assert entity_types.isdisjoint({"url", "mention", "bot_command"})


async def test_links_in_an_organisers_question_stay_clickable(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.ORGANISER, ru("application-write"))
    await world.says(users.ORGANISER, "Заполнили https://example.org/form?")
    await world.presses(users.ORGANISER, ru("form-send-application_message"))
    question = world.messages(users.APPLICANT)[-1]
    assert "url" in {entity["type"] for entity in question["entities"]}
