"""The clusters of the process, which can be replaced while it runs."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from typing import TYPE_CHECKING

from bot.app.server.supervisor import Process, Supervisor
from bot.config.clusters import ClusterConfig
from bot.config.errors import FatalError
from bot.config.logs import Redactor, list_secret_values
from bot.config.settings import Settings
from bot.runtime.metrics import Metrics

if TYPE_CHECKING:
    from bot.app.server.owners import Owners

STOP_WAIT_SECONDS = 15.0
"""How long a stuck cluster can hold up those that replace it."""


class ClusterSet:
    """Runs a Supervisor for each cluster, and an `Owners` for each PostgreSQL server in use."""

    def __init__(
        self, settings: Settings, now: Callable[[], datetime], metrics: Metrics, redactor: Redactor
    ) -> None:
        self.supervisors: list[Supervisor] = []
        """The present clusters. The list is changed in place, so others may keep a reference."""
        self.has_failed = asyncio.Event()
        """Set if a Supervisor has raised an exception, which `stop` raises again."""
        self._settings = settings
        self._owners: dict[str, Owners] = {}
        self._owner_stops: dict[str, asyncio.Event] = {}
        self._process = Process(now, metrics, redactor, self._owners)
        self._runs: dict[Supervisor, asyncio.Task[None]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self._threads: ThreadPoolExecutor | None = None

    async def connect(self) -> None:
        """Raise FatalError if the process's own PostgreSQL server is unusable."""
        if owners := self._add_owners(self._settings):
            await owners.refresh()
            if owners.problem:
                raise FatalError(owners.problem)

    async def replace(self, configs: Sequence[ClusterConfig]) -> None:
        """Stop the clusters that are gone or changed, and set up the new ones for `start`."""
        ending = [supervisor for supervisor in self.supervisors if supervisor.config not in configs]
        for supervisor in ending:
            supervisor.stop.set()
        if ending:  # first, because a new cluster may have the token or the folder of an old one
            runs = [self._runs.pop(supervisor) for supervisor in ending]
            await asyncio.wait(runs, timeout=STOP_WAIT_SECONDS)

        settings_in_use = [self._settings]
        settings_in_use += [config.settings for config in configs if config.settings]
        for settings in settings_in_use:
            self._add_owners(settings)
            for secret in list_secret_values(settings):
                self._process.redactor.add_secret(secret)
        urls_in_use = {settings.database_url.get_secret_value() for settings in settings_in_use}
        for url in self._owners.keys() - urls_in_use:
            del self._owners[url]
            self._owner_stops.pop(url).set()
        self._resize_thread_pool(len(configs))

        unchanged = {}
        for supervisor in self.supervisors:
            if supervisor not in ending:
                unchanged[supervisor.config.name] = supervisor
        self.supervisors[:] = [
            unchanged.get(config.name) or Supervisor(config, self._process) for config in configs
        ]

    def start(self) -> None:
        """Run whatever is not running yet."""
        for url in self._owners.keys() - self._owner_stops.keys():
            self._owner_stops[url] = asyncio.Event()
            self._spawn(_watch_owners(self._owners[url], self._owner_stops[url]))
        for supervisor in self.supervisors:
            if supervisor not in self._runs:
                self._runs[supervisor] = self._spawn(supervisor.run())

    async def stop(self) -> None:
        """Stop all that `start` has started, and wait for it."""
        for supervisor in self.supervisors:
            supervisor.stop.set()
        for event in self._owner_stops.values():
            event.set()
        await asyncio.gather(*self._tasks)

    async def close(self) -> None:
        for owners in self._owners.values():
            await owners.close()
        await self._process.forwarder.close()

    def _add_owners(self, settings: Settings) -> Owners | None:
        url = settings.database_url.get_secret_value()
        if settings.uses_postgres and url not in self._owners:
            from bot.app.server.owners import Owners  # noqa: PLC0415 - optional driver

            self._owners[url] = Owners(url)
        return self._owners.get(url)

    def _resize_thread_pool(self, cluster_count: int) -> None:
        """Replace the default executor with one that has room for this many clusters.

        Clusters whose mail servers hang must not occupy all its threads. A large pool costs
        nothing, since threads start on demand.
        """
        previous = self._threads
        self._threads = ThreadPoolExecutor(8 + 2 * cluster_count)
        asyncio.get_running_loop().set_default_executor(self._threads)
        if previous:
            previous.shutdown(wait=False)

    def _spawn(self, coroutine: Coroutine[None, None, None]) -> asyncio.Task[None]:
        task = asyncio.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._on_task_done)
        return task

    def _on_task_done(self, task: asyncio.Task[None]) -> None:
        if task.cancelled() or task.exception() is None:
            self._tasks.discard(task)
        else:
            self.has_failed.set()


async def _watch_owners(owners: Owners, stop: asyncio.Event) -> None:
    await owners.run(stop)
    await owners.close()
