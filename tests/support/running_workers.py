"""The background workers of a World, running as they do in production."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from typing import Any, Self

import pytest

from bot.framework.rendered import RenderedScreen
from bot.runtime.workers.base import SleepingWorker, Worker
from tests.support.world import World


class RunningWorkers:
    """A context manager that serves the application and first waits for `settle`."""

    def __init__(self, world: World, *extra_workers: Worker) -> None:
        self._world = world
        self._extra_workers = extra_workers
        self._stop = asyncio.Event()
        self._patch = pytest.MonkeyPatch()
        self._checked = asyncio.Event()
        self.unit_count = 0
        """How many transactions and reads have been started."""

    async def __aenter__(self) -> Self:
        app = self._world.app
        wake_if_due = app.scheduler.wake_if_due

        def count_unit(run: Callable[..., Any], unit: Any, **options: bool) -> Any:
            self.unit_count += 1
            return run(unit, **options)

        def record_check(*args: Any) -> None:
            self._checked.set()
            wake_if_due(*args)

        self._patch.setattr("bot.runtime.workers.base.POLL_INTERVAL_SECONDS", 0.005)
        for name in ("transaction", "read"):
            counted = partial(count_unit, getattr(app.database, name))
            self._patch.setattr(app.database, name, counted)
        self._patch.setattr(app.scheduler, "wake_if_due", record_check)
        serving = app.serve(self._stop, use_polling=False, extra_workers=self._extra_workers)
        self._serving = asyncio.create_task(serving)
        await self.settle()
        return self

    async def __aexit__(self, *_: object) -> None:
        self._stop.set()
        await self._serving
        self._patch.undo()

    async def advance(self, delta: timedelta) -> None:
        """Move the clock and `settle`."""
        self._world.clock.tick(seconds=delta.total_seconds())
        await self.settle()

    async def settle(self) -> None:
        """Wait until the workers stay asleep through two checks for due work."""
        app, quiet_checks = self._world.app, 0
        while quiet_checks < 2:
            units = self.unit_count
            self._checked.clear()
            await self._checked.wait()
            is_sending = app.telegram_outbox._in_flight or app.live_card_updater._refresh_tasks
            is_quiet = all(map(_is_asleep, app.workers)) and units == self.unit_count
            quiet_checks = quiet_checks + 1 if is_quiet and not is_sending else 0


def _is_asleep(worker: Worker) -> bool:
    return isinstance(worker, SleepingWorker) and worker._is_asleep and not worker._wakeup.is_set()


async def queue_message(world: World, text: str, **options: Any) -> None:
    """Queue a message to the first person; `options` go to `enqueue`."""
    body, now = RenderedScreen(text).to_json(), world.clock.now()
    await world.app.database.transaction(
        lambda store: store.outbox.enqueue(
            1, kind="error notice", key=text, body=body, now=now, **options
        )
    )
