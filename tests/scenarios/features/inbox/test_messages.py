"""Whatever people send reaches the organisers, whose answer comes back."""

from __future__ import annotations

import html
import re

import pytest

from bot.features.inbox import callbacks, services
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.models import Json, Upload
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.records.clients import ChatClient
from tests.support.steps.announcements import (
    ANNA,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    set_up_audience,
)
from tests.support.steps.files import last_file
from tests.support.steps.inbox import (
    SEND,
    WRITE,
    answer_item,
    let_staff_hear,
    open_inbox,
    reply_to_newest,
    write_to_organisers,
)
from tests.support.steps.records import announce, file_names, pdf, texts, wait
from tests.support.users import STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

QUESTION = "Можно ли прийти вдвоём?"
SENT = ru("inbox-sent")
HEAD, TAIL = ("Первый. " * 439).strip(), ("Хвост. " * 252).strip()


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


@pytest.mark.essential
async def test_reply_reaches_staff_with_its_subject_and_the_answer_comes_back(
    cluster: World,
) -> None:
    await announce(cluster)
    assert await reply_to_newest(cluster, ANNA, QUESTION) == SENT
    for organiser in (ORGANISER, SECOND_ORGANISER):
        notice = await let_staff_hear(cluster, organiser)
        assert re.match("Пишет Борис Заречный, ООО «Обь-Имплант»", notice)
        assert "Объявление «Собрание переносится" in notice
        assert len(texts(cluster, organiser, QUESTION)) == 1
    await answer_item(cluster, "Можно.")
    answer = cluster.screen(ANNA)
    assert answer.startswith("Ответ организаторов\nМожно.")
    assert QUESTION in answer
    assert "Ольга" not in answer
    await wait(cluster, seconds=30)
    assert "Закрыто" in cluster.screen(SECOND_ORGANISER)

    assert await reply_to_newest(cluster, ANNA, "А втроём?") == SENT
    notice = await let_staff_hear(cluster)
    assert all(words in notice for words in ("А втроём?", "Можно.", "Объявление"))
    await reply_to_newest(cluster, ORGANISER, "И втроём.")
    assert "И втроём." in cluster.screen(ANNA)


async def test_open_items_are_a_task_until_closed_and_can_be_reopened(cluster: World) -> None:
    await write_to_organisers(cluster, ANNA, QUESTION)
    assert QUESTION in await cluster.says(SECOND_ORGANISER, "/desk")
    assert re.search(f"{QUESTION[:-1]}.*Обь-Имплант", await open_inbox(cluster), re.DOTALL)
    receipts = texts(cluster, ANNA)
    await cluster.presses(ORGANISER, QUESTION, ru("inbox-close"))
    await let_staff_hear(cluster)
    assert not texts(cluster, SECOND_ORGANISER, "Пишет Борис Заречный, "), "it was dealt with first"
    assert QUESTION not in await cluster.says(SECOND_ORGANISER, "/desk")
    await cluster.presses(ORGANISER, ru("inbox-reopen"))
    assert QUESTION in await cluster.says(SECOND_ORGANISER, "/desk")
    assert texts(cluster, ANNA) == receipts


async def test_text_goes_nowhere_until_it_is_sent_and_then_only_once(cluster: World) -> None:
    await cluster.says(ANNA, QUESTION)
    offer_id = cluster.messages(ANNA)[-1]["message_id"]
    await let_staff_hear(cluster)
    assert "Новых сообщений нет" in await open_inbox(cluster)
    staff = await ChatClient.connect(cluster, ORGANISER)
    assert QUESTION not in await staff.send(callbacks.ShowInboxItem(1))
    restarted = await cluster.restart()
    for _ in range(2):
        press_label(restarted.telegram, ANNA, offer_id, SEND)
    await restarted.settle()
    await let_staff_hear(restarted)
    assert len(texts(restarted, SECOND_ORGANISER, QUESTION)) == 1


@pytest.mark.parametrize("kind", ["voice", "audio", "video", "video_note"])
@pytest.mark.parametrize("is_reply", [False, True], ids=["alone", "reply"])
async def test_recording_reaches_staff_in_the_chat(
    cluster: World, kind: str, is_reply: bool
) -> None:
    await announce(cluster)
    notice_id = cluster.messages(ANNA)[-1]["message_id"] if is_reply else None
    sent = cluster.telegram.send_voice(ANNA, kind=kind, reply_to=notice_id)
    await cluster.settle()
    if not is_reply:
        await cluster.presses(ANNA, SEND)
    assert ("Объявление" in await let_staff_hear(cluster)) is is_reply
    assert [m[kind] for m in cluster.messages(ORGANISER) if m.get(kind)] == [sent.content[kind]]


async def test_voice_plays_on_the_page_for_staff_only(cluster: World) -> None:
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    await cluster.presses(ANNA, SEND)
    browser = await telegram_user_browser(cluster, ORGANISER)
    assert "Голосовое сообщение" in await browser.opens("/inbox")
    page = await browser.client.get("/inbox/1")
    assert "media-src 'self'" in page.headers["content-security-policy"]
    [url] = map(html.unescape, re.findall(r'<audio [^>]*src="([^"]+)"', page.text))
    whole = await browser.client.get(url)
    assert (whole.headers["content-type"], whole.content) == ("audio/ogg", b"OggS")
    part = await browser.client.get(url, headers={"Range": "bytes=0-1"})
    assert (part.status_code, part.headers["content-range"]) == (206, "bytes 0-1/4")
    assert part.content == b"Og"
    other = await telegram_user_browser(cluster, BORIS)
    assert (await other.client.get(url)).status_code in {403, 404}


def photos(count: int) -> list[Upload]:
    return [Upload(f"{n}.jpg", b"\xff\xd8\xff" + bytes([n]), "image/jpeg") for n in range(count)]


@pytest.mark.parametrize("way", ["alone", "form"])
async def test_captioned_album_is_one_item_with_one_answer(cluster: World, way: str) -> None:
    await announce(cluster)
    if way == "form":
        await cluster.presses(ANNA, WRITE)
    before = len(texts(cluster, ANNA))
    cluster.telegram.send_album(ANNA, photos(3), caption="Наш новый цех")
    await cluster.settle()
    if way == "alone":
        await cluster.presses(ANNA, SEND)
    assert texts(cluster, ANNA)[before:] == [SENT]
    assert "Наш новый цех" in await let_staff_hear(cluster)
    assert sum(bool(each.get("photo")) for each in cluster.messages(ORGANISER)) == 3
    assert len(texts(cluster, ORGANISER, "Пишет")) == 1


async def test_two_albums_in_a_row_have_an_offer_each(cluster: World) -> None:
    cluster.telegram.send_album(ANNA, photos(10))
    cluster.telegram.send_album(ANNA, photos(2))
    await cluster.settle()
    for total in (2, 12):
        await cluster.presses(ANNA, SEND)
        await let_staff_hear(cluster)
        assert sum(bool(each.get("photo")) for each in cluster.messages(ORGANISER)) == total


@pytest.mark.parametrize("way", ["reply", "alone", "form"])
async def test_paste_that_the_client_cuts_arrives_whole(cluster: World, way: str) -> None:
    await announce(cluster)
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    if way == "form":
        await cluster.presses(ANNA, WRITE)
    cluster.telegram.say(ANNA, HEAD, reply_to=notice_id if way == "reply" else None)
    await cluster.says(ANNA, TAIL)
    if way == "alone":
        await cluster.presses(ANNA, ru("inbox-send"))
    assert "Это только начало" in await let_staff_hear(cluster)
    await cluster.presses(ORGANISER, ru("inbox-read-all"))
    await wait(cluster)
    page = await (await telegram_user_browser(cluster, ORGANISER)).opens("/inbox/1")
    assert (page.count("Первый."), page.count("Хвост.")) == (439, 252)


async def test_cut_paste_is_one_answer_to_a_form(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce", HEAD[:2100], TAIL[:700])
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert cluster.screen(ANNA).startswith(f"{HEAD[:2100].strip()}\n{TAIL[:700].strip()}")


async def test_no_part_of_a_paste_that_is_too_long_is_taken_alone(cluster: World) -> None:
    for parts in ((HEAD, TAIL), (HEAD + "Первый" * 90, TAIL)):
        await cluster.says(ORGANISER, "/announce")
        assert "3800" in re.sub(r"\s", "", await cluster.says(ORGANISER, *parts))
        assert ru("form-send-announcement") not in cluster.labels(ORGANISER)


@pytest.mark.parametrize(
    "content",
    [
        {"pinned_message": {"message_id": 1, "date": 0, "chat": {"id": ANNA, "type": "private"}}},
        {"message_auto_delete_timer_changed": {"message_auto_delete_time": 86400}},
        {"write_access_allowed": {}},
    ],
    ids=["pin", "timer", "access"],
)
async def test_service_message_gets_no_answer(cluster: World, content: Json) -> None:
    before, chat = texts(cluster, ANNA), cluster.telegram.open_chat(ANNA)
    message = cluster.telegram.new_message(chat, ANNA)
    message.content = content
    cluster.telegram.deliver(chat, message)
    await cluster.settle()
    assert texts(cluster, ANNA) == before


async def test_reply_to_a_notice_does_not_answer_the_open_form(cluster: World) -> None:
    await announce(cluster)
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    await cluster.says(ANNA, "/menu")
    await cluster.presses(ANNA, WRITE)
    cluster.telegram.say(ANNA, QUESTION, reply_to=notice_id)
    await cluster.settle()
    assert cluster.screen(ANNA) == SENT
    await cluster.says(ANNA, "Другое")
    assert len(await cluster.rows("SELECT 1 FROM inbox_items")) == 2


async def test_a_written_message_is_sent_at_once_and_what_follows_is_offered(
    cluster: World,
) -> None:
    await announce(cluster)
    await cluster.presses(ANNA, WRITE)
    assert await cluster.says(ANNA, QUESTION) == SENT
    file = pdf("Список.pdf")
    await cluster.sends_file(ANNA, file.name, file.content, mime=file.mime)
    assert cluster.labels(ANNA) == [SEND, ru("menu-button")]
    assert QUESTION in await let_staff_hear(cluster)
    assert file_names(cluster, ORGANISER) == []


async def test_deleting_an_item_recalls_its_file_but_not_the_answer(cluster: World) -> None:
    file = pdf("Зарплата.pdf")
    await cluster.sends_file(ANNA, file.name, file.content, mime=file.mime)
    await cluster.presses(ANNA, SEND)
    await let_staff_hear(cluster)
    assert file_names(cluster, SECOND_ORGANISER) == ["Зарплата.pdf"]
    await answer_item(cluster, "Это не тот файл.")
    assert "Зарплата.pdf" in await open_inbox(
        cluster, ru("inbox-only-files", kind="document"), ru("record-delete")
    )
    await cluster.presses(ORGANISER, ru("record-delete-yes"))
    await wait(cluster)
    assert file_names(cluster, SECOND_ORGANISER) == []
    assert await cluster.rows("SELECT name FROM files") == []
    assert await reply_to_newest(cluster, ANNA, "Простите") == SENT
    assert "Это не тот файл." in await let_staff_hear(cluster)


async def test_stranger_sends_text_only_and_is_told_so(cluster: World) -> None:
    await cluster.says(STRANGER, "До согласия")
    assert await cluster.rows("SELECT 1 FROM inbox_items") == []
    await start_and_consent(cluster, STRANGER)
    cluster.telegram.send_voice(STRANGER)
    await cluster.settle()
    assert "Напишите организаторам текстом" in cluster.screen(STRANGER)
    assert await cluster.rows("SELECT 1 FROM files") == []
    await cluster.says(STRANGER, "Как вступить?")
    await cluster.presses(STRANGER, SEND)
    assert "без организации" in await let_staff_hear(cluster)
    await answer_item(cluster, "Подайте заявку.")
    assert "Подайте заявку." in cluster.screen(STRANGER)


async def test_erasure_does_not_reset_a_strangers_limit(cluster: World) -> None:
    await start_and_consent(cluster, STRANGER)
    for number in range(services.STRANGER_DAILY_ITEMS):
        assert await write_to_organisers(cluster, STRANGER, f"Вопрос {number}") == SENT
        cluster.clock.tick(minutes=3)
    await cluster.says(STRANGER, "/forget")
    await cluster.presses(STRANGER, ru("erase-yes"))
    await start_and_consent(cluster, STRANGER)
    await cluster.says(STRANGER, "Снова я")
    await cluster.presses(STRANGER, SEND)
    assert "слишком много" in cluster.alert(STRANGER)
    cluster.clock.tick(days=1)
    assert await cluster.presses(STRANGER, SEND) == SENT


async def test_erasure_removes_messages_answers_and_files(cluster: World) -> None:
    await write_to_organisers(cluster, ANNA, QUESTION)
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    await let_staff_hear(cluster)
    await answer_item(cluster, "Можно вдвоём.")
    await cluster.says(ANNA, "Не отправлено", "/mydata")
    assert QUESTION in last_file(cluster, ANNA).decode()
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, ru("erase-yes"))
    for table in ("inbox_items", "inbox_answers", "files"):
        assert await cluster.rows(f"SELECT 1 FROM {table}") == []
    assert "вдвоём" not in str(await cluster.rows("SELECT body FROM outbox"))


async def test_unsent_message_and_its_file_are_deleted_after_a_week(cluster: World) -> None:
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    cluster.clock.tick(days=7)
    await cluster.app.cleanup.purge_expired()
    assert await cluster.rows("SELECT id FROM inbox_items UNION SELECT id FROM files") == []


async def test_nobody_else_reads_or_sends_a_members_message(cluster: World) -> None:
    await write_to_organisers(cluster, ANNA, QUESTION)
    await let_staff_hear(cluster)
    await answer_item(cluster, "Можно вдвоём.")
    cluster.clock.tick(minutes=3)
    await cluster.says(ANNA, "Черновик")
    boris = await ChatClient.connect(cluster, BORIS)
    for button in (
        callbacks.ShowInbox(),
        callbacks.ShowInboxItem(1),
        callbacks.ShowInboxAnswer(1),
        callbacks.SendToOrganisers(2),
    ):
        assert "вдвоём" not in await boris.send(button)
    assert await cluster.rows("SELECT state FROM inbox_items") == [("closed",), ("held",)]


async def test_member_writes_on_the_website(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, ANNA)
    await browser.opens("/")
    await browser.presses(WRITE)
    form = browser.input_form
    response = await browser.client.post(form.action, data={**form.fields, "inbox_text": QUESTION})
    assert ru("inbox-sent-from-page") in response.text
    assert QUESTION in await let_staff_hear(cluster)


async def test_no_words_send_a_held_voice(cluster: World) -> None:
    await announce(cluster)
    notice_id = cluster.messages(ANNA)[-1]["message_id"]
    cluster.telegram.send_voice(ANNA)
    await cluster.settle()
    assert await reply_to_newest(cluster, ANNA, "Нет") == ru("inbox-offer")
    assert await cluster.says(ANNA, "Да, отправьте") == ru("inbox-offer")
    cluster.telegram.say(ANNA, QUESTION, reply_to=notice_id)
    await cluster.settle()
    assert QUESTION in await let_staff_hear(cluster)
    assert len(texts(cluster, ORGANISER, "Пишет")) == 1
    assert not any(each.get("voice") for each in cluster.messages(ORGANISER))


async def test_a_member_cannot_store_texts_without_end(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(services, "DAILY_HELD_MESSAGES", 2)
    assert await cluster.says(ANNA, "Раз", "Два", "Три") == ru("inbox-enough")
    assert await cluster.rows("SELECT count(*) FROM inbox_items") == [(2,)]
    assert await write_to_organisers(cluster, ANNA, QUESTION) == SENT
    cluster.clock.tick(days=1)
    assert await cluster.says(ANNA, "Три") == ru("inbox-offer")


async def test_a_text_right_after_an_answer_is_only_offered(cluster: World) -> None:
    await write_to_organisers(cluster, ANNA, QUESTION)
    await let_staff_hear(cluster)
    await reply_to_newest(cluster, ORGANISER, "Можно.")
    assert ru("announcement-offer") in await cluster.says(ORGANISER, "долги соседа")
    assert await cluster.says(ANNA, "банкротство") == ru("inbox-offer")
    assert "банкротство" not in await let_staff_hear(cluster)
    assert not texts(cluster, ANNA, "долги")


@pytest.mark.parametrize(
    "typed", ["[устав](https://bad.example/a)", "устав (https://bad.example/a)"]
)
async def test_staff_see_where_a_strangers_link_leads(cluster: World, typed: str) -> None:
    await start_and_consent(cluster, STRANGER)
    await write_to_organisers(cluster, STRANGER, typed)

    assert "устав (https://bad.example/a)" in await let_staff_hear(cluster)
