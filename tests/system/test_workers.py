"""Workers on PostgreSQL: start-up errors and forwarded requests."""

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
from pydantic import SecretStr

from bot.app.server.forwarding import FORWARDED_HEADER
from bot.channels.web.limits import RateLimit
from bot.config.keys import sign_request
from bot.config.settings import Settings
from bot.runtime.inbound.router import Router
from storage.postgresql.adapter import Location, connect
from storage.postgresql.database import open_postgres
from storage.postgresql.ownership import ensure_schema, list_owners
from tests.support import fork_server
from tests.support.bot_process import free_port, process_harness, wait_until
from tests.support.postgres_server import PostgresServer, run_postgres
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.website_link import ask_for_website_link
from tests.support.workers import SCHEMA, SECRET_KEY, Workers, run_workers
from tests.support.world import World, make_settings

PUBLIC_HOST = "cluster.example"
REQUEST_ALLOWANCE = 30


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresServer]:
    with run_postgres("fsync=off") as server:
        yield server


@pytest.fixture
async def workers(server: PostgresServer, tmp_path: Path) -> AsyncIterator[Workers]:
    """An empty cluster that no worker serves yet."""
    with psycopg.connect(server.url) as connection:
        connection.execute(f"DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")
    (tmp_path / "data").mkdir(mode=0o700)
    world = await World.open(make_settings(tmp_path / "data"))
    await world.close()
    async with process_harness(world) as harness, run_workers(harness, server.url) as workers:
        workers.settings["PUBLIC_URL"] = f"https://{PUBLIC_HOST}"
        workers.settings["OPERATOR_ADDRESS"] = "Новосибирск"
        yield workers
    assert SECRET_KEY not in harness.read_output()


@pytest.fixture
async def client() -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        yield client


async def add_ready_worker(workers: Workers, client: httpx.AsyncClient) -> str:
    url = f"http://127.0.0.1:{await workers.add()}"
    await wait_until_ready(client, url)
    return url


async def wait_until_ready(client: httpx.AsyncClient, url: str) -> None:
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while (await client.get(f"{url}/readyz")).is_error:
            await asyncio.sleep(0.02)


async def sign_in(workers: Workers, client: httpx.AsyncClient, url: str) -> dict[str, str]:
    """Sign an organiser in by the chat's link, and return the header with the session's cookie."""
    telegram = workers.harness.telegram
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
        ({"WORKER_URL": f"http://{'a' * 60}:8080"}, 2),
        ({"BOT_TOKEN": "", "PUBLIC_URL": ""}, 2),
    ],
    ids=["unreachable", "malformed", "no key", "short key", "long worker URL", "no token"],
)
async def test_wrong_setting_gets_one_line_without_secrets(
    workers: Workers, settings: dict[str, str], exit_code: int
) -> None:
    assert await workers.run("run", **settings) == exit_code
    [line] = workers.harness.read_output().splitlines()
    assert line.startswith(f"{next(iter(settings))}: ")
    assert "hunter22" not in line


async def test_session_works_through_any_worker_and_outlives_the_owner(
    workers: Workers, client: httpx.AsyncClient
) -> None:
    owner, other = [await add_ready_worker(workers, client) for _ in range(2)]
    assert 'veche_cluster_ready{cluster="default"} 1' in (await client.get(f"{owner}/metrics")).text
    assert "veche_cluster_ready{" not in (await client.get(f"{other}/metrics")).text
    cookie = await sign_in(workers, client, other)
    for url in (owner, other):
        assert (await client.get(f"{url}/?a=%D1%8F+b", headers=cookie)).status_code == 200
    too_large = await client.post(f"{other}/press", data={"data": "x" * 5_000_000}, headers=cookie)
    assert too_large.status_code == 413

    workers.processes[await workers.wait_for_owner()].terminate()
    await wait_until(lambda: workers.harness.read_output().count("The bot is online") == 2)
    assert (await client.get(f"{other}/", headers=cookie)).status_code == 200


async def test_restore_ends_sessions_although_the_key_is_a_setting(
    workers: Workers, client: httpx.AsyncClient
) -> None:
    cookie = await sign_in(workers, client, await add_ready_worker(workers, client))
    workers.kill(await workers.wait_for_owner())
    await wait_until(lambda: workers.find_owner() is None)
    assert await workers.run("backup", "copy.zip") == 0
    assert await workers.run("restore", "copy.zip") == 0
    url = await add_ready_worker(workers, client)
    assert "/login" in (await client.get(f"{url}/tasks", headers=cookie)).headers["location"]


def run_with_request_allowances_that_never_refill(*arguments: str) -> int:
    def create_limit(_clock: object, **options: float) -> RateLimit:
        return RateLimit(lambda: 0.0, **options)

    patch = pytest.MonkeyPatch()
    patch.setattr("bot.channels.web.limits.RateLimit", create_limit)
    patch.setattr("bot.channels.web.limits.ANONYMOUS_BURST", REQUEST_ALLOWANCE)
    return fork_server.run_cli(*arguments)


async def test_owner_limits_each_client_and_believes_only_signed_addresses(
    workers: Workers, client: httpx.AsyncClient
) -> None:
    workers.harness.start(run_with_request_allowances_that_never_refill, **workers.settings)
    await wait_until(lambda: "The bot is online" in workers.harness.read_output())
    owner = f"http://127.0.0.1:{workers.harness.port}"
    other = await add_ready_worker(workers, client)
    flooder, neighbour = ({"X-Forwarded-For": f"203.0.113.{number}"} for number in (1, 2))
    for _ in range(REQUEST_ALLOWANCE):
        await client.get(f"{other}/leave", headers=flooder)
    floods = [client.get(f"{other}/leave", headers=flooder) for _ in range(20)]
    assert 429 in {response.status_code for response in await asyncio.gather(*floods)}
    visits = [client.get(f"{other}/login", headers=neighbour) for _ in range(20)]
    assert {response.status_code for response in await asyncio.gather(*visits)} == {200}

    forged = {FORWARDED_HEADER: sign_request(with_key("x" * 32), "forward GET /", ["::1", "http"])}
    assert (await client.get(owner, headers=forged)).status_code == 403
    signed = {FORWARDED_HEADER: sign_request(with_key(), "forward GET /", ["::1", "http"])}
    assert (await client.get(owner, headers=signed)).status_code == 200
    assert (await client.get(other, headers=signed)).status_code == 503, "one hop only"


async def test_without_an_owner_requests_are_told_to_retry(
    workers: Workers, client: httpx.AsyncClient, server: PostgresServer
) -> None:
    url = await add_ready_worker(workers, client)
    server.stop("fast")
    try:
        await wait_until(lambda: "no longer owns" in workers.harness.read_output())
        page = await client.get(f"{url}/login")
        assert (page.status_code, page.headers["Retry-After"]) == (503, "2")
        assert (await client.get(f"{url}/readyz")).status_code == 503
    finally:
        server.start()
    await wait_until_ready(client, url)
    assert (await client.get(f"{url}/login")).status_code == 200


async def test_owner_that_hears_nothing_from_the_server_gives_up_and_recovers(
    workers: Workers, client: httpx.AsyncClient
) -> None:
    url = await add_ready_worker(workers, client)
    backends = workers.rows(
        f"SELECT pid FROM pg_stat_activity WHERE application_name IN ('veche', '{url}')"
    )
    try:
        signal_all(backends, signal.SIGSTOP)
        await wait_until(lambda: "no longer owns" in workers.harness.read_output())
        assert "does not answer" in (await client.get(f"{url}/readyz")).text
    finally:
        signal_all(backends, signal.SIGCONT)
    await wait_until_ready(client, url)


def signal_all(pids: list[tuple[int]], number: signal.Signals) -> None:
    for (pid,) in pids:
        with suppress(ProcessLookupError):  # a short-lived connection
            os.kill(pid, number)


def test_lock_of_another_role_attracts_no_requests(server: PostgresServer) -> None:
    with connect(Location(server.url, "veche_taken")) as worker:
        oid = ensure_schema(worker, "veche_taken")
        worker.execute("CREATE ROLE stranger LOGIN")
        with psycopg.connect(server.url, user="stranger", application_name="http://evil") as other:
            other.execute("SELECT pg_advisory_lock(%s)", [int.from_bytes(b"vech") << 32 | oid])
            assert list_owners(worker)["veche_taken"] == "another role"


async def test_heartbeat_continues_while_all_threads_are_busy(server: PostgresServer) -> None:
    database = await open_postgres(Location(server.url, "veche_busy"), owner_name="busy")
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


async def test_stuck_owner_is_replaced_and_says_so(
    workers: Workers, client: httpx.AsyncClient
) -> None:
    harness = workers.harness
    harness.start(run_with_handlers_that_hang, **workers.settings)
    await wait_until(lambda: "The bot is online" in harness.read_output())
    await add_ready_worker(workers, client)
    visitor = harness.telegram.add_person("Гость").id
    harness.telegram.start(visitor)
    await wait_until(lambda: harness.texts(visitor) and "no longer owns" in harness.read_output())
    stuck = f"http://127.0.0.1:{harness.port}"
    [problem] = (await client.get(f"{stuck}/readyz")).json()
    assert "the database thread is stuck" in problem["text"]
    assert (await client.get(f"{stuck}/login")).status_code == 200


def with_key(key: str = SECRET_KEY) -> Settings:
    return make_settings(Path(), secret_key=SecretStr(key))


async def test_closed_cluster_can_be_opened_again_at_once(server: PostgresServer) -> None:
    for _ in range(30):
        database = await open_postgres(Location(server.url, "veche_reopened"), owner_name="again")
        await database.close()
