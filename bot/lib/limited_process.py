"""Runs a parser of untrusted input in a child process with limited resources.

Malicious input can crash only that process. This module is also its entry point: it reads the
pickled call from stdin, and writes the outcome to stdout as JSON, which is safe for us to read.
"""

from __future__ import annotations

import asyncio
import json
import math
import os
import pickle
import resource
import signal
import socket
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from pathlib import Path
from typing import Any

from bot.lib.threads import run_in_thread

MAX_MEMORY_BYTES = 1024**3
MAX_OUTPUT_BYTES = 64 * 1024**2
MAX_CPU_SECONDS = 30
"""The default limit. It counts processor time, so a busy machine only delays a result."""
HANG_TIMEOUT_SECONDS = 600
"""The limit of wall time, which only ends a child that hangs without using the processor."""

_LIMIT_EXIT_CODES = {-signal.SIGABRT, -signal.SIGKILL, -signal.SIGXCPU, -signal.SIGSEGV}
_INHERITED_VARIABLES = ("LD_LIBRARY_PATH", "PATH", "LANG", "LC_ALL", "TMPDIR")
_NICENESS = 5
"""A lower priority than the bot's, so that replies to users come first.

A child must stay in our session: Linux can share the processor equally between sessions, whatever
their niceness. Source: sched(7), "The autogroup feature".
"""


class ProcessFailedError(Exception):
    """The child gave no result. The message names the cause and never contains the input."""


class LimitExceededError(ProcessFailedError):
    """The child needed too much memory or time, or its result is too long."""


async def run_limited(
    function: Callable[..., object], *arguments: object, cpu_seconds: int = MAX_CPU_SECONDS
) -> Any:  # noqa: ANN401 - decoded JSON
    """Return `function(*arguments)`, computed in a new process without our secrets.

    The result passes through JSON, so dataclasses arrive as dictionaries and tuples as lists.

    Args:
        function: A module-level function. The child imports its module on every call.
        cpu_seconds: The limit of processor time, not counting imports.

    Raises:
        LimitExceededError: If the child exceeds a limit.
        ProcessFailedError: If `function` raises or the child dies.
    """
    request = pickle.dumps((function, arguments, cpu_seconds))
    try:
        async with (
            _start_child(request) as (process, output),
            asyncio.timeout(HANG_TIMEOUT_SECONDS),
        ):
            return await _read_result(process, output)
    except (TimeoutError, ValueError) as error:  # ValueError: a line over the limit, or cut short
        raise LimitExceededError(type(error).__name__) from None


@asynccontextmanager
async def _start_child(
    request: bytes,
) -> AsyncIterator[tuple[subprocess.Popen[bytes], asyncio.StreamReader]]:
    """Yield a child that is being sent `request`, with its output; kill it on exit."""
    async with AsyncExitStack() as cleanup:
        our_end, child_end = socket.socketpair()
        cleanup.enter_context(our_end)
        with child_end:
            process = subprocess.Popen(  # noqa: ASYNC220, S603 - our own module
                (sys.executable, "-m", __name__),
                stdin=child_end.fileno(),
                stdout=child_end.fileno(),
                stderr=subprocess.DEVNULL,
                env=child_environment(),
                process_group=0,  # Ctrl-C must reach only the bot
            )
        cleanup.push_async_callback(run_in_thread, process.wait)
        cleanup.callback(process.kill)
        output, writer = await asyncio.open_connection(sock=our_end, limit=MAX_OUTPUT_BYTES)
        cleanup.callback(writer.transport.abort)
        with suppress(OSError, RuntimeError):  # the child has died already
            writer.write(request)
            writer.write_eof()
        yield process, output


async def _read_result(process: subprocess.Popen[bytes], output: asyncio.StreamReader) -> object:
    with suppress(ConnectionError):  # the child died without reading all its input
        match json.loads(await output.readline() or "null"):
            case {"result": result}:
                return result
            case {"error": "MemoryError" as name}:
                raise LimitExceededError(name)
            case {"error": name}:
                raise ProcessFailedError(name)
    exit_code = await run_in_thread(process.wait)
    if exit_code in _LIMIT_EXIT_CODES:
        raise LimitExceededError(exit_code)
    raise ProcessFailedError(exit_code)


def child_environment() -> dict[str, str]:
    """Return a minimal environment for a child process, without any secrets."""
    inherited = {name: os.environ[name] for name in _INHERITED_VARIABLES if name in os.environ}
    root = str(Path(__file__).parents[2])
    return inherited | {"PYTHONPATH": root, "PYTHONDONTWRITEBYTECODE": "1"}


def apply_resource_limits(cpu_seconds: int) -> None:
    """Limit this process to 1 GiB of memory and `cpu_seconds` more; call before each task.

    Also disables core dumps and lowers the priority.
    """
    _, hard_limit = resource.getrlimit(resource.RLIMIT_CPU)
    soft_limit = math.ceil(time.process_time()) + cpu_seconds
    resource.setrlimit(resource.RLIMIT_CPU, (soft_limit, hard_limit))
    resource.setrlimit(resource.RLIMIT_AS, (MAX_MEMORY_BYTES, MAX_MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    os.setpriority(os.PRIO_PROCESS, 0, max(os.getpriority(os.PRIO_PROCESS, 0), _NICENESS))


def _send(**outcome: object) -> None:
    line = json.dumps(outcome, default=vars, ensure_ascii=False)
    sys.stdout.buffer.write(line.encode(errors="replace") + b"\n")
    sys.stdout.buffer.flush()


def _main() -> None:
    apply_resource_limits(MAX_CPU_SECONDS)
    function, arguments, cpu_seconds = pickle.load(sys.stdin.buffer)  # noqa: S301 - from our parent
    apply_resource_limits(cpu_seconds)
    try:
        _send(result=function(*arguments))
    except Exception as error:  # noqa: BLE001 - raised again in the parent
        _send(error=type(error).__name__)


if __name__ == "__main__":
    _main()
