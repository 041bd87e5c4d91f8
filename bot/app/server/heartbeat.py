"""Fetches HEARTBEAT_URL while the bot is ready, so that a monitor notices when it stops."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from functools import cache, partial

import httpx
import structlog

from bot.app.server.health import can_serve
from bot.app.server.supervisor import Supervisor
from bot.config.settings import Settings
from bot.lib.threads import run_in_thread, wait_for_first
from bot.runtime.workers.base import Worker

INTERVAL_SECONDS = 60.0
TIMEOUT_SECONDS = 10.0
"""The limit for a whole request, from looking up the host to the answer's headers."""

log = structlog.get_logger("veche.heartbeat")

_load_certificates = cache(httpx.create_ssl_context)


@dataclass(frozen=True)
class Target:
    """One HEARTBEAT_URL, and the condition for fetching it."""

    cluster: str
    """The name of the cluster in whose file it is set; "" for the process's own."""
    url: str = field(repr=False)
    """A secret: whoever knows it can keep the monitor quiet."""
    is_ready: Callable[[], bool]
    """Returns whether to fetch it now, without waiting for anything."""


def list_targets(process: Settings, clusters: Sequence[Supervisor]) -> list[Target]:
    """Return the addresses that are set.

    The process's own follows `/readyz`, and the one in a cluster's file `/readyz?cluster=NAME`.
    """
    targets = []
    if url := process.heartbeat_url.get_secret_value():
        targets.append(Target("", url, partial(_is_any_ready, clusters)))
    if process.clusters_dir:
        for cluster in clusters:
            settings = cluster.config.settings
            if settings and (url := settings.heartbeat_url.get_secret_value()):
                targets.append(Target(cluster.config.name, url, partial(_is_served_here, cluster)))
    return targets


def _is_any_ready(clusters: Sequence[Supervisor]) -> bool:
    return any(can_serve(cluster.problems()) for cluster in clusters)


def _is_served_here(cluster: Supervisor) -> bool:
    """Workers share a cluster's file, but only the owner knows whether the cluster is ready."""
    return not cluster.find_other_owner() and can_serve(cluster.problems())


class Heartbeat(Worker):
    """Fetches each target once a minute while it is ready. A failure is only logged."""

    name = "heartbeat"

    def __init__(self, list_current_targets: Callable[[], list[Target]]) -> None:
        """Set up the worker. It asks for the targets each time, since SIGHUP can change them."""
        super().__init__()
        self._list_current_targets = list_current_targets
        self._next_fetch_at: dict[str, float] = {}
        self._last_failures: dict[str, str] = {}

    async def run(
        self, stop: asyncio.Event, *, give_way: Callable[[], Awaitable[None]] | None = None
    ) -> None:
        """Work until `stop` is set. A request that hangs then does not delay the shutdown."""
        await wait_for_first(stop.wait(), super().run(stop, give_way=give_way))

    async def _run_once(self) -> None:
        now = time.monotonic()
        due_targets = []
        for target in self._list_current_targets():
            if now >= self._next_fetch_at.get(target.cluster, now) and target.is_ready():
                self._next_fetch_at[target.cluster] = now + INTERVAL_SECONDS
                due_targets.append(target)
        if not due_targets:
            return

        certificates = await run_in_thread(_load_certificates)
        async with httpx.AsyncClient(
            verify=certificates, trust_env=False, follow_redirects=False, timeout=TIMEOUT_SECONDS
        ) as client:
            await asyncio.gather(*(self._send(client, target) for target in due_targets))

    async def _send(self, client: httpx.AsyncClient, target: Target) -> None:
        """Fetch the target, and log the outcome if it differs from the previous one."""
        failure = await _fetch(client, target.url)
        if failure == self._last_failures.get(target.cluster, ""):
            return
        self._last_failures[target.cluster] = failure
        target_log = log
        if target.cluster:
            target_log = log.bind(cluster=target.cluster)
        if failure:
            target_log.warning("HEARTBEAT_URL cannot be fetched", reason=failure)
        else:
            target_log.info("HEARTBEAT_URL is fetched again")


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
