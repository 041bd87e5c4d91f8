"""Ends a hung process, also after a signal to stop, and reports clock jumps."""

from __future__ import annotations

import asyncio
import faulthandler
import signal
from collections.abc import Awaitable, Callable
from datetime import timedelta

import structlog

from bot.framework.screen import Text
from bot.runtime.clock import JUMP_ACCEPTED_AFTER, SteadyClock
from bot.runtime.workers.base import Worker
from storage.database import Database

HANG_TIMEOUT_SECONDS = 60.0
SHUTDOWN_TIMEOUT_SECONDS = 8.0
_STDERR = 2
_MINUTE = timedelta(minutes=1)

log = structlog.get_logger("veche.watchdog")


def exit_after(seconds: float) -> None:
    """Print all stacks and end the process after a delay; replaces the previous deadline.

    The timer needs neither the event loop nor the global interpreter lock. The status is 1, or
    SIGSEGV if a running thread changes its stack while it is being printed.
    """
    faulthandler.dump_traceback_later(seconds, exit=True, file=_STDERR)


class Watchdog(Worker):
    """Postpones the exit for as long as the event loop runs and the database is not stuck."""

    name = "watchdog"

    def __init__(self, find_database: Callable[[], Database | None]) -> None:
        super().__init__()
        self._find_database = find_database

    async def _run_once(self) -> None:
        database = self._find_database()
        is_database_stuck = database is not None and bool(database.stalls.problems())
        if not is_database_stuck:
            exit_after(HANG_TIMEOUT_SECONDS)


class ClockMonitor(Worker):
    """Logs jumps of the system clock and alerts the organisers, at most once an hour."""

    name = "clock monitor"

    def __init__(self, clock: SteadyClock, alert: Callable[[Text, str], Awaitable[None]]) -> None:
        super().__init__()
        self._clock = clock
        self._alert = alert

    async def _run_once(self) -> None:
        now = self._clock()
        if jump := self._clock.unreported_jump:
            log.error("the system clock jumped", seconds=round(jump.total_seconds()))
            minutes = max(1, round(abs(jump) / _MINUTE))
            text = Text.of("error-clock-jump", minutes=minutes, wait=JUMP_ACCEPTED_AFTER // _MINUTE)
            await self._alert(text, f"clock:{now:%Y-%m-%dT%H}")
            self._clock.unreported_jump = None


def create_stop_event() -> asyncio.Event:
    """Return an event that SIGTERM and SIGINT set.

    The process is ended SHUTDOWN_TIMEOUT_SECONDS after the signal if it has not exited by then.
    """
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()

    def request_stop() -> None:
        stop.set()
        exit_after(SHUTDOWN_TIMEOUT_SECONDS)  # the watchdog may have postponed it meanwhile

    def on_signal(*_: object) -> None:
        if not stop.is_set():
            exit_after(SHUTDOWN_TIMEOUT_SECONDS)
            loop.call_soon_threadsafe(request_stop)

    for signal_number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(signal_number, on_signal)  # runs even while the event loop is blocked
    return stop
