"""Running workers leave an idle database alone, and notice work without being told."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest

from bot.app.admin.archives import list_backups
from bot.app.admin.backups import BackupWorker
from storage.outbox import Priority
from storage.store import Store
from tests.support import users
from tests.support.jobs import make_job_type
from tests.support.running_workers import RunningWorkers, queue_message
from tests.support.steps.people import register_organisers
from tests.support.world import World

SOON = timedelta(minutes=5)
"""Less than MAX_SLEEP, after which every worker runs anyway."""


@pytest.fixture(autouse=True)
async def organisers(world: World) -> None:
    await register_organisers(world)
    world.clock.tick(hours=3)  # their live cards expire


async def test_idle_cluster_does_not_use_its_database(world: World) -> None:
    app = world.app
    await queue_message(world, "later", not_before=world.clock.now() + timedelta(hours=9))
    await queue_message(world, "held", priority=Priority.HELD)
    backups = BackupWorker(world.settings, app.database, app.file_store, now=world.clock.now)
    async with RunningWorkers(world, backups) as workers:
        units = workers.unit_count
        for _ in range(10):
            await workers.advance(SOON)
        assert workers.unit_count == units


async def test_message_is_sent_after_its_commit_or_when_it_becomes_due(world: World) -> None:
    async with RunningWorkers(world) as workers:
        await queue_message(world, "now")
        await queue_message(world, "later", not_before=world.clock.now() + SOON)
        await workers.settle()
        assert world.screen(users.ORGANISER) == "now"
        await workers.advance(SOON)
        assert world.screen(users.ORGANISER) == "later"


async def test_held_message_expires_on_time(world: World) -> None:
    await queue_message(world, "held", priority=Priority.HELD, expires_at=world.clock.now() + SOON)
    async with RunningWorkers(world) as workers:
        await workers.advance(SOON)
        assert await world.rows("SELECT state FROM outbox WHERE priority = 2") == [("expired",)]


async def test_abandoned_send_is_repeated_when_its_lease_ends(world: World) -> None:
    def abandon(store: Store) -> None:
        now = world.clock.now()
        store.outbox.enqueue(1, kind="error notice", key="", body=body, now=now)
        assert store.outbox.claim(now, lease=SOON, skip_chats=(), limit=1)

    async with RunningWorkers(world) as workers:
        await queue_message(world, "again")
        await workers.settle()
        [(body,)] = await world.rows("SELECT body FROM outbox WHERE key = 'again'")
        await world.app.database.transaction(abandon)
        await workers.settle()
        await workers.advance(SOON)
        await workers.advance(SOON)
        assert await world.rows("SELECT state, uncertain_attempts FROM outbox WHERE key = ''") == [
            ("sent", 1)
        ]


async def test_job_runs_when_it_becomes_due(world: World) -> None:
    runs: list[object] = []
    scheduler = world.app.scheduler
    scheduler._job_types = {**scheduler._job_types, "test": make_job_type(runs.append)}
    async with RunningWorkers(world) as workers:
        due_at = world.clock.now() + SOON
        await world.app.database.transaction(lambda store: store.jobs.schedule("test", "", due_at))
        await workers.settle()
        assert not runs
        await workers.advance(SOON)
        assert len(runs) == 1


async def test_backup_is_made_on_the_next_day(world: World) -> None:
    app = world.app
    backups = BackupWorker(world.settings, app.database, app.file_store, now=world.clock.now)
    async with RunningWorkers(world, backups) as workers:
        await workers.advance(timedelta(days=1))
        assert len(list_backups(world.settings)) == 2


async def test_failed_worker_tries_again_although_nothing_changed(world: World) -> None:
    async def fail() -> None:
        raise LookupError

    async with RunningWorkers(world) as workers:
        scheduler = world.app.scheduler
        scheduler.run_due_jobs = fail
        scheduler.wake()
        while not scheduler.list_problems():
            await asyncio.sleep(0)
        del scheduler.run_due_jobs
        await workers.settle()
        assert scheduler.list_problems() == []


async def test_commit_wakes_the_outbox_without_waiting_for_the_next_check(world: World) -> None:
    woken = world.app.telegram_outbox._wakeup
    woken.clear()
    await world.app.database.transaction(lambda _store: None)
    assert not woken.is_set()
    await queue_message(world, "now")
    assert woken.is_set()
