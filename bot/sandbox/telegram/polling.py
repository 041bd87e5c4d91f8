"""Long polling for the fake getUpdates."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Mapping

from bot.lib.threads import wait_for_event
from bot.sandbox.telegram.fake import FakeTelegram, error_response
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Upload
from bot.sandbox.telegram.params import Params

MAX_WAIT_SECONDS = 50
POLL_INTERVAL_SECONDS = 1.0
POLLER_CONFLICT = (
    "Conflict: terminated by other getUpdates request; "
    "make sure that only one bot instance is running"
)
WEBHOOK_CONFLICT = "Conflict: terminated by setWebhook request"


async def _never_disconnected() -> bool:
    return False


class LongPolling:
    """Wraps `FakeTelegram.call` so that getUpdates waits for updates, and uploads for the line."""

    def __init__(self, telegram: FakeTelegram) -> None:
        self._telegram = telegram
        self._wakeup = asyncio.Event()
        self._released = False
        telegram.update_listeners.append(self._wakeup.set)

    async def call(
        self,
        method: str,
        values: Mapping[str, object],
        files: Mapping[str, Upload],
        *,
        is_disconnected: Callable[[], Awaitable[bool]] = _never_disconnected,
    ) -> ApiResponse:
        """Execute a Bot API call; getUpdates waits for an update or its timeout.

        A waiting poll ends with 409 if another poll starts or a webhook is set, and within a second
        of `is_disconnected` returning True.
        """
        if method.lower() != "getupdates":
            await self._telegram.line.carry(files.values())
            return self._telegram.call(method, values, files)
        self._telegram.poll_count += 1
        self._released = False
        self._telegram.wake_update_listeners()
        poll_number = self._telegram.poll_count
        clock = asyncio.get_running_loop().time
        timeout_seconds = max(Params(values, {}).integer("timeout"), 0)
        deadline = clock() + min(timeout_seconds, MAX_WAIT_SECONDS)
        response = self._telegram.call(method, values)
        while response.body.get("result") == [] and clock() < deadline and not self._released:
            self._wakeup.clear()
            await wait_for_event(self._wakeup, min(deadline - clock(), POLL_INTERVAL_SECONDS))
            if await is_disconnected():
                break
            response = self._conflict_response(poll_number) or self._telegram.call(method, values)
        return response

    def release(self) -> None:
        """Make waiting polls return now, so that the server can stop."""
        self._released = True
        self._wakeup.set()

    def _conflict_response(self, poll_number: int) -> ApiResponse | None:
        if self._telegram.data.webhook.url:
            return error_response(BotApiError(409, WEBHOOK_CONFLICT))
        if poll_number != self._telegram.poll_count:
            return error_response(BotApiError(409, POLLER_CONFLICT))
        return None
