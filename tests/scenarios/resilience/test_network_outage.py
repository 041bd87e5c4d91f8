"""The network is gone for hours: what people read when it is back is true then."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps import ballots, meetings
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE
from tests.support.world import World

BOSS, ANNA, VERA = users.ORGANISER, PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
@played_once
async def afternoon(world: World) -> World:
    """Two o'clock on 4 March, and no way to Telegram.

    One ballot is open from now until three, another until half past five; a meeting is at four.
    """
    await meetings.gather(world)
    await meetings.call(world, starts="04.03.2026 16:00", reply_by="04.03.2026 09:00")
    await world.presses(ANNA, "Буду очно")
    await ballots.call(world, closes="4 марта 17:30")
    await ballots.prepare(
        world,
        "Предложение",
        "Устав",
        "Принять устав?",
        opens="4 марта 14:00",
        closes="4 марта 15:00",
    )
    await world.presses(BOSS, "Назначить открытие")
    world.clock.tick(days=2, hours=3, minutes=59)
    await world.settle()
    cut(world)
    return world


def cut(world: World) -> None:
    world.telegram.faults.add(Fault("unreachable", method="sendMessage", times=1_000_000))


async def pass_hours(world: World, hours: int) -> None:
    for _ in range(hours * 4):
        world.clock.tick(minutes=15)
        await world.settle()


async def back(world: World) -> None:
    world.telegram.faults.clear()
    world.clock.tick(minutes=5)
    await world.settle()


def since(world: World, person: int, before: int) -> str:
    return "\n".join(meetings.texts(world, person)[before:])


async def test_at_five_people_read_what_is_true_at_five(afternoon: World) -> None:
    before = {person: len(afternoon.messages(person)) for person in (ANNA, VERA)}
    await pass_hours(afternoon, 3)
    assert len(afternoon.messages(ANNA)) == before[ANNA]
    await back(afternoon)
    read = since(afternoon, ANNA, before[ANNA])
    assert "Напоминаем о собрании" not in read, "it began an hour ago"
    assert "Открыто голосование № 2" not in read, "it closed at three"
    assert "Голосование № 2 «Устав» завершено" in read
    assert "голоса ещё нет" in read
    assert "до 4 марта 2026 г., среда, 17:30" in read
    assert "Голос" in await ballots.vote(afternoon, ANNA, "За")


async def test_a_restart_in_the_middle_changes_nothing_about_it(afternoon: World) -> None:
    before = len(afternoon.messages(VERA))
    await pass_hours(afternoon, 2)
    again = await afternoon.restart()
    await pass_hours(again, 1)
    await back(again)
    read = since(again, VERA, before)
    assert "Напоминаем о собрании" not in read
    assert "Открыто голосование № 2" not in read
    assert "Голосование № 2 «Устав» завершено" in read
    await again.app.close()


async def test_a_reminder_that_waited_a_day_counts_the_days_anew(world: World) -> None:
    await meetings.gather(world)
    await milestone(world, "Каталог", due="06.03.2026")
    before = len(world.messages(ANNA))
    world.clock.tick(hours=23)
    cut(world)
    await pass_hours(world, 26)
    await back(world)
    [read] = meetings.texts(world, ANNA)[before:]
    assert read.startswith("Через 2 дня, 6 марта 2026 г., пятница, срок вехи № 1 «Каталог».")


async def test_a_reminder_of_which_nobody_knows_whether_it_arrived_comes_again(
    world: World,
) -> None:
    await meetings.gather(world)
    await milestone(world, "Каталог", due="03.03.2026")
    before = len(world.messages(ANNA))
    world.clock.tick(days=1)
    world.telegram.faults.add(Fault("lost", method="sendMessage", chat_id=ANNA))
    await world.settle()
    world.clock.tick(seconds=10)
    await world.settle()
    first, again = meetings.texts(world, ANNA)[before:]
    assert first.startswith("Сегодня, 3 марта 2026 г., вторник, срок вехи № 1")
    assert again.startswith("Повтор")
    assert first in again


async def test_what_was_settled_while_a_reminder_waited_is_not_asked_for(world: World) -> None:
    """Telegram takes no new message in one chat for a while; buttons still work there."""
    await meetings.gather(world)
    await milestone(world, "Каталог", due="03.03.2026")
    await ballots.call(world, closes="3 марта 14:00")
    world.clock.tick(hours=24)
    before = len(world.messages(ANNA))
    world.telegram.faults.add(Fault("429", method="sendMessage", chat_id=ANNA, retry_after=600))
    world.clock.tick(hours=1)
    await world.settle()
    assert len(world.messages(ANNA)) == before
    await ballots.vote(world, ANNA, "За")
    world.clock.tick(minutes=15)
    await world.settle()
    read = since(world, ANNA, before)
    assert "голоса ещё нет" not in read
    assert "срок вехи № 1" in read


async def milestone(world: World, title: str, *, due: str) -> None:
    """Let the first organisation be responsible for a milestone."""
    await world.says(BOSS, "/roadmap")
    await world.presses(BOSS, "Новая веха", users.participant(MAKER).short_name)
    await world.says(BOSS, title, "Инициирование", due, "Итог")
    await world.presses(BOSS, "Пропустить", "Пропустить", "Добавить веху")


async def test_twelve_milestones_of_one_day_are_one_message(world: World) -> None:
    await meetings.gather(world)
    for number in range(12):
        await milestone(world, f"Дело {number + 1}", due="03.03.2026")
    before = len(world.messages(ANNA))
    world.clock.tick(days=1)
    await world.settle()
    [read] = meetings.texts(world, ANNA)[before:]
    assert read.startswith("Напоминаем о вехах: 12.")
    assert all(f"Дело {number + 1} " in read for number in range(12))
    await world.presses(ANNA, "Веха № 12", "Отметить выполнение")
    assert "Что сделано" in world.screen(ANNA)


async def test_ballots_that_close_together_are_one_reminder(world: World) -> None:
    await meetings.gather(world)
    for title in ("Устав", "Взносы"):
        await ballots.call(world, "Предложение", title, "Принять?", closes="3 марта 18:00")
    await ballots.vote(world, VERA, "За")
    before = {person: len(world.messages(person)) for person in (ANNA, VERA)}
    world.clock.tick(days=1, hours=5)
    await world.settle()
    [both], [one] = (meetings.texts(world, p)[before[p] :] for p in (ANNA, VERA))
    assert both.startswith("Вашего голоса ждут 2 голосования.")
    assert "голоса ещё нет" in one
    assert "Голосование № 1 «Устав»" in one
    assert "Взносы" in await world.presses(ANNA, "Голосование № 2")
