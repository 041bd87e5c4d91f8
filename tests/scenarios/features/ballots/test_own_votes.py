"""Whose vote is the organisation's own, case by case, and what the others can see and do."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import date

import pytest

from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import Ballot, Procedure
from bot.features.ballots.callbacks import Choose
from bot.features.people.callbacks import Invite
from bot.features.people.listings import services as listings
from bot.features.people.models import ListingDetails, ListingRole
from bot.framework.request import Request
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.callbacks import press
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.minutes import person_id
from tests.support.steps.people import add_colleague, as_organiser, list_by_email
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_card, open_details, open_remote_ballot, vote
from tests.support.users import ORGANISER
from tests.support.world import World

DIRECTOR, SECOND, THIRD, NEWCOMER = 502, 503, 504, users.STRANGER
CONTACT, FORMER_PROXY = users.COLLEAGUE, 592
NAME = users.participant(2).short_name
Case = Callable[[World], Awaitable[int]]
"""Changes the people of the first organisation after the opening; returns who then votes."""


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Besides its director, the first organisation has a contact, a proxy and an unseen deputy."""
    await add_voters(world, 2, 3, 4)
    await add_colleague(world, users.participant(2), role=ListingRole.CONTACT)
    await add_representative(world, 2, FORMER_PROXY, until=date(2026, 2, 1))
    await list_by_email(world, "Ким Олег", None, organisation=NAME, role=ListingRole.REPRESENTATIVE)
    await start_and_consent(world, NEWCOMER)
    return world


async def list_newcomer(world: World, by: int) -> int:
    id_, role = await person_id(world, NEWCOMER), ListingRole.REPRESENTATIVE
    await assembly.as_person(
        world, by, lambda request: listings.add_listing(request, 1, id_, role, ListingDetails())
    )
    return NEWCOMER


async def promote_contact(world: World, by: int) -> int:
    def work(request: Request) -> None:
        [contact] = [each for each in request.store.listings.list_for(1) if each.is_contact]
        listings.change_role(request, contact, ListingRole.REPRESENTATIVE)

    await assembly.as_person(world, by, work)
    return CONTACT


async def take_invitation(world: World, by: int) -> int:
    [(listing_id,)] = await world.rows("SELECT id FROM current_listings WHERE name = 'Ким Олег'")
    await world.starts(
        NEWCOMER, extract_invitation_code(await press(world, by, Invite(listing_id)))
    )
    await world.presses(NEWCOMER, ru("invitation-take"))
    return NEWCOMER


async def merge_deputy_into_newcomer(world: World) -> int:
    [(deputy_id,)] = await world.rows("SELECT id FROM people WHERE name = 'Ким Олег'")
    id_ = await person_id(world, NEWCOMER)
    await as_organiser(world, lambda r: listings.move_listings_and_tasks(r, deputy_id, id_))
    return NEWCOMER


async def use_expired_power(_world: World) -> int:
    return FORMER_PROXY


OWN: dict[str, Case] = {
    "listed by the director": lambda world: list_newcomer(world, DIRECTOR),
    "promoted by the director": lambda world: promote_contact(world, DIRECTOR),
    "invited by the director": lambda world: take_invitation(world, DIRECTOR),
}
NOT_OWN: dict[str, Case] = {
    "listed by staff": lambda world: list_newcomer(world, ORGANISER),
    "promoted by staff": lambda world: promote_contact(world, ORGANISER),
    "invited by staff": lambda world: take_invitation(world, ORGANISER),
    "merged": merge_deputy_into_newcomer,
    "expired power": use_expired_power,
}


async def close_with_second_vote(world: World, ballot: Ballot) -> Ballot:
    await vote(world, SECOND, ballot, ru("ballot-choice-for"))
    return await assembly.close_ballot(world, ballot)


@pytest.mark.parametrize("case", OWN)
async def test_somebody_whom_a_colleague_brought_in_casts_an_own_vote(cluster, case):
    ballot = await open_remote_ballot(cluster)
    assert "с пометкой" not in await vote(
        cluster, await OWN[case](cluster), ballot, ru("ballot-choice-for")
    )
    assert (await close_with_second_vote(cluster, ballot)).final_at


@pytest.mark.parametrize("procedure", [Procedure.OPEN, Procedure.SECRET])
@pytest.mark.parametrize("case", NOT_OWN)
async def test_any_other_vote_counts_as_entered_and_awaits_a_signature(cluster, case, procedure):
    ballot = await open_remote_ballot(cluster, procedure=procedure)
    receipt = await vote(cluster, await NOT_OWN[case](cluster), ballot, ru("ballot-choice-for"))
    assert "учитывается с пометкой" in receipt
    assert (await close_with_second_vote(cluster, ballot)).awaits_signature
    assert "ждёт подписи" in await open_card(cluster, THIRD, ballot)
    details = await open_details(cluster, THIRD, ballot)
    assert ("истёкшей" if case == "expired power" else "добавленным после начала") in details
    assert (f"{NAME}\nЗа" in details) == (procedure is Procedure.OPEN)


@pytest.mark.parametrize("case", NOT_OWN)
async def test_it_gives_way_to_an_own_vote_and_never_shows_or_replaces_one(cluster, case):
    ballot = await open_remote_ballot(cluster)
    account = await NOT_OWN[case](cluster)
    await vote(cluster, account, ballot, ru("ballot-choice-for"))
    seen = len(cluster.messages(account))
    await vote(cluster, DIRECTOR, ballot, ru("ballot-choice-abstain"))
    assert "заменил другой представитель" in cluster.screen(account)

    assert f"{NAME}: голос подан" in await open_card(cluster, account, ballot)
    alerts = set()
    for callback in (Choose(1, 1, ""), CastVote(1, 1, 0, "for"), CastVote(1, 1, 0, "abstain")):
        await press(cluster, account, callback)
        alerts.add(cluster.alert(account))
    assert len(alerts) == 1
    assert ru("ballot-choice-abstain") not in str(cluster.messages(account)[seen:])
    assert await cluster.rows("SELECT choice, source FROM votes") == [("abstain", "own")]


async def test_staff_cannot_find_out_a_pressed_vote_by_entering_the_same(cluster):
    ballot = await open_remote_ballot(cluster)
    await vote(cluster, FORMER_PROXY, ballot, ru("ballot-choice-against"))
    alerts = set()
    for callback in (Choose(1, 1, ""), CastVote(1, 1, 0, "for"), CastVote(1, 1, 0, "against")):
        await press(cluster, ORGANISER, callback)
        alerts.add(cluster.alert(ORGANISER))
    [alert] = alerts
    assert f"{NAME}: голос подан" in alert
    assert await cluster.rows("SELECT choice, source FROM votes") == [("against", "expired_power")]


async def test_an_organiser_has_an_own_vote_for_one_organisation_only(cluster):
    for number in (2, 3):
        await add_representative(cluster, number, ORGANISER)
    ballot = await open_remote_ballot(cluster)
    assert "с пометкой" not in await vote(
        cluster, ORGANISER, ballot, ru("ballot-vote-for", name=NAME), ru("ballot-choice-for")
    )
    assert "учитывается с пометкой" in await cluster.presses(
        ORGANISER, ru("ballot-next-organisation"), ru("ballot-choice-for")
    )
    assert (await assembly.close_ballot(cluster, ballot)).awaits_signature
