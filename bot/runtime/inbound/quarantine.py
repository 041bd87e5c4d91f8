"""Skips an update, email or job that keeps crashing or hanging the process."""

from __future__ import annotations

import asyncio
import os
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path
from typing import TypeVar

import structlog

from bot.framework.screen import Text
from bot.lib.threads import await_for_future
from storage.database import Database, DatabaseUnavailableError
from storage.message_retention import UPDATE_RETENTION

ATTEMPTS_FOLDER = "attempts"
MAX_ATTEMPTS = 3

T = TypeVar("T")

log = structlog.get_logger("veche.quarantine")


class Quarantine:
    """Counts the unfinished attempts to handle each input, across restarts.

    The count is the size of a file named after the input's id. A file survives the process without
    an fsync, whereas a row would cost every update a second commit. A crash counts against all
    inputs in progress, so these are retried one at a time.
    """

    def __init__(
        self, folder: Path, database: Database, alert: Callable[[Text, str], Awaitable[None]]
    ) -> None:
        """Read the counts in `folder`, deleting old ones. `alert(text, key)` tells organisers."""
        self._folder = folder
        self._database = database
        self._alert = alert
        self._retry_lock = asyncio.Lock()
        folder.mkdir(mode=0o700, exist_ok=True)
        for file in folder.iterdir():
            if time.time() - file.stat().st_mtime > UPDATE_RETENTION.total_seconds():
                file.unlink()
        self._failures = {file.name: file.stat().st_size for file in folder.iterdir()}

    def is_suspect(self, input_id: str) -> bool:
        """Return whether an earlier attempt to handle the input did not finish."""
        return input_id in self._failures

    def is_quarantined(self, input_id: str) -> bool:
        """Return whether the input has used up its attempts."""
        return self._failures.get(input_id, 0) >= MAX_ATTEMPTS

    async def attempt(self, input_id: str, handle: Callable[[], Awaitable[T]]) -> T | None:
        """Return the result of `handle`; after MAX_ATTEMPTS failures, report and return None.

        `input_id`, such as "update-17", must be a valid file name without personal data.
        Exceptions propagate and count as failures, except DatabaseUnavailableError.
        """
        lock = self._retry_lock if self.is_suspect(input_id) else nullcontext()
        async with lock:
            failures = self._failures.get(input_id, 0)
            if failures >= MAX_ATTEMPTS:
                log.error("input quarantined", id=input_id)
                await self._alert(Text.of("error-quarantined", id=input_id), input_id)
                return None
            if failures:  # do not blame this input for a database thread that is already stuck
                await self._database.transaction(lambda _: None)
            self._save(input_id, failures + 1)
            try:
                result = await await_for_future(handle)
            except DatabaseUnavailableError:
                self._save(input_id, failures)
                raise
            except Exception:
                self._failures[input_id] = failures + 1
                raise
            self._failures.pop(input_id, None)
            self._save(input_id, 0)
            return result

    @contextmanager
    def guard(self, input_id: str) -> Iterator[None]:
        """Count an attempt only if the process ends inside the block.

        Raises:
            RuntimeError: On entry, after MAX_ATTEMPTS such attempts.
        """
        failures = self._failures.get(input_id, 0)
        if failures >= MAX_ATTEMPTS:
            raise RuntimeError(f"{input_id} is quarantined")
        self._save(input_id, failures + 1)
        try:
            yield
        finally:
            self._save(input_id, 0)

    def _save(self, input_id: str, count: int) -> None:
        path = self._folder / input_id
        with suppress(OSError):  # a full disk must not fail the input
            if count:
                path.touch(mode=0o600)
                os.truncate(path, count)
            else:
                path.unlink()
