"""Sending a preview of an announcement to the organiser alone."""

from __future__ import annotations

import pytest

from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    compose_announcement,
    prepare_announcement,
    set_up_audience,
)
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


def preview_notices(world: World, person: int = ORGANISER) -> list[str]:
    return [m["text"] for m in world.messages(person) if "Это была проверка" in m["text"]]


async def test_preview_matches_what_recipients_receive(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Кнопка «Ознакомлен»: нет")
    others = {p: len(cluster.messages(p)) for p in (ANNA, BORIS, SECOND_ORGANISER)}
    await cluster.presses(ORGANISER, "Проверить на себе")
    assert "пришлём объявление только вам" in cluster.alert(ORGANISER)
    *_, preview, notice = cluster.messages(ORGANISER)
    assert "Это была проверка" in notice["text"]
    assert {p: len(cluster.messages(p)) for p in others} == others

    await cluster.presses(ORGANISER, "К объявлению", "Отправить сейчас")
    received = cluster.messages(ANNA)[-1]
    for part in ("text", "entities", "buttons"):
        assert received[part] == preview[part]


async def test_double_press_across_restart_sends_one_preview(cluster: World) -> None:
    await prepare_announcement(cluster)
    card = cluster.find_message_with_button(ORGANISER, "Проверить на себе")
    for _ in range(2):
        cluster.telegram.press_label(ORGANISER, card, "Проверить на себе")
    restarted = await cluster.restart()
    await restarted.settle()
    assert len(preview_notices(restarted)) == 1
    restarted.clock.tick(minutes=1)
    restarted.telegram.press_label(ORGANISER, card, "Проверить на себе")
    await restarted.settle()
    assert len(preview_notices(restarted)) == 2
    assert await restarted.rows("SELECT state, version FROM announcements") == [("composed", 2)]
    await restarted.app.close()


async def test_sent_or_deleted_announcement_cannot_be_previewed(cluster: World) -> None:
    await prepare_announcement(cluster)
    card = cluster.messages(ORGANISER)[-1]["message_id"]
    await cluster.presses(ORGANISER, "Отправить сейчас")
    cluster.telegram.press(ORGANISER, card, "tt:1")
    await cluster.settle()
    assert "уже отправлено" in cluster.alert(ORGANISER)
    cluster.telegram.press(ORGANISER, card, "tt:7")
    await cluster.settle()
    assert "удалили" in cluster.alert(ORGANISER)
    assert preview_notices(cluster) == []


async def test_preview_in_english(cluster: World) -> None:
    await cluster.says(ORGANISER, "/language")
    await cluster.presses(ORGANISER, "English")
    await compose_announcement(cluster)
    await cluster.presses(ORGANISER, "Next: recipients", "All participants", "Send me a test")
    *_, preview, notice = [m["text"] for m in cluster.messages(ORGANISER)]
    assert preview == f"{ANNOUNCEMENT_TEXT}\n\nAnnouncement No. 1"
    assert "That was a test" in notice
