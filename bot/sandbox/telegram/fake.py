"""The fake Telegram server: user actions plus Bot API dispatch."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Mapping
from functools import partial

from telegram import Bot

from bot.sandbox.telegram import api_editing, api_profile, api_sending, api_updates
from bot.sandbox.telegram.api_call import ApiCall
from bot.sandbox.telegram.faults import Fault, FaultQueue
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Json, LoggedCall, Now, Upload
from bot.sandbox.telegram.user_actions import UserActions
from bot.sandbox.telegram.user_views import UserViews

MAX_LOGGED_CALLS = 500

METHODS: dict[str, Callable[[ApiCall], object]] = {
    "getme": api_profile.get_me,
    "getupdates": api_updates.get_updates,
    "setwebhook": api_updates.set_webhook,
    "deletewebhook": api_updates.delete_webhook,
    "getwebhookinfo": api_updates.get_webhook_info,
    "sendmessage": api_sending.send_message,
    **{
        f"send{kind.replace('_', '')}": partial(api_sending.send_file, kind=kind)
        for kind in ("photo", "document", "voice", "audio", "video", "video_note")
    },
    "sendmediagroup": api_sending.send_media_group,
    "sendchataction": api_sending.send_chat_action,
    "getfile": api_sending.get_file,
    "editmessagetext": api_editing.edit_message_text,
    "editmessagecaption": api_editing.edit_message_caption,
    "editmessagereplymarkup": api_editing.edit_message_reply_markup,
    "deletemessage": api_editing.delete_message,
    "deletemessages": api_editing.delete_messages,
    "answercallbackquery": api_editing.answer_callback_query,
    "setmycommands": api_profile.set_my_commands,
    "getmycommands": api_profile.get_my_commands,
    "deletemycommands": api_profile.delete_my_commands,
    "setmydescription": api_profile.set_my_description,
    "setmyshortdescription": api_profile.set_my_short_description,
    "getmydescription": partial(api_profile.get_description, name="description"),
    "getmyshortdescription": partial(api_profile.get_description, name="short_description"),
    "setchatmenubutton": api_profile.set_chat_menu_button,
    "getchatmenubutton": api_profile.get_chat_menu_button,
    "getchat": api_profile.get_chat,
    "getchatmember": api_profile.get_chat_member,
}

ALL_METHOD_NAMES = {
    name.lower(): name for name in dir(Bot) if re.fullmatch(r"[a-z]+([A-Z][a-z]*)+", name)
}
"""Every method in python-telegram-bot: {lower-case name: camelCase name}."""


class FakeTelegram(UserActions, UserViews):
    """A deterministic in-memory Telegram with one bot and an injected clock."""

    def __init__(self, *, now: Now, token: str) -> None:
        super().__init__(now=now, token=token)
        self.log: deque[LoggedCall] = deque(maxlen=MAX_LOGGED_CALLS)
        self.faults = FaultQueue()

    def call(
        self,
        method: str,
        params: Mapping[str, object],
        files: Mapping[str, Upload] | None = None,
    ) -> ApiResponse:
        """Execute and log a Bot API call, applying any matching injected fault.

        API errors are returned, not raised. getUpdates does not wait.
        """
        call = ApiCall(self, params, files or {})
        fault = self.faults.take(method.lower(), call)
        try:
            result = self._execute(method.lower(), call, fault)
            response = ApiResponse(200, {"ok": True, "result": result})
        except BotApiError as error:
            response = error_response(error)
        self._log_call(method, call, response)
        return fault.apply_to(response) if fault else response

    def clear(self) -> None:
        """Delete all users, chats, injected faults and logged calls."""
        super().clear()
        self.faults.clear()
        self.log.clear()

    def _execute(self, method: str, call: ApiCall, fault: Fault | None) -> object:
        if method not in METHODS:
            if method in ALL_METHOD_NAMES:
                description = (
                    f"Not Implemented: the fake does not support {ALL_METHOD_NAMES[method]}"
                )
                raise BotApiError(501, description)
            raise BotApiError(404, "Not Found")
        error = fault and fault.api_error()
        if error:
            raise error
        if fault and fault.drops_request:
            return None
        call.check_encoding()
        return METHODS[method](call)

    def _log_call(self, method: str, call: ApiCall, response: ApiResponse) -> None:
        if method.lower() == "getupdates" and not response.body.get("result", True):
            return
        values = call.values | {name: f"<{f.name}>" for name, f in call.files.items()}
        redacted = {k: v.replace(self.token, "<token>") for k, v in values.items()}
        description = response.body.get("description", "")
        number = self.next_id("call")
        self.log.append(
            LoggedCall(number, self.now(), method, redacted, response.status, description)
        )
        self.notify_change("log")


def error_response(error: BotApiError) -> ApiResponse:
    """Convert an error to the Bot API's `{"ok": false, ...}` response."""
    body: Json = {"ok": False, "error_code": error.status, "description": error.description}
    if error.retry_after is not None:
        body["parameters"] = {"retry_after": error.retry_after}
    if error.migrated_to is not None:
        body["parameters"] = {"migrate_to_chat_id": error.migrated_to}
    return ApiResponse(error.status, body)
