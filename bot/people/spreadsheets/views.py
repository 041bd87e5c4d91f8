"""Screens and generated spreadsheets for importing and exporting participants."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.onboarding.views import invite_unrepresented_button
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.second_approval.views import awaiting_approval_text
from bot.people.spreadsheets.rules import (
    CHOICE_LABEL_PREFIXES,
    COLUMN_CHOICES,
    COLUMNS,
    CONTACT_COLUMNS,
    EXAMPLE_INN,
    OBSERVES,
    VOTES,
    Entry,
    FieldChange,
    ImportPlan,
    InvalidCell,
    OrganisationUpdate,
    ParsedSheet,
    Upload,
)
from bot.reports.spreadsheet_writer import Cell, Table, render_xlsx
from bot.ui.feature import Task
from bot.ui.parsing.contacts import phone_text
from bot.ui.screen import Button, LazyFile, Screen, Text, screen

_MAX_CELL_CHARS = 40

Translator = Callable[[Text], str]

MAX_PREVIEW_ROWS, MAX_PREVIEW_UPDATES, MAX_CHANGES_PER_UPDATE = 12, 6, 4
"""Limits of a preview message; the downloadable report has everything."""
PeopleByOrganisation = Mapping[int, Sequence[Representative]]

REPRESENTATIVE_COLUMNS = ("short_name", "inn", *CONTACT_COLUMNS)
"""Import columns in the export of representatives, so that it can be imported again."""


def upload_spreadsheet_button() -> Button:
    return Button(Text("list-send"), callbacks.StartSpreadsheetUpload())


def template_button() -> Button:
    return Button(Text("list-take-template"), callbacks.DownloadImportTemplate())


def with_template_button(question: Screen) -> Screen:
    return replace(question, buttons=((template_button(),), *question.buttons))


def template_screen(translate: Translator, now: datetime) -> Screen:
    """Return a screen with the XLSX import template: an example row and drop-down lists."""
    header = tuple(translate(Text(f"list-heading-{key}")) for key in COLUMNS)
    example = tuple(_example_cell(key, translate) for key in COLUMNS)
    title, choices_title = translate(Text("list-title")), translate(Text("list-values"))
    table = Table(title, header, (example,), now, dropdown_options(translate), choices_title)
    file = LazyFile(f"{title}.xlsx", partial(render_xlsx, table))
    return Screen((Text("list-template"),), ((menu_button(),),), file=file)


def dropdown_options(translate: Translator) -> dict[int, tuple[str, ...]]:
    """Return the drop-down labels of each choice column, by zero-based column index."""
    return {
        COLUMNS.index(key): tuple(column_labels.values())
        for key, column_labels in choice_labels(translate).items()
    }


def choice_labels(translate: Translator) -> dict[str, dict[str, str]]:
    """Return `{column key: {stored value: translated label}}` for the choice columns."""
    return {
        key: {value: translate(Text(f"{CHOICE_LABEL_PREFIXES[key]}-{value}")) for value in values}
        for key, values in COLUMN_CHOICES.items()
    }


def _example_cell(key: str, translate: Translator) -> str:
    if key == "inn":
        return EXAMPLE_INN
    if key in COLUMN_CHOICES:
        return translate(Text(f"{CHOICE_LABEL_PREFIXES[key]}-{COLUMN_CHOICES[key][0]}"))
    return translate(Text(f"list-example-{key}"))


def unreadable_file_screen(sheet: ParsedSheet) -> Screen:
    retry_rows = [upload_spreadsheet_button()], [template_button()]
    return screen(Text(f"list-fault-{sheet.fault}"), buttons=[*retry_rows, [menu_button()]])


def rejected_rows_file(sheet: ParsedSheet, translate: Translator, now: datetime) -> LazyFile:
    """Return an XLSX of the rejected rows and their errors, to fix and upload again."""
    title = translate(Text("list-faulty"))
    header = (
        *(translate(Text(f"list-heading-{key}")) for key in COLUMNS),
        translate(Text("list-to-correct")),
    )
    rows = tuple(
        (
            *(raw_row.typed.get(key, "") for key in COLUMNS),
            _row_error_summary(sheet, raw_row.row, translate),
        )
        for raw_row in sheet.faulty
    )
    table = Table(
        title, header, rows, now, dropdown_options(translate), translate(Text("list-values"))
    )
    return LazyFile(f"{title}.xlsx", partial(render_xlsx, table))


def _row_error_summary(sheet: ParsedSheet, row: int, translate: Translator) -> str:
    messages = [cell_error_variables(error) for error in sheet.flaws if error.row == row]
    return "; ".join(
        f"{translate(message['column'])}: {translate(message['why'])}" for message in messages
    )


def cell_error_line(error: InvalidCell) -> Text:
    """Describe an invalid cell: its row, organisation, column, text and what is wrong."""
    key = "list-flaw" if error.typed else "list-flaw-missing"
    name = truncate_cell(error.name) if error.name else Text("list-nameless")
    return Text.of(
        key,
        row=error.row,
        name=name,
        typed=truncate_cell(error.typed),
        **cell_error_variables(error),
    )


def cell_error_variables(error: InvalidCell) -> dict[str, Text]:
    """Return the locale variables `column` (its heading) and `why` (the error message)."""
    column = Text(f"list-heading-{error.column}")
    return {"column": column, "why": Text(error.why, error.details)}


def cell_value_text(column: str, value: str) -> Text:
    """Format a stored value as a choice label, a phone number or truncated text."""
    if column in CHOICE_LABEL_PREFIXES and value:
        return Text(f"{CHOICE_LABEL_PREFIXES[column]}-{value}")
    if column == "phone" and value:
        return phone_text(value)
    return Text.of("as-is", text=truncate_cell(value))


def truncate_cell(text: str) -> str:
    """Cut text longer than 40 characters and append an ellipsis."""
    return text if len(text) <= _MAX_CELL_CHARS else f"{text[:_MAX_CELL_CHARS].rstrip()}…"


def parsing_screen() -> Screen:
    """Say that the uploaded file is being parsed; the result is sent separately."""
    return screen(Text("list-reading"), buttons=[[menu_button()]])


def validation_errors_screen(upload: Upload, sheet: ParsedSheet) -> Screen:
    """List the first cell errors; offer to upload again or import only the valid rows."""
    errors, valid_count = sheet.flaws, len(sheet.entries)
    invalid_count = len({error.row for error in errors})
    lines = _truncate_lines([cell_error_line(error) for error in errors])
    report_row = [Button(Text("list-take-flaws"), callbacks.DownloadImportReport(upload.id))]
    header = Text.of("list-flawed", rows=invalid_count)
    skip_errors_row = [
        Button(Text.of("list-load-rest", count=valid_count), callbacks.PreviewValidRows(upload.id))
    ]
    buttons = [
        [upload_spreadsheet_button()],
        *([skip_errors_row] if valid_count else []),
        *([report_row] if len(errors) > MAX_PREVIEW_ROWS else []),
        [menu_button()],
    ]
    instructions = Text.of("list-mend", rows=invalid_count)
    return screen(header, Text.of("lines", lines=lines), instructions, buttons=buttons)


def import_preview_screen(upload: Upload, sheet: ParsedSheet, plan: ImportPlan) -> Screen:
    """Summarise what an import would change, with buttons to confirm or discard it."""
    unknown, skipped_count = sheet.unknown, len(sheet.faulty)
    counts = {"new": len(plan.new), "renewed": len(plan.updates), "same": plan.unchanged_count}
    header = Text.of(
        "list-checked-rest" if skipped_count else "list-checked", **counts, rows=skipped_count
    )
    new_lines = [Text.of("list-new-line", name=entry.name, inn=entry.inn) for entry in plan.new]
    update_lines = [_update_text(update) for update in plan.updates]
    parts = [
        *([Text.of("list-new", lines=_truncate_lines(new_lines))] if new_lines else []),
        *(
            [Text.of("list-renewed", lines=_truncate_lines(update_lines, MAX_PREVIEW_UPDATES))]
            if update_lines
            else []
        ),
        *(
            [Text.of("list-out", names=", ".join(plan.inactive_names[:MAX_PREVIEW_ROWS]))]
            if plan.inactive_names
            else []
        ),
        *(
            [Text.of("list-unknown", names=", ".join(unknown[:MAX_PREVIEW_ROWS]))]
            if unknown
            else []
        ),
        *([Text("list-what-follows")] if new_lines else []),
        *([Text("list-who-is-told")] if update_lines else []),
    ]
    is_truncated = len(new_lines) > MAX_PREVIEW_ROWS or len(update_lines) > MAX_PREVIEW_UPDATES
    is_truncated |= any(len(update.changes) > MAX_CHANGES_PER_UPDATE for update in plan.updates)
    report_rows = (
        [[Button(Text("list-take-check"), callbacks.DownloadImportReport(upload.id))]]
        if is_truncated
        else []
    )
    return screen(
        header, *parts, buttons=[*_decision_buttons(upload, plan), *report_rows, [menu_button()]]
    )


def _decision_buttons(upload: Upload, plan: ImportPlan) -> list[list[Button]]:
    new_count, update_count = len(plan.new), len(plan.updates)
    import_all_label = Text.of("list-keep-all", count=new_count + update_count)
    update_only_label = Text.of("list-renew", count=update_count)
    options = [
        (new_count, Text.of("list-keep-new", count=new_count), 0),
        (update_count, import_all_label if new_count else update_only_label, 1),
    ]
    confirm_rows = [
        [Button(label, callbacks.ConfirmImport(upload.id, update_existing, plan.fingerprint))]
        for count, label, update_existing in options
        if count
    ]
    return (
        [*confirm_rows, [Button(Text("list-drop"), callbacks.DiscardUpload(upload.id))]]
        if confirm_rows
        else []
    )


def _update_text(update: OrganisationUpdate) -> Text:
    changes = _truncate_lines(
        [_change_line(change) for change in update.changes], MAX_CHANGES_PER_UPDATE
    )
    name = update.organisation.details.short_name
    return Text.of("list-renewal", name=name, changes=changes)


def _change_line(change: FieldChange) -> Text:
    column = _changed_field_label(change)
    key = "list-difference" if change.before else "list-addition"
    before, after = (
        cell_value_text(change.column, value) for value in (change.before, change.after)
    )
    return Text.of(key, column=column, before=before, after=after)


def _changed_field_label(change: FieldChange) -> Text:
    heading = Text(f"list-heading-{change.column}")
    if not change.representative_name:
        return heading
    return Text.of("list-heading-of", column=heading, name=change.representative_name)


def _truncate_lines(lines: Sequence[Text], limit: int = MAX_PREVIEW_ROWS) -> tuple[Text, ...]:
    """Return the first `limit` lines, then a count of any that were left out."""
    more = [Text.of("list-more", count=len(lines) - limit)] if len(lines) > limit else []
    return (*lines[:limit], *more)


def import_report_screen(
    sheet: ParsedSheet, plan: ImportPlan, translate: Translator, now: datetime
) -> Screen:
    """Return a screen with an XLSX of every error, new organisation and changed value."""
    columns = ("row", "name", "column", "before", "after")
    header = tuple(translate(Text(f"list-finding-{key}")) for key in columns)
    error_rows = [
        (
            str(error.row),
            error.name,
            translate(cell_error_variables(error)["column"]),
            error.typed,
            translate(cell_error_variables(error)["why"]),
        )
        for error in sheet.flaws
    ]
    new_rows = [
        (str(entry.row), entry.name, translate(Text("list-is-new")), "", entry.inn)
        for entry in plan.new
    ]
    change_rows = [
        _change_row(update.entry, change, translate)
        for update in plan.updates
        for change in update.changes
    ]
    title = translate(Text("list-check"))
    table = Table(title, header, (*error_rows, *new_rows, *change_rows), now)
    file = LazyFile(f"{title}.xlsx", partial(render_xlsx, table))
    return Screen((Text("list-check-file"),), ((menu_button(),),), file=file)


def _change_row(entry: Entry, change: FieldChange, translate: Translator) -> tuple[str, ...]:
    column = translate(_changed_field_label(change))
    before, after = (
        translate(cell_value_text(change.column, value)) for value in (change.before, change.after)
    )
    return str(entry.row), entry.name, column, before, after


def import_receipt(
    added_ids: Sequence[int],
    updated_count: int,
    *,
    votes_effective_at: datetime | None,
    rejected_file: LazyFile | None = None,
) -> Screen:
    """Report how many organisations were added and updated, attaching any rejected rows.

    `votes_effective_at` is when the proposed voting rights begin if no organiser responds.
    """
    header = Text.of("list-loaded", new=len(added_ids), renewed=updated_count)
    votes_note = (
        [Text("list-votes-wait"), awaiting_approval_text(votes_effective_at)]
        if votes_effective_at
        else []
    )
    skipped_note = [Text("list-left-out")] if rejected_file else []
    receipt = screen(
        header,
        *votes_note,
        *skipped_note,
        buttons=[*after_import_buttons(added_ids), [menu_button()]],
    )
    return replace(receipt, file=rejected_file)


def after_import_buttons(added_ids: Sequence[int]) -> list[list[Button]]:
    """Return button rows: "invite all" if organisations were added, and the directory."""
    invite = [[invite_unrepresented_button()]] if added_ids else []
    return [*invite, [Button(Text("menu-participants"), callbacks.ShowDirectory(0))]]


def upload_outcome_screen(upload: Upload) -> Screen:
    """Say whether an upload was imported or discarded."""
    text = Text.of(f"list-is-{upload.state}", at=upload.sent_at, new=len(upload.organisations))
    return screen(
        text,
        buttons=[[Button(Text("menu-participants"), callbacks.ShowDirectory(0))], [menu_button()]],
    )


def card_updated_notice(update: OrganisationUpdate) -> Screen:
    """Return the notice to representatives of what an import changed on their card."""
    return screen(
        Text.of("list-card-renewed", change=_update_text(update)), buttons=[[menu_button()]]
    )


def console_import_notice(
    upload_id: int, added_count: int, updated_count: int, *, ask_about_votes: bool
) -> Screen:
    """Return the notice to organisers about a command-line import.

    With `ask_about_votes` it offers to propose voting rights for the new organisations.
    """
    header = Text.of("list-of-console", new=added_count, renewed=updated_count)
    if not ask_about_votes:
        return screen(header, buttons=[[menu_button()]])
    propose = Button(Text("list-propose-votes"), callbacks.ProposeVotesForImported(upload_id))
    leave = Button(Text("list-leave-observers"), callbacks.LeaveImportedAsObservers(upload_id))
    return screen(
        header, Text("list-of-console-votes"), buttons=[[propose], [leave], [menu_button()]]
    )


def votes_proposed_receipt(count: int, effective_at: datetime | None) -> Screen:
    approval_note = [awaiting_approval_text(effective_at)] if effective_at else []
    return screen(
        Text.of("list-votes-proposed", count=count), *approval_note, buttons=[[menu_button()]]
    )


def left_as_observers_receipt(count: int) -> Screen:
    return screen(Text.of("list-left-observers", count=count), buttons=[[menu_button()]])


def confirm_import_task(upload: Upload) -> Task:
    text = Text.of("desk-list", count=len(upload.sheet.entries))
    return Task(None, text, Button(Text("desk-open-list"), callbacks.ShowUpload(upload.id)))


def propose_votes_task(upload: Upload) -> Task:
    """Return the task of deciding on voting rights after a command-line import."""
    text = Text.of("desk-list-votes", count=len(upload.organisations))
    return Task(None, text, Button(Text("desk-open-votes"), callbacks.ShowUpload(upload.id)))


def upload_personal_data_text(upload: Upload) -> Text:
    return Text.of("kept-list", at=upload.sent_at, state=Text(f"kept-list-{upload.state}"))


TableBuilder = Callable[[Sequence[Organisation], PeopleByOrganisation, Translator, datetime], Table]


def exports_screen(names: Sequence[str]) -> Screen:
    download_rows = [
        [Button(Text(f"table-{name}"), callbacks.DownloadExport(name))] for name in names
    ]
    return screen(
        Text("tables"), buttons=[*download_rows, [upload_spreadsheet_button()], [menu_button()]]
    )


def exports_button() -> Button:
    return Button(Text("tables-take"), callbacks.ShowExports())


def export_file_screen(table: Table) -> Screen:
    """Return a screen with the table attached as `<title> <DD.MM.YYYY>.xlsx`."""
    file = LazyFile(f"{table.title} {table.created_at:%d.%m.%Y}.xlsx", partial(render_xlsx, table))
    text = Text.of("table-drawn", title=table.title, rows=len(table.rows))
    return Screen((text,), ((menu_button(),),), file=file)


def participants_table(
    organisations: Sequence[Organisation],
    people: PeopleByOrganisation,
    translate: Translator,
    now: datetime,
) -> Table:
    """Return a row per organisation with its first person, in the import's columns."""
    labels = choice_labels(translate)
    rows = tuple(
        _participant_row(organisation, people.get(organisation.id, ()), labels, translate)
        for organisation in organisations
    )
    title, choices_title = translate(Text("table-participants")), translate(Text("list-values"))
    row_callbacks = tuple(
        callbacks.ShowParticipant(organisation.id) for organisation in organisations
    )
    return Table(
        title,
        _column_headings(COLUMNS, translate),
        rows,
        now,
        dropdown_options(translate),
        choices_title,
        row_callbacks,
    )


def _participant_row(
    organisation: Organisation,
    people: Sequence[Representative],
    labels: Mapping[str, Mapping[str, str]],
    translate: Translator,
) -> tuple[Cell, ...]:
    votes = {"votes": VOTES if organisation.votes else OBSERVES}
    contact = _contact_cells(people[0], translate) if people else {}
    values = {**vars(organisation.details), **votes, **contact}
    return tuple(
        labels.get(key, {}).get(values.get(key, ""), values.get(key, "")) for key in COLUMNS
    )


def _contact_cells(person: Representative, translate: Translator) -> dict[str, str]:
    phone = translate(phone_text(person.phone)) if person.phone else ""
    return {"name": person.name, "position": person.position, "phone": phone, "email": person.email}


def representatives_table(
    organisations: Sequence[Organisation],
    people: PeopleByOrganisation,
    translate: Translator,
    now: datetime,
) -> Table:
    """Return a row per representative or contact, with their status and expiry date."""
    header = (
        *_column_headings(REPRESENTATIVE_COLUMNS, translate),
        translate(Text("table-standing")),
        translate(Text("table-valid-until")),
    )
    rows = tuple(
        _representative_row(organisation, person, translate)
        for organisation in organisations
        for person in people.get(organisation.id, ())
    )
    return Table(translate(Text("table-representatives")), header, rows, now)


def _representative_row(
    organisation: Organisation, person: Representative, translate: Translator
) -> tuple[Cell, ...]:
    details = organisation.details
    is_contact = person.authority.basis is Basis.CONTACT
    status = "contact" if is_contact else "main" if person.is_voting else "deputy"
    values = _contact_cells(person, translate)
    cells = (details.short_name, details.inn, *(values[key] for key in CONTACT_COLUMNS))
    return (*cells, translate(Text(f"table-standing-{status}")), person.authority.valid_until)


def organisation_tasks_table(
    open_tasks: Sequence[tuple[Organisation, Task]],
    people: PeopleByOrganisation,
    translate: Translator,
    now: datetime,
) -> Table:
    """Return a row per task, with its deadline and the organisation's first person."""
    task_headings = translate(Text("table-task")), translate(Text("table-until"))
    header = (
        *_column_headings(("short_name",), translate),
        *task_headings,
        *_column_headings(CONTACT_COLUMNS, translate),
    )
    rows = tuple(
        _task_row(organisation, task, people.get(organisation.id, ()), translate, now)
        for organisation, task in open_tasks
    )
    row_callbacks = tuple(
        callbacks.ShowParticipant(organisation.id) for organisation, _ in open_tasks
    )
    return Table(translate(Text("table-tasks")), header, rows, now, row_callbacks=row_callbacks)


def _task_row(
    organisation: Organisation,
    task: Task,
    people: Sequence[Representative],
    translate: Translator,
    now: datetime,
) -> tuple[Cell, ...]:
    values = _contact_cells(people[0], translate) if people else {}
    deadline = task.deadline and task.deadline.astimezone(now.tzinfo)
    description = translate(task.text)
    name = organisation.details.short_name
    return (
        name,
        f"{description[:1].upper()}{description[1:]}",
        deadline,
        *(values.get(key, "") for key in CONTACT_COLUMNS),
    )


def _column_headings(keys: Sequence[str], translate: Translator) -> tuple[str, ...]:
    return tuple(translate(Text(f"list-heading-{key}")) for key in keys)
