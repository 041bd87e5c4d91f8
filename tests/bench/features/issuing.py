"""Issuing the minutes of a large meeting. It uses nothing that release 1.5.0 lacks."""

from __future__ import annotations

import asyncio
from pathlib import Path

from tests.bench.effort import FULL, Effort
from tests.bench.features.meter import measure, measure_press
from tests.bench.features.records import add_organisations, hold_meeting
from tests.bench.features.seeded import SEED
from tests.bench.results import Pair, Result, compare, format_row, medians
from tests.support import users
from tests.support.steps.minutes import person_id, review_minutes
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import World, make_settings
from tests.support.years import Texts

ORGANISATIONS, ITEMS = 300, 10
PRESSES_IN_1_5_0 = 1620
"""What this benchmark has measured on a copy of that release."""


async def measure_issue(effort: Effort) -> list[Result]:
    times, holds = zip(*await effort.repeat(_issue), strict=True)
    seconds, press_seconds = medians(times)
    presses = seconds / press_seconds
    return [
        Result("issuing.time", presses, "presses", 0.1, "1.5.0", PRESSES_IN_1_5_0),
        compare("issuing.hold", holds, "s", against="a press"),
    ]


async def _issue(folder: Path, effort: Effort) -> tuple[Pair, Pair]:
    """Return the processor time and the longest hold in seconds, each beside that of a press."""
    world = await World.open(make_settings(folder, public_url=PUBLIC_URL), mail=FakeMailer())
    try:
        users.add_accounts(world.telegram)
        await register_organisers(world)
        await admit_organisation(world, users.participant(2))
        await add_organisations(world, effort.scale(ORGANISATIONS) - 1)
        chair_id = await person_id(world, users.APPLICANT)
        meeting = await hold_meeting(world, ITEMS, Texts(SEED), chair_id=chair_id)
        await review_minutes(world, meeting)
        with measure(world.app.database) as cost:
            await world.presses_keys(users.ORGANISER, "form-send-minutes_issue")
        assert await world.rows("SELECT count(*) FROM minutes") == [(1,)]
    finally:
        await world.close()
    press_seconds = await measure_press()
    return (cost.seconds, press_seconds), (cost.hold_seconds, press_seconds)


if __name__ == "__main__":
    print(*map(format_row, asyncio.run(measure_issue(FULL))), sep="\n")
