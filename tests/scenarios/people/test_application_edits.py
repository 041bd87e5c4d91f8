"""Somebody sees a mistake in an application that is sent: nothing has to be typed again."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.announcements import rewords
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World

ME, MAKER = users.APPLICANT, users.participant(2)
RIGHT = "director@example.org"


@pytest.fixture
@played_once
async def sent(world: World) -> World:
    """The world with an application that waits for a decision."""
    await seat_organisers(world)
    await apply(world, MAKER)
    return world


async def test_an_application_is_withdrawn_and_corrected_with_all_its_answers(sent: World) -> None:
    review = await sent.presses(ME, "Карточка заявки", "Отозвать и исправить")
    assert "Заявка № 1 отозвана, ответы сохранены" in review
    assert MAKER.email in review
    assert MAKER.full_name in review
    await sent.presses(ME, "Исправить", "Почта")
    assert RIGHT in await sent.says(ME, RIGHT)
    await sent.presses(ME, "Отправить")
    assert RIGHT in sent.screen(users.ORGANISER)


async def test_a_message_changed_after_sending_leads_to_the_correction(sent: World) -> None:
    said = await rewords(sent, MAKER.email, RIGHT, person=ME)
    assert "Правка не учтена" in said
    assert MAKER.email in await sent.presses(ME, "Отозвать и исправить")


async def test_whoever_has_withdrawn_finds_the_answers_where_applications_begin(
    sent: World,
) -> None:
    await sent.presses(ME, "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    await sent.says(ME, "/menu")
    await sent.presses(ME, "Подать заявку")
    assert {"Исправить", "Новая заявка"} <= set(sent.labels(ME))
    assert MAKER.email in await sent.presses(ME, "Исправить")


async def test_an_application_that_cannot_be_sent_again_today_is_not_withdrawn(
    sent: World,
) -> None:
    for _ in range(2):
        await sent.presses(ME, "Карточка заявки", "Отозвать и исправить", "Отправить")
    await sent.presses(ME, "Карточка заявки", "Отозвать и исправить")
    assert "Эта остаётся на проверке" in sent.alert(ME)
    assert "Итог" not in await sent.presses(users.ORGANISER, "Принять", "Карточка участника")
