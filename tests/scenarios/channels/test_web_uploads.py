"""Files that come by the page: kept where one is asked for, and gone with whoever sent them."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.channels.web.routes import MAX_UPLOAD_BYTES
from bot.web_app import MAX_FORM_BYTES
from tests.support import users
from tests.support.steps.application_form import walk_to
from tests.support.steps.emails import write_to
from tests.support.steps.people import seat_organisers
from tests.support.web_client import ADDRESS, Browser, Mail, Office
from tests.support.world import World, settings_for

ANNA = users.APPLICANT
FILES = "SELECT name FROM files"


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    opened = await World.open(settings_for(tmp_path, public_url=ADDRESS), mail=Mail())
    for account, (first, last, language) in users.NAMES.items():
        opened.telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    await seat_organisers(opened)
    yield opened
    await opened.app.close()


@pytest.fixture
async def anna(world: World) -> Browser:
    """Анна on the page, at the question for the scan of her power of attorney."""
    await walk_to(world, "scan")
    await write_to(world, ANNA, "anna@x.example")
    anna = await Office(world).browser().logs_in("anna@x.example")
    await anna.opens("/now")
    await anna.presses("Продолжить")
    return anna


async def test_a_scan_goes_with_its_sender(world: World, anna: Browser) -> None:
    await anna.attaches("Доверенность.pdf", content=b"%PDF-1.7 secret")
    assert await world.rows(FILES) == [("Доверенность.pdf",)]
    await world.says(ANNA, "/forget")
    await world.presses(ANNA, "Да, стереть")
    assert await world.rows(FILES) == []
    await world.app.file_fetcher.delete_unreferenced()
    assert world.app.file_store.list_paths() == []


async def test_upload_may_exceed_the_form_limit(world: World, anna: Browser) -> None:
    await anna.attaches("scan.pdf", content=b"%PDF-1.7" + b" " * MAX_FORM_BYTES)
    assert await world.rows(FILES) == [("scan.pdf",)]


async def test_upload_over_its_own_limit_is_rejected(anna: Browser) -> None:
    files = {"file": ("scan.pdf", b" " * MAX_UPLOAD_BYTES)}
    answer = await anna.client.post("/say", data=anna.field.fields, files=files)
    assert answer.status_code == 413


async def test_a_program_is_no_scan(world: World, anna: Browser) -> None:
    assert "внутри не то, что обещает" in await anna.attaches(
        "Доверенность.pdf", content=b"MZ\x90\x00"
    )
    assert await world.rows(FILES) == []


async def test_a_file_that_nobody_asked_for_is_not_kept(world: World) -> None:
    vera = await Office(world).browser().logs_in("vera@ministry.example")
    await vera.presses("Согласен(на)")
    given = {"data": vera.forms[0].fields, "files": {"file": ("a.bin", b"0" * 1000)}}
    answer = await vera.client.post("/say", **given)
    assert "сейчас его никто не ждёт" in answer.text
    assert await world.rows(FILES) == []
