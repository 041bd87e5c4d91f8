"""The data folder looks after itself: a copy a day, few old ones, nothing of who was erased."""

from __future__ import annotations

import os
from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.admin.backup_worker import BackupWorker
from bot.admin.backups import days_to_retain, list_backups
from tests.support import users
from tests.support.steps.people import accepted, seat_organisers
from tests.support.world import World

TODAY = date(2026, 12, 17)


@pytest.fixture
def keeper(world: World) -> BackupWorker:
    return BackupWorker(world.settings, world.app.database, now=world.clock.now)


async def test_each_day_gets_one_copy_and_old_ones_go(world: World, keeper: BackupWorker) -> None:
    left = [world.settings.data_dir / f"veche.db.{end}" for end in ("before-0017", "replaced-1")]
    for path in left:
        path.touch()
        os.utime(path, (world.clock.seconds(), world.clock.seconds()))
    for _ in range(3):
        await keeper._run_once()
        world.clock.tick(hours=2)
        await keeper._run_once()
    assert len(list_backups(world.settings)) == 1
    assert all(path.exists() for path in left)
    for _ in range(40):
        world.clock.tick(days=1)
        await keeper._run_once()
    assert 7 < len(list_backups(world.settings)) <= 10
    assert not any(path.exists() for path in left)


async def test_what_was_erased_is_in_no_file_of_the_bot(world: World, keeper: BackupWorker) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(3))
    await keeper._log_erasures()
    await world.says(users.APPLICANT, "/forget")
    await world.presses(users.APPLICANT, "Да, стереть")
    await keeper._log_erasures()
    kept = b"".join(path.read_bytes() for path in world.settings.data_dir.iterdir())
    assert b"org03@example.org" not in kept


@given(st.sets(st.integers(0, 400)))
def test_no_copy_is_older_than_thirty_days_and_ten_are_enough(ages: set[int]) -> None:
    stay = days_to_retain([TODAY - timedelta(days=age) for age in ages], TODAY)
    assert all(TODAY - day <= timedelta(days=30) for day in stay)
    assert len(stay) <= 10
    assert not ages or min(ages) > 30 or TODAY - timedelta(days=min(ages)) in stay


def test_with_a_copy_a_day_there_are_always_seven_new_ones_and_three_weeks_before() -> None:
    kept: set[date] = set()
    for passed in range(60):
        today = TODAY + timedelta(days=passed)
        kept = days_to_retain({*kept, today}, today)
    assert len(kept) == 10
    assert today - min(kept) >= timedelta(days=21)
