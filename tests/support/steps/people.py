"""Scenario steps that register organisers, organisations and representatives."""

from __future__ import annotations

import html
import re
from collections.abc import Callable
from dataclasses import fields
from datetime import date, timedelta
from typing import TypeVar

from bot.features.people.listings.services import add_listing, list_person
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
    PowerOfAttorney,
)
from bot.features.people.organisations.rules import default_status, find_same
from bot.features.people.organisations.services import add_organisation, set_status
from bot.framework.permissions import load_actor
from bot.framework.request import Context, Request, Sender
from bot.lib.address import telegram_address
from bot.lib.parsing.phone_and_email import parse_phone
from bot.sandbox.demo.cluster import (
    DemoParticipant,
    apply_for,
    start_and_consent,
)
from storage.store import Store
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.world import World

T = TypeVar("T")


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
    if ru("newcomer-apply") not in str([m["buttons"] for m in world.messages(person)]):
        await start_and_consent(world, person)
    await apply_for(world, participant, user_id=person)
    return world.screen(person)


async def submit_applications(world: World, *numbers: int) -> None:
    """Submit an application for each demo organisation, from the account 500 + number.

    This step is not cached, so the application under test handles every update.
    """
    for number in numbers:
        person = 500 + number
        world.telegram.add_person(f"Человек {number}", person_id=person)
        await start_and_consent(world, person)
        await apply_for(world, users.participant(number), user_id=person)


async def download_personal_data(world: World, person: int) -> str:
    """Request /mydata and return the text of the HTML file without markup."""
    await world.says(person, "/mydata")
    document = world.messages(person)[-2]["document"]  # the file comes before the buttons
    assert document["file_name"] == "my-data.html"
    page = world.telegram.find_file(document["file_id"]).content.decode()
    return html.unescape(re.sub(r"<style>.*?</style>|<[^>]+>", "", page, flags=re.DOTALL))


def organisation_details(participant: DemoParticipant) -> OrganisationDetails:
    values = {
        field.name: getattr(participant, field.name, None) for field in fields(OrganisationDetails)
    }
    return OrganisationDetails(**{key: value for key, value in values.items() if value})


async def as_organiser(world: World, work: Callable[[Request], T]) -> T:
    """Call services as the first organiser, or as nobody before they start the bot."""

    def unit(store: Store) -> T:
        address, now, app = telegram_address(users.ORGANISER), world.clock.now(), world.app.context
        facts = store.people.find_role_facts(address)
        if facts is None:
            return work(Context(now, store, app))
        actor = load_actor(address, facts)
        return work(Request(now, store, app, actor, app.default_language, Sender(address, "")))

    return await world.app.database.transaction(unit)


async def add_by_name(world: World, *names: str, contact: str = "") -> None:
    """Add voters of which only the name is known, and perhaps that of a person."""

    def work(request: Request) -> None:
        for name in names:
            details = OrganisationDetails(short_name=name, full_name=name)
            organisation_id = add_organisation(request, details, OrganisationStatus.VOTES)
            if contact:
                list_person(request, organisation_id, None, ListingDetails(contact))

    await as_organiser(world, work)


async def _list_account(
    world: World,
    participant: DemoParticipant,
    account: int,
    details: ListingDetails,
    role: ListingRole | None,
) -> None:
    if not world.messages(account):
        await start_and_consent(world, account)

    def work(request: Request) -> None:
        store, wanted = request.store, organisation_details(participant)
        same = find_same(wanted, store.organisations.list_all())
        status = default_status(participant.cluster_role)
        organisation_id = same.id if same else add_organisation(request, wanted, status)
        person = store.people.find_by_address(telegram_address(account))
        if not store.listings.has_been_listed(person.id):
            store.people.rename(person.id, details.name)
        add_listing(request, organisation_id, person.id, role, details)

    await as_organiser(world, work)


@cached_step
async def admit_organisation(
    world: World, participant: DemoParticipant, *, person: int = users.APPLICANT
) -> None:
    """Add an organisation whose main representative has only Telegram."""
    power = None
    if participant.power_number:
        issued, until = map(date.fromisoformat, (participant.power_date, participant.power_until))
        year_ahead = world.clock.now().date() + timedelta(days=365)  # the demo data is of 2016
        power = PowerOfAttorney(participant.power_number, issued, max(until, year_ahead))
    phone = parse_phone(participant.phone)
    details = ListingDetails(participant.name, None, participant.position, phone, power)
    await _list_account(world, participant, person, details, None)


@cached_step
async def add_colleague(
    world: World,
    participant: DemoParticipant,
    *,
    person: int = users.COLLEAGUE,
    role: ListingRole = ListingRole.REPRESENTATIVE,
) -> None:
    """List «Игорь Напарник», who has only Telegram, for an organisation."""
    details = ListingDetails("Игорь Напарник", None, "главный инженер", "+73830000077")
    await _list_account(world, participant, person, details, role)


async def list_by_email(
    world: World,
    name: str | None,
    email: str | None,
    *,
    organisation: str = "ООО «Почтовое»",
    role: ListingRole | None = None,
    phone: str | None = None,
) -> int:
    """List somebody who has never signed in, adding the organisation if new; return its id."""

    def work(request: Request) -> int:
        details = OrganisationDetails(full_name=organisation, short_name=organisation)
        same = find_same(details, request.store.organisations.list_all())
        status = OrganisationStatus.VOTES
        organisation_id = same.id if same else add_organisation(request, details, status)
        list_person(request, organisation_id, role, ListingDetails(name, email, phone=phone))
        return organisation_id

    return await as_organiser(world, work)


async def change_status(
    world: World, name: str, status: OrganisationStatus, reason: str = ""
) -> None:
    """Change the status of the organisation whose short name contains `name`, and tell it."""

    def work(request: Request) -> None:
        [organisation] = [
            each for each in request.store.organisations.list_all() if name in each.name
        ]
        set_status(request, organisation, status, reason)

    await as_organiser(world, work)
    await world.settle()


async def open_organisation(
    world: World, name: str, *labels: str, person: int = users.ORGANISER
) -> str:
    """Open a participant's card from the list, then press these buttons."""
    await world.says(person, "/participants")
    return await world.presses(person, name, *labels)


async def finish_adding(world: World) -> str:
    """Skip a new organisation's person if that is asked, give it a vote, and press "Add"."""
    if ru("form-skip") in world.labels(users.ORGANISER):
        await world.presses(users.ORGANISER, ru("form-skip"))
    labels = (ru("organisation-vote-votes"), ru("form-send-organisation"))
    return await world.presses(users.ORGANISER, *labels)


async def open_person(
    world: World, organisation: str, *labels: str, person: int = users.ORGANISER
) -> str:
    """Open the list of an organisation's people, then press a name and any further buttons."""
    people = ru("organisation-people-button")
    return await open_organisation(world, organisation, people, *labels, person=person)


async def list_people(world: World, organisation: str) -> list[tuple[object, ...]]:
    """Return (name, role, email) of those listed for the organisations whose names contain this."""
    return await world.rows(
        "SELECT r.name, r.role, r.email FROM current_listings r"
        " JOIN organisations o ON o.id = r.organisation_id"
        f" WHERE o.short_name LIKE '%{organisation}%' ORDER BY r.id"
    )
