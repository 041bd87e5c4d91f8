"""Connecting a group, topic or channel, and what happens when posting there fails."""

from __future__ import annotations

import pytest

from bot.features.groups.callbacks import ShowGroupChats
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.text import plain_spaces
from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ORGANISER,
    SECOND_ORGANISER,
    compose_announcement,
)
from tests.support.steps.assembly import add_body
from tests.support.steps.callbacks import press
from tests.support.steps.groups import (
    TITLE,
    connect_group,
    get_link,
    list_messages,
    list_posts,
    press_in_group,
)
from tests.support.steps.meetings import call_meeting, edit_meeting, open_meeting
from tests.support.steps.polls import send_poll
from tests.support.steps.records import (
    NOTICE,
    announce,
    delete,
    edit,
    open_card,
    pass_time,
    texts,
    wait,
)
from tests.support.users import STRANGER
from tests.support.world import MORE, World

IN_GROUP = (ru("label-announcement_groups"), TITLE, ru("form-complete"))
FAILED = "Бот не может писать"


async def open_link(world: World, person: int, link: str, chat_id: int, **options: bool) -> str:
    world.telegram.open_link(person, link, chat_id=chat_id, **options)
    await wait(world)
    return world.telegram.history(person, chat_id)[-1]["text"]


def as_command(link: str) -> str:
    return f"/start@veche_sandbox_bot {link.partition('=')[2]}"


@pytest.mark.parametrize("anonymously", [False, True])
@pytest.mark.essential
async def test_any_administrator_connects_a_group_and_it_gets_the_current_events(
    cluster: World, anonymously: bool
) -> None:
    await call_meeting(cluster, title="Прошлое", when="16.02.2026 10:00")
    await call_meeting(cluster)
    await send_poll(cluster)
    chat = cluster.telegram.add_group(
        TITLE, [STRANGER, ORGANISER], kind="supergroup", with_bot=False
    )
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, MORE, ru("menu-preferences"), ru("group-chats"))
    link = cluster.messages(ORGANISER)[-1]["buttons"][0][0]["url"]

    await open_link(cluster, STRANGER, link, chat.id, anonymously=anonymously)
    await wait(cluster)

    meeting, poll = list_posts(cluster, chat.id)
    assert meeting.startswith("Общее собрание участников")
    assert "Где встретимся?" in poll
    assert texts(cluster, SECOND_ORGANISER, f"Подключено: «{TITLE}»")


async def test_a_link_works_once_and_only_for_an_administrator(cluster: World) -> None:
    link = await get_link(cluster)
    first, second = (cluster.telegram.add_group(TITLE, [ORGANISER, ANNA]).id for _ in range(2))
    await wait(cluster)
    assert "только её администратор" in await open_link(cluster, ANNA, link, first)
    assert "уже использована" in await open_link(cluster, ORGANISER, f"{link}0", first)
    assert "уже использована" in await open_link(cluster, ORGANISER, link, second), "copied"
    assert "Подключено" in await open_link(cluster, ORGANISER, link, first)
    assert "уже использована" in await open_link(cluster, ORGANISER, link, first)
    assert len(await cluster.rows("SELECT 1 FROM group_chats")) == 1


@pytest.mark.parametrize(
    "command", ["/start «{code}». Спасибо", "/start {link}", "/start @bot {code}"]
)
async def test_a_command_copied_with_stray_characters_connects(
    cluster: World, command: str
) -> None:
    link = await get_link(cluster)
    text = command.format(link=link, code=link.partition("=")[2])
    chat = cluster.telegram.add_group(TITLE, [ORGANISER])
    await wait(cluster)
    cluster.telegram.say(ORGANISER, text, chat_id=chat.id)
    await cluster.settle()
    assert "Подключено" in list_messages(cluster, chat.id)[-1]["text"]


async def test_the_link_and_the_command_work_when_copied_from_the_screen(cluster: World) -> None:
    link = await get_link(cluster)
    lines = cluster.telegram.history(ORGANISER)[-1]["text"].splitlines()
    assert link in lines
    chat = cluster.telegram.add_group(TITLE, [ORGANISER])
    await wait(cluster)
    cluster.telegram.say(ORGANISER, lines[-1], chat_id=chat.id)
    await cluster.settle()
    assert "Подключено" in list_messages(cluster, chat.id)[-1]["text"]


@pytest.mark.parametrize("reason", ["expired", "organiser left", "other body"])
async def test_a_link_that_is_old_or_altered_connects_nothing(cluster: World, reason: str) -> None:
    link = await get_link(cluster)
    if reason == "expired":
        cluster.clock.tick(days=8)
    elif reason == "organiser left":
        await cluster.execute("UPDATE organisers SET ended_at = 1")
    else:
        link = link.replace("=1-", f"={await add_body(cluster, 'Совет', [1])}-")
    chat = cluster.telegram.add_group(TITLE, [ORGANISER])
    assert "устарела" in await open_link(cluster, ORGANISER, link, chat.id)
    assert await cluster.rows("SELECT 1 FROM group_chats") == []


async def test_a_bot_that_is_added_without_a_link_says_how_to_connect(cluster: World) -> None:
    chat = cluster.telegram.add_group(TITLE, [ORGANISER], with_bot=False)
    cluster.telegram.open_link(
        ORGANISER, "https://t.me/veche_sandbox_bot?startgroup=", chat_id=chat.id
    )
    await call_meeting(cluster)
    await wait(cluster)
    assert "по ссылке от организатора" in list_messages(cluster, chat.id)[0]["text"]
    assert list_posts(cluster, chat.id) == []


async def test_a_group_gets_only_its_own_bodys_events(cluster: World, group: int) -> None:
    council = await connect_group(cluster, body_id=await add_body(cluster, "Совет", [1, 2]))
    await call_meeting(cluster, title="Заседание совета", body="Совет")
    await send_poll(cluster)
    await wait(cluster)
    assert [post.splitlines()[0] for post in list_posts(cluster, council)] == ["Заседание совета"]
    assert list_posts(cluster, group) == list_posts(cluster, group, "Где встретимся?") != []


@pytest.mark.parametrize("owner", [ORGANISER, ANNA])
async def test_a_channel_is_connected_by_an_organiser_or_with_the_command(
    cluster: World, owner: int
) -> None:
    channel = cluster.telegram.add_channel(TITLE, owner, ANNA, ORGANISER).id
    cluster.telegram.set_bot_status(owner, channel, "administrator")
    await wait(cluster)
    if owner != ORGANISER:
        assert await cluster.rows("SELECT 1 FROM group_chats") == []
        cluster.telegram.say(owner, as_command(await get_link(cluster)), chat_id=channel)
    await call_meeting(cluster)
    await wait(cluster)
    assert "Ответ записан" in await press_in_group(cluster, channel, ANNA, ru("rsvp-coming"))


async def test_posts_go_to_the_topic_and_a_closed_one_is_reported(cluster: World) -> None:
    forum = await connect_group(cluster, kind="forum")
    topic, talk = (cluster.telegram.add_topic(forum, name) for name in ("Новости", "Разговоры"))
    command = as_command(await get_link(cluster))
    cluster.telegram.say(ORGANISER, command, chat_id=forum, thread_id=topic)
    await wait(cluster)
    cluster.telegram.say(ORGANISER, "/menu", chat_id=forum, thread_id=talk)
    await wait(cluster)
    assert list_messages(cluster, forum)[-1]["thread_id"] == talk

    cluster.telegram.close_topic(forum, topic)
    await call_meeting(cluster)
    await announce(cluster, *IN_GROUP, files=("План.pdf", "Смета.pdf"))
    await wait(cluster)
    [report] = texts(cluster, SECOND_ORGANISER, FAILED)
    assert "Тема закрыта" in report
    assert ru("record-post-failed") in await open_meeting(cluster)

    cluster.telegram.reopen_topic(forum, topic)
    count = len(list_messages(cluster, forum))
    await cluster.presses(SECOND_ORGANISER, ru("group-chat-again"))
    await wait(cluster)
    await wait(cluster)
    assert [each["thread_id"] for each in list_messages(cluster, forum)[count:]] == [topic] * 4
    assert ru("record-post-failed") not in await open_meeting(cluster)


@pytest.mark.parametrize("status", ["kicked", "restricted"])
async def test_a_lost_group_is_reported_once(cluster: World, group: int, status: str) -> None:
    cluster.telegram.set_bot_status(ORGANISER, group, status)
    await call_meeting(cluster)
    await wait(cluster)
    assert len(texts(cluster, SECOND_ORGANISER, FAILED)) == 1
    cluster.telegram.set_bot_status(ORGANISER, group, "member")
    await wait(cluster)
    assert len(list_posts(cluster, group, "Общее собрание")) == 1


async def test_changes_made_while_the_bot_was_out_arrive_on_resuming(
    cluster: World, group: int
) -> None:
    await call_meeting(cluster)
    await announce(cluster, *IN_GROUP)
    cluster.telegram.set_bot_status(ORGANISER, group, "kicked")
    await delete(cluster)
    await edit_meeting(cluster, ru("label-meeting_place"), "Дом учёных")
    await wait(cluster, minutes=11)
    cluster.telegram.set_bot_status(ORGANISER, group, "member")
    await wait(cluster)
    await wait(cluster)
    [card] = list_posts(cluster, group)
    assert "Дом учёных" in card


async def test_a_deleted_topic_is_reported_and_the_next_one_gets_the_card(cluster: World) -> None:
    forum = await connect_group(cluster, kind="forum")
    await call_meeting(cluster)
    for name in ("Новости", "Собрания"):
        topic = cluster.telegram.add_topic(forum, name)
        command = as_command(await get_link(cluster))
        cluster.telegram.say(ORGANISER, command, chat_id=forum, thread_id=topic)
        await wait(cluster)
        await wait(cluster)
        cards = [each for each in list_messages(cluster, forum) if "Ответ" in each["text"]]
        assert [card["thread_id"] for card in cards] == [topic]
        if name == "Новости":
            cluster.telegram.delete_topic(forum, topic)
            await cluster.presses(ANNA, ru("rsvp-coming"))
            await wait(cluster)
            await wait(cluster)
            assert texts(cluster, SECOND_ORGANISER, "Тема закрыта или удалена")


async def test_a_disconnected_group_loses_its_cards_and_gets_only_recalls(
    cluster: World, group: int
) -> None:
    await send_poll(cluster)
    await announce(cluster, *IN_GROUP)
    await press(cluster, ORGANISER, ShowGroupChats())
    await cluster.presses(ORGANISER, ru("group-chat-disconnect"))
    await call_meeting(cluster)
    await wait(cluster)
    assert list_posts(cluster, group) == [NOTICE]
    await delete(cluster)
    assert list_posts(cluster, group) == []


async def test_scheduled_announcement_does_not_claim_a_group_that_was_disconnected_meanwhile(
    cluster: World, group: int
) -> None:
    in_group = ru("announcement-in-groups", names=TITLE)
    await compose_announcement(cluster)
    await cluster.presses(ORGANISER, *IN_GROUP, ru("label-announcement_send_at"))
    await cluster.says(ORGANISER, "завтра в 12:00")
    assert in_group in await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await press(cluster, ORGANISER, ShowGroupChats())
    await cluster.presses(ORGANISER, ru("group-chat-disconnect"))

    await pass_time(cluster, days=2)

    assert texts(cluster, ANNA, NOTICE)
    assert list_posts(cluster, group) == []
    assert in_group not in await open_card(cluster)


@pytest.mark.parametrize("by", [ORGANISER, None], ids=["told", "update lost"])
async def test_cards_follow_an_upgrade_to_a_supergroup(
    cluster: World, group: int, by: int | None
) -> None:
    await call_meeting(cluster)
    await wait(cluster)
    supergroup = cluster.telegram.upgrade_to_supergroup(group, by=by).id
    await announce(cluster, *IN_GROUP)
    await wait(cluster)
    assert list_posts(cluster, supergroup, NOTICE) == [NOTICE]
    await press_in_group(cluster, supergroup, ANNA, ru("rsvp-coming"))
    await wait(cluster)
    [card] = list_posts(cluster, supergroup, "Ответ")
    assert "Ответила 1 организация из 2" in card
    assert not texts(cluster, SECOND_ORGANISER, FAILED)


@pytest.mark.parametrize("lost", ["migrate_to_chat_id", "migrate_from_chat_id"])
async def test_either_notice_of_an_upgrade_is_enough(
    cluster: World, group: int, lost: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    await call_meeting(cluster)
    await wait(cluster)
    queue = cluster.telegram.queue_update

    def queue_unless_lost(kind: str, body: dict, **options: int) -> None:
        if lost not in body:
            queue(kind, body, **options)

    monkeypatch.setattr(cluster.telegram, "queue_update", queue_unless_lost)
    supergroup = cluster.telegram.upgrade_to_supergroup(group, by=ORGANISER).id
    await wait(cluster)
    assert len(list_posts(cluster, supergroup, "Ответ")) == 1


async def test_a_card_that_cannot_be_edited_is_posted_anew(cluster: World, group: int) -> None:
    """So it is with the cards of the previous bot."""
    await call_meeting(cluster)
    await wait(cluster)
    refusal = "Bad Request: message can't be edited"
    cluster.telegram.faults.add(Fault("400", "editmessagetext", group, description=refusal))
    await cluster.presses(ANNA, ru("rsvp-coming"))
    for _ in range(2):
        await wait(cluster)
    assert "Ответила 1 организация из 2" in list_posts(cluster, group, "Ответ")[-1]


async def test_a_post_from_before_an_upgrade_is_listed_as_remaining(
    cluster: World, group: int
) -> None:
    await announce(cluster, *IN_GROUP)
    cluster.telegram.upgrade_to_supergroup(group, by=ORGANISER)
    await wait(cluster)
    assert f"У кого могло остаться\n• {TITLE}" in await delete(cluster)


async def test_a_correction_after_an_upgrade_is_posted_anew(cluster: World, group: int) -> None:
    await announce(cluster, *IN_GROUP)
    supergroup = cluster.telegram.upgrade_to_supergroup(group, by=ORGANISER).id
    await edit(cluster, text="Собрание в субботу.")
    assert len(list_posts(cluster, supergroup, "Собрание в субботу.")) == 1


async def test_other_talk_is_neither_answered_nor_stored(
    cluster: World, group: int, caplog: pytest.LogCaptureFixture
) -> None:
    cluster.telegram.set_bot_status(ORGANISER, group, "administrator")
    await wait(cluster)
    handled = await cluster.rows("SELECT count(*) FROM handled_updates")
    count = len(list_messages(cluster, group))
    for text in ("/ban спамер", "/ban@veche_sandbox_bot спамер", "/menu@other_bot", "спамер"):
        cluster.telegram.say(ANNA, text, chat_id=group)
    await wait(cluster)
    assert [each["text"] for each in list_messages(cluster, group)[count:]] == ["спамер"]
    assert await cluster.rows("SELECT count(*) FROM handled_updates") == handled
    assert "спамер" not in caplog.text


@pytest.mark.parametrize("kind", ["group", "supergroup", "forum"])
async def test_a_link_that_loses_its_code_leads_to_the_command(cluster: World, kind: str) -> None:
    chat = cluster.telegram.add_group(TITLE, [ORGANISER], kind=kind, with_bot=False)
    greeting = await open_link(
        cluster, ORGANISER, await get_link(cluster), chat.id, loses_code=True
    )
    assert "«Настройки», «Группа в Telegram», выбрать, для кого она" in plain_spaces(greeting)
    await cluster.says(ORGANISER, "/menu")
    screen = await cluster.presses(ORGANISER, "Настройки", "Группа в Telegram", "Общее собрание")
    cluster.telegram.say(ORGANISER, screen.splitlines()[-1], chat_id=chat.id)
    await wait(cluster)
    assert "Подключено" in list_messages(cluster, chat.id)[-1]["text"]
    assert cluster.telegram.data.chats[chat.id].bot_status == "member"


@pytest.mark.parametrize("refusal", ["CHAT_ADMIN_REQUIRED", "member list is inaccessible", "NEW"])
async def test_a_refused_list_of_administrators_names_the_way_out(
    cluster: World, refusal: str
) -> None:
    link = await get_link(cluster)
    chat = cluster.telegram.add_group(TITLE, [ORGANISER])
    cluster.telegram.faults.add(Fault("400", "getChatAdministrators", description=refusal))
    assert "Сделайте бота администратором" in await open_link(cluster, ORGANISER, link, chat.id)
    cluster.telegram.set_bot_status(ORGANISER, chat.id, "administrator")
    assert "Подключено" in await open_link(cluster, ORGANISER, link, chat.id)


@pytest.mark.parametrize(
    ("text", "answer"),
    [("{command}", "от имени канала"), ("/start", "Это бот"), ("/help", "Это бот")],
)
async def test_an_owner_who_writes_as_his_channel_is_answered(
    cluster: World, text: str, answer: str
) -> None:
    command = as_command(await get_link(cluster))
    chat = cluster.telegram.add_group(TITLE, [ANNA], kind="supergroup").id
    channel = cluster.telegram.add_channel("Мой канал", ANNA).id
    await wait(cluster)
    text = text.format(command=command)
    cluster.telegram.say_as_channel(ANNA, text, chat_id=chat, channel_id=channel)
    await wait(cluster)
    _greeting, reply = list_messages(cluster, chat)
    assert answer in reply["text"]
    cluster.telegram.say(ANNA, command, chat_id=chat)
    await wait(cluster)
    assert "Подключено" in list_messages(cluster, chat)[-1]["text"]
