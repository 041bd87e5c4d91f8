"""Behind a real proxy, the owner or its server fails while people vote and a broadcast goes out."""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

import httpx
import pytest
import pytest_asyncio

from tests.support import users
from tests.support.bot_process import WorldTemplate, process_harness, wait_until
from tests.support.labels import ru
from tests.support.postgres_server import PostgresServer, run_postgres
from tests.support.simultaneous_jobs import (
    delivered_copies,
    representative_accounts,
    send_vote_with_firm_deadline,
)
from tests.support.standby import Bots, copy_to_postgres, run_bots
from tests.support.steps.announcements import schedule_announcement
from tests.support.steps.voters import add_voters
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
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
async def two_bots(
    prepared: Prepared, folder: Path, database_url: str, *, webhook_path: str, proxy: str = "nginx"
) -> AsyncIterator[Bots]:
    async with (
        process_harness(prepared.template.copy_to(folder / "data")) as harness,
        run_bots(harness, database_url, proxy) as bots,
    ):
        await asyncio.to_thread(
            copy_to_postgres, harness.world.settings.database_path, database_url
        )
        bots.settings["WEBHOOK_URL"] = webhook_path and bots.url + webhook_path
        bots.settings["MESSAGES_PER_SECOND"] = "10"  # so that a fault interrupts the broadcast
        await bots.add()
        await wait_until(lambda: "The bot is online" in harness.read_output())
        await bots.add()
        yield bots
        assert all(process.is_alive() for process in bots.processes.values())


async def play_round(
    prepared: Prepared, bots: Bots, number: int, fault: Callable[[int], Awaitable[None]]
) -> None:
    """Call `fault(owner's port)` during the votes and the broadcast, then close the ballot."""
    harness = bots.harness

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

    announcement, result = (
        f"Объявление № {number}",
        f"Рекомендация принята\nУтвердить смету № {number}",
    )
    harness.world.clock.current_time = START_TIME + timedelta(days=number)
    await advance_until(lambda: any(received(announcement)))
    owner = await bots.wait_for_owner()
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
    # Every card of the ballot is redrawn with the receipt, but only its queued copy is ever sent.
    for copies in received(f"№ {number}"):
        sent = [text for text in copies if "код голоса" in text.lower()]
        assert sum(not text.startswith(REPEAT_MARK) for text in sent) <= 1


async def assert_only_the_owner_answers(bots: Bots) -> None:
    """Check with POSTs that nobody repeats: Telegram's retries would hide a standby's 503."""
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        await client.get(bots.url)  # Caddy holds this until it has found the owner
        for _ in range(30):
            assert (await client.post(f"{bots.url}/missing", content=b"x")).status_code == 404
            await asyncio.sleep(0.1)  # to span one of Caddy's health checks


def assert_everything_happened_once(bots: Bots, rounds: int) -> None:
    votes = bots.rows("SELECT ballot_id, COUNT(*) FROM votes GROUP BY 1 ORDER BY 1")
    assert votes == [(number, len(VOTERS)) for number in ROUNDS[:rounds]]
    entries = [str(entry) for (entry,) in bots.rows("SELECT entry FROM journal")]
    per_round = {"votes saved": len(VOTERS), "ballot counted": 1, "decision registered": 1}
    for action, count in per_round.items():
        assert sum(f'"action":"{action}"' in entry for entry in entries) == count * rounds
    sendings = "SELECT COUNT(DISTINCT key) FROM outbox WHERE subject_type = 'announcement'"
    assert bots.rows(sendings) == [(rounds,)]
    assert bots.rows("SELECT kind FROM jobs WHERE state = 'failed'") == []


@pytest.mark.parametrize(
    ("proxy", "webhook_path", "rounds"),
    [
        ("caddy", "/hook", 2),
        pytest.param("caddy", "/hook", 4, marks=pytest.mark.nightly),
        pytest.param("nginx", "/hook", 4, marks=pytest.mark.nightly),
        pytest.param("nginx", "", 4, marks=pytest.mark.nightly, id="polling"),
    ],
)
async def test_nothing_is_lost_or_done_twice(
    prepared: Prepared, tmp_path: Path, proxy: str, webhook_path: str, rounds: int
) -> None:
    async def kill(owner: int) -> None:
        await bots.kill(owner)
        await bots.wait_for_owner(other_than=owner)
        await bots.add()

    async def freeze(owner: int) -> None:
        async with bots.frozen(owner):
            await bots.wait_for_owner(other_than=owner)

    async def cut_connections(_owner: int) -> None:
        bots.rows(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
        )

    async def restart_server(_owner: int) -> None:
        await asyncio.to_thread(server.stop)
        await asyncio.to_thread(server.start)

    with run_postgres() as server:
        start = two_bots(prepared, tmp_path, server.url, webhook_path=webhook_path, proxy=proxy)
        async with start as bots:
            await assert_only_the_owner_answers(bots)
            faults = (kill, cut_connections, freeze, restart_server)
            for number, fault in enumerate(faults[:rounds], start=1):
                await play_round(prepared, bots, number, fault)
            assert_everything_happened_once(bots, rounds)
            assert await bots.run("journal", "verify") == 0


@pytest.mark.nightly
async def test_bots_follow_a_promoted_server(prepared: Prepared, tmp_path: Path) -> None:
    async def promote(_owner: int) -> None:
        await asyncio.to_thread(primary.stop)
        await asyncio.to_thread(standby.run, "pg_ctl", "promote")

    with run_postgres() as primary, run_postgres() as standby:
        make_synchronous_standby(standby, primary)
        url = f"{primary.url.rpartition('/')[0]},127.0.0.1:{standby.port}/postgres"
        async with two_bots(prepared, tmp_path, url, webhook_path="/hook") as bots:
            assert bots.rows("SELECT sync_state FROM pg_stat_replication") == [("sync",)]
            await play_round(prepared, bots, 1, promote)
            assert_everything_happened_once(bots, 1)


def make_synchronous_standby(standby: PostgresServer, primary: PostgresServer) -> None:
    standby.stop()
    shutil.rmtree(standby.folder / "data")
    options = (f"--dbname={primary.url}", "--write-recovery-conf", "--checkpoint=fast", "--no-sync")
    standby.run("pg_basebackup", *options)
    standby.start()
    with (primary.folder / "data" / "postgresql.conf").open("a") as settings:
        settings.write("synchronous_standby_names = '*'\n")
    primary.run("pg_ctl", "reload")
