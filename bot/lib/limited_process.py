"""Runs functions in child processes with limited resources, a low priority and no secrets.

`run_limited` gives each untrusted input a child of its own, so malicious input can harm no other.
`reports.render_process` keeps one child for all the files that we write. This module is also the
child's entry point. Calls go to it pickled, but only plain bytes come back: we unpickle nothing.
"""

from __future__ import annotations

import asyncio
import json
import math
import os
import signal
import subprocess
import sys
import time
import traceback
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from multiprocessing.connection import Pipe
from pathlib import Path
from threading import Thread, Timer
from typing import Any

from bot.lib.platform_support import (
    LIMIT_EXIT_CODES,
    STOP_EXIT_CODES,
    connect_to_parent,
    limit_heap,
    limit_resources,
    start_child,
)

MAX_MEMORY_BYTES = 1024**3
UPLOAD_HEAP_BYTES = 144 * 1024**2
"""What the reader of an uploaded file may allocate, so that it and the bot stay within 300 MB."""
MAX_OUTPUT_BYTES = 64 * 1024**2
MAX_CPU_SECONDS = 30
"""The default limit. It counts processor time, so a busy machine only delays a result."""
HANG_TIMEOUT_SECONDS = 600
"""The limit of wall time, which only ends a child that hangs without using the processor."""
IDLE_TIMEOUT_SECONDS = 60
MAX_RESTARTS = 3
"""How often an input gets a new child after one was stopped from outside.

If each of them is stopped too, the system is ending them for lack of memory.
"""

_INHERITED_VARIABLES = ("LD_LIBRARY_PATH", "PATH", "LANG", "LC_ALL", "TMPDIR", "TEMP", "SYSTEMROOT")


class ProcessFailedError(Exception):
    """The child gave no result. The message names the cause and never contains the input."""


class LimitExceededError(ProcessFailedError):
    """The child needed too much memory or time, or its result is too long."""


class StoppedError(LimitExceededError):
    """Another process ended the child, as a restart of the service may. It is worth repeating."""


class ChildProcess:
    """A child that runs one call at a time. It exits when it is idle, or when the bot has ended."""

    def __init__(self, *, prints_errors: bool = False) -> None:
        """Start it. `prints_errors` shows its tracebacks, which may quote the input."""
        self._connection, child_end = Pipe()
        with child_end:
            self.process = start_child(
                (sys.executable, "-m", __name__),
                child_end,
                stderr=None if prints_errors else subprocess.DEVNULL,
                env=_child_environment(),
            )
        Thread(target=self.process.wait, daemon=True).start()  # reap the child when it exits

    def call(self, function: Callable[[], bytes], cpu_seconds: int) -> bytes:
        """Return what `function` returns in the child. Blocks: call it from a thread.

        Raises:
            StoppedError: If another process ends the child.
            LimitExceededError: If the child exceeds a limit. It has ended then.
            ProcessFailedError: If `function` raises or the child dies. It has ended then too.
        """
        deadline = time.monotonic() + HANG_TIMEOUT_SECONDS
        kill_timer = Timer(HANG_TIMEOUT_SECONDS, self.process.kill)
        kill_timer.start()
        error_name = ""
        try:
            with suppress(OSError, EOFError):  # the child has died, or its answer is too long
                self._connection.send((function, cpu_seconds))
                error_name = self._connection.recv_bytes(MAX_OUTPUT_BYTES).decode(errors="replace")
                if not error_name:
                    return self._connection.recv_bytes(MAX_OUTPUT_BYTES)
        finally:
            kill_timer.cancel()

        self.process.kill()
        exit_code = self.process.wait()
        if error_name == "MemoryError":
            raise LimitExceededError(error_name)
        if error_name:
            raise ProcessFailedError(error_name)
        if exit_code in STOP_EXIT_CODES and time.monotonic() < deadline:
            raise StoppedError(signal.Signals(-exit_code).name)
        if exit_code in LIMIT_EXIT_CODES:
            raise LimitExceededError(signal.Signals(-exit_code).name)
        raise ProcessFailedError(exit_code)

    def close(self) -> None:
        """End the child. Not during a call: to interrupt one, kill `process`."""
        self.process.kill()
        self._connection.close()


async def run_limited(
    function: Callable[..., object],
    *arguments: object,
    cpu_seconds: int = MAX_CPU_SECONDS,
    heap_bytes: int = MAX_MEMORY_BYTES,
) -> Any:  # noqa: ANN401 - decoded JSON
    """Return `function(*arguments)`, computed in a new process without our secrets.

    The result passes through JSON, so dataclasses arrive as dictionaries and tuples as lists.
    A child that is stopped from outside is replaced, so `function` may run more than once.

    Args:
        function: A module-level function. The child imports its module on every call.
        cpu_seconds: The limit of processor time, not counting imports.
        heap_bytes: The limit of allocated memory, not counting code and mapped files.

    Raises:
        LimitExceededError: If the child exceeds a limit.
        ProcessFailedError: If `function` raises or the child dies.
    """
    call = partial(_call_for_json, heap_bytes, function, *arguments)
    for _ in range(MAX_RESTARTS):
        with suppress(StoppedError):
            return await _run_in_new_child(call, cpu_seconds)
    return await _run_in_new_child(call, cpu_seconds)


async def _run_in_new_child(call: Callable[[], bytes], cpu_seconds: int) -> object:
    child = ChildProcess()
    thread = ThreadPoolExecutor(1, "parser")  # slow inputs must not use up the loop's few threads
    try:
        output = await asyncio.wrap_future(thread.submit(child.call, call, cpu_seconds))
    finally:
        child.process.kill()  # ends the call, if we were cancelled
        thread.submit(child.close)
        thread.shutdown(wait=False)
    try:
        return json.loads(output)
    except ValueError as error:
        raise ProcessFailedError(type(error).__name__) from None


def _call_for_json(heap_bytes: int, function: Callable[..., object], *arguments: object) -> bytes:
    limit_heap(heap_bytes)
    text = json.dumps(function(*arguments), default=vars, ensure_ascii=False)
    return text.encode(errors="replace")


def _child_environment() -> dict[str, str]:
    """Return a minimal environment for a child process, without any secrets."""
    inherited = {name: os.environ[name] for name in _INHERITED_VARIABLES if name in os.environ}
    root = str(Path(__file__).parents[2])
    return inherited | {"PYTHONPATH": root, "PYTHONDONTWRITEBYTECODE": "1"}


def _apply_resource_limits(cpu_seconds: int) -> None:
    """Limit this process to 1 GiB of memory and `cpu_seconds` more; call before each task."""
    total_seconds = math.ceil(time.process_time()) + cpu_seconds
    limit_resources(cpu_seconds=total_seconds, memory_bytes=MAX_MEMORY_BYTES)


def _main() -> None:
    """Answer each call with the name of its exception, or with an empty name and its result."""
    # Stdin itself stays open until we have exited, so the parent then learns the true exit code.
    connection = connect_to_parent()
    with suppress(EOFError, ConnectionError):  # the bot has ended
        while connection.poll(IDLE_TIMEOUT_SECONDS):
            _apply_resource_limits(MAX_CPU_SECONDS)
            function, cpu_seconds = connection.recv()  # imports the function's module
            _apply_resource_limits(cpu_seconds)
            try:
                result = function()
            except Exception as error:  # noqa: BLE001 - raised again in the parent
                traceback.print_exc()
                connection.send_bytes(type(error).__name__.encode())
            else:
                connection.send_bytes(b"")
                connection.send_bytes(result)


if __name__ == "__main__":
    _main()
