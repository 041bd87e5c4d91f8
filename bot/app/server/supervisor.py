"""Keeps the cluster running: takes ownership, restarts it after failures, answers its requests."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from contextlib import AsyncExitStack
from datetime import datetime
from typing import TYPE_CHECKING

import structlog
from starlette.types import Receive, Scope, Send

from bot.app.admin.checks import database_problem
from bot.app.composition import App
from bot.app.server.alerts import ProblemAlerts
from bot.app.server.health import (
    STANDBY,
    STARTING,
    can_serve,
    cluster_down,
    find_database_blockage,
    list_problems,
)
from bot.app.server.instance import Instance, open_instance
from bot.channels.web.unavailable import unavailable_page
from bot.config.errors import FatalError
from bot.config.logs import Redactor
from bot.config.settings import Settings
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.lib.threads import wait_for_event, wait_for_first
from bot.runtime.metrics import Metrics
from storage.database import ClusterOwnedError, Database, DatabaseUnavailableError

if TYPE_CHECKING:
    from bot.app.server.lock_monitor import LockMonitor

FIRST_RETRY_SECONDS = 0.5
MAX_RETRY_SECONDS = 60.0
START_WAIT_SECONDS = 5.0
"""How long a request waits for a cluster that is starting."""

log = structlog.get_logger("veche.supervisor")


class Supervisor:
    """Runs the cluster whenever this process can own it. Also the ASGI app of its requests."""

    def __init__(
        self,
        settings: Settings,
        lock: LockMonitor | None,
        now: Callable[[], datetime],
        metrics: Metrics,
        redactor: Redactor,
    ) -> None:
        """Prepare to `run`. `lock` is None with SQLite, where the caller locks the data folder."""
        self.instance: Instance | None = None
        """None unless this process is serving the cluster."""
        self.database: Database | None = None
        """The latest instance's database. While it is stuck, the cluster cannot restart here."""
        self._settings = settings
        self._lock = lock
        self._now = now
        self._metrics = metrics
        self._redactor = redactor
        self._failure = ""
        self._is_not_starting = asyncio.Event()
        self._is_not_starting.set()

    def problems(self) -> list[Problem]:
        """Return the current problems. A standby does not know those of the owner."""
        if self.instance:
            problems = list_problems(self.instance.app)
            is_recovering = self._failure and not self.instance.is_online
            if is_recovering and not can_serve(problems):
                return [cluster_down(self._failure)]
            return problems
        if self.database and (blockage := find_database_blockage(self.database)):
            return blockage
        return [self._explain_downtime()]

    def _explain_downtime(self) -> Problem:
        lock = self._lock
        if lock and self._is_not_starting.is_set():
            if lock.problem:
                return database_problem(lock.problem)
            if lock.is_served_elsewhere():
                return STANDBY
            return cluster_down(self._failure or f"its lock is held by {lock.owner or 'nobody'}")
        if self._failure:
            return cluster_down(self._failure)
        return STARTING

    async def alert_organisers(self, text: Text, key: str) -> None:
        """Call `App.alert_organisers` if this process serves the cluster."""
        if self.instance:
            await self.instance.app.alert_organisers(text, key)

    async def run(self, stop: asyncio.Event) -> None:
        """Serve the cluster until `stop` is set.

        With SQLite any failure is raised. With PostgreSQL only FatalError is, and the others are
        retried with back-off.
        """
        alerts = ProblemAlerts(self._settings, self.problems, self._find_app, now=self._now)
        alerting = asyncio.create_task(alerts.run(stop))
        try:
            if self._lock:
                await self._serve_whenever_free(self._lock, stop)
            else:
                await self._serve(stop)
        finally:
            alerting.cancel()
            await asyncio.wait([alerting])

    def _find_app(self) -> App | None:
        return self.instance.app if self.instance else None

    async def _serve_whenever_free(self, lock: LockMonitor, stop: asyncio.Event) -> None:
        delay_seconds = FIRST_RETRY_SECONDS
        while True:
            if lock.is_served_elsewhere():
                log.info("this process is a standby: it waits for the lock", owner=lock.owner)
            await wait_for_first(stop.wait(), lock.wait_until(lock.is_free))
            if stop.is_set():
                return
            started_at = time.monotonic()
            try:
                await self._serve(stop, lock.own_name)
            except ClusterOwnedError:
                delay_seconds = FIRST_RETRY_SECONDS
            except FatalError:
                raise
            except Exception as error:  # noqa: BLE001 - reported and retried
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

    async def _serve(self, stop: asyncio.Event, owner_name: str = "") -> None:
        """Start the cluster and serve it until `stop` is set or ownership is lost."""
        async with AsyncExitStack() as resources:
            instance = await self._start(resources, owner_name)
            serving = asyncio.create_task(instance.serve())
            lost = instance.app.database.lost
            stop_conditions = [
                stop.wait(),
                lost.wait(),
                instance.stop.wait(),
                asyncio.wait([serving]),
            ]
            if self._lock:
                stop_conditions.append(self._lock.wait_until(self._lock.is_evicted))
            await wait_for_first(*stop_conditions)
            self.instance = None
            instance.stop.set()
            if lost.is_set() or (self._lock and self._lock.is_evicted()):
                log.warning("this process no longer owns the cluster")
                await instance.discard(serving)
            else:
                await serving

    async def _start(self, resources: AsyncExitStack, owner_name: str) -> Instance:
        self._is_not_starting.clear()
        try:
            self.instance = await open_instance(
                self._settings,
                resources,
                self._now,
                self._metrics,
                self._redactor,
                owner_name=owner_name,
            )
            self.database = self.instance.app.database
            return self.instance
        finally:
            self._is_not_starting.set()

    def _report(self, error: Exception) -> None:
        """Remember a failure for /readyz, and log it unless it is the same as the last one."""
        if isinstance(error, DatabaseUnavailableError):
            failure = str(error)
            exc_info = None
        else:
            failure = f"{type(error).__name__}, see the log"
            exc_info = error
        if failure != self._failure:
            log.error("the cluster failed", reason=failure, exc_info=exc_info)
        self._failure = failure

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Pass a request to the cluster, or answer 503 if this process does not serve it."""
        if self.instance is None:
            await wait_for_event(self._is_not_starting, START_WAIT_SECONDS)
        if self.instance:
            await self.instance.answer(scope, receive, send)
        else:
            await unavailable_page()(scope, receive, send)
