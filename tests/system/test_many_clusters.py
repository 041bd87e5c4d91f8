"""One process serves the clusters of CLUSTERS_DIR, which cannot affect each other."""

from __future__ import annotations

import asyncio
import json
import os
import re
import signal
import sys
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from functools import partial
from multiprocessing.context import ForkServerProcess
from pathlib import Path

import httpx
import pytest
import structlog
from starlette.applications import Starlette
from starlette.routing import Mount

from bot import __main__ as entry_point
from bot.config.data_dir import exclusive_lock
from bot.config.settings import read_settings
from bot.framework.request import Request
from bot.runtime.inbound.router import Router
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram
from tests.support import fork_server
from tests.support.bot_process import free_port, kill_and_wait, wait_for_exit, wait_until
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.website_link import ask_for_website_link

NAMES = ("north", "south")
TOKENS = {name: f"420000000{number}:AA{name * 7}" for number, name in enumerate(NAMES)}
PERSON = 101


class Centre:
    """The process, and a fake Telegram for each of its two good clusters."""

    def __init__(self, folder: Path, client: httpx.AsyncClient) -> None:
        self.folder, self.client = folder, client
        self.port, self.output = free_port(), folder / "output.txt"
        self.telegrams = {
            name: FakeTelegram(now=partial(datetime.now, UTC), token=TOKENS[name]) for name in NAMES
        }
        self.api_url = ""
        self.processes: list[ForkServerProcess] = []
        self.output.touch()
        (folder / "clusters").mkdir()
        for telegram in self.telegrams.values():
            telegram.add_person("Ольга", person_id=PERSON)

    def write(self, name: str, **settings: str) -> None:
        defaults = {
            "BOT_TOKEN": TOKENS.get(name, ""),
            "TELEGRAM_API_URL": f"{self.api_url}/{name if name in NAMES else 'north'}",
            "PUBLIC_URL": f"https://{name}.example",
            "CLUSTER_NAME": f"Cluster {name}",
            "ORGANISERS": str(PERSON),
        }
        path = self.folder / "clusters" / f"{name}.env"
        path.write_text("".join(f"{key}={value}\n" for key, value in (defaults | settings).items()))
        path.chmod(0o600)

    def start(self, *arguments: str, target=fork_server.run_cli, **settings: str):
        environment = {
            "CLUSTERS_DIR": "clusters",
            "HTTP_PORT": str(self.port),
            "OPERATOR_NAME": "Центр",
            "OPERATOR_ADDRESS": "Новосибирск",
            "LOG_FORMAT": "json",
        }
        paths = {"folder": self.folder, "output": self.output}
        process = fork_server.start(target, *arguments, environment=environment | settings, **paths)
        self.processes.append(process)
        return process

    async def serve(self, **options: object) -> ForkServerProcess:
        self.output.write_text("")
        process = self.start("run", **options)
        for name in NAMES:
            await self.wait_for_output(f"{name}: The bot is online")
        return process

    async def wait_for_output(self, text: str) -> None:
        await wait_until(lambda: text in self.output.read_text())

    async def reload(self) -> dict:
        """Send SIGHUP, and return the line that the process logs about it."""

        def list_reports() -> list[str]:
            return re.findall(r".*(?:was read again|changed nothing).*\n", self.output.read_text())

        count = len(list_reports())
        os.kill(self.processes[-1].pid, signal.SIGHUP)
        await wait_until(lambda: len(list_reports()) > count)
        return json.loads(list_reports()[count])

    async def greeting(self, name: str) -> str:
        telegram = self.telegrams[name]
        sent = len(telegram.accepted_messages)
        telegram.start(PERSON)
        await wait_until(lambda: len(telegram.accepted_messages) > sent)
        return telegram.accepted_messages[sent].text

    async def request(self, host: str, path: str, cookie: str = "", **form: str) -> httpx.Response:
        """GET the path under a host name, or POST the form if there is one."""
        url, headers = f"http://127.0.0.1:{self.port}{path}", {"Host": host, "Cookie": cookie}
        return await self.client.request("POST" if form else "GET", url, headers=headers, data=form)

    async def sign_in(self, name: str) -> str:
        path = await ask_for_website_link(self.telegrams[name], PERSON)
        response = await self.request(f"{name}.example", path, confirm="1")
        return response.headers["set-cookie"].partition(";")[0]


@pytest.fixture
async def centre(tmp_path: Path) -> AsyncIterator[Centre]:
    async with AsyncExitStack() as stack:
        client = await stack.enter_async_context(httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS))
        centre = Centre(tmp_path, client)
        apis = {name: BotApi(telegram) for name, telegram in centre.telegrams.items()}
        routes = [Mount(f"/{name}", routes=api.routes) for name, api in apis.items()]
        centre.api_url = await stack.enter_async_context(serve_asgi(Starlette(routes=routes)))
        for name, api in apis.items():
            await stack.enter_async_context(api.open())
            centre.write(name)
        yield centre
        for process in centre.processes:
            await kill_and_wait(process)


async def test_failing_clusters_are_reported_and_the_others_work(centre: Centre) -> None:
    centre.write("misspelt", BOT_TOKEN="1:a", TIME_ZONE="Mars/Olympus")
    centre.write("revoked", BOT_TOKEN="2:b", PUBLIC_URL="")  # a website would keep it running
    centre.write("damaged", BOT_TOKEN="3:c")
    centre.write("tokenless")
    damaged = centre.folder / "data" / "clusters" / "damaged" / "veche.db"
    damaged.parent.mkdir(parents=True)
    damaged.write_bytes(b"not a database" * 1000)
    reasons = {
        "damaged": "is damaged",
        "misspelt": "TIME_ZONE",
        "revoked": "Telegram refuses it",
        "tokenless": "BOT_TOKEN: it is empty",
    }
    process = await centre.serve(BOT_TOKEN=TOKENS["north"])
    for reason in reasons.values():
        await centre.wait_for_output(reason)
    for name in NAMES:
        assert f"Cluster {name}" in await centre.greeting(name)

    readiness = await centre.request("localhost", "/readyz")
    problems = {row["cluster"]: row["text"] for row in readiness.json()}
    for name in NAMES:  # they work, but are not set up yet
        problems.pop(name, None)
    metrics = (await centre.request("localhost", "/metrics")).text
    assert (readiness.status_code, problems.keys()) == (200, reasons.keys())
    for name, reason in reasons.items():
        assert reason in problems[name]
        assert f'veche_cluster_ready{{cluster="{name}"}} 0' in metrics
        assert (await centre.request("localhost", f"/readyz?cluster={name}")).status_code == 503
    assert 'veche_problem{cluster="misspelt",code="settings-invalid"} 1' in metrics
    assert (await centre.request("misspelt.example", "/")).status_code == 503
    for host in ("north.example", "NORTH.example.:443", "misspelt.example"):
        for path in ("/metrics", "/readyz"):
            assert (await centre.request(host, path)).status_code == 404
    assert (await centre.request("unknown.example", "/login")).status_code == 404

    damaged.unlink()
    await centre.wait_for_output("damaged: Veche serves")
    process.terminate()
    assert await wait_for_exit(process) == 0
    centre.output.write_text("")
    assert await wait_for_exit(centre.start("check")) == 1
    report = centre.output.read_text()
    assert re.search("misspelt: settings-invalid: .*TIME_ZONE", report)
    assert "revoked: telegram-down" in report
    assert "south: telegram-down" not in report


@pytest.mark.parametrize("key", ["", "k" * 32], ids=["generated keys", "SECRET_KEY"])
async def test_nothing_signed_for_one_cluster_works_in_another(centre: Centre, key: str) -> None:
    for name in NAMES:
        centre.write(name, WEBHOOK_URL=f"http://127.0.0.1:{centre.port}/hook/{name}")
    await centre.serve(SECRET_KEY=key)
    north, south = [await centre.sign_in(name) for name in NAMES]
    page = await centre.request("north.example", "/", north)
    assert "Cluster north" in page.text
    assert "/login" in (await centre.request("south.example", "/tasks", north)).headers["location"]

    button = dict(re.findall(r'name="(\w+)" value="([^"]*)"', page.text))
    for name, cookie in (("south", south), ("north", north)):
        pressed = await centre.request(f"{name}.example", "/press", cookie, **button)
        reply = await centre.request(f"{name}.example", pressed.headers["location"], cookie)
        assert ("Страница устарела" in reply.text) is (name == "south")

    for name in NAMES:
        assert f"Cluster {name}" in await centre.greeting(name)
    secret = {"X-Telegram-Bot-Api-Secret-Token": centre.telegrams["north"].data.webhook.secret}
    url = f"http://127.0.0.1:{centre.port}/hook/south"
    assert (await centre.client.post(url, json={"update_id": 9}, headers=secret)).status_code == 403


async def test_commands_reach_only_the_named_cluster(centre: Centre) -> None:
    for name in NAMES:
        centre.write(name, ORGANISERS="")
    await centre.serve()
    for arguments, name in (
        (["--cluster", "north", "organiser"], "north"),
        (["organiser", "--cluster=south"], "south"),
    ):
        assert await wait_for_exit(centre.start(*arguments)) == 0
        code = re.findall(r"become an organiser, open \S+start=([\w-]+)", centre.output.read_text())
        telegram = centre.telegrams[name]
        telegram.start(PERSON, code[-1])
        await wait_until(
            lambda messages=telegram.data.messages: ru("consent-agree") in repr(messages)
        )
        press_label(telegram, PERSON, max(telegram.data.messages), ru("consent-agree"))
        await wait_until(lambda messages=telegram.data.messages: "вы организатор" in repr(messages))
    for arguments in (["backup"], ["backup", "--cluster", "../north"]):
        centre.output.write_text("")
        assert await wait_for_exit(centre.start(*arguments)) == 2
        assert centre.output.read_text().endswith("allowed: north, south\n")


async def test_sighup_starts_restarts_and_stops_only_what_changed(centre: Centre) -> None:
    """O5."""
    south = centre.folder / "clusters" / "south.env"
    south.unlink()
    process = centre.start("run")
    await centre.wait_for_output("north: The bot is online")

    centre.write("south")
    assert (await centre.reload())["started"] == ["south"]
    assert "Cluster south" in await centre.greeting("south")
    assert (await centre.request("localhost", "/readyz?cluster=south")).status_code == 200

    centre.write("south", PUBLIC_URL="https://moved.example")
    assert (await centre.reload())["restarted"] == ["south"]
    assert "Cluster south" in await centre.greeting("south")
    assert (await centre.request("moved.example", "/login")).status_code == 200
    assert (await centre.request("south.example", "/login")).status_code == 404

    south.unlink()
    assert (await centre.reload())["stopped"] == ["south"]
    assert (await centre.request("moved.example", "/login")).status_code == 404
    assert "no such cluster" in (await centre.request("localhost", "/readyz?cluster=south")).text
    metrics = (await centre.request("localhost", "/metrics")).text
    assert re.findall(r'veche_cluster_ready{cluster="(\w+)"}', metrics) == ["north"]
    with exclusive_lock(centre.folder / "data" / "clusters" / "south"):  # as `restore` does
        assert "Cluster north" in await centre.greeting("north")
    assert centre.output.read_text().count("north: Veche serves") == 1
    process.terminate()
    assert await wait_for_exit(process) == 0


async def test_sighup_with_wrong_files_takes_no_cluster_down(centre: Centre) -> None:
    """O5."""
    await centre.serve()
    centre.write("south", MESSAGES_PER_SECOND="many")
    centre.write("twin", BOT_TOKEN=TOKENS["north"], PUBLIC_URL="https://north.example")
    report = await centre.reload()
    assert "MESSAGES_PER_SECOND" in report["refused"]["south"]
    assert "the same in north and twin" in report["refused"]["twin"]
    assert report["started"] == report["restarted"] == report["stopped"] == []
    assert "the same in" in (await centre.request("localhost", "/readyz?cluster=twin")).text

    (centre.folder / "clusters").rename(centre.folder / "unmounted")
    assert "no clusters found" in (await centre.reload())["reason"]
    for name in NAMES:
        assert f"Cluster {name}" in await centre.greeting(name)
        assert (await centre.request(f"{name}.example", "/login")).status_code == 200
        assert centre.output.read_text().count(f"{name}: Veche serves") == 1


def run_with_sighup_during_the_start(*arguments: str) -> int:
    patch = pytest.MonkeyPatch()
    patch.setattr(sys, "argv", ["veche", *arguments])
    patch.setattr(
        "bot.config.settings.read_settings",
        lambda: signal.raise_signal(signal.SIGHUP) or read_settings(),
    )
    return entry_point.main()


async def test_a_single_cluster_outlasts_sighup_and_forged_headers(centre: Centre) -> None:
    """O5."""
    single = {"BOT_TOKEN": TOKENS["north"], "TELEGRAM_API_URL": f"{centre.api_url}/north"}
    centre.start("run", target=run_with_sighup_during_the_start, CLUSTERS_DIR="", **single)
    await centre.wait_for_output("restart the bot to apply")
    assert "restart the bot" in (await centre.reload())["reason"]
    for _ in range(3):
        url, headers = f"http://127.0.0.1:{centre.port}/", {"Veche-Forwarded": "forged"}
        assert (await centre.client.get(url, headers=headers)).status_code == 403
    assert await centre.greeting("north")
    assert centre.output.read_text().count("a forwarded request is refused") == 1


def run_with_a_handler_that_hangs(*arguments: str) -> int:
    original = Router.route

    def route(router: Router, request: Request, *args: object, **options: object) -> object:
        if request.app.cluster_name == "Cluster north":
            structlog.get_logger("test").warning("hanging", leak="third-proxy-password")
            time.sleep(HANG_TIMEOUT_SECONDS)
        return original(router, request, *args, **options)

    patch = pytest.MonkeyPatch()
    patch.setattr(Router, "route", route)
    patch.setattr("storage.database._STUCK_AFTER_SECONDS", 1)
    return fork_server.run_cli(*arguments)


async def test_stuck_cluster_is_named_in_the_log_and_does_not_stop_the_other(
    centre: Centre,
) -> None:
    centre.write("third", BOT_TOKEN="3:c", PROXY_URL="http://u:third-proxy-password@127.0.0.1:9")
    await centre.serve(target=run_with_a_handler_that_hangs)
    centre.telegrams["north"].start(PERSON)
    await centre.wait_for_output("hanging")
    [line] = [line for line in centre.output.read_text().splitlines() if "hanging" in line]
    assert json.loads(line).items() >= {"cluster": "north", "leak": "[hidden]"}.items()
    stuck = "the database thread is stuck"
    while stuck not in (await centre.request("localhost", "/readyz?cluster=north")).text:
        assert centre.processes[0].is_alive()
        await asyncio.sleep(0.02)
    assert "Cluster south" in await centre.greeting("south")
