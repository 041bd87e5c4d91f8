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
from bot.sandbox.telegram.line import Line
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
    "sendphoto": partial(api_sending.send_file, kind="photo"),
    "senddocument": partial(api_sending.send_file, kind="document"),
    "sendvoice": partial(api_sending.send_file, kind="voice"),
    "sendaudio": partial(api_sending.send_file, kind="audio"),
    "sendvideo": partial(api_sending.send_file, kind="video"),
    "sendvideonote": partial(api_sending.send_file, kind="video_note"),
    "sendmediagroup": api_sending.send_media_group,
    "sendchataction": api_sending.send_chat_action,
    "getfile": api_sending.get_file,
    "editmessagetext": api_editing.edit_message_text,
    "editmessagecaption": api_editing.edit_message_caption,
    "editmessagereplymarkup": api_editing.edit_message_reply_markup,
    "deletemessage": api_editing.delete_message,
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
    "getchatadministrators": api_profile.get_chat_administrators,
}
"""The supported methods by their names in lower case, since the Bot API ignores case."""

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
        self.line = Line()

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
        if fault is None:
            return response
        return fault.apply_to(response)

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
        if fault is not None:
            error = fault.api_error()
            if error is not None:
                raise error
            if fault.drops_request:
                return None
        call.check_encoding()
        return METHODS[method](call)

    def _log_call(self, method: str, call: ApiCall, response: ApiResponse) -> None:
        has_empty_result = "result" in response.body and not response.body["result"]
        if method.lower() == "getupdates" and has_empty_result:
            return
        if method == "getMe" and self.log and self.log[-1].method == method:
            return  # an idle bot would fill the log
        values = call.values | {name: f"<{upload.name}>" for name, upload in call.files.items()}
        redacted = {name: value.replace(self.token, "<token>") for name, value in values.items()}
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
