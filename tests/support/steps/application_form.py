"""Scenario steps that fill in the application form."""

from __future__ import annotations

from bot.lib.address import telegram_address
from bot.sandbox.demo.cluster import DemoParticipant, start_and_consent
from storage.store import Store
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.world import World

REVIEW = "review"


@cached_step
async def fill_application_until(
    world: World,
    question: str,
    *,
    person: int = users.APPLICANT,
    participant: DemoParticipant | None = None,
    **overrides: str,
) -> str:
    """Start an application, type the answers before `question` and return its prompt.

    The questions are "inn", "organisation", "role", "name" and "phone". Answers come from
    `participant` (by default demo organisation 2); `overrides` replaces them.
    """
    participant = participant or users.participant(2)
    answers = {
        "organisation": participant.short_name,
        "inn": participant.inn,
        "role": participant.cluster_role,
        "name": f"{participant.name}, {participant.position}",
        "phone": participant.phone,
    } | overrides
    if not world.messages(person):
        await start_and_consent(world, person)
    await world.presses(person, ru("newcomer-apply"))
    while (current := await current_question(world, person)) != question:
        assert current != REVIEW, f"the form never asked for {question}"
        reply = await world.says(person, answers[current])
        assert await current_question(world, person) != current, reply
    return world.screen(person)


async def current_question(world: World, person: int) -> str:
    """Return the question of the person's open application form; fail if none is open."""

    def work(store: Store) -> str:
        facts = store.people.find_role_facts(telegram_address(person))
        draft = store.drafts.find_open(facts.person.id) if facts else None
        assert draft is not None, "no form is open"
        return draft.step.removeprefix("applicant_")

    return await world.app.database.read(work)


async def fill_application(
    world: World,
    *,
    person: int = users.APPLICANT,
    participant: DemoParticipant | None = None,
    **overrides: str,
) -> str:
    """Answer all questions without submitting, and return the review screen."""
    return await fill_application_until(
        world, REVIEW, person=person, participant=participant, **overrides
    )


def chat_transcript(world: World, person: int = users.APPLICANT) -> str:
    """Return the current text of all the bot's messages to a person, joined by newlines."""
    return "\n".join(message["text"] for message in world.messages(person))
