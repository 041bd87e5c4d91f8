"""Who stands on the roll of a meeting or a ballot, and under which name."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import Member, Rsvp, Seat
from bot.features.assembly.operations.roll import has_fixed_roll, list_seats, to_seats
from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.organisations.services import merge
from bot.framework.request import Request
from tests.support import users
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import name_of
from tests.support.statements import count_statements
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import person_id
from tests.support.steps.people import add_colleague, as_organiser, change_status
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import open_remote_ballot
from tests.support.world import World


async def test_the_roll_and_the_receipt_keep_the_names_from_the_opening(world: World):
    await samples.add_members(world)
    ballot = await open_remote_ballot(world)
    mended = name_of(1).replace("«", "«Ново")
    for organisation_id, name in {1: mended, 2: name_of(3).upper(), 3: name_of(2).upper()}.items():
        sql = "UPDATE organisations SET short_name = :name WHERE id = :id"
        await world.execute(sql, name=name, id=organisation_id)

    receipt = await press(world, 502, CastVote(ballot.id, 2, 0, "against"))
    await steps.close_ballot(world, ballot)

    assert name_of(2) in receipt
    rows = await world.rows("SELECT name FROM ballot_rolls ORDER BY organisation_id LIMIT 3")
    assert rows == [(name_of(1),), (name_of(2),), (name_of(3),)]


def test_seats_follow_the_members_and_one_who_came_stays_without_a_vote():
    stored = [
        Seat(1, "Old name", votes=True, rsvp=Rsvp.COMING),
        Seat(2, "Came", votes=True, is_present=True),
        Seat(3, "Only answered", votes=True, rsvp=Rsvp.COMING),
    ]
    assert to_seats([Member(1, "New name", votes=False)], stored) == [
        Seat(2, "Came", votes=False, is_present=True),
        Seat(1, "New name", votes=False, rsvp=Rsvp.COMING),
    ]


async def test_a_newcomer_joins_a_meeting_only_until_its_end(world: World):
    await add_voters(world, 1)
    meeting = await steps.add_meeting(world)
    world.clock.tick(hours=1)
    await add_voters(world, 2)
    world.clock.tick(hours=2)
    await add_voters(world, 3)

    seats = await as_organiser(world, lambda request: list_seats(request, meeting))
    assert {seat.organisation_id for seat in seats} == {1, 2}


async def test_a_ballots_roll_has_neither_observers_nor_contacts(world: World):
    await add_voters(world, 1, 2)
    await add_colleague(world, users.participant(1), role=ListingRole.CONTACT)
    await change_status(world, name_of(2), OrganisationStatus.OBSERVES)
    ballot = await open_remote_ballot(world)

    [entry] = await world.app.database.read(lambda store: store.votes.list_roll(ballot.id))
    assert entry.representative_ids == (await person_id(world, 501),)


async def test_a_merge_does_not_give_a_vote_to_one_who_was_left_out(world: World):
    def merge_second_into_third(request: Request) -> None:
        merge(request, request.store.organisations.get(2), request.store.organisations.get(3))

    await add_voters(world, 1, 2, 3)
    await as_organiser(world, merge_second_into_third)
    await open_remote_ballot(world, left_out_ids=(2,), left_out_reason="Сторона сделки")

    left_out = await world.rows("SELECT organisation_id FROM ballot_rolls WHERE is_left_out = 1")
    assert left_out == [(3,)]


async def test_without_any_business_the_roll_is_fixed_only_once_the_time_is_over(world: World):
    meeting = await steps.add_meeting(world)
    world.clock.current_time = meeting.ends_at
    assert not await as_organiser(world, lambda request: has_fixed_roll(request, meeting))
    world.clock.tick(minutes=1)
    assert await as_organiser(world, lambda request: has_fixed_roll(request, meeting))


async def test_a_roll_is_loaded_once_for_each_state_of_its_meeting(world: World):
    await samples.add_members(world)
    meeting = await steps.add_meeting(world, "План")

    def check(request: Request) -> None:
        with count_statements() as counts:
            list_seats(request, meeting).clear()
            assert list_seats(request, meeting)
        assert counts["list_seats"] == 1
        assert list_seats(request, replace(meeting, closed_at=request.now)) == []

    await as_organiser(world, check)
