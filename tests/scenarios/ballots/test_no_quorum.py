"""A ballot that lacks a quorum: organisers learn whom to phone, give it more time, or repeat it."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.ballots import FIRST, QUESTION, TITLE, call, seat_voters, vote
from tests.support.world import World

ONE, TWO, THREE, FOUR = (FIRST + number for number in (2, 3, 4, 5))


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A ballot closes on Friday at 18:00; one of four participants has voted."""
    await seat_voters(world, 2, 3, 4, 5)
    await call(world)
    await vote(world, ONE, "За")
    return world


async def _extend(world: World, who: int = users.ORGANISER) -> str:
    return await world.presses(who, "Продлить голосование", "До 10 марта 2026 г.")


async def test_organisers_learn_whom_to_phone_and_extend_it_once(cluster: World) -> None:
    cluster.clock.tick(days=4, hours=5)  # Friday, 15:00
    await cluster.settle()
    warned = cluster.screen(users.ORGANISER)
    assert "не хватает голосов для кворума: 1" in warned
    assert "ООО «Приобская биокерамика»: Человек 503, +7 383 000-00-01" in warned
    assert "Обь-Имплант" not in warned
    done = await _extend(cluster)
    assert "Голосование продлено" in done
    assert "Голосовать можно до 10 марта 2026 г., вторник, 18:00 (НСК)" in done
    assert "делать ничего не нужно" in cluster.screen(ONE)

    again = await cluster.restart()
    again.clock.tick(days=3)
    await again.settle()
    assert "завершено" not in again.screen(ONE)
    assert "продлено до 10 марта" in str(again.messages(TWO))
    await again.says(TWO, "/ballots")
    await again.presses(TWO, TITLE)
    await vote(again, TWO, "За")
    unchanged = await again.presses(TWO, "Изменить голос", "Подробнее", "Проверить список")
    assert "ничего не изменилось" in unchanged
    newest = again.messages(users.ORGANISER)[-1]["message_id"]
    again.telegram.press(users.ORGANISER, newest, "kt:1:1")
    await again.settle()
    assert "только один раз" in again.alert(users.ORGANISER)
    again.clock.tick(days=2)
    await again.settle()
    assert "решение принято" in again.screen(ONE)
    await again.app.close()


async def test_it_is_held_again_in_two_presses_with_everything_kept(cluster: World) -> None:
    cluster.clock.tick(days=5)
    await cluster.settle()
    assert "кворума нет" in cluster.screen(TWO)
    assert "Провести голосование снова" not in cluster.labels(TWO)
    both = (users.ORGANISER, users.SECOND_ORGANISER)
    for organiser in both:
        shown = await cluster.presses(organiser, "Провести голосование снова")
        assert QUESTION in shown
        assert "11 марта 2026 г., среда, 18:00 (НСК)" in shown
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    await cluster.presses(users.SECOND_ORGANISER, "Открыть сейчас")
    assert "уже назначено или открыто" in cluster.alert(users.SECOND_ORGANISER)
    opened = [m for m in cluster.messages(TWO) if "Открыто голосование № 2" in m["text"]]
    assert len(opened) == 1
    assert f"«{TITLE} (повторное)»" in opened[0]["text"]
    assert await cluster.rows("SELECT COUNT(*) FROM ballots") == [(2,)]


async def test_with_a_quorum_there_is_nothing_to_extend(cluster: World) -> None:
    await vote(cluster, TWO, "Против")
    await enter(cluster, users.STRANGER)
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, TITLE)
    assert "Продлить голосование" not in cluster.labels(users.ORGANISER)
    for person, why in ((users.ORGANISER, "Здесь это не нужно"), (users.STRANGER, "устарела")):
        newest = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press(person, newest, "kt:1:1")
        await cluster.settle()
        assert why in cluster.alert(person)
    cluster.clock.tick(days=4, hours=5)
    await cluster.settle()
    assert "не хватает голосов" not in str(cluster.messages(users.ORGANISER))
