"""One check-in in a half-full hall, from the dispatcher to the rendered reply."""

from __future__ import annotations

import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta
from itertools import count
from pathlib import Path

from bot.features.assembly.models import Presence, Rsvp, Seat
from bot.features.meetings.attendance.callbacks import CheckIn
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from tests.bench.cluster import ORGANISATIONS, account_of, create_cluster
from tests.bench.effort import Effort
from tests.bench.results import Pair, Result, compare, medians
from tests.support.steps.assembly import add_meeting
from tests.support.world import START_TIME, World, make_settings

SMALL_CLUSTER_SIZE = 30
ARRIVALS = SMALL_CLUSTER_SIZE // 2
MEETING = 2
"""The first is the cluster's absentee vote."""

_update_ids = count(1)


async def measure(effort: Effort) -> list[Result]:
    rounds, baseline = await effort.repeat(_large_and_small), f"{SMALL_CLUSTER_SIZE} organisations"
    return [compare("checkin.growth", rounds, "ms", against=baseline, goal=2)]


async def _large_and_small(folder: Path, _effort: Effort) -> Pair:
    async with (
        _open_hall(folder / "large", ORGANISATIONS) as large,
        _open_hall(folder / "small", SMALL_CLUSTER_SIZE) as small,
    ):
        absent_ids = range(1, 2 * ARRIVALS, 2)
        pairs = [(await _check_in(large, id_), await _check_in(small, id_)) for id_ in absent_ids]
    return medians(pairs)


@asynccontextmanager
async def _open_hall(folder: Path, size: int) -> AsyncIterator[World]:
    """Run a cluster in which four in five promised to attend and every second has checked in."""
    path = await create_cluster(folder, size)
    seats = [
        Seat(
            id_,
            f"ООО «{id_}»",
            votes=True,
            rsvp=Rsvp.COMING if id_ % 5 else None,
            is_present=id_ % 2 == 0,
        )
        for id_ in range(1, size + 1)
    ]
    world = await World.open(make_settings(path.parent))
    try:
        await add_meeting(world, starts_at=START_TIME + timedelta(minutes=10))
        await world.app.database.transaction(lambda store: store.seats.save(MEETING, seats))
        yield world
        [(present,)] = await world.rows("SELECT COUNT(*) FROM seats WHERE is_present = 1")
        assert present == size // 2 + ARRIVALS, f"{present} of {size} are checked in"
    finally:
        await world.close()


async def _check_in(world: World, organisation_id: int) -> float:
    """Return the milliseconds of processor time that a representative's own check-in takes."""
    account = account_of(organisation_id)
    callback = CheckIn(MEETING, Presence.IN_PERSON, organisation_id)
    press = ButtonPress(await world.button_data(account, callback), "")
    sender = Sender(telegram_address(account), "Анна Демидова", "ru")
    update = IncomingUpdate(next(_update_ids), account, sender, press)
    started_at = time.process_time()
    await world.app.update_receiver._dispatcher.handle(update)
    return 1000 * (time.process_time() - started_at)
