"""What the services let become final, whichever screen calls them."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.features.assembly.counting.ballot_file import recount_ballot_file
from bot.features.assembly.models import (
    AGAINST,
    FOR,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    PaperCount,
    Procedure,
    Verdict,
)
from bot.features.assembly.operations import attendance, ballots, integrity, votes
from bot.features.assembly.operations.roll import list_seats
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support.steps import assembly
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_remote_ballot
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2, 3, 4, 5)
    return world


async def list_mismatches(world: World, ballot) -> list[str]:
    return await world.app.database.read(lambda store: integrity.find_mismatches(store, ballot.id))


@pytest.mark.parametrize(
    ("own", "entered", "is_final"),
    [
        ([FOR, FOR, AGAINST], [], True),
        ([FOR, FOR, FOR], [AGAINST], True),
        ([FOR, FOR], [FOR], False),  # the quorum depends on the entry
        ([FOR, AGAINST, AGAINST], [FOR, FOR], False),
        ([], [FOR, FOR, FOR], False),
    ],
)
@pytest.mark.essential
async def test_a_remote_result_is_final_only_if_own_votes_give_it(cluster, own, entered, is_final):
    ballot = await open_remote_ballot(cluster)
    for number, choice in enumerate(own, 1):
        await assembly.cast_vote(cluster, ballot, 500 + number, choice)
    await assembly.enter_hands(cluster, ballot, dict(enumerate(entered, len(own) + 1)))

    ballot = await assembly.close_ballot(cluster, ballot)

    assert ballot.verdict is Verdict.ADOPTED
    assert (ballot.final_at is not None) == is_final
    assert await cluster.rows("SELECT number FROM decisions") == [(1,)] * is_final
    assert await list_mismatches(cluster, ballot) == []


async def test_somebody_listed_by_staff_after_the_opening_cannot_replace_an_own_vote(cluster):
    ballot = await open_remote_ballot(cluster)
    await assembly.cast_vote(cluster, ballot, 501, AGAINST)
    await add_representative(cluster, 1, 777)

    with pytest.raises(Refusal, match="ballot-listed-too-late"):
        await assembly.cast_vote(cluster, ballot, 777, FOR)


async def test_a_secret_ballot_with_too_few_votes_has_no_choices_in_its_file(cluster):
    ballot = await open_remote_ballot(cluster, procedure=Procedure.SECRET)
    for account in (501, 502):
        await assembly.cast_vote(cluster, ballot, account, AGAINST)
    ballot = await assembly.close_ballot(cluster, ballot)

    text = await cluster.app.database.read(lambda store: integrity.ballot_file(store, ballot))

    assert recount_ballot_file(text.encode())["result"]["verdict"] == "no_quorum"
    assert AGAINST not in text


async def test_a_mistaken_check_in_leaves_the_count_until_the_result_is_final(cluster):
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting, [1, 2, 3])
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.enter_hands(cluster, ballot, dict.fromkeys([1, 2, 3], FOR))
    assert (await assembly.close_ballot(cluster, ballot)).awaits_signature

    def remove(request, organisation_id):
        seats = [s for s in list_seats(request, meeting) if s.organisation_id == organisation_id]
        attendance.remove_attendance(request, meeting, seats)

    await as_organiser(cluster, lambda request: remove(request, 3))
    assert (await assembly.finalise(cluster, ballot)).verdict is Verdict.NO_QUORUM
    with pytest.raises(Refusal, match="attendance-is-final"):
        await as_organiser(cluster, lambda request: remove(request, 2))


async def test_paper_totals_are_corrected_until_the_result_is_final(cluster):
    meeting = await assembly.add_meeting(cluster)
    fields = {"kind": BallotKind.CHOICE, "options": assembly.options("Орлова", "Ким")}
    ballot = await assembly.add_ballot(cluster, meeting, procedure=Procedure.PAPER, **fields)

    def enter(request, totals):
        current = request.store.ballots.get(ballot.id)
        votes.enter_paper_count(request, current, PaperCount(5, 0, totals))

    await as_organiser(cluster, lambda request: enter(request, {"A": 4, "B": 1}))
    await as_organiser(cluster, lambda request: enter(request, {"A": 1, "B": 4}))
    await assembly.finalise(cluster, ballot)

    assert await cluster.rows("SELECT winners FROM decisions") == [("Ким",)]
    with pytest.raises(Refusal, match="ballot-is-final"):
        await as_organiser(cluster, lambda request: enter(request, {"A": 5}))


async def test_a_vote_altered_in_the_database_keeps_the_result_from_becoming_final(cluster):
    ballot = await open_remote_ballot(cluster)
    for account in (501, 502, 503):
        await assembly.cast_vote(cluster, ballot, account, AGAINST)
    await cluster.execute("UPDATE votes SET choice = 'for'")

    assert (await assembly.close_ballot(cluster, ballot)).final_at is None
    assert await list_mismatches(cluster, ballot) == ["votes"]
    with pytest.raises(Refusal, match="ballot-differs-from-journal"):
        await assembly.finalise(cluster, ballot)


async def test_a_ballot_that_is_counted_late_closes_at_its_deadline(cluster):
    ballot = await open_remote_ballot(cluster)
    deadline = cluster.clock.now() + timedelta(days=7)
    cluster.clock.tick(days=9)
    assert (await assembly.close_ballot(cluster, ballot)).closed_at == deadline


@pytest.mark.parametrize("is_remote", [True, False])
async def test_a_decision_has_the_date_of_the_clusters_time_zone(cluster, is_remote):
    cluster.clock.current_time = datetime(2026, 3, 2, 18, tzinfo=UTC)  # 01:00 on the next day
    meeting = await assembly.add_meeting(cluster, is_remote=is_remote)
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.enter_hands(cluster, ballot, dict.fromkeys((1, 2, 3), FOR))
    await assembly.finalise(cluster, await assembly.close_ballot(cluster, ballot))
    assert await cluster.rows("SELECT decided_on FROM decisions") == [("2026-03-03",)]


async def count_a_tie(world: World) -> Ballot:
    """Return a choice in a hall whose count calls for another round."""
    meeting = await assembly.add_meeting(world)
    options = assembly.options("Томск", "Омск")
    ballot = await assembly.add_ballot(world, meeting, kind=BallotKind.CHOICE, options=options)
    await assembly.enter_hands(world, ballot, {1: "A", 2: "A", 3: "B", 4: "B"})
    return await assembly.close_ballot(world, ballot)


async def open_next_round(world: World, first: Ballot, meeting_id: int) -> Ballot:
    def work(request: Request) -> Ballot:
        [item] = request.store.agenda.list_for(meeting_id)
        draft = ballots.prepare_next_round(request, first)
        draft = replace(draft, meeting_id=meeting_id, agenda_item_id=item.id)
        return ballots.open_ballot(request, request.store.ballots.add(draft))

    return await as_organiser(world, work)


async def list_waiting_meetings(world: World) -> list[str]:
    """Return the ids of the meetings whose rounds are about to be made final."""
    jobs = await world.app.database.read(lambda s: s.jobs.list_waiting(ballots.NEXT_ROUND_JOB))
    return [job.key for job in jobs]


async def test_a_remote_round_that_own_votes_decide_waits_for_the_earlier_one(cluster):
    first = await count_a_tie(cluster)
    vote = await assembly.add_meeting(cluster, is_remote=True)
    second = await open_next_round(cluster, first, vote.id)
    for account in (501, 502, 503, 504):
        await assembly.cast_vote(cluster, second, account, "A")
    assert (await assembly.close_ballot(cluster, second)).awaits_signature
    await assembly.finalise(cluster, first)
    assert await list_waiting_meetings(cluster) == [str(vote.id)]


async def test_a_final_round_does_not_finalise_a_later_one_that_is_still_open(cluster):
    first = await count_a_tie(cluster)
    vote = await assembly.add_meeting(cluster, is_remote=True)
    await open_next_round(cluster, first, vote.id)
    await assembly.finalise(cluster, first)
    assert await list_waiting_meetings(cluster) == []


async def test_a_final_round_leaves_the_next_of_its_own_meeting_to_the_signature(cluster):
    first = await count_a_tie(cluster)
    await assembly.close_ballot(cluster, await open_next_round(cluster, first, first.meeting_id))
    await assembly.finalise(cluster, first)
    assert await list_waiting_meetings(cluster) == []


@pytest.mark.parametrize(("is_procedural", "member_ids"), [(False, (2,)), (True, (1,))])
async def test_a_point_of_procedure_elects_nobody(cluster, is_procedural, member_ids):
    body_id = await assembly.add_body(cluster, "Совет", [1])
    ballot = await assembly.add_ballot(
        cluster,
        await assembly.add_meeting(cluster),
        kind=BallotKind.CHOICE,
        options=assembly.options("Первая", "Вторая"),
        subject_kind=BallotSubjectKind.BODY,
        subject_id=body_id,
        is_procedural=is_procedural,
    )
    await assembly.enter_hands(cluster, ballot, dict.fromkeys((1, 2, 3, 4), "B"))
    await assembly.finalise(cluster, await assembly.close_ballot(cluster, ballot))
    body = await cluster.app.database.read(lambda store: store.bodies.get(body_id))
    assert body.member_ids == member_ids
