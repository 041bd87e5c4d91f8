"""Turns the sheets of a file, or a pasted text, into entries. Bad input never raises."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice, zip_longest

from bot.features.people.models import OrganisationStatus
from bot.features.people.sheet_columns import IDENTITY_COLUMNS, PERSON_COLUMNS
from bot.lib.parsing.legal_forms import find_legal_form
from bot.lib.parsing.organisation_lines import is_surely_person
from bot.lib.parsing.organisation_text import split_enumeration
from bot.lib.parsing.shapes import looks_like_organisation, normalise_heading
from bot.lib.parsing.tax_numbers import is_valid_inn
from bot.lib.parsing.text import join_filled
from bot.plugins.figures.columns.models import RegisterColumn
from bot.plugins.spreadsheet_import import (
    lost_tabs,
    other_columns,
    pasted,
    pasted_statuses,
    status_remarks,
    unexplained_words,
)
from bot.plugins.spreadsheet_import.cells import MAX_UNREAD_CHARS, RowParser, excerpt
from bot.plugins.spreadsheet_import.headers import (
    MAX_COLUMNS,
    Header,
    find_header,
    is_status_heading,
    match_columns,
)
from bot.plugins.spreadsheet_import.models import (
    NAME_COLUMNS,
    Column,
    Entry,
    Fault,
    Layout,
    Note,
    NoteKind,
    OtherColumn,
    ParsedList,
)
from bot.plugins.spreadsheet_import.own_columns.headings import ColumnFinder
from bot.plugins.spreadsheet_import.own_columns.stated_units import add_stated_units
from bot.plugins.spreadsheet_import.reading.sheets import (
    ExcludedCell,
    FirstColumns,
    FirstRows,
    Row,
    UnreadableReason,
)
from bot.plugins.spreadsheet_import.reading.trimming import GLANCED_ROWS, MAX_ROWS
from bot.plugins.spreadsheet_import.repairs import is_placeholder, split_inn_and_kpp
from bot.plugins.spreadsheet_import.vocabulary import DITTO_MARKS, DITTO_WORDS, TOTAL_LABELS

_HEADER_CHOICES = 10
_SHOWN_VALUES = 3
_TOTAL_LABEL = re.compile(TOTAL_LABELS)
_DITTO = re.compile(rf"(?:{DITTO_WORDS})\.?|{DITTO_MARKS}|//|[\"»]", re.IGNORECASE)
_LIST_NUMBER = re.compile(r"\d{1,4}(?:\.\d{1,3})?[.)]?")


def parse_sheets(
    sheets: Mapping[str, Sequence[Row]],
    layout: Layout,
    parser: RowParser,
    known_keys: Mapping[int, str] | None = None,
    *,
    own_columns: Sequence[RegisterColumn] = (),
) -> ParsedList:
    """Parse one of `sheets` (rows by sheet name), guessing whatever `layout` leaves open.

    The default sheet is the first with headings for names and INNs, or else for names.
    `known_keys` are the column keys, by number, of rows that have no header. `own_columns` are
    those that staff have added to the register.
    """
    tables = dict(enumerate(sheets.values(), start=1))
    sheet = layout.sheet or max(
        tables, key=lambda number: _score(tables[number], parser), default=0
    )
    if sheet not in tables:
        return ParsedList(fault=Fault.EMPTY)
    rows = tables[sheet]
    finder = ColumnFinder(own_columns)
    if layout.header_row is not None:
        header = find_header(rows, layout.header_row)
    elif known_keys:
        header = Header()
    else:
        header = other_columns.find_header_with_own(rows, finder)
    own_numbers = other_columns.find_own_numbers(header, layout, finder)
    other_rows, other_header = other_columns.hide_columns(rows, header, own_numbers)
    keys = layout.override(known_keys or match_columns(other_rows, other_header, parser))

    body, skipped = _split_rows(rows, header, keys, layout)
    width = 0 if known_keys else max((len(cells) for _, cells in body), default=0)
    others = other_columns.list_other_columns(header, body, keys, layout, own_numbers, width)
    skipped_numbers = {number for number, _cells in skipped}
    others = add_stated_units(others, list(sheets)[sheet - 1], rows[:MAX_ROWS], skipped_numbers)
    # Values for participants that the register has need only their numbers.
    is_keyed_by_number = bool(others) and not {"inn", "ogrn"}.isdisjoint(keys.values())

    fault = ""
    entries = []
    if NAME_COLUMNS.isdisjoint(keys.values()) and not is_keyed_by_number:
        fault = Fault.NO_NAMES
    elif isinstance(rows, FirstRows) or len(rows) > MAX_ROWS:
        fault = UnreadableReason.TOO_LARGE
        skipped = []
    elif not body:
        fault = Fault.EMPTY
    else:
        totals = [number for number, cells in skipped if _is_total(cells, keys)]
        last_total = max(totals, default=0)
        parsed_rows = _parse_rows(keys, others, body, parser)
        for entry, (_, cells) in zip(parsed_rows, body, strict=True):
            other_cells = other_columns.list_other_cells(cells, others, header)
            is_below_total = body[0][0] < last_total < entry.row
            entries.append(replace(entry, other_cells=other_cells, is_below_total=is_below_total))
        entries = list(_with_status_remarks(entries, rows, header, keys, layout))
        if known_keys and pasted.REST_COLUMN not in dict(layout.columns):
            entries = list(map(_with_unrecognised_text, entries, body))
        if not header.rows:
            explained = {*keys, *dict(layout.columns)}
            entries = list(_with_remarks(entries, body, explained))
    return ParsedList(
        entries=entries,
        fault=fault,
        sheet=sheet,
        header_row=min(header.rows, default=0),
        sheet_names=list(sheets),
        columns=list(_describe_columns(header, keys, body)),
        top_rows=_summarise(rows[:_HEADER_CHOICES]),
        skipped=_summarise(skipped),
        left_out=[
            *_note_other_sheets(sheets, sheet, parser),
            *_note_other_people(others, keys, body),
            *_note_far_columns(rows),
        ],
        other_columns=others,
        hidden_rows=[number for number, cells in skipped if _is_hidden(cells, keys)],
    )


def _split_rows(
    rows: Sequence[Row], header: Header, keys: Mapping[int, str], layout: Layout
) -> tuple[list[Row], list[Row]]:
    """Return the rows of organisations, and the others apart from the header."""
    body: list[Row] = []
    skipped: list[Row] = []
    for number, cells in rows:
        is_wanted = number > max(header.rows, default=0) and number not in layout.excluded_rows
        if is_wanted and _is_organisation_row(cells, keys, header):
            body.append((number, _without_repeated_subheading(cells, keys)))
        elif number not in header.rows:
            skipped.append((number, cells))
    return body, skipped


def _without_repeated_subheading(
    cells: tuple[str, ...], keys: Mapping[int, str]
) -> tuple[str, ...]:
    """Keep only as the name a text that fills its row, as a merged cell does once it is split."""
    texts = {cell.strip() for cell in cells if not _LIST_NUMBER.fullmatch(cell.strip())} - {""}
    if len(texts) != 1 or NAME_COLUMNS.isdisjoint(_extract_values(keys, cells)):
        return cells
    [text] = texts
    if find_legal_form(text) or is_surely_person(text):  # an entrepreneur is her own contact
        return cells
    kept = []
    for number, cell in enumerate(cells, start=1):
        is_repeat = cell.strip() == text and keys.get(number) not in NAME_COLUMNS
        kept.append("" if is_repeat else cell)
    return tuple(kept)


def _with_status_remarks(
    entries: Sequence[Entry],
    rows: Sequence[Row],
    header: Header,
    keys: Mapping[int, str],
    layout: Layout,
) -> Iterator[Entry]:
    """Give each row that may get a vote what other cells, or a subheading, say about that."""
    cells_by_row = dict(rows)
    sections = dict(status_remarks.list_sections(rows, entries[0].row))
    numbers = set(range(1, MAX_COLUMNS + 1)) - dict(layout.columns).keys()
    numbers -= {number for number, key in keys.items() if key not in {"cluster_role", "role"}}
    status_keys = {}  # such as staff's own column "Status"
    for number, title in enumerate(header.titles, start=1):
        if number in numbers and is_status_heading(title):
            status_keys[number] = "status"
    blank_title = _find_title_of_statuses(entries, cells_by_row, header, {**keys, **status_keys})
    for entry in entries:
        if entry.values.get("status") == OrganisationStatus.OBSERVES:
            yield entry
            continue
        cells = cells_by_row[entry.row]
        words = status_remarks.find_remark(cells, header.titles, numbers)
        if not words and "status" not in entry.values:
            words = _extract_values(status_keys, cells).get("status", sections.get(entry.row, ""))
        words = excerpt(words, MAX_UNREAD_CHARS)
        yield replace(entry, status_words=words, blank_status_title=blank_title)


def _with_remarks(
    entries: Sequence[Entry], body: Sequence[Row], explained_columns: set[int]
) -> Iterator[Entry]:
    for entry, (_, cells) in zip(entries, body, strict=True):
        unread = [cell for number, cell in enumerate(cells, 1) if number not in explained_columns]
        yield unexplained_words.with_remark(entry, unread)


def _find_title_of_statuses(
    entries: Sequence[Entry],
    cells_by_row: Mapping[int, Sequence[str]],
    header: Header,
    keys: Mapping[int, str],
) -> str:
    """Return the heading of the column of statuses; "" if there is none, or it is empty."""
    for number, title in enumerate(header.titles, start=1):
        if keys.get(number) != "status":
            continue
        if any(_extract_values({number: "status"}, cells_by_row[each.row]) for each in entries):
            return excerpt(title)
    return ""


def _note_other_sheets(
    sheets: Mapping[str, Sequence[Row]], read_sheet: int, parser: RowParser
) -> Iterator[Note]:
    """Yield a note for each unread sheet with participants, with the name of one of them."""
    for number, (title, rows) in enumerate(sheets.items(), start=1):
        if number == read_sheet or not rows:
            continue
        parsed = parse_sheets({title: rows[:GLANCED_ROWS]}, Layout(), parser)
        names = [
            each.values["short_name"] for each in parsed.entries if "short_name" in each.values
        ]
        if names and (parsed.header_row or any(map(looks_like_organisation, names))):
            yield Note(NoteKind.OTHER_SHEET, values={"cell": title, "short_name": names[-1]})


def _note_far_columns(rows: Sequence[Row]) -> Iterator[Note]:
    far_cells = (cell for _number, cells in rows for cell in cells[MAX_COLUMNS:])
    if isinstance(rows, FirstColumns) or any(map(str.strip, far_cells)):
        yield Note(NoteKind.FAR_COLUMNS)


def _note_other_people(
    columns: Sequence[OtherColumn], keys: Mapping[int, str], body: Sequence[Row]
) -> Iterator[Note]:
    """Yield a note for each further column of people, unless all of them are imported."""
    for column in columns:
        if not column.has_people:
            continue
        both_keys = {**keys, column.number: "second"}
        has_both = ({"name", "second"} <= _extract_values(both_keys, row).keys() for _, row in body)
        if not column.fills or any(has_both):
            yield Note(NoteKind.OTHER_PEOPLE, values={"cell": excerpt(column.title)})


def parse_pasted(
    messages: Sequence[str],
    layout: Layout,
    parser: RowParser,
    own_columns: Sequence[RegisterColumn] = (),
) -> ParsedList:
    """Parse a list that was pasted in one or more messages: copied cells, or plain lines."""
    text = pasted.join_messages(messages)
    if rows := pasted.split_table(text):
        return parse_sheets({"": rows}, layout, parser, own_columns=own_columns)
    title, text = lost_tabs.split_title(text)
    table, run_on_text = lost_tabs.restore_separators(text)
    heading = lost_tabs.find_status_heading(text)
    lines = title + (table or "\n".join(map(split_enumeration, text.splitlines())))
    rows = pasted.split_lines(lines)
    sheets = {"": rows} if rows else {}
    parsed = parse_sheets(sheets, layout, parser, pasted.LINE_KEYS)
    marked = _mark_lines(parsed.entries, lines.splitlines())
    checked = [lost_tabs.check_names(each, run_on_text) for each in marked]
    entries = pasted_statuses.with_statuses(checked, heading, parser)
    if heading and not lost_tabs.are_statuses_certain(text, heading, entries):
        return ParsedList(fault=Fault.RUN_ON)
    return replace(parsed, entries=entries)


def _mark_lines(entries: Sequence[Entry], lines: Sequence[str]) -> Iterator[Entry]:
    """Mark the numbered lines, a line's further people, and people without an organisation."""
    previous_row = 0
    for entry in entries:
        line = lines[entry.row - 1]
        last_word = normalise_heading(entry.values.get("short_name", "")).rpartition(" ")[2]
        is_named = last_word in normalise_heading(line).split()
        is_further = entry.row == previous_row or not is_named
        yield replace(entry, is_continuation=is_further, is_numbered=pasted.has_number(line))
        previous_row = entry.row


def _with_unrecognised_text(entry: Entry, row: Row) -> Entry:
    """Note the part of a pasted line that fitted no column, such as a mistyped address."""
    _number, cells = row
    rest = cells[pasted.REST_COLUMN - 1]
    if is_placeholder(rest):
        return entry
    note = Note(NoteKind.NOT_UNDERSTOOD, values={"cell": excerpt(rest, MAX_UNREAD_CHARS)})
    return replace(entry, notes=[*entry.notes, note])


def _score(rows: Sequence[Row], parser: RowParser) -> tuple[bool, bool]:
    """Rank a sheet by whether it has a heading for names, and then a column of INNs."""
    header = find_header(rows)
    keys = match_columns(rows, header, parser).values()
    return bool(header.rows and NAME_COLUMNS.intersection(keys)), "inn" in keys


def _is_organisation_row(cells: Sequence[str], keys: Mapping[int, str], header: Header) -> bool:
    """Rule out column numbers, a repeated header, totals, remarks, and what is struck out."""
    filled = [cell.strip() for cell in cells if cell.strip()]
    if all(re.fullmatch(r"\d{1,2}", cell) for cell in filled) or cells == header.titles:
        return False
    values = _extract_values(keys, cells)
    if _is_hidden(cells, keys):
        return False
    if _is_total(cells, keys):
        return is_valid_inn(values.get("inn", ""))
    return bool(values or not keys)


def _is_hidden(cells: Sequence[str], keys: Mapping[int, str]) -> bool:
    """Return whether a row's name, or all that it has, is hidden or struck out."""
    excluded = {
        keys.get(number) for number, cell in enumerate(cells, 1) if isinstance(cell, ExcludedCell)
    }
    return bool(excluded & NAME_COLUMNS) or not any(cells)


def _is_total(cells: Sequence[str], keys: Mapping[int, str]) -> bool:
    values = _extract_values(keys, cells)
    first = next(filter(str.strip, cells), "")
    labels = (first, values.get("short_name") or values.get("full_name", ""))
    return any(_TOTAL_LABEL.match(normalise_heading(label)) for label in labels)


def _parse_rows(
    keys: Mapping[int, str], others: Sequence[OtherColumn], body: Sequence[Row], parser: RowParser
) -> Iterator[Entry]:
    """Yield an entry for each row.

    A row with only a person continues the organisation above it, as under merged cells. So does
    one with "the same" for a name.
    """
    number_above = 0
    values_above: dict[str, str] = {}
    for number, cells in body:
        values = _with_spare_cells(_extract_values(keys, cells), others, cells, parser)
        if NAME_COLUMNS.isdisjoint(values) and is_placeholder(values.get("status", "")):
            values.pop("status", None)  # a further person's row may have dashes in the other cells
        is_only_person = not cells[0] and values.keys() <= set(PERSON_COLUMNS)
        is_continuation = is_only_person and number - number_above <= 1
        for key, cell in list(values.items()):
            if _DITTO.fullmatch(cell.strip()):
                is_continuation = is_continuation or key in NAME_COLUMNS
                del values[key]
                if key in values_above:
                    values[key] = values_above[key]
        if is_continuation:
            values = _pick_identity(values_above) | values
        entry = parser.parse(number, values)
        yield replace(entry, is_continuation=is_continuation, is_numbered=_has_number(cells))
        number_above = number
        values_above = values


def _with_spare_cells(
    typed: Mapping[str, str], others: Sequence[OtherColumn], cells: Sequence[str], parser: RowParser
) -> dict[str, str]:
    """Fill a row's empty fields from further columns. One that names nobody takes a second person.

    A contact that gives way to another stays behind it in the cell, so that the preview shows it.
    """
    own_keys = {each.number: each.fills for each in others if not each.is_of_second_person}
    second_keys = {each.number: each.fills for each in others if each.is_of_second_person}
    values = dict(typed)
    for key, cell in _extract_values(own_keys, cells, separator="; ").items():
        if key not in values or not parser.can_read(key, values[key]):
            values[key] = join_filled("; ", (cell, values.get(key)))
    second = _extract_values(second_keys, cells, separator="; ")
    if "name" in second and "name" not in values:
        for key, cell in second.items():
            values[key] = join_filled("; ", (cell, values.get(key)))
    return values


def _has_number(cells: Sequence[str]) -> bool:
    """Return whether a row's first filled cell is its number in the list."""
    first = next(filter(str.strip, cells), "")
    return bool(_LIST_NUMBER.fullmatch(first.strip()))


def _pick_identity(values: Mapping[str, str]) -> dict[str, str]:
    return {key: values[key] for key in ("full_name", *IDENTITY_COLUMNS) if key in values}


def _extract_values(
    keys: Mapping[int, str], cells: Sequence[str], separator: str = " "
) -> dict[str, str]:
    """Return a row's filled cells by column key. Columns that share a key are joined."""
    values: dict[str, str] = {}
    for number, cell in enumerate(cells, start=1):
        key = keys.get(number)
        if not key or _is_blank(key, cell):
            continue
        if key in values:
            values[key] += separator + cell
        else:
            values[key] = cell
    inn, kpp = split_inn_and_kpp(values.get("inn", ""))
    values |= {"inn": inn, "kpp": values.get("kpp") or kpp}
    return {key: cell for key, cell in values.items() if cell}


def _is_blank(key: str, cell: str) -> bool:
    """Return whether a cell has no value. Even "no" may be a role, and a dash a status."""
    if key == "status":
        return not cell.strip()
    if key == "role" and cell.strip(" -–—"):
        return False
    return is_placeholder(cell)


def _describe_columns(
    header: Header, keys: Mapping[int, str], body: Sequence[Row]
) -> Iterator[Column]:
    """Yield the columns that have a heading or a value."""
    table = zip_longest(header.titles, *(cells for _, cells in body), fillvalue="")
    for number, (heading, *cells) in enumerate(islice(table, MAX_COLUMNS), start=1):
        values = list(islice(filter(None, map(excerpt, cells)), _SHOWN_VALUES))
        if title := excerpt(heading) or next(iter(values), ""):
            whole_heading = excerpt(heading, other_columns.MAX_TITLE_CHARS)
            yield Column(number, title, keys.get(number), whole_heading, "; ".join(values))


def _summarise(rows: Iterable[Row]) -> list[tuple[int, str]]:
    summaries = []
    for number, cells in rows:
        texts = [cell.text if isinstance(cell, ExcludedCell) else cell for cell in cells]
        text = join_filled("; ", texts)
        summaries.append((number, excerpt(text)))
    return summaries
