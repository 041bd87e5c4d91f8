"""An absentee vote's title, agenda and awaited answers follow its questions and votes."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.models import FOR, Ballot, BallotKind, Meeting, Option
from bot.features.assembly.operations import absentee, ballots, meetings
from bot.framework.request import Request
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.world import World


@pytest.fixture
@cached_step
async def vote(world: World) -> Meeting:
    """An open vote on a plan, which is ballot 1, and on the legal form."""
    await add_voters(world, 1, 2, 3)
    vote = await steps.add_meeting(world, "Первый", "Второй", is_remote=True)
    await steps.add_ballot(world, vote, "Утвердить плна")
    forms = (Option("ano", "АНО"), Option("fund", "Фонд"))
    await steps.add_ballot(world, vote, "Форма", item=2, kind=BallotKind.CHOICE, options=forms)
    await as_organiser(world, lambda request: absentee.sync_with_ballots(request, vote))
    return vote


async def cancel(world: World, vote: Meeting, ballot_id: int) -> str:
    """Cancel a question, and return the vote's title."""

    def work(request: Request) -> str:
        ballots.cancel_ballot(request, request.store.ballots.get(ballot_id), "Ошибка")
        absentee.sync_with_ballots(request, vote)
        return request.store.meetings.get(vote.id).title

    return await as_organiser(world, work)


async def test_the_title_and_the_agenda_keep_the_voted_words(world: World, vote: Meeting):
    def correct(request: Request) -> None:
        edited = replace(request.store.ballots.get(1), correction="Утвердить план")
        ballots.save_wording(request, edited)
        absentee.sync_with_ballots(request, vote)

    await as_organiser(world, correct)

    items = await world.rows("SELECT number, title FROM agenda_items ORDER BY id")
    assert items == [(1, "Утвердить плна"), (2, ru("guide-agenda-item"))]
    assert await cancel(world, vote, 2) == "Утвердить плна"


async def test_the_title_names_a_cancelled_question_only_if_none_is_left(world, vote):
    assert await cancel(world, vote, 1) == "Форма"
    assert await cancel(world, vote, 2) == "Утвердить плна (и ещё 1 вопрос)"


async def test_an_organisation_has_answered_while_it_has_a_vote_on_every_question(world, vote):
    answered = "SELECT organisation_id FROM responses WHERE answered_at IS NOT NULL"
    plan = Ballot(id=1, question="")
    await steps.enter_hands(world, plan, {1: FOR})
    assert await world.rows(answered) == []
    await cancel(world, vote, 2)
    assert await world.rows(answered) == [(1,)]
    await steps.cast_vote(world, plan, 502, FOR)
    await steps.enter_hands(world, plan, {1: None})
    assert await world.rows(answered) == [(2,)]


async def test_a_cancellation_is_announced_as_a_new_result_only_after_the_close(world, vote):
    await cancel(world, vote, 1)
    assert (ballots.RESULT_JOB,) not in await world.rows("SELECT kind FROM jobs")
    await as_organiser(world, lambda request: meetings.close_meeting(request, vote))
    await cancel(world, vote, 2)
    assert (ballots.RESULT_JOB,) in await world.rows("SELECT kind FROM jobs")


async def test_the_questions_are_renumbered_when_one_is_deleted(world: World, vote: Meeting):
    def delete_first(request: Request) -> None:
        request.store.ballots.delete(1)
        request.store.agenda.delete(1)
        absentee.sync_with_ballots(request, vote)

    await as_organiser(world, delete_first)
    assert await world.rows("SELECT number FROM agenda_items") == [(1,)]
