"""Validates the cells of one row, noting what is left out or read as something else."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial

from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.organisations.rules import CLUSTER_ROLES, LEGAL_FORMS
from bot.features.people.spreadsheets.models import COLUMNS, Entry, Note
from bot.framework.i18n import Language, Translator
from bot.lib.parsing import spreadsheet_cells as repairs
from bot.lib.parsing.legal_forms import abbreviate_legal_form, find_legal_form
from bot.lib.parsing.phone_and_email import parse_email, parse_phone
from bot.lib.parsing.tax_numbers import check_ogrn_matches_inn, parse_inn, parse_kpp, parse_ogrn
from bot.lib.parsing.text import (
    MAX_MESSAGE_UTF16_UNITS,
    name_parser,
    normalise_text,
    paragraph_parser,
    visible_length,
)
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal

Spellings = Mapping[str, Mapping[str, str]]
"""{column key: {case-folded text of a cell: stored value}}."""

CHOICES: Mapping[str, Mapping[str, str]] = {
    "legal_form": {form: f"legal-form-{form}" for form in LEGAL_FORMS},
    "cluster_role": {role: f"cluster-role-{role}" for role in CLUSTER_ROLES},
    "status": {
        OrganisationStatus.VOTES: "sheet-status-votes",
        OrganisationStatus.OBSERVES: "sheet-status-observes",
    },
    "role": {role: f"sheet-role-{role.name.lower()}" for role in ListingRole},
}
"""{column key: {stored value: locale key of its label}}."""

_CHOICE_SYNONYMS: Mapping[str, Mapping[str, str]] = {
    "status": {
        **dict.fromkeys(("да", "yes", "голосует", "votes"), OrganisationStatus.VOTES),
        **dict.fromkeys(
            ("нет", "no", "без права голоса", "наблюдает", "observes"), OrganisationStatus.OBSERVES
        ),
    },
    "cluster_role": dict.fromkeys(
        ("ядро", "производитель", "core", "manufacturer"), "core_manufacturer"
    ),
    "role": {
        **dict.fromkeys(("основной", "главный", "главный представитель", "main"), ListingRole.MAIN),
        **dict.fromkeys(("контакт", "contact"), ListingRole.CONTACT),
    },
}
_MAX_NAME_CHARS = 100
_MAX_QUOTED_CHARS = 40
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
    "position": name_parser(_MAX_NAME_CHARS),
    "email": parse_email,
}
_IDENTIFIER_LENGTHS = {"inn": (10, 12), "kpp": (9,)}
_NOT_IN_A_NAME = re.compile(r"[@«]|\d[\d ()-]{4}")


def excerpt(text: str) -> str:
    """Return the start of a cell as one line, for quoting it."""
    line = normalise_text(text[: 2 * _MAX_QUOTED_CHARS])
    return line if len(line) <= _MAX_QUOTED_CHARS else f"{line[:_MAX_QUOTED_CHARS].rstrip()}…"


def list_choice_spellings(texts: Translator) -> Spellings:
    """Return the labels of CHOICES in every language, and their synonyms."""
    return {
        column: {
            fold_case(texts.for_language(language)(label)): value
            for value, label in labels.items()
            for language in Language
        }
        | dict(_CHOICE_SYNONYMS.get(column, {}))
        for column, labels in CHOICES.items()
    }


class RowParser:
    """Parses rows whose choices, such as the status, are written in any supported language."""

    def __init__(self, spellings: Spellings, phone_region: str | None) -> None:
        self._parsers = dict(_PARSERS)
        self._parsers["phone"] = partial(parse_phone, region=phone_region)
        self._choices = spellings

    def find_choice(self, column: str, cell: str) -> str | None:
        """Return the stored value that a cell of one of the CHOICES columns stands for."""
        choice = self._choices[column].get(fold_case(normalise_text(cell)))
        return choice or (find_legal_form(cell) if column == "legal_form" else "") or None

    def parse(self, row: int, typed: Mapping[str, str]) -> Entry:
        """Parse the non-empty cells of a row, given by column key. Never raises."""
        cells = _with_derived_cells(typed)
        values: dict[str, str] = {}
        notes = []
        for column in (column for column in COLUMNS if column in cells):
            cell = cells[column]
            try:
                values[column], is_altered = self._parse_cell(column, cell, values)
            except Refusal as refusal:
                notes.append(_explain(column, cell, refusal))
                continue
            if is_altered:
                notes.append(
                    Note("read-as", column, {"cell": excerpt(cell), "value": values[column]})
                )
        contacts = [cells[key] for key in ("phone", "email", "name") if key in cells]
        for column, pattern in repairs.CONTACT_PATTERNS.items():
            match = pattern.search("; ".join(contacts)[:MAX_MESSAGE_UTF16_UNITS])
            if match and column not in cells:
                with suppress(Refusal):
                    values[column] = self._parsers[column](match[0])
        if "status" in cells:
            values.setdefault("status", OrganisationStatus.OBSERVES)
        return Entry(row, values, notes, normalise_text(typed.get("name", "")[:_MAX_NAME_CHARS]))

    def _parse_cell(self, column: str, cell: str, values: Mapping[str, str]) -> tuple[str, bool]:
        """Return the value, and whether it is not simply what the cell says."""
        if len(cell) > MAX_MESSAGE_UTF16_UNITS:
            raise Refusal("answers-too-long")
        if repairs.is_formula_error(cell):
            raise Refusal("import-note-formula")
        if column in CHOICES:
            choice = self.find_choice(column, cell) or ("other" if column == "legal_form" else "")
            if not choice:
                raise Refusal("form-choose-button")
            return choice, False
        parse = self._parsers[column]
        if column == "name":
            name = parse(repairs.split_first_person(cell)[0])
            if _NOT_IN_A_NAME.search(name):
                raise Refusal("answers-name-letters")
            return name, name != normalise_text(cell)
        if column in {"phone", "email"}:
            cell = repairs.separate_phones(cell) if column == "phone" else cell
            with suppress(Refusal):
                return parse(cell), False
            return repairs.parse_first_valid(cell, parse), True
        restored = repairs.restore_leading_zero(cell, _IDENTIFIER_LENGTHS.get(column, ()))
        value = parse(restored)
        if column == "ogrn":
            check_ogrn_matches_inn(value, values.get("inn", ""))
        return value, restored != cell


def _with_derived_cells(typed: Mapping[str, str]) -> dict[str, str]:
    """Add a short name that fits a button, and a position that is written with the name."""
    cells = dict(typed)
    if position := repairs.split_first_person(cells.get("name", ""))[1]:
        cells.setdefault("position", position)
    name = cells.get("short_name") or cells.get("full_name", "")
    plain = normalise_text(name)
    short = plain if len(cells.keys() & {"short_name", "full_name"}) > 1 else ""
    if not 0 < visible_length(short) <= _MAX_NAME_CHARS:
        short = abbreviate_legal_form(plain)
    if visible_length(short) > _MAX_NAME_CHARS:
        short = short[: _MAX_NAME_CHARS - 1].rpartition(" ")[0] + "…"
    if len(short) < len(plain):
        return {"full_name": name, **cells, "short_name": short}
    return {**cells, "short_name": name} if name else cells


def _explain(column: str, cell: str, refusal: Refusal) -> Note:
    """Turn a parser's refusal into a note that says how to correct the cell."""
    values = {"cell": excerpt(cell)}
    if repairs.is_formula_error(cell):
        return Note("formula", column, values)
    if repairs.is_scientific_notation(cell):
        return Note("rounded", column, values)
    if refusal.suggestion:
        return Note("typo", column, {**values, "value": refusal.suggestion})
    if refusal.key.endswith("-checksum"):
        return Note("checksum", column, values)
    if refusal.key.startswith("answers-too-long"):
        return Note("too-long", column, values)
    expected = "country_code" if refusal.key == "answers-phone-no-country" else column
    return Note("invalid", column, {**values, "expected": expected})
