"""Irreversible actions show their consequences and require confirmation."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps import meetings
from tests.support.steps.application_form import chat_transcript
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES, TITLE
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

ORGANISER, ANNA, VERA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A scheduled meeting whose management screen the organiser has opened."""
    await meetings.set_up_members(world)
    await meetings.schedule_meeting(world)
    await meetings.open_meeting_controls(world)
    return world


async def test_cancelling_a_meeting_needs_confirmation(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Отменить собрание")
    review = await cluster.says(ORGANISER, "нет")
    assert f"Отменить собрание «{TITLE}»?" in review
    assert "сразу узнают: 3 человека из 3 организаций" in review
    assert "Причина: нет" in review
    assert cluster.labels(ORGANISER) == ["Отменить собрание", "Назад"]
    assert "отменено" not in chat_transcript(cluster, ANNA)
    assert "Вести собрание" not in await cluster.presses(ORGANISER, "Назад")
    assert await cluster.rows("SELECT status FROM meetings") == [("announced",)]
    assert "ничего не изменило" in await cluster.says(ORGANISER, "да")


async def test_cancellation_reason_can_be_retyped_before_confirming(cluster: World) -> None:
    await cluster.presses(ORGANISER, "Отменить собрание")
    await cluster.says(ORGANISER, "Зал знаят")
    assert "Причина: Зал занят" in await cluster.says(ORGANISER, "Зал занят")
    restarted = await cluster.restart()
    try:
        assert "Собрание отменено" in await restarted.presses(ORGANISER, "Отменить собрание")
        assert "Причина: Зал занят" in restarted.screen(VERA)
        assert "знаят" not in chat_transcript(restarted, VERA)
    finally:
        await restarted.app.close()


async def test_rejecting_an_application_needs_confirmation(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(ORGANISER, "Отклонить")
    review = await world.says(ORGANISER, "не подходит")
    assert "Отклонить заявку? Заявка № 1: ООО «Обь-Имплант»" in review
    assert "не подходит" not in chat_transcript(world)
    await world.presses(ORGANISER, "Отклонить заявку")
    assert "не подходит" in world.screen(users.APPLICANT)


async def test_ballot_opens_after_a_single_review(
    cluster: World,
) -> None:
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, "Новое голосование")
    await cluster.says(ORGANISER, "Предложение", "Соглашение", "Принять соглашение", "Большинство")
    review = await cluster.says(ORGANISER, "Сразу", "6 марта 18:00", "Поимённо")
    assert "Проверьте и откройте голосование" in review
    assert "Голосование открыто" in await cluster.presses(ORGANISER, "Открыть сейчас")
