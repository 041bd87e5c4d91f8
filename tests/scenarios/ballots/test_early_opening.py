"""A ballot that one press would open too early: it asks first, and can be taken back."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.ballots import TITLE, call
from tests.support.steps.ballots import prepare as prepare_alone
from tests.support.steps.meeting_ballots import hold, prepare, put
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, gather, run
from tests.support.steps.meetings import call as call_meeting
from tests.support.world import World

ONE, TWO = PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
async def cluster(world: World) -> World:
    """Two voters and an observer."""
    await gather(world)
    return world


async def test_a_ballot_does_not_open_at_an_empty_meeting_without_a_question(
    cluster: World,
) -> None:
    await call_meeting(cluster)
    await prepare(cluster)
    await hold(cluster)
    await run(cluster)
    asked = await cluster.presses(users.ORGANISER, f"Открыть голосование 2: {TITLE}")
    assert "Зарегистрировано 0 из 2, кворума нет" in asked
    assert "Открыто голосование" not in cluster.screen(ONE)
    await cluster.presses(users.ORGANISER, "Всё равно открыть")
    assert "Открыто голосование № 1" in cluster.screen(ONE)


async def test_an_opened_ballot_without_a_vote_is_taken_back_and_opens_again(
    cluster: World,
) -> None:
    await call_meeting(cluster)
    await prepare(cluster)
    await hold(cluster, ONE)
    await put(cluster)
    await run(cluster)
    await cluster.presses(users.ORGANISER, "Закрыть голосование", "Отозвать голосование")
    again = await cluster.restart()
    back = await again.presses(users.ORGANISER, "Да, отозвать")
    assert "снова среди готовящихся" in back
    assert "№ 1 «Соглашение об участии» отозвано организаторами" in again.screen(ONE)
    old = next(m for m in again.messages(ONE) if "Открыто голосование № 1" in m["text"])
    again.telegram.press_label(ONE, old["message_id"], "За")
    await again.settle()
    assert "Сейчас это голосование не идёт" in again.alert(ONE)
    await put(again)
    assert "Открыто голосование № 2" in again.screen(ONE)
    await again.presses(ONE, "За", "Подтвердить голос")
    again.telegram.press(users.ORGANISER, again.messages(users.ORGANISER)[-1]["message_id"], "kz:1")
    await again.settle()
    assert "уже есть голоса" in again.alert(users.ORGANISER)
    await again.app.close()


async def test_what_is_typed_under_a_confirmation_leaves_its_buttons(cluster: World) -> None:
    await call(cluster)
    await cluster.says(users.ORGANISER, "Спасибо")
    await cluster.says(users.ORGANISER, "/ballots")
    cluster.clock.tick(seconds=30)
    await cluster.presses(users.ORGANISER, "(идёт)", "Отозвать голосование")
    cluster.clock.tick(seconds=5)
    assert "Спасибо" not in await cluster.says(users.ORGANISER, "Опечатка")
    await cluster.presses(users.ORGANISER, "Да, отозвать")
    assert "отозвано" in cluster.screen(ONE)


async def test_a_ballot_with_a_time_is_taken_back_too(cluster: World) -> None:
    await call(cluster)
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "(идёт)", "Отозвать голосование", "Да, отозвать")
    assert "отозвано" in cluster.screen(ONE)
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "отозвано" in cluster.screen(ONE), "neither a reminder nor a result follows"


async def test_before_it_opens_the_figures_are_those_of_today(cluster: World) -> None:
    await prepare_alone(cluster, opens="4 марта 9:00")
    await cluster.presses(users.ORGANISER, "Назначить открытие")
    await cluster.says(ONE, "/ballots")
    ahead = await cluster.presses(ONE, "Скоро: ")
    assert "Голосовать смогут 2 организации" in ahead
    rules = await cluster.presses(ONE, "Подробнее")
    assert "не менее половины организаций с правом голоса: 1 из 2" in rules
