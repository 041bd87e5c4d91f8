"""A chat's command menu is set when it changes, and not after every restart."""

from __future__ import annotations

import pytest

from bot.app import registry
from bot.sandbox.demo.cluster import apply_for, start_and_consent
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.steps.backups import restart_from_backup, take_backup
from tests.support.world import World

PERSON = users.APPLICANT


@pytest.fixture
async def restarted(world: World) -> World:
    """A bot that gave PERSON a menu before its restart."""
    await start_and_consent(world, PERSON)
    await world.says(PERSON, "/help")
    return await world.restart()


async def count_menus_set(world: World) -> int:
    """Return how many times the bot sets a menu when PERSON writes twice."""
    before = world.api_calls().count("setMyCommands")
    await world.says(PERSON, "/help")
    await world.says(PERSON, "/help")
    return world.api_calls().count("setMyCommands") - before


async def test_menu_is_not_set_again_after_a_restart(restarted: World) -> None:
    assert await count_menus_set(restarted) == 0


async def test_menu_follows_a_new_role(restarted: World) -> None:
    before = restarted.telegram.commands(PERSON)
    await restarted.says(PERSON, "/menu")
    await apply_for(restarted, users.participant(1), user_id=PERSON)
    await restarted.says(PERSON, "/help")
    assert restarted.telegram.commands(PERSON) != before
    assert await count_menus_set(await restarted.restart()) == 0


async def test_menu_follows_the_language_there_and_back(restarted: World) -> None:
    for language, description in (("en", "open the menu"), ("ru", "открыть меню")):
        await restarted.execute("UPDATE people SET language = :language", language=language)
        assert await count_menus_set(restarted) == 1
        assert description in [each["description"] for each in restarted.telegram.commands(PERSON)]


async def test_menu_is_set_again_by_a_version_with_other_commands(
    restarted: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(registry, "list_commands_for_roles", lambda _features, _roles: ("menu",))
    assert await count_menus_set(restarted) == 1


async def test_menu_is_set_again_by_another_bot(restarted: World) -> None:
    restarted.app.update_receiver._reply_sender.command_menus.bot_id += 1
    assert await count_menus_set(restarted) == 1


async def test_menu_is_set_again_after_a_restore(restarted: World) -> None:
    restored = await restart_from_backup(restarted, take_backup(restarted))
    try:
        assert await count_menus_set(restored) == 1
    finally:
        await restored.close()


async def test_menu_that_was_not_set_is_not_remembered(world: World) -> None:
    fault = Fault("unreachable", method="setmycommands", times=100)
    world.telegram.faults.add(fault)
    await start_and_consent(world, PERSON)
    assert await count_menus_set(world) == 2
    assert await world.rows("SELECT 1 FROM identities WHERE command_menu_hash IS NOT NULL") == []
