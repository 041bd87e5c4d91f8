"""How a ballot is prepared for an item of a meeting, put to the vote and closed, a line each."""

from __future__ import annotations

from datetime import UTC, datetime

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import QUESTION, TITLE
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, call, gather, run
from tests.support.world import World

MORNING = datetime(2026, 3, 16, 2, 30, tzinfo=UTC)  # 09:30, half an hour before

PEOPLE_WITH_A_VOTE = (PEOPLE[MAKER], PEOPLE[CERAMICS])


@played_once
async def decide(world: World, *present: int) -> None:
    """Hold a meeting at which those who are present adopt one decision."""
    await gather(world)
    await call(world)
    await prepare(world)
    await hold(world, *present)
    await put(world)
    for person in present:
        await vote(world, person, "За")
    await finish(world)


async def begin(world: World) -> str:
    """Answer the questions about a ballot up to where it opens at the meeting."""
    await world.says(users.ORGANISER, "/ballots")
    await world.presses(users.ORGANISER, "Новое голосование")
    await world.says(users.ORGANISER, "Предложение", TITLE, QUESTION, "Большинство")
    return await world.presses(users.ORGANISER, "На собрании")


async def prepare(world: World, *, lasts: str = "Закроет организатор") -> str:
    """Prepare a ballot for the second item; returns its card."""
    await begin(world)
    await world.presses(users.ORGANISER, "2. О создании кластера")
    return await world.says(users.ORGANISER, lasts)


async def hold(world: World, *present: int) -> None:
    """Open the registration on the morning of the meeting; these people check in."""
    world.clock.moment = MORNING
    await run(world)
    await world.presses(users.ORGANISER, "Открыть регистрацию")
    for person in present:
        await world.presses(person, "Я на месте")


async def put(world: World, *, title: str = TITLE) -> str:
    """Let the organiser put a ballot to the vote; returns the card of the meeting."""
    await run(world)
    await world.presses(users.ORGANISER, f"Открыть голосование 2: {title}")
    return await run(world)


async def vote(world: World, person: int, choice: str) -> str:
    """Vote from the notice."""
    return await world.presses(person, choice, "Подтвердить голос")


async def finish(world: World) -> str:
    """Close the ballot; returns the card of the meeting."""
    await run(world)
    await world.presses(users.ORGANISER, "Закрыть голосование", "Да, закрыть")
    return await run(world)
