"""Reads headings such as "Revenue for 2024 (thousand roubles)"."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.lib.parsing.text import normalise_text
from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.figures.columns.headings import join_label
from bot.plugins.figures.columns.models import NO_YEAR, RegisterColumn
from bot.plugins.figures.columns.quantities import is_same_unit
from bot.plugins.figures.columns.rules import MAX_NAME_CHARS, MAX_UNIT_CHARS
from bot.plugins.figures.vocabulary.quantities import MULTIPLIER_PATTERNS, UNIT_PATTERNS
from bot.plugins.spreadsheet_import import vocabulary as words
from bot.plugins.spreadsheet_import.headers import is_built_in_heading
from bot.plugins.spreadsheet_import.own_columns.models import Fit
from bot.plugins.spreadsheet_import.repairs import unwrap_cell

_ANY_YEAR = re.compile(r"(?<!\d)(?:19|20)\d\d(?!\d)")
_YEAR = re.compile(
    rf"(?:\b(?:{words.WORDS_BEFORE_YEAR}) ?|(?<![^\W_])(?<!\d[.:/–-]))"
    rf"(?P<year>(?:19|20)\d\d)(?: ?(?:{words.WORDS_AFTER_YEAR})\b\.?)?(?![^\W_]|[.:/–-]\d)",
    re.IGNORECASE,
)
"""A year with the words around it, but not as a part of a date or a range."""
_YEAR_IN_NAME = re.compile(rf"\b(?:{words.WORDS_BEFORE_OTHER_YEAR}) \d{{4}}", re.IGNORECASE)
_EXPORTED_YEAR = re.compile(r", ([1-9]\d{3})$")
_MARKED = re.compile(
    rf"(?P<label>.+) \((?:{words.OWN_COLUMN_MARKS})(?: (?P<id>[0-9]{{1,18}}))?\)", re.IGNORECASE
)
"""A heading to which the export has added that it is one of staff's own."""

MULTIPLIERS = "|".join(MULTIPLIER_PATTERNS.values())
CURRENCIES = "|".join(UNIT_PATTERNS[name] for name in ("rouble", "dollar", "euro", "pound"))
_UNIT_START = re.compile(
    rf"[$€£₽%]|(?!{words.NOT_A_UNIT})"
    rf"(?:{MULTIPLIERS}|{'|'.join(UNIT_PATTERNS.values())}|{words.MEASURES})(?![\w-])",
    re.IGNORECASE,
)
_PLAIN_UNIT_START = re.compile(
    rf"[$€£₽%]|(?!{words.NOT_A_UNIT})"
    rf"(?:{MULTIPLIERS}|{CURRENCIES}|{words.ABBREVIATED_UNITS})(?![\w-])",
    re.IGNORECASE,
)
"""A unit that needs no comma or bracket before it. "Number of employees" has none."""
_BEFORE_UNIT = re.compile(
    rf"(?:(?P<punctuation> ?[,(\[] ?)| )(?:(?:{words.WORDS_BEFORE_UNIT}) )?", re.IGNORECASE
)
_LOOSE_PUNCTUATION = " ,:;_-–—"
_KEPT_END_CHARS = 30


@dataclass(frozen=True)
class ColumnHeading:
    """The parts of a heading."""

    name: str
    unit: str | None = None
    year: int = NO_YEAR


@dataclass(frozen=True)
class Match:
    """What a heading stands for."""

    heading: ColumnHeading
    """Its parts. A year or a unit that belongs to the name of `column` is not among them."""
    fit: Fit
    column: RegisterColumn | None = None


def starts_with_unit(text: str) -> bool:
    return _UNIT_START.match(text) is not None


def shorten_name(name: str) -> str:
    """Cut a name that is too long for a column in its middle: long headings differ at the end."""
    if len(name) <= MAX_NAME_CHARS:
        return name
    return f"{name[: MAX_NAME_CHARS - _KEPT_END_CHARS - 1]}…{name[-_KEPT_END_CHARS:]}"


def parse_heading(title: str, own_units: Sequence[str] = ()) -> ColumnHeading:
    """Split a heading into a name, a unit and a year.

    Words after a comma or in brackets are a unit only if they are a common one or among
    `own_units`, so that "Revenue (plan)" and "Revenue (actual)" stay two names.
    """
    text = normalise_text(title)
    year = NO_YEAR
    found = _YEAR.search(text)
    if found and len(_ANY_YEAR.findall(text)) == 1 and not _YEAR_IN_NAME.search(text):
        rest = _tidy(f"{text[: found.start()]} {text[found.end() :]}")
        if rest:
            text = rest
            year = int(found["year"])

    for separator in _BEFORE_UNIT.finditer(text):
        name = text[: separator.start()].strip(_LOOSE_PUNCTUATION)
        unit = text[separator.end() :].rstrip(")]*")
        if not name or not unit or len(unit) > MAX_UNIT_CHARS or re.search(r"[,()\[\]]", unit):
            continue
        if name.count("(") > name.count(")"):
            name += ")"
        if separator["punctuation"]:
            is_unit = starts_with_unit(unit) or any(is_same_unit(unit, own) for own in own_units)
        else:
            is_unit = _PLAIN_UNIT_START.match(unit) is not None
        if is_unit:
            return ColumnHeading(shorten_name(name), unit, year)
    return ColumnHeading(shorten_name(text.rstrip(" ,:;") or text), None, year)


def _tidy(text: str) -> str:
    """Remove the commas and brackets that a year has left empty."""
    text = re.sub(r"([(\[])[ ,]+", r"\1", text)
    text = re.sub(r"(?<![ ,])[ ,]+([)\]])", r"\1", text)
    text = re.sub(r"\(\)|\[\]", "", text)
    text = re.sub(r"(?<![ ,])[ ,]*,", ",", text)
    return " ".join(text.split()).strip(_LOOSE_PUNCTUATION)


class ColumnFinder:
    """Finds the register's column that a heading stands for."""

    def __init__(self, columns: Sequence[RegisterColumn]) -> None:
        self.columns = columns
        self._units = [column.unit for column in columns if column.unit]
        self._parsed_names = {}
        self._labels = {}
        """How each column's label without a year may be spelled once it has been read, by id."""
        for column in columns:
            self._parsed_names[column.id] = parse_heading(column.name, self._units)
            label = join_label(column, NO_YEAR)
            self._labels[column.id] = {fold_spelling(label), fold_spelling(unwrap_cell(label))}

    def match(self, title: str) -> Match:
        """Compare a heading with the columns: first letter by letter, and then by meaning."""
        title = normalise_text(title)
        if exact := self._match_label(title, self.columns):
            return exact
        if marked := _MARKED.fullmatch(title):
            title = marked["label"]
            meant = [column for column in self.columns if str(column.id) == marked["id"]]
            if exact := self._match_label(title, meant) or self._match_label(title, self.columns):
                return exact

        heading = parse_heading(title, self._units)
        matches = []
        for column in self.columns:
            own = self._parsed_names[column.id]
            is_same_name = fold_spelling(own.name) == fold_spelling(heading.name)
            if is_same_name and own.year in {NO_YEAR, heading.year}:
                matches.append(_compare(heading, column, own))
        return min(matches, key=_rank, default=Match(heading, Fit.NEW))

    def is_own(self, title: str) -> bool:
        """Return whether a heading is one of staff's own, whatever built-in one it resembles.

        If it is exactly a built-in one, such as "Phone", it needs the export's mark for that.
        """
        if _MARKED.fullmatch(normalise_text(title)):
            return True
        if not self.columns or is_built_in_heading(title):
            return False
        return self.match(title).column is not None

    def _match_label(self, title: str, columns: Sequence[RegisterColumn]) -> Match | None:
        """Find the column whose exported heading this is."""
        folded = fold_spelling(title)
        for column in columns:
            if not column.is_yearly and folded in self._labels[column.id]:
                return Match(ColumnHeading(column.name, column.unit), Fit.SAME, column)
        year = _EXPORTED_YEAR.search(folded)
        if year is None:
            return None
        for column in columns:
            if column.is_yearly and folded[: year.start()] in self._labels[column.id]:
                heading = ColumnHeading(column.name, column.unit, int(year[1]))
                return Match(heading, Fit.SAME, column)
        return None


def _compare(heading: ColumnHeading, column: RegisterColumn, own: ColumnHeading) -> Match:
    """Say how a heading fits a column of its name, given the parts of that column's name."""
    if heading.unit and not is_same_unit(heading.unit, column.unit or own.unit):
        return Match(heading, Fit.OTHER_UNIT, column)
    if own.year != NO_YEAR:
        heading = replace(heading, year=NO_YEAR)
    if column.is_yearly and heading.year == NO_YEAR:
        return Match(heading, Fit.LACKS_YEAR, column)
    if not column.is_yearly and heading.year != NO_YEAR:
        return Match(heading, Fit.HAS_YEAR, column)
    return Match(heading, Fit.SAME, column)


def _rank(match: Match) -> tuple[bool, bool]:
    return match.fit is Fit.OTHER_UNIT, match.fit is not Fit.SAME
