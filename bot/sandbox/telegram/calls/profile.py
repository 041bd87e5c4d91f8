"""Calls about the bot itself and about chats: who it is, its commands and descriptions."""

from __future__ import annotations

import re

from bot.sandbox.telegram.calls.call import Call
from bot.sandbox.telegram.formatting.text import cleaned
from bot.sandbox.telegram.models import Json, RefusedError, bad_request
from bot.sandbox.telegram.params import text_field

MOST_COMMANDS = 100
LONGEST_DESCRIPTION = {"description": 512, "short_description": 120}
LONGEST_COMMAND = 32
LONGEST_COMMAND_DESCRIPTION = 256
_COMMAND = re.compile(r"[a-z0-9_]+")
_SCOPES = frozenset({"default", "all_private_chats", "all_group_chats", "chat"})
_OTHER_SCOPES = frozenset({"all_chat_administrators", "chat_administrators", "chat_member"})
_GIFTS = (
    "unlimited_gifts",
    "limited_gifts",
    "unique_gifts",
    "premium_subscription",
    "gifts_from_channels",
)


def get_me(call: Call) -> Json:
    return call.telegram.user(call.telegram.bot_id) | {
        "can_join_groups": True,
        "can_read_all_group_messages": False,
        "supports_inline_queries": False,
        "can_connect_to_business": False,
        "has_main_web_app": False,
    }


def set_my_commands(call: Call) -> bool:
    listed = call.decoded("commands", refusal="Can't parse commands JSON object")
    if not isinstance(listed, list):
        raise bad_request("Expected an Array of BotCommand")
    commands = [_command(entry) for entry in listed]
    if len(commands) > MOST_COMMANDS:
        raise bad_request("BOT_COMMANDS_TOO_MUCH")
    call.telegram.world.commands[_scope(call)] = commands
    call.telegram.changed("commands")
    return True


def get_my_commands(call: Call) -> list[Json]:
    """Return the command menu of exactly this scope and language."""
    return call.telegram.world.commands.get(_scope(call), [])


def delete_my_commands(call: Call) -> bool:
    call.telegram.world.commands.pop(_scope(call), None)
    call.telegram.changed("commands")
    return True


def set_my_description(call: Call) -> bool:
    """Keep what a person sees before pressing Start."""
    return _describe(call, "description")


def set_my_short_description(call: Call) -> bool:
    """Keep what is shown on the bot's profile."""
    return _describe(call, "short_description")


def _describe(call: Call, name: str) -> bool:
    text = call.text(name)
    if len(text) > LONGEST_DESCRIPTION[name]:
        raise bad_request("Bot description is too long")
    call.telegram.world.descriptions[f"{name}|{call.text('language_code')}"] = text
    return True


def set_chat_menu_button(call: Call) -> bool:
    """Keep which button is shown beside the input field."""
    button = call.object("menu_button", refusal="Can't parse menu button JSON object")
    kind = text_field({"type": "default"} | (button or {}), "type")
    if kind not in {"default", "commands"}:
        raise RefusedError(501, f"Not Implemented: this stand-in has no menu button {kind}")
    chat_id = call.chat_to_read().id if call.has("chat_id") else 0
    call.telegram.world.menu_buttons[chat_id] = {"type": kind}
    call.telegram.changed("commands")
    return True


def get_chat(call: Call) -> Json:
    chat = call.chat_to_read()
    return call.telegram.chat_object(chat) | {
        "accent_color_id": chat.id % 7,
        "max_reaction_count": 11,
        "accepted_gift_types": dict.fromkeys(_GIFTS, False),
    }


def get_chat_member(call: Call) -> Json:
    telegram, chat = call.telegram, call.chat_to_read()
    user_id = call.integer("user_id")
    if user_id != telegram.bot_id and user_id not in telegram.world.people:
        raise bad_request("PARTICIPANT_ID_INVALID")
    is_inside = user_id in {*chat.member_ids, telegram.bot_id}
    return {"user": telegram.user(user_id), "status": "member" if is_inside else "left"}


def _command(entry: object) -> Json:
    if not isinstance(entry, dict):
        raise bad_request("Expected an Object")
    command = cleaned(text_field(entry, "command")).removeprefix("/")
    description = cleaned(text_field(entry, "description"))
    _check_length("Command", command, LONGEST_COMMAND)
    _check_length("Command description", description, LONGEST_COMMAND_DESCRIPTION)
    if not _COMMAND.fullmatch(command):
        raise bad_request("BOT_COMMAND_INVALID")
    return {"command": command, "description": description}


def _check_length(name: str, value: str, longest: int) -> None:
    if not value:
        raise bad_request(f"{name} must be non-empty")
    if len(value) > longest:
        raise bad_request(f"{name} length must not exceed {longest}")


def _scope(call: Call) -> str:
    """Return the key under which the menu of this scope and language is kept."""
    scope = call.object("scope", refusal="Can't parse BotCommandScope JSON object") or {}
    kind = text_field({"type": "default"} | scope, "type")
    if kind in _OTHER_SCOPES:
        raise RefusedError(501, f"Not Implemented: this stand-in has no scope {kind}")
    if kind not in _SCOPES:
        raise bad_request("Unsupported type specified")
    language = call.text("language_code")
    if language and not re.fullmatch(r"[a-z]{2}", language):
        raise bad_request("Invalid language code specified")
    if kind == "chat":
        kind = f"chat:{Call(call.telegram, scope, {}).chat_to_read().id}"
    return f"{kind}|{language}"
