"""What users of the fake Telegram can do and see."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from bot.sandbox.telegram.models import Change, Json, Person
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.fake_telegram import Clock
from tests.support.presses import press_label

CallApi = Callable[..., Any]


def inline_keyboard(*labels: str) -> Json:
    return {"inline_keyboard": [[{"text": label, "callback_data": label}] for label in labels]}


def get_updates(telegram: ExtendedTelegram) -> list[Json]:
    return telegram.call("getUpdates", {}).body["result"]


def test_start_opens_the_chat_and_passes_the_deep_link_payload(
    telegram: ExtendedTelegram, ivan: Person, call_api: CallApi
) -> None:
    telegram.start(ivan.id, "invite42")
    message = get_updates(telegram)[-1]["message"]
    assert message["text"] == "/start invite42"
    assert message["entities"] == [{"type": "bot_command", "offset": 0, "length": 6}]
    assert message["from"]["language_code"] == "en"
    call_api("sendMessage", chat_id=ivan.id, text="Hello")
    assert [m["text"] for m in telegram.history(ivan.id)] == ["/start invite42", "Hello"]


def test_private_chat_is_hidden_from_other_people(
    telegram: ExtendedTelegram, anna: Person, ivan: Person, call_api: CallApi
) -> None:
    call_api("sendMessage", chat_id=anna.id, text="Только вам")
    assert "Только вам" not in [m["text"] for m in telegram.history(ivan.id)]
    with pytest.raises(KeyError):
        telegram.history(ivan.id, anna.id)


def test_long_text_is_split_into_messages(telegram: ExtendedTelegram, anna: Person) -> None:
    telegram.say(anna.id, "я" * 4097)
    assert [len(u["message"]["text"]) for u in get_updates(telegram)] == [4096, 1]


def test_control_characters_are_stripped(telegram: ExtendedTelegram, anna: Person) -> None:
    telegram.say(anna.id, "  ООО\0 \u202e«Рога»\r\n ")
    assert get_updates(telegram)[-1]["message"]["text"] == "ООО  «Рога»"


def test_empty_text_cannot_be_sent(telegram: ExtendedTelegram, anna: Person) -> None:
    with pytest.raises(ValueError, match="empty"):
        telegram.say(anna.id, " ")


def test_callback_answer_is_shown_as_an_alert(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    sent = call_api(
        "sendMessage", chat_id=anna.id, text="Да?", reply_markup=inline_keyboard("Да", "Нет")
    )
    query = press_label(telegram, anna.id, sent["message_id"], "Нет")
    assert query is not None
    assert telegram.callback_answer(query) is None
    call_api("answerCallbackQuery", callback_query_id=query, text="Учтено", show_alert=True)
    assert telegram.callback_answer(query) == {"text": "Учтено", "show_alert": True}
    assert [alert["text"] for alert in telegram.alerts(anna.id)] == ["Учтено"]


def test_exact_button_label_is_preferred_to_a_partial_match(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    markup = inline_keyboard("Отклонить всё", "Отклонить")
    sent = call_api("sendMessage", chat_id=anna.id, text="?", reply_markup=markup)["message_id"]
    press_label(telegram, anna.id, sent, "Отклонить")
    press_label(telegram, anna.id, sent, "всё")
    pressed = [u["callback_query"]["data"] for u in get_updates(telegram)]
    assert pressed == ["Отклонить", "Отклонить всё"]
    with pytest.raises(LookupError, match="Принять"):
        press_label(telegram, anna.id, sent, "Принять")


def test_url_button_sends_no_update(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    markup = {"inline_keyboard": [[{"text": "Сайт", "url": "https://ya.ru"}]]}
    sent = call_api("sendMessage", chat_id=anna.id, text="?", reply_markup=markup)["message_id"]
    assert press_label(telegram, anna.id, sent, "Сайт") is None
    assert get_updates(telegram) == []


def test_forged_callback_data_is_passed_unchanged(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    sent = call_api("sendMessage", chat_id=anna.id, text="?", reply_markup=inline_keyboard("Да"))[
        "message_id"
    ]
    telegram.press(anna.id, sent, "a:1;DROP TABLE")
    assert get_updates(telegram)[-1]["callback_query"]["data"] == "a:1;DROP TABLE"


def test_callback_from_a_deleted_message_has_a_zero_date(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    sent = call_api("sendMessage", chat_id=anna.id, text="?", reply_markup=inline_keyboard("Да"))[
        "message_id"
    ]
    call_api("deleteMessage", chat_id=anna.id, message_id=sent)
    telegram.press(anna.id, sent, "Да")
    assert get_updates(telegram)[-1]["callback_query"]["message"]["date"] == 0
    assert telegram.history(anna.id)[-1]["deleted"] is True


def test_shared_contact_has_the_user_id_of_its_owner(
    telegram: ExtendedTelegram, anna: Person, ivan: Person
) -> None:
    telegram.share_contact(anna.id, "+79130000001")
    telegram.share_contact(anna.id, "+79130000002", of=ivan.id)
    own_contact, other_contact = (u["message"]["contact"] for u in get_updates(telegram))
    assert (own_contact["user_id"], own_contact["last_name"]) == (anna.id, "Белова")
    assert (other_contact["user_id"], other_contact["phone_number"]) == (ivan.id, "+79130000002")


def test_edit_changes_the_message_in_place(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi, clock: Clock
) -> None:
    sent = call_api(
        "sendMessage", chat_id=anna.id, text="Шаг 1", reply_markup=inline_keyboard("Дальше")
    )
    clock.tick(seconds=5)
    call_api("editMessageText", chat_id=anna.id, message_id=sent["message_id"], text="Шаг 2")
    message = telegram.history(anna.id)[-1]
    assert (message["text"], message["buttons"], message["edited"] - message["date"]) == (
        "Шаг 2",
        [],
        5,
    )


def test_buttons_can_be_removed_without_changing_the_text(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    sent = call_api("sendMessage", chat_id=anna.id, text="?", reply_markup=inline_keyboard("Да"))[
        "message_id"
    ]
    call_api("editMessageReplyMarkup", chat_id=anna.id, message_id=sent)
    assert telegram.history(anna.id)[-1]["buttons"] == []
    assert telegram.history(anna.id)[-1]["text"] == "?"


def test_blocking_and_unblocking_send_updates(telegram: ExtendedTelegram, anna: Person) -> None:
    telegram.block(anna.id)
    telegram.block(anna.id)
    telegram.unblock(anna.id)
    statuses = [u["my_chat_member"]["new_chat_member"]["status"] for u in get_updates(telegram)]
    assert statuses == ["kicked", "member"]


def test_writing_to_a_blocked_bot_unblocks_it_first(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    telegram.block(anna.id)
    telegram.say(anna.id, "Я вернулась")
    assert [next(k for k in u if k != "update_id") for u in get_updates(telegram)] == [
        "my_chat_member",
        "my_chat_member",
        "message",
    ]
    call_api("sendMessage", chat_id=anna.id, text="С возвращением")


def test_deleted_account_cannot_send_messages(telegram: ExtendedTelegram, anna: Person) -> None:
    telegram.deactivate(anna.id)
    with pytest.raises(ValueError, match="deleted"):
        telegram.say(anna.id, "Это я")


def test_person_cannot_edit_the_bots_message(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    sent = call_api("sendMessage", chat_id=anna.id, text="Слово бота")["message_id"]
    with pytest.raises(ValueError, match="no message"):
        telegram.edit(anna.id, sent, "Другое")


@pytest.mark.parametrize(
    ("text", "is_delivered"),
    [
        ("/menu", True),
        ("/menu@veche_sandbox_bot", True),
        ("/menu@another_bot", False),
        ("Просто разговор", False),
        ("@veche_sandbox_bot, когда встреча?", False),
        ("/start@veche_sandbox_bot\ncode", True),
    ],
)
def test_bot_receives_only_group_messages_addressed_to_it(
    telegram: ExtendedTelegram, anna: Person, text: str, is_delivered: bool
) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    telegram.data.updates.clear()
    telegram.say(anna.id, text, chat_id=group.id)
    received = [u["message"]["text"] for u in get_updates(telegram) if "message" in u]
    assert received == ([text] if is_delivered else [])


def test_bot_receives_group_replies_to_its_messages(
    telegram: ExtendedTelegram, anna: Person, ivan: Person, call_api: CallApi
) -> None:
    group = telegram.add_group("Кластер", [anna.id, ivan.id])
    sent = call_api("sendMessage", chat_id=group.id, text="Кто за?")["message_id"]
    telegram.say(ivan.id, "Я", chat_id=group.id, reply_to=sent)
    assert get_updates(telegram)[-1]["message"]["reply_to_message"]["message_id"] == sent
    assert [m["text"] for m in telegram.history(anna.id, group.id)] == ["Кто за?", "Я"]


def test_anonymous_administrator_appears_as_the_group(
    telegram: ExtendedTelegram, anna: Person
) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    telegram.say_anonymously(anna.id, "/menu", chat_id=group.id)
    message = get_updates(telegram)[-1]["message"]
    assert (message["from"]["username"], message["from"]["is_bot"]) == ("GroupAnonymousBot", True)
    assert message["sender_chat"]["id"] == group.id


def test_unread_messages_are_counted_until_the_chat_is_opened(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    telegram.mark_read(anna.id)
    for text in ("раз", "два"):
        call_api("sendMessage", chat_id=anna.id, text=text)
    dialog = telegram.dialogs(anna.id)[0]
    assert (dialog["title"], dialog["unread"], dialog["last"]["text"]) == ("Вече", 2, "два")
    telegram.mark_read(anna.id, anna.id)
    assert telegram.dialogs(anna.id)[0]["unread"] == 0


def test_listeners_are_notified_of_every_change(
    telegram: ExtendedTelegram, anna: Person, call_api: CallApi
) -> None:
    changes: list[Change] = []
    telegram.change_listeners.append(changes.append)
    before = telegram.revision
    call_api("sendChatAction", chat_id=anna.id, action="typing")
    sent = call_api("sendMessage", chat_id=anna.id, text="x")["message_id"]
    call_api("editMessageText", chat_id=anna.id, message_id=sent, text="y")
    call_api("deleteMessage", chat_id=anna.id, message_id=sent)
    kinds = [change.kind for change in changes if change.chat_id == anna.id]
    assert kinds == ["typing", "message", "edit", "delete"]
    assert telegram.revision == before + len(changes)


def test_command_menu_is_chosen_by_scope_and_language(
    telegram: ExtendedTelegram, anna: Person, ivan: Person, call_api: CallApi
) -> None:
    def menu(name: str) -> list[Json]:
        return [{"command": name, "description": name}]

    def visible_commands(person: Person) -> list[str]:
        return [command["command"] for command in telegram.commands(person.id)]

    call_api("setMyCommands", commands=menu("start"))
    assert (visible_commands(anna), visible_commands(ivan)) == (["start"], ["start"])
    private_scope = {"type": "all_private_chats"}
    call_api("setMyCommands", commands=menu("help"), scope=private_scope, language_code="en")
    assert (visible_commands(anna), visible_commands(ivan)) == (["start"], ["help"])
    chat_scope = {"type": "chat", "chat_id": anna.id}
    call_api("setMyCommands", commands=menu("tasks"), scope=chat_scope)
    assert visible_commands(anna) == ["tasks"]
    assert call_api("getMyCommands", scope=chat_scope) == menu("tasks")
    call_api("deleteMyCommands", scope=chat_scope)
    assert visible_commands(anna) == ["start"]


def test_descriptions_are_saved(telegram: ExtendedTelegram, call_api: CallApi) -> None:
    call_api("setMyDescription", description="Совет кластера", language_code="ru")
    call_api("setMyShortDescription", short_description="Вече")
    assert telegram.data.descriptions["description|ru"] == "Совет кластера"
    assert call_api("getMyShortDescription") == {"short_description": "Вече"}
    assert call_api("getMyDescription", language_code="en") == {"description": ""}


def test_menu_button_is_saved(call_api: CallApi, api_error: CallApi) -> None:
    call_api("setChatMenuButton", menu_button={"type": "commands"})
    assert call_api("getChatMenuButton") == {"type": "commands"}
    assert "Unsupported" in api_error("setChatMenuButton", menu_button={"type": "list"})


def test_button_style_is_kept_if_it_is_known(
    anna: Person, call_api: CallApi, api_error: CallApi
) -> None:
    def markup(style: str) -> Json:
        return {"inline_keyboard": [[{"text": "Да", "callback_data": "1", "style": style}]]}

    sent = call_api("sendMessage", chat_id=anna.id, text="?", reply_markup=markup("danger"))
    assert sent["reply_markup"] == markup("danger")
    assert "style" in api_error(
        "sendMessage", chat_id=anna.id, text="?", reply_markup=markup("red")
    )


def test_date_entity_needs_a_valid_time_and_format(
    anna: Person, call_api: CallApi, api_error: CallApi
) -> None:
    def message(attributes: str) -> Json:
        text = f"до <tg-time {attributes}>среды</tg-time>"
        return {"chat_id": anna.id, "text": text, "parse_mode": "HTML"}

    [entity] = call_api("sendMessage", **message('unix="1800000000" format="wDt"'))["entities"]
    assert entity == {
        "type": "date_time",
        "offset": 3,
        "length": 5,
        "unix_time": 1800000000,
        "date_time_format": "wDt",
    }
    for attributes in ('unix="soon"', 'format="t"', 'unix="1800000000" format="rt"'):
        assert "Invalid date" in api_error("sendMessage", **message(attributes))


def test_mention_of_an_unknown_user_is_dropped(anna: Person, call_api: CallApi) -> None:
    text = f"<a href='tg://user?id={anna.id}'>Анна</a> <a href='tg://user?id=42'>Некто</a>"
    sent = call_api("sendMessage", chat_id=anna.id, text=text, parse_mode="HTML")
    assert [(e["type"], e["user"]["first_name"]) for e in sent["entities"]] == [
        ("text_mention", "Анна")
    ]
