"""Console commands that change data, with and without a running bot."""

from __future__ import annotations

import asyncio
import stat
from pathlib import Path

import pytest

from bot.address import EMAIL, telegram_address
from bot.admin import command_runner
from bot.admin.control_socket import SOCKET_NAME, send_command
from bot.admin.erasure import find_person
from bot.admin.organisers import list_organisers
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.world import World, make_settings

ANNA = users.APPLICANT


async def run_command(settings: Settings, command: str, account: int) -> dict[str, str]:
    """Run a console command in a thread, so that the bot can answer it."""
    return await asyncio.to_thread(
        command_runner.run_organiser_command, settings, command, telegram_address(account)
    )


async def test_running_bot_appoints_and_notifies_an_organiser(world: World) -> None:
    await start_and_consent(world, ANNA)
    async with command_runner.serve_console_commands(world.app, world.clock.now):
        await run_command(world.settings, "organisers add", ANNA)
        with pytest.raises(FatalError, match="already"):
            await run_command(world.settings, "organisers add", ANNA)
    await world.settle()
    assert "Вы — организатор" in world.screen(ANNA)


def test_erase_removes_an_appointment(tmp_path: Path) -> None:
    settings = make_settings(tmp_path)
    for email in ("anna@example.org", "boris@example.org"):
        command_runner.run_organiser_command(settings, "organisers add", (EMAIL, email))
    command_runner.run_erase_command(settings, find_person(settings, "Anna@example.org")["ref"])
    assert [row["email"] for row in list_organisers(settings)] == ["boris@example.org"]


async def test_refusal_to_remove_the_only_organiser_names_a_console_command(world: World) -> None:
    await start_and_consent(world, ANNA)
    async with command_runner.serve_console_commands(world.app, world.clock.now):
        await run_command(world.settings, "organisers add", ANNA)
        ref = find_person(world.settings, str(ANNA))["ref"]
        with pytest.raises(FatalError, match="organisers add"):
            await asyncio.to_thread(command_runner.run_erase_command, world.settings, ref)
        with pytest.raises(FatalError, match="organisers add"):
            await run_command(world.settings, "organisers remove", ANNA)


async def test_control_socket_is_private_and_removed_on_exit(world: World) -> None:
    socket_path = world.settings.data_dir / SOCKET_NAME
    socket_path.touch()  # left behind by a killed process
    async with command_runner.serve_console_commands(world.app, world.clock.now):
        assert stat.S_IMODE(socket_path.stat().st_mode) == 0o600
    assert not socket_path.exists()
    assert send_command(world.settings.data_dir, {}) is None


@pytest.mark.parametrize("payload", [{}, {"act": "drop everything"}, {"act": "organisers add"}])
async def test_invalid_request_is_refused_and_the_socket_still_works(
    world: World, payload: dict[str, str]
) -> None:
    async with command_runner.serve_console_commands(world.app, world.clock.now):
        folder = world.settings.data_dir
        assert "refused" in await asyncio.to_thread(send_command, folder, payload)
        await run_command(world.settings, "organisers add", 4242)
    assert 4242 in [row["telegram_id"] for row in list_organisers(world.settings)]


def test_command_runs_directly_when_the_bot_is_stopped(tmp_path: Path) -> None:
    settings = make_settings(tmp_path / ("a folder with a long name " * 5))
    code = command_runner.run_organiser_command(settings, "organisers code")
    assert "Asia/Novosibirsk" in code["valid_until"]
    command_runner.run_organiser_command(settings, "organisers add", telegram_address(4242))
    assert [row["telegram_id"] for row in list_organisers(settings)] == [4242]
    assert settings.database_path.stat().st_mode & 0o077 == 0


def test_command_asks_to_retry_while_the_bot_is_starting(tmp_path: Path) -> None:
    settings = make_settings(tmp_path)
    with data_dir.exclusive_lock(tmp_path), pytest.raises(FatalError, match="try again shortly"):
        command_runner.run_organiser_command(settings, "organisers add", telegram_address(4242))
    assert not settings.database_path.exists()
