"""An organisation that is accepted after a meeting was called; a person who acts for two."""

from __future__ import annotations

from tests.support import users
from tests.support.steps import ballots
from tests.support.steps.meeting_ballots import hold, prepare, put
from tests.support.steps.meetings import (
    CERAMICS,
    MAKER,
    OBSERVER,
    PEOPLE,
    TITLE,
    call,
    card,
    gather,
)
from tests.support.steps.people import accepted
from tests.support.world import World

LATE = 2005
ONE, TWO = "ООО «Обь-Имплант»", "ООО «Приобская биокерамика»"


async def test_the_welcome_ends_with_what_was_called_before(world: World) -> None:
    await gather(world)
    await call(world)
    await ballots.prepare(world, opens="4 марта 9:00")
    await world.presses(users.ORGANISER, "Назначить открытие")
    world.telegram.add_person("Поздний", person_id=LATE)
    await accepted(world, users.participant(5), person=LATE)
    welcome, vote = (message["text"] for message in world.messages(LATE)[-2:])
    assert "Добро пожаловать" in welcome
    assert f"ответить, придёте ли: {TITLE}" in welcome
    assert "получает право голоса" in vote
    assert "голосование «Соглашение об участии» откроется 4 марта 2026 г." in vote
    assert TITLE in await world.presses(LATE, "Ответить на приглашение")


async def test_who_acts_for_two_is_led_from_one_to_the_other(world: World) -> None:
    await gather(world)
    person = PEOPLE[MAKER]
    await ballots.seat(world, CERAMICS, person)
    await call(world)
    await world.presses(person, f"От имени: {ONE}")
    card = await world.presses(person, "Буду очно")
    assert f"{TWO}: ответа пока нет" in card
    await world.presses(person, f"От имени: {TWO}", "Не смогу")

    await ballots.call(world)
    await world.presses(person, f"Голосовать: {ONE}", "За")
    receipt = await world.presses(person, "Подтвердить голос")
    assert f"{TWO}: голоса ещё нет" in receipt
    await world.presses(person, f"Голосовать: {TWO}", "Против")
    assert f"Голос принят: {TWO}" in await world.presses(person, "Подтвердить голос")
    assert "Голосовать: " not in str(world.labels(person))


async def test_whoever_registers_an_observer_last_can_still_vote_for_the_other(
    world: World,
) -> None:
    await gather(world)
    person = PEOPLE[MAKER]
    await ballots.seat(world, OBSERVER, person)
    await call(world)
    await prepare(world)
    await hold(world)
    await world.presses(person, "Обь-Имплант", "Я на месте")
    await put(world)
    await card(world, person)
    await world.presses(person, "Я на месте")
    assert {"За", "Против", "Воздержаться"} <= set(world.labels(person))
