"""Ballots and minutes whose organisations, people or rules change before they are final."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import ASSEMBLY_ID, Threshold, Verdict, VotingTerms
from bot.features.meetings.hall.callbacks import PutToVote
from bot.features.people.callbacks import MergeOrganisations
from bot.features.people.models import OrganisationStatus
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.agenda import move, open_item
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, person_id, sign_minutes
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import enter_vote, open_remote_ballot, vote
from tests.support.users import ORGANISER, participant
from tests.support.world import World

FIRST = VOTER_BASE + 2
FIRST_NAME = participant(2).short_name
"""Of organisation 1, which FIRST represents."""


@pytest.fixture(autouse=True)
async def voters(world: World) -> None:
    await add_voters(world, 2, 3, 4)


async def merge(world: World, duplicate_id: int, survivor_id: int) -> None:
    await press(world, ORGANISER, MergeOrganisations(duplicate_id, survivor_id))
    await world.presses_keys(ORGANISER, "merge-yes")


@pytest.mark.parametrize("is_merged", [True, False])
async def test_entered_vote_is_corrected_after_its_organisation_has_gone(world: World, is_merged):
    ballot = await open_remote_ballot(world)
    await assembly.enter_hands(world, ballot, {1: "against", 2: "for"})
    await assembly.close_ballot(world, ballot)
    if is_merged:
        await merge(world, 1, 3)
    else:
        await change_status(world, FIRST_NAME, OrganisationStatus.FORMER)

    await vote(
        world, ORGANISER, ballot, ru("ballot-correct-entry"), FIRST_NAME, ru("ballot-choice-for")
    )

    assert (await assembly.load_ballot(world, ballot.id)).verdict is Verdict.ADOPTED


async def test_representative_signs_after_their_organisation_was_merged_twice(world: World):
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting, [1])
    await issue_minutes(world, meeting)
    await merge(world, 1, 2)
    await merge(world, 2, 3)

    assert "Подпис" in await sign_minutes(world, meeting, FIRST)
    assert await world.rows("SELECT signed_by FROM minutes") == [(await person_id(world, FIRST),)]


async def test_chair_who_has_left_the_cluster_is_not_asked_to_sign(world: World):
    meeting = await assembly.add_meeting(world, chair_id=await person_id(world, FIRST))
    await assembly.check_in(world, meeting)
    await assembly.mark_left(world, meeting, 1)
    await change_status(world, FIRST_NAME, OrganisationStatus.FORMER)

    await issue_minutes(world, meeting)
    [(asked_id,)] = await world.rows("SELECT asked_id FROM minutes")
    assert asked_id not in {None, meeting.chair_id}


async def test_prepared_motion_takes_the_rules_that_hold_when_it_opens(world: World):
    async def require(threshold: Threshold) -> None:
        def work(request):
            body = request.store.bodies.get(ASSEMBLY_ID)
            request.store.bodies.update(replace(body, terms=VotingTerms(threshold=threshold)))

        await as_organiser(world, work)

    await require(Threshold.UNANIMOUS)
    await open_item(world, await assembly.add_meeting(world))
    await move(world, "Утвердить план")
    await require(Threshold.MAJORITY)

    await press(world, ORGANISER, PutToVote(1))

    assert (await assembly.load_ballot(world, 1)).terms.threshold is Threshold.MAJORITY


async def test_question_of_a_cancelled_absentee_vote_cannot_be_edited(world: World):
    ballot = await open_remote_ballot(world)
    await enter_vote(world, ballot, FIRST_NAME, ru("ballot-choice-for"))
    await press(world, ORGANISER, RemoveRecord(ballot.meeting_id, "absentee_vote"))
    await world.says(ORGANISER, "Ошибка в тексте")
    await world.presses(ORGANISER, ru("ballot-cancel-yes"))

    await press(world, ORGANISER, callbacks.ShowBallot(ballot.id))
    assert ru("record-edit") not in await world.all_labels(ORGANISER)
    await press(world, ORGANISER, EditRecord.of(ballot))
    assert ru("record-save") not in world.labels(ORGANISER)


async def test_organisation_stays_left_out_after_its_merge(world: World):
    meeting = await assembly.add_meeting(world)
    ballot = await assembly.add_ballot(
        world, meeting, is_open=False, left_out_ids=(1,), left_out_reason="Сторона сделки"
    )
    await issue_minutes(world, meeting)
    await merge(world, 1, 2)

    await press(world, ORGANISER, PutToVote(ballot.id))
    await world.presses_keys(ORGANISER, "correction-yes")

    voters = await world.rows("SELECT organisation_id FROM ballot_rolls WHERE is_left_out = 0")
    assert voters == [(3,)]
