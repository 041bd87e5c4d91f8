"""The bot's line to the fake Telegram, whose speed all uploads share."""

from __future__ import annotations

import asyncio
import math
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable

from bot.sandbox.telegram.models import Upload

CHUNK_BYTES = 256 * 1024


class Line:
    """Delays uploads, which take turns chunk by chunk."""

    def __init__(self) -> None:
        self.bits_per_second = math.inf
        self.round_trip_seconds = 0.0
        """What the line adds to each call of the sandbox's own bot."""
        self.sleep: Callable[[float], Awaitable[object]] = asyncio.sleep
        """A test can replace it, to hold the line or to use simulated time."""
        self.upload_counts: Counter[str] = Counter()
        """How often an upload of each file name has begun, even if it was then refused."""
        self._turn = asyncio.Lock()

    async def carry(self, uploads: Iterable[Upload]) -> None:
        """Return when the files of one request have arrived."""
        for upload in uploads:
            self.upload_counts[upload.name] += 1
            for bytes_left in range(len(upload.content), 0, -CHUNK_BYTES):
                async with self._turn:
                    await self.sleep(8 * min(bytes_left, CHUNK_BYTES) / self.bits_per_second)
