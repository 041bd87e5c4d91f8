"""Irreversible actions show their consequences and require confirmation."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import absentee, meetings
from tests.support.steps.application_form import chat_transcript
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES, TITLE
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

ORGANISER, ANNA, VERA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A meeting to which somebody has replied, and whose card the organiser has opened."""
    await meetings.set_up_members(world)
    await meetings.call_meeting(world)
    await world.presses(ANNA, ru("rsvp-coming"))
    await meetings.open_meeting(world)
    return world


async def test_cancelling_a_meeting_needs_confirmation(cluster: World) -> None:
    await cluster.presses(ORGANISER, ru("meeting-cancel"))
    review = await cluster.says(ORGANISER, "нет")
    assert f"Отменить собрание «{TITLE}» со всеми его голосованиями?" in review
    assert ru("record-will-be-recalled") in review
    assert f"{TITLE}\n\nнет" in review
    assert cluster.labels(ORGANISER) == [ru("form-back"), ru("meeting-cancel-yes")]
    assert "отменено" not in chat_transcript(cluster, ANNA)
    assert TITLE in await cluster.presses(ORGANISER, ru("form-back"))
    assert await cluster.rows("SELECT cancel_reason FROM meetings") == [(None,)]
    assert "никому не ушло" in await cluster.says(ORGANISER, "да")


async def test_cancellation_reason_can_be_retyped_before_confirming(cluster: World) -> None:
    await cluster.presses(ORGANISER, ru("meeting-cancel"))
    await cluster.says(ORGANISER, "Зал знаят")
    assert "Зал занят" in await cluster.says(ORGANISER, "Зал занят")
    restarted = await cluster.restart()
    try:
        assert "Собрание отменено" in await restarted.presses(ORGANISER, ru("meeting-cancel-yes"))
        assert "Зал занят" in restarted.screen(VERA)
        assert "знаят" not in chat_transcript(restarted, VERA)
    finally:
        await restarted.app.close()


async def test_rejecting_an_application_needs_confirmation(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(ORGANISER, ru("application-refuse"))
    review = await world.says(ORGANISER, "не подходит")
    assert review.startswith("Отклонить заявку?")
    assert "ООО «Обь-Имплант» · заявка № 1" in review
    assert "не подходит" not in chat_transcript(world)
    await world.presses(ORGANISER, ru("form-send-application_refusal"))
    assert "не подходит" in world.screen(users.APPLICANT)


async def test_ballot_opens_after_a_single_review(cluster: World) -> None:
    assert absentee.QUESTION in await absentee.compose_vote(cluster)
    assert absentee.QUESTION not in chat_transcript(cluster, ANNA)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    assert absentee.QUESTION in cluster.screen(ANNA)
