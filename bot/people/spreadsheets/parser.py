"""Parsing a spreadsheet of participants: recognising columns and validating rows.

Cells go through the parsers of the application form, so imported and self-registered organisations
follow the same rules.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from bot.people.applications.forms import APPLICATION_FORM
from bot.people.spreadsheets import rules
from bot.people.spreadsheets.rules import OBSERVES, VOTES, Entry, InvalidCell, ParsedSheet, RawRow
from bot.people.spreadsheets.views import choice_labels
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, ParseContext
from bot.ui.forms.questions import file_question
from bot.ui.i18n import Language, Translator, match_label
from bot.ui.parsing.spreadsheet_cells import (
    is_scientific_notation,
    normalise_heading,
    parse_first_valid,
    restore_leading_zero,
    split_inn_and_kpp,
)
from bot.ui.parsing.text import MAX_MESSAGE_UTF16_UNITS, normalise_text, visible_length

SPREADSHEET_EXTENSIONS = (".xlsx", ".xls", ".xlsm", ".ods", ".csv")
UPLOAD_FORM = Form(
    "participants_list",
    (file_question("sheet", extensions=SPREADSHEET_EXTENSIONS, optional=False),),
)

_HEADING_PHRASES = {
    "short_name": (
        "краткое название, краткое наименование, сокращенное наименование, наименование, "
        "название, организация, участник, компания, предприятие, short name, name, "
        "organisation, organization, company"
    ),
    "full_name": "полное название, полное наименование, full name",
    "inn": "инн, inn",
    "ogrn": "огрн, огрнип, ogrn",
    "kpp": "кпп, kpp",
    "legal_form": (
        "правовая форма, организационно правовая форма, форма собственности, опф, legal form"
    ),
    "cluster_role": "роль в кластере, роль, role in the cluster, role",
    "specialisation": (
        "специализация, вид деятельности, деятельность, профиль, чем занимаются, чем занимается, "
        "что делают, что делает, specialisation, specialization, what they do"
    ),
    "offers": "предложения, предлагает, предлагают, что предлагают, offers",
    "needs": "потребности, нужно, ищет, ищут, что нужно, что ищут, needs",
    "address": "адрес, юридический адрес, местонахождение, address",
    "votes": "участие, голос, право голоса, takes part, vote",
    "name": (
        "контактное лицо, контакт, контакты, фио, ф и о, представитель, ответственный, "
        "ответственное лицо, кто от них, от них, кто, с кем говорить, "
        "contact person, contact, representative"
    ),
    "position": "должность, кем работает, кем, position, job title",
    "phone": "телефон, тел, контактный телефон, мобильный телефон, моб, phone",
    "email": "почта, электронная почта, адрес электронной почты, эл почта, e mail, email, mail",
}
HEADING_SYNONYMS = {key: tuple(words.split(", ")) for key, words in _HEADING_PHRASES.items()}
"""Recognised Russian and English headings, by column key."""

_HEADER_SEARCH_ROWS = 30
"""How many rows to scan for the header, which may be below titles and dates."""

_QUESTIONS = {question.key: question for question in APPLICATION_FORM.questions}
_MAX_SHORT_NAME_CHARS = 100
_COLUMNS_WITH_HINTS = (
    "short_name",
    "inn",
    "ogrn",
    "kpp",
    "cluster_role",
    "votes",
    "phone",
    "email",
)
_IDENTIFIER_LENGTHS = {"inn": (10, 12), "kpp": (9,)}
_TOTAL_ROW_PREFIXES = ("итого", "всего", "total")
_EMPTY_MARKERS = frozenset({"", "-", "–", "—", "нет", "н/д", "n/a"})
_VOTE_SYNONYMS = {
    "да": VOTES,
    "yes": VOTES,
    "нет": OBSERVES,
    "no": OBSERVES,
    "наблюдатель": OBSERVES,
}
_LEGAL_FORM_ABBREVIATIONS = {
    "общество с ограниченной ответственностью": "ООО",
    "публичное акционерное общество": "ПАО",
    "непубличное акционерное общество": "АО",
    "акционерное общество": "АО",
    "индивидуальный предприниматель": "ИП",
    "автономная некоммерческая организация": "АНО",
}

Row = tuple[int, tuple[str, ...]]
"""A row's number in the sheet and its cells."""
ProgressCallback = Callable[[int, int], None]


@dataclass(frozen=True)
class _Header:
    """A sheet's recognised header and the rows below it."""

    columns: Mapping[int, str]
    """Column keys by cell index."""
    unknown_headings: tuple[str, ...]
    data_rows: Sequence[Row]


def parse_participants(
    sheets: Iterable[Sequence[Row]], texts: Translator, now: datetime, on_progress: ProgressCallback
) -> ParsedSheet:
    """Parse the first sheet that has columns for an organisation's name and INN.

    Calls `on_progress(done, total)` after each row. Invalid cells are reported in `flaws`; if there
    is nothing to parse, `fault` is "empty" or "no_columns". Neither raises.
    """
    is_empty = True
    for rows in sheets:
        is_empty = is_empty and not rows
        if header := _find_header(rows):
            return _RowParser(texts, now).parse(header, on_progress)
    return ParsedSheet(fault="empty" if is_empty else "no_columns")


def _find_header(rows: Sequence[Row]) -> _Header | None:
    """Find the first row with headings for both the organisation's name and its INN."""
    for index, (_, cells) in enumerate(rows[:_HEADER_SEARCH_ROWS]):
        columns = _match_columns(cells)
        keys = set(columns.values())
        if "inn" in keys and keys & {"short_name", "full_name"}:
            unknown = [normalise_text(cell) for i, cell in enumerate(cells) if i not in columns]
            return _Header(columns, tuple(filter(None, unknown)), rows[index + 1 :])
    return None


def _match_columns(cells: Sequence[str]) -> dict[int, str]:
    """Map cell indexes to column keys, giving each key to its best-matching cell."""
    candidates = [
        (*match, index)
        for index, cell in enumerate(cells)
        if (match := _match_heading(cell)) is not None
    ]
    columns: dict[int, str] = {}
    for _, key, index in sorted(candidates, key=lambda match: (match[0], match[2])):
        if key not in columns.values():
            columns[index] = key
    return columns


def _match_heading(cell: str) -> tuple[tuple[int, int], str] | None:
    """Return (rank, column key). Exact, then earlier, then longer matches sort first."""
    heading = f" {normalise_heading(cell)} "
    candidates = [
        ((heading.find(f" {synonym} ") + (heading != f" {synonym} "), -len(synonym)), key)
        for key, synonyms in HEADING_SYNONYMS.items()
        for synonym in synonyms
        if f" {synonym} " in heading
    ]
    return min(candidates, default=None)


class _RowParser:
    """Parses rows as answers to the application form."""

    def __init__(self, texts: Translator, now: datetime) -> None:
        self._now = now
        self._labels_by_language = [
            choice_labels(partial(texts.to_plain_text, language=language)) for language in Language
        ]

    def parse(self, header: _Header, on_progress: ProgressCallback) -> ParsedSheet:
        entries: dict[str, Entry] = {}
        raw_rows: dict[str, list[RawRow]] = {}
        errors: list[InvalidCell] = []
        for done, (number, cells) in enumerate(header.data_rows, start=1):
            if raw_values := _extract_values(header, cells):
                entry, row_errors = self._parse_row(number, raw_values)
                identity = entry.answers.get("inn", f"row {number}")
                previous = entries.get(identity)
                merged = rules.merge_entries(previous, entry) if previous else entry
                entries[identity] = merged or entry
                raw_rows.setdefault(identity, []).append(RawRow(number, raw_values))
                errors += row_errors
                if previous and not merged and not row_errors:
                    errors.append(_conflicting_row_error(entry, previous))
            on_progress(done, len(header.data_rows))
        error_rows = {error.row for error in errors}
        valid = []
        rejected = []
        for identity, group in raw_rows.items():
            if any(raw_row.row in error_rows for raw_row in group):
                rejected += group
            else:
                valid.append(entries[identity])
        failure = "" if entries else "empty"
        return ParsedSheet(
            tuple(valid), tuple(errors), header.unknown_headings, failure, tuple(rejected)
        )

    def _parse_row(
        self, number: int, raw_values: Mapping[str, str]
    ) -> tuple[Entry, list[InvalidCell]]:
        original_name = raw_values.get("short_name")
        raw_values = _with_derived_names(raw_values)
        name = normalise_text(raw_values.get("short_name", ""))
        answers: dict[str, str] = {}
        errors = [
            InvalidCell(number, name, key, "", f"list-needs-{key}")
            for key in ("short_name", "inn")
            if key not in raw_values
        ]
        for key in rules.COLUMNS:
            if key in raw_values:
                try:
                    answers[key] = self._parse_cell(key, raw_values[key], answers)
                except Refusal as refusal:
                    message_key, details = _error_message(key, raw_values[key], refusal)
                    typed = normalise_text(raw_values[key])
                    errors.append(InvalidCell(number, name, key, typed, message_key, details))
        is_guessed = raw_values.get("short_name") != original_name
        return Entry(number, answers, is_guessed), errors

    def _parse_cell(self, key: str, text: str, answers: Mapping[str, str]) -> str:
        if len(text) > MAX_MESSAGE_UTF16_UNITS:
            excess = len(text) - MAX_MESSAGE_UTF16_UNITS
            raise Refusal("answers-too-long", limit=MAX_MESSAGE_UTF16_UNITS, excess=excess)
        if key in rules.COLUMN_CHOICES:
            if choice := self._match_choice(key, text):
                return choice
            if key == "legal_form":
                return rules.find_legal_form(_abbreviate_legal_form(text)) or "other"
            if key == "votes" and (choice := _VOTE_SYNONYMS.get(normalise_text(text).casefold())):
                return choice
            raise Refusal(f"list-needs-{key}")
        if key in _IDENTIFIER_LENGTHS:
            text = restore_leading_zero(text, _IDENTIFIER_LENGTHS[key])
        question, context = _QUESTIONS[key], ParseContext(answers, self._now)
        try:
            return question.parse(text, context)
        except Refusal:
            if key not in {"phone", "email"}:
                raise
            return parse_first_valid(text, lambda part: question.parse(part, context))

    def _match_choice(self, key: str, text: str) -> str | None:
        matches = (match_label(text, labels[key]) for labels in self._labels_by_language)
        return next(filter(None, matches), None)


def _extract_values(header: _Header, cells: Sequence[str]) -> dict[str, str]:
    """Return a row's non-empty cells by column key; {} for the example or a totals row."""
    by_column = {key: cells[index] for index, key in header.columns.items() if index < len(cells)}
    inn, kpp = split_inn_and_kpp(by_column.get("inn", ""))
    with_kpp = {"kpp": kpp, **by_column, "inn": inn}
    values = {key: cell for key, cell in with_kpp.items() if _has_value(key, cell)}
    is_example = restore_leading_zero(inn, _IDENTIFIER_LENGTHS["inn"]) == rules.EXAMPLE_INN
    is_total = "inn" not in values and normalise_heading(" ".join(values.values())).startswith(
        _TOTAL_ROW_PREFIXES
    )
    return {} if is_example or is_total else values


def _has_value(key: str, cell: str) -> bool:
    """Return whether a cell is filled in. «нет» counts only in the votes column."""
    text = normalise_text(cell).casefold()
    return bool(text) if key == "votes" else text not in _EMPTY_MARKERS


def _with_derived_names(raw_values: Mapping[str, str]) -> dict[str, str]:
    """Derive a short name that fits a button, keeping the original as the full name."""
    name = raw_values.get("short_name") or raw_values.get("full_name", "")
    short = _abbreviate_legal_form(name)
    full = {"full_name": name} if short != name else {}
    if visible_length(normalise_text(short)) > _MAX_SHORT_NAME_CHARS:
        truncated = normalise_text(short)[: _MAX_SHORT_NAME_CHARS - 1].rpartition(" ")[0]
        return {"full_name": name, **raw_values, "short_name": f"{truncated}…"}
    return {**full, **raw_values, "short_name": short} if short else dict(raw_values)


def _abbreviate_legal_form(name: str) -> str:
    """Shorten «Общество с ограниченной ответственностью …» to «ООО …», and so on."""
    plain = normalise_text(name)
    for long, short in _LEGAL_FORM_ABBREVIATIONS.items():
        if plain.casefold().startswith(long):
            return f"{short}{plain[len(long) :]}"
    return name


def _conflicting_row_error(entry: Entry, first: Entry) -> InvalidCell:
    details = {"row": first.row}
    return InvalidCell(entry.row, entry.name, "inn", entry.inn, "list-wrong-repeated", details)


def _error_message(key: str, text: str, refusal: Refusal) -> tuple[str, dict[str, str | int]]:
    """Turn a form's refusal into the locale key and variables of a cell error."""
    if is_scientific_notation(text):
        return "list-wrong-rounded", {}
    if refusal.suggestion:
        return "list-wrong-meant", {"meant": refusal.suggestion}
    if refusal.key.endswith("-checksum"):
        return "list-wrong-checksum", {}
    if refusal.key == "answers-too-long":
        return "list-wrong-long", {"limit": int(str(refusal.details["limit"]))}
    return f"list-needs-{key if key in _COLUMNS_WITH_HINTS else 'text'}", {}
