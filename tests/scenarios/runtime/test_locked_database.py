"""The bot while its database is locked by another program, or its disk is full."""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing
from unittest.mock import patch

import pytest

from bot.app.server.health import list_problems
from bot.framework.feature import Command
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import IncomingUpdate
from bot.sandbox.demo.cluster import start_and_consent
from storage.database import DatabaseUnavailableError
from storage.handled_updates import HandledUpdateRepository
from tests.support import users
from tests.support.bot_process import wait_until
from tests.support.problems import by_code
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

LOCKED_REASON = "another program holds the database"


async def test_bot_is_not_ready_while_the_database_is_locked(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("storage.sqlite._LOCK_ALERT_SECONDS", 0)
    await start_and_consent(world, users.APPLICANT)
    assert LOCKED_REASON not in str(by_code(list_problems(world.app)))
    with closing(sqlite3.connect(world.settings.database_path, isolation_level=None)) as other:
        other.execute("BEGIN IMMEDIATE")
        reply_task = asyncio.create_task(world.says(users.APPLICANT, "/menu"))
        await wait_until(lambda: LOCKED_REASON in str(by_code(list_problems(world.app))))
        other.execute("ROLLBACK")
        assert "Ваша организация уже в кластере?" in await reply_task
    assert LOCKED_REASON not in str(by_code(list_problems(world.app)))


async def test_a_message_that_waited_for_a_full_disk_is_not_taken_for_a_flood(world: World) -> None:
    await start_and_consent(world, users.APPLICANT)
    sender = Sender(telegram_address(users.APPLICANT), "Анна")
    update = IncomingUpdate(10**6, users.APPLICANT, sender, Command("help"))
    dispatcher = world.app.update_receiver._dispatcher
    full = sqlite3.OperationalError("database or disk is full")
    full.sqlite_errorcode = sqlite3.SQLITE_FULL
    with patch.object(HandledUpdateRepository, "add_pending_reply", side_effect=full):
        for _ in range(30):
            with pytest.raises(DatabaseUnavailableError):
                await dispatcher.handle(update, track_reply=True)
    reply = await dispatcher.handle(update)
    assert reply
    assert "/menu" in reply.rendered.html
