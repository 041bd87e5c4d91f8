"""During a meeting, checking in and an open ballot are a representative's tasks."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.assembly.models import Meeting
from bot.features.meetings.services import schedule_invitations
from bot.features.people.models import ListingRole
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.attendance import call_meeting
from tests.support.steps.people import add_colleague, as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import COLLEAGUE, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

IMPLANT = 502
CERAMICS = 503


@pytest.fixture
async def meeting(world: World) -> Meeting:
    """It starts in two hours."""
    await add_voters(world, 1, 2, 3)
    starts_at = world.clock.now() + timedelta(hours=2)
    meeting = await call_meeting(world, "О плане работы", starts_at=starts_at)
    await as_organiser(world, schedule_invitations)  # that job stops asking for RSVPs at the start
    return meeting


async def begin(world: World) -> None:
    world.clock.tick(hours=2)
    await world.settle()


async def has_task_count(world: World, person: int, count: int) -> bool:
    tasks = await world.says(person, "/desk")
    await world.says(person, "/menu")
    return ru("task-count", count=count) in tasks


@pytest.mark.parametrize("answers", [[], ["rsvp-coming"]])
async def test_checking_in_is_a_task_from_the_start_until_it_is_done(
    world: World, meeting: Meeting, answers: list[str]
) -> None:
    await world.presses(IMPLANT, *map(ru, answers))
    assert ru("task-check-in") not in await world.says(IMPLANT, "/desk")
    await begin(world)

    assert await has_task_count(world, IMPLANT, 1)
    assert meeting.title in await world.presses(IMPLANT, ru("menu-tasks"))
    await world.presses(IMPLANT, ru("task-check-in"), ru("attendance-here-in_person"))
    assert await has_task_count(world, IMPLANT, 0)


@pytest.mark.parametrize("answer", ["rsvp-not_coming", "rsvp-colleague"])
async def test_whoever_said_that_they_would_stay_away_has_no_task(
    world: World, meeting: Meeting, answer: str
) -> None:
    await world.presses(IMPLANT, ru(answer))
    await begin(world)
    await assembly.add_ballot(world, meeting)
    assert await has_task_count(world, IMPLANT, 0)


async def test_an_open_ballot_is_a_task_until_the_vote_or_the_count(
    world: World, meeting: Meeting
) -> None:
    await add_colleague(world, participant(2), role=ListingRole.CONTACT)
    await begin(world)
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting)

    assert await has_task_count(world, IMPLANT, 1)
    assert await has_task_count(world, COLLEAGUE, 0)
    browser = await telegram_user_browser(world, IMPLANT)
    assert ru("task-hall-vote") in await browser.opens("/")
    assert ru("task-empty") not in browser.text

    await world.presses(IMPLANT, ru("menu-tasks"), ru("task-hall-vote"), ru("ballot-choice-for"))
    assert ru("task-empty") in await browser.opens("/")
    assert await has_task_count(world, CERAMICS, 1)
    await assembly.close_ballot(world, ballot)
    assert await has_task_count(world, CERAMICS, 0)
