"""Long polling: getUpdates waits for news, and ends when a second poller comes."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Mapping

from bot.sandbox.telegram.fake import Telegram, refusal_answer
from bot.sandbox.telegram.models import Answer, RefusedError, Upload
from bot.sandbox.telegram.params import Params

LONGEST_WAIT = 50
SECONDS_BETWEEN_LOOKS = 1.0
SECOND_POLLER = (
    "Conflict: terminated by other getUpdates request; "
    "make sure that only one bot instance is running"
)
WEBHOOK_CAME = "Conflict: terminated by setWebhook request"


async def _never() -> bool:
    return False


class Polling:
    """Answers calls; only getUpdates may have to wait."""

    def __init__(self, telegram: Telegram) -> None:
        self._telegram = telegram
        self._arrival = asyncio.Event()
        self._released = False
        telegram.arrivals.append(self._arrival.set)

    async def answer(
        self,
        method: str,
        values: Mapping[str, object],
        files: Mapping[str, Upload],
        *,
        is_gone: Callable[[], Awaitable[bool]] = _never,
    ) -> Answer:
        """Answer at once; getUpdates is answered when there are updates or its time is over.

        `is_gone` says whether nobody listens any more; such a poll ends within a second.
        """
        if method.lower() != "getupdates":
            return self._telegram.call(method, values, files)
        self._telegram.polls += 1
        self._released = False
        self._telegram.announce_arrival()
        turn, clock = self._telegram.polls, asyncio.get_running_loop().time
        deadline = clock() + min(max(Params(values, {}).integer("timeout"), 0), LONGEST_WAIT)
        answer = self._telegram.call(method, values)
        while answer.body.get("result") == [] and clock() < deadline and not self._released:
            await self._next_arrival(min(deadline - clock(), SECONDS_BETWEEN_LOOKS))
            if await is_gone():
                break
            answer = self._interruption(turn) or self._telegram.call(method, values)
        return answer

    def release(self) -> None:
        """Answer whoever waits with what there is, so that a server can stop."""
        self._released = True
        self._arrival.set()

    def _interruption(self, turn: int) -> Answer | None:
        if self._telegram.world.webhook.url:
            return refusal_answer(RefusedError(409, WEBHOOK_CAME))
        if turn != self._telegram.polls:
            return refusal_answer(RefusedError(409, SECOND_POLLER))
        return None

    async def _next_arrival(self, seconds: float) -> None:
        self._arrival.clear()
        try:
            await asyncio.wait_for(self._arrival.wait(), seconds)
        except TimeoutError:
            return
