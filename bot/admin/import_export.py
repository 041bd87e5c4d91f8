"""Console commands that import participants from a spreadsheet and export tables."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import TypeVar

from bot.admin.checks import NoDatabaseError, read_database
from bot.admin.control_socket import Json
from bot.admin.organisers import CONSOLE_ACTOR
from bot.admin.progress_bar import ProgressCallback
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.file_store import MAX_FILE_BYTES
from bot.core.workers.spreadsheet_process import parse_in_subprocess
from bot.documents.dossier.archive import Archive, collect_dossier
from bot.people.organisations.rules import ContactOrigin
from bot.people.spreadsheets import services, views
from bot.people.spreadsheets.rules import (
    COLUMNS,
    ImportPlan,
    Layout,
    ParsedSheet,
    build_import_plan,
)
from bot.registry import ALL_FEATURES, build_app_context
from bot.reports.render_process import RenderError
from bot.reports.spreadsheet_writer import render_csv, render_xlsx
from bot.ui.i18n import Language, html_to_plain_text
from bot.ui.request import Context
from bot.ui.screen import Text, screen
from storage.database import DatabaseUnavailableError

T = TypeVar("T")

_UNTOUCHED = "unchanged: {same}, former participants: {out}, ambiguous names: {ambiguous}."
DRY_RUN_TEMPLATE = "New: {new}, different: {renewed}, " + _UNTOUCHED + " Nothing was changed."
IMPORTED_TEMPLATE = "New: {new}, updated: {renewed}, skipped (see --update): {left}, " + _UNTOUCHED
SKIPPED_CONTACTS_HEADING = (
    "Contacts not imported, because they may have left or erased their data. "
    "An organiser can invite a new colleague from the organisation's profile."
)
_LAYOUT_HINT = "To read the file differently, use --sheet, --header-row or --column 2 short_name."


class ConsoleContext(Context):
    """A context whose journal entries are attributed to the console."""

    @property
    def actor_ref(self) -> str:
        return CONSOLE_ACTOR


def parse_layout(
    sheet: int | None, header_row: int | None, columns: Sequence[tuple[int, str]]
) -> Layout:
    """Build a layout from command-line options; raise FatalError for an unknown column meaning."""
    meanings = (*COLUMNS, "skip")
    if any(key not in meanings for _, key in columns):
        raise FatalError(f"The meaning of a --column must be one of: {', '.join(meanings)}")
    return Layout(
        sheet, header_row, [(number, None if key == "skip" else key) for number, key in columns]
    )


def read_participants_file(
    settings: Settings, file: Path, layout: Layout, on_progress: ProgressCallback | None = None
) -> ParsedSheet:
    """Parse a spreadsheet of participants, calling `on_progress(rows done, total)`.

    Raises FatalError if the file exceeds 20 MB.
    """
    if file.stat().st_size > MAX_FILE_BYTES:
        raise FatalError(f"{file} is larger than 20 MB: copy the rows into a new workbook")
    region: str | None = "RU"
    with suppress(NoDatabaseError):
        region = read_database(settings, lambda store: store.cluster_settings.get().phone_region)
    return asyncio.run(
        parse_in_subprocess(file.read_bytes(), layout, on_progress, phone_region=region)
    )


def review_sheet(settings: Settings, spreadsheet: ParsedSheet, *, skip_invalid: bool) -> str:
    """Return a full account of what was understood, left out and altered.

    Raises:
        FatalError: With that account, if no row was read, or invalid cells may not be skipped.
    """
    app_context = build_app_context(settings)
    fault = Text(f"sheet-unreadable-{spreadsheet.fault}") if spreadsheet.fault else None
    description = screen(fault, *views.describe_sheet(spreadsheet))
    account = html_to_plain_text(app_context.renderer.render(description, Language.EN).html)
    if spreadsheet.sheet_names:
        account += f"\n\n{_LAYOUT_HINT}"
    if spreadsheet.fault:
        raise FatalError(account)
    if spreadsheet.flaws and not skip_invalid:
        raise FatalError(
            f"Nothing was imported: correct the errors or add --skip-invalid.\n\n{account}"
        )
    return account


def _read(settings: Settings, query: Callable[[Context], T]) -> T:
    app_context = build_app_context(settings)
    return read_database(
        settings, lambda store: query(Context(datetime.now(UTC), store, app_context))
    )


def preview_import(settings: Settings, spreadsheet: ParsedSheet) -> Json:
    """Count what an import would do, without changing anything.

    The keys are new, renewed (differing), same, out (former participants), ambiguous and left
    (always 0); skipped_contacts is a list of the contacts that would not be added.
    """
    try:
        plan = _read(settings, lambda context: services.plan_import(context, spreadsheet))
    except NoDatabaseError:
        plan = build_import_plan(spreadsheet.entries, [])
    return _plan_counts(plan)


def import_participants(context: Context, command: Json) -> Json:
    """Import a parsed spreadsheet and notify the organisers, who decide on voting rights.

    `command` has "listing" (the spreadsheet as JSON) and "renews" (whether to update existing
    organisations). Returns the counts of `preview_import`, with differing rows split into "renewed"
    (updated) and "left".
    """
    spreadsheet = ParsedSheet.from_json(command["listing"])
    update_existing = bool(command["renews"])
    console = ConsoleContext(context.now, context.store, context.app)
    plan = services.plan_import(console, spreadsheet)
    added = services.apply_import(
        console, plan, update_existing=update_existing, origin=ContactOrigin.CONSOLE
    )
    updated = len(plan.updates) if update_existing else 0
    voting = services.list_voting_ids(added)
    upload_id = context.store.uploads.add_console_import(voting, context.now)
    if added or updated:
        notice = views.console_import_notice(
            upload_id, len(added), updated, ask_about_votes=bool(voting)
        )
        context.notify_organisers(notice, kind="list of console", key=str(upload_id))
    return _plan_counts(plan) | {"renewed": updated, "left": len(plan.updates) - updated}


def _plan_counts(plan: ImportPlan) -> Json:
    return {
        "new": len(plan.new),
        "renewed": len(plan.updates),
        "same": plan.unchanged_count,
        "left": 0,
        "out": len(plan.inactive_names),
        "ambiguous": len(plan.ambiguous_names),
        "skipped_contacts": views.skipped_contact_lines(plan),
    }


def export_table(settings: Settings, name: str, file: Path) -> int:
    """Write the export `name` to a file and return its number of rows.

    The format is CSV for a .csv file, otherwise XLSX. Raises FatalError if the database cannot be
    read or the file exists or cannot be written.
    """
    build, language = ALL_FEATURES.exports[name], Language(settings.default_language)
    table = _read(settings, lambda context: build(context, language))
    write_new_file(file, render_csv(table) if file.suffix.lower() == ".csv" else render_xlsx(table))
    return len(table.rows)


def export_dossier(settings: Settings, file: Path, on_progress: ProgressCallback) -> Archive:
    """Write the dossier as a ZIP file in the cluster's language.

    Raises:
        FatalError: If the name does not end in .zip, or reading, rendering or writing fails.
    """
    if file.suffix.lower() != ".zip":
        raise FatalError(f"the dossier is an archive: name it {file.stem}.zip")
    language = Language(settings.default_language)
    try:
        archive = _read(settings, lambda context: collect_dossier(context, language)).pack(
            on_progress
        )
    except RenderError:
        raise FatalError("a document could not be rendered in time: try again") from None
    except DatabaseUnavailableError as error:
        raise FatalError(f"a stored file cannot be read ({error}): try again") from None
    write_new_file(file, archive.content)
    return archive


def write_new_file(file: Path, content: bytes) -> None:
    """Create the file; raise FatalError if it exists or cannot be written."""
    try:
        with file.open("xb") as stream:
            stream.write(content)
    except FileExistsError:
        raise FatalError(f"{file} already exists: choose another name") from None
    except OSError as error:
        raise FatalError(f"{file} cannot be written: {error.strerror}") from None
