"""The fake Telegram server: user actions plus Bot API dispatch."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping

from bot.sandbox.telegram.calls.call import ApiCall
from bot.sandbox.telegram.faults import Fault, FaultQueue
from bot.sandbox.telegram.methods import ALL_METHOD_NAMES, METHODS
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Json, LoggedCall, Now, Upload
from bot.sandbox.telegram.user_actions import UserActions
from bot.sandbox.telegram.user_views import UserViews

MAX_LOGGED_CALLS = 500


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
