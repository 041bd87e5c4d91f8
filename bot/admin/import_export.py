"""The register as files of the console: a list that is loaded, and tables that are taken away."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

from bot.admin.checks import looked
from bot.admin.control_socket import Json
from bot.admin.organisers import CONSOLE
from bot.config.errors import Halt
from bot.config.settings import Settings
from bot.core.workers.spreadsheet_process import read_apart
from bot.people.spreadsheets import services, views
from bot.people.spreadsheets.rules import Listing, Plan, planned
from bot.registry import build_house
from bot.reports.spreadsheet_writer import Table, separated, workbook
from bot.ui.app_context import House
from bot.ui.i18n import Language
from bot.ui.request import Occasion
from bot.ui.screen import Text
from storage.store import Store

LARGEST = 20 * 1024 * 1024
WOULD_LOAD = "New: {new}, different: {renewed}, unchanged: {same}. Nothing was changed."
LOADED = (
    "New: {new}, updated: {renewed}, different and left (see --update): {left}, unchanged: {same}."
)

Told = Callable[[int, int], None]


class AtConsole(Occasion):
    """Something that whoever runs the bot does."""

    @property
    def by(self) -> str:
        return CONSOLE


def read_list(settings: Settings, file: Path, told: Told | None = None) -> Listing:
    """Return what a file says; raises Halt that names every row with a mistake."""
    if file.stat().st_size > LARGEST:
        raise Halt(f"{file} is larger than 20 MB: copy the rows into a new workbook")
    listing = asyncio.run(read_apart(file.read_bytes(), told))
    house = build_house(settings)
    if listing.fault:
        raise Halt(_in_english(house, Text(f"list-fault-{listing.fault}")))
    if listing.flaws:
        rows = len({flaw.row for flaw in listing.flaws})
        lines = [Text.of("list-flawed", rows=rows), *map(views.flaw_line, listing.flaws)]
        raise Halt("\n".join(_in_english(house, line) for line in lines))
    return listing


def compare(settings: Settings, listing: Listing) -> Json:
    """Return what a list would change, and change nothing."""
    if not settings.database_path.exists():
        return _counted(planned(listing.entries, {}))
    house = build_house(settings)

    def unit(store: Store) -> Json:
        return _counted(services.plan(Occasion(datetime.now(UTC), store, house), listing))

    return looked(settings, unit)


def load(occasion: Occasion, asked: Json) -> Json:
    """Load a list for whoever runs the bot; organisers are told, and see to the votes."""
    listing, renews = Listing.from_kept(asked["listing"]), bool(asked["renews"])
    by_console = AtConsole(occasion.now, occasion.store, occasion.house)
    found = services.plan(by_console, listing)
    source = occasion.house.plain(Text.of("list-source-console", day=occasion.today))
    new = services.load(by_console, found, renews=renews, source=source)
    renewed = len(found.renewed) if renews else 0
    voting = services.voting(new)
    upload = occasion.store.uploads.keep_of_console(voting, occasion.now)
    if new or renewed:
        said = views.of_console(upload, len(new), renewed, votes=bool(voting))
        occasion.tell_organisers(said, kind="list of console", about=str(upload))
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
    """Write a table of the register and return how many rows it has."""
    house = build_house(settings)

    def unit(store: Store) -> Table:
        occasion = Occasion(datetime.now(UTC), store, house)
        return house.features.exports[name](occasion, house.default_language)

    table = looked(settings, unit)
    drawn = separated(table) if file.suffix.lower() == ".csv" else workbook(table)
    try:
        file.write_bytes(drawn)
    except OSError as trouble:
        raise Halt(f"{file} cannot be written: {trouble.strerror}") from None
    return len(table.rows)


def _in_english(house: House, text: Text) -> str:
    return house.voice.texts.plain(text, Language.EN)
