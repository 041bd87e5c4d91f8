"""The first start in an empty folder: a cluster, with `init` and then `run`, or the demo.

VECHE_PROGRAM may name an installed `veche`, to test that instead of the source tree.
"""

from __future__ import annotations

import asyncio
import os
import pty
import re
import signal
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import httpx
import pytest

from bot.sandbox.demo.cluster import NEWCOMER, ORGANISERS
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from tests.support.bot_process import free_port, wait_until
from tests.support.fake_telegram import TOKEN
from tests.support.http_server import serve_asgi
from tests.support.labels import ru
from tests.support.paths import ROOT
from tests.support.plugins import collect
from tests.support.presses import press_label
from tests.support.programs import require_program
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

OPERATOR = 77
DOMAIN = "cluster.invalid"
INSTALLED_PROGRAM = os.environ.get("VECHE_PROGRAM")
PROGRAM = [INSTALLED_PROGRAM] if INSTALLED_PROGRAM else [sys.executable, "-m", "bot"]
DIALOGUE = {
    "Token": TOKEN,
    "Address": DOMAIN,
    "Keep it anyway?": "y",
    "Sender's address": "",
    "Email addresses and Telegram ids": str(OPERATOR),
}

DEMO_PATHS = ("/meetings", "/ballots", "/roadmap", "/participants")


@asynccontextmanager
async def start(*command: str, **options: object) -> AsyncIterator[asyncio.subprocess.Process]:
    process = await asyncio.create_subprocess_exec(*command, start_new_session=True, **options)
    try:
        yield process
    finally:
        with suppress(ProcessLookupError):
            process.terminate()
        await process.wait()


async def answer_init(folder: Path, environment: dict[str, str]) -> str:
    """Type the answers of DIALOGUE into a terminal; return all that it has shown."""
    terminal, device = pty.openpty()
    streams = dict.fromkeys(("stdin", "stdout", "stderr"), device)
    shown = ""
    async with start(*PROGRAM, "init", cwd=folder, env=environment, **streams) as process:
        os.close(device)
        with open(terminal, "r+b", buffering=0) as screen, suppress(OSError):  # noqa: PTH123
            answers = dict(DIALOGUE)
            while chunk := await asyncio.to_thread(screen.read, 4096):  # OSError at the end
                shown += chunk.decode()
                line = shown.rpartition("\n")[2]
                if line.endswith(": "):
                    [question] = filter(line.__contains__, answers)
                    screen.write(f"{answers.pop(question)}\n".encode())
        assert await process.wait() == 0, shown
    return shown


def start_caddy(folder: Path, port: int, bot_port: int):
    """Run the shipped file on loopback, with Caddy's own certificate authority."""
    options = ["admin off", "local_certs", "skip_install_trust", "default_bind 127.0.0.1"]
    options += [f"https_port {port}", f"http_port {free_port()}", "on_demand_tls {"]
    shipped = (ROOT / "deploy" / "Caddyfile").read_text(encoding="utf-8")
    (folder / "Caddyfile").write_text(shipped.replace("on_demand_tls {", "\n".join(options)))
    environment = dict.fromkeys(("BOT_ADDRESS", "UPSTREAMS"), f"127.0.0.1:{bot_port}")
    environment["HOME"] = str(folder)
    return start(require_program("caddy"), "run", cwd=folder, env=environment)


async def visit(port: int, domain: str) -> httpx.Response:
    """GET the start page over TLS, once the port is open."""
    while True:
        with suppress(ConnectionRefusedError):
            _, writer = await asyncio.open_connection("127.0.0.1", port)
            writer.close()
            break
        await asyncio.sleep(0.05)
    async with httpx.AsyncClient(verify=False, timeout=HANG_TIMEOUT_SECONDS) as client:
        return await client.get(
            f"https://127.0.0.1:{port}/",
            headers={"Host": domain},
            extensions={"sni_hostname": domain},
            follow_redirects=True,
        )


async def test_init_and_run_lead_to_a_signed_in_organiser_and_a_website(tmp_path):
    telegram = FakeTelegram(now=partial(datetime.now, UTC), token=TOKEN)
    telegram.add_person("Ольга", person_id=OPERATOR)
    telegram.open_chat(OPERATOR)
    bot_port, https_port = free_port(), free_port()
    environment = {"HTTP_PORT": str(bot_port)}
    if not INSTALLED_PROGRAM:
        environment["PYTHONPATH"] = str(ROOT)

    def last_message() -> dict:
        return telegram.history(OPERATOR)[-1]

    async with serve_asgi(create_bot_api_app(telegram)) as api_url:
        shown = await answer_init(tmp_path, environment | {"TELEGRAM_API_URL": api_url})
        assert TOKEN not in shown
        telegram.start(OPERATOR, re.findall(r"\?start=([\w-]+)", shown)[0])

        async with start(*PROGRAM, "run", cwd=tmp_path, env=environment):
            await wait_until(lambda: last_message()["buttons"])
            press_label(telegram, OPERATOR, last_message()["message_id"], ru("consent-agree"))
            await wait_until(lambda: "Вы организатор" in last_message()["text"])

            async with start_caddy(tmp_path, https_port, bot_port):
                assert (await visit(https_port, DOMAIN)).status_code == 200
                with pytest.raises(httpx.ConnectError, match="SSL"):
                    await visit(https_port, "stranger.invalid")


async def watch_filling(port: int) -> list[int]:
    """Return the percentages that the demo's page is given until the demo is ready."""
    percentages = []
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        while True:
            demo = (await client.get(f"http://127.0.0.1:{port}/sandbox/people")).json()["demo"]
            if demo["ready"]:
                return percentages
            percentages.append(demo["percent"])
            await asyncio.sleep(0.5)


async def test_demo_shows_its_pages_and_files(tmp_path):
    """A package that lacks a template, a text, the demo's data or a font fails here.

    This is the one test that fills the demo on the real date.
    """
    port = free_port()
    environment = {}
    if not INSTALLED_PROGRAM:
        environment["PYTHONPATH"] = str(ROOT)
    command = [*PROGRAM, "sandbox", f"--port={port}"]
    secretary = httpx.AsyncClient(
        base_url=f"http://127.0.0.1:{port}",
        headers={"Host": f"p{ORGANISERS[0]}.localhost:{port}"},
        timeout=HANG_TIMEOUT_SECONDS,
    )

    async with (
        start(*command, cwd=tmp_path, env=environment, stdout=asyncio.subprocess.PIPE) as sandbox,
        secretary,
    ):
        await sandbox.stdout.readuntil(f"http://127.0.0.1:{port}".encode())
        percentages = await watch_filling(port)
        assert percentages == sorted(percentages)
        assert any(0 < percent < 100 for percent in percentages)
        await sandbox.stdout.readuntil(b"The sandbox is open")
        await secretary.get("/enter")
        for path in DEMO_PATHS:
            page = await secretary.get(path)
            assert page.status_code == 200, path
        for check_demo in collect("installation", "check_demo"):
            await check_demo(secretary)

        await secretary.get("/enter", headers={"host": f"p{NEWCOMER}.localhost:{port}"})
        chat = await secretary.get(
            f"/sandbox/people/{NEWCOMER}/transcript", headers={"host": f"127.0.0.1:{port}"}
        )
        assert "/start" in chat.text, "the bot could not answer an application made on the site"


@pytest.mark.parametrize("stop_signal", [signal.SIGTERM, signal.SIGINT])
async def test_signal_during_the_first_fill_ends_quietly(tmp_path, stop_signal):
    command = [sys.executable, "-m", "bot", "sandbox", f"--port={free_port()}"]
    streams = {"stdout": asyncio.subprocess.PIPE, "stderr": asyncio.subprocess.STDOUT}
    folder = tmp_path / "data" / "sandbox"

    async with start(*command, cwd=tmp_path, env={"PYTHONPATH": str(ROOT)}, **streams) as sandbox:
        await wait_until((folder / "veche.db-wal").exists)
        sandbox.send_signal(stop_signal)
        output, _ = await sandbox.communicate()

    assert sandbox.returncode == 0
    assert b"most recent call" not in output
    assert b"The sandbox is open" not in output
    assert not (folder / "ready").exists()
