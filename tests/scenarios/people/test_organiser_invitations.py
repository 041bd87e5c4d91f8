"""One more organiser comes by a link: they agree, and whoever invited them says that it is them."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.invitations import invites_organiser
from tests.support.steps.people import seat_organisers
from tests.support.world import World


@pytest.fixture
@played_once
async def came(world: World) -> World:
    """The world in which a stranger has opened the link of an organiser and agreed."""
    await seat_organisers(world)
    said = await world.starts(users.STRANGER, await invites_organiser(world))
    assert said.startswith("Ольга Секретарёва приглашает вас в организаторы кластера.")
    await world.presses(users.STRANGER, "Согласен(на)", "Стать организатором")
    return world


async def test_both_confirm_and_the_others_are_told(came: World) -> None:
    assert "Ольга Секретарёва увидит ваше согласие" in came.screen(users.STRANGER)
    assert "недоступна" in await came.says(users.STRANGER, "/applications")
    assert "Степан Прохожий соглашается стать организатором" in came.screen(users.ORGANISER)
    await came.presses(users.ORGANISER, "Подтвердить")
    assert "Вы — организатор кластера" in came.screen(users.STRANGER)
    assert "Степан Прохожий — новый организатор" in came.screen(users.SECOND_ORGANISER)
    assert "Степан Прохожий" in await came.says(users.STRANGER, "/organisers")


async def test_somebody_else_who_came_is_turned_away(came: World) -> None:
    await came.presses(users.ORGANISER, "Это не тот человек")
    assert "Организатором вы не стали" in came.screen(users.STRANGER)
    assert "недоступна" in await came.says(users.STRANGER, "/organisers")


async def test_who_waits_stands_on_the_desk_after_a_restart(came: World) -> None:
    again = await came.restart()
    assert "Степан Прохожий" in await again.says(users.ORGANISER, "/desk")
    await again.presses(users.ORGANISER, "Новый организатор", "Подтвердить")
    assert "Вы — организатор кластера" in again.screen(users.STRANGER)
    await again.app.close()


async def test_a_link_ends_with_the_role_of_its_maker(world: World) -> None:
    await seat_organisers(world)
    code = await invites_organiser(world)
    await world.says(users.ORGANISER, "/organisers")
    await world.presses(users.ORGANISER, "Уйти из организаторов", "Да, уйти")
    await enter(world, users.STRANGER)
    assert "больше не действует" in await world.starts(users.STRANGER, code)


async def test_nobody_confirms_themselves(came: World) -> None:
    newest = came.messages(users.STRANGER)[-1]["message_id"]
    came.telegram.press(users.STRANGER, newest, "jy:1")
    await came.settle()
    assert await came.rows("SELECT COUNT(*) FROM organisers WHERE ended_at IS NULL") == [(2,)]


async def test_organisers_read_of_no_console_and_no_number(world: World) -> None:
    await seat_organisers(world)
    shown = await world.says(users.ORGANISER, "/organisers")
    assert "Telegram id" not in shown
    assert "обслуживает бот" not in shown
