"""Screens and generated spreadsheets for importing and exporting participants."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.invitations.views import invite_unrepresented_button
from bot.people.second_approval.views import awaiting_approval_text
from bot.people.spreadsheets import rules
from bot.people.spreadsheets.rules import COLUMNS, ImportPlan, InvalidCell, ParsedSheet, Upload
from bot.reports.spreadsheet_writer import Cell, Table, render_xlsx
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import Button, LazyFile, Screen, Text, screen

_MAX_CELL_CHARS = 40

Translator = Callable[[Text], str]

# Limits of a preview message; the downloadable report has everything.
MAX_PREVIEW_ROWS = 12
MAX_PREVIEW_UPDATES = 6
MAX_CHANGES_PER_UPDATE = 4


def upload_spreadsheet_button() -> Button:
    return Button(Text("sheet-send"), callbacks.StartSpreadsheetUpload())


def template_button() -> Button:
    return Button(Text("sheet-get-template"), callbacks.DownloadImportTemplate())


def template_screen(translate: Translator, now: datetime) -> Screen:
    """Return a screen with the XLSX import template: an example row and drop-down lists."""
    example = tuple(_example_cell(key, translate) for key in COLUMNS)
    table = importable_table(Text("sheet-title"), [example], translate, now)
    return Screen((Text("sheet-template"),), ((menu_button(),),), file=_xlsx_file(table))


def _xlsx_file(table: Table) -> LazyFile:
    return LazyFile(f"{table.title}.xlsx", partial(render_xlsx, table))


def importable_table(
    title: Text, rows: Sequence[tuple[Cell, ...]], translate: Translator, now: datetime
) -> Table:
    """Return a table with the import's columns and their drop-down lists."""
    header = column_headings(COLUMNS, translate)
    labels = choice_labels(translate)
    options = {COLUMNS.index(key): tuple(labels[key].values()) for key in labels}
    options_title = translate(Text("sheet-values"))
    return Table(translate(title), header, tuple(rows), now, options, options_title)


def choice_labels(translate: Translator) -> dict[str, dict[str, str]]:
    """Return `{column key: {stored value: translated label}}` for the choice columns."""
    return {
        key: {
            value: translate(Text(f"{rules.CHOICE_LABEL_PREFIXES[key]}-{value}"))
            for value in values
        }
        for key, values in rules.COLUMN_CHOICES.items()
    }


def _example_cell(key: str, translate: Translator) -> str:
    if key == "inn":
        return rules.EXAMPLE_INN
    if key in rules.COLUMN_CHOICES:
        return translate(Text(f"{rules.CHOICE_LABEL_PREFIXES[key]}-{rules.COLUMN_CHOICES[key][0]}"))
    return translate(Text(f"sheet-example-{key}"))


def unreadable_file_screen(sheet: ParsedSheet) -> Screen:
    retry_rows = [upload_spreadsheet_button()], [template_button()]
    return screen(Text(f"sheet-unreadable-{sheet.fault}"), buttons=[*retry_rows, [menu_button()]])


def rejected_rows_file(sheet: ParsedSheet, translate: Translator, now: datetime) -> LazyFile:
    """Return an XLSX of the rejected rows and their errors, to fix and upload again."""
    rows = []
    for raw_row in sheet.faulty:
        errors = [_error_texts(error) for error in sheet.flaws if error.row == raw_row.row]
        summary = "; ".join(f"{translate(column)}: {translate(why)}" for column, why in errors)
        rows.append((*(raw_row.typed.get(key, "") for key in COLUMNS), summary))
    table = importable_table(Text("sheet-errors"), rows, translate, now)
    return _xlsx_file(replace(table, header=(*table.header, translate(Text("sheet-to-correct")))))


def _error_texts(error: InvalidCell) -> tuple[Text, Text]:
    """Return the column heading and the error message."""
    return Text(f"sheet-heading-{error.column}"), Text(error.why, error.details)


def cell_error_line(error: InvalidCell) -> Text:
    """Describe an invalid cell: its row, organisation, column, text and what is wrong."""
    key = "sheet-error" if error.typed else "sheet-error-missing"
    name = truncate_cell(error.name) if error.name else Text("sheet-nameless")
    column, why = _error_texts(error)
    typed = truncate_cell(error.typed)
    return Text.of(key, row=error.row, name=name, typed=typed, column=column, why=why)


def cell_value_text(column: str, value: str) -> Text:
    """Format a stored value as a choice label, a phone number or truncated text."""
    if column in rules.CHOICE_LABEL_PREFIXES and value:
        return Text(f"{rules.CHOICE_LABEL_PREFIXES[column]}-{value}")
    if column == "phone" and value:
        return phone_text(value)
    return Text.of("as-is", text=truncate_cell(value))


def truncate_cell(text: str) -> str:
    """Cut text longer than 40 characters and append an ellipsis."""
    return text if len(text) <= _MAX_CELL_CHARS else f"{text[:_MAX_CELL_CHARS].rstrip()}…"


def parsing_screen() -> Screen:
    """Say that the uploaded file is being parsed; the result is sent separately."""
    return screen(Text("sheet-reading"), buttons=[[menu_button()]])


def validation_errors_screen(upload: Upload, sheet: ParsedSheet) -> Screen:
    """List the first cell errors; offer to upload again or import only the valid rows."""
    errors, valid_count = sheet.flaws, len(sheet.entries)
    invalid_count = len({error.row for error in errors})
    lines = _truncate_lines([cell_error_line(error) for error in errors])
    header = Text.of("sheet-invalid", rows=invalid_count)
    buttons = [[upload_spreadsheet_button()]]
    if valid_count:
        label = Text.of("sheet-load-rest", count=valid_count)
        buttons.append([Button(label, callbacks.PreviewValidRows(upload.id))])
    if len(errors) > MAX_PREVIEW_ROWS:
        buttons.append(
            [Button(Text("sheet-get-errors"), callbacks.DownloadImportReport(upload.id))]
        )
    buttons.append([menu_button()])
    instructions = Text.of("sheet-fix", rows=invalid_count)
    return screen(header, Text.of("lines", lines=lines), instructions, buttons=buttons)


def import_preview_screen(upload: Upload, sheet: ParsedSheet, plan: ImportPlan) -> Screen:
    """Summarise what an import would change, with buttons to confirm or discard it."""
    skipped_count = len(sheet.faulty)
    counts = {"new": len(plan.new), "updated": len(plan.updates), "same": plan.unchanged_count}
    header = Text.of(
        "sheet-checked-rest" if skipped_count else "sheet-checked", **counts, rows=skipped_count
    )
    new_lines = [Text.of("sheet-new-line", name=entry.name, inn=entry.inn) for entry in plan.new]
    update_lines = [_update_text(update) for update in plan.updates]
    updates = _truncate_lines(update_lines, MAX_PREVIEW_UPDATES)
    inactive = ", ".join(plan.inactive_names[:MAX_PREVIEW_ROWS])
    unknown = ", ".join(sheet.unknown[:MAX_PREVIEW_ROWS])
    parts = [
        *([Text.of("sheet-new", lines=_truncate_lines(new_lines))] if new_lines else []),
        *([Text.of("sheet-updates", lines=updates)] if updates else []),
        *([Text.of("sheet-out", names=inactive)] if inactive else []),
        *([Text.of("sheet-unknown", names=unknown)] if unknown else []),
        *([Text("sheet-what-follows")] if new_lines else []),
        *([Text("sheet-recipients")] if update_lines else []),
    ]
    is_truncated = len(new_lines) > MAX_PREVIEW_ROWS or len(update_lines) > MAX_PREVIEW_UPDATES
    is_truncated |= any(len(update.changes) > MAX_CHANGES_PER_UPDATE for update in plan.updates)
    rows = _decision_buttons(upload, plan)
    if is_truncated:
        rows.append([Button(Text("sheet-get-check"), callbacks.DownloadImportReport(upload.id))])
    return screen(header, *parts, buttons=[*rows, [menu_button()]])


def _decision_buttons(upload: Upload, plan: ImportPlan) -> list[list[Button]]:
    rows = []
    if plan.new:
        label = Text.of("sheet-add-new", count=len(plan.new))
        rows.append([Button(label, callbacks.ConfirmImport(upload.id, 0, plan.fingerprint))])
    if plan.updates:
        count = len(plan.new) + len(plan.updates)
        label = Text.of("sheet-add-all" if plan.new else "sheet-update", count=count)
        rows.append([Button(label, callbacks.ConfirmImport(upload.id, 1, plan.fingerprint))])
    if rows:
        rows.append([Button(Text("sheet-drop"), callbacks.DiscardUpload(upload.id))])
    return rows


def _update_text(update: rules.OrganisationUpdate) -> Text:
    changes = _truncate_lines(
        [_change_line(change) for change in update.changes], MAX_CHANGES_PER_UPDATE
    )
    name = update.organisation.details.short_name
    return Text.of("sheet-change", name=name, changes=changes)


def _change_line(change: rules.FieldChange) -> Text:
    column = _changed_field_label(change)
    key = "sheet-difference" if change.before else "sheet-addition"
    before = cell_value_text(change.column, change.before)
    after = cell_value_text(change.column, change.after)
    return Text.of(key, column=column, before=before, after=after)


def _changed_field_label(change: rules.FieldChange) -> Text:
    heading = Text(f"sheet-heading-{change.column}")
    if not change.representative_name:
        return heading
    return Text.of("sheet-heading-of", column=heading, name=change.representative_name)


def _truncate_lines(lines: Sequence[Text], limit: int = MAX_PREVIEW_ROWS) -> tuple[Text, ...]:
    """Return the first `limit` lines, then a count of any that were left out."""
    more = [Text.of("sheet-more", count=len(lines) - limit)] if len(lines) > limit else []
    return (*lines[:limit], *more)


def import_report_screen(
    sheet: ParsedSheet, plan: ImportPlan, translate: Translator, now: datetime
) -> Screen:
    """Return a screen with an XLSX of every error, new organisation and changed value."""
    columns = ("row", "name", "column", "before", "after")
    header = tuple(translate(Text(f"sheet-finding-{key}")) for key in columns)
    rows = []
    for error in sheet.flaws:
        column, why = _error_texts(error)
        rows.append((str(error.row), error.name, translate(column), error.typed, translate(why)))
    new_label = translate(Text("sheet-is-new"))
    rows += [(str(entry.row), entry.name, new_label, "", entry.inn) for entry in plan.new]
    for update in plan.updates:
        for change in update.changes:
            label = translate(_changed_field_label(change))
            before = translate(cell_value_text(change.column, change.before))
            after = translate(cell_value_text(change.column, change.after))
            rows.append((str(update.entry.row), update.entry.name, label, before, after))
    file = _xlsx_file(Table(translate(Text("sheet-check")), header, tuple(rows), now))
    return Screen((Text("sheet-check-file"),), ((menu_button(),),), file=file)


def import_receipt(
    added_count: int, updated_count: int, votes_effective_at: datetime | None
) -> Screen:
    """Report how many organisations were added and updated.

    `votes_effective_at` is when the proposed voting rights begin if no organiser responds.
    """
    receipt = screen(Text.of("sheet-loaded", new=added_count, updated=updated_count))
    if votes_effective_at:
        approval_note = awaiting_approval_text(votes_effective_at)
        receipt = receipt.append(Text("sheet-votes-wait"), approval_note)
    invite = [invite_unrepresented_button()] if added_count else []
    return receipt.append_buttons(invite, [_directory_button()], [menu_button()])


def _directory_button() -> Button:
    return Button(Text("menu-participants"), callbacks.ShowDirectory(0))


def upload_outcome_screen(upload: Upload) -> Screen:
    """Say whether an upload was imported or discarded."""
    text = Text.of(f"sheet-is-{upload.state}", at=upload.sent_at, new=len(upload.organisations))
    return screen(text, buttons=[[_directory_button()], [menu_button()]])


def card_updated_notice(update: rules.OrganisationUpdate) -> Screen:
    """Return the notice to representatives of what an import changed on their card."""
    return screen(
        Text.of("sheet-card-updated", change=_update_text(update)), buttons=[[menu_button()]]
    )


def console_import_notice(
    upload_id: int, added_count: int, updated_count: int, *, ask_about_votes: bool
) -> Screen:
    """Return the notice to organisers about a command-line import.

    With `ask_about_votes` it offers to propose voting rights for the new organisations.
    """
    header = Text.of("sheet-of-console", new=added_count, updated=updated_count)
    notice = screen(header, buttons=[[menu_button()]])
    return with_vote_question(notice, upload_id) if ask_about_votes else notice


def with_vote_question(base: Screen, upload_id: int) -> Screen:
    """Ask whether organisations imported from the command line should get voting rights."""
    propose = Button(Text("sheet-propose-votes"), callbacks.ProposeVotesForImported(upload_id))
    leave = Button(Text("sheet-leave-observers"), callbacks.LeaveImportedAsObservers(upload_id))
    return base.append(Text("sheet-of-console-votes")).prepend_buttons([propose], [leave])


def votes_proposed_receipt(count: int, effective_at: datetime | None) -> Screen:
    approval_note = [awaiting_approval_text(effective_at)] if effective_at else []
    return screen(
        Text.of("sheet-votes-proposed", count=count), *approval_note, buttons=[[menu_button()]]
    )


def left_as_observers_receipt(count: int) -> Screen:
    return screen(Text.of("sheet-left-observers", count=count), buttons=[[menu_button()]])


def confirm_import_task(upload: Upload) -> Task:
    text = Text.of("task-sheet", count=len(upload.sheet.entries))
    return Task(None, text, Button(Text("task-open-sheet"), callbacks.ShowUpload(upload.id)))


def propose_votes_task(upload: Upload) -> Task:
    """Return the task of deciding on voting rights after a command-line import."""
    text = Text.of("task-sheet-votes", count=len(upload.organisations))
    return Task(None, text, Button(Text("task-open-votes"), callbacks.ShowUpload(upload.id)))


def upload_personal_data_text(upload: Upload) -> Text:
    return Text.of("data-sheet", at=upload.sent_at, state=Text(f"data-sheet-{upload.state}"))


def exports_screen(names: Sequence[str]) -> Screen:
    rows = [[Button(Text(f"table-{name}"), callbacks.DownloadExport(name))] for name in names]
    return screen(Text("tables"), buttons=[*rows, [upload_spreadsheet_button()], [menu_button()]])


def exports_button() -> Button:
    return Button(Text("tables-get"), callbacks.ShowExports())


def export_file_screen(table: Table) -> Screen:
    """Return a screen with the table attached as `<title> <DD.MM.YYYY>.xlsx`."""
    file = LazyFile(f"{table.title} {table.created_at:%d.%m.%Y}.xlsx", partial(render_xlsx, table))
    text = Text.of("table-ready", title=table.title, rows=len(table.rows))
    return Screen((text,), ((menu_button(),),), file=file)


def column_headings(keys: Sequence[str], translate: Translator) -> tuple[str, ...]:
    return tuple(translate(Text(f"sheet-heading-{key}")) for key in keys)
