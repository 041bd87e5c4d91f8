"""Parsing a spreadsheet of participants: validating rows and noting what is altered or left out.

Cells go through the parsers of the application form, so imported and self-registered organisations
follow the same rules.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from itertools import islice, zip_longest

from bot.legal_forms import abbreviate_legal_form, find_legal_form
from bot.people.applications.forms import NAME_AND_INN_QUESTIONS, QUESTIONS_BY_KEY
from bot.people.spreadsheets import rules
from bot.people.spreadsheets.headers import Header, find_header, guess_columns
from bot.people.spreadsheets.rules import (
    OBSERVES,
    VOTES,
    CellNote,
    Column,
    Entry,
    Layout,
    ParsedSheet,
    RawRow,
)
from bot.refusal import Refusal
from bot.reports.spreadsheet_reader import Row
from bot.ui.forms.engine import Form, ParseContext
from bot.ui.forms.questions import file_question, text_question
from bot.ui.i18n import Language, Translator, match_label
from bot.ui.parsing.phone_and_email import parse_phone
from bot.ui.parsing.spreadsheet_cells import (
    CONTACT_PATTERNS,
    is_formula_error,
    is_scientific_notation,
    normalise_heading,
    parse_first_valid,
    restore_leading_zero,
    separate_phones,
    split_first_person,
    split_inn_and_kpp,
)
from bot.ui.parsing.tax_numbers import is_valid_inn
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS, name_parser, normalise_text, visible_length

SPREADSHEET_EXTENSIONS = (".xlsx", ".xls", ".xlsm", ".ods", ".csv")
UPLOAD_FORM = Form(
    "participants_list",
    (file_question("sheet", extensions=SPREADSHEET_EXTENSIONS, optional=False),),
)

_NAME_QUESTION, _INN_QUESTION = NAME_AND_INN_QUESTIONS


def _parse_single_name(text: str, context: ParseContext) -> str:
    if len(text.strip().splitlines()) > 1:
        raise Refusal("participant-one-name")
    return _NAME_QUESTION.parse(text, context)


PARTICIPANT_FORM = Form(
    "participant",
    (
        replace(_NAME_QUESTION, parse=_parse_single_name),
        _INN_QUESTION,
        text_question("contact_name", name_parser(100), optional=True),
        replace(QUESTIONS_BY_KEY["email"], key="contact_email", optional=True),
    ),
)
"""One row of a list, typed by hand."""

_MAX_COLUMNS = 200
_MAX_SAMPLE_CHARS = 100
_HEADER_CHOICES = 10
_MAX_SHORT_NAME_CHARS = 100
_COLUMNS_WITH_HINTS = (
    "short_name",
    "inn",
    "ogrn",
    "kpp",
    "cluster_role",
    "votes",
    "name",
    "phone",
    "email",
)
_IDENTIFIER_LENGTHS = {"inn": (10, 12), "kpp": (9,)}
_TOTAL_LABEL = re.compile(r"(итого|всего)\b|total[\d ]*$")
_PLACEHOLDER = re.compile(
    r"[-–—?]*|н/д|n/a|нет( данных| сведений| информации)?|не ?(указан|назначен|известн)[аоы]?"
    r"|отсутствует|уточняется|вакансия|vacant|none|unknown|no data|not specified"
    r"|контактное лицо|contact person"
)
"""A cell that stands for no value. Older exports have the last two for a missing name."""
_CHOICE_SYNONYMS = {
    "votes": {
        "да": VOTES,
        "yes": VOTES,
        "нет": OBSERVES,
        "no": OBSERVES,
        "без права голоса": OBSERVES,
    },
    "cluster_role": dict.fromkeys(
        ("ядро", "производитель", "core", "manufacturer"), "core_manufacturer"
    ),
}

ProgressCallback = Callable[[int, int], None]


def parse_participants(
    sheets: Mapping[str, Sequence[Row]],
    layout: Layout,
    texts: Translator,
    now: datetime,
    on_progress: ProgressCallback,
    *,
    phone_region: str | None = "RU",
) -> ParsedSheet:
    """Parse one of `sheets` (rows by sheet name), guessing whatever `layout` leaves open.

    The default sheet is the first with a name and an INN column, or else with a name column. Calls
    `on_progress(done, total)` after each row. Bad input is reported in the result and never raises.
    """
    tables = dict(enumerate(sheets.values(), start=1))
    sheet_number = layout.sheet or max(tables, key=lambda n: _sheet_score(tables[n]), default=0)
    if sheet_number not in tables:
        return ParsedSheet(fault="no_sheet" if tables else "empty")
    rows = tables[sheet_number]
    header = find_header(rows, layout.header_row)
    keys = layout.override(guess_columns(rows, header))
    body = {
        number: cells
        for number, cells in rows
        if number > max(header.rows, default=0)
        and number not in layout.excluded_rows
        and _is_organisation_row(cells, keys, header)
    }
    result = ParsedSheet(fault="no_columns")
    if rules.NAME_COLUMNS.intersection(keys.values()):
        result = _RowParser(texts, now, phone_region).parse(_extract_rows(keys, body), on_progress)
    used_rows = {*body, *header.rows}
    return replace(
        result,
        layout=replace(layout, sheet=sheet_number, header_row=min(header.rows, default=0)),
        has_two_header_rows=len(header.rows) > 1,
        sheet_names=tuple(sheets),
        columns=_describe_columns(header, keys, body.values()),
        top_rows=_summarise(rows[:_HEADER_CHOICES]),
        skipped=_summarise(row for row in rows if row[0] not in used_rows),
    )


def _sheet_score(rows: Sequence[Row]) -> tuple[bool, bool]:
    keys = find_header(rows).keys.values()
    return bool(rules.NAME_COLUMNS.intersection(keys)), "inn" in keys


def _is_organisation_row(cells: Sequence[str], keys: Mapping[int, str], header: Header) -> bool:
    """Rule out column numbers, a repeated header, the template's example, totals and remarks."""
    filled = list(filter(None, map(str.strip, cells)))
    is_numbering = all(re.fullmatch(r"\d{1,2}", cell) for cell in filled)
    values = _extract_values(keys, cells)
    inn = restore_leading_zero(values.get("inn", ""), _IDENTIFIER_LENGTHS["inn"])
    if is_numbering or cells == header.headings or inn == rules.EXAMPLE_INN:
        return False
    is_total = _TOTAL_LABEL.match(normalise_heading(filled[0])) and not is_valid_inn(inn)
    return not is_total and bool(values or not keys)


def _describe_columns(
    header: Header, keys: Mapping[int, str], body: Iterable[Sequence[str]]
) -> tuple[Column, ...]:
    """Return the columns that have a heading or a value."""
    columns = []
    transposed = islice(zip_longest(header.headings, *body, fillvalue=""), _MAX_COLUMNS)
    for number, (heading, *cells) in enumerate(transposed, start=1):
        sample = next(filter(None, map(_sample, cells)), "")
        if sample or _sample(heading):
            columns.append(Column(number, _sample(heading), sample, keys.get(number)))
    return tuple(columns)


def _summarise(rows: Iterable[Row]) -> tuple[tuple[int, str], ...]:
    return tuple((number, _sample("; ".join(filter(None, cells)))) for number, cells in rows)


def _sample(text: str) -> str:
    return normalise_text(text[:_MAX_SAMPLE_CHARS])


class _RowParser:
    """Parses rows as answers to the application form."""

    def __init__(self, texts: Translator, now: datetime, phone_region: str | None) -> None:
        self._now = now
        self._phone_region = phone_region
        self._errors: list[CellNote] = []
        self._altered: list[CellNote] = []
        self._labels_by_language = [
            rules.choice_labels(texts.for_language(language)) for language in Language
        ]

    def parse(self, rows: Sequence[RawRow], on_progress: ProgressCallback) -> ParsedSheet:
        parsed = []
        for done, row in enumerate(rows, start=1):
            if entry := self._parse_row(row):
                parsed.append(entry)
            on_progress(done, len(rows))
        entries, merges, conflicts = rules.merge_repeated_entries(parsed)
        errors = sorted([*self._errors, *conflicts], key=lambda error: error.row)
        error_rows = {error.row for error in errors}
        return ParsedSheet(
            entries=tuple(entries),
            flaws=tuple(errors),
            fault="" if rows else "empty",
            faulty=tuple(row for row in rows if row.row in error_rows),
            altered=(*merges, *sorted(self._altered, key=lambda note: note.column == "short_name")),
        )

    def _parse_row(self, row: RawRow) -> Entry | None:
        """Return the row without its invalid cells; None if it has no valid name."""
        values = _with_derived_names(row.typed)
        _, position = split_first_person(values.get("name", ""))
        if position:
            values.setdefault("position", position)
        name = normalise_text(values["short_name"])
        answers: dict[str, str] = {}
        altered = []
        for key in (key for key in rules.COLUMNS if key in values):
            typed = row.typed.get(key, values[key])
            note = partial(CellNote, row.row, name, key)
            try:
                answers[key], alteration = self._parse_cell(key, values[key], answers)
            except Refusal as refusal:
                self._errors.append(
                    note(normalise_text(typed), *_error_message(key, typed, refusal))
                )
                continue
            if why := "list-altered-name" if typed != values[key] else alteration:
                altered.append(note(normalise_text(typed), why, {"value": answers[key]}))
        if "short_name" not in answers:
            return None
        for key, cell, value in self._find_misplaced_contacts(values):
            answers[key] = value
            typed = normalise_text(cell)
            altered.append(
                CellNote(row.row, name, key, typed, "list-altered-first", {"value": value})
            )
        if "votes" in values:
            answers.setdefault("votes", OBSERVES)
        self._altered += altered
        is_guessed = values["short_name"] != row.typed.get("short_name")
        invalid_inn = "" if "inn" in answers else _sample(values.get("inn", ""))
        return Entry(row.row, answers, is_guessed, invalid_inn=invalid_inn)

    def _find_misplaced_contacts(self, values: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
        """Yield (key, cell, value) for a missing phone or email that another contact cell has."""
        cells = [values[key] for key in ("phone", "email", "name") if key in values]
        for key, pattern in CONTACT_PATTERNS.items():
            matches = (pattern.search(cell[:MAX_MESSAGE_UTF16_UNITS]) for cell in cells)
            if key not in values and (match := next(filter(None, matches), None)):
                with suppress(Refusal):
                    yield key, match.string, self._parse_cell(key, match[0], {})[0]

    def _parse_cell(
        self, key: str, text: str, answers: Mapping[str, str]
    ) -> tuple[str, str | None]:
        """Return the value and, if it is not what the cell says, the locale key of the reason."""
        if len(text) > MAX_MESSAGE_UTF16_UNITS:
            excess = len(text) - MAX_MESSAGE_UTF16_UNITS
            raise Refusal("answers-too-long", limit=MAX_MESSAGE_UTF16_UNITS, excess=excess)
        if is_formula_error(text):
            raise Refusal("list-wrong-formula")
        if key in rules.COLUMN_CHOICES:
            return self._parse_choice(key, normalise_text(text))
        question, context = QUESTIONS_BY_KEY[key], ParseContext(answers, self._now)
        if key == "name":
            name = question.parse(split_first_person(text)[0], context)
            if re.search(r"[\d@«]", name):
                raise Refusal("list-needs-name")
            return name, "list-altered-first" if name != normalise_text(text) else None
        if key == "phone":
            text = separate_phones(text)
            question = replace(
                question, parse=lambda part, _: parse_phone(part, region=self._phone_region)
            )
        restored = restore_leading_zero(text, _IDENTIFIER_LENGTHS.get(key, ()))
        try:
            return question.parse(
                restored, context
            ), "list-altered-zero" if restored != text else None
        except Refusal:
            if key not in {"phone", "email"}:
                raise
            first = parse_first_valid(text, lambda part: question.parse(part, context))
            return first, "list-altered-first"

    def _parse_choice(self, key: str, text: str) -> tuple[str, str | None]:
        for labels in self._labels_by_language:
            if choice := match_label(text, labels[key]):
                return choice, None
        if key == "legal_form":
            form = find_legal_form(text) or "other"
            return form, "list-altered-other" if form == "other" else None
        if choice := _CHOICE_SYNONYMS.get(key, {}).get(text.casefold()):
            return choice, None
        raise Refusal(f"list-needs-{key}")


def _extract_rows(keys: Mapping[int, str], body: Mapping[int, Sequence[str]]) -> list[RawRow]:
    """A row with only a person continues the organisation above, as under merged cells."""
    rows: dict[int, dict[str, str]] = {}
    for number, cells in body.items():
        rows[number] = values = _extract_values(keys, cells)
        if not cells[0] and "name" in values and values.keys() <= set(rules.CONTACT_COLUMNS):
            above = rows.get(number - 1, {})
            values.update({key: above[key] for key in (*rules.NAME_COLUMNS, "inn") if key in above})
    return [RawRow(number, values) for number, values in rows.items()]


def _extract_values(keys: Mapping[int, str], cells: Sequence[str]) -> dict[str, str]:
    """Return a row's non-empty cells by column key."""
    by_column: dict[str, str] = {}
    for number, cell in enumerate(cells, start=1):
        if (key := keys.get(number)) and _has_value(key, cell):
            by_column[key] = f"{by_column[key]} {cell}" if key in by_column else cell
    inn, kpp = split_inn_and_kpp(by_column.get("inn", ""))
    with_kpp = {**by_column, "inn": inn, "kpp": by_column.get("kpp") or kpp}
    return {key: cell for key, cell in with_kpp.items() if cell}


def _has_value(key: str, cell: str) -> bool:
    """Return whether a cell is filled in. «нет» counts only in the votes column."""
    text = normalise_text(cell).casefold()
    return bool(text) if key == "votes" else not _PLACEHOLDER.fullmatch(text.removesuffix("."))


def _with_derived_names(raw_values: Mapping[str, str]) -> dict[str, str]:
    """Derive a short name that fits a button, keeping the original as the full name."""
    name = raw_values.get("short_name") or raw_values.get("full_name", "")
    plain = normalise_text(name)
    short = abbreviate_legal_form(plain)
    if visible_length(short) > _MAX_SHORT_NAME_CHARS:
        short = short[: _MAX_SHORT_NAME_CHARS - 1].rpartition(" ")[0] + "…"
    if len(short) < len(plain):
        return {"full_name": name, **raw_values, "short_name": short}
    return {**raw_values, "short_name": name}


def _error_message(key: str, text: str, refusal: Refusal) -> tuple[str, dict[str, str | int]]:
    """Turn a form's refusal into the locale key and variables of a cell error."""
    if is_formula_error(text):
        return refusal.key, {}
    if is_scientific_notation(text):
        return "list-wrong-rounded", {}
    if refusal.suggestion:
        return "list-wrong-meant", {"meant": refusal.suggestion}
    if refusal.key.endswith("-checksum"):
        return "list-wrong-checksum", {}
    if refusal.key == "answers-too-long":
        return "list-wrong-long", {"limit": int(str(refusal.details["limit"]))}
    needed = key if key in _COLUMNS_WITH_HINTS else "text"
    needed = "country-code" if refusal.key == "answers-phone-no-country" else needed
    return f"list-needs-{needed}", {}
