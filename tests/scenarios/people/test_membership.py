"""Organisations are suspended, leave by themselves and come back; their history says when."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import call, seat
from tests.support.steps.people import accepted, join, seat_organisers
from tests.support.world import World

MAKER = users.participant(2)
NAME = MAKER.short_name
DIRECTOR, DEPUTY = users.APPLICANT, users.COLLEAGUE
BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER
STATUS = "SELECT status FROM organisations"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """An organisation with a director, who votes, and a deputy."""
    await seat_organisers(world)
    await accepted(world, MAKER, person=DIRECTOR)
    await join(world, MAKER, person=DEPUTY)
    await world.presses(DIRECTOR, "Принять")
    return world


async def _absent(world: World, who: int) -> str:
    await world.says(who, "/participants")
    await world.presses(who, "Кто сейчас не участвует")
    return await world.presses(who, "1")


async def test_a_suspended_organisation_does_nothing_until_an_organiser_ends_it(
    cluster: World,
) -> None:
    await call(cluster)
    await cluster.says(BOSS, "/participants")
    await cluster.presses(BOSS, NAME, "Приостановить участие")
    sure = await cluster.says(BOSS, "Не отвечает на письма")
    assert "Она не сможет голосовать" in sure
    assert await cluster.rows(STATUS) == [("confirmed",)]
    await cluster.presses(BOSS, "Приостановить участие")
    for person in (DIRECTOR, DEPUTY, SECOND):
        assert "участие в кластере приостановлено" in cluster.screen(person)
        assert "Не отвечает на письма" in cluster.screen(person)
    await cluster.presses(DIRECTOR, "За")
    assert "участие приостановлено, поэтому голос не учтён" in cluster.alert(DIRECTOR)

    again = await cluster.restart()
    assert "приостановлена" in await _absent(again, SECOND)
    await again.presses(SECOND, "Возобновить участие")
    assert "снова участвует в кластере" in again.screen(DIRECTOR)
    await again.presses(DIRECTOR, "За")
    assert "Голос принят" in await again.presses(DIRECTOR, "Подтвердить голос")

    await again.says(DIRECTOR, "/organisation")
    history = await again.presses(DIRECTOR, "История")
    happened = (
        "подана заявка",
        "принята в кластер наблюдателем. Решение: Ольга Секретарёва",
        "получила право голоса. Решение: Пётр Кластеров",
        "участие приостановлено. Причина: Не отвечает на письма",
        "участие возобновлено. Решение: Пётр Кластеров",
    )
    places = [history.index(each) for each in happened]
    assert places == sorted(places)
    await again.app.close()


async def test_the_voting_representative_takes_the_organisation_out_and_two_organisers_back(
    cluster: World,
) -> None:
    await cluster.says(DEPUTY, "/organisation")
    assert "Выйти из кластера" not in cluster.labels(DEPUTY)
    await cluster.says(DIRECTOR, "/organisation")
    sure = await cluster.presses(DIRECTOR, "Выйти из кластера")
    assert "перестанет голосовать" in sure
    await cluster.presses(DIRECTOR, "Да, выйти из кластера")
    for person in (DEPUTY, BOSS, SECOND):
        assert f"{NAME} больше не участвует в кластере" in cluster.screen(person)
    assert await cluster.rows(STATUS) == [("withdrawn",)]

    await _absent(cluster, BOSS)
    assert "предложили принять эту организацию снова" in await cluster.presses(
        BOSS, "Предложить принять снова"
    )
    assert await cluster.rows(STATUS) == [("withdrawn",)]
    await cluster.presses(SECOND, "Принять снова")
    assert "снова участвует в кластере" in cluster.screen(DIRECTOR)
    assert await cluster.rows(STATUS) == [("confirmed",)]
    await cluster.says(DIRECTOR, "/organisation")
    assert "принята снова" in await cluster.presses(DIRECTOR, "История")


async def test_one_organiser_alone_takes_nobody_back_and_strangers_decide_nothing(
    cluster: World,
) -> None:
    await cluster.says(DIRECTOR, "/organisation")
    await cluster.presses(DIRECTOR, "Выйти из кластера", "Да, выйти из кластера")
    await _absent(cluster, BOSS)
    await cluster.presses(BOSS, "Предложить принять снова")
    number = (await cluster.rows("SELECT MAX(id) FROM proposals"))[0][0]
    await enter(cluster, users.STRANGER)
    for person, data in (
        (BOSS, f"py:1:{number}"),
        (users.STRANGER, f"py:1:{number}"),
        (users.STRANGER, "xb:1"),
        (users.STRANGER, "xr:1"),
        (DEPUTY, "xl:1"),
        (DIRECTOR, "xl:1"),
    ):
        cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
        await cluster.settle()
        assert cluster.alert(person)
    assert await cluster.rows(STATUS) == [("withdrawn",)]


async def test_an_organiser_does_not_suspend_an_organisation_of_their_own(cluster: World) -> None:
    await seat(cluster, 2, BOSS)
    await cluster.says(BOSS, "/participants")
    await cluster.presses(BOSS, NAME)
    assert "Приостановить участие" not in cluster.labels(BOSS)
    cluster.telegram.press(BOSS, cluster.messages(BOSS)[-1]["message_id"], "xs:1")
    await cluster.settle()
    assert "которую вы представляете" in cluster.alert(BOSS)
