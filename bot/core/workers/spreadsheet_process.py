"""Parses an untrusted spreadsheet in a child process with memory and time limits."""

from __future__ import annotations

from dataclasses import asdict
from datetime import UTC, datetime
from typing import Any
from zoneinfo import ZoneInfo

import structlog

from bot.limited_process import (
    LimitExceededError,
    ProcessFailedError,
    ProgressCallback,
    report_progress,
    run_limited,
)
from bot.reports.spreadsheet_reader import UnreadableReason, UnreadableSpreadsheetError, read_sheets
from bot.ui.i18n import Translator

_PROGRESS_STEP_ROWS = 100

log = structlog.get_logger("veche.spreadsheets")


async def parse_in_subprocess(
    content: bytes,
    layout: Layout,
    on_progress: ProgressCallback | None = None,
    *,
    phone_region: str | None = "RU",
) -> ParsedSheet:
    """Parse a spreadsheet of organisations in a child process with limited resources.

    Calls `on_progress(done, total)` every 100 rows. A bad file, a crash or a timeout sets the
    result's `fault` instead of raising.
    """
    try:
        options = {**asdict(layout), "phone_region": phone_region}
        output = await run_limited(_parse, content, options, on_progress=on_progress)
        return ParsedSheet.from_json(output)
    except LimitExceededError:
        return ParsedSheet(fault=UnreadableReason.TOO_LARGE)
    except ProcessFailedError as error:
        log.warning("spreadsheet parser failed", reason=str(error))
        return ParsedSheet(fault=UnreadableReason.BROKEN)


def _parse(content: bytes, phone_region: str | None, **layout: Any) -> str:  # noqa: ANN401 - decoded JSON
    texts = Translator(ZoneInfo("UTC"))
    try:
        sheet = parse_participants(
            read_sheets(content),
            Layout(**layout),
            texts,
            datetime.now(UTC),
            _report_rows,
            phone_region=phone_region,
        )
    except UnreadableSpreadsheetError as error:
        sheet = ParsedSheet(fault=error.reason)
    return sheet.to_json()


def _report_rows(done: int, total: int) -> None:
    if done % _PROGRESS_STEP_ROWS == 0 or done == total:
        report_progress(done, total)
