"""The list of participants, and what others see of one."""

from __future__ import annotations

import pytest

from tests import cast
from tests.acts import accepted, apply, seat_organisers
from tests.copies import played_once
from tests.stories.balloting import seat
from tests.world import World

MAKER = 2


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The world with one accepted organisation, represented by the applicant."""
    await seat_organisers(world)
    await accepted(world, cast.participant(MAKER))
    return world


async def test_representatives_see_one_another_without_phones(cluster: World) -> None:
    cluster.telegram.add_person("Чужой", person_id=777)
    await accepted(cluster, cast.participant(4), person=777)
    card = await cluster.says(777, "/participants", "ООО «Обь-Имплант»")
    assert "Эндопротезы" in card
    assert "000-00-02" not in card
    assert "Предложить исключить" not in cluster.labels(777)


async def test_the_list_has_pages(cluster: World) -> None:
    for number in range(3, 13):
        await seat(cluster, number, 500 + number)
    await cluster.says(cast.APPLICANT, "/participants")
    assert cluster.labels(cast.APPLICANT)[:9] == [*"12345678", "Следующие"]
    second = await cluster.presses(cast.APPLICANT, "Следующие")
    assert cluster.labels(cast.APPLICANT)[:4] == ["9", "10", "11", "Предыдущие"]
    card = await cluster.presses(cast.APPLICANT, "10")
    assert card.splitlines()[0] in second
    assert await cluster.presses(cast.APPLICANT, "К списку") == second


async def test_an_organiser_may_accept_an_organisation_as_an_observer(world: World) -> None:
    await seat_organisers(world)
    await apply(world, cast.participant(23))
    assert "Принять наблюдателем" in world.labels(cast.ORGANISER)
    card = await world.presses(cast.ORGANISER, "Принять наблюдателем")
    assert "Итог: принята наблюдателем" in card
    assert "как наблюдатель, без голоса" in world.screen(cast.APPLICANT)

    assert "вы предложили право голоса" in await world.presses(cast.ORGANISER, "Дать право голоса")


async def test_whoever_accepts_by_mistake_finds_the_way_on_under_the_card(world: World) -> None:
    await seat_organisers(world)
    await apply(world, cast.participant(MAKER))
    assert "Право голоса ждёт подтверждения" in await world.presses(cast.ORGANISER, "Принять")
    assert "Предложить исключить" in world.labels(cast.ORGANISER)
    await world.presses(cast.ORGANISER, "Оставить наблюдателем")
    assert await world.rows("SELECT votes FROM organisations") == [(0,)]
    assert "больше не ждёт" in await world.presses(cast.SECOND_ORGANISER, "Дать право")


async def test_only_a_second_organiser_is_offered_to_confirm_a_vote(world: World) -> None:
    await seat_organisers(world)
    await apply(world, cast.participant(MAKER))
    await world.presses(cast.ORGANISER, "Принять")
    name = cast.participant(MAKER).short_name
    for organiser, is_second in ((cast.ORGANISER, False), (cast.SECOND_ORGANISER, True)):
        card = await world.says(organiser, "/participants", name)
        assert ("Подтвердить право голоса" in world.labels(organiser)) == is_second
        assert ("Подтвердить может: " in card) != is_second
