"""What the child process runs. It is apart from `process`, whose imports would delay each start."""

from __future__ import annotations

from collections.abc import Sequence

from bot.plugins.figures.columns.models import RegisterColumn
from bot.plugins.spreadsheet_import.cells import RowParser, Spellings
from bot.plugins.spreadsheet_import.models import Layout, ParsedList
from bot.plugins.spreadsheet_import.parser import parse_pasted, parse_sheets
from bot.plugins.spreadsheet_import.reading.sheets import UnreadableSpreadsheetError, read_sheets


def parse_to_json(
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
