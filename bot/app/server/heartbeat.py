"""Fetches HEARTBEAT_URL while the bot is ready, so that a monitor notices when it stops."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable

import structlog

from bot.app.server.health import ProblemSource, can_serve
from bot.lib.http_client import is_success, send_request
from bot.lib.threads import wait_for_first
from bot.runtime.workers.base import Worker

INTERVAL_SECONDS = 60.0
TIMEOUT_SECONDS = 10.0
"""The limit for a whole request, from looking up the host to the answer's headers."""

log = structlog.get_logger("veche.heartbeat")


class Heartbeat(Worker):
    """Fetches the address once a minute while the bot is ready. A failure is only logged."""

    name = "heartbeat"

    def __init__(self, url: str, list_problems: ProblemSource) -> None:
        """Set up the worker. `url` is a secret: whoever knows it can keep the monitor quiet."""
        super().__init__()
        self._url = url
        self._list_problems = list_problems
        self._next_fetch_at = time.monotonic()
        self._last_failure = ""

    async def run(
        self, stop: asyncio.Event, *, give_way: Callable[[], Awaitable[None]] | None = None
    ) -> None:
        """Work until `stop` is set. A request that hangs then does not delay the shutdown."""
        await wait_for_first(stop.wait(), super().run(stop, give_way=give_way))

    async def _run_once(self) -> None:
        now = time.monotonic()
        if now < self._next_fetch_at or not can_serve(self._list_problems()):
            return
        self._next_fetch_at = now + INTERVAL_SECONDS
        failure = await _fetch(self._url)
        if failure == self._last_failure:
            return
        self._last_failure = failure
        if failure:
            log.warning("HEARTBEAT_URL cannot be fetched", reason=failure)
        else:
            log.info("HEARTBEAT_URL is fetched again")


async def _fetch(url: str) -> str:
    """Send a GET request without reading the answer's body; return why it failed, or ""."""
    try:
        response = await send_request("GET", url, TIMEOUT_SECONDS)
    except TimeoutError:
        return "no answer in time"
    except Exception as error:  # noqa: BLE001 - its message or traceback could quote the address
        return type(error).__name__
    if is_success(response):
        return ""
    return f"status {response.status}"
