"""Measures what a block of work costs an application that runs in this process."""

from __future__ import annotations

import asyncio
import ctypes
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event, Thread
from unittest.mock import patch

from bot.lib.limited_process import ChildProcess
from storage.database import Database
from tests.bench.processes import BASELINES, processor_seconds, resident_megabytes, run_bot

ECHO_PRESSES = 250
ECHO_BURSTS = 4
CHILD_SAMPLE_SECONDS = 0.01
_LIBC = ctypes.CDLL(None)


@dataclass
class Cost:
    seconds: float = 0
    """The processor time of all threads and child processes."""
    hold_seconds: float = 0
    """The processor time of the longest transaction on the writing thread."""
    megabytes: float = 0
    """How far resident memory rose at its peak, with the whole peak of a child that ran then."""
    waited_seconds: float = 0
    """The time by the clock."""


@dataclass
class _ChildCall:
    child: ChildProcess
    cost: Cost
    parent_peak: float
    """The most megabytes of this process until the call returned."""


@contextmanager
def measure(database: Database) -> Iterator[Cost]:
    """Yield a cost that is filled in when the block ends."""
    cost = Cost()
    calls: list[_ChildCall] = []
    run_transaction, call_child = database._run_transaction, ChildProcess.call

    def run_timed(work: Callable[[], object]) -> object:
        started_at = time.thread_time()
        try:
            return run_transaction(work)
        finally:
            cost.hold_seconds = max(cost.hold_seconds, time.thread_time() - started_at)

    def call_watched(child: ChildProcess, *arguments: object, **options: object) -> object:
        with _watch(child.process.pid) as child_cost:
            try:
                return call_child(child, *arguments, **options)
            finally:
                calls.append(_ChildCall(child, child_cost, resident_megabytes("self", "VmHWM")))

    with (
        patch.object(database, "_run_transaction", run_timed),
        patch.object(ChildProcess, "call", call_watched),
    ):
        _LIBC.malloc_trim(0)  # or memory that an earlier action has freed would hide the growth
        _reset_peak_memory("self")
        idle_megabytes = resident_megabytes("self")
        busy_before, started_at = time.process_time(), time.perf_counter()
        yield cost
        cost.waited_seconds = time.perf_counter() - started_at
        cost.seconds = time.process_time() - busy_before + sum(each.cost.seconds for each in calls)
        own_peak = resident_megabytes("self", "VmHWM")
        peaks = [own_peak]
        for call in calls:
            has_ended = call.child.process.poll() is not None
            peaks.append(call.cost.megabytes + (call.parent_peak if has_ended else own_peak))
        cost.megabytes = max(peaks) - idle_megabytes


@contextmanager
def _watch(pid: int) -> Iterator[Cost]:
    """Follow a child process by sampling, since it may be killed before the block ends."""
    cost, has_ended = Cost(), Event()
    busy_before = processor_seconds(pid)
    _reset_peak_memory(pid)

    def sample() -> None:
        with suppress(OSError, StopIteration):  # it has ended
            cost.megabytes = resident_megabytes(pid, "VmHWM")
            cost.seconds = processor_seconds(pid) - busy_before

    def keep_sampling() -> None:
        while not has_ended.wait(CHILD_SAMPLE_SECONDS):
            sample()

    sampler = Thread(target=keep_sampling)
    sampler.start()
    try:
        yield cost
    finally:
        has_ended.set()
        sampler.join()
        sample()


def _reset_peak_memory(pid: int | str) -> None:
    """Source: proc(5), clear_refs."""
    Path(f"/proc/{pid}/clear_refs").write_text("5", encoding="ascii")


async def measure_press() -> float:
    """Return the seconds of processor time that the echo bot needs for one press."""
    with TemporaryDirectory() as folder:
        async with run_bot(Path(folder), BASELINES["python-telegram-bot"]) as echo:
            await echo.api.press(1, "warm-up")
            busy_before = processor_seconds(echo.pid)
            for burst in range(ECHO_BURSTS):
                accounts = range(1, ECHO_PRESSES + 1)
                await asyncio.gather(*(echo.api.press(each, str(burst)) for each in accounts))
            return (processor_seconds(echo.pid) - busy_before) / (ECHO_BURSTS * ECHO_PRESSES)
