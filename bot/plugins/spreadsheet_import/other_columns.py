"""Picks out the columns of a sheet that are none of the built-in ones, with their cells."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice, pairwise

from bot.lib.parsing.shapes import looks_like_organisation, normalise_heading
from bot.lib.parsing.text import normalise_text
from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.figures.columns.rules import MAX_TEXT_CHARS
from bot.plugins.spreadsheet_import.headers import (
    MAX_COLUMNS,
    Header,
    find_filled_key,
    find_header,
    has_known_headings,
    is_about_another_person,
    is_column_of_contacts,
    is_column_of_people,
)
from bot.plugins.spreadsheet_import.models import (
    OWN_COLUMN,
    CellType,
    Layout,
    OtherCell,
    OtherColumn,
)
from bot.plugins.spreadsheet_import.own_columns.headings import ColumnFinder
from bot.plugins.spreadsheet_import.reading.sheets import NumberCell, NumberCellWithoutFormat, Row
from bot.plugins.spreadsheet_import.repairs import is_placeholder
from bot.plugins.spreadsheet_import.vocabulary import ROW_NUMBER_HEADINGS

MAX_TITLE_CHARS = 300
_MAX_HEADER_ROW = 10
_GLANCED_ROWS = 60
_FIGURE = re.compile(r"-?(?:\d{1,8}|\d{1,3}(?:\s\d{3})+)(?:[.,]\d+)?%?")
"""A number that is too short for an INN or a telephone."""
_ROW_NUMBER_HEADING = re.compile(ROW_NUMBER_HEADINGS)


def find_header_with_own(rows: Sequence[Row], finder: ColumnFinder) -> Header:
    """Guess the header as `find_header` does, but know it by own headings and figures too."""
    header = find_header(rows)
    for number, cells in rows[:_MAX_HEADER_ROW]:
        if number in header.rows:
            break
        filled = [cell[:MAX_TITLE_CHARS] for cell in cells[:MAX_COLUMNS] if cell]
        others = [cell for cell in filled if not finder.is_own(cell)]
        if 0 < len(others) < len(filled) and (not header.rows or has_known_headings(others)):
            return find_header(rows, number)
    if not header.rows and (first := _find_words_above_figures(rows[:_MAX_HEADER_ROW])):
        return find_header(rows, first)
    return header


def _find_words_above_figures(rows: Sequence[Row]) -> int | None:
    """Return the number of the first row of several cells, if it heads a column of figures."""
    for (number, upper), (_, lower) in pairwise(rows):
        filled = [cell for cell in upper if not is_placeholder(cell)]
        if len(filled) <= 1:
            continue
        if any(looks_like_organisation(cell) or _FIGURE.fullmatch(cell) for cell in filled):
            return None
        for above, below in zip(upper, lower, strict=False):
            if above in filled and _FIGURE.fullmatch(below):
                return number
        return None
    return None


def find_own_numbers(header: Header, layout: Layout, finder: ColumnFinder) -> set[int]:
    """Return the numbers of the columns that are staff's own for certain."""
    numbers = {number for number, key in dict(layout.columns).items() if key == OWN_COLUMN}
    for number, title in enumerate(header.titles[:MAX_COLUMNS], start=1):
        if title and finder.is_own(title[:MAX_TITLE_CHARS]):
            numbers.add(number)
    return numbers


def hide_columns(
    rows: Sequence[Row], header: Header, numbers: set[int]
) -> tuple[Sequence[Row], Header]:
    """Empty these columns, so that "Phone of the accountant" is not taken for a built-in one."""
    if not numbers:
        return rows, header

    def hide(cells: Sequence[str]) -> tuple[str, ...]:
        return tuple("" if number in numbers else cell for number, cell in enumerate(cells, 1))

    hidden_rows = [(number, hide(cells)) for number, cells in rows]
    return hidden_rows, replace(header, headings=hide(header.headings))


def list_other_columns(
    header: Header,
    body: Sequence[Row],
    keys: Mapping[int, str],
    layout: Layout,
    own_numbers: set[int],
    width: int,
) -> list[OtherColumn]:
    """Return the columns without a key, except the rows' numbers and those that staff left out.

    Among the first `width` columns, one of telephones or addresses needs no heading.
    """
    corrections = dict(layout.columns)
    titles = dict(enumerate(header.titles[:MAX_COLUMNS], start=1))
    headings = defaultdict(str, enumerate(header.headings, start=1))
    title_counts: Counter[str] = Counter()
    columns = []
    for number in sorted({*titles, *own_numbers, *range(1, min(width, MAX_COLUMNS) + 1)}):
        if number in keys or corrections.get(number) == "":
            continue
        title = normalise_text(titles.get(number, "")[:MAX_TITLE_CHARS])
        column = OtherColumn(number, title)
        if number not in own_numbers:
            column = _with_people_and_contacts(column, headings[number], body)
            if _ROW_NUMBER_HEADING.fullmatch(normalise_heading(title)) and not column.has_contacts:
                continue
        title = title or f"#{number}"
        title_counts[fold_spelling(title)] += 1
        if (count := title_counts[fold_spelling(title)]) > 1:
            title = f"{title} ({count})"
        columns.append(replace(column, title=title))
    return list(_with_owners(columns, keys, headings))


def _with_people_and_contacts(
    column: OtherColumn, heading: str, body: Sequence[Row]
) -> OtherColumn:
    """Judge a column by its first filled cells, however far down they are."""
    all_cells = (row[column.number - 1] for _, row in body if column.number <= len(row))
    cells = list(islice(filter(None, all_cells), _GLANCED_ROWS))
    return replace(
        column,
        has_people=is_column_of_people(heading, cells),
        has_contacts=is_column_of_contacts(heading, cells),
        fills=find_filled_key(heading, cells),
    )


def _with_owners(
    columns: Sequence[OtherColumn], keys: Mapping[int, str], headings: Mapping[int, str]
) -> Iterator[OtherColumn]:
    """Let only the columns of the imported person, and of a second one, fill empty fields."""
    people = [number for number, key in keys.items() if key == "name"][:1]
    people += [column.number for column in columns if column.has_people]
    second = [column.number for column in columns if column.fills == "name"][:1]
    second_first = [*second, *(number for number in people if number not in second)]
    for column in columns:
        if not column.fills or not is_about_another_person(column.number, people, headings):
            yield column
        elif second and not is_about_another_person(column.number, second_first, headings):
            yield replace(column, is_of_second_person=True)
        else:
            yield replace(column, fills="")


def list_other_cells(
    cells: Sequence[str], columns: Sequence[OtherColumn], header: Header
) -> list[OtherCell]:
    """Return a row's filled cells in these columns."""
    surplus = "".join(cells[len(header.titles) :]).strip()
    is_shifted = bool(header.rows) and surplus[:1].isdecimal()
    other_cells = []
    for column in columns:
        if column.number > len(cells):
            continue
        cell = cells[column.number - 1]
        cell_type = CellType.TEXT
        if is_shifted:
            cell_type = CellType.SHIFTED
        elif isinstance(cell, NumberCellWithoutFormat):
            cell_type = CellType.NUMBER_WITHOUT_FORMAT
        elif isinstance(cell, NumberCell):
            cell_type = CellType.NUMBER
        # A little over the limit is enough to refuse a text as too long.
        if text := normalise_text(cell)[: MAX_TEXT_CHARS + 2]:
            other_cells.append(OtherCell(column.number, text, cell_type))
    return other_cells
