"""Start-up and shutdown of the production process: HTTP server, clusters and signals."""

from __future__ import annotations

import asyncio
import resource
import signal
from collections.abc import Iterator, Sequence
from contextlib import AsyncExitStack
from functools import partial

import structlog
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector
from starlette.applications import Starlette

from bot.app.admin.backups import StandbyBackupWorker
from bot.app.registry import load_features
from bot.app.server.alerts import report_failed_start
from bot.app.server.cluster_set import ClusterSet
from bot.app.server.health import can_serve, clusters_readiness_route, health_routes
from bot.app.server.heartbeat import Heartbeat, list_targets
from bot.app.server.routing import ClusterRouter
from bot.app.server.supervisor import Supervisor
from bot.config.clusters import ClusterConfig, reread_clusters
from bot.config.errors import FatalError, SettingsError
from bot.config.logs import Redactor, configure_logging
from bot.config.settings import Settings
from bot.framework.i18n import load_messages
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.lib.garbage import loading_code
from bot.lib.threads import run_in_thread, wait_for_first
from bot.runtime.clock import SteadyClock, make_clock
from bot.runtime.http_server import start_http_server
from bot.runtime.metrics import Metrics
from bot.runtime.workers.base import Worker
from bot.runtime.workers.watchdog import ClockMonitor, Watchdog, create_stop_event
from storage.database import Database

MAX_OPEN_FILES = 65536
"""The limit to ask for. The usual one is 1024, and a cluster keeps about ten files open."""

log = structlog.get_logger("veche.serve")


def run(settings: Settings, clusters: Sequence[ClusterConfig], only_name: str | None) -> int:
    """Serve the clusters until SIGTERM or SIGINT, then return exit code 0.

    SIGHUP reads CLUSTERS_DIR again; `only_name` is the value of `--cluster`.

    Raises:
        FatalError: If the port or the process's PostgreSQL server cannot be used at the start, or
            if there is no CLUSTERS_DIR and the cluster fails.
    """
    redactor = configure_logging(settings)
    _raise_open_file_limit()
    with loading_code():
        load_features(settings.plugins)
        load_messages()
    try:
        asyncio.run(_run(settings, clusters, only_name, redactor))
    except FatalError as error:
        for cluster in clusters:
            if cluster.settings:
                asyncio.run(report_failed_start(cluster.settings, error))
        raise
    return 0


def _raise_open_file_limit() -> None:
    soft_limit, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 < soft_limit < hard_limit:
        limit = max(soft_limit, min(hard_limit, MAX_OPEN_FILES))
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard_limit))


async def _run(
    settings: Settings, configs: Sequence[ClusterConfig], only_name: str | None, redactor: Redactor
) -> None:
    stop = create_stop_event()
    hangup = _create_hangup_event()
    now = make_clock(settings.test_clock_file)
    metrics = Metrics()
    cluster_set = ClusterSet(settings, now, metrics, redactor)
    clusters = cluster_set.supervisors
    metrics.registry.register(_ProblemCollector(clusters))
    workers: list[Worker] = [
        Watchdog(partial(_find_only_database, clusters)),
        StandbyBackupWorker(partial(_list_owned_elsewhere, clusters), now=now),
        Heartbeat(partial(list_targets, settings, clusters)),
    ]
    if isinstance(now, SteadyClock):
        workers.append(ClockMonitor(now, partial(_alert_all_organisers, clusters)))

    async def reload_on_hangup(router: ClusterRouter) -> None:
        while await hangup.wait():
            hangup.clear()
            await _reload(cluster_set, settings, only_name)
            router.update(clusters, _build_health_app(settings, clusters, metrics))

    async with AsyncExitStack() as resources:
        resources.push_async_callback(cluster_set.close)
        await cluster_set.replace(configs)
        await cluster_set.connect()
        router = ClusterRouter(clusters, _build_health_app(settings, clusters, metrics))
        server = await start_http_server(router, settings.http_host, settings.http_port)
        resources.push_async_callback(server.stop)
        background = asyncio.gather(*(worker.run(stop) for worker in workers))
        cluster_set.start()
        try:
            await wait_for_first(
                stop.wait(), cluster_set.has_failed.wait(), reload_on_hangup(router)
            )
        finally:
            stop.set()
            for worker in workers:
                worker.wake()
            await asyncio.gather(cluster_set.stop(), background)


def _create_hangup_event() -> asyncio.Event:
    """Return an event that SIGHUP sets, also one that the entry point has held back."""
    hangup = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGHUP, hangup.set)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGHUP})
    return hangup


async def _reload(cluster_set: ClusterSet, settings: Settings, only_name: str | None) -> None:
    """Apply the present files of CLUSTERS_DIR, and log the outcome in one line."""
    before = [supervisor.config for supervisor in cluster_set.supervisors]
    try:
        after, refused = await run_in_thread(reread_clusters, settings, before, only_name)
    except (SettingsError, OSError) as error:
        log.warning("SIGHUP changed nothing", reason=str(error))
        return
    await cluster_set.replace(after)
    cluster_set.start()
    names_before = {config.name for config in before}
    names_after = {config.name for config in after}
    new_or_changed = {config.name for config in after if config.settings and config not in before}
    write_log = log.warning if refused else log.info
    write_log(
        "CLUSTERS_DIR was read again",
        started=sorted(new_or_changed - names_before),
        restarted=sorted(new_or_changed & names_before),
        stopped=sorted(names_before - names_after),
        refused=refused,
    )


def _build_health_app(
    settings: Settings, clusters: Sequence[Supervisor], metrics: Metrics
) -> Starlette:
    def find_problems() -> list[Problem]:
        problems = []
        for cluster in clusters:
            problems += cluster.problems()
        return problems

    routes = health_routes(find_problems=find_problems, metrics=metrics.registry)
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
    """Return the database for the watchdog, which ends the process if that is stuck.

    Returns None with CLUSTERS_DIR: one stuck database must not end the other clusters.
    """
    if clusters and clusters[0].is_only:
        return clusters[0].database
    return None


def _list_owned_elsewhere(clusters: Sequence[Supervisor]) -> list[Settings]:
    configs = (cluster.config for cluster in clusters if cluster.find_other_owner())
    return [config.settings for config in configs if config.settings]


async def _alert_all_organisers(clusters: Sequence[Supervisor], text: Text, key: str) -> None:
    apps = [cluster.instance.app for cluster in clusters if cluster.instance]
    await asyncio.gather(*(app.alert_organisers(text, key) for app in apps))
