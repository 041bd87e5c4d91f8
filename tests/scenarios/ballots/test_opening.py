"""Calling a ballot: prepared, looked at once more, opened at its time, or not at all."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.ballots import FIRST, call, prepare, seat_voters
from tests.support.world import World

TWO, THREE, FOUR = FIRST + 2, FIRST + 3, FIRST + 4


@pytest.fixture
async def cluster(world: World) -> World:
    """Three voting organisations."""
    await seat_voters(world, 2, 3, 4)
    return world


async def test_a_ballot_opens_at_its_time_and_its_roll_is_drawn_then(cluster: World) -> None:
    await prepare(cluster, opens="4 марта 9:00")
    said = await cluster.presses(users.ORGANISER, "Назначить открытие")
    assert "откроется 4 марта 2026 г., среда, 09:00 (НСК)" in said
    assert "Открыто голосование" not in cluster.screen(TWO)
    await cluster.says(TWO, "/ballots")
    ahead = await cluster.presses(TWO, "Скоро: ")
    assert "Откроется 4 марта 2026 г., среда, 09:00 (НСК)" in ahead
    assert "За" not in cluster.labels(TWO)
    cluster.clock.tick(days=2)
    await cluster.settle()
    assert "Открыто голосование № 1" in cluster.screen(TWO)


async def test_an_opening_is_called_off_and_a_prepared_ballot_discarded(cluster: World) -> None:
    await prepare(cluster, opens="4 марта 9:00")
    await cluster.presses(users.ORGANISER, "Назначить открытие", "Карточка голосования")
    off = await cluster.presses(users.ORGANISER, "Отменить открытие")
    assert "отменено" in off
    cluster.clock.tick(days=1, hours=1)
    await cluster.settle()
    assert "Открыто голосование" not in cluster.screen(TWO)
    await cluster.presses(users.ORGANISER, "Карточка голосования", "Удалить")
    assert "удалено" in await cluster.presses(users.ORGANISER, "Да, удалить")
    assert "Готовится" not in str(cluster.labels(users.ORGANISER))
    assert "Голосований пока нет" in await cluster.says(TWO, "/ballots")


async def test_a_prepared_ballot_is_changed_and_its_old_buttons_open_nothing(
    cluster: World,
) -> None:
    await prepare(cluster)
    old = cluster.messages(users.ORGANISER)[-1]["buttons"][0][0]["data"]
    assert "Проверьте ответы" in await cluster.presses(users.ORGANISER, "Изменить")
    await cluster.presses(users.ORGANISER, "Вопрос")
    shown = await cluster.says(users.ORGANISER, "Согласовать второй проект")
    assert "Согласовать второй проект" in shown
    cluster.telegram.press(
        users.ORGANISER, cluster.messages(users.ORGANISER)[-1]["message_id"], old
    )
    await cluster.settle()
    assert "его удалили" in cluster.alert(users.ORGANISER)
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, "Готовится: ", "Открыть сейчас")
    assert "Открыто голосование № 1" in cluster.screen(TWO)


async def test_a_ballot_has_no_number_before_it_opens(cluster: World) -> None:
    await prepare(cluster)
    await prepare(cluster)
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    listed = await cluster.says(users.ORGANISER, "/ballots")
    assert "\nГотовится: " in listed
    assert "\n1. " in listed
    assert "2. " not in listed


async def test_a_ballot_whose_closing_passed_before_it_could_open_goes_back(
    cluster: World,
) -> None:
    await prepare(cluster, opens="4 марта 9:00", closes="4 марта 12:00")
    await cluster.presses(users.ORGANISER, "Назначить открытие")
    cluster.clock.tick(days=5)
    await cluster.settle()
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "не открылось" in cluster.screen(organiser)
        assert "должно закрыться позже, чем откроется" in cluster.screen(organiser)
    assert "Открыто" not in cluster.screen(TWO)
    await cluster.presses(users.ORGANISER, "Карточка голосования", "Изменить")
    asked = await cluster.presses(users.ORGANISER, "Готово")
    assert "Когда открыть?" in asked


async def test_a_double_press_opens_one_ballot(cluster: World) -> None:
    await prepare(cluster)
    newest = cluster.messages(users.ORGANISER)[-1]["message_id"]
    for _ in range(2):
        cluster.telegram.press_label(users.ORGANISER, newest, "Открыть сейчас")
    await cluster.settle()
    opened = [m for m in cluster.messages(TWO) if "Открыто голосование" in m["text"]]
    assert len(opened) == 1
    assert "уже назначено или открыто" in cluster.alert(users.ORGANISER)


async def test_nobody_but_an_organiser_calls_and_closes(cluster: World) -> None:
    await call(cluster, closes="Закроет организатор")
    await enter(cluster, users.STRANGER)
    assert "недоступна" in await cluster.says(users.STRANGER, "/ballots")
    for person in (users.STRANGER, TWO):
        newest = cluster.messages(person)[-1]["message_id"]
        for press in ("kn", "kp:1", "ko:1", "ku:1", "kq:1", "kd:1", "kc:1", "kx:1"):
            cluster.telegram.press(person, newest, press)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
            cluster.clock.tick(seconds=10)
    assert await cluster.rows("SELECT closed_at FROM ballots") == [(None,)]
