"""How arrivals, departures and mistaken check-ins reach the ballots of a meeting."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import FOR, Ballot, Meeting, Verdict
from bot.features.assembly.operations import attendance, ballots
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.assembly.operations.roll import list_seats
from bot.features.people.models import OrganisationStatus
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support.samples.minutes import name_of, take_notes
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.minutes import issue_minutes, person_id, sign_minutes
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.voters import add_voters
from tests.support.world import World


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """A meeting at which the first three of four members are present."""
    await add_voters(world, 1, 2, 3, 4)
    meeting = await steps.add_meeting(world, chair_id=await person_id(world, 501))
    await steps.check_in(world, meeting, [1, 2, 3])
    return meeting


async def count_two_hands(world: World, meeting: Meeting) -> Ballot:
    ballot = await steps.add_ballot(world, meeting)
    await steps.enter_hands(world, ballot, {1: FOR, 2: FOR})
    return await steps.close_ballot(world, ballot)


async def list_present(world: World, ballot: Ballot) -> set[int]:
    roll = await world.app.database.read(lambda store: store.votes.list_roll(ballot.id))
    return {entry.organisation_id for entry in roll if entry.is_present}


async def leave(world: World, meeting: Meeting, organisation_id: int) -> None:
    def work(request: Request) -> None:
        [seat] = list_seats(request, meeting, [organisation_id])
        attendance.set_left(request, meeting, seat)

    await as_organiser(world, work)


async def remove(world: World, meeting: Meeting, organisation_id: int) -> None:
    def work(request: Request) -> None:
        seats = list_seats(request, meeting, [organisation_id])
        attendance.remove_attendance(request, meeting, seats)

    await as_organiser(world, work)


async def test_a_latecomer_takes_part_only_in_the_open_ballot(world: World, meeting: Meeting):
    counted = await count_two_hands(world, meeting)
    running = await steps.add_ballot(world, meeting)
    await steps.check_in(world, meeting, [4])

    assert await list_present(world, counted) == {1, 2, 3}
    assert await list_present(world, running) == {1, 2, 3, 4}


async def add_all_along(world: World, meeting: Meeting, organisation_id: int) -> None:
    await steps.check_in(world, meeting, [organisation_id])
    await as_organiser(
        world,
        lambda r: attendance.add_to_counts(r, meeting, *list_seats(r, meeting, [organisation_id])),
    )


async def test_being_there_all_along_recounts_what_is_not_final(world, meeting):
    final = await steps.finalise(world, await count_two_hands(world, meeting))
    counted = await count_two_hands(world, meeting)
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    await add_all_along(world, meeting, 4)

    assert await list_present(world, final) == {1, 2, 3}
    assert (await steps.finalise(world, counted)).verdict is Verdict.NOT_ADOPTED


async def test_correcting_attendance_does_not_cover_up_an_altered_count(world, meeting):
    await count_two_hands(world, meeting)
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    await world.execute("UPDATE ballots SET verdict = 'not_adopted'")

    with pytest.raises(Refusal, match="ballot-differs-from-journal"):
        await add_all_along(world, meeting, 4)
    with pytest.raises(Refusal, match="ballot-differs-from-journal"):
        await remove(world, meeting, 3)


async def test_one_who_leaves_stays_where_they_voted_or_saw_the_count(world, meeting):
    counted = await count_two_hands(world, meeting)
    running = await steps.add_ballot(world, meeting)
    await steps.enter_hands(world, running, {2: FOR})
    await leave(world, meeting, 2)
    await leave(world, meeting, 3)

    assert await list_present(world, counted) == {1, 2, 3}
    assert await list_present(world, running) == {1, 2}
    await steps.check_in(world, meeting, [3])
    assert await list_present(world, running) == {1, 2, 3}
    assert await list_present(world, await steps.add_ballot(world, meeting)) == {1, 3}


async def test_a_hand_of_one_who_has_left_counts_without_bringing_them_back(world, meeting):
    await leave(world, meeting, 3)
    ballot = await steps.add_ballot(world, meeting)
    await steps.enter_hands(world, ballot, {3: FOR, 4: FOR})

    assert await list_present(world, ballot) == {1, 2, 3, 4}
    assert await list_present(world, await steps.add_ballot(world, meeting)) == {1, 2, 4}
    [overlooked] = await as_organiser(world, lambda request: list_seats(request, meeting, [4]))
    assert overlooked.is_entered


async def test_a_pressed_vote_names_its_voter_as_the_attendee_of_one_who_was_out(world, meeting):
    await world.execute("UPDATE seats SET attendee_name = 'Гость', attendee_position = 'Юрист'")
    await leave(world, meeting, 3)
    ballot = await steps.add_ballot(world, meeting)
    await steps.cast_vote(world, ballot, 502, FOR)
    await steps.cast_vote(world, ballot, 503, FOR)

    [stayed] = await as_organiser(world, lambda request: list_seats(request, meeting, [2]))
    [returned] = await as_organiser(world, lambda request: list_seats(request, meeting, [3]))
    assert stayed.attendee_name == "Гость"
    assert returned.attendee_id == await person_id(world, 503)
    assert returned.attendee_name is None
    assert returned.attendee_position is None


async def test_a_pressed_vote_keeps_the_check_in_until_its_ballot_is_cancelled(world, meeting):
    ballot = await steps.add_ballot(world, meeting)
    await steps.cast_vote(world, ballot, 503, FOR)
    with pytest.raises(Refusal, match="attendance-has-vote"):
        await remove(world, meeting, 3)

    await as_organiser(world, lambda r: ballots.cancel_ballot(r, r.store.ballots.get(1), "Ошибка"))
    await remove(world, meeting, 3)
    assert await world.rows("SELECT organisation_id FROM votes") == [(3,)]


async def test_a_mistaken_check_in_after_a_final_result_can_be_taken_back(world, meeting):
    await steps.finalise(world, await count_two_hands(world, meeting))
    await steps.check_in(world, meeting, [4])
    await remove(world, meeting, 4)

    [seat] = await as_organiser(world, lambda request: list_seats(request, meeting, [4]))
    assert not seat.is_present


async def test_a_signed_typed_resolution_keeps_the_voters_who_were_there(world, meeting):
    await add_voters(world, 5)
    await change_status(world, name_of(5), OrganisationStatus.OBSERVES)
    await steps.check_in(world, meeting, [5])
    await take_notes(world, meeting, 1, decided="Принять план.")
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, 501)

    with pytest.raises(Refusal, match="attendance-is-final"):
        await remove(world, meeting, 3)
    await remove(world, meeting, 5)


async def test_the_journal_has_each_change_of_attendance_once(world: World, meeting: Meeting):
    await steps.check_in(world, meeting, [1])
    await leave(world, meeting, 2)
    await remove(world, meeting, 3)

    journal = str(await world.rows("SELECT entry FROM journal"))
    for action in ("checked in", "left the meeting", "check-in removed"):
        assert journal.count(action) == 1
