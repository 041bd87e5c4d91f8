"""Console commands that import participants from a spreadsheet and export tables."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

from bot.admin.checks import looked
from bot.admin.control_socket import Json
from bot.admin.organisers import CONSOLE
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.workers.spreadsheet_process import read_apart
from bot.people.spreadsheets import services, views
from bot.people.spreadsheets.rules import Listing, Plan, planned
from bot.registry import build_app_context
from bot.reports.spreadsheet_writer import Table, separated, workbook
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language
from bot.ui.request import Context
from bot.ui.screen import Text
from storage.store import Store

LARGEST = 20 * 1024 * 1024
WOULD_LOAD = "New: {new}, different: {renewed}, unchanged: {same}. Nothing was changed."
LOADED = (
    "New: {new}, updated: {renewed}, different and left (see --update): {left}, unchanged: {same}."
)

Told = Callable[[int, int], None]


class AtConsole(Context):
    """A context whose journal entries are attributed to the console."""

    @property
    def actor_ref(self) -> str:
        return CONSOLE


def read_list(settings: Settings, file: Path, told: Told | None = None) -> Listing:
    """Parse a spreadsheet of participants, calling `on_progress(rows done, total)`.

    Raises:
        FatalError: If the file exceeds 20 MB, is unreadable or has invalid rows, which it lists.
    """
    if file.stat().st_size > LARGEST:
        raise FatalError(f"{file} is larger than 20 MB: copy the rows into a new workbook")
    listing = asyncio.run(read_apart(file.read_bytes(), told))
    app_context = build_app_context(settings)
    if listing.fault:
        raise FatalError(_in_english(app_context, Text(f"list-fault-{listing.fault}")))
    if listing.flaws:
        rows = len({flaw.row for flaw in listing.flaws})
        lines = [Text.of("list-flawed", rows=rows), *map(views.flaw_line, listing.flaws)]
        raise FatalError("\n".join(_in_english(app_context, line) for line in lines))
    return listing


def compare(settings: Settings, listing: Listing) -> Json:
    """Count what an import would do, without changing anything.

    The keys are new, renewed (differing), same, out (former participants) and left (always 0).
    """
    if not settings.database_path.exists():
        return _counted(planned(listing.entries, {}))
    app_context = build_app_context(settings)

    def unit(store: Store) -> Json:
        return _counted(services.plan(Context(datetime.now(UTC), store, app_context), listing))

    return looked(settings, unit)


def load(context: Context, asked: Json) -> Json:
    """Import a parsed spreadsheet and notify the organisers, who decide on voting rights.

    `command` has "listing" (the spreadsheet as JSON) and "renews" (whether to update existing
    organisations). Returns the counts of `preview_import`, with differing rows split into "renewed"
    (updated) and "left".
    """
    listing, renews = Listing.from_kept(asked["listing"]), bool(asked["renews"])
    by_console = AtConsole(context.now, context.store, context.app)
    found = services.plan(by_console, listing)
    source = context.app.plain(Text.of("list-source-console", day=context.today))
    new = services.load(by_console, found, renews=renews, source=source)
    renewed = len(found.renewed) if renews else 0
    voting = services.voting(new)
    upload = context.store.uploads.keep_of_console(voting, context.now)
    if new or renewed:
        said = views.of_console(upload, len(new), renewed, votes=bool(voting))
        context.notify_organisers(said, kind="list of console", key=str(upload))
    return _counted(found) | {"renewed": renewed, "left": len(found.renewed) - renewed}


def _counted(found: Plan) -> Json:
    return {
        "new": len(found.new),
        "renewed": len(found.renewed),
        "same": found.same,
        "left": 0,
        "out": len(found.out),
    }


def write_table(settings: Settings, name: str, file: Path) -> int:
    """Write the export `name` to a file and return its number of rows.

    The format is CSV for a .csv file, otherwise XLSX. Raises FatalError if the database cannot be
    read or the file cannot be written.
    """
    app_context = build_app_context(settings)

    def unit(store: Store) -> Table:
        context = Context(datetime.now(UTC), store, app_context)
        return app_context.features.exports[name](context, app_context.default_language)

    table = looked(settings, unit)
    drawn = separated(table) if file.suffix.lower() == ".csv" else workbook(table)
    try:
        file.write_bytes(drawn)
    except OSError as trouble:
        raise FatalError(f"{file} cannot be written: {trouble.strerror}") from None
    return len(table.rows)


def _in_english(app_context: AppContext, text: Text) -> str:
    return app_context.renderer.texts.plain(text, Language.EN)
