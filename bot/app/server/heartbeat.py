"""Fetches HEARTBEAT_URL while the bot is ready, so that a monitor notices when it stops."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from functools import cache

import httpx
import structlog

from bot.app.server.health import ProblemSource, can_serve
from bot.lib.threads import run_in_thread, wait_for_first
from bot.runtime.workers.base import Worker

INTERVAL_SECONDS = 60.0
TIMEOUT_SECONDS = 10.0
"""The limit for a whole request, from looking up the host to the answer's headers."""

log = structlog.get_logger("veche.heartbeat")

_load_certificates = cache(httpx.create_ssl_context)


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
        certificates = await run_in_thread(_load_certificates)
        async with httpx.AsyncClient(
            verify=certificates, trust_env=False, follow_redirects=False, timeout=TIMEOUT_SECONDS
        ) as client:
            failure = await _fetch(client, self._url)
        if failure == self._last_failure:
            return
        self._last_failure = failure
        if failure:
            log.warning("HEARTBEAT_URL cannot be fetched", reason=failure)
        else:
            log.info("HEARTBEAT_URL is fetched again")


async def _fetch(client: httpx.AsyncClient, url: str) -> str:
    """Send a GET request without reading the answer's body; return why it failed, or ""."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS), client.stream("GET", url) as response:
            if response.is_success:
                return ""
            return f"status {response.status_code}"
    except (TimeoutError, httpx.TimeoutException):
        return "no answer in time"
    except Exception as error:  # noqa: BLE001 - its message or traceback could quote the address
        return type(error).__name__
