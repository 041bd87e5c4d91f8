"""Turns the sheets of a file, or a pasted text, into entries. Bad input never raises."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice, zip_longest

from bot.features.people.spreadsheets import pasted
from bot.features.people.spreadsheets.cells import RowParser, excerpt
from bot.features.people.spreadsheets.headers import MAX_COLUMNS, Header, find_header, match_columns
from bot.features.people.spreadsheets.models import (
    NAME_COLUMNS,
    PERSON_COLUMNS,
    Column,
    Layout,
    ParsedList,
)
from bot.lib.parsing.spreadsheet_cells import is_placeholder, normalise_heading, split_inn_and_kpp
from bot.lib.parsing.tax_numbers import is_valid_inn
from bot.lib.reports.spreadsheet_reader import Row, UnreadableReason

MAX_ROWS = 5000
_HEADER_CHOICES = 10
_TOTAL_LABEL = re.compile(r"(итого|всего)\b|total[\d ]*$")


def parse_sheets(
    sheets: Mapping[str, Sequence[Row]],
    layout: Layout,
    parser: RowParser,
    known_keys: Mapping[int, str] | None = None,
) -> ParsedList:
    """Parse one of `sheets` (rows by sheet name), guessing whatever `layout` leaves open.

    The default sheet is the first with headings for names and INNs, or else for names.
    `known_keys` are the column keys, by number, of rows that have no header.
    """
    tables = dict(enumerate(sheets.values(), start=1))
    sheet = layout.sheet or max(tables, key=lambda n: _score(tables[n], parser), default=0)
    if sheet not in tables:
        return ParsedList(fault="empty")
    rows = tables[sheet]
    header = find_header(rows, layout.header_row or 0 if known_keys else layout.header_row)
    keys = layout.override(known_keys or match_columns(rows, header, parser))
    body: list[Row] = []
    skipped: list[Row] = []
    for number, cells in rows:
        is_wanted = number > max(header.rows, default=0) and number not in layout.excluded_rows
        if is_wanted and _is_organisation_row(cells, keys, header):
            body.append((number, cells))
        elif number not in header.rows:
            skipped.append((number, cells))
    fault = "" if body else "empty"
    if NAME_COLUMNS.isdisjoint(keys.values()):
        fault = "no_names"
    elif len(rows) > MAX_ROWS:
        fault, skipped = UnreadableReason.TOO_LARGE, []
    return ParsedList(
        entries=[] if fault else [parser.parse(*row) for row in _extract_rows(keys, body)],
        fault=fault,
        sheet=sheet,
        header_row=min(header.rows, default=0),
        sheet_names=list(sheets),
        columns=list(_describe_columns(header, keys, body)),
        top_rows=_summarise(rows[:_HEADER_CHOICES]),
        skipped=_summarise(skipped),
    )


def parse_pasted(messages: Sequence[str], layout: Layout, parser: RowParser) -> ParsedList:
    """Parse a list that was pasted in one or more messages: copied cells, or plain lines."""
    text = pasted.join_messages(messages)
    if rows := pasted.split_table(text):
        return parse_sheets({"": rows}, layout, parser)
    rows = pasted.split_lines(text)
    return parse_sheets({"": rows} if rows else {}, layout, parser, pasted.LINE_KEYS)


def _score(rows: Sequence[Row], parser: RowParser) -> tuple[bool, bool]:
    header = find_header(rows)
    keys = match_columns(rows, header, parser).values()
    return bool(header.rows and NAME_COLUMNS.intersection(keys)), "inn" in keys


def _is_organisation_row(cells: Sequence[str], keys: Mapping[int, str], header: Header) -> bool:
    """Rule out column numbers, a repeated header, totals and remarks."""
    filled = list(filter(None, map(str.strip, cells)))
    if all(re.fullmatch(r"\d{1,2}", cell) for cell in filled) or cells == header.titles:
        return False
    values = _extract_values(keys, cells)
    if _TOTAL_LABEL.match(normalise_heading(filled[0])):
        return is_valid_inn(values.get("inn", ""))
    return bool(values or not keys)


def _extract_rows(keys: Mapping[int, str], body: Sequence[Row]) -> list[tuple[int, dict[str, str]]]:
    """A row with only a person continues the organisation above, as under merged cells."""
    rows: list[tuple[int, dict[str, str]]] = []
    for number, cells in body:
        values = _extract_values(keys, cells)
        is_only_person = not cells[0] and values.keys() <= set(PERSON_COLUMNS)
        if is_only_person and rows and number - rows[-1][0] <= 1:
            above = rows[-1][1]
            values |= {key: above[key] for key in (*NAME_COLUMNS, "inn", "ogrn") if key in above}
        rows.append((number, values))
    return rows


def _extract_values(keys: Mapping[int, str], cells: Sequence[str]) -> dict[str, str]:
    """Return a row's filled cells by column key. A status or a role may read like a placeholder."""
    values: dict[str, str] = {}
    for number, cell in enumerate(cells, start=1):
        key = keys.get(number)
        if key and (not is_placeholder(cell) or (key in {"status", "role"} and cell.strip(" -–—"))):
            values[key] = f"{values[key]} {cell}" if key in values else cell
    inn, kpp = split_inn_and_kpp(values.get("inn", ""))
    values |= {"inn": inn, "kpp": values.get("kpp") or kpp}
    return {key: cell for key, cell in values.items() if cell}


def _describe_columns(
    header: Header, keys: Mapping[int, str], body: Sequence[Row]
) -> Iterator[Column]:
    """Yield the columns that have a heading or a value."""
    table = zip_longest(header.titles, *(cells for _, cells in body), fillvalue="")
    for number, cells in enumerate(islice(table, MAX_COLUMNS), start=1):
        if title := next(filter(None, map(excerpt, cells)), ""):
            yield Column(number, title, keys.get(number))


def _summarise(rows: Iterable[Row]) -> list[tuple[int, str]]:
    return [(number, excerpt("; ".join(filter(None, cells)))) for number, cells in rows]
