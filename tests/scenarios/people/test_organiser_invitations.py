"""Inviting an organiser: the invitee accepts and the inviter confirms their identity."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.invitations import create_organiser_invitation
from tests.support.steps.people import register_organisers
from tests.support.world import World


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """An invitee has agreed to become an organiser and awaits confirmation."""
    await register_organisers(world)
    reply = await world.starts(users.STRANGER, await create_organiser_invitation(world))
    assert reply.startswith("Ольга Секретарёва приглашает вас в организаторы кластера.")
    await world.presses(users.STRANGER, "Согласен(на)", "Стать организатором")
    return world


async def test_confirmation_appoints_the_invitee_and_notifies_organisers(cluster: World) -> None:
    assert "Ольга Секретарёва увидит ваше согласие" in cluster.screen(users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/applications")
    assert "Степан Прохожий соглашается стать организатором" in cluster.screen(users.ORGANISER)
    await cluster.presses(users.ORGANISER, "Подтвердить")
    assert "недоступна" in await cluster.says(users.STRANGER, "/applications")
    await cluster.presses(users.SECOND_ORGANISER, "Подтвердить назначение")
    assert "Вы — организатор кластера" in cluster.screen(users.STRANGER)
    assert "Новый организатор: Степан Прохожий" in cluster.screen(users.ORGANISER)
    assert "Степан Прохожий" in await cluster.says(users.STRANGER, "/organisers")


async def test_inviter_can_reject_the_wrong_person(cluster: World) -> None:
    await cluster.presses(users.ORGANISER, "Это не тот человек")
    assert "Организатором вы не стали" in cluster.screen(users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/organisers")


async def test_pending_confirmation_is_in_tasks_after_a_restart(cluster: World) -> None:
    restarted = await cluster.restart()
    assert "Степан Прохожий" in await restarted.says(users.ORGANISER, "/desk")
    await restarted.presses(users.ORGANISER, "Новый организатор", "Подтвердить")
    await restarted.says(users.SECOND_ORGANISER, "/desk")
    await restarted.presses(users.SECOND_ORGANISER, "Согласования", "Подтвердить назначение")
    assert "Вы — организатор кластера" in restarted.screen(users.STRANGER)
    await restarted.app.close()


async def test_link_expires_when_the_inviter_steps_down(world: World) -> None:
    await register_organisers(world)
    code = await create_organiser_invitation(world)
    await world.says(users.ORGANISER, "/organisers")
    await world.presses(users.ORGANISER, "Уйти из организаторов", "Да, уйти")
    await start_and_consent(world, users.STRANGER)
    assert "больше не действует" in await world.starts(users.STRANGER, code)
