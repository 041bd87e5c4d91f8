"""Decoding Telegram updates into channel-independent events."""

from __future__ import annotations

from typing import Any

import pytest
from telegram import Update

from bot.channels.telegram.decode import decode_update
from bot.features.groups.models import GroupCommand, GroupPress
from bot.framework.feature import Command
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import (
    ButtonPress,
    FileMessage,
    InboundEvent,
    IncomingUpdate,
    MessageEdit,
    OtherContent,
    ReachabilityChange,
    TextMessage,
)

ANNA = {"id": 201, "is_bot": False, "first_name": "Анна", "last_name": "Демидова"}
OTHER_BOT = {"id": 999, "is_bot": True, "first_name": "Bot", "username": "other_bot"}
GROUP_BOT = {"id": 1087968824, "is_bot": True, "first_name": "Group", "username": "GroupBot"}
PRIVATE = {"id": 201, "type": "private", "first_name": "Анна"}
GROUP = {"id": -1001, "type": "supergroup", "title": "Кластер"}
SMALL_GROUP = {"id": -5, "type": "group", "title": "Рабочая группа"}
CHANNEL = {"id": -1002, "type": "channel", "title": "Новости"}
ANNA_SENDER = Sender(telegram_address(201), "Анна Демидова")


def make_update(**fields: Any) -> Update:
    return Update.de_json({"update_id": 7, **fields})


def make_message(chat: dict[str, Any] = PRIVATE, **overrides: Any) -> dict[str, Any]:
    """Return the JSON of a message from Anna, omitting fields set to None."""
    fields = {"message_id": 50, "date": 1, "chat": chat, "from": ANNA} | overrides
    return {name: value for name, value in fields.items() if value is not None}


def decode_test_message(chat: dict[str, Any] = PRIVATE, **overrides: Any) -> IncomingUpdate | None:
    return decode_update(make_update(message=make_message(chat, **overrides)))


def decoded_event(**overrides: Any) -> InboundEvent:
    incoming = decode_test_message(**overrides)
    assert incoming is not None
    return incoming.event


def decode_test_callback(**overrides: Any) -> IncomingUpdate | None:
    fields = {
        "id": "q1",
        "from": ANNA,
        "chat_instance": "1",
        "data": "a:1",
        "message": make_message(),
    }
    query = fields | overrides
    return decode_update(
        make_update(callback_query={k: v for k, v in query.items() if v is not None})
    )


def decode_status_change(status: str, chat: dict[str, Any] = PRIVATE) -> IncomingUpdate | None:
    bot_user = {"id": 42, "is_bot": True, "first_name": "Вече"}
    banned = {"until_date": 0} if status == "kicked" else {}
    change = {
        "chat": chat,
        "from": ANNA,
        "date": 1,
        "old_chat_member": {"user": bot_user, "status": "member"},
        "new_chat_member": {"user": bot_user, "status": status, **banned},
    }
    return decode_update(make_update(my_chat_member=change))


def decoded_sender_name(first: str, last: str = "") -> str:
    incoming = decode_test_message(
        text="я", **{"from": {**ANNA, "first_name": first, "last_name": last}}
    )
    assert incoming is not None
    return incoming.sender.name


def test_text_message_has_sender_chat_and_text():
    assert decode_test_message(text="5499 000 018") == IncomingUpdate(
        7, 201, ANNA_SENDER, TextMessage("5499 000 018")
    )


def test_sender_has_the_accounts_language():
    incoming = decode_test_message(text="hi", **{"from": {**ANNA, "language_code": "en-GB"}})
    assert incoming is not None
    assert incoming.sender.language_code == "en-GB"


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("/start", Command("start")),
        ("/START", Command("start")),
        ("/start@veche_bot", Command("start")),
        ("/Start@Veche_Bot  CODE-42 ", Command("start", "CODE-42")),
        ("/start o-abc_DEF", Command("start", "o-abc_DEF")),
        ("/start one two  three", Command("start", "one two  three")),
        ("/start@", Command("start")),
        ("/", Command("")),
        ("/@veche_bot", Command("")),
        ("/ start", Command("", "start")),
        ("/старт", Command("старт")),
    ],
)
def test_command_is_split_into_name_and_argument(text: str, command: Command):
    assert decoded_event(text=text) == command


@pytest.mark.parametrize("text", [" /start", "ООО /start", "\u200b/start", "start", ""])
def test_text_without_a_leading_slash_is_not_a_command(text: str):
    assert decoded_event(text=text) == TextMessage(text)


def test_text_is_passed_on_unchanged():
    text = '<b>ООО</b> & "Рога"\u202e ' + "ж" * 4096
    assert decoded_event(text=text) == TextMessage(text)


def make_photo(*sizes: tuple[str, int | None]) -> list[dict[str, Any]]:
    return [
        {"file_id": name, "file_unique_id": name, "width": 9, "height": 9}
        | ({} if size is None else {"file_size": size})
        for name, size in sizes
    ]


def test_largest_photo_size_is_used():
    sizes = make_photo(("small", 100), ("middle", 2000), ("large", 30_000))
    assert decoded_event(photo=sizes) == FileMessage("photo:large", "photo.jpg", 30_000)


def test_photo_of_unknown_size_is_not_treated_as_empty():
    assert decoded_event(photo=make_photo(("only", None))) == FileMessage(
        "photo:only", "photo.jpg", 1
    )


def test_document_has_reference_name_and_size():
    document = {"file_id": "AA", "file_unique_id": "u"}
    with_name = {**document, "file_name": "../../Скан.pdf", "file_size": 0}

    assert decoded_event(document=with_name) == FileMessage("document:AA", "../../Скан.pdf", 0)
    assert decoded_event(document=document) == FileMessage("document:AA", "", 0)


@pytest.mark.parametrize(
    "content",
    [
        {
            "sticker": {
                **make_photo(("s", 1))[0],
                "type": "regular",
                "is_animated": False,
                "is_video": False,
            }
        },
        {"location": {"latitude": 55.0, "longitude": 83.0}},
        {"dice": {"emoji": "🎲", "value": 6}},
    ],
)
def test_other_content_is_neither_a_text_nor_a_file(content: dict[str, Any]):
    assert isinstance(decoded_event(**content), OtherContent)


@pytest.mark.parametrize(
    "content",
    [
        {"new_chat_title": "Новое имя"},
        {"forum_topic_closed": {}},
        {"paid_messages_waived": {}},
        {"ton_wallet_transfer": {"amount": 1}},
    ],
)
def test_service_message_is_ignored(content: dict[str, Any]):
    assert decode_test_message(**content) is None


def test_caption_is_not_parsed_as_a_command():
    assert isinstance(decoded_event(photo=make_photo(("p", 5)), caption="/start CODE"), FileMessage)


@pytest.mark.parametrize("text", ["Суббота", "/announce Суббота"])
def test_edited_message_is_neither_text_nor_a_command(text: str):
    edited = decode_update(make_update(edited_message=make_message(text=text, edit_date=2)))
    assert edited == IncomingUpdate(7, 201, ANNA_SENDER, MessageEdit(TextMessage("Суббота")))


def test_callback_has_its_data_and_message_id():
    assert decode_test_callback() == IncomingUpdate(
        7, 201, ANNA_SENDER, ButtonPress("a:1", "q1", 50)
    )


def test_callback_on_an_inaccessible_message_has_no_message_id():
    old = decode_test_callback(message={"chat": PRIVATE, "message_id": 3, "date": 0})
    assert old == IncomingUpdate(7, 201, ANNA_SENDER, ButtonPress("a:1", "q1", None))


@pytest.mark.parametrize(
    "overrides",
    [
        {"message": None},
        {"message": None, "inline_message_id": "AAAA"},
        {"data": None, "game_short_name": "chess"},
        {"from": OTHER_BOT},
        {"from": GROUP_BOT},
    ],
)
def test_incomplete_callback_or_one_from_a_bot_is_ignored(overrides: dict[str, Any]):
    assert decode_test_callback(**overrides) is None


@pytest.mark.parametrize("chat", [GROUP, SMALL_GROUP, CHANNEL])
def test_callback_outside_a_private_chat_is_a_group_event(chat: dict[str, Any]):
    incoming = decode_test_callback(message=make_message(chat))
    assert incoming is not None
    assert isinstance(incoming.event, GroupPress)


@pytest.mark.parametrize("chat", [GROUP, SMALL_GROUP])
def test_command_in_a_group_is_a_group_event(chat: dict[str, Any]):
    incoming = decode_test_message(chat, text="/organisation with words")
    command = GroupCommand("organisation", chat["title"])
    assert incoming == IncomingUpdate(7, chat["id"], ANNA_SENDER, command)


@pytest.mark.parametrize(
    "content",
    [
        {"text": "Всем привет"},
        {"contact": {"phone_number": "+79130001122", "first_name": "А", "user_id": 201}},
        {"photo": make_photo(("p", 5)), "caption": "/start"},
        {},
    ],
)
def test_ordinary_group_messages_are_ignored(content: dict[str, Any]):
    assert decode_test_message(GROUP, **content) is None
    assert decode_update(make_update(edited_message=make_message(GROUP, **content))) is None


def test_command_in_the_name_of_the_chat_is_by_an_administrator():
    anonymous = {"from": GROUP_BOT, "sender_chat": GROUP, "text": "/start 1-code"}
    post = make_message(CHANNEL, sender_chat=CHANNEL, text="/start 1-code", **{"from": None})
    for incoming in (
        decode_test_message(GROUP, **anonymous),
        decode_update(make_update(channel_post=post)),
    ):
        assert (incoming.event.code, incoming.event.is_by_admin) == ("1-code", True)
    assert decode_update(make_update(edited_channel_post=post)) is None


def test_command_in_the_name_of_another_chat_is_not_by_an_administrator():
    event = decode_test_message(GROUP, sender_chat=CHANNEL, text="/start 1-code").event
    assert event.is_by_other_chat
    assert not event.is_by_admin


@pytest.mark.parametrize("chat", [PRIVATE, GROUP])
def test_messages_from_another_bot_are_ignored(chat: dict[str, Any]):
    assert decode_test_message(chat, text="/start", **{"from": OTHER_BOT}) is None
    bot_message = make_message(chat, text="/start", **{"from": OTHER_BOT})
    assert decode_update(make_update(edited_message=bot_message)) is None


@pytest.mark.parametrize(
    ("status", "is_reachable"), [("kicked", False), ("left", False), ("member", True)]
)
def test_blocking_and_unblocking_report_reachability(status: str, is_reachable: bool):
    assert decode_status_change(status) == IncomingUpdate(
        7, 201, ANNA_SENDER, ReachabilityChange(is_reachable)
    )


@pytest.mark.parametrize("chat", [GROUP, CHANNEL])
def test_group_membership_change_refers_to_the_group(chat: dict[str, Any]):
    event = decode_status_change("left", chat).event
    assert (event.title, event.can_post) == (chat["title"], False)


def test_unsupported_update_type_is_ignored():
    assert decode_update(make_update()) is None
    query = {"id": "1", "from": ANNA, "query": "/start", "offset": ""}
    assert decode_update(make_update(inline_query=query)) is None


@pytest.mark.parametrize(
    ("first", "last", "expected"),
    [
        ("Анна", "Демидова", "Анна Демидова"),
        ("\u202eАнна\u202c", "\u2067Демидова\u2069", "Анна Демидова"),
        ("А\u200bн\u200dн\ufeffа", "", "Анна"),
        ("Анна\n\n/start", "", "Анна /start"),
        ("  Анна\u00a0 ", " \t ", "Анна"),
        ("\u200b\u2060", "\u202e", "201"),
        ("<b>Анна</b>", "&", "<b>Анна</b> &"),
        ("Анна\x00\x07", "", "Анна"),
        ("И\u0306горь", "", "Йгорь"),
    ],
)
def test_invisible_characters_are_removed_from_names(first: str, last: str, expected: str):
    assert decoded_sender_name(first, last) == expected


def test_a_name_is_cut_to_64_characters_after_it_is_cleaned():
    assert decoded_sender_name("\u200b" * 100 + "Ж" * 64) == "Ж" * 64
    assert decoded_sender_name("Ж" * 64, "Ж" * 64) == "Ж" * 64
    assert decoded_sender_name("Ж" * 50, "Ж" * 50) == "Ж" * 50 + " " + "Ж" * 13


@pytest.mark.parametrize("separator", [" ", "\n", "\u00a0", "  "])
def test_command_argument_may_follow_any_whitespace(separator):
    person = {"id": 201, "is_bot": False, "first_name": "Анна"}
    chat = {"id": 201, "type": "private", "first_name": "Анна"}
    fields = {"message_id": 50, "date": 1, "chat": chat, "from": person}
    text = {"text": f"/start{separator}CODE"}
    incoming = decode_update(make_update(message=fields | text))
    assert incoming is not None
    assert incoming.event == Command("start", "CODE")


PHOTO = make_photo(("p", 5))


def test_formatting_is_converted_to_html():
    bold = [{"type": "bold", "offset": 0, "length": 5}]
    text = decoded_event(text="Важно: 2 < 3", entities=bold)
    assert isinstance(text, TextMessage)
    assert text.html == "<b>Важно</b>: 2 &lt; 3"
    file = decoded_event(photo=PHOTO, caption="Важно", caption_entities=bold)
    assert isinstance(file, FileMessage)
    assert (file.caption, file.album) == ("<b>Важно</b>", "")


def test_album_item_has_its_media_group_id():
    part = decoded_event(photo=PHOTO, media_group_id="77")
    assert isinstance(part, FileMessage)
    assert part.album == "77"


def test_lone_surrogate_drops_the_formatting():
    bold = [{"type": "bold", "offset": 0, "length": 1}]
    text = decoded_event(text="\ud83d <", entities=bold)
    assert isinstance(text, TextMessage)
    assert (text.text, text.html) == ("? <", "? &lt;")
    plain = decoded_event(text="\ud83d")
    assert isinstance(plain, TextMessage)
    assert plain.html == "?"
