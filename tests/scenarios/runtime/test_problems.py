"""Real failures appear in the list of problems, of the running bot and of `check` alike."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta

import pytest
from pydantic import SecretStr

from bot.app.admin.backups import BackupWorker
from bot.app.admin.checks import check_cluster, find_backup_problems
from bot.app.admin.integrity import IntegrityWorker
from bot.app.server.alerts import _group_by_incident
from bot.app.server.health import can_serve, list_problems
from bot.app.server.instance import Instance
from bot.features.home.callbacks import RunJobAgain, ShowStatus
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.lib.threads import run_in_thread
from bot.sandbox.telegram.faults import Fault
from tests.support import engines, users
from tests.support.bot_process import wait_until
from tests.support.jobs import patch_job
from tests.support.labels import ru
from tests.support.problems import by_code
from tests.support.running_workers import RunningWorkers, queue_message
from tests.support.steps.announcements import ANNA, set_up_audience
from tests.support.steps.callbacks import press
from tests.support.steps.groups import connect_group, list_messages
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import register_organisers
from tests.support.steps.records import announce, attach, delete, file_names, wait
from tests.support.world import World

MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    world.clock.tick(hours=3)  # their live cards expire
    world.app.update_receiver.mark_ready()
    return world


@pytest.fixture
async def workers(cluster: World) -> AsyncIterator[RunningWorkers]:
    async with RunningWorkers(cluster, IntegrityWorker(cluster.app)) as running:
        assert list_problems(cluster.app) == []
        yield running


def running_problems(world: World) -> dict[str, str]:
    return by_code(list_problems(world.app))


async def checked_problems(world: World) -> dict[str, str]:
    """Return what `check` lists at the world's time."""
    clock_file = world.settings.data_dir / "clock"
    clock_file.write_text(world.clock.now().isoformat())
    overrides = {"test_clock_file": clock_file, "secret_key": SecretStr("k" * 32)}
    settings = world.settings.model_copy(update=overrides)
    return by_code(await run_in_thread(check_cluster, settings))


async def assert_both_list(world: World, *codes: str) -> None:
    assert running_problems(world).keys() == set(codes)
    assert await checked_problems(world) == running_problems(world)


async def test_unknown_days_off_are_listed_from_the_december_before(cluster: World) -> None:
    calendar = cluster.app.context.calendar
    year = next(year for year in range(2026, 2100) if calendar.lacks_transfers(year))
    cluster.clock.current_time = datetime(year - 1, 11, 30, tzinfo=UTC)
    assert "calendar-outdated" not in await checked_problems(cluster)
    for days in (1, 200):
        cluster.clock.tick(days=days)
        async with RunningWorkers(cluster):
            await assert_both_list(cluster, "calendar-outdated")
            text = running_problems(cluster)["calendar-outdated"]
            assert f"for {year}," in text
            assert "“holidays”" in text
            assert can_serve(list_problems(cluster.app))


async def test_missing_organiser_is_listed_with_the_link_until_one_signs_in(world: World) -> None:
    world.app.update_receiver.mark_ready()
    async with RunningWorkers(world):
        assert f"at {world.app.context.entry_url}, or" in running_problems(world)["no-organiser"]
        assert can_serve(list_problems(world.app))
    await register_organisers(world)
    async with RunningWorkers(world):
        await assert_both_list(world)


async def test_outage_and_late_messages_are_listed_until_telegram_is_back(
    cluster: World, workers: RunningWorkers
) -> None:
    began_at = cluster.clock.now()
    cluster.telegram.faults.add(Fault("unreachable", times=1000))
    await queue_message(cluster, "notice")
    await workers.settle()
    assert running_problems(cluster) == {}

    for _ in range(3):
        await workers.advance(5 * MINUTE)
    problems = list_problems(cluster.app)
    assert by_code(problems).keys() == {"telegram-down", "messages-late"}
    assert {problem.since for problem in problems} == {began_at}
    assert not can_serve(problems)
    assert "messages-late" in await checked_problems(cluster)

    cluster.telegram.faults.clear()
    await workers.advance(15 * MINUTE)
    await assert_both_list(cluster)


async def test_rejected_message_is_listed_for_a_day_but_a_blocked_bot_is_not(
    cluster: World, workers: RunningWorkers
) -> None:
    rejection = "Bad Request: message is too long"
    cluster.telegram.faults.add(Fault("400", text="rejected", description=rejection, times=9))
    cluster.telegram.faults.add(Fault("403", text="blocked", chat_id=users.ORGANISER))
    for text in ("rejected", "blocked"):
        await queue_message(cluster, text)
        await workers.settle()
        cluster.clock.tick(seconds=5)  # one chat gets one message a second
    await assert_both_list(cluster, "messages-failed")
    assert "(1)" in running_problems(cluster)["messages-failed"]

    await workers.advance(DAY)
    await assert_both_list(cluster)


async def test_files_that_are_too_old_to_delete_are_no_problem(world: World) -> None:
    await set_up_audience(world)
    await announce(world, files=("1.pdf", "2.pdf"))
    world.clock.tick(hours=49)
    await delete(world)
    assert file_names(world, ANNA) == ["1.pdf", "2.pdf"]
    assert await checked_problems(world) == {}


async def test_edit_of_a_post_that_was_deleted_in_its_group_is_no_problem(
    world: World,
) -> None:
    await set_up_audience(world)
    group_id = await connect_group(world)
    await call_meeting(world)
    await wait(world)
    post = list_messages(world, group_id)[-1]
    world.telegram.data.messages[post["message_id"]].deleted = True
    await world.presses(ANNA, ru("rsvp-coming"))
    await wait(world, minutes=1)
    assert any("to edit not found" in call.description for call in world.telegram.log)
    assert await checked_problems(world) == {}


@pytest.mark.parametrize("reason", ["TOPIC_CLOSED", "USER_BANNED_IN_CHANNEL"])
async def test_group_that_takes_no_posts_is_told_to_staff_and_not_to_the_operator(
    world: World, reason: str
) -> None:
    await set_up_audience(world)
    group_id = await connect_group(world)
    world.telegram.faults.add(
        Fault("400", chat_id=group_id, description=f"Bad Request: {reason}", times=9)
    )
    await call_meeting(world)
    await wait(world)
    assert world.find_messages(users.ORGANISER, "group-chat-failed", title=...)
    assert await checked_problems(world) == {}


async def test_server_that_serves_no_files_is_listed_until_they_arrive(cluster: World) -> None:
    cluster.telegram.serves_files = False
    await cluster.says(users.ORGANISER, "/announce", "Устав")
    await attach(cluster, "Устав.pdf")
    assert await checked_problems(cluster) == {}
    cluster.clock.tick(minutes=5)
    async with RunningWorkers(cluster):
        assert "--local" in running_problems(cluster)["downloads-late"]
        await assert_both_list(cluster, "downloads-late")

    cluster.telegram.serves_files = True
    cluster.clock.tick(minutes=5)
    await cluster.app.file_fetcher.download_pending()
    async with RunningWorkers(cluster):
        assert running_problems(cluster) == {}


async def test_job_that_keeps_failing_is_listed_until_it_is_run_again(
    cluster: World, workers: RunningWorkers, monkeypatch: pytest.MonkeyPatch
) -> None:
    patch_job(monkeypatch, "test", lambda _job: 1 / 0)
    now = cluster.clock.now()
    await cluster.app.database.transaction(lambda store: store.jobs.schedule("test", "", now))
    for _ in range(3):
        await workers.advance(MINUTE)
    await assert_both_list(cluster, "jobs-failed")

    await workers.advance(DAY)
    await assert_both_list(cluster, "jobs-failed")

    patch_job(monkeypatch, "test", lambda _job: None)
    await press(cluster, users.ORGANISER, RunJobAgain(0))
    await workers.settle()
    await assert_both_list(cluster)


async def test_staff_see_the_same_problems_on_the_status_page(
    cluster: World, workers: RunningWorkers, monkeypatch: pytest.MonkeyPatch
) -> None:
    patch_job(monkeypatch, "test", lambda _job: 1 / 0)
    Instance(cluster.app, [])  # connects the page to the list, as in production
    assert "Всё в порядке" in await press(cluster, users.ORGANISER, ShowStatus())
    now = cluster.clock.now()
    await cluster.app.database.transaction(lambda store: store.jobs.schedule("test", "", now))
    for _ in range(3):
        await workers.advance(MINUTE)
    page = await press(cluster, users.ORGANISER, ShowStatus())
    assert "Не выполнено действие по расписанию" in page
    assert "«job failed»" in page


async def test_check_sees_that_nothing_runs_the_jobs(cluster: World) -> None:
    await cluster.settle()
    now = cluster.clock.now()
    await cluster.app.database.transaction(lambda store: store.jobs.schedule("test", "", now))
    assert await checked_problems(cluster) == {}
    cluster.clock.tick(minutes=1)
    assert (await checked_problems(cluster)).keys() == {"jobs-late"}


async def test_altered_journal_is_found_within_a_day_and_cleared_after_a_repair(
    cluster: World, workers: RunningWorkers
) -> None:
    path = cluster.settings.database_path
    engines.current.tamper(path, "UPDATE journal SET entry = entry || ' ' WHERE id = 1")
    await workers.advance(DAY)
    await assert_both_list(cluster, "journal-broken")
    assert running_problems(cluster)["journal-broken"].startswith("Entry 1 ")
    assert can_serve(list_problems(cluster.app))

    engines.current.tamper(path, "UPDATE journal SET entry = rtrim(entry) WHERE id = 1")
    await workers.advance(HOUR)
    await assert_both_list(cluster)


@pytest.mark.sqlite_only
async def test_nothing_is_acknowledged_once_the_database_file_is_deleted(cluster: World) -> None:
    app, stop = cluster.app, asyncio.Event()
    cluster.settings.database_path.unlink()
    cluster.telegram.say(users.ORGANISER, "/menu")
    replies = len(cluster.messages(users.ORGANISER))
    polling = asyncio.create_task(app.update_receiver.poll(app.telegram_sender, stop))
    await wait_until(lambda: running_problems(cluster))
    assert running_problems(cluster).keys() == {"database-blocked"}
    assert not can_serve(list_problems(app))
    stop.set()
    await polling
    assert len(cluster.messages(users.ORGANISER)) == replies
    assert cluster.telegram.data.updates


def test_a_suddenly_full_disk_is_one_incident() -> None:
    codes = ("database-blocked", "disk-full", "worker-failing", "backup-failed")
    assert _group_by_incident([Problem(Text(f"problem-{code}")) for code in codes], ()).keys() == {
        "disk-full"
    }


async def invert_page_of_decisions(world: World) -> None:
    """Damage a table that no worker reads; a second call repairs it."""
    [(page,)] = await world.rows("SELECT rootpage FROM sqlite_master WHERE name = 'decisions'")
    [(size,)] = await world.rows("PRAGMA page_size")
    assert await world.app.database.truncate_wal()
    with world.settings.database_path.open("r+b") as file:
        file.seek((page - 1) * size)
        content = file.read(size)
        file.seek((page - 1) * size)
        file.write(bytes(byte ^ 0xFF for byte in content))


@pytest.mark.sqlite_only
async def test_backups_fail_and_become_overdue_while_the_database_is_damaged(
    cluster: World,
) -> None:
    app, settings = cluster.app, cluster.settings
    assert by_code(find_backup_problems(settings, app.now())).keys() == {"backup-missing"}
    backups = BackupWorker(settings, app.database, app.file_store, now=app.now)
    async with RunningWorkers(cluster, backups, IntegrityWorker(app)) as workers:
        assert running_problems(cluster) == {}
        await invert_page_of_decisions(cluster)
        await workers.advance(DAY)
        first_failure_at = app.now()
        await workers.advance(HOUR)
        problems = list_problems(app)
        assert by_code(problems).keys() == {"database-unusable", "backup-failed", "backup-overdue"}
        assert not can_serve(problems)
        assert {each.code: each.since for each in problems}["backup-failed"] == first_failure_at

        await invert_page_of_decisions(cluster)
        await workers.advance(HOUR)
        assert running_problems(cluster) == {}
