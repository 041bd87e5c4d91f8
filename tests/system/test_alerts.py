"""A real process tells its operator of each failure once, and once when it is over."""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack
from pathlib import Path
from unittest.mock import patch

import httpx
import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support import fork_server, users
from tests.support.bot_process import (
    ProcessHarness,
    free_port,
    kill_and_wait,
    process_harness,
    wait_for_exit,
    wait_until,
)
from tests.support.smtp_server import SENDER, serve_smtp
from tests.support.steps.emails import email_text
from tests.support.steps.people import register_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import World

OPERATOR_ID, OPERATOR_EMAIL = users.STRANGER, "admin@example.org"
FULL_DISK_FLAG = "full"


def run_with_quick_checks(*command: str) -> int:
    """Run the bot, whose disk is full while there is a file FULL_DISK_FLAG beside its folder."""
    measure = shutil.disk_usage

    def disk_usage(folder: Path) -> object:
        usage = measure(folder)
        return usage._replace(free=0) if Path(FULL_DISK_FLAG).exists() else usage

    seconds = {
        "CHECK_INTERVAL_SECONDS": 0.05,
        "OVER_AFTER_SECONDS": 0.5,
        "OVER_AFTER_START_SECONDS": 2,
    }
    with patch("shutil.disk_usage", disk_usage), patch.multiple("bot.app.server.alerts", **seconds):
        return fork_server.run_cli(*command)


class Server:
    """A cluster with both channels, whose operator has given both kinds of contact."""

    def __init__(self, harness: ProcessHarness) -> None:
        self.harness = harness
        self.mail_server = AsyncExitStack()
        self._mail_port = free_port()
        self._mailboxes: list = []

    async def start_mail(self) -> None:
        serving = serve_smtp(self._mail_port)
        self._mailboxes.append(await self.mail_server.enter_async_context(serving))

    def start(self, **settings: str):
        defaults = {
            "OPERATOR_CONTACT": f"{OPERATOR_ID},{OPERATOR_EMAIL}",
            "OPERATOR_ADDRESS": "Новосибирск",
            "MAIL_URL": f"smtp://127.0.0.1:{self._mail_port}",
            "MAIL_FROM": SENDER,
            "PUBLIC_URL": f"http://127.0.0.1:{self.harness.port}",
        }
        return self.harness.start(run_with_quick_checks, **defaults | settings)

    def chat(self) -> list[str]:
        return [text for text in self.harness.texts(OPERATOR_ID) if "неполадка" in text]

    def emails(self) -> list[str]:
        emails = [each for mail in self._mailboxes for each in mail.emails_to(OPERATOR_EMAIL)]
        return [f"{each['Subject']}\n{email_text(each)}" for each in emails]

    async def get(self, path: str) -> httpx.Response:
        async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
            return await client.get(f"http://127.0.0.1:{self.harness.port}{path}")

    async def wait_for_problems(self, is_expected: Callable[[set[str]], object]) -> None:
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            while True:
                try:
                    if is_expected({row["code"] for row in (await self.get("/readyz")).json()}):
                        return
                except httpx.TransportError:
                    pass
                await asyncio.sleep(0.05)

    async def pass_minutes_until(self, condition: Callable[[], object], step: int = 4) -> None:
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            while not condition():
                self.harness.tick(minutes=step)
                await asyncio.sleep(0.3)


@pytest.fixture
async def server(world: World) -> AsyncIterator[Server]:
    await register_organisers(world)
    world.telegram.start(OPERATOR_ID)
    await world.settle()
    await world.app.close()
    async with process_harness(world) as harness:
        server = Server(harness)
        async with server.mail_server:
            await server.start_mail()
            yield server
            await harness.kill_all()


Switch = Callable[[Server, bool], Awaitable[None]]


async def switch_database(server: Server, _is_broken: bool) -> None:
    """Invert a page of a table that no worker reads; a second call repairs it."""
    harness = server.harness
    [(page,)] = harness.rows("SELECT rootpage FROM sqlite_master WHERE name = 'decisions'")
    [(size,)] = harness.rows("PRAGMA page_size")
    with harness.world.settings.database_path.open("r+b") as file:
        file.seek((page - 1) * size)
        content = file.read(size)
        file.seek((page - 1) * size)
        file.write(bytes(byte ^ 0xFF for byte in content))


async def switch_backups(server: Server, is_broken: bool) -> None:
    """Put a file in place of the folder, and go to the time of the next backup."""
    folder = server.harness.folder / "backups"
    if is_broken:
        folder.rename(folder.with_name("moved"))
        folder.touch()
        server.harness.tick(days=1)
    else:
        folder.unlink()
        folder.with_name("moved").rename(folder)


async def switch_disk(server: Server, is_broken: bool) -> None:
    flag = server.harness.folder.parent / FULL_DISK_FLAG
    flag.touch() if is_broken else flag.unlink()


async def switch_mail(server: Server, is_broken: bool) -> None:
    await (server.mail_server.aclose() if is_broken else server.start_mail())


async def switch_telegram(server: Server, is_broken: bool) -> None:
    telegram = server.harness.telegram
    if is_broken:
        for method in ("", "getupdates"):
            telegram.faults.add(Fault("unreachable", method=method, times=10**6))
        telegram.say(users.ORGANISER, "/menu")  # ends the long poll
    else:
        telegram.faults.clear()


@pytest.mark.parametrize(
    ("switch", "code", "notice"),
    [
        (switch_database, "database-", "Данные кластера недоступны"),
        (switch_backups, "backup-", None),
        (switch_disk, "disk-full", None),
        (switch_mail, "email-down", "Письма не отправляются"),
        (switch_telegram, "telegram-down", "Нет связи с Telegram"),
    ],
    ids=["database", "backup", "disk", "mail", "telegram"],
)
async def test_each_failure_is_told_once_and_once_when_it_is_over(
    server: Server, switch: Switch, code: str, notice: str | None
) -> None:
    harness = server.harness
    server.start()
    await server.wait_for_problems(lambda codes: not codes)
    working = {"email-down": [server.chat], "telegram-down": [server.emails]}
    inboxes = working.get(code, [server.chat, server.emails])

    await switch(server, True)
    await server.pass_minutes_until(lambda: all(read() for read in inboxes))
    await server.wait_for_problems(lambda codes: any(each.startswith(code) for each in codes))
    later = harness.world.clock.now().timestamp() + 3 * 3600
    await server.pass_minutes_until(lambda: harness.world.clock.now().timestamp() > later, step=30)
    await switch(server, False)
    await server.pass_minutes_until(lambda: all(read()[1:] for read in inboxes), step=11)

    for read in inboxes:
        began, ended = read()
        assert f": неполадка ({code}" in began
        assert f": неполадка устранена ({code}" in ended
    assert len(server.chat() + server.emails()) == 2 * len(inboxes)

    def told_staff() -> list[str]:
        return [text for text in harness.texts(users.ORGANISER) if "Неполадка устранена" in text]

    if notice:
        await server.pass_minutes_until(told_staff)
        assert notice in told_staff()[0]
    else:
        assert told_staff() == []


async def test_a_restart_repeats_nothing_and_its_remedy_is_told(server: Server) -> None:
    await switch_disk(server, True)
    process = server.start()
    await server.pass_minutes_until(server.emails)
    await wait_until(
        lambda: OPERATOR_EMAIL in (server.harness.folder / "incidents.json").read_text()
    )
    await kill_and_wait(process)
    await switch_disk(server, False)
    server.start()
    await wait_until(lambda: server.emails()[1:])
    assert ["устранена" in text for text in server.emails()] == [False, True]


async def test_a_start_that_keeps_failing_is_told_after_ten_minutes_and_daily(
    server: Server,
) -> None:
    server.harness.world.settings.database_path.write_bytes(b"not a database" * 1000)
    for minutes, count in ((0, 0), (9, 0), (1, 1), (23 * 60, 1), (60, 2)):
        server.harness.tick(minutes=minutes)
        assert await wait_for_exit(server.start()) == 1
        assert len(server.chat()) == len(server.emails()) == count
    assert "is damaged" in server.emails()[0]


async def test_a_refused_token_leaves_the_website_and_email_working(server: Server) -> None:
    process = server.start(BOT_TOKEN="1:revoked")
    await server.pass_minutes_until(server.emails)
    assert "the token is refused" in server.emails()[0]
    assert (await server.get("/login")).status_code == 200
    assert (await server.get("/readyz")).status_code == 200
    assert process.is_alive()
