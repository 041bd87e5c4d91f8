"""Scenario steps for ballots at a meeting."""

from __future__ import annotations

from datetime import UTC, datetime

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.ballots import QUESTION, TITLE
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    REPRESENTATIVES,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import admit_organisation
from tests.support.world import World

CHECK_IN_TIME = datetime(2026, 3, 16, 2, 30, tzinfo=UTC)  # 09:30 local
MEETING_START = datetime(2026, 3, 16, 3, 0, tzinfo=UTC)

VOTERS = (REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS])
THIRD_VOTER = 2004


@cached_step
async def invite_three_voters(world: World) -> None:
    """Set up `VOTERS`, `THIRD_VOTER` and an observer, and schedule a meeting."""
    await set_up_members(world)
    world.telegram.add_person("Третий", person_id=THIRD_VOTER)
    await admit_organisation(world, users.participant(4), person=THIRD_VOTER)
    await schedule_meeting(world)


@cached_step
async def adopt_motion_at_meeting(world: World, *attendees: int) -> None:
    """Set up a cluster and a meeting at which all attendees vote for one motion.

    The ballot is closed; the meeting stays open.
    """
    await set_up_members(world)
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world, *attendees)
    await put_to_vote(world)
    for person in attendees:
        await vote_on_motion(world, person, "За")
    await close_voting(world)


async def start_motion_form(world: World, *answers: str) -> str:
    """Fill in the ballot form up to «На собрании» and return the next screen.

    `answers` run from the kind to the rule; the default is a for/against ballot.
    """
    await world.says(users.ORGANISER, "/ballots")
    await world.presses(users.ORGANISER, "Новое голосование")
    await world.says(users.ORGANISER, *(answers or ("Предложение", TITLE, QUESTION, "Большинство")))
    return await world.presses(users.ORGANISER, "На собрании")


async def draft_motion(
    world: World, *answers: str, duration: str = "Закроет организатор", procedure: str = "Поимённо"
) -> str:
    """Draft a ballot for the second agenda item and return its card."""
    await start_motion_form(world, *answers)
    await world.presses(users.ORGANISER, "2. О создании кластера")
    return await world.says(users.ORGANISER, duration, procedure)


async def open_check_in(world: World, *attendees: int) -> None:
    """Let the attendees check in at `CHECK_IN_TIME`, then set the clock to `MEETING_START`."""
    await open_check_in_before_start(world, *attendees)
    world.clock.current_time = MEETING_START
    await world.settle()


async def open_check_in_before_start(world: World, *attendees: int) -> None:
    world.clock.current_time = CHECK_IN_TIME
    await open_meeting_controls(world)
    await world.presses(users.ORGANISER, "Открыть регистрацию")
    for person in attendees:
        await world.presses(person, "Я на месте")


async def go_to_item(
    world: World, title: str = "О создании кластера", *, person: int = users.ORGANISER
) -> str:
    """Make an agenda item the current one and return its screen."""
    await open_meeting_controls(world, person=person)
    return await world.presses(person, "Другой пункт", title)


async def put_to_vote(world: World) -> str:
    """Open the ballot of the second agenda item and return the item's screen."""
    await go_to_item(world)
    return await world.presses(users.ORGANISER, "Голосовать")


async def vote_on_motion(world: World, person: int, choice: str) -> str:
    """Press the button `choice`, confirm the vote and return the receipt."""
    return await world.presses(person, choice, "Подтвердить голос")


async def close_voting(world: World) -> str:
    """Close the open ballot and return the meeting controls."""
    await open_meeting_controls(world)
    await world.presses(users.ORGANISER, "Закрыть голосование")
    if "Да, закрыть" in str(world.labels(users.ORGANISER)):
        await world.presses(users.ORGANISER, "Да, закрыть")
    return world.screen(users.ORGANISER)


async def confirm_results(world: World, person: int = users.SECOND_ORGANISER) -> str:
    """Have a second person confirm the provisional results in their latest notice."""
    return await world.presses(person, "Подтвердить итог")


async def wait_a_working_day(world: World) -> None:
    """Let an undisputed provisional result from Monday to Thursday become final."""
    world.clock.tick(days=1)
    await world.settle()
