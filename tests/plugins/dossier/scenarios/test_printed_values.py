"""Contracts, shares and staff's own columns are printed only as far as members were told."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import AsyncIterator
from decimal import Decimal
from pathlib import Path

import pytest

from bot.features.people.callbacks import DownloadExport
from bot.framework.callbacks import Callback
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from bot.plugins.dossier.callbacks import DownloadDossier
from bot.plugins.figures.columns.models import Cell, CellKey, ColumnKind, Printing, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from bot.runtime.inbound.reply import Reply
from bot.sandbox.demo.cluster import REPRESENTATIVE_ID_BASE, load_participants
from tests.plugins.dossier.steps import download_dossier
from tests.support.crawl.visits import extract_text, reply_text
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import start_release
from tests.support.steps.assembly import as_person
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

SUPPLIER = REPRESENTATIVE_ID_BASE + 3
"""The supplier of link 1."""
OTHER_MEMBER = REPRESENTATIVE_ID_BASE + 5
OBSERVER = next(each.person for each in load_participants() if each.cluster_role == "authority")
VISITOR = 987_654
SHARE = "8264157"
"""No form takes such a share, but no file has this number by chance."""
MAX_RECORD_ID = 30


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    async with start_release(tmp_path) as started:
        yield started


STAFF_EXPORTS_ONLY = {
    "UnprintedCell": {"participants"},
    "6150273": {"participants"},
    "LimitedCell": {"participants"},
}
PRINTED = {
    "PrintedContract": {"links", "dossier"},
    SHARE: {"links", "dossier", "register"},
    "PrintedCell": {"participants", "dossier", "register"},
}
"""A marker -> the files that have it. All of them are for staff."""


def add_columns(request: Request) -> None:
    """Add a column of each kind of printing, and an answer that was promised more privacy."""
    ids = [each.id for each in request.store.organisations.list_all() if each.votes]
    figures = [Decimal(6150273), Decimal(11), Decimal(12)]
    columns = [
        (ColumnKind.TEXT, Printing.NOT_PRINTED, ["UnprintedCell"]),
        (ColumnKind.NUMBER, Printing.TOTAL_ONLY, figures),
        (ColumnKind.TEXT, Printing.BY_ORGANISATION, ["PrintedCell"]),
    ]
    for kind, printing, values in columns:
        column = RegisterColumn(name=f"Column {printing}", kind=kind, printing=printing)
        column_id = request.store.use(RegisterColumnRepository).add(column)
        pairs = zip(ids, values, strict=False)
        cells = [Cell(CellKey(column_id, each), value) for each, value in pairs]
        request.store.use(RegisterColumnRepository).save_cells(cells)
    limited = Cell(CellKey(column_id, ids[1]), "LimitedCell", Printing.TOTAL_ONLY)
    request.store.use(RegisterColumnRepository).save_cells([limited])


def list_downloads(request: Request) -> list[Callback]:
    """Return every export, a generated file of each kind, and each page with 1 for any id."""
    features = request.app.features
    buttons: list[Callback] = [DownloadExport(name) for name in features.exports]
    for record_type in features.record_types.values():
        records = filter(None, (record_type.load(request, n) for n in range(1, MAX_RECORD_ID)))
        for record in list(records)[:1]:
            buttons += [GetGeneratedFile.of(record, key) for key in record_type.downloads]
    for button_type, route in request.app.routes.items():
        if isinstance(button_type, str):  # a command
            continue
        required = [name for name in button_type.FIELD_TYPES if not hasattr(button_type, name)]
        if route.is_read_only and all(name.endswith("_id") for name in required):
            buttons.append(button_type(**dict.fromkeys(required, 1)))
    return buttons


async def press(world: World, account: int, button: Callback) -> Reply:
    dispatcher = world.app.update_receiver._dispatcher
    dispatcher._throttle._buckets.clear()
    event = ButtonPress(world.app.context.renderer.codec.encode(button), query_id="", message_id=1)
    sender = Sender(telegram_address(account), "", "ru")
    update = IncomingUpdate(world.telegram.next_id("update"), account, sender, event)
    return await dispatcher.handle(update)


def find_markers(text: str) -> list[str]:
    without_spaces = "".join(text.split())  # numbers may be grouped
    return [marker for marker in STAFF_EXPORTS_ONLY | PRINTED if marker in without_spaces]


async def test_each_value_is_only_in_the_files_that_may_have_it(world: World) -> None:
    await world.execute("UPDATE links SET contract = 'PrintedContract' WHERE id = 1")
    await world.execute(
        "UPDATE organisations SET cluster_share = :share"
        " WHERE id = (SELECT supplier_id FROM links WHERE id = 1)",
        share=SHARE,
    )
    await as_person(world, SECRETARY, add_columns)
    buttons = await as_person(world, SECRETARY, list_downloads)

    files = {}
    for account in (SECRETARY, SUPPLIER, OTHER_MEMBER, OBSERVER, VISITOR):
        for button in buttons:
            reply = await press(world, account, button)
            if account == SECRETARY and isinstance(button, DownloadDossier):
                continue  # its files are told apart below
            if account == SECRETARY and isinstance(button, DownloadExport):
                files[button.name] = reply_text(reply)
            elif reply.file or account not in {SECRETARY, SUPPLIER}:  # those two see some cards
                files[f"{button} as {account}"] = reply_text(reply)
    assert f"{GetGeneratedFile(1, 'project.passport')} as {OBSERVER}" in files

    dossier = await download_dossier(world, SECRETARY)
    files["dossier"] = extract_text(dossier.summary)
    for name, content in dossier.annexes.items():
        files["register" if "Реестр участников" in name else name] = extract_text(content)
    files["messages"] = str(await world.rows("SELECT body FROM outbox"))

    places = defaultdict(set)
    for name, text in files.items():
        for marker in find_markers(text):
            places[marker].add(name)
    assert places == STAFF_EXPORTS_ONLY | PRINTED
    assert "договор указан" in dossier.text
