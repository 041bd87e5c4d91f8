"""Server-sent events that tell open sandbox pages what to reload."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from dataclasses import asdict

from starlette.requests import Request
from starlette.responses import StreamingResponse

from bot.lib.threads import wait_for_event
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Change

HEARTBEAT_SECONDS = 15.0


class EventStreams:
    """All open event streams. Call `close` before stopping the server."""

    def __init__(
        self, telegram: FakeTelegram, *, heartbeat_seconds: float = HEARTBEAT_SECONDS
    ) -> None:
        self._telegram = telegram
        self._heartbeat_seconds = heartbeat_seconds
        self._wakeups: set[asyncio.Event] = set()
        self._is_open = True

    def close(self) -> None:
        """End every stream; later requests get status 503."""
        self._is_open = False
        for wakeup in self._wakeups:
            wakeup.set()

    async def open_stream(self, _request: Request) -> StreamingResponse:
        """Start a stream in which each event is a JSON list of `Change` objects."""
        status_code = 200 if self._is_open else 503
        return StreamingResponse(
            self._events(),
            status_code=status_code,
            media_type="text/event-stream",
            headers={"Cache-Control": "no-store"},
        )

    async def _events(self) -> AsyncIterator[str]:
        unsent: dict[Change, None] = {}  # in order, without duplicates
        wakeup = asyncio.Event()

        def add(change: Change) -> None:
            unsent[change] = None
            wakeup.set()

        self._wakeups.add(wakeup)
        self._telegram.change_listeners.append(add)
        try:
            yield "retry: 1000\n\n"
            while self._is_open:
                await wait_for_event(wakeup, self._heartbeat_seconds)
                changes = [asdict(change) for change in unsent]
                unsent.clear()
                wakeup.clear()
                if changes:
                    yield f"data: {json.dumps(changes)}\n\n"
                else:
                    yield ": still here\n\n"  # a comment, which keeps the connection open
        finally:
            self._telegram.change_listeners.remove(add)
            self._wakeups.discard(wakeup)
