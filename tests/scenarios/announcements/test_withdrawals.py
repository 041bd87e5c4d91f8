"""Withdrawing an announcement: cancelling delivery, deleting copies, notifying recipients."""

from __future__ import annotations

import asyncio

import pytest

from bot.core.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.sandbox.telegram.faults import Fault
from bot.ui.rendered import RenderedScreen
from tests.support import users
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
from tests.support.world import World

WITHDRAWN = "Объявление № 1 отозвано организатором 2 марта 2026 г."


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def process_updates_only(world: World) -> None:
    """Handle pending Telegram updates without running the outbox."""
    batch = await world.fetch_updates()
    world._offset = batch[-1]["update_id"] + 1
    await asyncio.gather(*map(world.app.update_receiver.accept, batch))
    await world.app.update_receiver.shut_down()


async def test_withdrawal_deletes_delivered_copies_and_cancels_queued_ones(cluster: World) -> None:
    await prepare_announcement(cluster)
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert ANNOUNCEMENT_TEXT in cluster.screen(ANNA)
    assert ANNOUNCEMENT_TEXT not in cluster.screen(BORIS)
    confirmation = await cluster.presses(ORGANISER, "Отозвать")
    assert "объявление будет удалено" in confirmation
    await cluster.presses(ORGANISER, "Да, отозвать")
    assert ANNOUNCEMENT_TEXT not in str(cluster.messages(ANNA))
    assert WITHDRAWN in cluster.screen(ANNA)
    await advance_time(cluster, hours=1)
    assert "Объявление № 1" not in str(cluster.messages(BORIS))
    card = await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    assert "Удалено из чатов: 1" in card
    assert "Не отправлено из-за отзыва: 1" in card
    [(entry,)] = await cluster.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 1")
    assert "announcement withdrawn" in str(entry)


async def test_copy_too_old_to_delete_has_its_text_replaced(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    message_id = cluster.messages(ANNA)[-1]["message_id"]
    await advance_time(cluster, hours=49)
    error_text = "Bad Request: message can't be edited"
    cluster.telegram.faults.add(
        Fault("400", method="editmessagetext", chat_id=BORIS, description=error_text)
    )
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    [replaced] = [m["text"] for m in cluster.messages(ANNA) if m["message_id"] == message_id]
    assert replaced == "Объявление № 1 отозвано."
    for person in (ANNA, BORIS):
        texts = [m["text"] for m in cluster.messages(person)]
        assert sum("отозвано организатором" in text for text in texts) == 1
    await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    [card] = [m["text"] for m in cluster.messages(ORGANISER) if "Заменено" in m["text"]]
    assert "Заменено пометкой об отзыве: 1" in card
    assert "Не удалось ни удалить, ни заменить: 1" in card


async def test_recipient_whose_copy_remains_is_listed_with_phone_number(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    cluster.telegram.block(BORIS)
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await advance_time(cluster, minutes=1)
    await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    card = cluster.screen(ORGANISER)
    participant = users.participant(SUPPLIER)
    assert "Прежний текст остался, убрать его нельзя. Позвоните:" in card
    assert f"{participant.name}, {participant.short_name}: +7 383 000-00-07" in card
    assert users.participant(2).name not in card


async def test_withdrawal_handles_refused_deletion_and_missing_message(
    cluster: World,
) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    error_text = "Bad Request: message can't be deleted for everyone"
    cluster.telegram.faults.add(
        Fault("400", method="deletemessage", chat_id=ANNA, description=error_text)
    )
    deleted_message = cluster.telegram.find_message(
        BORIS, cluster.messages(BORIS)[-1]["message_id"]
    )
    assert deleted_message
    deleted_message.deleted = True
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    replaced, note = (m["text"] for m in cluster.messages(ANNA)[-2:])
    assert replaced == "Объявление № 1 отозвано."
    assert note.startswith(WITHDRAWN)
    assert cluster.screen(BORIS).startswith(WITHDRAWN)
    card = await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    assert "Удалено из чатов: 1" in card
    assert "Заменено пометкой об отзыве: 1" in card


async def test_deletion_is_retried_after_lost_response(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    cluster.telegram.faults.add(Fault("lost", method="deletemessage", chat_id=ANNA))
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await advance_time(cluster, minutes=1)
    assert [m["text"].startswith(WITHDRAWN) for m in cluster.messages(ANNA)].count(True) == 1
    assert "Удалено из чатов: 2" in await cluster.presses(ORGANISER, "Все объявления", "№ 1")


async def test_withdrawal_deletes_attached_file(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    cluster.telegram.send_file(
        ORGANISER, "план.pdf", b"%PDF", mime="application/pdf", caption="План"
    )
    await cluster.settle()
    await cluster.presses(ORGANISER, "Дальше: кому", "Все участники", "Отправить сейчас")
    assert cluster.messages(ANNA)[-1]["kind"] == "document"
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    assert "document" not in [m["kind"] for m in cluster.messages(ANNA)]
    assert cluster.screen(ANNA).startswith(WITHDRAWN)


async def test_withdrawal_notice_is_sent_after_uncertain_delivery(cluster: World) -> None:
    await prepare_announcement(cluster)
    cluster.telegram.faults.add(Fault("lost", method="sendmessage", chat_id=BORIS))
    await cluster.presses(ORGANISER, "Отправить сейчас")
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await advance_time(cluster, minutes=1)
    assert "отозвано организатором" in cluster.screen(BORIS)
    restarted = await cluster.restart()
    await restarted.settle()
    assert [m["text"] for m in restarted.messages(BORIS)].count(restarted.screen(BORIS)) == 1
    await restarted.app.close()


@pytest.mark.parametrize("is_lost", [False, True])
async def test_only_in_flight_message_is_delivered_after_withdrawal(
    cluster: World, is_lost: bool
) -> None:
    """The withdrawal is committed while the request that sends Anna's copy is blocked."""
    sender, request_started, release = cluster.app.telegram_sender, asyncio.Event(), asyncio.Event()
    send_all = sender.send_all

    async def delayed_send(
        chat_id: int, rendered: RenderedScreen, *, preface: str = ""
    ) -> tuple[int, ...]:
        is_first = (
            chat_id == ANNA and ANNOUNCEMENT_TEXT in rendered.html and not request_started.is_set()
        )
        if is_first:
            request_started.set()
            await release.wait()
        ids = await send_all(chat_id, rendered, preface=preface)
        if is_first and is_lost:
            raise DeliveryError(SendFailure(SendOutcome.MAYBE_SENT))
        return ids

    sender.send_all = delayed_send
    await prepare_announcement(cluster)
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    button_message_id = cluster.find_message_with_button(ORGANISER, "Отправить сейчас")
    cluster.telegram.press_label(ORGANISER, button_message_id, "Отправить сейчас")
    await process_updates_only(cluster)
    sending = asyncio.create_task(cluster.app.telegram_outbox.deliver_due())
    await request_started.wait()
    cluster.telegram.press(
        SECOND_ORGANISER, cluster.messages(SECOND_ORGANISER)[-1]["message_id"], "nx:1"
    )
    await process_updates_only(cluster)
    assert await cluster.rows("SELECT state FROM announcements") == [("withdrawn",)]
    release.set()
    await sending
    await advance_time(cluster, minutes=2)
    sent = [a.chat_id for a in cluster.telegram.accepted_messages if ANNOUNCEMENT_TEXT in a.text]
    assert sent.count(ANNA) == 1
    assert BORIS not in sent
    assert cluster.screen(ANNA).startswith(WITHDRAWN)
    assert (ANNOUNCEMENT_TEXT in str(cluster.messages(ANNA))) == is_lost


async def test_concurrent_presses_withdraw_once(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас", "Отозвать")
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(SECOND_ORGANISER, "Объявления", "№ 1", "Отозвать")
    for person in (ORGANISER, SECOND_ORGANISER, SECOND_ORGANISER):
        button_message_id = cluster.find_message_with_button(person, "Да, отозвать")
        cluster.telegram.press_label(person, button_message_id, "Да, отозвать")
    await cluster.settle()
    assert [m["text"].startswith(WITHDRAWN) for m in cluster.messages(ANNA)].count(True) == 1
    assert "уже отозвано" in cluster.alert(SECOND_ORGANISER)
    assert "Отозвано: 2 марта" in cluster.screen(SECOND_ORGANISER)
    journal_entries = await cluster.rows(
        "SELECT 1 FROM journal WHERE entry LIKE '%announcement withdrawn%'"
    )
    assert len(journal_entries) == 1


async def test_withdrawal_survives_restart(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    cluster.telegram.faults.add(Fault("429", method="deletemessage", retry_after=60, times=2))
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    assert "Ещё удаляется: 2" in cluster.screen(ORGANISER)
    assert ANNOUNCEMENT_TEXT in str(cluster.messages(ANNA))
    restarted = await cluster.restart()
    await advance_time(restarted, minutes=2)
    for person in (ANNA, BORIS):
        assert ANNOUNCEMENT_TEXT not in str(restarted.messages(person))
        assert restarted.screen(person).startswith(WITHDRAWN)
    await restarted.app.close()


async def test_withdrawal_in_english(cluster: World) -> None:
    for person in (BORIS, ORGANISER):
        await cluster.says(person, "/language")
        await cluster.presses(person, "English")
    await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Next: recipients", "All participants", "Send now")
    assert "it will be deleted" in await cluster.presses(ORGANISER, "Withdraw")
    await cluster.presses(ORGANISER, "Yes, withdraw")
    assert "Announcement No. 1 was withdrawn by an organiser" in cluster.screen(BORIS)
    await advance_time(cluster, seconds=5)
    assert "Deleted from chats: 2\n" in await cluster.presses(
        ORGANISER, "All announcements", "No. 1"
    )
