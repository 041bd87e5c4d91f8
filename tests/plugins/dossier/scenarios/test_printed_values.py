"""Contracts, shares and staff's own columns are printed only as far as members were told.

The tests start on the data of 1.0.0, whose questions promised that no outsider would see them.
"""

from __future__ import annotations

import json
import sqlite3
from collections import defaultdict
from collections.abc import AsyncIterator
from contextlib import closing
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from bot.features.people.callbacks import DownloadExport
from bot.features.people.organisations.handlers import ORGANISATION
from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import ResumeForm, SubmitForm
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from bot.plugins.cooperation.handlers import LINK
from bot.plugins.dossier.callbacks import DownloadDossier, NewAnnualReport
from bot.plugins.figures.columns.models import Cell, CellKey, ColumnKind, Printing, RegisterColumn
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from bot.runtime.inbound.reply import Reply
from bot.sandbox.demo.cluster import REPRESENTATIVE_ID_BASE, load_participants
from tests.plugins.dossier.steps import download_dossier
from tests.support.confidential_values import (
    CUSTOMER,
    SHARE,
    check_only_the_organisation_can_make_it_printable,
    edit,
    find_organisation_id,
    read_printed,
)
from tests.support.crawl.visits import extract_text, reply_text
from tests.support.records.clients import ChatClient
from tests.support.releases.activity import SECRETARY
from tests.support.releases.saved import RELEASES_DIR, install_release, start_cluster
from tests.support.steps.assembly import as_person
from tests.support.world import World

pytestmark = pytest.mark.sqlite_only

SUPPLIER = REPRESENTATIVE_ID_BASE + 3
"""The supplier of link 1. CUSTOMER is the other side of links 1 and 2."""
OTHER_MEMBER = REPRESENTATIVE_ID_BASE + 5
OBSERVER = next(each.person for each in load_participants() if each.cluster_role == "authority")
VISITOR = 987_654
LINK_WITHOUT_CONTRACT = 2
CONTRACT = "link_contract"
OLD_SHARE = "7391846"
NEW_SHARE = "8264157"
"""No form takes such shares, but no file has these numbers by chance."""
MAX_RECORD_ID = 30


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    """Upgrade a cluster in which link 1 has a contract, and its customer has begun to edit it."""
    settings, facts = install_release(RELEASES_DIR / "1.0.0", tmp_path)
    with closing(sqlite3.connect(tmp_path / "veche.db")) as database, database:
        database.execute(
            "UPDATE links SET contract = 'OldContract', contract_disclosure = 'confidential'"
            " WHERE id = 1"
        )
        database.execute(
            "UPDATE organisations SET cluster_share = ?, share_disclosure = 'confidential'"
            " WHERE id = (SELECT supplier_id FROM links WHERE id = 1)",
            [OLD_SHARE],
        )
        database.execute(
            """INSERT INTO drafts
                (person_id, form, subject, step, answers, initial_answers, version, is_open,
                changed_at)
            SELECT r.person_id, 'link_edit', l.id, 'review', ?, ?, 1, 0, r.listed_at
            FROM links l JOIN listings r ON r.organisation_id = l.customer_id
            WHERE l.id = 4 AND r.ended_at IS NULL""",
            [
                json.dumps({"preset": "confidential", CONTRACT: "DraftContract"}),
                json.dumps({"preset": "confidential", CONTRACT: ""}),
            ],
        )
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as upgraded:
        yield upgraded


async def test_only_the_organisation_can_make_an_older_contract_printable(world: World) -> None:
    await check_only_the_organisation_can_make_it_printable(
        world, LINK, 1, CONTRACT, "link_subject"
    )


async def test_draft_that_was_begun_under_the_old_question_stays_confidential(world: World) -> None:
    member = await ChatClient.connect(world, CUSTOMER)
    await member.send(ResumeForm(4, LINK.edit_form_name))

    assert "DraftContract" in await member.press(SubmitForm)
    assert await read_printed(world, LINK, 4) is None


async def test_what_staff_enter_where_there_was_nothing_is_printed(world: World) -> None:
    staff = await ChatClient.connect(world, SECRETARY)
    await edit(staff, LINK, LINK_WITHOUT_CONTRACT, link_contract="№ 7")

    assert await read_printed(world, LINK, LINK_WITHOUT_CONTRACT) == "№ 7"


# Every download, as every role

STAFF_EXPORTS_ONLY = {
    "OldContract": {"links"},
    OLD_SHARE: {"links"},
    "UnprintedCell": {"participants"},
    "6150273": {"participants"},
    "LimitedCell": {"participants"},
}
PRINTED = {
    "NewContract": {"links", "dossier"},
    NEW_SHARE: {"links", "dossier", "register"},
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
    customer = await ChatClient.connect(world, CUSTOMER)
    customer_id = await find_organisation_id(world, CUSTOMER)
    await edit(
        customer, LINK, LINK_WITHOUT_CONTRACT, link_has_contract="yes", link_contract="NewContract"
    )
    await edit(customer, LINK, 1, link_has_contract="yes")
    await edit(customer, ORGANISATION, customer_id, **{SHARE: "35"})
    await world.execute(
        "UPDATE organisations SET cluster_share = :share WHERE id = :id",
        share=NEW_SHARE,
        id=customer_id,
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
    staff = await ChatClient.connect(world, SECRETARY)
    await staff.send(NewAnnualReport())
    files["report"] = reply_text(await press(world, SECRETARY, staff.find(SubmitForm)[0]))
    assert "Годовой отчёт" in files["report"]
    files["messages"] = str(await world.rows("SELECT body FROM outbox"))

    places = defaultdict(set)
    for name, text in files.items():
        for marker in find_markers(text):
            places[marker].add(name)
    assert places == STAFF_EXPORTS_ONLY | PRINTED
    assert "договор указан" in dossier.text
