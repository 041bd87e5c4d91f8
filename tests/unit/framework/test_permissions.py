"""Which roles a person has."""

from __future__ import annotations

import pytest

from bot.framework.permissions import Actor, Role, is_outsider
from bot.lib.address import telegram_address
from tests.support import users
from tests.support.steps.people import submit_application
from tests.support.steps.roles import ACCOUNTS, add_every_role, ask, find_roles
from tests.support.world import World


def test_somebody_who_has_not_consented_has_no_id():
    with pytest.raises(LookupError):
        _ = Actor(telegram_address(users.STRANGER)).id


async def test_each_person_has_only_their_own_roles(world: World):
    await add_every_role(world)
    for name, role in (
        ("staff", Role.ORGANISER),
        ("main", Role.REPRESENTATIVE),
        ("observer", Role.OBSERVER),
        ("guest", Role.GUEST),
        ("former", Role.PERSON),
    ):
        assert await ask(world, name, lambda request: request.actor.roles) == {Role.PERSON, role}


async def test_an_unknown_person_is_an_outsider_and_applying_does_not_change_that(world: World):
    await add_every_role(world)
    await submit_application(world, users.participant(4), person=ACCOUNTS["outsider"])
    outsiders = await find_roles(world, lambda r: is_outsider(r.store, r.actor.address))
    assert outsiders == {"outsider", "former"}
    assert await world.app.database.read(lambda store: is_outsider(store, telegram_address(999)))
