"""Server-sent events for every open page: which chat has changed, not what is in it."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from dataclasses import asdict

from starlette.requests import Request
from starlette.responses import StreamingResponse

from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.models import Change

HEARTBEAT = 15.0


class Listener:
    """One open page; equal changes are sent once."""

    def __init__(self) -> None:
        self._heard: dict[Change, None] = {}
        self._woken = asyncio.Event()

    def hear(self, change: Change) -> None:
        self._heard[change] = None
        self._woken.set()

    def wake(self) -> None:
        """End the waiting without news."""
        self._woken.set()

    async def news(self, patience: float) -> list[Change]:
        """Wait for changes; none within `patience` seconds is an empty list."""
        try:
            await asyncio.wait_for(self._woken.wait(), patience)
        except TimeoutError:
            return []
        self._woken.clear()
        heard, self._heard = list(self._heard), {}
        return heard


class Streams:
    """All open streams; a server cannot stop until `close` has ended them."""

    def __init__(self, telegram: Telegram, *, heartbeat: float = HEARTBEAT) -> None:
        self._telegram = telegram
        self._heartbeat = heartbeat
        self._listeners: set[Listener] = set()
        self._is_open = True

    def close(self) -> None:
        """End every stream and refuse new ones."""
        self._is_open = False
        for listener in self._listeners:
            listener.wake()

    async def answer(self, _request: Request) -> StreamingResponse:
        return StreamingResponse(
            self._events(),
            status_code=200 if self._is_open else 503,
            media_type="text/event-stream",
            headers={"Cache-Control": "no-store"},
        )

    async def _events(self) -> AsyncIterator[str]:
        listener = Listener()
        self._listeners.add(listener)
        self._telegram.listeners.append(listener.hear)
        try:
            yield "retry: 1000\n\n"
            while self._is_open:
                news = [asdict(change) for change in await listener.news(self._heartbeat)]
                yield f"data: {json.dumps(news)}\n\n" if news else ": still here\n\n"
        finally:
            self._telegram.listeners.remove(listener.hear)
            self._listeners.discard(listener)
