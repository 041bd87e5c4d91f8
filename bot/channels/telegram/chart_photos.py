"""Sends a chart as a silent photo above its message, which stays text and so can be edited."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import nullcontext

import structlog
from cachetools import FIFOCache
from telegram import Message

from bot.lib.charts.chart import Chart
from bot.lib.reports import chart_cache
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from bot.runtime.delivery.rate_limit import RateLimiter

PHOTO_TIMEOUT_SECONDS = 5.0
PAUSE_AFTER_FAILURE_SECONDS = 60.0
_NEXT_MESSAGE = 0
"""Stands for the id of the message that is about to be sent below a chart."""

log = structlog.get_logger("veche.charts")


class ChartPhotos:
    """Uploads each chart once. After a failure it skips charts for a while, so nobody waits."""

    def __init__(
        self, send_photo: Callable[[int, str | bytes], Awaitable[Message]], limiter: RateLimiter
    ) -> None:
        self._send_photo = send_photo
        self._limiter = limiter
        self._upload_lock = asyncio.Lock()
        self._file_ids: FIFOCache[str, str] = FIFOCache(maxsize=1_000)
        self._hash_above_message: FIFOCache[tuple[int, int], str] = FIFOCache(maxsize=1_000)
        self.paused_until = 0.0
        """The time until which charts are skipped, in seconds on the rate limiter's clock."""

    async def send(
        self, chat_id: int, chart: Chart[str], *, unless_above: int = _NEXT_MESSAGE
    ) -> bool:
        """Send a chart unless it is already above that message; return whether it was sent."""
        chart_hash = chart.content_hash()
        if self._is_paused() or self._hash_above_message.get((chat_id, unless_above)) == chart_hash:
            return False
        photo = self._file_ids.get(chart_hash) or await chart_cache.charts.png_for_message(chart)
        if not photo:
            return False
        await self._limiter.acquire_reply_slot(chat_id)
        lock = nullcontext() if chart_hash in self._file_ids else self._upload_lock
        async with lock:  # whoever held it may have uploaded this chart, so look for the id again
            message = await self._try_send(chat_id, self._file_ids.get(chart_hash, photo))
        if message is None:
            if self._is_paused():  # not one recipient's failure, so the id may have been refused
                self._file_ids.pop(chart_hash, None)
            return False
        if message.photo:
            self._file_ids[chart_hash] = message.photo[-1].file_id
            self._hash_above_message[chat_id, _NEXT_MESSAGE] = chart_hash
        return True

    def record_message(self, chat_id: int, message_id: int) -> None:
        """Note a new message in the chat, which may be the one below a chart."""
        if chart_hash := self._hash_above_message.pop((chat_id, _NEXT_MESSAGE), None):
            self._hash_above_message[chat_id, message_id] = chart_hash

    def _is_paused(self) -> bool:
        return self._limiter.clock() < self.paused_until

    async def _try_send(self, chat_id: int, photo: str | bytes) -> Message | None:
        if self._is_paused():
            return None
        try:
            async with asyncio.timeout(PHOTO_TIMEOUT_SECONDS):
                return await self._send_photo(chat_id, photo)
        except DeliveryError as error:
            if error.failure.outcome is SendOutcome.RECIPIENT_GONE or error.failure.retry_after:
                return None
            log.warning("chart not sent", reason=error.failure.detail)
        except TimeoutError:
            log.warning("chart not sent", reason="timed out")
        self.paused_until = self._limiter.clock() + PAUSE_AFTER_FAILURE_SECONDS
        return None
