"""Scenario steps that register organisers, organisations and representatives."""

from __future__ import annotations

import html
import re

from bot.sandbox.demo.cluster import (
    DemoParticipant,
    apply_for,
    start_and_consent,
)
from storage.store import Store
from tests.support import users
from tests.support.samples.ballots import FOR_AGAINST_BALLOT
from tests.support.snapshots import cached_step
from tests.support.world import World


@cached_step
async def register_organisers(world: World) -> None:
    """Have both configured organisers start the bot and give consent."""
    await start_and_consent(world, users.ORGANISER)
    await start_and_consent(world, users.SECOND_ORGANISER)


@cached_step
async def submit_application(
    world: World, participant: DemoParticipant, *, person: int = users.APPLICANT
) -> str:
    """Submit an organisation's application as `person` and return their screen."""
    if "Подать заявку" not in str([m["buttons"] for m in world.messages(person)]):
        await start_and_consent(world, person)
    await apply_for(world, participant, user_id=person, today=world.clock.now().date())
    return world.screen(person)


async def submit_applications(world: World, *numbers: int) -> None:
    """Submit an application for each demo organisation, from the account 500 + number.

    This step is not cached, so the application under test handles every update.
    """
    for number in numbers:
        person, today = 500 + number, world.clock.now().date()
        world.telegram.add_person(f"Человек {number}", person_id=person)
        await start_and_consent(world, person)
        await apply_for(world, users.participant(number), user_id=person, today=today)


@cached_step
async def admit_organisation(
    world: World, participant: DemoParticipant, *, person: int = users.APPLICANT
) -> None:
    """Submit an application and have the organiser accept it.

    After the founding, the second organiser approves any voting right.
    """
    await submit_application(world, participant, person=person)
    await world.presses(users.ORGANISER, "Принять")
    if await world.rows("SELECT 1 FROM proposals WHERE act = 'vote' AND settled_at IS NULL"):
        await world.presses(users.SECOND_ORGANISER, "Дать право голоса")


async def propose_suspension(world: World, name: str, *, person: int = users.ORGANISER) -> str:
    """Propose suspending the organisation with this name and return the receipt."""
    await world.says(person, "/participants")
    await world.presses(person, name, "Приостановить участие")
    await world.says(person, "Не платит взносы")
    return await world.presses(person, "Приостановить участие")


async def skip_founding(world: World) -> None:
    """End the founding without a visible ballot, as if the first one had been withdrawn."""

    def work(store: Store) -> None:
        ballot_id = store.ballots.add(FOR_AGAINST_BALLOT, actor_ref="test")
        store.ballots.discard(ballot_id, world.clock.now())
        store.journal._sql._connection.execute(
            "INSERT INTO ballots_taken_back (number, ballot_id, roll_hash, opened_at, at, by_ref)"
            " VALUES (1, :id, 'hash', 0, 0, 'test')",
            {"id": ballot_id},
        )

    await world.app.database.transaction(work)


@cached_step
async def apply_as_representative(
    world: World, participant: DemoParticipant, *, person: int = users.COLLEAGUE
) -> str:
    """Apply to represent an existing organisation and return the applicant's screen."""
    await start_and_consent(world, person)
    await world.presses(person, "Подать заявку")
    await world.says(person, participant.inn)
    await world.presses(person, "Стать представителем")
    await world.says(person, "Игорь Напарник, главный инженер")
    await world.presses(person, "Я руководитель")
    await world.shares_contact(person, "+7 (383) 000-00-77")
    await world.says(person, "second@example.org")
    await world.presses(person, "Отправить")
    return world.screen(person)


async def download_personal_data(world: World, person: int) -> str:
    """Request /mydata and return the text of the HTML file without markup."""
    await world.says(person, "/mydata")
    document = world.messages(person)[-1]["document"]
    assert document["file_name"] == "my-data.html"
    page = world.telegram.find_file(document["file_id"]).content.decode()
    return html.unescape(re.sub(r"<style>.*?</style>|<[^>]+>", "", page, flags=re.DOTALL))
