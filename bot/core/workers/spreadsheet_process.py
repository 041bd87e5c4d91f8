"""Parses an untrusted spreadsheet in a child process with memory and time limits.

A malicious file can crash only that process. This module is also its entry point.
"""

from __future__ import annotations

import asyncio
import signal
import sys
from collections.abc import Callable
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import structlog

from bot.people.spreadsheets.parser import read_listing
from bot.people.spreadsheets.rules import Listing
from bot.reports.process_limits import MEMORY, keep_within_limits, surroundings
from bot.reports.spreadsheet_reader import Fault, Unreadable, read_sheets
from bot.ui.i18n import Texts

SECONDS_OF_PATIENCE = 120
"""The wall-clock limit, generous enough for a busy machine."""

_REPORTS_EVERY = 100
_OVERRUN = {-signal.SIGABRT, -signal.SIGKILL, -signal.SIGXCPU, -signal.SIGSEGV}

log = structlog.get_logger("veche.lists")

Told = Callable[[int, int], None]


async def read_apart(content: bytes, told: Told | None = None) -> Listing:
    """Parse a spreadsheet of organisations in a child process with limited resources.

    Calls `on_progress(done, total)` every 100 rows. A bad file, a crash or a timeout sets the
    result's `fault` instead of raising.
    """
    reader = await asyncio.create_subprocess_exec(
        sys.executable,
        "-m",
        __name__,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
        env=surroundings(),
        limit=MEMORY,
    )
    try:
        async with asyncio.timeout(SECONDS_OF_PATIENCE):
            said = await _said(reader, content, told)
    except TimeoutError:
        said = b""
    finally:
        if reader.returncode is None:
            reader.kill()
        code = await reader.wait()
    if code == 0 and said:
        return Listing.from_kept(said.decode())
    log.warning("a list could not be read", code=code)
    return Listing(fault=Fault.TOO_LARGE if code in _OVERRUN else Fault.BROKEN)


async def _said(reader: asyncio.subprocess.Process, content: bytes, told: Told | None) -> bytes:
    """Write the file to stdin, relay progress from stderr, and return stdout."""
    if reader.stdin is None or reader.stdout is None or reader.stderr is None:
        raise RuntimeError
    answer = asyncio.ensure_future(reader.stdout.read())
    following = asyncio.ensure_future(_follow(reader.stderr, told))
    try:
        reader.stdin.write(content)
        await reader.stdin.drain()
        reader.stdin.close()
    except (BrokenPipeError, ConnectionResetError):
        pass  # the child has exited; the caller checks its exit code
    await following
    await reader.wait()
    return await answer


async def _follow(line: asyncio.StreamReader, told: Told | None) -> None:
    async for words in line:
        done, _, many = words.decode(errors="replace").strip().partition("/")
        if told and done.isdecimal() and many.isdecimal():
            told(int(done), int(many))


def main() -> None:
    """Parse the spreadsheet on stdin; write the result as JSON to stdout."""
    keep_within_limits()
    texts = Texts(ZoneInfo("UTC"))
    try:
        sheets = read_sheets(sys.stdin.buffer.read())
        listing = read_listing(sheets, texts, datetime.now(UTC), _report)
    except Unreadable as refused:
        listing = Listing(fault=refused.fault)
    except MemoryError:
        listing = Listing(fault=Fault.TOO_LARGE)
    sys.stdout.buffer.write(listing.kept().encode())


def _report(done: int, many: int) -> None:
    if done % _REPORTS_EVERY == 0 or done == many:
        print(f"{done}/{many}", file=sys.stderr, flush=True)  # noqa: T201 - read by the parent


if __name__ == "__main__":
    main()
