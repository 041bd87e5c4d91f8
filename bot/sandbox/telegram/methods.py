"""The table of Bot API methods that the fake implements."""

from __future__ import annotations

import re
from collections.abc import Callable

from telegram import Bot

from bot.sandbox.telegram.calls import edits, files, messages, profile, updates
from bot.sandbox.telegram.calls.call import ApiCall

METHODS: dict[str, Callable[[ApiCall], object]] = {
    "getme": profile.get_me,
    "getupdates": updates.get_updates,
    "setwebhook": updates.set_webhook,
    "deletewebhook": updates.delete_webhook,
    "getwebhookinfo": updates.get_webhook_info,
    "sendmessage": messages.send_message,
    "sendphoto": messages.send_photo,
    "senddocument": messages.send_document,
    "sendmediagroup": messages.send_media_group,
    "sendchataction": messages.send_chat_action,
    "getfile": files.get_file,
    "editmessagetext": edits.edit_message_text,
    "editmessagecaption": edits.edit_message_caption,
    "editmessagereplymarkup": edits.edit_message_reply_markup,
    "deletemessage": edits.delete_message,
    "deletemessages": edits.delete_messages,
    "answercallbackquery": edits.answer_callback_query,
    "setmycommands": profile.set_my_commands,
    "getmycommands": profile.get_my_commands,
    "deletemycommands": profile.delete_my_commands,
    "setmydescription": profile.set_my_description,
    "setmyshortdescription": profile.set_my_short_description,
    "setchatmenubutton": profile.set_chat_menu_button,
    "getchat": profile.get_chat,
    "getchatmember": profile.get_chat_member,
}

ALL_METHOD_NAMES = {
    name.lower(): name for name in dir(Bot) if re.fullmatch(r"[a-z]+([A-Z][a-z]*)+", name)
}
"""Every method in python-telegram-bot: {lower-case name: camelCase name}."""
