"""Closing, cancelling and deleting a meeting, with what that does to its ballots and its roll."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TypeVar

import pytest

from bot.features.assembly.models import FOR, Meeting, Procedure, QuorumRule, Rsvp
from bot.features.assembly.operations import ballots, meetings
from bot.features.assembly.operations.roll import list_seats
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.minutes import issue_minutes, person_id, sign_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.world import World

T = TypeVar("T")


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    await add_voters(world, 1, 2, 3)
    return await steps.add_meeting(world)


async def call(world: World, operation: Callable[..., T], *arguments: object) -> T:
    """Call an operation on the first meeting as it stands now."""

    def work(request: Request) -> T:
        return operation(request, request.store.meetings.get(1), *arguments)

    return await as_organiser(world, work)


@pytest.mark.essential
async def test_closing_counts_the_open_ballots_except_those_on_paper(world, meeting):
    await steps.add_ballot(world, meeting)
    await steps.add_ballot(world, meeting, procedure=Procedure.PAPER)
    await steps.add_ballot(world, meeting, is_open=False)

    closed = await call(world, meetings.close_meeting)

    assert closed.quorum is QuorumRule.GTE_HALF
    assert await world.rows("SELECT id FROM ballots WHERE verdict IS NOT NULL") == [(1,)]
    world.clock.tick(hours=1)
    assert await call(world, meetings.close_meeting) == closed


@pytest.mark.essential
async def test_a_cancelled_meeting_cancels_its_ballots_and_is_never_closed(world, meeting):
    mistaken = await steps.add_ballot(world, meeting)
    await as_organiser(world, lambda request: ballots.cancel_ballot(request, mistaken, "Ошибка"))
    await steps.add_ballot(world, meeting)

    await call(world, meetings.cancel_meeting, "Буран")

    reasons = await world.rows("SELECT cancel_reason FROM ballots ORDER BY id")
    assert reasons == [("Ошибка",), ("Буран",)]
    assert (await call(world, meetings.close_meeting)).closed_at is None


async def test_one_final_result_keeps_a_meeting_from_being_cancelled(world, meeting):
    await steps.add_ballot(world, meeting)
    await steps.finalise(
        world, await steps.close_ballot(world, await steps.add_ballot(world, meeting))
    )

    assert await call(world, meetings.has_final_result)
    with pytest.raises(Refusal, match="ballot-is-final"):
        await call(world, meetings.cancel_meeting, "Буран")


async def test_a_newcomer_stays_on_the_roll_if_they_came_or_a_ballot_counted_them(world, meeting):
    world.clock.tick(minutes=10)
    await add_voters(world, 4)
    await steps.add_ballot(world, meeting)
    await add_voters(world, 5, 6)
    await steps.check_in(world, meeting, [5])

    await call(world, meetings.close_meeting)

    rows = await world.rows("SELECT organisation_id FROM seats ORDER BY organisation_id")
    assert rows == [(1,), (2,), (3,), (4,), (5,)]


async def test_a_meeting_is_deleted_with_its_unused_ballots(world: World, meeting: Meeting):
    await steps.add_ballot(world, meeting)
    assert not await call(world, meetings.is_relied_on)
    await call(world, meetings.delete_meeting)
    assert await world.rows("SELECT id FROM ballots UNION SELECT id FROM meetings") == []


async def test_one_check_in_keeps_a_meeting_from_being_deleted(world: World, meeting: Meeting):
    await steps.check_in(world, meeting, [1])
    assert await call(world, meetings.is_relied_on)


async def test_one_vote_keeps_an_absentee_vote_from_being_deleted(world: World):
    await add_voters(world, 1, 2, 3)
    vote = await steps.add_meeting(world, "План", "Смета", is_remote=True)
    await steps.add_ballot(world, vote)
    await steps.enter_hands(world, await steps.add_ballot(world, vote, item=2), {1: FOR})
    assert await call(world, meetings.is_relied_on)


async def test_the_roll_of_a_called_meeting_is_never_corrected(world: World, meeting: Meeting):
    await call(world, meetings.close_meeting)
    await add_voters(world, 4)
    assert await call(world, meetings.list_later_seats) == []


async def test_the_roll_of_a_meeting_entered_later_is_fixed_by_its_first_ballot(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world, called_at=None)
    await call(world, meetings.close_meeting)
    await steps.add_ballot(world, meeting, is_open=False)
    assert await call(world, meetings.may_correct_roll)

    await steps.add_ballot(world, meeting)
    assert not await call(world, meetings.may_correct_roll)


async def test_one_answer_keeps_a_meeting_from_being_deleted(world: World, meeting: Meeting):
    def answer(request: Request) -> None:
        [seat] = list_seats(request, meeting, [1])
        answered = replace(seat, rsvp=Rsvp.NOT_COMING, rsvp_by=request.actor.id)
        request.store.seats.save(meeting.id, [answered])

    await as_organiser(world, answer)
    assert await call(world, meetings.is_relied_on)


async def test_minutes_without_a_ballot_fix_the_roll_and_once_signed_the_meeting(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world, called_at=None, chair_id=await person_id(world, 501))
    await steps.check_in(world, meeting)
    await issue_minutes(world, meeting)
    assert not await call(world, meetings.may_correct_roll)

    await sign_minutes(world, meeting, 501)
    with pytest.raises(Refusal, match="ballot-is-final"):
        await call(world, meetings.cancel_meeting, "Буран")


async def test_a_closed_meeting_keeps_its_roll(world: World, meeting: Meeting):
    await call(world, meetings.close_meeting)
    await add_voters(world, 4)
    assert len(await call(world, list_seats)) == 3
    assert "meeting closed" in str(await world.rows("SELECT entry FROM journal"))
