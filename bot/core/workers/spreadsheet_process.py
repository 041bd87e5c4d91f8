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

from bot.people.spreadsheets.parser import parse_participants
from bot.people.spreadsheets.rules import ParsedSheet
from bot.reports.process_limits import MAX_MEMORY_BYTES, apply_resource_limits, child_environment
from bot.reports.spreadsheet_reader import UnreadableReason, UnreadableSpreadsheetError, read_sheets
from bot.ui.i18n import Translator

PARSE_TIMEOUT_SECONDS = 120
"""The wall-clock limit, generous enough for a busy machine."""

_PROGRESS_STEP_ROWS = 100
_LIMIT_EXCEEDED_EXIT_CODES = {-signal.SIGABRT, -signal.SIGKILL, -signal.SIGXCPU, -signal.SIGSEGV}

log = structlog.get_logger("veche.spreadsheets")

ProgressCallback = Callable[[int, int], None]


async def parse_in_subprocess(
    content: bytes, on_progress: ProgressCallback | None = None
) -> ParsedSheet:
    """Parse a spreadsheet of organisations in a child process with limited resources.

    Calls `on_progress(done, total)` every 100 rows. A bad file, a crash or a timeout sets the
    result's `fault` instead of raising.
    """
    process = await asyncio.create_subprocess_exec(
        sys.executable,
        "-m",
        __name__,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
        env=child_environment(),
        limit=MAX_MEMORY_BYTES,
    )
    try:
        async with asyncio.timeout(PARSE_TIMEOUT_SECONDS):
            output = await _communicate(process, content, on_progress)
    except TimeoutError:
        output = b""
    finally:
        if process.returncode is None:
            process.kill()
        exit_code = await process.wait()
    if exit_code == 0 and output:
        return ParsedSheet.from_json(output.decode())
    log.warning("spreadsheet parser failed", code=exit_code)
    is_too_large = exit_code in _LIMIT_EXCEEDED_EXIT_CODES
    reason = UnreadableReason.TOO_LARGE if is_too_large else UnreadableReason.BROKEN
    return ParsedSheet(fault=reason)


async def _communicate(
    process: asyncio.subprocess.Process, content: bytes, on_progress: ProgressCallback | None
) -> bytes:
    """Write the file to stdin, relay progress from stderr, and return stdout."""
    if process.stdin is None or process.stdout is None or process.stderr is None:
        raise RuntimeError
    output = asyncio.ensure_future(process.stdout.read())
    progress_task = asyncio.ensure_future(_relay_progress(process.stderr, on_progress))
    try:
        process.stdin.write(content)
        await process.stdin.drain()
        process.stdin.close()
    except (BrokenPipeError, ConnectionResetError):
        pass  # the child has exited; the caller checks its exit code
    await progress_task
    await process.wait()
    return await output


async def _relay_progress(
    stream: asyncio.StreamReader, on_progress: ProgressCallback | None
) -> None:
    async for line in stream:
        done, _, total = line.decode(errors="replace").strip().partition("/")
        if on_progress and done.isdecimal() and total.isdecimal():
            on_progress(int(done), int(total))


def main() -> None:
    """Parse the spreadsheet on stdin; write the result as JSON to stdout."""
    apply_resource_limits()
    texts = Translator(ZoneInfo("UTC"))
    try:
        sheets = read_sheets(sys.stdin.buffer.read())
        sheet = parse_participants(sheets, texts, datetime.now(UTC), _print_progress)
    except UnreadableSpreadsheetError as error:
        sheet = ParsedSheet(fault=error.reason)
    except MemoryError:
        sheet = ParsedSheet(fault=UnreadableReason.TOO_LARGE)
    sys.stdout.buffer.write(sheet.to_json().encode())


def _print_progress(done: int, total: int) -> None:
    if done % _PROGRESS_STEP_ROWS == 0 or done == total:
        print(f"{done}/{total}", file=sys.stderr, flush=True)  # noqa: T201 - read by the parent


if __name__ == "__main__":
    main()
