"""An applicant answers an organiser's question about the application."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

APPLICANT, ORGANISER, SECOND_ORGANISER = users.APPLICANT, users.ORGANISER, users.SECOND_ORGANISER
QUESTION, ADDRESS = "Пришлите полный почтовый адрес.", "630000, г. Новосибирск, ул. Примерная, д. 7"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A pending application with an unanswered question from an organiser."""
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(ORGANISER, "Задать вопрос")
    await world.says(ORGANISER, QUESTION)
    assert QUESTION in world.screen(APPLICANT)
    return world


async def test_plain_message_answers_the_question(cluster: World) -> None:
    answer = await cluster.says(APPLICANT, ADDRESS)
    assert "Ваш ответ передан" in answer
    assert "О решении вам придёт сообщение" in answer
    assert f"Ваш ответ: {ADDRESS}" in answer
    for organiser in (ORGANISER, SECOND_ORGANISER):
        assert ADDRESS in cluster.screen(organiser)
    assert "Передать организаторам?" in await cluster.says(APPLICANT, "А когда решите?")


async def test_quoted_reply_answers_the_question(cluster: World) -> None:
    question = next(m for m in cluster.messages(APPLICANT) if QUESTION in m["text"])
    cluster.telegram.say(APPLICANT, ADDRESS, reply_to=question["message_id"])
    await cluster.settle()
    assert f"Ваш ответ: {ADDRESS}" in cluster.screen(APPLICANT)
    assert "Заявитель ответил по заявке № 1" in cluster.screen(ORGANISER)


async def test_overlong_answer_is_requested_again(cluster: World) -> None:
    assert "слишком длинный" in await cluster.says(APPLICANT, "адрес " * 200)
    assert f"Ваш ответ: {ADDRESS}" in await cluster.says(APPLICANT, ADDRESS)


async def test_answer_can_be_extended_until_the_decision(cluster: World) -> None:
    await cluster.says(APPLICANT, "Спасибо!")
    restarted = await cluster.restart()
    restarted.clock.tick(minutes=1)
    assert "Чем дополнить ответ?" in await restarted.presses(APPLICANT, "Дополнить ответ")
    assert f"Спасибо!\n{ADDRESS}" in await restarted.says(APPLICANT, ADDRESS)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        assert ADDRESS in restarted.screen(organiser)
    await restarted.presses(APPLICANT, "Дополнить ответ")
    await restarted.presses(ORGANISER, "Карточка заявки", "Принять")
    late_reply = await restarted.says(APPLICANT, "И ещё индекс")
    assert "Заявка № 1: принята" in late_reply
    assert "Дополнить ответ" not in restarted.labels(APPLICANT)
    await restarted.app.close()


async def test_only_the_applicant_can_answer(cluster: World) -> None:
    assert "Ваш ответ" not in await cluster.says(SECOND_ORGANISER, "Это на Примерной")
    assert await cluster.rows("SELECT reply FROM applications") == [("",)]
