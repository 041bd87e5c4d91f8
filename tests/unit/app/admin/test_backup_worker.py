"""Daily backups, their retention, and removal of erased data from the data folder."""

from __future__ import annotations

import os
from datetime import date, timedelta
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.app.admin.archives import list_backups, name_archive
from bot.app.admin.backups import BackupWorker, days_to_retain
from bot.app.admin.checks import find_backup_problems
from bot.app.admin.engine import select_engine
from tests.support import users
from tests.support.problems import by_code
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.world import World

TODAY = date(2026, 12, 17)
LAST_WEEK = [timedelta(days=days) for days in range(1, 8)]


@pytest.fixture
def worker(world: World) -> BackupWorker:
    return BackupWorker(
        world.settings, world.app.database, world.app.file_store, now=world.clock.now
    )


def add_archives(world: World, *ages: timedelta, cluster_uid: str = "") -> set[Path]:
    """Add empty files that are named like the world's archives, or like another cluster's."""
    cluster_uid = cluster_uid or select_engine(world.settings).find_cluster_uid()
    folder = world.settings.backups_dir
    folder.mkdir(exist_ok=True)
    paths = {folder / name_archive(world.clock.now() - age, cluster_uid) for age in ages}
    for path in paths:
        path.touch()
    return paths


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


@given(st.sets(st.integers(0, 60), min_size=7))
def test_at_most_ten_backups_are_retained_for_thirty_days(ages: set[int]) -> None:
    retained = days_to_retain([TODAY - timedelta(days=age) for age in ages], TODAY)
    if sum(age <= 30 for age in ages) < 7:
        assert retained is None
        return
    assert all(TODAY - day <= timedelta(days=30) for day in retained)
    assert len(retained) <= 10
    assert TODAY - timedelta(days=min(ages)) in retained


def test_daily_backups_retain_ten_that_span_three_weeks() -> None:
    retained: set[date] = set()
    for day_offset in range(60):
        today = TODAY + timedelta(days=day_offset)
        retained = days_to_retain({*retained, today}, today) or {*retained, today}
        assert today - min(retained) <= timedelta(days=27)
    assert len(retained) == 10
    assert today - min(retained) >= timedelta(days=21)


async def test_manual_backups_do_not_prevent_expiry(world: World, worker: BackupWorker) -> None:
    add_archives(world, timedelta(days=31))
    manual = add_archives(world, timedelta(seconds=1), timedelta(), *LAST_WEEK[:6])
    await worker._run_once()
    assert set(list_backups(world.settings)) == manual
    world.clock.tick(days=1)
    await worker._run_once()
    assert set(list_backups(world.settings)) > manual, "a later backup replaces no earlier one"


@pytest.mark.parametrize("error", [timedelta(days=365), timedelta(days=-365)])
async def test_a_wrong_clock_deletes_no_backups_and_holds_up_none(
    world: World, error: timedelta
) -> None:
    app, settings, right_time = world.app, world.settings, world.clock.now()
    earlier = add_archives(world, *LAST_WEEK)
    now = right_time + error
    worker = BackupWorker(settings, app.database, app.file_store, now=lambda: now)
    await worker._run_once()
    assert set(list_backups(settings)) > earlier

    now = right_time
    assert by_code(find_backup_problems(settings, now)).keys() == {"backup-overdue"}
    await worker._run_once()
    assert set(list_backups(settings)) > earlier
    days = sorted(list_backups(settings).values())
    assert days[7:] == [now.date()], "the misdated one would keep erased data for a year"


def test_backups_that_a_slow_clock_puts_into_the_future_are_kept() -> None:
    days = {TODAY + timedelta(days=offset) for offset in range(-6, 4)}
    assert days_to_retain(days, TODAY) == days


async def test_a_cluster_leaves_the_archives_of_another_alone(
    world: World, worker: BackupWorker
) -> None:
    """The cluster may have been started empty by mistake."""
    add_archives(world, *LAST_WEEK)
    others = add_archives(world, timedelta(), timedelta(days=40), cluster_uid="0123abcd")
    await worker._run_once()
    assert set(list_backups(world.settings)) > others
    assert len(list_backups(world.settings)) == 10
