"""A backup soon follows a final result, at most hourly."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.app.admin.archives import extract_database, list_backups, name_archive
from bot.app.admin.backups import BackupWorker
from bot.app.admin.engine import select_engine
from storage.readonly import connect_read_only, count_rows
from tests.support.labels import ru
from tests.support.problems import by_code
from tests.support.samples import minutes as samples
from tests.support.steps.absentee import reach_deadline, send_vote
from tests.support.steps.minutes import issue_minutes, sign_minutes
from tests.support.steps.voters import add_voters
from tests.support.world import World


def start_worker(world: World) -> BackupWorker:
    app = world.app
    return BackupWorker(world.settings, app.database, app.file_store, now=world.clock.now)


async def wait(world: World, worker: BackupWorker, minutes: int) -> None:
    world.clock.tick(minutes=minutes)
    await worker._run_once()


def count_saved_decisions(world: World, folder) -> int:
    newest = max(list_backups(world.settings))
    with connect_read_only(extract_database(newest, folder)) as connection:
        return count_rows(connection, "decisions")


async def sign_a_resolution(world: World) -> None:
    meeting = await samples.hold_meeting(world)
    await samples.take_notes(world, meeting, 1, decided="Ввести взнос")
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, samples.CHAIR)


@pytest.fixture
async def worker(world: World) -> BackupWorker:
    """A worker that made the day's backup two hours ago."""
    await samples.add_members(world)
    worker = start_worker(world)
    await worker._run_once()
    await wait(world, worker, 120)
    return worker


async def test_remote_result_is_backed_up_once(world: World, tmp_path_factory) -> None:
    await add_voters(world, 2, 3)
    vote = await send_vote(world)
    await world.presses(502, ru("ballot-choice-for"))
    await world.presses(503, ru("ballot-choice-for"))
    await reach_deadline(world, vote)
    earlier = world.clock.now() - timedelta(hours=2)
    cluster_uid = select_engine(world.settings).find_cluster_uid()
    world.settings.backups_dir.mkdir(exist_ok=True)
    for days in range(7):
        name = name_archive(earlier - timedelta(days=days), cluster_uid)
        (world.settings.backups_dir / name).touch()
    daily = set(list_backups(world.settings))

    await wait(world, start_worker(world), 1)
    assert count_saved_decisions(world, tmp_path_factory.mktemp("saved")) == 1

    await wait(world, start_worker(world), 61)
    assert len(list_backups(world.settings)) == 8
    assert set(list_backups(world.settings)) > daily


async def test_signed_resolutions_are_backed_up_at_most_hourly(
    world: World, worker: BackupWorker, tmp_path_factory
) -> None:
    folder = tmp_path_factory.mktemp("saved")
    await sign_a_resolution(world)
    await wait(world, worker, 1)
    assert count_saved_decisions(world, folder) == 1

    await wait(world, worker, 10)
    await sign_a_resolution(world)
    await wait(world, worker, 1)
    restarted = start_worker(world)
    await wait(world, restarted, 48)
    assert count_saved_decisions(world, folder) == 1
    await wait(world, restarted, 1)
    assert count_saved_decisions(world, folder) == 2


async def test_failed_backup_of_a_result_is_told_and_repeated_after_an_hour(
    world: World, worker: BackupWorker, tmp_path_factory
) -> None:
    await sign_a_resolution(world)
    log = world.settings.backups_dir / "erased"
    log.unlink()
    log.mkdir()
    await wait(world, worker, 1)
    assert "backup-failed" in by_code(worker.list_problems())

    log.rmdir()
    await wait(world, worker, 59)
    assert len(list_backups(world.settings)) == 1
    await wait(world, worker, 1)
    assert count_saved_decisions(world, tmp_path_factory.mktemp("saved")) == 1
    assert worker.list_problems() == []
