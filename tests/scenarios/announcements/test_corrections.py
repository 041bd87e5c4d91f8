"""Correcting a sent announcement by editing its copies or sending a new message."""

from __future__ import annotations

import asyncio

import pytest

from bot.core.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.sandbox.telegram.faults import Fault
from bot.ui.rendered import RenderedScreen
from tests.scenarios.announcements.test_group_chats import GROUP_TITLE, chat_posts, link_group
from tests.scenarios.announcements.test_withdrawals import process_updates_only
from tests.support.snapshots import cached_step
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.steps.live_cards import advance_time
from tests.support.world import World

NEW_TEXT = "Собрание переносится на субботу."
LATEST_TEXT = "Собрание переносится на воскресенье."
CORRECTION_MARK = "исправлено 2 марта 2026 г., понедельник, 10:00 (НСК)"
CORRECTED = f"{NEW_TEXT}\n\nОбъявление № 1\n{CORRECTION_MARK}"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await set_up_audience(world)
    await prepare_announcement(world)
    return world


async def send_now(world: World) -> None:
    await world.presses(ORGANISER, "Отправить сейчас")


async def correct_announcement(world: World, text: str = NEW_TEXT, person: int = ORGANISER) -> str:
    """Correct the announcement whose card is open and return the updated card."""
    await world.presses(person, "Исправить текст")
    await world.says(person, text)
    return await world.presses(person, "Исправить у всех", "Да, исправить")


def texts(world: World, person: int) -> list[str]:
    return [m["text"] for m in world.messages(person)]


async def test_correction_updates_delivered_and_queued_copies(
    cluster: World,
) -> None:
    cluster.telegram.faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    await send_now(cluster)
    before = len(cluster.messages(ANNA))
    assert "целиком" in await cluster.presses(ORGANISER, "Исправить текст")
    assert await cluster.says(ORGANISER, NEW_TEXT) == CORRECTED
    assert NEW_TEXT not in str(cluster.messages(ANNA))
    confirmation = await cluster.presses(ORGANISER, "Исправить у всех")
    assert "У получивших (1)" in confirmation
    assert "Остальные (1) сразу получат новый текст" in confirmation
    card = await cluster.presses(ORGANISER, "Да, исправить")
    assert "Текст исправлен: 2 марта" in card
    assert cluster.screen(ANNA) == CORRECTED
    assert len(cluster.messages(ANNA)) == before
    await advance_time(cluster, minutes=2)
    assert texts(cluster, BORIS)[-1] == CORRECTED
    assert ANNOUNCEMENT_TEXT not in str(texts(cluster, ANNA) + texts(cluster, BORIS))
    card = await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    assert "Исправлено на месте: 1" in card
    assert "Доставлено: 2 из 2" in card
    assert await cluster.rows("SELECT html, replaced FROM corrections") == [
        (NEW_TEXT, ANNOUNCEMENT_TEXT)
    ]
    journal_entries = await cluster.rows(
        "SELECT 1 FROM journal WHERE entry LIKE '%announcement corrected%'"
    )
    assert len(journal_entries) == 1


async def test_correction_edits_file_caption(world: World) -> None:
    await set_up_audience(world)
    await world.says(ORGANISER, "/announce")
    world.telegram.send_file(ORGANISER, "план.pdf", b"%PDF", mime="application/pdf", caption="План")
    await world.settle()
    await world.presses(ORGANISER, "Дальше: кому", "Все участники", "Отправить сейчас")
    await world.presses(ORGANISER, "Исправить текст")
    assert "Сократите его на 1 знак" in await world.says(ORGANISER, "ж" * 901)
    refusal = await world.sends_file(ORGANISER, "b.pdf", b"%PDF", mime="application/pdf")
    assert "Исправить можно только текст" in refusal
    assert (await world.says(ORGANISER, NEW_TEXT)).startswith(NEW_TEXT)
    assert "файл останется прежним" in await world.presses(ORGANISER, "Исправить у всех")
    await world.presses(ORGANISER, "Да, исправить")
    received = world.messages(ANNA)[-1]
    assert (received["kind"], received["text"]) == ("document", CORRECTED)


async def test_correction_of_deleted_copy_is_sent_as_new_message(cluster: World) -> None:
    await send_now(cluster)
    deleted_message = cluster.telegram.find_message(ANNA, cluster.messages(ANNA)[-1]["message_id"])
    assert deleted_message
    deleted_message.deleted = True
    await correct_announcement(cluster)
    await advance_time(cluster, seconds=5)
    assert cluster.screen(ANNA).startswith(f"Исправление к объявлению № 1\n\n{NEW_TEXT}")
    assert "Спросить организаторов" in cluster.labels(ANNA)
    assert cluster.screen(BORIS) == CORRECTED
    card = await cluster.presses(ORGANISER, "Все объявления", "№ 1")
    assert "Исправлено на месте: 1" in card
    assert "Исправление пришло новым сообщением: 1" in card
    await correct_announcement(cluster, LATEST_TEXT)
    await advance_time(cluster, seconds=5)
    assert cluster.screen(ANNA).startswith(f"Исправление к объявлению № 1\n\n{LATEST_TEXT}")
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await advance_time(cluster, seconds=5)
    remaining = [text for text in texts(cluster, ANNA) if "Собрание" in text]
    assert remaining == []


async def test_correction_of_possible_duplicate_is_sent_as_new_message(
    cluster: World,
) -> None:
    cluster.telegram.faults.add(Fault("lost", method="sendmessage", chat_id=BORIS))
    await send_now(cluster)
    await advance_time(cluster, seconds=10)
    assert cluster.screen(BORIS).startswith("Повтор")
    await correct_announcement(cluster)
    await advance_time(cluster, seconds=5)
    assert cluster.screen(BORIS).startswith("Исправление к объявлению № 1")
    assert cluster.screen(ANNA) == CORRECTED


async def test_second_correction_supersedes_queued_one(cluster: World) -> None:
    await send_now(cluster)
    cluster.telegram.faults.add(
        Fault("429", method="editmessagetext", chat_id=ANNA, retry_after=60)
    )
    await correct_announcement(cluster)
    await advance_time(cluster, seconds=3)
    assert "Ещё исправляется: 1" in cluster.screen(ORGANISER)
    assert cluster.screen(ANNA).startswith(ANNOUNCEMENT_TEXT)
    await correct_announcement(cluster, LATEST_TEXT)
    await advance_time(cluster, minutes=2)
    assert cluster.screen(ANNA).startswith(f"{LATEST_TEXT}\n\n")
    edits = [c for c in cluster.telegram.log if c.method == "editMessageText" and c.status == 200]
    texts = [call.params["text"] for call in edits if call.params["chat_id"] == str(ANNA)]
    assert any(LATEST_TEXT in text for text in texts)
    assert not any(NEW_TEXT in text for text in texts)
    assert cluster.screen(BORIS).startswith(f"{LATEST_TEXT}\n\n")
    corrections = await cluster.rows("SELECT html, replaced FROM corrections ORDER BY id")
    assert corrections == [(NEW_TEXT, ANNOUNCEMENT_TEXT), (LATEST_TEXT, NEW_TEXT)]


@pytest.mark.parametrize("is_lost", [False, True])
async def test_in_flight_message_is_corrected_after_delivery(cluster: World, is_lost: bool) -> None:
    """The correction is committed while the request that sends Anna's copy is blocked."""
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
        message_ids = await send_all(chat_id, rendered, preface=preface)
        if is_first and is_lost:
            raise DeliveryError(SendFailure(SendOutcome.MAYBE_SENT))
        return message_ids

    sender.send_all = delayed_send
    button_message_id = cluster.find_message_with_button(ORGANISER, "Отправить сейчас")
    cluster.telegram.press_label(ORGANISER, button_message_id, "Отправить сейчас")
    await process_updates_only(cluster)
    sending = asyncio.create_task(cluster.app.telegram_outbox.deliver_due())
    await request_started.wait()
    last_message_id = cluster.messages(SECOND_ORGANISER)[-1]["message_id"]
    cluster.telegram.press(SECOND_ORGANISER, last_message_id, "ct:1")
    await process_updates_only(cluster)
    cluster.telegram.say(SECOND_ORGANISER, NEW_TEXT)
    await process_updates_only(cluster)
    cluster.telegram.press(SECOND_ORGANISER, last_message_id, "cm:1")
    await process_updates_only(cluster)
    assert await cluster.rows("SELECT html FROM announcements") == [(NEW_TEXT,)]
    release.set()
    await sending
    for _ in range(4):
        await advance_time(cluster, seconds=5)
    received = [text for text in texts(cluster, ANNA) if "Собрание" in text]
    assert (ANNOUNCEMENT_TEXT in str(received)) == is_lost
    assert NEW_TEXT in received[-1]
    assert [CORRECTION_MARK in text for text in received].count(True) >= 1


async def test_concurrent_corrections_apply_only_the_first(cluster: World) -> None:
    await send_now(cluster)
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(SECOND_ORGANISER, "Объявления", "№ 1", "Исправить текст")
    await cluster.says(SECOND_ORGANISER, LATEST_TEXT)
    await cluster.presses(SECOND_ORGANISER, "Исправить у всех")
    await cluster.presses(ORGANISER, "Исправить текст")
    await cluster.says(ORGANISER, NEW_TEXT)
    await cluster.presses(ORGANISER, "Исправить у всех")
    for person in (ORGANISER, ORGANISER, SECOND_ORGANISER):
        button_message_id = cluster.find_message_with_button(person, "Да, исправить")
        cluster.telegram.press_label(person, button_message_id, "Да, исправить")
    await cluster.settle()
    assert cluster.screen(ANNA) == CORRECTED
    assert "уже исправили" in cluster.alert(SECOND_ORGANISER)
    assert "Текст исправлен" in cluster.screen(SECOND_ORGANISER)
    applied = await cluster.rows("SELECT html FROM corrections WHERE made_at IS NOT NULL")
    assert applied == [(NEW_TEXT,)]


async def test_correction_survives_restarts(cluster: World) -> None:
    await send_now(cluster)
    await cluster.presses(ORGANISER, "Исправить текст")
    restarted = await cluster.restart()
    await restarted.says(ORGANISER, NEW_TEXT)
    restarted = await restarted.restart()
    restarted.telegram.faults.add(
        Fault("429", method="editmessagetext", chat_id=ANNA, retry_after=60)
    )
    await restarted.presses(ORGANISER, "Исправить у всех", "Да, исправить")
    assert restarted.screen(ANNA).startswith(ANNOUNCEMENT_TEXT)
    restarted = await restarted.restart()
    await advance_time(restarted, minutes=2)
    assert restarted.screen(ANNA) == restarted.screen(BORIS) == CORRECTED
    await restarted.app.close()


async def test_unsent_unchanged_or_withdrawn_text_is_not_corrected(cluster: World) -> None:
    last_message_id = cluster.messages(ORGANISER)[-1]["message_id"]
    cluster.telegram.press(ORGANISER, last_message_id, "ct:1")
    await cluster.settle()
    assert "измените сам текст" in cluster.alert(ORGANISER)
    await send_now(cluster)
    await cluster.presses(ORGANISER, "Исправить текст")
    assert "не отличается" in await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Исправить текст")
    await cluster.says(ORGANISER, NEW_TEXT)
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(SECOND_ORGANISER, "Объявления", "№ 1", "Отозвать", "Да, отозвать")
    await cluster.presses(ORGANISER, "Исправить у всех")
    assert "отозвано, исправлять нечего" in cluster.alert(ORGANISER)
    assert NEW_TEXT not in str(cluster.messages(ANNA))


async def test_correction_is_in_the_recipients_language(cluster: World) -> None:
    await cluster.says(BORIS, "/language")
    await cluster.presses(BORIS, "English")
    await send_now(cluster)
    await correct_announcement(cluster)
    assert "Announcement No. 1\ncorrected Monday 2 March 2026" in cluster.screen(BORIS)
    await cluster.says(ORGANISER, "/language")
    await cluster.presses(ORGANISER, "English", "Announcements", "No. 1", "Correct text")
    await cluster.says(ORGANISER, LATEST_TEXT)
    assert "silently" in await cluster.presses(ORGANISER, "Correct it for everyone")
    assert "Text corrected: Monday 2 March 2026" in await cluster.presses(ORGANISER, "Yes, correct")
    assert cluster.screen(ANNA).startswith(f"{LATEST_TEXT}\n\n")


async def test_correction_is_in_its_authors_data_export(cluster: World) -> None:
    await send_now(cluster)
    await correct_announcement(cluster)
    await cluster.says(ORGANISER, "/mydata")
    [file] = [m for m in cluster.messages(ORGANISER) if m["kind"] == "document"]
    assert NEW_TEXT in cluster.telegram.find_file(file["document"]["file_id"]).content.decode()


async def test_group_post_is_corrected_and_withdrawn(cluster: World) -> None:
    chat_id = await link_group(cluster)
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(
        ORGANISER, "Объявления", "№ 1", "Группы и каналы", GROUP_TITLE, "К объявлению"
    )
    await send_now(cluster)
    await correct_announcement(cluster)
    await advance_time(cluster, seconds=5)
    assert chat_posts(cluster, chat_id) == [CORRECTED]
    [button] = cluster.telegram.history(ORGANISER, chat_id)[-1]["buttons"][0]
    assert button["text"] == "Открыть бота"
    [[question], _settings] = cluster.messages(ANNA)[-1]["buttons"]
    assert question["text"] == "Спросить организаторов"
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    for _ in range(2):
        await advance_time(cluster, seconds=5)
    [remaining] = chat_posts(cluster, chat_id)
    assert "отозвано организатором" in remaining
