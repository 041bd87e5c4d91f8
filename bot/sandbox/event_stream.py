"""Server-sent events that tell open sandbox pages what to reload."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from dataclasses import asdict

from starlette.requests import Request
from starlette.responses import StreamingResponse

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Change

HEARTBEAT_SECONDS = 15.0


class ChangeBuffer:
    """Changes not yet sent to one open page, without duplicates."""

    def __init__(self) -> None:
        self._changes: dict[Change, None] = {}
        self._wakeup = asyncio.Event()

    def add(self, change: Change) -> None:
        self._changes[change] = None
        self._wakeup.set()

    def wake(self) -> None:
        """Make `wait_for_changes` return even if nothing has changed."""
        self._wakeup.set()

    async def wait_for_changes(self, timeout_seconds: float) -> list[Change]:
        """Wait for changes and take them out of the buffer; return [] on timeout."""
        try:
            await asyncio.wait_for(self._wakeup.wait(), timeout_seconds)
        except TimeoutError:
            return []
        self._wakeup.clear()
        changes, self._changes = list(self._changes), {}
        return changes


class EventStreams:
    """All open event streams. Call `close` before stopping the server."""

    def __init__(
        self, telegram: FakeTelegram, *, heartbeat_seconds: float = HEARTBEAT_SECONDS
    ) -> None:
        self._telegram = telegram
        self._heartbeat_seconds = heartbeat_seconds
        self._buffers: set[ChangeBuffer] = set()
        self._is_open = True

    def close(self) -> None:
        """End every stream; later requests get status 503."""
        self._is_open = False
        for buffer in self._buffers:
            buffer.wake()

    async def open_stream(self, _request: Request) -> StreamingResponse:
        """Start a stream in which each event is a JSON list of `Change` objects."""
        return StreamingResponse(
            self._events(),
            status_code=200 if self._is_open else 503,
            media_type="text/event-stream",
            headers={"Cache-Control": "no-store"},
        )

    async def _events(self) -> AsyncIterator[str]:
        buffer = ChangeBuffer()
        self._buffers.add(buffer)
        self._telegram.change_listeners.append(buffer.add)
        try:
            yield "retry: 1000\n\n"
            while self._is_open:
                changes = [
                    asdict(change)
                    for change in await buffer.wait_for_changes(self._heartbeat_seconds)
                ]
                yield f"data: {json.dumps(changes)}\n\n" if changes else ": still here\n\n"
        finally:
            self._telegram.change_listeners.remove(buffer.add)
            self._buffers.discard(buffer)
