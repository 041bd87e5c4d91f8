"""Acknowledging announcements: the button, the counts and the reminders."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.samples.files import ZIP
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    SUPPLIER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import download_personal_data
from tests.support.world import World

ACKNOWLEDGED_LABEL = "✓ Ознакомлен: 2 марта 2026 г., 10:00"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def send_with_acknowledgement(world: World) -> World:
    await prepare_announcement(world)
    await world.presses(ORGANISER, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    return world


def announcement_message(world: World, person: int) -> dict[str, object]:
    return next(m for m in world.messages(person)[::-1] if ANNOUNCEMENT_TEXT in m["text"])


def _send_callback(world: World, person: int, data: str) -> None:
    world.telegram.press(person, world.messages(person)[-1]["message_id"], data)


async def test_acknowledge_button_appears_only_when_enabled(cluster: World) -> None:
    card = await prepare_announcement(cluster)
    assert "Ознакомились" not in card
    await cluster.presses(ORGANISER, "Кнопка «Ознакомлен»: нет", "Кнопка «Ознакомлен»: есть")
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert "Ознакомлен" not in cluster.labels(ANNA)
    _send_callback(cluster, ANNA, "wk:1")
    await cluster.settle()
    assert "устарела" in cluster.alert(ANNA)


async def test_acknowledgement_is_recorded_and_button_shows_its_time(cluster: World) -> None:
    await send_with_acknowledgement(cluster)
    before = announcement_message(cluster, ANNA)["text"]
    assert "Ознакомились организаций: 0 из 2" in cluster.screen(ORGANISER)
    await cluster.presses(ANNA, "Ознакомлен")
    assert cluster.alert(ANNA).startswith("Отмечено: вы прочитали объявление № 1 «")
    assert announcement_message(cluster, ANNA)["text"] == before
    assert ACKNOWLEDGED_LABEL in str(announcement_message(cluster, ANNA)["buttons"])
    cluster.clock.tick(hours=1)
    await cluster.settle()
    card = cluster.messages(ORGANISER)[-2]["text"]
    assert "Ознакомились организаций: 1 из 2" in card
    await cluster.presses(ANNA, "Ознакомлен")
    assert "уже отметили" in cluster.alert(ANNA)
    assert ACKNOWLEDGED_LABEL in str(announcement_message(cluster, ANNA)["buttons"])


async def test_acknowledging_a_document_edits_its_button_in_place(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    cluster.telegram.send_file(
        ORGANISER, "a.docx", ZIP, mime="application/zip", caption=ANNOUNCEMENT_TEXT
    )
    await cluster.settle()
    await cluster.presses(ORGANISER, "Дальше: кому", "Все участники", "Кнопка «Ознакомлен»: нет")
    await cluster.presses(ORGANISER, "Отправить сейчас")
    message_count = len(cluster.messages(ANNA))
    await cluster.presses(ANNA, "Ознакомлен")
    assert len(cluster.messages(ANNA)) == message_count
    assert ACKNOWLEDGED_LABEL in str(announcement_message(cluster, ANNA)["buttons"])


async def test_live_card_counts_acknowledging_organisations(cluster: World) -> None:
    await send_with_acknowledgement(cluster)
    await cluster.presses(ANNA, "Ознакомлен")
    cluster.clock.tick(seconds=3)
    await cluster.settle()
    assert "Ознакомились организаций: 1 из 2" in cluster.screen(ORGANISER)


async def test_non_recipients_cannot_acknowledge_and_members_cannot_remind(cluster: World) -> None:
    await cluster.says(users.STRANGER, "/start")
    await send_with_acknowledgement(cluster)
    for person in (users.STRANGER, ORGANISER, SECOND_ORGANISER):
        _send_callback(cluster, person, "wk:1")
        await cluster.settle()
        assert "устарела" in cluster.alert(person)
        _send_callback(cluster, person, "wo:1")
        await cluster.settle()
        assert ANNOUNCEMENT_TEXT not in cluster.screen(person)
    for data in ("nu:1", "wa:1:1"):
        _send_callback(cluster, ANNA, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(ANNA)
    assert await cluster.rows("SELECT * FROM acknowledgements") == []


async def test_non_responders_are_listed_and_reminded_at_most_hourly(cluster: World) -> None:
    await send_with_acknowledgement(cluster)
    await cluster.presses(ANNA, "Ознакомлен")
    listing = await cluster.presses(ORGANISER, "Кто не ознакомился")
    assert users.participant(SUPPLIER).short_name in listing
    assert users.participant(2).short_name not in listing
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(SECOND_ORGANISER, "Объявления", "№ 1", "Кто не ознакомился")
    assert "Его получит 1 человек" in await cluster.presses(ORGANISER, "Напомнить")
    await cluster.presses(SECOND_ORGANISER, "Напомнить")
    assert "Напоминание уже отправили: 2 марта 2026 г." in cluster.alert(SECOND_ORGANISER)
    reminder_text = "просят подтвердить, что вы ознакомились с объявлением № 1"
    assert reminder_text in cluster.screen(BORIS)
    assert reminder_text not in str(cluster.messages(ANNA))
    await cluster.presses(BORIS, "Показать объявление")
    assert ANNOUNCEMENT_TEXT in cluster.screen(BORIS)
    cluster.clock.tick(hours=1)
    await cluster.presses(ORGANISER, "Напомнить")
    assert sum(reminder_text in m["text"] for m in cluster.messages(BORIS)) == 2
    await cluster.presses(BORIS, "Ознакомлен")
    cluster.clock.tick(hours=1)
    await cluster.presses(ORGANISER, "Напомнить")
    assert "Напоминать некому" in cluster.alert(ORGANISER)


async def test_announcement_is_a_task_until_acknowledged(cluster: World) -> None:
    await send_with_acknowledgement(cluster)
    assert "Подтвердите, что прочитали объявление № 1" in await cluster.says(ANNA, "/desk")
    await cluster.presses(ANNA, "Показать объявление")
    await cluster.says(ANNA, "/desk")
    await cluster.presses(ANNA, "Ознакомлен")
    assert "Подтвердите, что прочитали" not in cluster.screen(ANNA)


async def test_acknowledging_works_in_english_after_restart(cluster: World) -> None:
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, "English")
    await send_with_acknowledgement(cluster)
    restarted = await cluster.restart()
    await restarted.presses(ANNA, "Acknowledged")
    assert "you have read announcement No. 1" in restarted.alert(ANNA)
    assert "✓ Acknowledged: 2 March 2026, 10:00" in str(
        announcement_message(restarted, ANNA)["buttons"]
    )
    assert (
        "Announcements you acknowledged\nNo. 1, Monday 2 March 2026"
        in await download_personal_data(restarted, ANNA)
    )
    await restarted.app.close()


async def test_acknowledgement_cancels_retry_of_uncertain_delivery(cluster: World) -> None:
    await prepare_announcement(cluster)
    cluster.telegram.faults.add(Fault("lost", method="sendmessage", chat_id=BORIS))
    await cluster.presses(ORGANISER, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    assert ANNOUNCEMENT_TEXT in announcement_message(cluster, BORIS)["text"]
    await cluster.presses(BORIS, "Ознакомлен")
    cluster.clock.tick(minutes=10)
    await cluster.settle()
    assert "Повтор" not in str(cluster.messages(BORIS))
    assert "Доставлено: 2 из 2" in cluster.screen(ORGANISER)


async def test_reminder_is_not_offered_before_delivery(cluster: World) -> None:
    await prepare_announcement(cluster)
    for person in (ANNA, BORIS):
        fault = Fault("429", method="sendmessage", chat_id=person, retry_after=60)
        cluster.telegram.faults.add(fault)
    await cluster.presses(ORGANISER, "Кнопка «Ознакомлен»: нет", "Отправить сейчас")
    await cluster.presses(ORGANISER, "Кто не ознакомился")
    assert "Напомнить" not in str(cluster.labels(ORGANISER))
    await cluster.presses(ORGANISER, "К объявлению")
    cluster.clock.tick(minutes=2)
    await cluster.settle()
    await cluster.presses(ORGANISER, "Кто не ознакомился", "Напомнить")
    assert "Его получат 2 человека" in cluster.screen(ORGANISER)


@pytest.mark.parametrize("is_deleted", [False, True])
async def test_correction_preserves_acknowledgement(cluster: World, is_deleted: bool) -> None:
    await send_with_acknowledgement(cluster)
    await cluster.presses(ANNA, "Ознакомлен")
    if is_deleted:  # the correction then arrives as a new message
        message = cluster.telegram.find_message(
            ANNA, int(str(announcement_message(cluster, ANNA)["message_id"]))
        )
        assert message
        message.deleted = True
    cluster.clock.tick(minutes=5)
    await cluster.presses(ORGANISER, "Исправить текст")
    await cluster.says(ORGANISER, f"{ANNOUNCEMENT_TEXT} И субботу.")
    await cluster.presses(ORGANISER, "Исправить у всех", "Да, исправить")
    cluster.clock.tick(seconds=5)
    await cluster.settle()
    assert "И субботу" in str(announcement_message(cluster, ANNA)["text"])
    assert ACKNOWLEDGED_LABEL in str(announcement_message(cluster, ANNA)["buttons"])
    assert ACKNOWLEDGED_LABEL not in str(announcement_message(cluster, BORIS)["buttons"])


async def test_withdrawal_refuses_acknowledgements_and_cancels_reminders(
    cluster: World,
) -> None:
    await send_with_acknowledgement(cluster)
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    await cluster.presses(ORGANISER, "Кто не ознакомился", "Напомнить")
    await cluster.presses(ORGANISER, "К объявлению", "Отозвать", "Да, отозвать")
    cluster.clock.tick(hours=1)
    await cluster.settle()
    assert "просят подтвердить" not in str(cluster.messages(BORIS))
    _send_callback(cluster, BORIS, "wk:1")
    await cluster.settle()
    assert "отозвано" in cluster.alert(BORIS)
    assert "отозвано организатором" in cluster.screen(BORIS)


async def test_withdrawal_deletes_copies_resent_on_request(cluster: World) -> None:
    await send_with_acknowledgement(cluster)
    await cluster.presses(ORGANISER, "Кто не ознакомился", "Напомнить")
    await cluster.presses(ANNA, "Показать объявление")
    assert sum(ANNOUNCEMENT_TEXT in m["text"] for m in cluster.messages(ANNA)) == 2
    assert "Показать объявление" in str(cluster.messages(ANNA)[-2]["buttons"])
    fault = Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60)
    cluster.telegram.faults.add(fault)
    await cluster.presses(BORIS, "Показать объявление")
    await cluster.presses(ORGANISER, "К объявлению", "Отозвать", "Да, отозвать")
    for _ in range(3):
        await advance_time(cluster, minutes=1)
    for person in (ANNA, BORIS):
        assert ANNOUNCEMENT_TEXT not in str(cluster.messages(person))
        assert "отозвано организатором" in cluster.screen(person)
