"""An organiser asks about an application, and whatever the applicant types reaches them."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World

NINA, OLGA, SECOND = users.APPLICANT, users.ORGANISER, users.SECOND_ORGANISER
QUESTION, ADDRESS = "Пришлите полный почтовый адрес.", "630000, г. Новосибирск, ул. Примерная, д. 7"


@pytest.fixture
@played_once
async def asked(world: World) -> World:
    """Нина has applied, and Ольга has a question."""
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(OLGA, "Задать вопрос")
    await world.says(OLGA, QUESTION)
    assert QUESTION in world.screen(NINA)
    return world


async def test_what_is_simply_typed_is_the_answer(asked: World) -> None:
    answer = await asked.says(NINA, ADDRESS)
    assert "Ваш ответ передан" in answer
    assert "О решении вам придёт сообщение" in answer
    assert f"Ваш ответ: {ADDRESS}" in answer
    for organiser in (OLGA, SECOND):
        assert ADDRESS in asked.screen(organiser)
    assert "Передать организаторам?" in await asked.says(NINA, "А когда решите?")


async def test_a_quoted_question_is_answered_too(asked: World) -> None:
    question = next(m for m in asked.messages(NINA) if QUESTION in m["text"])
    asked.telegram.say(NINA, ADDRESS, reply_to=question["message_id"])
    await asked.settle()
    assert f"Ваш ответ: {ADDRESS}" in asked.screen(NINA)
    assert "Заявитель ответил по заявке № 1" in asked.screen(OLGA)


async def test_an_answer_that_is_too_long_is_asked_for_again(asked: World) -> None:
    assert "слишком длинный" in await asked.says(NINA, "адрес " * 200)
    assert f"Ваш ответ: {ADDRESS}" in await asked.says(NINA, ADDRESS)


async def test_an_answer_is_added_to_until_the_decision(asked: World) -> None:
    await asked.says(NINA, "Спасибо!")
    again = await asked.restart()
    again.clock.tick(minutes=1)
    assert "Чем дополнить ответ?" in await again.presses(NINA, "Дополнить ответ")
    assert f"Спасибо!\n{ADDRESS}" in await again.says(NINA, ADDRESS)
    for organiser in (OLGA, SECOND):
        assert ADDRESS in again.screen(organiser)
    await again.presses(NINA, "Дополнить ответ")
    await again.presses(OLGA, "Карточка заявки", "Принять")
    late = await again.says(NINA, "И ещё индекс")
    assert "Заявка № 1: принята" in late
    assert "Дополнить ответ" not in again.labels(NINA)
    await again.app.close()


async def test_nobody_else_answers_for_the_applicant(asked: World) -> None:
    assert "Ваш ответ" not in await asked.says(SECOND, "Это на Примерной")
    assert await asked.rows("SELECT reply FROM applications") == [("",)]
