"""The console changes something: the running bot does it, or the console where none runs."""

from __future__ import annotations

import asyncio
import stat
from pathlib import Path

import pytest

from bot.address import telegram_address
from bot.admin import commands
from bot.admin.control_socket import SOCKET_NAME, send_command
from bot.admin.organisers import list_organisers
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.world import World, settings_for

ANNA = users.APPLICANT


async def typed(settings: Settings, act: str, account: int) -> dict[str, str]:
    """Type a command as another process would."""
    return await asyncio.to_thread(
        commands.run_organiser_command, settings, act, telegram_address(account)
    )


async def test_the_running_bot_appoints_an_organiser_and_tells_them(world: World) -> None:
    await enter(world, ANNA)
    async with commands.serve_console_commands(world.app, world.clock.now):
        await typed(world.settings, "organisers add", ANNA)
        with pytest.raises(FatalError, match="already"):
            await typed(world.settings, "organisers add", ANNA)
    await world.settle()
    assert "Вы — организатор" in world.screen(ANNA)


async def test_nobody_but_the_bots_user_reaches_it_and_it_leaves_nothing(world: World) -> None:
    place = world.settings.data_dir / SOCKET_NAME
    place.touch()  # what a process leaves that was killed
    async with commands.serve_console_commands(world.app, world.clock.now):
        assert stat.S_IMODE(place.stat().st_mode) == 0o600
    assert not place.exists()
    assert send_command(world.settings.data_dir, {}) is None


@pytest.mark.parametrize("asked", [{}, {"act": "drop everything"}, {"act": "organisers add"}])
async def test_what_the_bot_cannot_understand_is_refused_and_it_works_on(
    world: World, asked: dict[str, str]
) -> None:
    async with commands.serve_console_commands(world.app, world.clock.now):
        folder = world.settings.data_dir
        assert "refused" in await asyncio.to_thread(send_command, folder, asked)
        await typed(world.settings, "organisers add", 4242)
    assert 4242 in [row["telegram_id"] for row in list_organisers(world.settings)]


def test_without_a_running_bot_the_console_does_it_itself(tmp_path: Path) -> None:
    settings = settings_for(tmp_path / ("a folder with a long name " * 5))
    code = commands.run_organiser_command(settings, "organisers code")
    assert "Asia/Novosibirsk" in code["valid_until"]
    commands.run_organiser_command(settings, "organisers add", telegram_address(4242))
    assert [row["telegram_id"] for row in list_organisers(settings)] == [4242]
    assert settings.database_path.stat().st_mode & 0o077 == 0


def test_while_the_bot_starts_the_console_says_to_wait(tmp_path: Path) -> None:
    settings = settings_for(tmp_path)
    with data_dir.exclusive_lock(tmp_path), pytest.raises(FatalError, match="in a moment"):
        commands.run_organiser_command(settings, "organisers add", telegram_address(4242))
    assert not settings.database_path.exists()
