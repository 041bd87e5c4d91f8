"""Validation, storage and erasure of files uploaded through the web page."""

from __future__ import annotations

from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path

import pytest

from bot.channels.web.limits import MAX_UPLOAD_BYTES
from bot.channels.web.sessions import MAX_FORM_BYTES
from bot.runtime import file_quota
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.emails import link_email
from tests.support.steps.people import (
    admit_organisation,
    open_person,
    register_organisers,
)
from tests.support.steps.records import announce
from tests.support.web_client import PUBLIC_URL, FakeMailer, WebClient, WebSite
from tests.support.world import World, make_settings

ANNA = users.APPLICANT
SCAN = b"%PDF-1.7".ljust(100)
OVER_QUOTA = "достигнут предел объёма файлов"
FILE_NAMES_QUERY = "SELECT name FROM files WHERE name <> '' ORDER BY id"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path, public_url=PUBLIC_URL), mail=FakeMailer())
    users.add_accounts(world.telegram)
    await register_organisers(world)
    yield world
    await world.app.close()


@pytest.fixture
async def anna(world: World) -> WebClient:
    """Anna's browser at the form of her listing, with a power of attorney that lacks its scan."""
    await admit_organisation(world, users.participant(2))
    await link_email(world, ANNA, "anna@x.example", is_only_channel=False)
    anna = await WebSite(world).new_client().logs_in("anna@x.example")
    await anna.opens("/people/1")
    await anna.presses(ru("record-edit"))
    anna.input_form.fields.update(listing_power="yes", listing_power_date="2026-01-12")
    return anna


async def test_scan_is_deleted_when_its_sender_is_erased(world: World, anna: WebClient) -> None:
    await anna.attaches("Доверенность.pdf", content=b"%PDF-1.7 secret")
    assert await world.rows(FILE_NAMES_QUERY) == [("Доверенность.pdf",)]
    await world.says(ANNA, "/forget")
    await world.presses(ANNA, ru("erase-yes"))
    assert await world.rows(FILE_NAMES_QUERY) == []
    await world.app.file_store.delete_unreferenced()
    assert world.app.file_store.contents.list_digests() == []


async def test_upload_may_exceed_the_form_limit(world: World, anna: WebClient) -> None:
    await anna.attaches("scan.pdf", content=b"%PDF-1.7" + b" " * MAX_FORM_BYTES)
    assert await world.rows(FILE_NAMES_QUERY) == [("scan.pdf",)]


async def test_upload_over_its_own_limit_is_rejected(anna: WebClient) -> None:
    files = {"listing_power_scan-file": ("scan.pdf", b" " * MAX_UPLOAD_BYTES)}
    response = await anna.client.post(
        anna.input_form.action, data=anna.input_form.fields, files=files
    )
    assert response.status_code == 413


async def test_executable_named_as_a_pdf_is_rejected(world: World, anna: WebClient) -> None:
    assert "внутри не то, что обещает" in await anna.attaches(
        "Доверенность.pdf", content=b"MZ\x90\x00"
    )
    assert await world.rows(FILE_NAMES_QUERY) == []


async def test_unexpected_upload_is_not_stored(world: World) -> None:
    vera = await WebSite(world).new_client().logs_in("vera@ministry.example")
    await vera.presses(ru("consent-agree"))
    body = {"data": vera.forms[0].fields, "files": {"scan-file": ("a.bin", b"0" * 1000)}}
    response = await vera.client.post("/forms/application", **body)
    assert "форма уже закрыта" in response.text
    assert await world.rows(FILE_NAMES_QUERY) == []


async def purge_after(world: World, *, days: int) -> list[object]:
    """Run the cleanup some days later and return the names of the remaining files."""
    await world.app.file_fetcher.download_pending()
    world.clock.tick(days=days)
    await world.app.cleanup.purge_expired()
    await world.app.file_store.delete_unreferenced()
    return [name for (name,) in await world.rows(FILE_NAMES_QUERY)]


async def test_channels_share_a_quota_that_lasts_a_day(
    world: World, anna: WebClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(file_quota, "DAILY_BYTES", 150)
    await anna.attaches("wrong.bin", content=SCAN)
    assert OVER_QUOTA in await anna.attaches("page.pdf", content=SCAN)
    await open_person(world, "Имплант", users.participant(2).name, person=ANNA)
    await world.presses(ANNA, ru("record-edit"), ru("form-resume"))
    send_scan = partial(world.sends_file, ANNA, "chat.pdf", SCAN + b"2", mime="application/pdf")
    assert OVER_QUOTA in await send_scan()
    world.clock.tick(days=1, minutes=1)
    assert OVER_QUOTA not in await send_scan()


@pytest.mark.parametrize("limit", ["OUTSIDER_DAILY_BYTES", "ALL_OUTSIDERS_BYTES"])
async def test_limits_for_outsiders_spare_people_with_a_role(
    world: World, anna: WebClient, monkeypatch: pytest.MonkeyPatch, limit: str
) -> None:
    monkeypatch.setattr(file_quota, limit, 0)
    await anna.attaches("scan.pdf", content=SCAN)
    assert await purge_after(world, days=400) == ["scan.pdf"]


@pytest.mark.parametrize("kind", ["document", "photo"])
@pytest.mark.parametrize(
    "statement",
    [
        "UPDATE listings SET power_scan = :file",
        "UPDATE outbox SET state = 'ready', finished_at = NULL, body = '[\"' || :file || '\"]'",
        pytest.param(
            "CREATE TABLE later_feature AS SELECT 'photo:other,' || :file || '-1' AS anything",
            marks=pytest.mark.sqlite_only,
        ),
    ],
)
async def test_file_referred_to_anywhere_is_kept(world: World, statement: str, kind: str) -> None:
    await admit_organisation(world, users.participant(2))
    await announce(world)
    await world.app.file_store.add("unused", b"unused", kind, is_from_outsider=True)
    reference = await world.app.file_store.add("used", SCAN, kind, is_from_outsider=True)
    await world.execute(statement, file=reference)
    assert await purge_after(world, days=400) == ["used"]
    assert await world.app.file_store.read(reference)


@pytest.mark.sqlite_only
async def test_records_refer_to_files_by_reference_only(world: World) -> None:
    """The purge would not notice a numeric id. `channel_files` is only a cache."""
    tables = await world.rows(
        "SELECT t.name FROM sqlite_master t, pragma_foreign_key_list(t.name) k"
        " WHERE k.[table] = 'files' AND k.[to] IS NOT 'reference'"
    )
    assert tables == [("channel_files",)]


async def test_files_leave_the_shared_limit_when_their_owner_has_a_role(world: World) -> None:
    await world.app.file_store.add("scan.pdf", SCAN, owner_id=1, is_from_outsider=True)
    assert await purge_after(world, days=400) == ["scan.pdf"]
    assert await world.app.database.read(lambda store: store.files.count_outsider_bytes()) == 0
