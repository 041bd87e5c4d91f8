"""A column's heading in a spreadsheet, which must not pass for that of another column."""

from __future__ import annotations

from collections.abc import Sequence

from bot.lib.parsing.shapes import normalise_heading
from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.figures.columns.models import NO_YEAR, RegisterColumn
from bot.plugins.figures.vocabulary.headings import HEADING_SYNONYMS


def list_unit_and_year(column: RegisterColumn, year: int) -> list[str]:
    """Return ["million roubles", "2025"], or as much of that as there is."""
    parts = []
    if column.unit:
        parts.append(column.unit)
    if year != NO_YEAR:
        parts.append(str(year))
    return parts


def join_label(column: RegisterColumn, year: int) -> str:
    return ", ".join([column.name, *list_unit_and_year(column, year)])


def to_heading(
    column: RegisterColumn, year: int, columns: Sequence[RegisterColumn], mark: str
) -> str:
    """Return the shortest heading that can mean only this one of the columns, for this year.

    Args:
        mark: The words "own column" in the reader's language, for a heading that needs them.
    """
    label = join_label(column, year)
    heading = label
    words = normalise_heading(label)
    if any(words in synonyms for synonyms in HEADING_SYNONYMS.values()):
        heading = f"{label} ({mark})"

    spellings = {_fold(label), _fold(heading)}
    for other in columns:
        other_year = year if other.is_yearly else NO_YEAR
        if other.id != column.id and _fold(join_label(other, other_year)) in spellings:
            return f"{label} ({mark} {column.id})"
    return heading


def _fold(heading: str) -> str:
    """Ignore a leading apostrophe too, with which a CSV file escapes a formula."""
    return fold_spelling(heading.lstrip("'"))
