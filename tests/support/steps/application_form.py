"""Brings a person to any question of a questionnaire, as one who types every answer."""

from __future__ import annotations

from bot.address import telegram_address
from bot.sandbox.demo.cluster import Participant, enter
from storage.store import Store
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.world import World

OF_PROXY = ("proxy_number", "proxy_date", "proxy_until", "scan")
PROXY = {"proxy_number": "3/16", "proxy_date": "01.02.2026", "proxy_until": "31.12.2026"}
REVIEW = "review"


def answers_of(who: Participant) -> dict[str, str]:
    """Return what the head of an organisation types, question by question."""
    return {**vars(who), "name": who.name, "position": who.head_position, **PROXY}


@played_once
async def walk_to(
    world: World,
    question: str,
    *,
    person: int = users.APPLICANT,
    who: Participant | None = None,
    **changed: str,
) -> str:
    """Enter, begin an application and answer up to this question; returns what asks it."""
    answers = answers_of(who or users.participant(2)) | changed
    if question in OF_PROXY and "position" not in changed:
        answers["position"] = "Главный инженер"
    if not world.messages(person):
        await enter(world, person)
    await world.presses(person, "Подать заявку")
    while (asked := await step_of(world, person)) != question:
        assert asked != REVIEW, f"nobody asks for {question}"
        said = await world.says(person, answers[asked])
        assert await step_of(world, person) != asked, said
    return world.screen(person)


async def step_of(world: World, person: int) -> str:
    """Return what a person is asked now."""

    def unit(store: Store) -> str:
        standing = store.people.find_standing(telegram_address(person))
        draft = store.drafts.find_open(standing.person.id) if standing else None
        assert draft is not None, "no form is open"
        return draft.step

    return await world.app.database.read(unit)


async def walk_to_review(
    world: World, *, person: int = users.APPLICANT, who: Participant | None = None, **changed: str
) -> str:
    """Answer everything as the head of an organisation; returns the card to be checked."""
    return await walk_to(world, REVIEW, person=person, who=who, **changed)


def kept(world: World, person: int = users.APPLICANT) -> str:
    """Return everything that the bot has written to a person, as it reads now."""
    return "\n".join(message["text"] for message in world.messages(person))
