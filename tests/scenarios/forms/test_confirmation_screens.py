"""What cannot be undone is read back first: what will happen, and to whom."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps import meetings
from tests.support.steps.application_form import kept
from tests.support.steps.meetings import CERAMICS, MAKER, PEOPLE, TITLE
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World

BOSS, ANNA, VERA = users.ORGANISER, PEOPLE[MAKER], PEOPLE[CERAMICS]


@pytest.fixture
@played_once
async def called(world: World) -> World:
    """A cluster with a meeting ahead."""
    await meetings.gather(world)
    await meetings.call(world)
    await meetings.run(world)
    return world


async def test_one_careless_word_cancels_no_meeting(called: World) -> None:
    await called.presses(BOSS, "Отменить собрание")
    review = await called.says(BOSS, "нет")
    assert f"Отменить собрание «{TITLE}»?" in review
    assert "сразу узнают: 3 человека из 3 организаций" in review
    assert "Причина: нет" in review
    assert called.labels(BOSS) == ["Отменить собрание", "Назад"]
    assert "отменено" not in kept(called, ANNA)
    assert "Вести собрание" not in await called.presses(BOSS, "Назад")
    assert await called.rows("SELECT status FROM meetings") == [("announced",)]
    assert "Что сделать с этим текстом?" in await called.says(BOSS, "да")


async def test_the_reason_is_written_again_before_everybody_reads_it(called: World) -> None:
    await called.presses(BOSS, "Отменить собрание")
    await called.says(BOSS, "Зал знаят")
    assert "Причина: Зал занят" in await called.says(BOSS, "Зал занят")
    again = await called.restart()
    try:
        assert "Собрание отменено" in await again.presses(BOSS, "Отменить собрание")
        assert "Причина: Зал занят" in again.screen(VERA)
        assert "знаят" not in kept(again, VERA)
    finally:
        await again.app.close()


async def test_an_application_is_refused_by_a_press_that_names_it(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(BOSS, "Отклонить")
    review = await world.says(BOSS, "не подходит")
    assert "Отклонить заявку № 1, ООО «Обь-Имплант»?" in review
    assert "не подходит" not in kept(world)
    await world.presses(BOSS, "Отклонить заявку")
    assert "не подходит" in world.screen(users.APPLICANT)


async def test_a_ballot_is_read_once_and_opens_with_the_words_that_it_is_open(
    called: World,
) -> None:
    await called.says(BOSS, "/ballots")
    await called.presses(BOSS, "Новое голосование")
    await called.says(BOSS, "Предложение", "Соглашение", "Принять соглашение", "Большинство")
    prepared = await called.says(BOSS, "Сразу", "6 марта 18:00")
    assert "Проверьте и откройте голосование" in prepared
    assert "Голосование открыто" in await called.presses(BOSS, "Открыть сейчас")
