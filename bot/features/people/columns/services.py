"""Storing the values of the register's own columns, with their history."""

from __future__ import annotations

from collections.abc import Mapping

from bot.features.people.columns import rules
from bot.features.people.columns.models import Cell, CellKey, CellValue, Printing, RegisterColumn
from bot.framework.records.models import Action, Edit, Subject, type_name
from bot.framework.request import Request


def add_column(request: Request, column: RegisterColumn) -> int:
    """Store a new column and return its id."""
    column_id = request.store.register_columns.add(column)
    subject = Subject(type_name(RegisterColumn), column_id)
    request.store.changes.add(subject, Action.CREATED, request.actor.id, request.now)
    request.audit("register_column created", register_column=column_id)
    return column_id


def set_values(
    request: Request,
    values: Mapping[CellKey, CellValue | None],
    *,
    printing_limit: Printing | None = None,
) -> int:
    """Store values, where None clears a cell, and return how many differ from the old ones.

    Each difference goes into the history of its column. The number of queries does not depend on
    the number of values. The caller checks the actor's rights.

    Args:
        printing_limit: For an organisation's answer, how its request said that it is printed.
            Otherwise None, and each cell keeps the limit that it has.
    """
    organisation_ids = {key.organisation_id for key in values}
    old_cells = request.store.register_columns.load_cells_of_organisations(organisation_ids)

    new_cells = []
    edits = []
    for key, value in values.items():
        old = old_cells.get(key, Cell(key, None))
        new = Cell(key, value, printing_limit or old.printing_limit)
        if new != old:
            new_cells.append(new)
        if new.value != old.value:
            edits.append(_describe_edit(old, new))

    if new_cells:
        request.store.register_columns.save_cells(new_cells)
    if edits:
        request.store.changes.add_edits(edits, request.actor.id, request.now)
        column_ids = sorted({edit.subject.id for edit in edits})
        request.audit("cells edited", columns=" ".join(map(str, column_ids)), count=len(edits))
    return len(edits)


def _describe_edit(old: Cell, new: Cell) -> Edit:
    return Edit(
        subject=Subject(type_name(RegisterColumn), new.key.column_id),
        field=rules.to_history_field(new.key),
        old_value=rules.to_stored(old.value),
        new_value=rules.to_stored(new.value),
    )
