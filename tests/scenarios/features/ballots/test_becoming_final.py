"""A correction that would make a result final, or issue minutes, first says so (product rule 3)."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import Ballot, Meeting
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.ballots.callbacks import TakeBackVote
from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirm
from bot.framework.records.callbacks import RemoveRecord
from tests.support.labels import has_text
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.steps import assembly
from tests.support.steps.callbacks import press_forged
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.fixture
async def vote(world: World) -> Meeting:
    await add_voters(world, 2, 3, 4, 5, 6, 7)
    return await assembly.add_meeting(world, is_remote=True)


async def add_question(world: World, vote: Meeting, entered: dict[int, str | None]) -> Ballot:
    """The second to the fifth organisations press two for and two against."""
    ballot = await assembly.add_ballot(world, vote)
    for number, choice in zip((3, 4, 5, 6), ("for", "for", "against", "against"), strict=True):
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, choice)
    return await assembly.enter_hands(world, ballot, entered)


async def close(world: World, vote: Meeting) -> None:
    await as_organiser(world, lambda request: close_meeting(request, vote))
    await world.settle()


async def count_final_and_issued(world: World) -> tuple[int, int]:
    await world.settle()
    [(final,)] = await world.rows("SELECT count(final_at) FROM ballots")
    [(issued,)] = await world.rows("SELECT count(*) FROM minutes")
    return final, issued


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
@pytest.mark.parametrize(
    "correction", [CastVote(1, 1, 0, "against"), TakeBackVote(1, 1), CastVote(1, 6, 0, "against")]
)
async def test_correcting_removing_or_entering_a_vote_asks_first(
    world: World, vote: Meeting, correction: Callback, channel: type[Client]
):
    await add_question(world, vote, {1: "for"})
    await close(world, vote)
    secretary = await channel.connect(world, ORGANISER)

    warning = await secretary.send(correction)

    assert "принято → не принято" in warning
    assert has_text(warning, "correction-makes-final", question=...)
    assert has_text(warning, "correction-issues-minutes")
    assert await count_final_and_issued(world) == (0, 0)
    await secretary.press(Confirm)
    assert await count_final_and_issued(world) == (1, 1)


async def test_correction_that_makes_nothing_final_asks_nothing(world: World, vote: Meeting):
    await add_question(world, vote, {1: "for"})
    await close(world, vote)

    await press_forged(world, ORGANISER, CastVote(1, 6, 0, "for"))

    assert await world.rows("SELECT choice FROM votes WHERE organisation_id = 6") == [("for",)]


async def test_minutes_are_not_promised_while_another_result_waits(world: World, vote: Meeting):
    await add_question(world, vote, {1: "for"})
    await add_question(world, vote, {1: "for"})
    await close(world, vote)

    warning = await press_forged(world, ORGANISER, TakeBackVote(1, 1))

    assert has_text(warning, "correction-makes-final", question=...)
    assert not has_text(warning, "correction-issues-minutes")


async def test_cancelling_the_last_waiting_question_says_that_minutes_follow(
    world: World, vote: Meeting
):
    await add_question(world, vote, {})
    waiting = await add_question(world, vote, {1: "for"})
    await close(world, vote)
    await press_forged(world, ORGANISER, RemoveRecord(waiting.id, "ballot"))
    await world.says(ORGANISER, "Ошибка в вопросе")

    warning = await world.presses_keys(ORGANISER, "ballot-cancel-yes")

    assert has_text(warning, "correction-issues-minutes")
    assert await count_final_and_issued(world) == (1, 0)
    await world.presses_keys(ORGANISER, "correction-yes")
    assert await count_final_and_issued(world) == (1, 1)
