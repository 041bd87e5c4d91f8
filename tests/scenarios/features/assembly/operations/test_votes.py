"""What a second press, a colleague's press or an entry by staff does to a vote that stands."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.features.assembly.models import AGAINST, FOR, UNDISCLOSED, Ballot, Procedure, VoteSource
from bot.features.assembly.operations import votes
from bot.features.people.listings.services import add_listing
from bot.features.people.models import ListingDetails, ListingRole, OrganisationStatus
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support import users
from tests.support.samples.minutes import name_of
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.minutes import person_id
from tests.support.steps.people import add_colleague, as_organiser, change_status, list_by_email
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.world import World

COLLEAGUE = 601
"""The second representative of organisation 1."""


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2, 3)
    await add_representative(world, 1, COLLEAGUE)
    return world


async def refuse_entry(world: World, ballot: Ballot) -> Refusal:
    with pytest.raises(Refusal) as refused:
        await steps.enter_hands(world, ballot, {1: AGAINST})
    return refused.value


async def test_pressing_the_same_choice_keeps_the_tracking_code(cluster: World):
    ballot = await open_remote_ballot(cluster)
    await add_representative(cluster, 3, 603)
    for account in (501, 603):
        first = await steps.cast_vote(cluster, ballot, account, FOR)
        assert (await steps.cast_vote(cluster, ballot, account, FOR)).vote == first.vote
        assert (await steps.cast_vote(cluster, ballot, account, AGAINST)).vote.choice == AGAINST

    repeated = await steps.cast_vote(cluster, ballot, COLLEAGUE, AGAINST)
    assert repeated.vote == repeated.previous


async def test_pressing_again_makes_a_vote_own_and_never_the_reverse(cluster: World):
    ballot = await open_remote_ballot(cluster)
    expire = "UPDATE listings SET power_until = '2026-01-01'"
    await cluster.execute(expire)
    assert (
        await steps.cast_vote(cluster, ballot, 501, FOR)
    ).vote.source is VoteSource.EXPIRED_POWER
    await cluster.execute("UPDATE listings SET power_until = NULL")
    assert (await steps.cast_vote(cluster, ballot, 501, FOR)).vote.is_own
    await cluster.execute(expire)
    assert (await steps.cast_vote(cluster, ballot, 501, FOR)).vote.is_own


@pytest.mark.parametrize(("is_remote", "source"), [(True, "entered"), (False, "hand")])
async def test_staff_correct_their_entry_and_repeating_it_changes_nothing(
    cluster: World, is_remote: bool, source: str
):
    ballot = await steps.add_ballot(cluster, await steps.add_meeting(cluster, is_remote=is_remote))
    await steps.enter_hands(cluster, ballot, {1: FOR})
    await steps.enter_hands(cluster, ballot, {1: AGAINST})
    assert await cluster.rows("SELECT choice, source FROM votes") == [(AGAINST, source)]

    journal = await cluster.rows("SELECT id FROM journal")
    await steps.enter_hands(cluster, ballot, {1: AGAINST, 2: None})
    assert await cluster.rows("SELECT id FROM journal") == journal


async def test_a_refused_entry_names_those_who_can_change_the_vote_now(cluster: World):
    await add_colleague(cluster, users.participant(1), role=ListingRole.CONTACT)
    await list_by_email(cluster, None, "nameless@example.org", organisation=name_of(1))
    ballot = await open_remote_ballot(cluster)
    await add_representative(cluster, 1, 777)
    await steps.cast_vote(cluster, ballot, 501, FOR)

    assert (await refuse_entry(cluster, ballot)).details["people"] == "Человек 501, Человек 601"
    cluster.clock.tick(days=8)
    assert (await refuse_entry(cluster, ballot)).key == "ballot-pressed-vote-stands"


async def test_nobody_can_change_the_vote_of_an_organisation_that_has_left(cluster: World):
    ballot = await open_remote_ballot(cluster)
    await steps.cast_vote(cluster, ballot, 501, FOR)
    await change_status(cluster, name_of(1), OrganisationStatus.FORMER)

    assert (await refuse_entry(cluster, ballot)).key == "ballot-pressed-vote-stands"
    with pytest.raises(Refusal, match="acting-for-nobody"):
        await steps.as_person(cluster, 501, lambda r: votes.cast_vote(r, ballot, 1, AGAINST))


async def test_a_secret_vote_is_stored_apart_from_its_voter_and_cast_once(cluster: World):
    ballot = await open_remote_ballot(cluster, procedure=Procedure.SECRET)
    await steps.cast_vote(cluster, ballot, 501, FOR)

    stored = await cluster.rows("SELECT choice, tracking_code, salt FROM votes")
    assert stored == [(UNDISCLOSED, None, None)]
    with pytest.raises(Refusal, match="ballot-secret-vote-stands"):
        await steps.cast_vote(cluster, ballot, COLLEAGUE, AGAINST)


async def test_an_organiser_casts_a_secret_vote_only_if_it_is_own(cluster: World):
    await add_representative(cluster, 2, ORGANISER)
    ballot = await open_remote_ballot(cluster, procedure=Procedure.SECRET)
    await add_representative(cluster, 3, ORGANISER)
    await add_representative(cluster, 3, 777)

    await as_organiser(cluster, lambda request: votes.cast_vote(request, ballot, 2, FOR))
    with pytest.raises(Refusal, match="ballot-secret-no-entry"):
        await as_organiser(cluster, lambda request: votes.cast_vote(request, ballot, 3, FOR))
    assert (await steps.cast_vote(cluster, ballot, 777, FOR)).vote.source is VoteSource.LISTED_LATE


async def test_an_organiser_lists_nobody_as_a_colleague_and_enters_for_the_others(cluster: World):
    await add_representative(cluster, 2, ORGANISER)
    ballot = await open_remote_ballot(cluster)
    await add_representative(cluster, 2, 777)

    assert (await steps.cast_vote(cluster, ballot, 777, FOR)).vote.source is VoteSource.LISTED_LATE
    receipt = await as_organiser(cluster, lambda request: votes.cast_vote(request, ballot, 3, FOR))
    assert receipt.vote.source is VoteSource.ENTERED


async def test_stepping_down_just_before_the_opening_gives_no_second_own_vote(cluster: World):
    await add_representative(cluster, 2, 777)
    await add_representative(cluster, 3, 777)
    await add_organiser(cluster, 777)
    cluster.clock.tick(hours=1)
    await remove_organiser(cluster, 777)
    cluster.clock.tick(hours=1)
    ballot = await open_remote_ballot(cluster)

    await steps.as_person(cluster, 777, lambda r: votes.cast_vote(r, ballot, 2, FOR))
    second = await steps.as_person(cluster, 777, lambda r: votes.cast_vote(r, ballot, 3, FOR))
    assert second.vote.source is VoteSource.ORGANISER


async def test_each_vote_rests_on_the_power_of_attorney_of_its_own_organisation(cluster: World):
    await add_representative(cluster, 2, 777)
    await add_representative(cluster, 3, 777, until=date(2026, 2, 1))
    ballot = await open_remote_ballot(cluster)

    valid = await steps.as_person(cluster, 777, lambda r: votes.cast_vote(r, ballot, 2, FOR))
    expired = await steps.as_person(cluster, 777, lambda r: votes.cast_vote(r, ballot, 3, FOR))
    assert valid.vote.is_own
    assert expired.vote.source is VoteSource.EXPIRED_POWER


async def test_stepping_down_after_the_opening_frees_nobody_of_an_organisers_limits(cluster):
    ballot = await open_remote_ballot(cluster)
    await add_organiser(cluster, 502)
    cluster.clock.tick(hours=1)
    await remove_organiser(cluster, 502)
    cluster.clock.tick(hours=1)
    former_id = await person_id(cluster, 502)
    assert await as_organiser(cluster, lambda r: votes.is_staff_in(r, ballot, former_id))

    await steps.cast_vote(cluster, ballot, 502, FOR)
    await steps.as_person(
        cluster, 501, lambda r: add_listing(r, 1, former_id, None, ListingDetails())
    )
    second = await steps.as_person(cluster, 502, lambda r: votes.cast_vote(r, ballot, 1, FOR))
    assert second.vote.source is VoteSource.ORGANISER


async def test_a_ballot_that_has_not_opened_is_judged_as_if_it_opened_now(cluster: World):
    await add_organiser(cluster, 501)
    await remove_organiser(cluster, 501)  # at this very moment, so he still counts as staff
    ballot = await open_remote_ballot(cluster)
    prepared = replace(ballot, opened_at=None)

    def check(request: Request) -> None:
        box = request.store.votes.load_box(ballot)
        assert votes.find_source(request, prepared, box, box.get_voter(1)) is VoteSource.OWN
        assert votes.is_staff_in(request, prepared, request.actor.id)

    await steps.as_person(cluster, 501, check)


async def test_an_organiser_who_repeats_her_own_vote_keeps_its_tracking_code(cluster: World):
    await add_organiser(cluster, 502)
    ballot = await open_remote_ballot(cluster)
    first = await steps.cast_vote(cluster, ballot, 502, FOR)
    assert (await steps.cast_vote(cluster, ballot, 502, FOR)).vote == first.vote


async def test_a_press_that_is_not_own_still_replaces_the_same_hand(cluster: World):
    meeting = await steps.add_meeting(cluster, chair_id=await person_id(cluster, 502))
    ballot = await steps.add_ballot(cluster, meeting)
    await steps.as_person(cluster, 502, lambda r: votes.enter_hands(r, ballot, {1: FOR}))
    await add_representative(cluster, 1, 777)
    assert (await steps.cast_vote(cluster, ballot, 777, FOR)).vote.source is VoteSource.LISTED_LATE


async def test_whoever_votes_first_becomes_the_attendee_where_none_was_named(cluster: World):
    meeting = await steps.add_meeting(cluster)
    await steps.check_in(cluster, meeting)
    ballot = await steps.add_ballot(cluster, meeting)
    await steps.cast_vote(cluster, ballot, 501, FOR)
    await steps.cast_vote(cluster, ballot, COLLEAGUE, AGAINST)
    attendees = await cluster.rows("SELECT attendee_id FROM seats WHERE organisation_id = 1")
    assert attendees == [(await person_id(cluster, 501),)]
