"""Groups, forums and channels of the fake Telegram."""

from __future__ import annotations

from collections.abc import Callable

import pytest
import telegram as ptb

from bot.sandbox.telegram.models import Json, Person
from tests.support.bot_api_schema import parse
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.fake_telegram import Clock
from tests.support.presses import press_label

CallApi = Callable[..., Json]
ApiError = Callable[..., str]
BOT_LINK = "https://t.me/veche_sandbox_bot"
BUTTONS = {"inline_keyboard": [[{"text": "Буду", "callback_data": "yes"}]]}


def take_updates(telegram: ExtendedTelegram) -> list[ptb.Update]:
    """Acknowledge the pending updates and return them; the schema must have every field."""
    bodies = telegram.call("getUpdates", {}).body["result"]
    telegram.data.updates.clear()
    return [parse(ptb.Update, body) for body in bodies]


def test_group_link_adds_the_bot_once_and_sends_the_code_each_time(
    telegram: ExtendedTelegram, anna: Person
) -> None:
    group = telegram.add_group("Кластер", [anna.id], with_bot=False)
    telegram.say(anna.id, "/menu", chat_id=group.id)
    assert take_updates(telegram) == []
    telegram.open_link(anna.id, f"{BOT_LINK}?startgroup=g-1", chat_id=group.id)
    status, service, command = take_updates(telegram)
    assert status.my_chat_member.new_chat_member.status == "member"
    assert [user.id for user in service.message.new_chat_members] == [telegram.bot_id]
    assert command.message.text == "/start@veche_sandbox_bot g-1"
    assert command.effective_user.id == anna.id

    telegram.open_link(anna.id, f"{BOT_LINK}?startgroup=g-2", chat_id=group.id, anonymously=True)
    [command] = take_updates(telegram)
    assert command.message.text == "/start@veche_sandbox_bot g-2"
    assert command.message.sender_chat.id == group.id


@pytest.mark.parametrize(
    "url",
    [
        "https://t.me/other_bot?start=a",
        f"{BOT_LINK}?start=a:1",
        f"{BOT_LINK}?start={'a' * 65}",
        f"{BOT_LINK}?startgroup=a",
        f"{BOT_LINK}?startchannel",
    ],
)
def test_link_that_cannot_start_the_private_chat_is_refused(
    telegram: ExtendedTelegram, anna: Person, api_error: ApiError, url: str
) -> None:
    with pytest.raises(ValueError, match=r"t\.me"):
        telegram.open_link(anna.id, url)
    query = telegram.press(anna.id, None, "x")
    error = api_error("answerCallbackQuery", callback_query_id=query, url=url)
    assert error == "Bad Request: URL_INVALID"


def test_channel_link_carries_no_code_and_posts_have_no_author(
    telegram: ExtendedTelegram, anna: Person, ivan: Person
) -> None:
    channel = telegram.add_channel("Новости", anna.id, ivan.id)
    telegram.open_link(anna.id, f"{BOT_LINK}?startchannel&admin=post_messages", chat_id=channel.id)
    [status] = take_updates(telegram)
    assert status.my_chat_member.new_chat_member.status == "administrator"
    telegram.say(anna.id, "Новость", chat_id=channel.id)
    [update] = take_updates(telegram)
    assert (update.channel_post.from_user, update.channel_post.sender_chat.id) == (None, channel.id)
    with pytest.raises(ValueError, match="only administrators"):
        telegram.say(ivan.id, "А я?", chat_id=channel.id)


def test_administrator_bot_receives_all_talk(telegram: ExtendedTelegram, anna: Person) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    telegram.set_bot_status(anna.id, group.id, "administrator")
    telegram.say(anna.id, "/ban@another_bot", chat_id=group.id)
    assert take_updates(telegram)[-1].message.text == "/ban@another_bot"


def test_answer_to_a_subscriber_who_never_started_the_bot_opens_the_private_chat(
    telegram: ExtendedTelegram, anna: Person, ivan: Person, call_api: CallApi
) -> None:
    channel = telegram.add_channel("Новости", anna.id, ivan.id)
    telegram.set_bot_status(anna.id, channel.id, "administrator")
    card = call_api("sendMessage", chat_id=channel.id, text="Собрание", reply_markup=BUTTONS)
    press_label(telegram, ivan.id, card["message_id"], "Буду", chat_id=channel.id)
    query = take_updates(telegram)[-1].callback_query
    assert (query.from_user.id, query.message.chat.id) == (ivan.id, channel.id)
    call_api("answerCallbackQuery", callback_query_id=query.id, url=f"{BOT_LINK}?start=m-1")
    assert not ivan.started
    telegram.open_link(ivan.id, telegram.callback_answer(query.id)["url"])
    assert telegram.history(ivan.id)[-1]["text"] == "/start m-1"


def test_message_in_a_topic_names_it_and_replies_to_its_creation(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    forum = telegram.add_group("Кластер", [anna.id], kind="forum")
    topic = telegram.add_topic(forum.id, "Собрания")
    telegram.say(anna.id, "/menu", chat_id=forum.id, thread_id=topic)
    message = take_updates(telegram)[-1].message
    assert message.chat.is_forum
    assert (message.message_thread_id, message.is_topic_message) == (topic, True)
    assert message.reply_to_message.forum_topic_created.name == "Собрания"
    call_api("sendMessage", chat_id=forum.id, text="В тему", message_thread_id=topic)
    call_api("sendMessage", chat_id=forum.id, text="Всем")
    threads = [m["thread_id"] for m in telegram.history(anna.id, forum.id)]
    assert threads == [topic, topic, None]


def test_reply_in_a_supergroup_has_a_thread_that_is_not_a_topic(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi, api_error: ApiError
) -> None:
    group = telegram.add_group("Кластер", [anna.id], kind="supergroup")
    first = call_api("sendMessage", chat_id=group.id, text="Кто за?")["message_id"]
    telegram.say(anna.id, "Я", chat_id=group.id, reply_to=first)
    message = take_updates(telegram)[-1].message
    assert (message.message_thread_id, message.is_topic_message) == (first, None)
    error = api_error("sendMessage", chat_id=group.id, text="x", message_thread_id=first)
    assert error == "Bad Request: message thread not found"


def test_closed_and_deleted_topics_refuse_messages(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi, api_error: ApiError
) -> None:
    forum = telegram.add_group("Кластер", [anna.id], kind="forum")
    topic = telegram.add_topic(forum.id, "Собрания")
    post = {"chat_id": forum.id, "text": "x", "message_thread_id": topic}
    telegram.close_topic(forum.id, topic)
    assert api_error("sendMessage", **post) == "Bad Request: TOPIC_CLOSED"
    telegram.reopen_topic(forum.id, topic)
    sent = call_api("sendMessage", **post)["message_id"]
    telegram.delete_topic(forum.id, topic)
    assert api_error("sendMessage", **post) == "Bad Request: message thread not found"
    error = api_error("editMessageText", chat_id=forum.id, message_id=sent, text="y")
    assert error == "Bad Request: message to edit not found"


def test_upgrade_is_told_in_both_chats_and_to_a_send_but_not_to_an_edit(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    old = telegram.add_group("Кластер", [anna.id]).id
    sent = call_api("sendMessage", chat_id=old, text="x")["message_id"]
    take_updates(telegram)
    new = telegram.upgrade_to_supergroup(old, by=anna.id).id
    status, in_old, in_new = take_updates(telegram)
    assert status.my_chat_member.chat.id == new
    assert (in_old.message.chat_id, in_old.message.migrate_to_chat_id) == (old, new)
    assert (in_new.message.chat_id, in_new.message.migrate_from_chat_id) == (new, old)
    params = {"chat_id": old, "message_id": sent, "text": "y"}
    assert telegram.call("sendMessage", params).body["parameters"] == {"migrate_to_chat_id": new}
    edit = telegram.call("editMessageText", params)
    assert (edit.status, "parameters" in edit.body) == (400, False)


@pytest.mark.parametrize(
    ("status", "error"),
    [
        ("kicked", "Forbidden: bot was kicked from the supergroup chat"),
        ("left", "Forbidden: bot is not a member of the supergroup chat"),
        ("restricted", "Bad Request: not enough rights to send text messages to the chat"),
    ],
)
def test_bot_without_the_right_cannot_write(
    telegram: ExtendedTelegram, anna: Person, api_error: ApiError, status: str, error: str
) -> None:
    group = telegram.add_group("Кластер", [anna.id], kind="supergroup")
    telegram.set_bot_status(anna.id, group.id, status)
    assert take_updates(telegram)[-1].my_chat_member.new_chat_member.status == status
    assert api_error("sendMessage", chat_id=group.id, text="x") == error


def test_administrators_are_listed_with_their_status(
    telegram: ExtendedTelegram, anna: Person, ivan: Person, call_api: CallApi
) -> None:
    group = telegram.add_group("Кластер", [anna.id, ivan.id])

    def list_statuses() -> dict[int, str]:
        body = call_api("getChatAdministrators", chat_id=group.id)
        return {admin.user.id: admin.status for admin in ptb.ChatMember.de_list(body, None)}

    assert list_statuses() == {anna.id: "creator"}
    group.admin_ids.append(ivan.id)
    assert list_statuses() == {anna.id: "creator", ivan.id: "administrator"}


def test_sends_and_edits_share_twenty_a_minute(
    telegram: ExtendedTelegram, anna: Person, clock: Clock, call_api: CallApi, api_error: ApiError
) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    telegram.rate_limits.enabled = True
    sent = call_api("sendMessage", chat_id=group.id, text="x")["message_id"]
    card = {"chat_id": group.id, "message_id": sent}
    for count in range(19):
        clock.tick(seconds=1)
        call_api("editMessageText", **card, text=str(count))
    assert api_error("editMessageText", **card, text="y") == "Too Many Requests: retry after 41"
    assert api_error("sendMessage", chat_id=group.id, text="y").startswith("Too Many Requests")
