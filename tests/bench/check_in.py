"""Benchmark: one check-in in a half-full hall, from the dispatcher to the rendered reply."""

from __future__ import annotations

import asyncio
import sqlite3
import statistics
import tempfile
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from datetime import timedelta
from itertools import count
from pathlib import Path

from bot.address import telegram_address
from bot.core.inbound.events import ButtonPress, IncomingUpdate
from bot.meetings.attendance.rules import AttendanceMode
from bot.meetings.callbacks import CheckIn, CheckInOrganisation
from bot.ui.callbacks import Callback
from bot.ui.request import Sender
from storage.sql import to_micros
from tests.bench.cluster import account_of, create_cluster
from tests.support.world import START_TIME, World, make_settings

SMALL_CLUSTER_SIZE, LARGE_CLUSTER_SIZE = 30, 3000
ARRIVALS = SMALL_CLUSTER_SIZE // 2
MEETING = 1
ORGANISER = account_of(2)

_OPEN_MEETING = (
    """INSERT INTO meetings (id, ref, title, starts_at, place, reply_by, status, called_by,
        called_at, opened_at)
    VALUES (:id, 'hall', 'Общее собрание', :starts, 'Зал', 0, 'registration', 2, 0, 1)""",
    "INSERT INTO meeting_roll SELECT :id, id, votes FROM organisations",
    """INSERT INTO meeting_replies (meeting_id, organisation_id, person_id, answer, at)
    SELECT :id, id, id, 'in_person', 0 FROM organisations WHERE id % 5 <> 0""",
    """INSERT INTO attendance
        (meeting_id, organisation_id, person_id, registered_by, mode, authority, at)
    SELECT :id, id, id, id, 'in_person', 'head', 1 FROM organisations WHERE id % 2 = 0""",
)
_update_ids = count(1)


def measure_check_in(*, is_by_staff: bool) -> tuple[float, float]:
    """Return the median processor milliseconds per check-in: (large cluster, small cluster).

    The two clusters get the check-ins alternately. Staff are answered with the roll.
    """
    return asyncio.run(_measure_check_in(is_by_staff=is_by_staff))


async def _measure_check_in(*, is_by_staff: bool) -> tuple[float, float]:
    async def arrive(world: World, id_: int) -> float:
        if is_by_staff:
            return await _time_press(world, ORGANISER, CheckInOrganisation(MEETING, id_))
        check_in = CheckIn(MEETING, id_, AttendanceMode.IN_PERSON)
        return await _time_press(world, account_of(id_), check_in)

    async with _open_hall(LARGE_CLUSTER_SIZE) as large, _open_hall(SMALL_CLUSTER_SIZE) as small:
        absent_ids = range(1, 2 * ARRIVALS, 2)
        pairs = [(await arrive(large, id_), await arrive(small, id_)) for id_ in absent_ids]
    large_times, small_times = zip(*pairs, strict=True)
    return statistics.median(large_times), statistics.median(small_times)


@asynccontextmanager
async def _open_hall(size: int) -> AsyncIterator[World]:
    """Run a cluster in which four in five promised to attend and every second has checked in."""
    with tempfile.TemporaryDirectory() as folder:
        settings = make_settings(Path(folder), organisers=(telegram_address(ORGANISER),))
        await create_cluster(settings.database_path, organisations=size, ballots=0)
        params = {"id": MEETING, "starts": to_micros(START_TIME + timedelta(minutes=10))}
        with closing(sqlite3.connect(settings.database_path)) as connection, connection:
            for statement in _OPEN_MEETING:
                connection.execute(statement, params)
        world = await World.open(settings, flood_clock=count(step=60).__next__)
        try:
            yield world
            [(present,)] = await world.rows("SELECT COUNT(*) FROM attendance")
            if present != size // 2 + ARRIVALS:
                raise LookupError(f"{present} of {size} organisations are checked in")
        finally:
            await world.close()


async def _time_press(world: World, account: int, callback: Callback) -> float:
    press = ButtonPress(world.app.context.renderer.codec.encode(callback), "")
    sender = Sender(telegram_address(account), "Анна Демидова", "ru")
    update = IncomingUpdate(next(_update_ids), account, sender, press)
    started_at = time.process_time()
    await world.app.update_receiver._dispatcher.handle(update)
    return 1000 * (time.process_time() - started_at)
