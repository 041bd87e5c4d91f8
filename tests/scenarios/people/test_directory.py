"""The list of participants, and what others see of one."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import seat
from tests.support.steps.people import accepted, apply, seat_organisers
from tests.support.world import World

MAKER = 2


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The world with one accepted organisation, represented by the applicant."""
    await seat_organisers(world)
    await accepted(world, users.participant(MAKER))
    return world


async def test_representatives_see_one_another_without_phones(cluster: World) -> None:
    cluster.telegram.add_person("Чужой", person_id=777)
    await accepted(cluster, users.participant(4), person=777)
    card = await cluster.says(777, "/participants", "ООО «Обь-Имплант»")
    assert "Эндопротезы" in card
    assert "000-00-02" not in card
    assert "Предложить исключить" not in cluster.labels(777)


async def test_the_list_has_pages(cluster: World) -> None:
    for number in range(3, 13):
        await seat(cluster, number, 500 + number)
    await cluster.says(users.APPLICANT, "/participants")
    assert cluster.labels(users.APPLICANT)[:9] == [*"12345678", "Следующие"]
    second = await cluster.presses(users.APPLICANT, "Следующие")
    assert cluster.labels(users.APPLICANT)[:4] == ["9", "10", "11", "Предыдущие"]
    card = await cluster.presses(users.APPLICANT, "10")
    assert card.splitlines()[0] in second
    assert await cluster.presses(users.APPLICANT, "К списку") == second


async def test_an_organiser_may_accept_an_organisation_as_an_observer(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(23))
    assert "Принять наблюдателем" in world.labels(users.ORGANISER)
    card = await world.presses(users.ORGANISER, "Принять наблюдателем")
    assert "Итог: принята наблюдателем" in card
    assert "как наблюдатель, без голоса" in world.screen(users.APPLICANT)

    assert "вы предложили право голоса" in await world.presses(users.ORGANISER, "Дать право голоса")


async def test_whoever_accepts_by_mistake_finds_the_way_on_under_the_card(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(MAKER))
    assert "Право голоса ждёт подтверждения" in await world.presses(users.ORGANISER, "Принять")
    assert "Предложить исключить" in world.labels(users.ORGANISER)
    await world.presses(users.ORGANISER, "Оставить наблюдателем")
    assert await world.rows("SELECT votes FROM organisations") == [(0,)]
    assert "больше не ждёт" in await world.presses(users.SECOND_ORGANISER, "Дать право")


async def test_only_a_second_organiser_is_offered_to_confirm_a_vote(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(MAKER))
    await world.presses(users.ORGANISER, "Принять")
    name = users.participant(MAKER).short_name
    for organiser, is_second in ((users.ORGANISER, False), (users.SECOND_ORGANISER, True)):
        card = await world.says(organiser, "/participants", name)
        assert ("Подтвердить право голоса" in world.labels(organiser)) == is_second
        assert ("Подтвердить может: " in card) != is_second
