"""The base classes of background workers, and the rule that wakes them."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from datetime import datetime, timedelta

import structlog

from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.lib.threads import StallDetector, await_for_future, wait_for_event
from storage.database import Database, DatabaseUnavailableError
from storage.sql import EPOCH

POLL_INTERVAL_SECONDS = 1.0
STUCK_AFTER_SECONDS = 60.0
MAX_SLEEP = timedelta(hours=1)
"""The longest that a worker sleeps.

It limits the delay after the clock went back, or another program wrote to the database.
"""

log = structlog.get_logger("veche.worker")


class Worker:
    """A background loop that calls `_run_once` until it is stopped.

    An exception is logged and the loop continues.
    """

    name: str
    """Identifies the worker in the log and in `/readyz`."""

    def __init__(self) -> None:
        self._wakeup = asyncio.Event()
        self._is_failing = False
        self._due_at: datetime | None = None
        self._found_problems: list[Problem] = []
        self._stalls = StallDetector(f"{self.name} worker", STUCK_AFTER_SECONDS)

    def list_problems(self) -> list[Problem]:
        """Return what the worker has found, and whether it is itself stuck or failing."""
        problems = list(self._found_problems)
        if self._stalls.problems():
            problems.append(Problem(Text.of("problem-worker-stuck", worker=self.name)))
        elif self._is_failing:
            problems.append(Problem(Text.of("problem-worker-failing", worker=self.name)))
        return problems

    def wake(self) -> None:
        """End the current wait, so that the worker notices new work or a stop request."""
        self._wakeup.set()

    async def run(
        self, stop: asyncio.Event, *, give_way: Callable[[], Awaitable[None]] | None = None
    ) -> None:
        """Work until `stop` is set, by default once a second and whenever woken.

        Args:
            stop: Ends the loop after the current pass.
            give_way: Awaited between passes, so that people who wait for an answer go first.
        """
        try:
            while not stop.is_set():
                self._wakeup.clear()
                await self._run_once_logging_errors()
                await self._wait_for_work()
                if give_way:
                    await give_way()
        finally:
            await self._shut_down()

    async def _run_once_logging_errors(self) -> None:
        try:
            with self._stalls.watch():
                self._due_at = await await_for_future(self._run_once)
        except DatabaseUnavailableError as error:
            self._is_failing = True
            log.warning("database unavailable", worker=self.name, reason=str(error))
        except Exception:
            self._is_failing = True
            log.exception("%s worker failed", self.name)
        else:
            self._is_failing = False

    async def _run_once(self) -> datetime | None:
        """Do the work that is pending now; a SleepingWorker returns when more is due, if ever."""
        raise NotImplementedError

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, POLL_INTERVAL_SECONDS)

    async def _shut_down(self) -> None:
        """Finish work in progress after the loop ends. Does nothing by default."""


class SleepingWorker(Worker):
    """A worker that runs only when it may have work. It needs `wake_workers_when_due`.

    It may have work after any change to the database, at the time that `_run_once` returned, after
    a failure, and while `_has_work` is true. Code that creates work therefore need not call `wake`.
    The outbox workers do not wait for the next check: `Database.on_change` wakes them at once.
    """

    def __init__(self, database: Database, *, now: Callable[[], datetime]) -> None:
        super().__init__()
        self._database = database
        self._now = now
        self._is_asleep = False
        self._woken_at = EPOCH
        self._seen_change_count = 0

    def wake_if_due(self, now: datetime, change_count: int) -> None:
        """Wake the worker if it sleeps and may have work; see `Database.change_count`."""
        if not self._is_asleep:
            return
        has_database_changed = change_count != self._seen_change_count
        is_due = self._due_at is not None and now >= self._due_at
        has_slept_too_long = abs(now - self._woken_at) >= MAX_SLEEP
        if (
            has_database_changed
            or is_due
            or self._is_failing
            or self._has_work()
            or has_slept_too_long
        ):
            self._woken_at = now
            self._seen_change_count = change_count
            self.wake()

    def _has_work(self) -> bool:
        """Return whether there is work that only memory knows of. Asked every second."""
        return False

    async def _wait_for_work(self) -> None:
        self._is_asleep = True
        await self._wakeup.wait()
        self._is_asleep = False


async def wake_workers_when_due(
    workers: Iterable[Worker], database: Database, now: Callable[[], datetime]
) -> None:
    """Once a second, until cancelled, wake the sleeping workers that may have work.

    This runs no query, and a burst of commits wakes each worker once. Comparing with the clock,
    instead of setting timers, also works when the clock jumps or is moved.
    """
    sleepers = [worker for worker in workers if isinstance(worker, SleepingWorker)]
    while True:
        await asyncio.sleep(POLL_INTERVAL_SECONDS)
        current_time = now()
        for worker in sleepers:
            worker.wake_if_due(current_time, database.change_count)


def earliest(*times: datetime | None) -> datetime | None:
    """Return the earliest of the times that are not None, or None if there is none."""
    known_times = [time for time in times if time is not None]
    return min(known_times, default=None)
