"""Inserts organisations with their representatives."""

from __future__ import annotations

from datetime import date

from bot.features.people.accounts.rules import Consent
from bot.features.people.listings.services import add_listing
from bot.features.people.models import (
    ListingDetails,
    OrganisationStatus,
    PowerOfAttorney,
)
from bot.features.people.organisations.rules import find_same
from bot.features.people.organisations.services import add_organisation
from bot.framework.request import Request
from bot.lib.address import telegram_address
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.people import as_organiser, organisation_details, register_organisers
from tests.support.world import World

VOTER_BASE = 500
"""The representative of demo organisation N has the Telegram account `VOTER_BASE + N`."""


@cached_step
async def add_voters(world: World, *numbers: int, until: date | None = None) -> None:
    """Register both organisers and insert these demo organisations, without applications.

    Each gets one representative with the account `VOTER_BASE + number` and, if `until` is given,
    a power of attorney that ends on that day.
    """
    await register_organisers(world)
    for number in numbers:
        await add_representative(world, number, VOTER_BASE + number, until=until)


async def add_representative(
    world: World, number: int, person: int, *, until: date | None = None
) -> None:
    """Insert `person` as a representative of a demo organisation and start their chat.

    The organisation and the Telegram account are created if needed. `until` is as in `add_voters`.
    """
    if person not in world.telegram.data.people:
        world.telegram.add_person(f"Человек {person}", person_id=person)

    power = PowerOfAttorney("7", date(2026, 1, 12), until) if until else None
    details = ListingDetails(position="Директор", phone="+73830000001", power=power)
    participant = users.participant(number)

    def work(request: Request) -> None:
        store, address, now = request.store, telegram_address(person), request.now
        wanted = organisation_details(participant)
        same = find_same(wanted, store.organisations.list_all())
        status = OrganisationStatus.VOTES if participant.voting else OrganisationStatus.OBSERVES
        organisation_id = same.id if same else add_organisation(request, wanted, status)
        holder = store.people.find_by_address(address) or store.people.add_with_identity(
            address, ref=f"ref-{person}", name=f"Человек {person}", language="ru", now=now
        )
        store.people.record_consent(holder.id, Consent("2026-11", "ru", "ab" * 32, now))
        add_listing(request, organisation_id, holder.id, None, details)

    await as_organiser(world, work)
    await world.starts(person)
