"""Handles the updates that polls bring, so that one person's slow update holds up nobody else.

A poll acknowledges all that came before its offset, so the offset cannot pass an uncommitted
update. Polling again with the same offset shows the later ones without acknowledging anything.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from typing import Any, NamedTuple

from telegram import Update

LOOK_AHEAD_SECONDS = 0.5
"""How long a batch may stand still before the next look. Such a poll returns at once."""


class _Started(NamedTuple):
    user_id: int | None
    task: asyncio.Task[None]

    @property
    def has_failed(self) -> bool:
        return self.task.done() and (self.task.cancelled() or self.task.exception() is not None)


class PolledUpdates:
    """The updates that have been started, from their first sight until the end of their batch."""

    def __init__(
        self,
        accept: Callable[[Update], Coroutine[Any, Any, None]],
        is_suspect: Callable[[Update], bool],
    ) -> None:
        """`accept` commits an update. A suspect one has failed before, so it runs by itself."""
        self._accept = accept
        self._is_suspect = is_suspect
        self._started: dict[int, _Started] = {}

    async def handle(
        self, batch: Sequence[Update], poll_again: Callable[[], Awaitable[Sequence[Update]]]
    ) -> list[Exception]:
        """Handle a batch concurrently, and return why any of its updates were not committed."""
        tasks = []
        for update in batch:
            started = self._started.get(update.update_id)
            if started is None or started.has_failed:
                started = self._start(update)
            tasks.append(started.task)
            if self._is_suspect(update):
                await asyncio.wait(tasks)  # later updates must not overtake it
        pending = set(tasks)
        while pending:
            done, pending = await asyncio.wait(pending, timeout=LOOK_AHEAD_SECONDS)
            if not done:
                self._start_for_others(await poll_again())
        last_id = max(update.update_id for update in batch)
        self._started = {key: each for key, each in self._started.items() if key > last_id}
        results = await asyncio.gather(*tasks, return_exceptions=True)
        return [result for result in results if isinstance(result, Exception)]

    async def finish(self) -> None:
        """Wait for the updates that were started ahead of their batch."""
        tasks = [started.task for started in self._started.values()]
        await asyncio.gather(*tasks, return_exceptions=True)

    def _start_for_others(self, updates: Sequence[Update]) -> None:
        """Start the new updates of those whose earlier ones are all committed.

        An earlier one that is still under way may fail, and would then be repeated after them.
        """
        busy_ids = {
            started.user_id
            for started in self._started.values()
            if started.has_failed or not started.task.done()
        }
        for update in updates:
            if self._is_suspect(update):
                return
            if update.update_id not in self._started and _find_user_id(update) not in busy_ids:
                self._start(update)

    def _start(self, update: Update) -> _Started:
        task = asyncio.create_task(self._accept(update))
        started = self._started[update.update_id] = _Started(_find_user_id(update), task)
        return started


def _find_user_id(update: Update) -> int | None:
    try:
        return int(update.effective_user.id) if update.effective_user else None
    except Exception:  # noqa: BLE001 - no input may stop the update loop
        return None
