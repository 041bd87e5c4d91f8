"""Plans and stores the values of a sheet's other columns, and keeps track of their tasks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.people.models import Organisation, select_participants
from bot.framework.request import Context, Request
from bot.plugins.figures.columns import rules, services
from bot.plugins.figures.columns.models import CellKey, CellValue
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.spreadsheet_import.models import ImportTask, Note, NoteKind, ParsedList
from bot.plugins.spreadsheet_import.own_columns.models import ColumnsPlan
from bot.plugins.spreadsheet_import.own_columns.offers import list_offers
from bot.plugins.spreadsheet_import.own_columns.planning import plan_values
from bot.plugins.spreadsheet_import.repository import ImportRepository
from bot.plugins.spreadsheet_import.rules import OrganisationPlan


def make_plan(
    context: Context,
    parsed: ParsedList,
    answers: Mapping[str, int],
    organisations: Sequence[OrganisationPlan],
    known: Sequence[Organisation],
) -> ColumnsPlan:
    """Compare the other columns of a list with the register's, without changing anything."""
    if not parsed.other_columns:
        return ColumnsPlan()
    repository = context.store.use(RegisterColumnRepository)
    offers = list_offers(parsed, repository.list_all(), answers, context.local_now.year)
    stored = repository.load_cells_of_columns([each.column.id for each in offers if each.column])
    participants = select_participants(known)
    return plan_values(offers, organisations, participants, stored, answers)


def apply_plan(
    request: Request, plan: ColumnsPlan, organisation_ids: Mapping[int, int]
) -> list[ImportTask]:
    """Add the columns, store the values, and return the tasks about what was left out.

    Args:
        organisation_ids: The real ids, by those in the plan.
    """
    column_ids = {}
    for column in plan.new_columns:
        column_ids[column.id] = services.add_column(request, column, is_imported=True)

    def to_real(key: CellKey) -> CellKey:
        column_id = column_ids.get(key.column_id, key.column_id)
        return CellKey(column_id, organisation_ids[key.organisation_id], key.year)

    services.set_values(request, {to_real(change.key): change.new for change in plan.changes})
    _delete_answered_tasks(request, plan)

    tasks = []
    for offer in plan.unanswered:
        for source in offer.sources:
            tasks.append(ImportTask(0, Note(NoteKind.OTHER_COLUMN, values={"cell": source.title})))
    keys = [to_real(unread.key) for unread in plan.unread]
    values = _load_values(request, keys)
    for key, unread in zip(keys, plan.unread, strict=True):
        place = {
            "column_id": str(key.column_id),
            "year": str(key.year),
            "had": rules.to_stored(values.get(key)) or "",
        }
        note = replace(unread.note, values={**unread.note.values, **place})
        tasks.append(ImportTask(unread.row, note, key.organisation_id))
    return tasks


def _delete_answered_tasks(request: Request, plan: ColumnsPlan) -> None:
    """Delete the tasks about columns that an earlier import left out, and this one has read."""
    titles = plan.imported_titles
    imports = request.store.use(ImportRepository)
    for task in imports.list_tasks():
        if task.note.key is NoteKind.OTHER_COLUMN and task.note.values["cell"] in titles:
            imports.delete_task(task.id)


def drop_mended_tasks(context: Context, tasks: Sequence[ImportTask]) -> list[ImportTask]:
    """Leave out the tasks about cells that have been changed since, or deleted with the column."""
    keys = {task.id: key for task in tasks if (key := _find_cell(task))}
    if not keys:
        return list(tasks)
    column_ids = {column.id for column in context.store.use(RegisterColumnRepository).list_all()}
    values = _load_values(context, list(keys.values()))
    open_tasks = []
    for task in tasks:
        key = keys.get(task.id)
        if key is None:
            open_tasks.append(task)
            continue
        value = rules.to_stored(values.get(key)) or ""
        if key.column_id in column_ids and value == task.note.values["had"]:
            open_tasks.append(task)
    return open_tasks


def _find_cell(task: ImportTask) -> CellKey | None:
    if task.note.key is not NoteKind.VALUE or task.organisation_id is None:
        return None
    values = task.note.values
    return CellKey(int(values["column_id"]), task.organisation_id, int(values["year"]))


def _load_values(context: Context, keys: Sequence[CellKey]) -> dict[CellKey, CellValue]:
    repository = context.store.use(RegisterColumnRepository)
    return repository.load_values_of_organisations({key.organisation_id for key in keys})
