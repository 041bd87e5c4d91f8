"""Start-up and shutdown of the production process: HTTP server, cluster and signals."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack

import structlog
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector
from starlette.applications import Starlette

from bot.app.registry import load_features
from bot.app.server.alerts import report_failed_start
from bot.app.server.health import ProblemSource, can_serve, health_routes
from bot.app.server.heartbeat import Heartbeat
from bot.app.server.routing import HttpRouter
from bot.app.server.supervisor import Supervisor
from bot.config.errors import FatalError
from bot.config.logs import Redactor, configure_logging
from bot.config.settings import Settings
from bot.framework.i18n import load_messages
from bot.lib.garbage import loading_code
from bot.lib.platform_support import handle_hangup, raise_open_file_limit
from bot.lib.threads import wait_for_first
from bot.runtime.clock import SteadyClock, make_clock
from bot.runtime.http_server import start_http_server
from bot.runtime.metrics import Metrics
from bot.runtime.workers.base import Worker
from bot.runtime.workers.watchdog import ClockMonitor, Watchdog, create_stop_event

MAX_OPEN_FILES = 65536
"""The limit to ask for. The usual one is 1024, and each connection takes a file."""
THREADS = 10
"""The size of the default executor, with room for calls to mail servers that hang."""

log = structlog.get_logger("veche.serve")


def run(settings: Settings) -> int:
    """Serve the cluster until SIGTERM or SIGINT, then return exit code 0.

    Raises:
        FatalError: If the port or the database cannot be used at the start, or the cluster fails.
    """
    redactor = configure_logging(settings)
    raise_open_file_limit(MAX_OPEN_FILES)
    with loading_code():
        load_features(settings.plugins)
        load_messages()
    try:
        asyncio.run(_run(settings, redactor))
    except FatalError as error:
        asyncio.run(report_failed_start(settings, error))
        raise
    return 0


async def _run(settings: Settings, redactor: Redactor) -> None:
    stop = create_stop_event()
    loop = asyncio.get_running_loop()
    # By default SIGHUP would end the process in a way that systemd does not restart.
    handle_hangup(
        loop, lambda: log.warning("SIGHUP is ignored: restart the bot to apply new settings")
    )
    loop.set_default_executor(ThreadPoolExecutor(THREADS))
    now = make_clock(settings.test_clock_file)
    metrics = Metrics()
    async with AsyncExitStack() as resources:
        lock = None
        if settings.uses_postgres:
            from bot.app.server.lock_monitor import LockMonitor  # noqa: PLC0415 - optional driver

            lock = LockMonitor(settings)
            resources.push_async_callback(lock.close)
            await lock.connect()
        supervisor = Supervisor(settings, lock, now, metrics, redactor)
        metrics.registry.register(_ProblemCollector(supervisor.problems))
        routes = health_routes(find_problems=supervisor.problems, metrics=metrics.registry)
        router = HttpRouter(settings, supervisor, Starlette(routes=routes))
        server = await start_http_server(router, settings.http_host, settings.http_port)
        resources.push_async_callback(server.stop)

        workers: list[Worker] = [Watchdog(lambda: supervisor.database)]
        if url := settings.heartbeat_url.get_secret_value():
            workers.append(Heartbeat(url, supervisor.problems))
        if isinstance(now, SteadyClock):
            workers.append(ClockMonitor(now, supervisor.alert_organisers))
        tasks = [asyncio.create_task(worker.run(stop)) for worker in workers]
        tasks.append(asyncio.create_task(supervisor.run(stop)))
        if lock:
            tasks.append(asyncio.create_task(lock.run(stop)))
        try:
            await wait_for_first(
                stop.wait(), asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            )
        finally:
            stop.set()
            for worker in workers:
                worker.wake()
            await asyncio.gather(*tasks)


class _ProblemCollector(Collector):
    """Exports `veche_cluster_ready` and `veche_problem`."""

    def __init__(self, list_problems: ProblemSource) -> None:
        self._list_problems = list_problems

    def collect(self) -> Iterator[GaugeMetricFamily]:
        problems = self._list_problems()
        description = "1 if this process serves the cluster, 0 if it is failing or a standby"
        yield GaugeMetricFamily("veche_cluster_ready", description, int(can_serve(problems)))
        description = "1 for each kind of problem that /readyz lists"
        present = GaugeMetricFamily("veche_problem", description, labels=["code"])
        for code in {problem.code for problem in problems}:
            present.add_metric([code], 1)
        yield present
