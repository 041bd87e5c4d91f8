"""Decides what each of a sheet's other columns would become, given staff's answers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.models import NO_YEAR, ColumnKind, RegisterColumn
from bot.plugins.figures.columns.quantities import find_conversion_factor, is_same_unit
from bot.plugins.spreadsheet_import.models import OtherCell, OtherColumn, ParsedList
from bot.plugins.spreadsheet_import.own_columns import cells
from bot.plugins.spreadsheet_import.own_columns.headings import (
    ColumnFinder,
    ColumnHeading,
    Match,
    shorten_name,
)
from bot.plugins.spreadsheet_import.own_columns.models import Answer, Fit, Offer, Source
from bot.plugins.spreadsheet_import.own_columns.stated_units import find_differing
from bot.plugins.spreadsheet_import.rules import to_digest


@dataclass
class _Group:
    """The columns of a sheet that make one of the register: one for each year."""

    match: Match
    sources: list[Source]
    cells: list[OtherCell]
    first: OtherColumn
    stated_units: list[str]


def list_offers(
    parsed: ParsedList,
    columns: Sequence[RegisterColumn],
    answers: Mapping[str, int],
    this_year: int,
) -> list[Offer]:
    """Return an offer for each other column that has values, in the order of the sheet.

    Args:
        columns: Those that the register has.
        answers: Staff's answers by the digest of an offer.
    """
    taken = list(columns)
    offers = []
    for group in _group_columns(parsed, ColumnFinder(columns), this_year):
        digest = to_digest(repr([(source.number, source.title) for source in group.sources]))
        unit_answer = None
        if question := _ask_about_stated_unit(group, digest, answers):
            offers.append(question)
            unit_answer = question.answer
            if unit_answer in {None, Answer.LEAVE_OUT}:
                continue
            group.match = _with_answered_unit(group.match, question)
        new_column = _describe_new_column(group, taken)
        taken.append(new_column)  # even if it is left out: an answer renames no other column
        options = _list_options(group, new_column, this_year)
        answer = answers.get(str(digest))
        if answer not in options:
            answer = _default_answer(group)

        sources = group.sources
        column = group.match.column
        if answer is None or answer == Answer.LEAVE_OUT:
            column = None
        elif answer == Answer.NEW_COLUMN:
            column = new_column
        elif answer == Answer.NEW_TEXT_COLUMN:
            column = replace(new_column, kind=ColumnKind.TEXT)
        elif group.match.fit is Fit.LACKS_YEAR:
            sources = [replace(source, year=answer) for source in sources]
        if column and not column.is_yearly:
            sources = [replace(source, year=NO_YEAR) for source in sources]
        match = group.match
        offers.append(
            Offer(
                digest=digest,
                sources=sources,
                fit=match.fit,
                namesake=match.column,
                unit=match.heading.unit,
                options=options,
                answer=answer,
                column=column,
                is_converted=Answer.CONVERT in {answer, unit_answer},
                fills=group.first.fills,
            )
        )
    return offers


def _ask_about_stated_unit(group: _Group, digest: int, answers: Mapping[str, int]) -> Offer | None:
    """Return the question about a unit that the sheet states elsewhere, if the column lacks it."""
    column = group.match.column
    unit = _find_stated_unit(group)
    if unit is None:
        return None
    options: list[int] = [Answer.FILL, Answer.LEAVE_OUT]
    if column is None:
        options.insert(0, Answer.TAKE_UNIT)
    elif find_conversion_factor(unit, column.unit):
        options.insert(0, Answer.CONVERT)
    digest = to_digest(f"{digest} {unit}")
    answer = answers.get(str(digest))
    return Offer(
        digest=digest,
        sources=group.sources,
        fit=Fit.STATED_UNIT,
        namesake=column,
        unit=unit,
        options=options,
        answer=answer if answer in options else None,
        column=None,
    )


def _find_stated_unit(group: _Group) -> str | None:
    if group.match.heading.unit or not group.stated_units:
        return None
    if group.match.column:
        return find_differing(group.stated_units, group.match.column.unit)
    new_column = _describe_new_column(group, taken=())
    if new_column.kind is ColumnKind.NUMBER and new_column.unit is None:
        return group.stated_units[0][: rules.MAX_UNIT_CHARS]
    return None


def _with_answered_unit(match: Match, question: Offer) -> Match:
    if question.answer == Answer.FILL:
        return match
    return replace(match, heading=replace(match.heading, unit=question.unit))


def _group_columns(parsed: ParsedList, finder: ColumnFinder, this_year: int) -> list[_Group]:
    cells_by_number = defaultdict(list)
    for entry in parsed.entries:
        for cell in entry.other_cells:
            cells_by_number[cell.column].append(cell)

    groups: list[_Group] = []
    for column in parsed.other_columns:
        own_cells = cells_by_number[column.number]
        match = finder.match(column.title)
        heading = match.heading
        if heading.year != NO_YEAR and not rules.is_possible_year(heading.year, this_year):
            match = Match(_with_year_in_name(heading), Fit.NEW)
        if not own_cells or (match.fit is not Fit.SAME and all(map(cells.is_empty, own_cells))):
            continue
        _add_to_group(groups, column, match, own_cells)
    return groups


def _add_to_group(
    groups: list[_Group], column: OtherColumn, match: Match, own_cells: Sequence[OtherCell]
) -> None:
    source = Source(column.number, column.title, match.heading.year)
    for group in groups:
        if _are_years_of_one_column(group.match, match):
            group.sources.append(source)
            group.cells += own_cells
            group.stated_units += column.stated_units
            if group.match.heading.unit is None:
                group.match = match
            return
    groups.append(_Group(match, [source], list(own_cells), column, list(column.stated_units)))


def _are_years_of_one_column(one: Match, other: Match) -> bool:
    if one.fit is not other.fit or one.column != other.column:
        return False
    if one.fit is Fit.SAME:
        return True
    if one.fit is Fit.HAS_YEAR or NO_YEAR in {one.heading.year, other.heading.year}:
        return False
    if fold_spelling(one.heading.name) != fold_spelling(other.heading.name):
        return False
    units = (one.heading.unit, other.heading.unit)
    return None in units or is_same_unit(*units)


def _with_year_in_name(heading: ColumnHeading) -> ColumnHeading:
    return ColumnHeading(f"{heading.name} {heading.year}", heading.unit)


def _describe_new_column(group: _Group, taken: Sequence[RegisterColumn]) -> RegisterColumn:
    """Return the column that a group would be if it is kept apart from the register's."""
    heading = group.match.heading
    if group.match.fit is Fit.HAS_YEAR:
        heading = _with_year_in_name(heading)
    kind = cells.judge_kind(heading, group.cells)
    name = heading.name
    unit = None
    if kind is ColumnKind.NUMBER:
        unit = heading.unit or cells.find_common_unit(group.cells)
    if heading.unit and (unit is None or rules.find_by_name(taken, name)):
        name = f"{name} ({heading.unit})"

    free_name = shorten_name(name)
    copy_number = 1
    while rules.find_by_name(taken, free_name):
        copy_number += 1
        free_name = shorten_name(f"{name} ({copy_number})")
    return RegisterColumn(
        id=-group.sources[0].number,
        name=free_name,
        kind=kind,
        unit=unit,
        is_yearly=heading.year != NO_YEAR,
    )


def _list_options(group: _Group, new_column: RegisterColumn, this_year: int) -> list[int]:
    match = group.match
    if match.column is None:
        options: list[int] = [Answer.NEW_COLUMN, Answer.LEAVE_OUT]
        if new_column.kind is not ColumnKind.TEXT and new_column.unit is None:
            options.append(Answer.NEW_TEXT_COLUMN)
        return options
    if match.fit is Fit.SAME:
        return [Answer.FILL, Answer.LEAVE_OUT]
    if match.fit is Fit.LACKS_YEAR:
        return [this_year - 1, this_year, Answer.LEAVE_OUT]
    if match.fit is Fit.HAS_YEAR:
        return [Answer.FILL, Answer.NEW_COLUMN, Answer.LEAVE_OUT]
    has_same_years = match.column.is_yearly == (match.heading.year != NO_YEAR)
    if has_same_years and find_conversion_factor(match.heading.unit, match.column.unit):
        return [Answer.CONVERT, Answer.NEW_COLUMN, Answer.LEAVE_OUT]
    return [Answer.NEW_COLUMN, Answer.LEAVE_OUT]


def _default_answer(group: _Group) -> Answer | None:
    fit = group.match.fit
    if fit is Fit.SAME:
        return Answer.FILL
    # People and their contacts belong in the listings, where they are erased.
    if group.first.has_contacts or (fit is Fit.NEW and group.first.has_people):
        return Answer.LEAVE_OUT
    if fit in {Fit.NEW, Fit.HAS_YEAR}:
        return Answer.NEW_COLUMN
    return None
