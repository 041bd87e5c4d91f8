"""Daily backups, their retention, and removal of erased data from the data folder."""

from __future__ import annotations

import os
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.admin.archives import list_backups
from bot.admin.backups import BackupWorker, days_to_retain, new_backup_path
from tests.support import users
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.world import World

TODAY = date(2026, 12, 17)


@pytest.fixture
def worker(world: World) -> BackupWorker:
    return BackupWorker(
        world.settings, world.app.database, world.app.file_store, now=world.clock.now
    )


async def test_one_backup_is_made_per_day_and_old_files_are_deleted(
    world: World, worker: BackupWorker
) -> None:
    leftovers = [
        world.settings.data_dir / f"veche.db.{suffix}" for suffix in ("before-0017", "replaced-1")
    ]
    leftovers.append(world.settings.data_dir / ".restoring-interrupted")
    leftovers[-1].mkdir()
    for path in leftovers:
        path.touch()
        os.utime(path, (world.clock.timestamp(), world.clock.timestamp()))
    for _ in range(3):
        await worker._run_once()
        world.clock.tick(hours=2)
        await worker._run_once()
    assert len(list_backups(world.settings)) == 1
    assert all(path.exists() for path in leftovers)
    for _ in range(40):
        world.clock.tick(days=1)
        await worker._run_once()
    assert 7 < len(list_backups(world.settings)) <= 10
    assert not any(path.exists() for path in leftovers)


async def test_erased_data_is_removed_from_the_database_files(
    world: World, worker: BackupWorker
) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(3))
    await worker.finish_erasures()
    await world.says(users.APPLICANT, "/forget")
    await world.presses(users.APPLICANT, "Да, стереть")
    await worker.finish_erasures()
    contents = b"".join(
        path.read_bytes() for path in world.settings.data_dir.rglob("*") if path.is_file()
    )
    assert b"org03@example.org" not in contents


@given(st.sets(st.integers(0, 400)))
def test_at_most_ten_backups_are_retained_for_thirty_days(ages: set[int]) -> None:
    retained = days_to_retain([TODAY - timedelta(days=age) for age in ages], TODAY)
    assert all(TODAY - day <= timedelta(days=30) for day in retained)
    assert len(retained) <= 10
    assert not ages or min(ages) > 30 or TODAY - timedelta(days=min(ages)) in retained


def test_daily_backups_retain_ten_that_span_three_weeks() -> None:
    retained: set[date] = set()
    for day_offset in range(60):
        today = TODAY + timedelta(days=day_offset)
        retained = days_to_retain({*retained, today}, today)
    assert len(retained) == 10
    assert today - min(retained) >= timedelta(days=21)


async def test_manual_backups_do_not_prevent_expiry(world: World, worker: BackupWorker) -> None:
    ages = (timedelta(days=31), timedelta(seconds=1), timedelta())
    expired, *manual = (new_backup_path(world.settings, world.clock.now() - age) for age in ages)
    for path in (expired, *manual):
        path.touch()
    await worker._run_once()
    assert set(list_backups(world.settings)) == set(manual)
    world.clock.tick(days=1)
    await worker._run_once()
    assert set(list_backups(world.settings)) > set(manual), "a later backup replaces no earlier one"


async def test_clusters_of_a_process_take_turns_at_their_backups(
    world: World, worker: BackupWorker, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as patch:
        patch.setattr("bot.admin.backups.MAX_CONCURRENT_BACKUPS", 0)
        await worker._run_once()
        assert not list_backups(world.settings)
    assert worker._has_work()
    await worker._run_once()
    assert list_backups(world.settings)
    assert not worker._has_work()
