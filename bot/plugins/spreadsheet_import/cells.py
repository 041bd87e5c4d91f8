"""Validates the cells of one row, noting what is left out or read as something else."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial

from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.sheet_columns import COLUMNS
from bot.features.people.sheet_labels import CHOICES
from bot.framework.i18n import Language, Translator
from bot.lib.parsing import shapes
from bot.lib.parsing.legal_forms import abbreviate_legal_form, find_legal_form
from bot.lib.parsing.name_ends import cut_at_aside
from bot.lib.parsing.person_names import split_leading_title
from bot.lib.parsing.phone_and_email import (
    cut_at_contact,
    parse_email,
    parse_phone,
    reject_contacts,
)
from bot.lib.parsing.tax_numbers import check_ogrn_matches_inn, parse_inn, parse_kpp, parse_ogrn
from bot.lib.parsing.text import (
    MAX_MESSAGE_UTF16_UNITS,
    name_parser,
    normalise_text,
    paragraph_parser,
    shorten,
    visible_length,
)
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.plugins.spreadsheet_import import repairs
from bot.plugins.spreadsheet_import.models import NAME_COLUMNS, Entry, Note, NoteKind
from bot.plugins.spreadsheet_import.status_remarks import split_name_and_status
from bot.plugins.spreadsheet_import.vocabulary import (
    CONTACT_SYNONYMS,
    CORE_MANUFACTURER_SYNONYMS,
    MAIN_REPRESENTATIVE_SYNONYMS,
    OBSERVING_SYNONYMS,
    UNCONFIRMED_MARK,
    VOTING_SYNONYMS,
)

Spellings = Mapping[str, Mapping[str, str]]
"""How choices are written, as {column key: {case-folded text of a cell: stored value}}."""


_CHOICE_SYNONYMS: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "status": {
        OrganisationStatus.VOTES: VOTING_SYNONYMS,
        OrganisationStatus.OBSERVES: OBSERVING_SYNONYMS,
    },
    "cluster_role": {"core_manufacturer": CORE_MANUFACTURER_SYNONYMS},
    "role": {
        ListingRole.MAIN: MAIN_REPRESENTATIVE_SYNONYMS,
        ListingRole.CONTACT: CONTACT_SYNONYMS,
    },
}
"""What people write besides the labels, as {column key: {stored value: its synonyms}}."""

_MAX_NAME_CHARS = 100
_MAX_QUOTED_CHARS = 40
MAX_UNREAD_CHARS = 120
"""How much of an unread value is kept. Staff mend it from that, when the list is gone."""
_PARSERS: Mapping[str, Callable[[str], str]] = {
    "short_name": name_parser(_MAX_NAME_CHARS),
    "full_name": name_parser(300),
    "inn": parse_inn,
    "ogrn": parse_ogrn,
    "kpp": parse_kpp,
    "specialisation": name_parser(200),
    "offers": paragraph_parser(500),
    "needs": paragraph_parser(500),
    "address": name_parser(300),
    "name": name_parser(_MAX_NAME_CHARS),
    "position": reject_contacts(name_parser(_MAX_NAME_CHARS)),
    "email": parse_email,
}
_IDENTIFIER_LENGTHS = {"inn": (10, 12), "kpp": (9,)}
_OWN_COLUMNS = ("name", "position", "phone", "email")
"""The cells that belong to one person."""
_COMMA_FOR_DOT = re.compile(r"[^\s@]+@[\w.-]+,[a-z]{2,4}")
"""One mistyped address, which must not be split at its comma."""
_NOT_IN_A_NAME = re.compile(r"[@«]|\d[\d ()-]{4}")


def excerpt(text: str, limit: int = _MAX_QUOTED_CHARS) -> str:
    """Return the start of a cell as one line, for quoting it."""
    line = normalise_text(text[: 2 * limit])
    return shorten(line, limit)


def list_choice_spellings(texts: Translator) -> Spellings:
    """Return the labels of CHOICES in every language, and their synonyms."""
    spellings = {}
    for column, labels in CHOICES.items():
        value_by_spelling = {}
        for value, label in labels.items():
            for language in Language:
                translate = texts.for_language(language)
                value_by_spelling[fold_case(translate(label))] = value
        for value, synonyms in _CHOICE_SYNONYMS.get(column, {}).items():
            value_by_spelling.update(dict.fromkeys(synonyms, value))
        spellings[column] = value_by_spelling
    return spellings


class RowParser:
    """Parses rows whose choices, such as the status, are written in any supported language."""

    def __init__(self, spellings: Spellings, phone_region: str | None) -> None:
        self._parsers = dict(_PARSERS)
        self._parsers["phone"] = partial(parse_phone, region=phone_region)
        self._choices = spellings

    def find_choice(self, column: str, cell: str) -> str | None:
        """Return the stored value that a cell of one of the CHOICES columns stands for."""
        choice = self._choices[column].get(fold_case(normalise_text(cell)))
        if choice is None and column == "legal_form":
            return find_legal_form(cell) or None
        return choice

    def parse(self, row: int, typed: Mapping[str, str]) -> Entry:
        """Parse the non-empty cells of a row, given by column key. Never raises."""
        notes = []
        people = shapes.list_people(typed.get("name", "")[:MAX_MESSAGE_UTF16_UNITS])
        if len(people) > 1:
            unread = [typed[key] for key in _OWN_COLUMNS if key in typed]
            quote = excerpt("; ".join(unread), 2 * MAX_UNREAD_CHARS)
            notes.append(Note(NoteKind.SEVERAL_PEOPLE, values={"cell": quote}))
            typed = {key: cell for key, cell in typed.items() if key not in _OWN_COLUMNS}
            typed["name"] = people[0]
        typed = dict(typed)
        _move_status_out_of_names(typed)
        notes += _trim_names(typed)
        cells = _with_derived_cells(typed)
        values: dict[str, str] = {}
        status_words = ""
        if "status" in cells and not self.find_choice("status", cells["status"]):
            status_words = excerpt(cells.pop("status"), MAX_UNREAD_CHARS)
            values["status"] = OrganisationStatus.OBSERVES  # until staff say what it means
        for column in COLUMNS:
            if column not in cells:
                continue
            cell = cells[column]
            try:
                values[column], is_altered = self._parse_cell(column, cell, values)
            except Refusal as refusal:
                notes.append(_explain(column, cell, refusal))
                continue
            if is_altered:
                details = {"cell": excerpt(cell), "value": values[column]}
                notes.append(Note(NoteKind.READ_AS, column, details))
                if column in {"phone", "email"}:
                    notes += self._note_surplus(column, cell, values[column])
        values.update(self._find_misplaced_contacts(cells))
        typed_name = normalise_text(typed.get("name", "")[:_MAX_NAME_CHARS])
        return Entry(row, values, notes, typed_name, status_words=status_words)

    def can_read(self, column: str, cell: str) -> bool:
        """Return whether a cell gives a value for its column."""
        try:
            self._parse_cell(column, cell, {})
        except Refusal:
            return False
        return True

    def _note_surplus(self, column: str, cell: str, taken: str) -> list[Note]:
        """Return a note about any other addresses or telephones in a cell, valid or not."""
        surplus = []
        for part in repairs.list_contacts(cell):
            with suppress(Refusal):
                if self._parsers[column](part) == taken:
                    continue
            kind = "email" if "@" in part else "phone"
            if kind == column:  # for the other kind, see `_find_misplaced_contacts`
                surplus.append(part)
        if not surplus:
            return []
        quote = excerpt(", ".join(surplus), MAX_UNREAD_CHARS)
        return [Note(NoteKind.SURPLUS, values={"cell": quote})]

    def _find_misplaced_contacts(self, cells: Mapping[str, str]) -> dict[str, str]:
        """Return a telephone or an address that has no cell, but is written in a related one."""
        contacts = [cells[key] for key in ("phone", "email", "name", "position") if key in cells]
        text = "; ".join(contacts)[:MAX_MESSAGE_UTF16_UNITS]
        found = {}
        for column, pattern in shapes.CONTACT_PATTERNS.items():
            match = pattern.search(text)
            if match and column not in cells:
                with suppress(Refusal):
                    found[column] = self._parsers[column](match[0])
        return found

    def _parse_cell(self, column: str, cell: str, values: Mapping[str, str]) -> tuple[str, bool]:
        """Return the value, and whether it is not simply what the cell says."""
        if len(cell) > MAX_MESSAGE_UTF16_UNITS:
            raise Refusal("answers-too-long")
        if repairs.is_formula_error(cell):
            raise Refusal("import-note-formula")
        if column in CHOICES:
            return self._parse_choice(column, cell), False
        parse = self._parsers[column]
        if column == "name":
            typed_name, _position = shapes.split_first_person(cell)
            name = parse(typed_name)
            if _NOT_IN_A_NAME.search(name):
                raise Refusal("answers-name-letters")
            return name, name != normalise_text(cell)
        if column in {"phone", "email"}:
            cell = re.sub(UNCONFIRMED_MARK, "", cell)
            if column == "phone":
                cell = repairs.separate_phones(cell)
            if column == "email" and _COMMA_FOR_DOT.fullmatch(cell.strip()):
                return parse(cell), False
            with suppress(Refusal):
                return parse(cell), False
            return repairs.parse_first_valid(repairs.separate_emails(cell), parse), True
        restored = repairs.restore_leading_zero(cell, _IDENTIFIER_LENGTHS.get(column, ()))
        value = parse(restored)
        if column == "ogrn":
            check_ogrn_matches_inn(value, values.get("inn", ""))
        return value, restored != cell

    def _parse_choice(self, column: str, cell: str) -> str:
        if choice := self.find_choice(column, cell):
            return choice
        if column == "legal_form":
            return "other"
        raise Refusal("form-choose-button")


def _move_status_out_of_names(cells: dict[str, str]) -> None:
    """Take the status from a name such as "Acme Ltd (observer)", if the row has no other."""
    if "status" in cells:
        return
    for column in sorted(NAME_COLUMNS & cells.keys()):
        cells[column], status = split_name_and_status(cells[column])
        if status:
            cells["status"] = status


def _trim_names(cells: dict[str, str]) -> list[Note]:
    """Cut contact details, a link or "and others" off a row's names, and return notes of them."""
    notes = []
    for column in sorted(NAME_COLUMNS & cells.keys()):
        cell = cells[column][:MAX_MESSAGE_UTF16_UNITS]
        name, _contacts = cut_at_contact(cell)
        name = cut_at_aside(name)
        if rest := cell[len(name) :].lstrip(" \n,;:—–-"):
            cells[column] = name.rstrip(" \n,;:(<—–-")
            quote = excerpt(rest, MAX_UNREAD_CHARS)
            notes.append(Note(NoteKind.NOT_UNDERSTOOD, values={"cell": quote}))
        if not name:
            del cells[column]
    return notes


def _with_derived_cells(typed: Mapping[str, str]) -> dict[str, str]:
    """Add a short name that fits a button, and a position that is written with the name."""
    cells = dict(typed)
    titled = split_leading_title(cells.get("name", "")[:MAX_MESSAGE_UTF16_UNITS])
    if titled.position and not titled.name and not cells["name"].islower():  # only a title
        del cells["name"]
        cells.setdefault("position", titled.position)
    _name, position = shapes.split_first_person(cells.get("name", ""))
    if position:
        cells.setdefault("position", position)
    name = cells.get("short_name") or cells.get("full_name", "")
    if not name:
        return cells

    plain = normalise_text(name)
    has_both_names = "short_name" in cells and "full_name" in cells
    short = plain
    if not (has_both_names and 0 < visible_length(plain) <= _MAX_NAME_CHARS):
        short = abbreviate_legal_form(plain)
    if visible_length(short) > _MAX_NAME_CHARS:
        short = short[: _MAX_NAME_CHARS - 1].rpartition(" ")[0] + "…"
    if len(short) < len(plain):
        cells.setdefault("full_name", name)
        cells["short_name"] = short
    else:
        cells["short_name"] = name
    return cells


def _explain(column: str, cell: str, refusal: Refusal) -> Note:
    """Turn a parser's refusal into a note that says how to correct the cell."""
    values = {"cell": excerpt(cell, MAX_UNREAD_CHARS)}
    if repairs.is_formula_error(cell):
        return Note(NoteKind.FORMULA, column, values)
    if repairs.is_scientific_notation(cell):
        return Note(NoteKind.ROUNDED, column, values)
    if refusal.suggestion:
        return Note(NoteKind.TYPO, column, {**values, "value": refusal.suggestion})
    if refusal.key.endswith("-checksum"):
        return Note(NoteKind.CHECKSUM, column, values)
    if refusal.key.startswith("answers-too-long"):
        return Note(NoteKind.TOO_LONG, column, {"cell": excerpt(cell)})
    expected = column
    if refusal.key in {"answers-phone-no-country", "answers-phone-foreign"}:
        expected = "country_code"
    return Note(NoteKind.INVALID, column, {**values, "expected": expected})
