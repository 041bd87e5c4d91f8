"""Correcting a submitted application without retyping the answers."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.announcements import edit_own_message
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

APPLICANT, MAKER = users.APPLICANT, users.participant(2)
CORRECT_EMAIL = "director@example.org"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A cluster with one pending application."""
    await register_organisers(world)
    await submit_application(world, MAKER)
    return world


async def test_withdraw_and_correct_preserves_the_answers(cluster: World) -> None:
    review = await cluster.presses(APPLICANT, "Карточка заявки", "Отозвать и исправить")
    assert "Заявка № 1 отозвана, ответы сохранены" in review
    assert MAKER.email in review
    assert MAKER.full_name in review
    await cluster.presses(APPLICANT, "Исправить", "Почта")
    assert CORRECT_EMAIL in await cluster.says(APPLICANT, CORRECT_EMAIL)
    await cluster.presses(APPLICANT, "Отправить")
    assert CORRECT_EMAIL in cluster.screen(users.ORGANISER)


async def test_editing_a_message_after_submission_offers_correction(cluster: World) -> None:
    reply = await edit_own_message(cluster, MAKER.email, CORRECT_EMAIL, person=APPLICANT)
    assert "Правка не учтена" in reply
    assert MAKER.email in await cluster.presses(APPLICANT, "Отозвать и исправить")


async def test_applying_after_withdrawal_offers_the_previous_answers(
    cluster: World,
) -> None:
    await cluster.presses(APPLICANT, "Карточка заявки", "Отозвать заявку", "Да, отозвать")
    await cluster.says(APPLICANT, "/menu")
    await cluster.presses(APPLICANT, "Подать заявку")
    assert {"Исправить", "Новая заявка"} <= set(cluster.labels(APPLICANT))
    assert MAKER.email in await cluster.presses(APPLICANT, "Исправить")


async def test_withdraw_and_correct_is_refused_at_the_daily_limit(
    cluster: World,
) -> None:
    for _ in range(2):
        await cluster.presses(APPLICANT, "Карточка заявки", "Отозвать и исправить", "Отправить")
    await cluster.presses(APPLICANT, "Карточка заявки", "Отозвать и исправить")
    assert "Эта остаётся на проверке" in cluster.alert(APPLICANT)
    assert "Итог" not in await cluster.presses(users.ORGANISER, "Принять", "Карточка участника")
