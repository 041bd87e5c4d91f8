"""Parses an untrusted spreadsheet in a child process with memory and time limits."""

from __future__ import annotations

from collections.abc import Sequence
from zoneinfo import ZoneInfo

import structlog

from bot.framework.i18n import Translator
from bot.lib.limited_process import (
    UPLOAD_HEAP_BYTES,
    LimitExceededError,
    ProcessFailedError,
    run_limited,
)
from bot.plugins.figures.columns.models import RegisterColumn
from bot.plugins.spreadsheet_import.cells import list_choice_spellings
from bot.plugins.spreadsheet_import.child import parse_to_json
from bot.plugins.spreadsheet_import.models import Layout, ParsedList
from bot.plugins.spreadsheet_import.reading.sheets import OLE_MAGIC, UnreadableReason

_XLS_RESERVE_BYTES = 12 * 1024**2
"""An XLS sheet is not trimmed to its filled rows. With this, a cell in Z65536 still fits."""

log = structlog.get_logger("veche.spreadsheets")


async def parse_in_subprocess(
    source: bytes | Sequence[str],
    layout: Layout,
    *,
    phone_region: str | None = "RU",
    own_columns: Sequence[RegisterColumn] = (),
) -> ParsedList:
    """Parse a file or the parts of a paste. A bad file, a crash or a timeout sets `fault`."""
    # Done here, because the child process would have to parse all the locale files for it.
    spellings = list_choice_spellings(Translator(ZoneInfo("UTC")))
    heap_bytes = UPLOAD_HEAP_BYTES
    fault_at_limit = UnreadableReason.TOO_LARGE
    if isinstance(source, bytes) and source.startswith(OLE_MAGIC):
        heap_bytes += _XLS_RESERVE_BYTES
        fault_at_limit = UnreadableReason.SPREAD_OUT
    try:
        output = await run_limited(
            parse_to_json,
            source,
            layout,
            spellings,
            phone_region,
            own_columns,
            heap_bytes=heap_bytes,
        )
        return ParsedList.from_json(output)
    except LimitExceededError:
        return ParsedList(fault=fault_at_limit)
    except ProcessFailedError as error:
        log.warning("spreadsheet parser failed", reason=str(error))
        return ParsedList(fault=UnreadableReason.BROKEN)
