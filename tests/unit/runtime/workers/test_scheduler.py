"""Each job runs once and on time, despite errors, restarts and clock jumps."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import datetime, timedelta

from bot.framework.messages import ERROR_NOTICE
from bot.framework.request import JobContext
from bot.framework.screen import Text, screen
from bot.runtime.failpoints import FailPoints
from bot.runtime.workers.scheduler import Scheduler
from storage.store import Store
from tests.support import users
from tests.support.jobs import make_job_type
from tests.support.steps.people import register_organisers
from tests.support.world import World

HOUR = timedelta(hours=1)


async def _schedule(world: World, kind: str, key: str, at: datetime) -> None:
    await world.app.database.transaction(lambda s: s.jobs.schedule(kind, key, at))


def _make_scheduler(world: World, **handlers: Callable[[JobContext], None]) -> Scheduler:
    app = world.app
    return Scheduler(
        app.database,
        app.context,
        {kind: make_job_type(handler) for kind, handler in handlers.items()},
        now=world.clock.now,
        quarantine=app.quarantine,
        failpoints=FailPoints(),
    )


class JobRecorder:
    """A job handler that records each job's key and how late it ran."""

    def __init__(self) -> None:
        self.keys: list[str] = []
        self.delays: list[timedelta] = []

    def __call__(self, job: JobContext) -> None:
        self.keys.append(job.key)
        self.delays.append(job.now - job.due_at)


async def test_job_runs_once_when_it_is_due(world: World) -> None:
    recorder = JobRecorder()
    scheduler = _make_scheduler(world, bell=recorder)
    await _schedule(world, "bell", "1", world.clock.now() + HOUR)
    world.clock.tick(minutes=59, seconds=59)
    await scheduler.run_due_jobs()
    assert recorder.keys == []
    world.clock.tick(seconds=1)
    await scheduler.run_due_jobs()
    await scheduler.run_due_jobs()
    assert recorder.keys == ["1"]


async def test_nothing_is_sent_between_jobs_that_are_due_together(world: World) -> None:
    def tell(job: JobContext) -> None:
        job.notify_organisers(screen(Text("record-saved")), kind=ERROR_NOTICE, key="")

    def take_back(job: JobContext) -> None:
        job.store.outbox.cancel([1], job.now)

    users.add_accounts(world.telegram)
    await register_organisers(world)
    scheduler = _make_scheduler(world, tell=tell, take_back=take_back)
    await _schedule(world, "tell", "", world.clock.now() - HOUR)
    await _schedule(world, "take_back", "", world.clock.now())

    await asyncio.gather(scheduler.run_due_jobs(), world.app.telegram_outbox.deliver_due())

    assert await world.rows("SELECT state FROM outbox WHERE id = 1") == [("cancelled",)]


async def test_overdue_jobs_run_oldest_first_with_their_due_time(world: World) -> None:
    recorder = JobRecorder()
    start = world.clock.now()
    for number in (3, 1, 2):
        await _schedule(world, "bell", str(number), start + number * HOUR)
    world.clock.tick(hours=5)
    await _make_scheduler(world, bell=recorder).run_due_jobs()
    assert recorder.keys == ["1", "2", "3"]
    assert recorder.delays == [4 * HOUR, 3 * HOUR, 2 * HOUR]


async def test_rescheduled_or_cancelled_job_does_not_run_at_its_old_time(world: World) -> None:
    recorder = JobRecorder()
    scheduler = _make_scheduler(world, bell=recorder)
    start = world.clock.now()
    await _schedule(world, "bell", "moved", start + HOUR)
    await _schedule(world, "bell", "dropped", start + HOUR)
    await _schedule(world, "bell", "moved", start + 3 * HOUR)

    def drop(store: Store) -> bool:
        return store.jobs.cancel("bell", "dropped", world.clock.now())

    assert await world.app.database.transaction(drop)
    world.clock.tick(hours=2)
    await scheduler.run_due_jobs()
    assert recorder.keys == []
    world.clock.tick(hours=2)
    await scheduler.run_due_jobs()
    assert recorder.keys == ["moved"]
    assert not await world.app.database.transaction(drop)


async def test_two_schedulers_run_a_thousand_jobs_once_each(world: World) -> None:
    recorder = JobRecorder()
    for number in range(1000):
        await _schedule(world, "bell", str(number), world.clock.now())
    first, second = _make_scheduler(world, bell=recorder), _make_scheduler(world, bell=recorder)
    await asyncio.gather(first.run_due_jobs(), second.run_due_jobs())
    assert sorted(recorder.keys, key=int) == [str(number) for number in range(1000)]


async def test_failing_job_rolls_back_gets_three_tries_and_blocks_no_others(
    world: World,
) -> None:
    recorder = JobRecorder()
    tries = 0

    def fail(job: JobContext) -> None:
        nonlocal tries
        tries += 1
        job.store.jobs.schedule("bell", f"from a failure {tries}", job.now)
        raise KeyError(job.key)

    scheduler = _make_scheduler(world, bell=recorder, broken=fail)
    await _schedule(world, "broken", "1", world.clock.now())
    await _schedule(world, "bell", "2", world.clock.now())
    for _ in range(5):
        await scheduler.run_due_jobs()
        world.clock.tick(seconds=30)
    assert (tries, recorder.keys) == (3, ["2"])
    assert await world.rows("SELECT state FROM jobs WHERE kind = 'broken'") == [("failed",)]


async def test_job_survives_a_restart_and_a_clock_set_back(world: World) -> None:
    await _schedule(world, "bell", "1", world.clock.now() + HOUR)
    world.clock.tick(hours=2)
    world.clock.tick(hours=-3)
    restarted = await world.restart()
    recorder = JobRecorder()
    await _make_scheduler(restarted, bell=recorder).run_due_jobs()
    assert recorder.keys == []
    restarted.clock.tick(hours=2)
    await _make_scheduler(restarted, bell=recorder).run_due_jobs()
    assert recorder.keys == ["1"]
    await restarted.app.close()
