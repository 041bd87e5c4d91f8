"""Start-up and shutdown of the production process: HTTP server, clusters and signals."""

from __future__ import annotations

import asyncio
import resource
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from functools import partial
from typing import TYPE_CHECKING

from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector
from starlette.applications import Starlette

from bot.admin.backups import StandbyBackupWorker
from bot.config.clusters import ClusterConfig
from bot.config.errors import FatalError
from bot.config.logs import Redactor, configure_logging, list_secret_values
from bot.config.settings import Settings
from bot.core.clock import SteadyClock, make_clock
from bot.core.http_server import start_http_server
from bot.core.metrics import Metrics
from bot.core.workers.base import Worker
from bot.core.workers.watchdog import ClockMonitor, Watchdog, create_stop_event
from bot.server.health import can_serve, clusters_readiness_route, health_routes
from bot.server.routing import ClusterRouter
from bot.server.supervisor import Process, Supervisor
from bot.ui.screen import Text
from storage.database import Database

if TYPE_CHECKING:
    from bot.server.owners import Owners

MAX_OPEN_FILES = 65536
"""A cluster keeps about ten files and sockets open, and the usual limit is 1024."""


def run(settings: Settings, clusters: Sequence[ClusterConfig]) -> int:
    """Serve the clusters until SIGTERM or SIGINT, then return exit code 0.

    Raises:
        FatalError: If the port or the process's PostgreSQL server cannot be used at the start, or
            if there is no CLUSTERS_DIR and the cluster fails.
    """
    redactor = configure_logging(settings)
    for cluster in clusters:
        for secret in list_secret_values(cluster.settings) if cluster.settings else ():
            redactor.add_secret(secret)
    soft_limit, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 < soft_limit < hard_limit:
        limit = max(soft_limit, min(hard_limit, MAX_OPEN_FILES))
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard_limit))
    asyncio.run(_run(settings, clusters, redactor))
    return 0


async def _run(settings: Settings, configs: Sequence[ClusterConfig], redactor: Redactor) -> None:
    stop, metrics = create_stop_event(), Metrics()
    # Threads start on demand. Clusters whose mail servers hang must not occupy all of them.
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(8 + 2 * len(configs)))
    async with AsyncExitStack() as resources:
        owners = await _connect_to_postgres(settings, configs, resources)
        process = Process(stop, make_clock(settings.test_clock_file), metrics, redactor, owners)
        resources.push_async_callback(process.forwarder.close)
        clusters = [Supervisor(config, process) for config in configs]
        metrics.registry.register(_ProblemCollector(clusters))
        router = ClusterRouter(clusters, _build_health_app(settings, clusters, metrics))
        server = await start_http_server(router, settings.http_host, settings.http_port)
        resources.push_async_callback(server.stop)
        workers: list[Worker] = [
            Watchdog(partial(_find_only_database, clusters)),
            StandbyBackupWorker(partial(_list_owned_elsewhere, clusters), now=process.now),
        ]
        if isinstance(process.now, SteadyClock):
            workers.append(ClockMonitor(process.now, partial(_alert_all_organisers, clusters)))
        background = asyncio.gather(
            *(worker.run(stop) for worker in workers), *(each.run(stop) for each in owners.values())
        )
        try:
            await asyncio.gather(stop.wait(), *(cluster.run() for cluster in clusters))
        finally:
            stop.set()
            for worker in workers:
                worker.wake()
            await background


async def _connect_to_postgres(
    settings: Settings, configs: Sequence[ClusterConfig], resources: AsyncExitStack
) -> dict[str, Owners]:
    """Return the `Owners` by DATABASE_URL; raise FatalError if the process's server is unusable."""
    owners: dict[str, Owners] = {}
    for each in (settings, *(config.settings for config in configs)):
        if each and each.uses_postgres and each.database_url.get_secret_value() not in owners:
            from bot.server.owners import Owners  # noqa: PLC0415 - optional driver

            url = each.database_url.get_secret_value()
            owners[url] = Owners(url)
            resources.push_async_callback(owners[url].close)
    if shared := owners.get(settings.database_url.get_secret_value()):
        await shared.refresh()
        if shared.problem:
            raise FatalError(shared.problem)
    return owners


def _build_health_app(
    settings: Settings, clusters: Sequence[Supervisor], metrics: Metrics
) -> Starlette:
    routes = health_routes(find_problems=clusters[0].problems, metrics=metrics.registry)
    if settings.clusters_dir:
        checks = {cluster.config.name: cluster.problems for cluster in clusters}
        routes.insert(0, clusters_readiness_route(checks))
    return Starlette(routes=routes)


class _ProblemCollector(Collector):
    """Exports `veche_cluster_ready` and `veche_problem`, except for other workers' clusters."""

    def __init__(self, clusters: Sequence[Supervisor]) -> None:
        self._clusters = clusters

    def collect(self) -> Iterator[GaugeMetricFamily]:
        description = "1 if this worker serves the cluster, 0 if it is failing or has no owner"
        ready = GaugeMetricFamily("veche_cluster_ready", description, labels=["cluster"])
        description = "1 for each kind of problem that /readyz lists"
        present = GaugeMetricFamily("veche_problem", description, labels=["cluster", "code"])
        for cluster in self._clusters:
            if not cluster.find_other_owner():
                problems = cluster.problems()
                ready.add_metric([cluster.config.name], int(can_serve(problems)))
                for code in {problem.code for problem in problems}:
                    present.add_metric([cluster.config.name, code], 1)
        yield ready
        yield present


def _find_only_database(clusters: Sequence[Supervisor]) -> Database | None:
    """Return nothing with CLUSTERS_DIR: one stuck database must not end the other clusters."""
    return clusters[0].database if clusters[0].is_only else None


def _list_owned_elsewhere(clusters: Sequence[Supervisor]) -> list[Settings]:
    configs = (cluster.config for cluster in clusters if cluster.find_other_owner())
    return [config.settings for config in configs if config.settings]


async def _alert_all_organisers(clusters: Sequence[Supervisor], text: Text, key: str) -> None:
    apps = [cluster.instance.app for cluster in clusters if cluster.instance]
    await asyncio.gather(*(app.alert_organisers(text, key) for app in apps))
