"""Fake Bot API methods for the bot's profile, its command menus and chat details."""

from __future__ import annotations

import re

from bot.sandbox.telegram.api_call import ApiCall
from bot.sandbox.telegram.api_objects import member_json
from bot.sandbox.telegram.models import BotApiError, Json, bad_request
from bot.sandbox.telegram.params import require_str
from bot.sandbox.telegram.text import sanitise_and_trim

MAX_COMMANDS = 100
MAX_DESCRIPTION_CHARS = {"description": 512, "short_description": 120}
MAX_COMMAND_CHARS = 32
MAX_COMMAND_DESCRIPTION_CHARS = 256
_COMMAND = re.compile(r"[a-z0-9_]+")
_SCOPES = frozenset({"default", "all_private_chats", "all_group_chats", "chat"})
_UNIMPLEMENTED_SCOPES = frozenset({"all_chat_administrators", "chat_administrators", "chat_member"})
_GIFT_TYPES = (
    "unlimited_gifts",
    "limited_gifts",
    "unique_gifts",
    "premium_subscription",
    "gifts_from_channels",
)


def get_me(call: ApiCall) -> Json:
    return call.telegram.user_object(call.telegram.bot_id) | {
        "can_join_groups": True,
        "can_read_all_group_messages": False,
        "supports_inline_queries": False,
        "can_connect_to_business": False,
        "has_main_web_app": False,
    }


def set_my_commands(call: ApiCall) -> bool:
    entries = call.json_value("commands", error_message="Can't parse commands JSON object")
    if not isinstance(entries, list):
        raise bad_request("Expected an Array of BotCommand")
    commands = [_parse_command(entry) for entry in entries]
    if len(commands) > MAX_COMMANDS:
        raise bad_request("BOT_COMMANDS_TOO_MUCH")
    call.telegram.data.commands[_commands_key(call)] = commands
    call.telegram.notify_change("commands")
    return True


def get_my_commands(call: ApiCall) -> list[Json]:
    """Return the command menu of exactly this scope and language."""
    return call.telegram.data.commands.get(_commands_key(call), [])


def delete_my_commands(call: ApiCall) -> bool:
    call.telegram.data.commands.pop(_commands_key(call), None)
    call.telegram.notify_change("commands")
    return True


def set_my_description(call: ApiCall) -> bool:
    """Store the text that users see before they press Start."""
    return _save_description(call, "description")


def set_my_short_description(call: ApiCall) -> bool:
    """Store the text shown on the bot's profile."""
    return _save_description(call, "short_description")


def get_description(call: ApiCall, *, name: str) -> Json:
    """Return the "description" or "short_description" of exactly this language."""
    key = f"{name}|{call.text('language_code')}"
    return {name: call.telegram.data.descriptions.get(key, "")}


def set_chat_menu_button(call: ApiCall) -> bool:
    """Store the default menu button."""
    button = call.json_object("menu_button", error_message="Can't parse menu button JSON object")
    kind = require_str(button, "type") if button else "default"
    if kind == "web_app" or call.text("chat_id"):
        raise BotApiError(501, "Not Implemented: the fake has no web apps or menu buttons by chat")
    if kind not in {"default", "commands"}:
        raise bad_request("Can't parse MenuButton: Unsupported MenuButton type")
    call.telegram.data.menu_button = kind
    return True


def get_chat_menu_button(call: ApiCall) -> Json:
    return {"type": call.telegram.data.menu_button}


def _save_description(call: ApiCall, name: str) -> bool:
    text = call.text(name)
    if len(text) > MAX_DESCRIPTION_CHARS[name]:
        raise bad_request("Bot description is too long")
    call.telegram.data.descriptions[f"{name}|{call.text('language_code')}"] = text
    return True


def get_chat(call: ApiCall) -> Json:
    chat = call.get_readable_chat()
    return call.telegram.chat_object(chat) | {
        "accent_color_id": chat.id % 7,
        "max_reaction_count": 11,
        "accepted_gift_types": dict.fromkeys(_GIFT_TYPES, False),
    }


def get_chat_administrators(call: ApiCall) -> list[Json]:
    """List the people who administer a group, which any member may ask for."""
    chat = call.get_active_chat()
    if chat.kind == "private":
        raise bad_request("There are no administrators in the private chat")
    admins = []
    for user_id in chat.admin_ids:
        status = "creator" if user_id == chat.admin_ids[0] else "administrator"
        admins.append(member_json(call.telegram.user_object(user_id), status))
    return admins


def _parse_command(entry: object) -> Json:
    if not isinstance(entry, dict):
        raise bad_request("Expected an Object")
    command = sanitise_and_trim(require_str(entry, "command")).removeprefix("/")
    description = sanitise_and_trim(require_str(entry, "description"))
    _check_length("Command", command, MAX_COMMAND_CHARS)
    _check_length("Command description", description, MAX_COMMAND_DESCRIPTION_CHARS)
    if not _COMMAND.fullmatch(command):
        raise bad_request("BOT_COMMAND_INVALID")
    return {"command": command, "description": description}


def _check_length(name: str, value: str, max_chars: int) -> None:
    if not value:
        raise bad_request(f"{name} must be non-empty")
    if len(value) > max_chars:
        raise bad_request(f"{name} length must not exceed {max_chars}")


def _commands_key(call: ApiCall) -> str:
    """Return the "<scope>|<language>" key of the command menu."""
    scope = call.json_object("scope", error_message="Can't parse BotCommandScope JSON object") or {}
    kind = require_str({"type": "default"} | scope, "type")
    if kind in _UNIMPLEMENTED_SCOPES:
        raise BotApiError(501, f"Not Implemented: the fake has no scope {kind}")
    if kind not in _SCOPES:
        raise bad_request("Unsupported type specified")
    language = call.text("language_code")
    if language and not re.fullmatch(r"[a-z]{2}", language):
        raise bad_request("Invalid language code specified")
    if kind == "chat":
        # The scope names its chat in `chat_id`, as a call does, and fails in the same ways.
        chat = ApiCall(call.telegram, scope, {}).get_readable_chat()
        kind = f"chat:{chat.id}"
    return f"{kind}|{language}"
