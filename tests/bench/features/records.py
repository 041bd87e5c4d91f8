"""Adds organisations and meetings through the services, much more quickly than the chat would."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST,
    FOR,
    Ballot,
    Meeting,
)
from bot.features.assembly.operations import ballots, votes
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.assembly.operations.roll import list_seats
from bot.features.people.listings.services import add_listing
from bot.features.people.models import ListingDetails, OrganisationDetails, OrganisationStatus
from bot.features.people.organisations.services import add_organisation
from bot.framework.request import Request
from tests.bench.cluster import account_of
from tests.bench.features.seeded import list_companies
from tests.support.steps import assembly
from tests.support.steps.people import as_organiser
from tests.support.world import World
from tests.support.years import Texts, insert


async def add_organisations(world: World, count: int) -> None:
    """Add voters with one representative each. One in five has only an email address."""

    def add(request: Request) -> None:
        for number, company in enumerate(list_companies()[:count], 1):
            details = OrganisationDetails(
                full_name=company.name,
                short_name=company.name,
                inn=company.inn,
                address=company.address,
                offers=company.offers,
            )
            organisation_id = add_organisation(request, details, OrganisationStatus.VOTES)
            person_id = insert(
                request,
                "people",
                ref=request.app.new_ref(),
                name=company.person,
                full_name=company.person,
                language="ru",
                created_at=request.now,
                signed_in_at=request.now,
            )
            address = {"channel": "email", "address": company.email}
            if number % 5:
                address = {"channel": "telegram", "address": str(account_of(number))}
                world.telegram.add_person(company.person, person_id=account_of(number))
                world.telegram.start(account_of(number))
            insert(request, "identities", person_id=person_id, verified_at=request.now, **address)
            consent = {"version": "1", "language": "ru", "sha256": "", "agreed_at": request.now}
            insert(request, "consents", person_id=person_id, **consent)
            listing = ListingDetails(position=company.position, phone=company.phone)
            add_listing(request, organisation_id, person_id, None, listing)

    await as_organiser(world, add)
    await world.settle()


async def begin_meeting(world: World, items: int, texts: Texts, **fields: object) -> Meeting:
    titles = [texts.sentence(6) for _ in range(items)]
    meeting = await assembly.add_meeting(world, *titles, title=texts.sentence(3), **fields)
    await assembly.check_in(world, meeting)
    return meeting


async def hold_meeting(world: World, items: int, texts: Texts, **fields: object) -> Meeting:
    """Hold and finish a meeting at which everybody votes on every item."""
    meeting = await begin_meeting(world, items, texts, **fields)
    await as_organiser(world, partial(decide_items, meeting=meeting, first_item=1, texts=texts))
    world.clock.tick(minutes=1)
    return await as_organiser(
        world, lambda request: close_meeting(request, request.store.meetings.get(meeting.id))
    )


def decide_items(request: Request, meeting: Meeting, first_item: int, texts: Texts) -> None:
    """Give the items from this number on their notes and a counted motion."""
    store = request.store
    voter_ids = [seat.organisation_id for seat in list_seats(request, meeting) if seat.votes]
    for item in store.agenda.list_for(meeting.id)[first_item - 1 :]:
        store.agenda.update(replace(item, heard=texts.paragraphs(3), spoke=texts.paragraphs(2)))
        ballot = Ballot(meeting_id=meeting.id, agenda_item_id=item.id, question=texts.sentence())
        ballot = ballots.open_ballot(request, store.ballots.add(ballot))
        hands = {voter_id: choose_vote(texts) for voter_id in voter_ids}
        ballots.close_ballot(request, votes.enter_hands(request, ballot, hands))


def choose_vote(texts: Texts) -> str:
    return texts.random.choices((FOR, AGAINST, ABSTAIN), weights=(18, 1, 1))[0]
