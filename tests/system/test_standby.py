"""The bot and its standby on PostgreSQL: start-up errors, waiting and taking over."""

from __future__ import annotations

import asyncio
import os
import signal
import threading
import time
from collections.abc import AsyncIterator, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import httpx
import psycopg
import pytest

from bot.config.settings import POSTGRES_SCHEMA
from bot.runtime.inbound.router import Router
from storage.postgresql.adapter import Location, connect
from storage.postgresql.database import open_postgres
from storage.postgresql.ownership import ensure_schema, find_owner
from tests.support import fork_server
from tests.support.bot_process import free_port, process_harness, wait_until
from tests.support.postgres_server import PostgresServer, run_postgres
from tests.support.standby import SECRET_KEY, Bots, run_bots
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.website_link import ask_for_website_link
from tests.support.world import World, make_settings

PUBLIC_HOST = "cluster.example"


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresServer]:
    with run_postgres("fsync=off") as server:
        yield server


@pytest.fixture
async def bots(server: PostgresServer, tmp_path: Path) -> AsyncIterator[Bots]:
    """An empty cluster that no bot serves yet."""
    with psycopg.connect(server.url) as connection:
        connection.execute(f"DROP SCHEMA IF EXISTS {POSTGRES_SCHEMA} CASCADE")
    (tmp_path / "data").mkdir(mode=0o700)
    world = await World.open(make_settings(tmp_path / "data"))
    await world.close()
    async with process_harness(world) as harness, run_bots(harness, server.url) as bots:
        bots.settings["PUBLIC_URL"] = f"https://{PUBLIC_HOST}"
        bots.settings["OPERATOR_ADDRESS"] = "Новосибирск"
        yield bots
    assert SECRET_KEY not in harness.read_output()


@pytest.fixture
async def client() -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        yield client


async def add_owner(bots: Bots, client: httpx.AsyncClient) -> str:
    url = f"http://127.0.0.1:{await bots.add()}"
    await wait_until_ready(client, url)
    return url


async def wait_until_ready(client: httpx.AsyncClient, url: str) -> None:
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while (await client.get(f"{url}/readyz")).is_error:
            await asyncio.sleep(0.02)


async def sign_in(bots: Bots, client: httpx.AsyncClient, url: str) -> dict[str, str]:
    """Sign an organiser in by the chat's link, and return the header with the session's cookie."""
    telegram = bots.harness.telegram
    path = await ask_for_website_link(telegram, telegram.add_person("Ольга", person_id=101).id)
    headers = {"Host": PUBLIC_HOST, "Origin": f"https://{PUBLIC_HOST}"}
    response = await client.post(url + path, headers=headers)
    return {"Cookie": response.headers["set-cookie"].partition(";")[0]}


@pytest.mark.parametrize(
    ("settings", "exit_code"),
    [
        ({"DATABASE_URL": f"postgresql://veche:hunter22@127.0.0.1:{free_port()}/veche"}, 1),
        ({"DATABASE_URL": "postgresql://veche:hunter22@127.0.0.1/veche?colour=red"}, 1),
        ({"SECRET_KEY": ""}, 2),
        ({"SECRET_KEY": "hunter22"}, 2),
        ({"BOT_TOKEN": "", "PUBLIC_URL": ""}, 2),
    ],
    ids=["unreachable", "malformed", "no key", "short key", "no token"],
)
async def test_wrong_setting_gets_one_line_without_secrets(
    bots: Bots, settings: dict[str, str], exit_code: int
) -> None:
    assert await bots.run("run", **settings) == exit_code
    [line] = bots.harness.read_output().splitlines()
    assert line.startswith(f"{next(iter(settings))}: ")
    assert "hunter22" not in line


async def test_standby_only_waits_and_the_session_outlives_the_owner(
    bots: Bots, client: httpx.AsyncClient
) -> None:
    first = await add_owner(bots, client)
    second = f"http://127.0.0.1:{await bots.add()}"
    readiness = await client.get(f"{second}/readyz")
    assert [problem["code"] for problem in readiness.json()] == ["standby"]
    for path in ("/readyz", "/healthz?serving", "/login"):
        assert (await client.get(first + path)).status_code == 200
        assert (await client.get(second + path)).status_code == 503
    assert (await client.get(f"{second}/healthz")).status_code == 200
    assert "veche_cluster_ready 1.0" in (await client.get(f"{first}/metrics")).text
    assert "veche_cluster_ready 0.0" in (await client.get(f"{second}/metrics")).text
    # nginx takes turns, so one of these goes to the standby first.
    for _ in bots.ports:
        assert (await client.post(f"{bots.url}/press", data={"data": "x"})).status_code < 500
    cookie = await sign_in(bots, client, bots.url)

    await bots.kill(await bots.wait_for_owner())
    await wait_until_ready(client, second)
    await bots.add()
    assert (await client.get(f"{first}/readyz")).status_code == 503
    assert (await client.get(f"{bots.url}/tasks", headers=cookie)).status_code == 200


async def test_lock_has_the_key_that_released_versions_take(
    bots: Bots, client: httpx.AsyncClient, server: PostgresServer
) -> None:
    with connect(Location(server.url, "veche_default")) as released:
        key = 0x76656368 << 32 | ensure_schema(released, "veche_default")
        released.execute("SELECT pg_advisory_lock(:key)", {"key": key})
        url = f"http://127.0.0.1:{await bots.add()}"
        assert "standby" in (await client.get(f"{url}/readyz")).text
    await wait_until_ready(client, url)
    assert bots.rows(f"SELECT pg_try_advisory_lock({key})") == [(False,)]


async def test_restore_ends_sessions_although_the_key_is_a_setting(
    bots: Bots, client: httpx.AsyncClient
) -> None:
    cookie = await sign_in(bots, client, await add_owner(bots, client))
    await bots.kill(await bots.wait_for_owner())
    await wait_until(lambda: bots.find_owner() is None)
    assert await bots.run("backup", "copy.zip") == 0
    assert await bots.run("restore", "copy.zip") == 0
    url = await add_owner(bots, client)
    assert "/login" in (await client.get(f"{url}/tasks", headers=cookie)).headers["location"]


async def test_without_an_owner_requests_are_told_to_retry(
    bots: Bots, client: httpx.AsyncClient, server: PostgresServer
) -> None:
    url = await add_owner(bots, client)
    server.stop("fast")
    try:
        await wait_until(lambda: "no longer owns" in bots.harness.read_output())
        page = await client.get(f"{url}/login")
        assert (page.status_code, page.headers["Retry-After"]) == (503, "2")
        assert (await client.get(f"{url}/readyz")).status_code == 503
    finally:
        server.start()
    await wait_until_ready(client, url)
    assert (await client.get(f"{url}/login")).status_code == 200


@pytest.mark.nightly
async def test_owner_that_hears_nothing_from_the_server_gives_up_and_recovers(
    bots: Bots, client: httpx.AsyncClient
) -> None:
    url = await add_owner(bots, client)
    backends = bots.rows("SELECT pid FROM pg_stat_activity WHERE application_name LIKE 'veche%'")
    try:
        signal_all(backends, signal.SIGSTOP)
        await wait_until(lambda: "no longer owns" in bots.harness.read_output())
        assert "does not answer" in (await client.get(f"{url}/readyz")).text
    finally:
        signal_all(backends, signal.SIGCONT)
    await wait_until_ready(client, url)


def signal_all(pids: list[tuple[int]], number: signal.Signals) -> None:
    for (pid,) in pids:
        with suppress(ProcessLookupError):  # a short-lived connection
            os.kill(pid, number)


def test_lock_of_another_role_is_not_taken_for_a_running_bot(server: PostgresServer) -> None:
    with connect(Location(server.url, "taken")) as bot:
        oid = ensure_schema(bot, "taken")
        bot.execute("CREATE ROLE stranger LOGIN")
        with psycopg.connect(server.url, user="stranger", application_name="http://evil") as other:
            other.execute("SELECT pg_advisory_lock(%s)", [int.from_bytes(b"vech") << 32 | oid])
            assert find_owner(bot) == "another role"


async def test_heartbeat_continues_while_all_threads_are_busy(server: PostgresServer) -> None:
    database = await open_postgres(Location(server.url, "busy"), owner_name="busy")
    finish, heard_at = threading.Event(), set()
    query = """SELECT state_change FROM pg_stat_activity
        WHERE application_name = 'busy' AND state = 'idle in transaction'"""
    transaction = asyncio.create_task(database.transaction(lambda _store: finish.wait()))
    loop = asyncio.get_running_loop()
    loop.set_default_executor(ThreadPoolExecutor(1))
    loop.run_in_executor(None, finish.wait)
    try:
        with psycopg.connect(server.url, autocommit=True) as observer:
            await wait_until(lambda: heard_at.update(observer.execute(query)) or len(heard_at) > 2)
    finally:
        finish.set()
        await transaction
        await database.close()


def run_with_handlers_that_hang(*arguments: str) -> int:
    patch = pytest.MonkeyPatch()
    patch.setattr(Router, "route", lambda *_, **__: time.sleep(HANG_TIMEOUT_SECONDS))
    patch.setattr("storage.database._STUCK_AFTER_SECONDS", 1)
    patch.setattr("storage.postgresql.database.MAX_TRANSACTION_SECONDS", 1)
    return fork_server.run_cli(*arguments)


@pytest.mark.nightly
async def test_stuck_owner_is_replaced_and_says_so(bots: Bots, client: httpx.AsyncClient) -> None:
    harness = bots.harness
    await bots.add(run_with_handlers_that_hang)
    await wait_until(lambda: "The bot is online" in harness.read_output())
    await bots.add()
    visitor = harness.telegram.add_person("Гость").id
    harness.telegram.start(visitor)
    await wait_until(lambda: harness.texts(visitor) and "no longer owns" in harness.read_output())
    stuck = f"http://127.0.0.1:{harness.port}"
    [problem] = (await client.get(f"{stuck}/readyz")).json()
    assert "the database thread is stuck" in problem["text"]
    assert (await client.get(f"{bots.url}/login")).status_code == 200


async def test_closed_cluster_can_be_opened_again_at_once(server: PostgresServer) -> None:
    for _ in range(30):
        database = await open_postgres(Location(server.url, "reopened"), owner_name="again")
        await database.close()
