"""Compares the cells of a sheet's other columns with the values that the register has."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from bot.features.people.models import Organisation
from bot.plugins.figures.columns.models import Cell, CellKey, CellValue, RegisterColumn
from bot.plugins.figures.columns.quantities import find_conversion_factor
from bot.plugins.figures.columns.rules import find_usual_magnitude, is_far_off
from bot.plugins.spreadsheet_import.cells import MAX_UNREAD_CHARS, excerpt
from bot.plugins.spreadsheet_import.models import Note, NoteKind, OtherCell
from bot.plugins.spreadsheet_import.own_columns import cells
from bot.plugins.spreadsheet_import.own_columns.cells import UnreadableCellError
from bot.plugins.spreadsheet_import.own_columns.models import (
    READING_ANSWERS,
    ColumnsPlan,
    Offer,
    ReadingQuestion,
    Source,
    UnreadValue,
    ValueChange,
)
from bot.plugins.spreadsheet_import.rules import OrganisationPlan, to_digest


@dataclass(frozen=True)
class _Found:
    """A cell of the sheet, with where it stands and what it is read for."""

    row: int
    cell: OtherCell
    source: Source
    offer: Offer
    column: RegisterColumn


def plan_values(
    offers: Sequence[Offer],
    organisations: Sequence[OrganisationPlan],
    participants: Sequence[Organisation],
    stored: Mapping[CellKey, Cell],
    answers: Mapping[str, int],
) -> ColumnsPlan:
    """Return the values that an import would add or replace, and the cells that it leaves out.

    Args:
        organisations: Those of the list, with their rows.
        participants: Those of the register.
        stored: The cells of the register's columns that the offers fill.
        answers: Staff's answers by the digest of a question.
    """
    listed_ids = {plan.organisation.id for plan in organisations}
    unlisted_ids_by_name = defaultdict(list)
    for participant in participants:
        if participant.id not in listed_ids:
            unlisted_ids_by_name[participant.name].append(participant.id)

    planner = _Planner(stored, answers, _find_thousands_marks(organisations))
    for plan in organisations:
        namesake_ids = []
        if len(plan.rows) > 1:
            namesake_ids = unlisted_ids_by_name[plan.organisation.name]
        for key, found in _collect_cells(plan, offers).items():
            planner.add(key, found, namesake_ids)
    questions = list(planner.questions.values())
    far_off = _list_far_off(planner.changes, stored)
    return ColumnsPlan(
        offers, questions, planner.changes, planner.unread, planner.kept_count, far_off
    )


def _find_thousands_marks(organisations: Sequence[OrganisationPlan]) -> dict[int, set[str]]:
    """Return the marks that divide thousands, by the number of the sheet's column."""
    by_column = defaultdict(list)
    for plan in organisations:
        for entry in plan.rows:
            for cell in entry.other_cells:
                by_column[cell.column].append(cell)
    return {number: cells.find_thousands_marks(each) for number, each in by_column.items()}


def _list_far_off(
    changes: Sequence[ValueChange], stored: Mapping[CellKey, Cell]
) -> list[ValueChange]:
    """Compare new numbers with those that their column has or, if it has none, with one another."""
    new_values: dict[int, list[CellValue]] = defaultdict(list)
    for change in changes:
        new_values[change.key.column_id].append(change.new)
    old_values: dict[int, list[CellValue]] = defaultdict(list)
    for key, cell in stored.items():
        if cell.value:
            old_values[key.column_id].append(cell.value)
    usual = {}
    for column_id, values in (new_values | old_values).items():
        usual[column_id] = find_usual_magnitude(values)
    return [change for change in changes if is_far_off(change.new, usual[change.key.column_id])]


def _collect_cells(plan: OrganisationPlan, offers: Sequence[Offer]) -> dict[CellKey, list[_Found]]:
    """Return an organisation's cells by their place in the register.

    It may have several rows. A place whose cells are all blank has an empty list.
    """
    found: dict[CellKey, list[_Found]] = {}
    for entry in plan.rows:
        by_number = {cell.column: cell for cell in entry.other_cells}
        for offer in offers:
            for source in offer.sources:
                if offer.column is None:
                    continue
                key = CellKey(offer.column.id, plan.organisation.id, source.year)
                found.setdefault(key, [])
                if cell := by_number.get(source.number):
                    found[key].append(_Found(entry.row, cell, source, offer, offer.column))
    return found


class _Planner:
    def __init__(
        self,
        stored: Mapping[CellKey, Cell],
        answers: Mapping[str, int],
        thousands_marks: Mapping[int, set[str]],
    ) -> None:
        self.changes: list[ValueChange] = []
        self.unread: list[UnreadValue] = []
        self.questions: dict[int, ReadingQuestion] = {}
        self.kept_count = 0
        self._values = {key: cell.value for key, cell in stored.items()}
        self._answers = answers
        self._thousands_marks = thousands_marks

    def add(self, key: CellKey, found: Sequence[_Found], namesake_ids: Sequence[int]) -> None:
        """Plan one value from the cells that an organisation's rows have for it.

        Args:
            namesake_ids: Other participants of the same name whose rows may be among these, since
                nothing tells them apart. Their values are not taken for this organisation's.
        """
        old = self._values.get(key)
        others = [self._values.get(key._replace(organisation_id=each)) for each in namesake_ids]
        read: dict[CellValue, _Found] = {}
        unread_texts = set()
        for each in found:
            try:
                value = self._read(each, [old, *others])
            except UnreadableCellError as error:
                if each.cell.text not in unread_texts:
                    self._leave_out(key, each, each.cell.text, error.problem)
                unread_texts.add(each.cell.text)
                continue
            if value is not None and value not in others:
                read.setdefault(value, each)

        if old is not None and not (read or unread_texts or namesake_ids):
            self.kept_count += 1
        if len(read) > 1:
            differing = list(read.values())
            texts = "; ".join(each.cell.text for each in differing)
            self._leave_out(key, differing[-1], texts, "differs")
            return
        for value, each in read.items():
            if value != old:
                self.changes.append(ValueChange(key, old, value, each.offer.digest))

    def _read(self, found: _Found, stored: Sequence[CellValue | None]) -> CellValue | None:
        for value in stored:
            if cells.is_stored_text(found.cell, value):
                return value
        column = found.column
        factor = None
        if found.offer.is_converted:
            factor = find_conversion_factor(found.offer.unit, column.unit)
            column = replace(column, unit=found.offer.unit)
        try:
            value = cells.read_cell(found.cell, column)
        except UnreadableCellError as error:
            value = self._ask(found, error, column.unit)
        if factor and isinstance(value, Decimal):
            return cells.convert(value, factor)
        return value

    def _ask(self, found: _Found, error: UnreadableCellError, unit: str | None) -> Decimal:
        """Add the question about a doubtful number, and return the reading that staff chose."""
        if not error.readings:
            raise error
        if error.spelling in self._thousands_marks[found.cell.column]:
            return error.readings[0]
        digest = to_digest(f"{found.source.number} {found.source.title} {error.spelling}")
        answer = self._answers.get(str(digest))
        title = found.source.title
        question = ReadingQuestion(digest, title, found.cell.text, error.readings, answer, unit)
        self.questions.setdefault(digest, question)
        for option, reading in zip(READING_ANSWERS, error.readings, strict=False):
            if option == answer:
                return reading
        raise error

    def _leave_out(self, key: CellKey, found: _Found, text: str, problem: str) -> None:
        unit = found.column.unit
        if found.offer.is_converted:
            unit = found.offer.unit
        values = {
            "title": found.source.title,
            "cell": excerpt(text, MAX_UNREAD_CHARS),
            "problem": problem,
            "unit": unit or "",
        }
        note = Note(NoteKind.VALUE, values=values)
        self.unread.append(UnreadValue(key, found.row, note, found.offer.digest))
