"""Console commands that import participants from a spreadsheet and export tables."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime
from pathlib import Path

from bot.admin.checks import read_database
from bot.admin.control_socket import Json
from bot.admin.organisers import CONSOLE_ACTOR
from bot.admin.progress_bar import ProgressCallback
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.workers.spreadsheet_process import parse_in_subprocess
from bot.people.spreadsheets import services, views
from bot.people.spreadsheets.rules import ImportPlan, ParsedSheet, build_import_plan
from bot.registry import build_app_context
from bot.reports.spreadsheet_writer import Table, render_csv, render_xlsx
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language
from bot.ui.request import Context
from bot.ui.screen import Text
from storage.store import Store

MAX_FILE_BYTES = 20 * 1024 * 1024
DRY_RUN_TEMPLATE = "New: {new}, different: {renewed}, unchanged: {same}. Nothing was changed."
IMPORTED_TEMPLATE = (
    "New: {new}, updated: {renewed}, skipped (see --update): {left}, unchanged: {same}."
)


class ConsoleContext(Context):
    """A context whose journal entries are attributed to the console."""

    @property
    def actor_ref(self) -> str:
        return CONSOLE_ACTOR


def read_participants_file(
    settings: Settings, file: Path, on_progress: ProgressCallback | None = None
) -> ParsedSheet:
    """Parse a spreadsheet of participants, calling `on_progress(rows done, total)`.

    Raises:
        FatalError: If the file exceeds 20 MB, is unreadable or has invalid rows, which it lists.
    """
    if file.stat().st_size > MAX_FILE_BYTES:
        raise FatalError(f"{file} is larger than 20 MB: copy the rows into a new workbook")
    spreadsheet = asyncio.run(parse_in_subprocess(file.read_bytes(), on_progress))
    app_context = build_app_context(settings)
    if spreadsheet.fault:
        raise FatalError(_in_english(app_context, Text(f"sheet-unreadable-{spreadsheet.fault}")))
    if spreadsheet.flaws:
        rows = len({error.row for error in spreadsheet.flaws})
        lines = [
            Text.of("sheet-invalid", rows=rows),
            *map(views.cell_error_line, spreadsheet.flaws),
        ]
        raise FatalError("\n".join(_in_english(app_context, line) for line in lines))
    return spreadsheet


def preview_import(settings: Settings, spreadsheet: ParsedSheet) -> Json:
    """Count what an import would do, without changing anything.

    The keys are new, renewed (differing), same, out (former participants) and left (always 0).
    """
    if not settings.database_path.exists():
        return _plan_counts(build_import_plan(spreadsheet.entries, {}))
    app_context = build_app_context(settings)

    def query(store: Store) -> Json:
        context = Context(datetime.now(UTC), store, app_context)
        return _plan_counts(services.plan_import(context, spreadsheet))

    return read_database(settings, query)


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
    source = context.app.in_default_language(Text.of("sheet-source-console", day=context.today))
    added = services.apply_import(console, plan, update_existing=update_existing, source=source)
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
    }


def export_table(settings: Settings, name: str, file: Path) -> int:
    """Write the export `name` to a file and return its number of rows.

    The format is CSV for a .csv file, otherwise XLSX. Raises FatalError if the database cannot be
    read or the file cannot be written.
    """
    app_context = build_app_context(settings)

    def query(store: Store) -> Table:
        context = Context(datetime.now(UTC), store, app_context)
        return app_context.features.exports[name](context, app_context.default_language)

    table = read_database(settings, query)
    content = render_csv(table) if file.suffix.lower() == ".csv" else render_xlsx(table)
    try:
        file.write_bytes(content)
    except OSError as error:
        raise FatalError(f"{file} cannot be written: {error.strerror}") from None
    return len(table.rows)


def _in_english(app_context: AppContext, text: Text) -> str:
    return app_context.renderer.translator.to_plain_text(text, Language.EN)
