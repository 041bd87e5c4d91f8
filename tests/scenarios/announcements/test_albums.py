"""Announcements with several files: composing, delivery, correction and withdrawal."""

from __future__ import annotations

import asyncio

import pytest

from bot.sandbox.telegram.api_objects import attachment_fields
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Json, Upload
from bot.ui.rendered import RenderedScreen
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    set_up_audience,
)
from tests.support.world import World

PHOTOS = [Upload(f"{n}.jpg", b"x", "image/jpeg") for n in (1, 2, 3)]
DOCUMENTS = [Upload(f"{n}.pdf", b"%PDF", "application/pdf") for n in (1, 2)]


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def advance_past_rate_limit(world: World, **delta: float) -> None:
    """Wait out the per-chat limit of one message a second, then advance the clock."""
    for _ in range(12):
        await world.app.telegram_outbox._rate_limiter.sleep(1)
        await world.settle()
    world.clock.tick(**delta)
    await world.settle()


async def send_album(world: World, files: list[Upload], caption: str = "") -> str:
    world.telegram.send_album(ORGANISER, files, caption=caption)
    await world.settle()
    return world.screen(ORGANISER)


def message_kinds(messages: list[Json]) -> list[str]:
    return [message["kind"] for message in messages]


async def test_member_opens_the_files_from_the_list(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, DOCUMENTS, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    await advance_past_rate_limit(cluster, seconds=1)
    await cluster.says(ANNA, "новости")
    assert ANNOUNCEMENT_TEXT in await cluster.presses(ANNA, "№ 1")
    assert message_kinds(cluster.messages(ANNA)).count("document") == 4


async def test_album_is_collected_on_one_screen_and_sent_before_the_text(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    before = len(cluster.messages(ORGANISER))
    screen_text = await send_album(cluster, PHOTOS, ANNOUNCEMENT_TEXT)
    assert "Приняты 3 файла. Текст есть." in screen_text
    assert len(cluster.messages(ORGANISER)) == before + 1
    assert cluster.labels(ORGANISER) == ["Готово", "Начать заново", "Отмена"]

    await cluster.presses(ORGANISER, "Готово")
    *preview_files, preview = cluster.messages(ORGANISER)[before + 1 :]
    await cluster.presses(ORGANISER, "Дальше: кому", "Все участники", "Отправить сейчас")
    *files, text_message = cluster.messages(ANNA)[-4:]
    assert message_kinds(files) == message_kinds(preview_files) == ["photo"] * 3
    assert [m["photo"] for m in files] == [m["photo"] for m in preview_files]
    assert len({m["media_group_id"] for m in files}) == 1
    assert not any(m["buttons"] or m["text"] for m in files)
    assert text_message["text"] == preview["text"] == f"{ANNOUNCEMENT_TEXT}\n\nОбъявление № 1"
    assert "Спросить организаторов" in str(text_message["buttons"])


async def test_slow_network_coalesces_file_count_updates(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    sender, release = cluster.app.telegram_sender, asyncio.Event()
    send = sender.send

    async def delayed_send(chat_id: int, rendered: RenderedScreen, *, preface: str = "") -> int:
        await release.wait()
        return await send(chat_id, rendered, preface=preface)

    sender.send = delayed_send
    before = cluster.api_calls().count("editMessageText")
    cluster.telegram.send_album(ORGANISER, PHOTOS * 3)
    batch = await cluster.fetch_updates()
    cluster._offset = batch[-1]["update_id"] + 1
    await asyncio.gather(*map(cluster.app.update_receiver.accept, batch))
    release.set()
    await cluster.settle()
    assert "Принято 9 файлов" in cluster.screen(ORGANISER)
    assert cluster.api_calls().count("editMessageText") == before + 1


async def test_photos_and_documents_are_sent_as_separate_groups(
    cluster: World,
) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, DOCUMENTS)
    cluster.telegram.send_file(ORGANISER, "4.jpg", b"x", mime="image/jpeg", as_photo=True)
    await cluster.settle()
    assert "Приняты 3 файла. Текста ещё нет" in cluster.screen(ORGANISER)
    assert "К файлам нужен текст" in await cluster.presses(ORGANISER, "Готово")
    assert "Приняты 3 файла. Текст есть." in await cluster.says(ORGANISER, "ж" * 3000)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    assert message_kinds(cluster.messages(ANNA)[-4:]) == ["photo", "document", "document", "text"]


async def test_album_parts_survive_reordering_duplicates_and_restart(
    cluster: World,
) -> None:
    await cluster.says(ORGANISER, "/announce")
    telegram = cluster.telegram
    chat = telegram.open_chat(ORGANISER, None)
    parts = []
    for upload in PHOTOS:
        message = telegram.new_message(chat, ORGANISER)
        message.kind = "photo"
        message.content = attachment_fields(telegram.save_file(upload, "photo"))
        message.content |= {"media_group_id": "77"}
        parts.append(message)
    first, second, third = parts
    first.text = ANNOUNCEMENT_TEXT
    telegram.deliver(chat, third)
    await cluster.settle()
    restarted = await cluster.restart()
    for part in (second, third, first, second):
        telegram.notify_bot(chat, part, kind="message")
    await restarted.settle()
    assert "Приняты 3 файла. Текст есть." in restarted.screen(ORGANISER)
    await restarted.presses(ORGANISER, "Готово")
    ids = [m["photo"][-1]["file_id"] for m in restarted.messages(ORGANISER) if m["kind"] == "photo"]
    assert ids == [part.content["photo"][-1]["file_id"] for part in parts]
    await restarted.app.close()


async def test_refused_part_does_not_discard_accepted_parts(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, PHOTOS * 3)
    cluster.clock.tick(minutes=1)
    assert "помещается до 10 файлов" in await send_album(cluster, DOCUMENTS)
    assert "Принято 10 файлов" in cluster.screen(ORGANISER)
    cluster.telegram.send_sticker(ORGANISER)
    await cluster.settle()
    assert "Здесь подойдут текст, фото и документы" in cluster.screen(ORGANISER)
    refusal = await cluster.says(ORGANISER, "ж" * 3901)
    assert "Сократите его на 1 знак" in refusal
    assert "Принято 10 файлов. Текста ещё нет" in refusal


async def test_starting_over_discards_collected_parts(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, PHOTOS, "Не то")
    stale = cluster.find_message_with_button(ORGANISER, "Готово")
    data = [b["data"] for row in cluster.messages(ORGANISER)[-1]["buttons"] for b in row]
    assert "Напишите объявление" in await cluster.presses(ORGANISER, "Начать заново")
    cluster.telegram.press(ORGANISER, stale, data[0])
    await cluster.settle()
    assert "устарела" in cluster.alert(ORGANISER)
    assert (await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)).startswith(ANNOUNCEMENT_TEXT)
    assert "photo" not in message_kinds(cluster.messages(ORGANISER))


async def test_only_organisers_can_compose_albums(cluster: World) -> None:
    cluster.telegram.send_album(ANNA, PHOTOS, caption=ANNOUNCEMENT_TEXT)
    cluster.telegram.press(ANNA, cluster.messages(ANNA)[-1]["message_id"], "fg:1")
    await cluster.settle()
    assert "Приняты" not in str(cluster.messages(ANNA))
    assert await cluster.rows("SELECT * FROM drafts") == []
    assert await cluster.rows("SELECT * FROM announcements") == []


async def test_album_resent_after_lost_response_is_marked_and_withdrawable(
    cluster: World,
) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, PHOTOS, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники")
    cluster.telegram.faults.add(Fault("lost", method="sendmessage", chat_id=ANNA))
    await cluster.presses(ORGANISER, "Отправить сейчас")
    await advance_past_rate_limit(cluster, seconds=10)
    texts = [m["text"] for m in cluster.messages(ANNA)]
    assert cluster.screen(ANNA).startswith("Повтор")
    assert sum(ANNOUNCEMENT_TEXT in text for text in texts) == 2
    assert message_kinds(cluster.messages(ANNA)).count("photo") == 6
    assert "Возможно, получили дважды: 1" in str([m["text"] for m in cluster.messages(ORGANISER)])

    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await advance_past_rate_limit(cluster, minutes=1)
    for person in (ANNA, BORIS):
        assert "photo" not in message_kinds(cluster.messages(person))
        assert "отозвано организатором" in cluster.screen(person)


async def test_withdrawing_old_album_replaces_text_without_failed_calls(
    cluster: World,
) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, DOCUMENTS, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    await advance_past_rate_limit(cluster, hours=49)
    await cluster.presses(ORGANISER, "Отозвать")
    assert "Приложенные файлы останутся" in str([m["text"] for m in cluster.messages(ORGANISER)])
    await cluster.presses(ORGANISER, "Да, отозвать")
    await advance_past_rate_limit(cluster, minutes=1)
    *files, text_message, note = cluster.messages(ANNA)[-4:]
    assert [(m["kind"], m["text"]) for m in files] == [("document", "")] * 2
    assert text_message["text"] == "Объявление № 1 отозвано."
    assert "отозвано организатором" in note["text"]
    assert [call for call in cluster.telegram.log if call.status == 400] == []


async def test_single_photo_caption_is_edited_without_failed_calls(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    cluster.telegram.send_file(
        ORGANISER, "1.jpg", b"x", mime="image/jpeg", as_photo=True, caption=ANNOUNCEMENT_TEXT
    )
    await cluster.settle()
    await cluster.presses(ORGANISER, "Дальше: кому", "Все участники", "Отправить сейчас")
    await cluster.presses(ORGANISER, "Исправить текст")
    await cluster.says(ORGANISER, "Собрание в четверг")
    await cluster.presses(ORGANISER, "Исправить у всех", "Да, исправить")
    await advance_past_rate_limit(cluster, hours=49)
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await advance_past_rate_limit(cluster, minutes=1)
    photo, _note = cluster.messages(ANNA)[-2:]
    assert (photo["kind"], photo["text"]) == ("photo", "Объявление № 1 отозвано.")
    assert [call for call in cluster.telegram.log if call.status == 400] == []


async def test_album_prompts_in_english(cluster: World) -> None:
    await cluster.says(ORGANISER, "/language")
    await cluster.presses(ORGANISER, "English")
    assert "You can send photos and documents" in await cluster.says(ORGANISER, "/announce")
    assert "2 files received. There is no text yet" in await send_album(cluster, DOCUMENTS)
    assert "Send some text to go with the files" in await cluster.presses(ORGANISER, "Done")
    assert "The text has been received." in await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    assert (await cluster.presses(ORGANISER, "Done")).startswith(ANNOUNCEMENT_TEXT)


async def test_email_text_states_number_of_attachments(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, DOCUMENTS, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    await advance_past_rate_limit(cluster)
    await cluster.presses(ORGANISER, "По организациям", "Текст для письма")
    email_text = next(
        m["text"] for m in cluster.messages(ORGANISER)[::-1] if "приложены" in m["text"]
    )
    assert "К объявлению приложены файлы (2): вложите их в письмо отдельно." in email_text


async def test_correction_changes_text_but_not_files(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_album(cluster, DOCUMENTS, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, "Готово", "Дальше: кому", "Все участники", "Отправить сейчас")
    await advance_past_rate_limit(cluster)
    await cluster.presses(ORGANISER, "Исправить текст")
    await cluster.says(ORGANISER, "Собрание в четверг")
    await cluster.presses(ORGANISER, "Исправить у всех", "Да, исправить")
    await advance_past_rate_limit(cluster)
    *files, text_message = cluster.messages(ANNA)[-3:]
    assert message_kinds(files) == ["document"] * 2
    assert "Собрание в четверг" in text_message["text"]
    assert ANNOUNCEMENT_TEXT not in text_message["text"]
