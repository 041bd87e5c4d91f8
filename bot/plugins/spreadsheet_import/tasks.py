"""Staff's tasks after an import: what could not be read, and possible duplicates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.features.people import callbacks
from bot.features.people.listings.rules import find_listing
from bot.features.people.models import Listing, Organisation
from bot.framework.feature import Task
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Icon, Text
from bot.plugins.spreadsheet_import import rules, views
from bot.plugins.spreadsheet_import.callbacks import AddLeftOutRow, DismissImportTask
from bot.plugins.spreadsheet_import.models import ImportTask
from bot.plugins.spreadsheet_import.own_columns.services import drop_mended_tasks
from bot.plugins.spreadsheet_import.repository import ImportRepository


def list_open(context: Context) -> list[ImportTask]:
    """Return the tasks that nobody has dismissed, and whose cards are not yet mended."""
    stored = context.store.use(ImportRepository).list_tasks()
    if not stored:
        return []
    organisations = {each.id: each for each in context.store.organisations.list_all()}
    listings = context.store.listings.list_by_organisation()
    return drop_mended_tasks(context, rules.filter_open_tasks(stored, organisations, listings))


def add_tasks(context: Context, tasks: Sequence[ImportTask]) -> int:
    """Store the tasks that are not there already, and return how many are now open.

    Those that have been dealt with are deleted, since they quote people's details.
    """
    imports = context.store.use(ImportRepository)
    known = {task.identity for task in list_open(context)}
    for task in tasks:
        if task.identity not in known:
            known.add(task.identity)
            imports.add_task(task, context.now)
    open_ids = [task.id for task in list_open(context)]
    imports.delete_tasks_except(open_ids)
    return len(open_ids)


def list_tasks(request: Request) -> list[Task]:
    if not request.actor.is_organiser:
        return []
    stored = request.store.use(ImportRepository).list_tasks()
    if not stored:
        return []
    organisations = {each.id: each for each in request.store.organisations.list_all()}
    listings = request.store.listings.list_by_organisation()
    open_tasks = drop_mended_tasks(
        request, rules.filter_open_tasks(stored, organisations, listings)
    )
    tasks = [_to_task(task, organisations, listings) for task in open_tasks]
    return [replace(task, has_confidential_detail=True) for task in tasks]  # they quote cells


def _to_task(
    task: ImportTask,
    organisations: Mapping[int, Organisation],
    listings: Mapping[int, Sequence[Listing]],
) -> Task:
    """Describe a task, with a button to the card on which it is mended."""
    dismiss = Button(Text("import-task-dismiss"), DismissImportTask(task.id))
    if task.organisation_id is None:
        problem = views.note_text(task.row_number, task.note, is_imported=True)
        add = Button(Text("organisation-new"), AddLeftOutRow(task.id))
        if not task.row_number:  # a whole sheet or column
            text = Text("import-task-part")
            return Task(None, text, views.import_button(), dismiss, detail=problem, icon=Icon.FILE)
        return Task(None, Text("import-task-row"), add, dismiss, detail=problem, icon=Icon.FILE)

    name = organisations[task.organisation_id].name
    button = Button(Text("import-task-open"), callbacks.ShowOrganisation(task.organisation_id))
    if task.person_id:
        listing = find_listing(listings.get(task.organisation_id, ()), task.person_id)
        if listing:
            button = Button(Text("import-task-open"), callbacks.ShowListing(listing.id))
            if listing.name:
                name = f"{name}, {listing.name}"
    if task.other_id:
        text = Text.of("import-task-duplicate", name=name, other=organisations[task.other_id].name)
        problem = Text("import-task-duplicate-hint")
    else:
        problem = views.note_text(task.row_number, task.note, is_imported=True)
        text = Text.of("import-task", name=name)
    return Task(None, text, button, dismiss, detail=problem, icon=Icon.PEOPLE)
