"""Draws each chart once, in the background, and keeps the most recently used pictures."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from threading import Lock

import structlog
from cachetools import LRUCache

from bot.lib.charts.chart import Chart
from bot.lib.limited_process import HANG_TIMEOUT_SECONDS
from bot.lib.reports import render_process

MAX_CACHED_CHARTS = 64
"""How many pictures are kept. Each takes up to 300 KB."""
MESSAGE_WAIT_SECONDS = 4.0
RETRY_AFTER_SECONDS = 60.0

log = structlog.get_logger("veche.reports")


@dataclass(frozen=True)
class PendingPicture:
    """A chart's picture, which may still be in the making."""

    chart: Chart[str]
    png: Future[bytes | None]
    """The picture, or None if drawing failed."""
    requested_at: float
    """A reading of `time.monotonic`."""

    @property
    def age_seconds(self) -> float:
        return time.monotonic() - self.requested_at

    @property
    def needs_retry(self) -> bool:
        return self.png.done() and not self.png.result() and self.age_seconds > RETRY_AFTER_SECONDS

    async def wait(self, max_age_seconds: float) -> bytes | None:
        """Return the PNG, or None if it failed or is not ready at that age."""
        if not self.png.done():
            remaining = max_age_seconds - self.age_seconds
            await asyncio.wait([asyncio.wrap_future(self.png)], timeout=max(remaining, 0))
        return self.png.result() if self.png.done() else None


class ChartCache:
    """Pictures by content hash. Thread-safe."""

    def __init__(self, draw: Callable[[Chart[str]], bytes | None]) -> None:
        self._draw = draw
        self._pool = ThreadPoolExecutor(1, "chart")
        self._lock = Lock()
        self._pictures: LRUCache[str, PendingPicture] = LRUCache(MAX_CACHED_CHARTS)

    def request(self, chart: Chart[str]) -> PendingPicture:
        """Return the chart's picture at once, starting it if necessary."""
        key = chart.content_hash()
        with self._lock:
            picture = self._pictures.get(key)
            if picture is None or picture.needs_retry:
                picture = PendingPicture(
                    chart, self._pool.submit(self._try_draw, chart), time.monotonic()
                )
                self._pictures[key] = picture
        return picture

    async def png_for_page(self, content_hash: str) -> bytes | None:
        """Return the PNG of a recently requested chart, or None."""
        with self._lock:
            picture = self._pictures.get(content_hash)
        if picture is None:
            return None
        return await picture.wait(HANG_TIMEOUT_SECONDS)

    async def png_for_message(self, chart: Chart[str]) -> bytes | None:
        """Return the PNG or None. All recipients together wait at most MESSAGE_WAIT_SECONDS."""
        return await self.request(chart).wait(MESSAGE_WAIT_SECONDS)

    def _try_draw(self, chart: Chart[str]) -> bytes | None:
        try:
            return self._draw(chart)
        except Exception:
            log.exception("chart not drawn")
            return None


charts = ChartCache(render_process.render)
