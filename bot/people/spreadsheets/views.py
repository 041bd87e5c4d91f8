"""Screens and generated spreadsheets for importing and exporting participants."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.home.inquiries.views import truncate_quote
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.callbacks import LayoutPart
from bot.people.invitations.views import invite_unrepresented_button
from bot.people.spreadsheets import rules
from bot.people.spreadsheets.rules import COLUMNS, CellNote, ImportPlan, ParsedSheet, Upload
from bot.reports.spreadsheet_writer import Cell, render_xlsx
from bot.reports.spreadsheet_writer import Table as Sheet
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Block,
    Button,
    Heading,
    LazyFile,
    Row,
    Screen,
    Table,
    Text,
    screen,
)

_MAX_CELL_CHARS = 40
_NEW_ENTRY_COLUMNS = ("short_name", "inn", "name", "email")

Translator = Callable[[Text], str]


def upload_spreadsheet_button() -> Button:
    return Button(Text("sheet-send"), callbacks.StartSpreadsheetUpload())


def add_participant_button() -> Button:
    return Button(Text("participant-add"), callbacks.AddParticipant())


def participant_added_receipt(name: str, votes: Sequence[Text]) -> Screen:
    buttons = [invite_unrepresented_button().as_primary(), add_participant_button()]
    return screen(Text.of("participant-added", name=name), *votes, buttons=buttons)


def template_button() -> Button:
    return Button(Text("sheet-get-template"), callbacks.DownloadImportTemplate())


def template_screen(translate: Translator, now: datetime) -> Screen:
    """Return a screen with the XLSX import template: an example row and drop-down lists."""
    example = tuple(_example_cell(key, translate) for key in COLUMNS)
    table = importable_table(Text("sheet-title"), [example], translate, now)
    return Screen((Text("sheet-template"), _xlsx_file(table)), (menu_button(),))


def _xlsx_file(table: Sheet) -> LazyFile:
    return LazyFile(f"{table.title}.xlsx", partial(render_xlsx, table))


def importable_table(
    title: Text, rows: Sequence[tuple[Cell, ...]], translate: Translator, now: datetime
) -> Sheet:
    """Return a table with the import's columns and their drop-down lists."""
    header = column_headings(COLUMNS, translate)
    labels = rules.choice_labels(lambda key: translate(Text(key)))
    options = {COLUMNS.index(key): tuple(labels[key].values()) for key in labels}
    options_title = translate(Text("sheet-values"))
    return Sheet(translate(title), header, tuple(rows), now, options, options_title)


def _example_cell(key: str, translate: Translator) -> str:
    if key == "inn":
        return rules.EXAMPLE_INN
    if key in rules.COLUMN_CHOICES:
        return translate(cell_value_text(key, rules.COLUMN_CHOICES[key][0]))
    return translate(Text(f"sheet-example-{key}"))


def unreadable_file_screen(upload_id: int, sheet: ParsedSheet) -> Screen:
    return screen(
        Heading(Text("sheet-check")),
        Text(f"sheet-unreadable-{sheet.fault}"),
        *describe_sheet(sheet),
        buttons=[
            upload_spreadsheet_button().as_primary(),
            _layout_button(upload_id, LayoutPart.COLUMNS) if sheet.sheet_names else None,
            _layout_button(upload_id, LayoutPart.ROWS) if sheet.layout.excluded_rows else None,
            template_button(),
            menu_button(),
        ],
        source=callbacks.ShowUpload(upload_id),
    )


def rejected_rows_file(sheet: ParsedSheet, translate: Translator, now: datetime) -> LazyFile:
    """Return an XLSX of the rows with errors, to fix and upload again."""
    errors = defaultdict(list)
    for error in sheet.flaws:
        errors[error.row].append(": ".join(map(translate, _note_texts(error))))
    rows = [
        (*(raw_row.typed.get(key, "") for key in COLUMNS), "; ".join(errors[raw_row.row]))
        for raw_row in sheet.faulty
    ]
    table = importable_table(Text("sheet-errors"), rows, translate, now)
    return _xlsx_file(replace(table, header=(*table.header, translate(Text("sheet-to-correct")))))


def _note_texts(note: CellNote) -> tuple[Text, Text]:
    """Return the column heading and the explanation."""
    return Text(f"sheet-heading-{note.column}"), Text(note.why, note.details)


def _note_row(note: CellNote) -> Row:
    key = "sheet-error" if note.typed else "sheet-error-missing"
    name = truncate_cell(note.name) if note.name else Text("sheet-nameless")
    column, why = _note_texts(note)
    finding = Text.of(key, typed=truncate_cell(note.typed), column=column, why=why)
    return Row(Text.of("sheet-row", number=note.row, name=name), [finding])


def cell_value_text(column: str, value: str) -> Text:
    """Format a stored value as a choice label, a phone number or plain text."""
    if column in rules.CHOICE_LABEL_PREFIXES and value:
        return Text(f"{rules.CHOICE_LABEL_PREFIXES[column]}-{value}")
    if column == "phone" and value:
        return phone_text(value)
    return Text.of("as-is", text=value)


def truncate_cell(text: str) -> str:
    """Cut text longer than 40 characters and append an ellipsis."""
    return truncate_quote(text, _MAX_CELL_CHARS)


def parsing_screen(upload_id: int) -> Screen:
    """Say that the uploaded file is being parsed; the result is sent separately."""
    result = Button(Text("sheet-show-result"), callbacks.ShowUploadResult(upload_id))
    return screen(
        Heading(Text("sheet-reading")),
        Text("sheet-reading-details"),
        buttons=[result, menu_button()],
        source=callbacks.ShowUpload(upload_id),
    )


def import_preview_screen(
    upload: Upload, sheet: ParsedSheet, plan: ImportPlan, *, needs_approval: bool
) -> Screen:
    """Show how the file was read and what importing it would change."""
    counts = {"new": len(plan.new), "updated": len(plan.updates), "same": plan.unchanged_count}
    observers = sum(entry.is_observer for entry in plan.new)
    votes = {"voters": len(plan.new) - observers, "observers": observers}
    has_existing = plan.updates or plan.unchanged_count
    has_votes = any(column.key == "votes" for column in sheet.columns)
    new_columns = [f"sheet-heading-{key}" for key in _NEW_ENTRY_COLUMNS]
    update_columns = ("sheet-finding-name", "sheet-finding-after")
    rejected_rows = {error.row for error in sheet.flaws if error.rejects_row}
    return screen(
        Heading(Text.of("sheet-checked", rows=len(rejected_rows))),
        Text.of("sheet-counts", **counts),
        *describe_sheet(sheet),
        Table(plan.updates, _update_row, update_columns, caption=Text("sheet-updates")),
        Table(plan.inactive_names, Row, caption=Text("sheet-out")),
        Table(plan.ambiguous_names, Row, caption=Text("sheet-ambiguous")),
        Table(skipped_contact_lines(plan), Row, caption=Text("sheet-former-people")),
        Table(plan.new, _entry_row, new_columns, main_columns=2, caption=Text("sheet-new")),
        Text.of("sheet-what-follows", **votes, wait=int(needs_approval)) if plan.new else None,
        Text("sheet-votes-kept") if has_existing and has_votes else None,
        Text("sheet-recipients") if plan.updates else None,
        buttons=[
            *_decision_buttons(upload, plan),
            _layout_button(upload.id, LayoutPart.COLUMNS) if sheet.sheet_names else None,
            _layout_button(upload.id, LayoutPart.ROWS) if sheet.sheet_names else None,
            Button(Text("sheet-get-check"), callbacks.DownloadImportReport(upload.id)),
            Button(Text("sheet-drop"), callbacks.DiscardUpload(upload.id)).as_destructive(),
            menu_button(),
        ],
        source=callbacks.ShowUpload(upload.id),
    )


def describe_sheet(sheet: ParsedSheet) -> list[Block | None]:
    """Return what was understood, left out and altered."""
    if not sheet.layout.sheet:
        return []
    name = sheet.sheet_names[sheet.layout.sheet - 1]
    header = "sheet-header-rows" if sheet.has_two_header_rows else "sheet-header-row"
    understood = [column for column in sheet.columns if column.key]
    headings = ("sheet-finding-column", "sheet-read-as", "sheet-sample")
    fatal = [error for error in sheet.flaws if error.rejects_row]
    rejected_rows = {error.row for error in fatal}
    dropped = [error for error in sheet.flaws if error.row not in rejected_rows]
    notes = partial(Table, to_row=_note_row, columns=("sheet-finding-row", "sheet-finding-after"))
    without_inn = [entry.name for entry in sheet.entries if not entry.inn]
    by_name: Block = Table(without_inn, Row, caption=Text("sheet-by-name"))
    if without_inn and len(without_inn) == len(sheet.entries):
        by_name = Text("sheet-all-by-name")
    return [
        Text.of("sheet-name", name=truncate_cell(name)) if name else None,
        Text.of(header, row=sheet.layout.header_row or 0),
        Table(understood, _column_row, headings, caption=Text("sheet-understood")),
        notes(fatal, caption=Text("sheet-rejected")),
        notes(dropped, caption=Text("sheet-dropped")),
        Table(_left_out_lines(sheet), Row, caption=Text("sheet-ignored")),
        notes(sheet.altered, caption=Text("sheet-altered")),
        by_name,
    ]


def _left_out_lines(sheet: ParsedSheet) -> list[Text]:
    """Return the lines for the other sheets, the unused columns and the skipped rows."""
    sheets = [
        Text.of("sheet-ignored-sheet", number=number, name=truncate_cell(name))
        for number, name in enumerate(sheet.sheet_names, start=1)
        if number != sheet.layout.sheet
    ]
    columns = [
        Text.of("sheet-ignored-column", number=column.number, title=_column_title(column))
        for column in sheet.columns
        if not column.key
    ]
    rows = [
        Text.of("sheet-ignored-row", row=row, text=truncate_cell(text))
        for row, text in sheet.skipped
    ]
    return [*sheets, *columns, *rows]


def skipped_contact_lines(plan: ImportPlan) -> list[str]:
    """Return "organisation: person" for each contact that may be a former person."""
    return [
        f"{name}: {contact.get('name') or ', '.join(contact.values())}"
        for name, contact in plan.skipped_contacts
    ]


def _entry_row(entry: rules.Entry) -> Row:
    return Row(entry.name, [entry.answers.get(key) for key in _NEW_ENTRY_COLUMNS[1:]])


def _column_title(column: rules.Column) -> str:
    return truncate_cell(column.heading or column.sample)


def _column_row(column: rules.Column) -> Row:
    heading = truncate_cell(column.heading) or Text("sheet-nameless")
    title = Text.of("sheet-choice", number=column.number, title=heading)
    return Row(title, [_meaning_label(column.key), truncate_cell(column.sample)])


def _meaning_label(key: str | None) -> Text:
    return Text(f"sheet-heading-{key}" if key else "sheet-skip-column")


def _layout_button(upload_id: int, part: LayoutPart) -> Button:
    label = Text(f"sheet-change-{part.name.lower()}")
    return Button(label, callbacks.ShowUploadLayout(upload_id, part))


def layout_screen(upload_id: int, sheet: ParsedSheet, part: LayoutPart) -> Screen:
    """List the file's columns, first rows or sheets to choose from."""
    is_columns = part in {LayoutPart.COLUMNS, LayoutPart.NAME_COLUMN}
    has_sheets = len(sheet.sheet_names) > 1
    return screen(
        Heading(Text(f"sheet-choose-{part.name.lower()}")),
        Text("sheet-choose-rows-details") if part is LayoutPart.ROWS else None,
        Table(_layout_choices(upload_id, sheet, part), lambda row: row),
        buttons=[
            _layout_button(upload_id, LayoutPart.HEADER_ROW) if is_columns else None,
            _layout_button(upload_id, LayoutPart.SHEET) if is_columns and has_sheets else None,
            menu_button() if part is LayoutPart.NAME_COLUMN else _preview_button(upload_id),
        ],
        source=callbacks.ShowUploadLayout(upload_id, part),
    )


def _layout_choices(upload_id: int, sheet: ParsedSheet, part: LayoutPart) -> list[Row]:
    def choice(number: int, title: str, callback: Callable[[int, int], Callback]) -> Row:
        label = Text.of("sheet-choice", number=number, title=truncate_cell(title))
        return Row(label, link=callback(upload_id, number))

    if part is LayoutPart.SHEET:
        sheets = enumerate(sheet.sheet_names, start=1)
        return [choice(number, name, callbacks.SetUploadSheet) for number, name in sheets]
    if part is LayoutPart.ROWS:
        restore, exclude = (partial(callbacks.SetUploadRow, is_excluded=flag) for flag in (0, 1))
        excluded = [(row, text) for row, text in sheet.skipped if row in sheet.layout.excluded_rows]
        merged = [note for note in sheet.altered if note.why == "list-altered-merged"]
        entries = sorted(sheet.entries, key=lambda entry: bool(entry.inn))  # section titles first
        return [
            *(choice(row, f"× {text}", restore) for row, text in excluded),
            *(choice(entry.row, entry.name, exclude) for entry in entries),
            *(choice(note.row, note.name, exclude) for note in merged),
        ]
    if part is LayoutPart.HEADER_ROW:
        rows = [choice(row, text, callbacks.SetUploadHeaderRow) for row, text in sheet.top_rows]
        return [
            Row(Text("sheet-no-header"), link=callbacks.SetUploadHeaderRow(upload_id, 0)),
            *rows,
        ]
    set_name = partial(callbacks.SetUploadColumn, key="short_name")
    action = set_name if part is LayoutPart.NAME_COLUMN else callbacks.ShowUploadColumn
    return [choice(column.number, _column_title(column), action) for column in sheet.columns]


def column_screen(upload_id: int, column: rules.Column) -> Screen:
    """Offer every meaning that a column can have."""
    choices = [
        Button(_meaning_label(key), callbacks.SetUploadColumn(upload_id, column.number, key))
        for key in (*COLUMNS, "")
    ]
    return screen(
        Heading(Text("sheet-choose-meaning")),
        Table([column], _column_row),
        buttons=[*map(Button.as_option, choices), _preview_button(upload_id)],
        source=callbacks.ShowUploadColumn(upload_id, column.number),
    )


def _preview_button(upload_id: int) -> Button:
    return Button(Text("sheet-to-preview"), callbacks.ShowUpload(upload_id)).as_back()


def _decision_buttons(upload: Upload, plan: ImportPlan) -> Iterator[Button]:
    add, update = (callbacks.ConfirmImport(upload.id, flag, plan.fingerprint) for flag in (0, 1))
    count = len(plan.new) + len(plan.updates)
    if plan.new:
        yield Button(Text.of("sheet-add-new", count=len(plan.new)), add).as_primary()
    if plan.new and plan.updates:
        yield Button(Text.of("sheet-add-all", count=count), update)
    elif plan.updates:
        yield Button(Text.of("sheet-update", count=count), update).as_primary()


def _update_row(update: rules.OrganisationUpdate) -> Row:
    changes = Text.of("lines", lines=tuple(map(_change_line, update.changes)))
    return Row(update.organisation.name, [changes])


def _change_line(change: rules.FieldChange) -> Text:
    column = _changed_field_label(change)
    key = "sheet-difference" if change.before else "sheet-addition"
    before = cell_value_text(change.column, truncate_cell(change.before))
    after = cell_value_text(change.column, truncate_cell(change.after)) if change.after else "—"
    return Text.of(key, column=column, before=before, after=after)


def _changed_field_label(change: rules.FieldChange) -> Text:
    heading = Text(f"sheet-heading-{change.column}")
    if not change.representative_name:
        return heading
    return Text.of("sheet-heading-of", column=heading, name=change.representative_name)


def import_report_screen(
    sheet: ParsedSheet, plan: ImportPlan, translate: Translator, now: datetime
) -> Screen:
    """Return a screen with an XLSX of the preview's findings in full."""
    columns = ("row", "name", "column", "before", "after")
    header = tuple(translate(Text(f"sheet-finding-{key}")) for key in columns)
    rows = []
    for note in (*sheet.flaws, *sheet.altered):
        column, why = _note_texts(note)
        rows.append((str(note.row), note.name, translate(column), note.typed, translate(why)))
    left_out = [translate(line) for line in _left_out_lines(sheet)]
    left_out += [*plan.inactive_names, *plan.ambiguous_names, *skipped_contact_lines(plan)]
    rows += [("", "", "", item, translate(Text("sheet-is-ignored"))) for item in left_out]
    contact_label = translate(Text("sheet-heading-name"))
    new_label = translate(Text("sheet-is-new"))
    for entry in plan.new:
        rows.append((str(entry.row), entry.name, new_label, "", entry.inn or ""))
        for contact in entry.contacts:
            details = ", ".join(translate(cell_value_text(*item)) for item in contact.items())
            rows.append((str(entry.row), entry.name, contact_label, "", details))
    for update in plan.updates:
        for change in update.changes:
            label = translate(_changed_field_label(change))
            before = translate(cell_value_text(change.column, change.before))
            after = translate(cell_value_text(change.column, change.after))
            rows.append((str(update.entry.row), update.entry.name, label, before, after))
    file = _xlsx_file(Sheet(translate(Text("sheet-check")), header, tuple(rows), now))
    return Screen((Text("sheet-check-file"), file), (menu_button(),))


def import_receipt(added_count: int, updated_count: int, votes: Sequence[Text]) -> Screen:
    """Report how many organisations were added and updated, and who of the new ones `votes`."""
    counts = Text.of("sheet-loaded", new=added_count, updated=updated_count)
    next_step = invite_unrepresented_button() if added_count else _directory_button()
    return screen(
        counts, *(votes if added_count else ()), buttons=[next_step.as_primary(), menu_button()]
    )


def _directory_button() -> Button:
    return Button(Text("menu-participants"), callbacks.ShowDirectory())


def upload_outcome_screen(upload: Upload) -> Screen:
    """Say whether an upload was imported or discarded."""
    text = Text.of(f"sheet-is-{upload.state}", at=upload.sent_at, new=len(upload.organisations))
    return screen(text, buttons=[_directory_button(), menu_button()])


def card_updated_notice(update: rules.OrganisationUpdate) -> Screen:
    """Return the notice to representatives of what an import changed on their card."""
    return screen(
        Heading(Text("sheet-card-updated")),
        Table([update], _update_row),
        Text("sheet-card-updated-details"),
        buttons=[menu_button()],
    )


def console_import_notice(
    upload_id: int, added_count: int, updated_count: int, *, ask_about_votes: bool
) -> Screen:
    """Return the notice to organisers about a command-line import.

    With `ask_about_votes` it offers to propose voting rights for the new organisations.
    """
    counts = Text.of("sheet-of-console-details", new=added_count, updated=updated_count)
    notice = screen(Heading(Text("sheet-of-console")), counts, buttons=[menu_button()])
    return with_vote_question(notice, upload_id) if ask_about_votes else notice


def with_vote_question(base: Screen, upload_id: int) -> Screen:
    """Ask whether organisations imported from the command line should get voting rights."""
    propose = Button(Text("sheet-propose-votes"), callbacks.ProposeVotesForImported(upload_id))
    leave = Button(Text("sheet-leave-observers"), callbacks.LeaveImportedAsObservers(upload_id))
    return base.append(Text("sheet-of-console-votes")).prepend_buttons(propose.as_primary(), leave)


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
    return screen(
        Heading(Text("tables")),
        Text("tables-details"),
        Table(names, lambda name: Row(Text(f"table-{name}"), link=callbacks.DownloadExport(name))),
        buttons=[upload_spreadsheet_button(), menu_button()],
        source=callbacks.ShowExports(),
    )


def export_file_screen(table: Sheet) -> Screen:
    """Return a screen with the table attached as `<title> <DD.MM.YYYY>.xlsx`."""
    file = LazyFile(f"{table.title} {table.created_at:%d.%m.%Y}.xlsx", partial(render_xlsx, table))
    text = Text.of("table-ready", title=table.title, rows=len(table.rows))
    return Screen((text, file), (menu_button(),))


def column_headings(keys: Sequence[str], translate: Translator) -> tuple[str, ...]:
    return tuple(translate(Text(f"sheet-heading-{key}")) for key in keys)
