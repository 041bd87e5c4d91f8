"""Keeps one cluster running: takes ownership, restarts it after failures, answers its requests."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING

import structlog
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.types import Receive, Scope, Send

from bot.app.admin.checks import database_problem, settings_problem
from bot.app.composition import App
from bot.app.server.alerts import ProblemAlerts
from bot.app.server.forwarding import FORWARDED_HEADER, Forwarder, restore_client
from bot.app.server.health import (
    STARTING,
    can_serve,
    cluster_down,
    find_database_blockage,
    list_problems,
)
from bot.app.server.instance import Instance, open_instance
from bot.channels.web.unavailable import unavailable_page
from bot.config.clusters import ClusterConfig
from bot.config.errors import FatalError
from bot.config.logs import Redactor
from bot.config.settings import Settings
from bot.framework.problems import Problem
from bot.lib.threads import wait_for_event, wait_for_first
from bot.runtime.metrics import Metrics
from storage.database import ClusterOwnedError, Database, DatabaseUnavailableError

if TYPE_CHECKING:
    from bot.app.server.owners import Owners

MAX_CONCURRENT_STARTS = 3
"""How many clusters may start at once: starts compete with running clusters for the processor."""
MAX_START_SLOT_SECONDS = 3.0
"""How long a start counts towards that limit: it may be waiting for a locked database."""
FIRST_RETRY_SECONDS = 0.5
MAX_RETRY_SECONDS = 60.0
START_WAIT_SECONDS = 5.0
"""How long a request waits for a cluster that is starting."""
REFUSAL_LOG_INTERVAL_SECONDS = 3600.0

log = structlog.get_logger("veche.supervisor")


@dataclass(frozen=True)
class Process:
    """What the clusters of one process share."""

    now: Callable[[], datetime]
    metrics: Metrics
    redactor: Redactor
    owners: Mapping[str, Owners]
    """The owners of the clusters on each PostgreSQL server in use, by DATABASE_URL."""
    forwarder: Forwarder = field(default_factory=Forwarder)
    start_slots: asyncio.Semaphore = field(
        default_factory=lambda: asyncio.Semaphore(MAX_CONCURRENT_STARTS)
    )

    @asynccontextmanager
    async def start_slot(self) -> AsyncIterator[None]:
        """Wait for a slot, and hold it for the block or MAX_START_SLOT_SECONDS if that is less."""
        await self.start_slots.acquire()
        slot = ExitStack()
        slot.callback(self.start_slots.release)
        timer = asyncio.get_running_loop().call_later(MAX_START_SLOT_SECONDS, slot.close)
        with slot:
            slot.callback(timer.cancel)
            yield


class Supervisor:
    """Runs a cluster whenever this process can own it. Also the ASGI app of its requests."""

    def __init__(self, config: ClusterConfig, process: Process) -> None:
        self.config = config
        self.stop = asyncio.Event()
        """The event that ends `run`."""
        self.instance: Instance | None = None
        """None unless this process is serving the cluster."""
        self.database: Database | None = None
        """The latest instance's database. While it is stuck, the cluster cannot restart here."""
        settings = config.settings
        self.is_only = settings is not None and settings.clusters_dir is None
        """Whether the process has no CLUSTERS_DIR, and so should end if this cluster fails."""
        self._process = process
        self._owners: Owners | None = None
        if settings:
            self._owners = process.owners.get(settings.database_url.get_secret_value())
        self._failure = config.problem
        self._is_not_starting = asyncio.Event()
        self._is_not_starting.set()
        self._next_refusal_log_at = 0.0

    def problems(self) -> list[Problem]:
        """Return the cluster's problems; those of one that another worker owns are not known."""
        if self.instance:
            problems = list_problems(self.instance.app)
            is_recovering = self._failure and not self.instance.is_online
            if is_recovering and not can_serve(problems):
                return [cluster_down(self._failure)]
            return problems
        if self.database and (blockage := find_database_blockage(self.database)):
            return blockage
        if self.find_other_owner():
            return []
        return [self._explain_downtime()]

    def _explain_downtime(self) -> Problem:
        if self.config.settings is None:
            return settings_problem(self.config.problem)
        if self._owners and self._is_not_starting.is_set():
            if self._owners.problem:
                return database_problem(self._owners.problem)
            return cluster_down(self._failure or self._describe_missing_owner())
        if self._failure:
            return cluster_down(self._failure)
        return STARTING

    def find_other_owner(self) -> str | None:
        """Return the URL of the worker that owns the cluster, unless that is this one."""
        owner = self._find_owner()
        settings = self.config.settings
        if not owner or settings is None:
            return None
        is_worker = owner.startswith("http")  # otherwise it is a console command
        if is_worker and owner != settings.own_url:
            return owner
        return None

    def _find_owner(self) -> str | None:
        settings = self.config.settings
        if self._owners is None or settings is None:
            return None
        return self._owners.find(settings.postgres_schema)

    def _describe_missing_owner(self) -> str:
        if owner := self._find_owner():
            return f"the cluster is held by {owner}, not by a worker with another WORKER_URL"
        return "no worker owns the cluster"

    async def run(self) -> None:
        """Serve the cluster until `stop` is set, retrying with back-off after a failure.

        Raises the failure instead if the cluster `is_only` and waiting cannot help.
        """
        self._label_logs()
        settings = self.config.settings
        if settings is None:
            log.error("the cluster's settings are invalid", reason=self._failure)
        alert_settings = settings or self.config.alert_settings
        if alert_settings is None:
            return
        alerts = ProblemAlerts(alert_settings, self.problems, self._find_app, now=self._process.now)
        alerting = asyncio.create_task(alerts.run(self.stop))
        try:
            if settings:
                await self._keep_serving(settings, self.stop)
            else:
                await self.stop.wait()
        finally:
            alerting.cancel()
            await asyncio.wait([alerting])

    def _find_app(self) -> App | None:
        return self.instance.app if self.instance else None

    async def _keep_serving(self, settings: Settings, stop: asyncio.Event) -> None:
        delay_seconds = FIRST_RETRY_SECONDS
        while not stop.is_set():
            if owners := self._owners:
                await wait_for_first(stop.wait(), owners.wait_until(self._is_free))
            started_at = time.monotonic()
            try:
                await self._serve(settings)
            except ClusterOwnedError:
                delay_seconds = FIRST_RETRY_SECONDS
            except Exception as error:
                if self.is_only and (isinstance(error, FatalError) or not self._owners):
                    raise
                self._report(error)
                was_healthy = time.monotonic() - started_at > MAX_RETRY_SECONDS
                if was_healthy:
                    delay_seconds = FIRST_RETRY_SECONDS
                else:
                    delay_seconds = min(2 * delay_seconds, MAX_RETRY_SECONDS)
            else:
                self._failure = ""
                delay_seconds = FIRST_RETRY_SECONDS
            await wait_for_event(stop, delay_seconds)

    def _is_free(self) -> bool:
        """Return whether this process may try to take the cluster: nobody is known to own it."""
        if self._owners is None:
            return True
        return not self._owners.problem and not self._find_owner()

    def _is_evicted(self) -> bool:
        """Return whether another worker has, or may have, taken the cluster over.

        A writer that is stuck, or whose connection hangs, does not notice this by itself.
        """
        if self._owners is None:
            return False
        return self._owners.is_cut_off or self.find_other_owner() is not None

    async def _serve(self, settings: Settings) -> None:
        """Start the cluster and serve it until `stop` is set or ownership is lost."""
        async with AsyncExitStack() as resources:
            instance = await self._start(settings, resources)
            if instance is None:
                return
            serving = asyncio.create_task(instance.serve())
            lost = instance.app.database.lost
            stop_conditions = [
                self.stop.wait(),
                lost.wait(),
                instance.stop.wait(),
                asyncio.wait([serving]),
            ]
            if self._owners:
                stop_conditions.append(self._owners.wait_until(self._is_evicted))
            await wait_for_first(*stop_conditions)
            self.instance = None
            instance.stop.set()
            if lost.is_set() or self._is_evicted():
                log.warning("this worker no longer owns the cluster")
                await instance.discard(serving)
            else:
                await serving

    async def _start(self, settings: Settings, resources: AsyncExitStack) -> Instance | None:
        process = self._process
        self._is_not_starting.clear()
        try:
            async with process.start_slot():
                if self.stop.is_set() or not self._is_free():
                    return None
                self.instance = await open_instance(
                    settings, resources, process.now, process.metrics, process.redactor
                )
                self.database = self.instance.app.database
                return self.instance
        finally:
            self._is_not_starting.set()

    def _report(self, error: Exception) -> None:
        """Remember a failure for /readyz, and log it unless it is the same as the last one."""
        if isinstance(error, FatalError | DatabaseUnavailableError):
            failure = str(error)
            exc_info = None
        else:
            failure = f"{type(error).__name__}, see the log"
            exc_info = error
        if failure != self._failure:
            log.error("the cluster failed", reason=failure, exc_info=exc_info)
        self._failure = failure

    def _log_refusal(self) -> None:
        """Log a forwarded request with a wrong signature, but rarely: anybody can send one."""
        if time.monotonic() >= self._next_refusal_log_at:
            self._next_refusal_log_at = time.monotonic() + REFUSAL_LOG_INTERVAL_SECONDS
            log.warning("a forwarded request is refused: do the workers' keys or clocks differ?")

    def _label_logs(self) -> None:
        """Add the cluster's name to what this task, its subtasks and their threads log."""
        if not self.is_only:
            structlog.contextvars.bind_contextvars(cluster=self.config.name)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request here, or forward it to the owner unless it was forwarded already."""
        self._label_logs()
        request = Request(scope, receive)
        settings = self.config.settings
        is_forwarded = FORWARDED_HEADER in request.headers
        if is_forwarded and settings and not restore_client(request, settings):
            self._log_refusal()
            await PlainTextResponse("forbidden\n", 403)(scope, receive, send)
            return
        if not self.instance and not self.find_other_owner():
            await wait_for_event(self._is_not_starting, START_WAIT_SECONDS)
        owner = None if is_forwarded else self.find_other_owner()
        if self.instance:
            await self.instance.answer(scope, receive, send)
        elif owner and settings and self._owners:
            replaced = self._owners.wait_until(lambda: self._find_owner() != owner)
            await self._process.forwarder.forward(request, send, settings, owner, replaced)
        else:
            await unavailable_page()(scope, receive, send)
