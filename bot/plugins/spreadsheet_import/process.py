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
from bot.plugins.spreadsheet_import.cells import RowParser, Spellings, list_choice_spellings
from bot.plugins.spreadsheet_import.models import Layout, ParsedList
from bot.plugins.spreadsheet_import.parser import parse_pasted, parse_sheets
from bot.plugins.spreadsheet_import.reading.sheets import (
    OLE_MAGIC,
    UnreadableReason,
    UnreadableSpreadsheetError,
    read_sheets,
)

_XLS_RESERVE_BYTES = 12 * 1024**2
"""Calamine reserves more for an XLS sheet than it uses. With this, a cell in Z65536 still fits."""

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
    if isinstance(source, bytes) and source.startswith(OLE_MAGIC):
        heap_bytes += _XLS_RESERVE_BYTES
    try:
        output = await run_limited(
            _parse,
            source,
            layout,
            spellings,
            phone_region,
            own_columns,
            heap_bytes=heap_bytes,
        )
        return ParsedList.from_json(output)
    except LimitExceededError:
        return ParsedList(fault=UnreadableReason.TOO_LARGE)
    except ProcessFailedError as error:
        log.warning("spreadsheet parser failed", reason=str(error))
        return ParsedList(fault=UnreadableReason.BROKEN)


def _parse(
    source: bytes | Sequence[str],
    layout: Layout,
    spellings: Spellings,
    phone_region: str | None,
    own_columns: Sequence[RegisterColumn],
) -> str:
    parser = RowParser(spellings, phone_region)
    if not isinstance(source, bytes):
        return parse_pasted(source, layout, parser, own_columns).to_json()
    try:
        return parse_sheets(read_sheets(source), layout, parser, own_columns=own_columns).to_json()
    except UnreadableSpreadsheetError as error:
        return ParsedList(fault=error.reason).to_json()
