"""Two people say that an organisation is theirs; an excluded one comes back: organisers decide."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import describe_organisation, enter, introduce_oneself
from tests.scenarios.people.test_exclusions import _propose
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import accepted, apply, seat_organisers
from tests.support.world import World

MAKER = users.participant(2)
IMPOSTOR, DIRECTOR = users.APPLICANT, users.COLLEAGUE
BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """The world in which an impostor was accepted for an organisation."""
    await seat_organisers(world)
    await accepted(world, MAKER, person=IMPOSTOR)
    return world


async def _claim(world: World) -> None:
    """Let the director apply for an organisation that somebody else represents."""
    await enter(world, DIRECTOR)
    await world.presses(DIRECTOR, "Подать заявку")
    await world.says(DIRECTOR, MAKER.inn)
    await world.presses(DIRECTOR, "Представитель нам неизвестен")
    await world.says(DIRECTOR, MAKER.ogrn, MAKER.kpp, "ООО «Обь-Имплант М»", MAKER.address)
    await world.presses(DIRECTOR, "Ядро")
    await world.says(DIRECTOR, MAKER.specialisation)
    who, today = users.participant(3), world.clock.now().date()
    await introduce_oneself(world, who, person=DIRECTOR, today=today)
    await world.presses(DIRECTOR, "Отправить")


async def _acting(world: World) -> list[tuple[object, ...]]:
    return await world.rows(
        "SELECT CAST(i.address AS BIGINT), r.is_voting FROM representatives r"
        " JOIN identities i ON i.person_id = r.person_id WHERE r.ended_at IS NULL ORDER BY r.id"
    )


async def test_the_real_director_takes_the_place_of_an_impostor(cluster: World) -> None:
    await _claim(cluster)
    card = cluster.screen(BOSS)
    assert "Организация с этим ИНН уже известна: ООО «Обь-Имплант», подтверждена" in card
    assert "Борис Заречный, " in card
    assert "Заявка № 2" not in str(cluster.messages(IMPOSTOR))

    waits = await cluster.presses(BOSS, "Принять")
    assert "согласится ещё один организатор" in waits
    assert await _acting(cluster) == [(IMPOSTOR, 1)]
    again = await cluster.restart()
    await again.presses(SECOND, "Принять")
    assert await _acting(again) == [(DIRECTOR, 1)]
    assert "теперь организацию представляет Вера Полевая" in again.screen(IMPOSTOR)
    assert "с правом голоса" in await again.presses(DIRECTOR, "Моя организация")
    assert "ООО «Обь-Имплант М»" in again.screen(DIRECTOR)
    await again.app.close()


async def test_an_organiser_who_is_the_impostor_does_not_decide_who_takes_their_place(
    world: World,
) -> None:
    await seat_organisers(world)
    await apply(world, MAKER, person=BOSS)
    await world.presses(SECOND, "Принять")
    await _claim(world)
    assert "уже известна" not in world.screen(BOSS)
    await world.says(BOSS, "/applications")
    await world.presses(BOSS, "№ 2 ·")
    assert "Принять" not in world.labels(BOSS)


async def test_two_who_claim_one_new_organisation_both_apply_and_organisers_see_both(
    world: World,
) -> None:
    await seat_organisers(world)
    await apply(world, MAKER, person=IMPOSTOR)
    await apply(world, MAKER, person=DIRECTOR)
    assert "с этим ИНН ждёт ещё заявка № 1: Борис Заречный" in world.screen(BOSS)
    await world.says(BOSS, "/applications")
    first = await world.presses(BOSS, "№ 1 ·")
    assert "с этим ИНН ждёт ещё заявка № 2" in first


async def test_an_excluded_organisation_comes_back_with_another_representative(
    cluster: World,
) -> None:
    await _propose(cluster)
    await cluster.presses(SECOND, "Подтвердить исключение")
    await enter(cluster, DIRECTOR)
    await cluster.presses(DIRECTOR, "Подать заявку")
    await describe_organisation(cluster, MAKER, person=DIRECTOR)
    today = cluster.clock.now().date()
    await introduce_oneself(cluster, users.participant(3), person=DIRECTOR, today=today)
    await cluster.presses(DIRECTOR, "Отправить")
    assert "уже известна: ООО «Обь-Имплант», исключена" in cluster.screen(BOSS)

    await cluster.presses(BOSS, "Принять")
    await cluster.presses(SECOND, "Принять")
    assert await cluster.rows("SELECT status, votes FROM organisations") == [("confirmed", 1)]
    assert await _acting(cluster) == [(DIRECTOR, 1)]


async def test_a_stranger_learns_nothing_about_whose_an_inn_is(cluster: World) -> None:
    await enter(cluster, users.STRANGER)
    await cluster.presses(users.STRANGER, "Подать заявку")
    known = await cluster.says(users.STRANGER, MAKER.inn)
    assert "уже в кластере" in known
    assert "Обь-Имплант" not in known
