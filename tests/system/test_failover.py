"""Three workers lose their owner or their server while people vote and a broadcast goes out."""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

import pytest
import pytest_asyncio

from tests.support import users
from tests.support.bot_process import WorldTemplate, free_port, process_harness, wait_until
from tests.support.labels import ru
from tests.support.postgres_server import PostgresServer, run_postgres
from tests.support.simultaneous_jobs import (
    delivered_copies,
    representative_accounts,
    send_vote_with_firm_deadline,
)
from tests.support.steps.announcements import schedule_announcement
from tests.support.steps.voters import add_voters
from tests.support.workers import Workers, copy_to_postgres, run_workers
from tests.support.world import START_TIME, Clock, World, make_settings

ORGANISATIONS = tuple(range(2, 10))
VOTERS = representative_accounts(ORGANISATIONS)
ROUNDS = (1, 2, 3, 4)
"""In round N, N days after the start, announcement N goes out and people vote in ballot N."""
REPEAT_MARK = "Повтор"


@dataclass(frozen=True)
class Prepared:
    template: WorldTemplate
    vote_buttons: dict[tuple[int, int], tuple[int, str]]
    """(message id, callback data) by (round, voter)."""


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def prepared(tmp_path_factory: pytest.TempPathFactory) -> Prepared:
    clock = Clock(START_TIME - timedelta(days=4))  # a vote lasts at least two working days
    world = await World.open(make_settings(tmp_path_factory.mktemp("prepared")), clock=clock)
    users.add_accounts(world.telegram)
    await add_voters(world, *ORGANISATIONS)
    buttons = {}
    for number in ROUNDS:
        day = f"{START_TIME.day + number} марта"
        await send_vote_with_firm_deadline(world, f"{day} 18:00", f"Утвердить смету № {number}")
        for voter in VOTERS:
            buttons[number, voter] = await world._find_button(voter, ru("ballot-choice-for"))
        await schedule_announcement(world, f"{day} 10:00", f"Объявление № {number}")
    await world.app.close()
    return Prepared(WorldTemplate(world), buttons)


@asynccontextmanager
async def three_workers(
    prepared: Prepared, folder: Path, database_url: str, *, webhook_path: str
) -> AsyncIterator[Workers]:
    async with (
        process_harness(prepared.template.copy_to(folder / "data")) as harness,
        run_workers(harness, database_url) as workers,
    ):
        await asyncio.to_thread(
            copy_to_postgres, harness.world.settings.database_path, database_url
        )
        workers.settings["WEBHOOK_URL"] = webhook_path and workers.url + webhook_path
        workers.settings["MESSAGES_PER_SECOND"] = "10"  # so that a fault interrupts the broadcast
        for _ in range(3):
            await workers.add()
        yield workers
        assert all(process.is_alive() for process in workers.processes.values())


async def play_round(
    prepared: Prepared, workers: Workers, number: int, fault: Callable[[int], Awaitable[None]]
) -> None:
    """Call `fault(owner's port)` during the votes and the broadcast, then close the ballot."""
    harness = workers.harness

    def advance_until(condition: Callable[[], object]) -> Awaitable[None]:
        return wait_until(lambda: harness.tick(seconds=0.2) or condition())

    def received(fragment: str) -> list[list[str]]:
        return [delivered_copies(harness, voter, fragment) for voter in VOTERS]

    def receipts(voter: int) -> list[str]:
        """A receipt usually replaces the notice, so it is not among the new messages."""
        texts = harness.texts(voter)
        return [text for text in texts if "код голоса" in text.lower() and f"№ {number}" in text]

    def vote(voters: tuple[int, ...]) -> None:
        for voter in voters:
            harness.telegram.press(voter, *prepared.vote_buttons[number, voter])

    announcement, result = f"Объявление № {number}", f"Решение принято\nУтвердить смету № {number}"
    harness.world.clock.current_time = START_TIME + timedelta(days=number)
    await advance_until(lambda: any(received(announcement)))
    owner = await workers.wait_for_owner()
    vote(VOTERS[:3])
    await wait_until(lambda: len(harness.telegram.data.updates) < 3)  # one is acknowledged
    vote(VOTERS[3:6])
    await asyncio.sleep(0.02 * number)  # each round interrupts these votes at another step
    failing = asyncio.ensure_future(fault(owner))
    vote(VOTERS[6:])
    await failing
    await advance_until(lambda: not harness.telegram.data.updates)
    await advance_until(lambda: all(received(announcement)))
    await advance_until(lambda: all(map(receipts, VOTERS)))
    harness.tick(hours=8)
    await advance_until(lambda: all(received(result)))
    for copies in (*received(announcement), *received(result)):
        assert sum(not text.startswith(REPEAT_MARK) for text in copies) <= 1
    for voter in VOTERS:  # only the reply and its queued copy cannot know of each other
        assert sum(not text.startswith(REPEAT_MARK) for text in receipts(voter)) <= 2


def assert_everything_happened_once(workers: Workers, rounds: int) -> None:
    votes = workers.rows("SELECT ballot_id, COUNT(*) FROM votes GROUP BY 1 ORDER BY 1")
    assert votes == [(number, len(VOTERS)) for number in ROUNDS[:rounds]]
    entries = [str(entry) for (entry,) in workers.rows("SELECT entry FROM journal")]
    per_round = {"votes saved": len(VOTERS), "ballot counted": 1, "decision registered": 1}
    for action, count in per_round.items():
        assert sum(f'"action":"{action}"' in entry for entry in entries) == count * rounds
    sendings = "SELECT COUNT(DISTINCT key) FROM outbox WHERE subject_type = 'announcement'"
    assert workers.rows(sendings) == [(rounds,)]
    assert workers.rows("SELECT kind FROM jobs WHERE state = 'failed'") == []


@pytest.mark.parametrize("webhook_path", ["/hook", ""], ids=["webhook", "polling"])
async def test_nothing_is_lost_or_done_twice(
    prepared: Prepared, tmp_path: Path, webhook_path: str
) -> None:
    async def kill(owner: int) -> None:
        workers.kill(owner)
        await workers.add()

    async def freeze(owner: int) -> None:
        async with workers.frozen(owner):
            await workers.wait_for_owner(other_than=owner)

    async def cut_connections(_owner: int) -> None:
        workers.rows(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
        )

    async def restart_server(_owner: int) -> None:
        await asyncio.to_thread(server.stop)
        await asyncio.to_thread(server.start)

    with run_postgres() as server:
        start = three_workers(prepared, tmp_path, server.url, webhook_path=webhook_path)
        async with start as workers:
            faults = (kill, freeze, cut_connections, restart_server)
            for number, fault in zip(ROUNDS, faults, strict=True):
                await play_round(prepared, workers, number, fault)
            assert_everything_happened_once(workers, len(ROUNDS))
            assert await workers.run("journal", "verify") == 0


async def test_workers_follow_a_promoted_standby(prepared: Prepared, tmp_path: Path) -> None:
    async def promote(_owner: int) -> None:
        await asyncio.to_thread(primary.stop)
        await asyncio.to_thread(standby.run, "pg_ctl", "promote")

    with run_postgres() as primary, run_postgres() as standby:
        make_synchronous_standby(standby, primary)
        url = f"{primary.url.rpartition('/')[0]},127.0.0.1:{standby.port}/postgres"
        async with three_workers(prepared, tmp_path, url, webhook_path="/hook") as workers:
            assert workers.rows("SELECT sync_state FROM pg_stat_replication") == [("sync",)]
            await play_round(prepared, workers, 1, promote)
            assert_everything_happened_once(workers, 1)


def make_synchronous_standby(standby: PostgresServer, primary: PostgresServer) -> None:
    standby.stop()
    shutil.rmtree(standby.folder / "data")
    options = (f"--dbname={primary.url}", "--write-recovery-conf", "--checkpoint=fast", "--no-sync")
    standby.run("pg_basebackup", *options)
    standby.start()
    with (primary.folder / "data" / "postgresql.conf").open("a") as settings:
        settings.write("synchronous_standby_names = '*'\n")
    primary.run("pg_ctl", "reload")


async def test_a_standby_keeps_its_own_backups(prepared: Prepared, tmp_path: Path) -> None:
    backups = tmp_path / "standby" / "backups"
    with run_postgres() as server:
        async with three_workers(prepared, tmp_path, server.url, webhook_path="") as workers:
            await workers.wait_for_owner()
            own = {"HTTP_PORT": str(free_port()), "DATA_DIR": str(tmp_path / "standby")}
            workers.harness.start(**workers.settings | own)
            await wait_until(lambda: any(backups.glob("veche-*.zip")))
            assert (backups / "erased").exists()
