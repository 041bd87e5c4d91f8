"""Start-up and shutdown of the bot process."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from bot.app.admin import startup
from bot.app.admin.engine import select_engine
from bot.app.server.instance import Instance
from bot.channels.telegram.startup import TelegramStartup
from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.database import DatabaseUnavailableError
from storage.store import Store
from tests.support.bot_process import wait_until
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import START_TIME, World, make_settings


async def test_hanging_start_up_does_not_block_shutdown(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def hang(*_: object) -> None:
        await asyncio.Event().wait()

    monkeypatch.setattr(TelegramStartup, "connect_with_retries", hang)
    instance = Instance(world.app, [])
    serving = asyncio.create_task(instance.serve())
    await asyncio.sleep(0)
    instance.stop.set()
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        await serving


async def test_connections_are_warmed_before_the_start_up_calls_end(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def hang(*_: object) -> None:
        await asyncio.Event().wait()

    async def warm(_sender: object, stop: asyncio.Event) -> None:
        stop.set()

    monkeypatch.setattr(TelegramStartup, "connect_with_retries", hang)
    monkeypatch.setattr("bot.app.server.instance.keep_connections_warm", warm)
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        await Instance(world.app, []).serve()


async def test_going_back_from_a_webhook_to_polling_meets_no_refusal(world: World) -> None:
    world.telegram.call("setWebhook", {"url": "https://cluster.example/hook"})
    world.telegram.line.round_trip_seconds = 0.02
    instance = Instance(world.app, [])
    serving = asyncio.create_task(instance.serve())
    await wait_until(lambda: not world.app.update_receiver.readiness_problems())
    instance.stop.set()
    await serving
    assert [call.description for call in world.telegram.log if call.description] == []


async def test_a_refused_token_ends_the_process(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def refuse(*_: object) -> None:
        raise FatalError("BOT_TOKEN: refused")

    monkeypatch.setattr(TelegramStartup, "connect_with_retries", refuse)
    with pytest.raises(FatalError, match="refused"):
        await Instance(world.app, []).serve()


async def test_start_up_prints_the_bot_link(
    world: World, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def stop_instead_of_waiting(stop: asyncio.Event, _seconds: float) -> None:
        stop.set()

    monkeypatch.setattr("bot.channels.telegram.startup.wait_for_event", stop_instead_of_waiting)
    await Instance(world.app, [])._start_telegram_or_stop()
    assert "https://t.me/" in capsys.readouterr().out


async def test_update_received_during_shutdown_is_rejected_for_retry(
    world: World,
) -> None:
    instance = Instance(world.app, [])
    instance.stop.set()
    with pytest.raises(DatabaseUnavailableError):
        await instance.accept_update({"update_id": 1})


def test_corrupt_database_prevents_start_up(tmp_path: Path) -> None:
    settings = make_settings(tmp_path)
    asyncio.run(_create_database_with_journal(settings))
    content = settings.database_path.read_bytes()
    settings.database_path.write_bytes(content[:20480] + bytes(8192) + content[28672:])
    with pytest.raises(FatalError, match="is damaged"):
        select_engine(settings)


async def _create_database_with_journal(settings: Settings) -> None:
    database = await startup.open_configured_database(settings)

    def append_entries(store: Store) -> None:
        for number in range(400):
            store.journal.append("one", actor_ref="console", details={"n": number}, now=START_TIME)

    await database.transaction(append_entries)
    await database.close()
    select_engine(settings)
