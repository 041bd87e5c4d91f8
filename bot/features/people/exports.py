"""Spreadsheets to download."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from bot.features.home.views import menu_button
from bot.features.people import callbacks
from bot.features.people.labels import BACK_TO_REGISTER
from bot.features.people.listings.views import describe_unconfirmed
from bot.features.people.models import Listing, Organisation
from bot.features.people.register_columns import ExportColumn, RegisterColumns
from bot.features.people.sheet_columns import COLUMNS, IDENTITY_COLUMNS
from bot.features.people.sheet_labels import CHOICES, cell_text, heading
from bot.framework.feature import Feature
from bot.framework.i18n import Language
from bot.framework.parts import page_parts
from bot.framework.permissions import Permission
from bot.framework.records.response_tasks import list_organisation_tasks
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Heading,
    Icon,
    LazyFile,
    Marker,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal
from bot.lib.reports.spreadsheet_writer import Table as Sheet
from bot.lib.reports.spreadsheet_writer import render_xlsx

routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory, marker=Marker.ORGANISATION)

Translate = Callable[[Text], str]
_CONTACT_COLUMNS = ("name", "position", "phone", "email")


@routes.page(callbacks.ExportParticipants, path="/spreadsheets", found_as=("tables", 70))
def show_exports(request: Request) -> Screen:
    def to_row(name: str) -> Row:
        return Row(Text(f"table-{name}"), link=callbacks.DownloadExport(name), lead=Icon.FILE)

    names = sorted(request.app.features.exports, key=lambda name: name != "participants")
    directory = Button(BACK_TO_REGISTER, callbacks.ShowDirectory())
    parts = page_parts(request, callbacks.ExportParticipants())
    return screen(
        Heading(Text("tables"), summary=Text("tables-details")),
        *parts.blocks,
        Table(names, to_row),
        buttons=[*parts.buttons, directory.as_back()],
        source=callbacks.ExportParticipants(),
    )


@routes.page(callbacks.DownloadExport, is_download=True)
def download_export(request: Request, name: callbacks.ExportName) -> Screen:
    build_table = request.app.features.exports.get(name)
    if build_table is None:
        raise Refusal("table-missing")
    return export_file_screen(build_table(request, request.language))


def export_file_screen(table: Sheet) -> Screen:
    """Return a screen with the table attached as `<title> <DD.MM.YYYY>.xlsx`."""
    file = LazyFile(f"{table.title} {table.created_at:%d.%m.%Y}.xlsx", partial(render_xlsx, table))
    text = Text.of("table-ready", title=table.title, rows=len(table.rows))
    return Screen((text, file), (menu_button(),))


def participants_table(context: Context, language: Language) -> Sheet:
    """Return a row per participant with its first person. Importing it again changes nothing.

    Each further person has a row that repeats what identifies the organisation. Staff's own columns
    come last, so only staff may get this table.
    """
    translate = _translator(context, language)
    own_columns: list[ExportColumn] = []
    for columns in context.app.features.select_extensions(RegisterColumns).values():
        own_columns += columns.list_for_export(context, language)
    rows = []
    for organisation, people in _list_participants(context):
        values = {**vars(organisation.details), "status": organisation.status}
        if people:
            values.update(_person_values(people[0], translate))
        own_cells = [column.values.get(organisation.id) for column in own_columns]
        rows.append((*_to_cells(COLUMNS, values, translate), *own_cells))
        identity = {key: values[key] for key in IDENTITY_COLUMNS}
        for listing in people[1:]:
            person_values = _person_values(listing, translate)
            person_cells = _to_cells(COLUMNS, identity | person_values, translate)
            rows.append((*person_cells, *[None] * len(own_columns)))

    choices = {}
    for key, labels in CHOICES.items():
        choices[COLUMNS.index(key)] = tuple(translate(Text(label)) for label in labels.values())
    title = translate(Text("table-participants"))
    choices_title = translate(Text("sheet-values"))
    header = _to_headings(COLUMNS, translate)
    number_columns = set()
    for column in own_columns:
        if column.is_numeric:
            number_columns.add(len(header))
        header += (column.heading,)
    return Sheet(
        title,
        header,
        tuple(rows),
        context.local_now,
        choices,
        choices_title,
        number_columns=frozenset(number_columns),
    )


def organisation_tasks_table(context: Context, language: Language) -> Sheet:
    """Return a row per open task, with its deadline and the organisation's first person."""
    translate = _translator(context, language)
    participants = _list_participants(context)
    header = _to_headings(["short_name"], translate)
    header += (translate(Text("table-task")), translate(Text("table-until")))
    header += _to_headings(_CONTACT_COLUMNS, translate)
    tasks = list_organisation_tasks(context, [organisation.id for organisation, _ in participants])
    rows = []
    for organisation, people in participants:
        first_person = _person_values(people[0], translate) if people else {}
        contact = _to_cells(_CONTACT_COLUMNS, first_person, translate)
        for task in tasks[organisation.id]:
            words = Text.of("table-task-text", request=task.detail, title=task.text)
            if task.deadline and task.deadline < context.now:
                words = Text.of("table-task-late", task=words)
            text = translate(words)
            deadline = task.deadline.astimezone(context.app.zone) if task.deadline else None
            rows.append((organisation.name, text, deadline, *contact))
    return Sheet(translate(Text("table-tasks")), header, tuple(rows), context.local_now)


def _translator(context: Context, language: Language) -> Translate:
    return partial(context.app.renderer.translator.to_plain_text, language=language)


def _list_participants(context: Context) -> list[tuple[Organisation, list[Listing]]]:
    people = context.store.listings.list_by_organisation()
    participants = []
    for organisation in context.store.organisations.list_participants():
        participants.append((organisation, people.get(organisation.id, [])))
    return participants


def _person_values(listing: Listing, translate: Translate) -> dict[str, str | None]:
    """Return a person's values by column. An address that is only plain text says so."""
    if unconfirmed := describe_unconfirmed(listing.unconfirmed_email):
        return {**vars(listing), "email": translate(unconfirmed)}
    return vars(listing)


def _to_headings(columns: Sequence[str], translate: Translate) -> tuple[str, ...]:
    return tuple(translate(heading(column)) for column in columns)


def _to_cells(
    columns: Sequence[str], values: dict[str, str | None], translate: Translate
) -> tuple[str | None, ...]:
    cells = []
    for column in columns:
        value = values.get(column)
        if value and (column in CHOICES or column == "phone"):
            value = translate(cell_text(column, value))
        cells.append(value)
    return tuple(cells)


FEATURE = routes.feature(
    hooks=Feature(
        exports={
            "participants": participants_table,
            "tasks": organisation_tasks_table,
        }
    )
)
