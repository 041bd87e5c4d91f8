"""On a full disk no file is half saved or acknowledged, and its sender is told."""

from __future__ import annotations

import errno
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import pytest
from pydantic import SecretStr

from tests.support import engines, users
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    link_email,
    make_email,
    open_email_world,
)
from tests.support.steps.inbox import let_staff_hear, write_to_organisers
from tests.support.steps.incoming_email import PDF, deliver, poll_inbox, received_files, with_file
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.web_client import WebClient, WebSite

ANNA = users.APPLICANT
NO_SPACE = OSError(errno.ENOSPC, "No space left on device")


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await register_organisers(world)
        await admit_organisation(world, users.participant(2), person=ANNA)
        await link_email(world, ANNA, is_only_channel=False)
        yield world


def list_files(world: EmailWorld) -> list[Path]:
    return list((world.settings.data_dir / "files").glob("*"))


def list_contents(world: EmailWorld) -> list[bytes]:
    contents = world.app.file_store.contents
    return [contents.read(digest) for digest in contents.list_digests()]


@contextmanager
def full_disk(world: EmailWorld) -> Iterator[None]:
    """Fail each write of a stored file after its bytes were written, and expect none to remain."""
    with engines.current.full_disk(world.settings.database_path):
        yield
    assert list_files(world) == list_contents(world) == []


async def open_form(world: EmailWorld) -> WebClient:
    anna = await WebSite(world).new_client().logs_in(ANNA_EMAIL)
    await anna.opens("/people/1")
    await anna.presses(ru("record-edit"))
    anna.input_form.fields.update(listing_power="yes", listing_power_date="2026-01-12")
    return anna


async def test_upload_is_refused_and_the_typed_text_is_kept(cluster: EmailWorld) -> None:
    anna = await open_form(cluster)
    with full_disk(cluster):
        page = await anna.attaches("scan.pdf", listing_position="главный технолог")
    assert ru("file-no-space", name="scan.pdf") in page
    assert anna.input_form.fields["listing_position"] == "главный технолог"
    await anna.attaches("scan.pdf")
    assert len(list_contents(cluster)) == 1


async def test_upload_that_cannot_even_be_received_is_explained(cluster: EmailWorld) -> None:
    anna = await open_form(cluster)
    form = anna.input_form
    files = {"listing_power_scan-file": ("scan.pdf", PDF.ljust(3_000_000))}
    with patch("tempfile.TemporaryFile", side_effect=NO_SPACE):
        response = await anna.client.post(form.action, data=form.fields, files=files)
    assert response.status_code == 507
    assert ru("page-no-space") in response.text


async def test_file_from_the_chat_waits_and_its_sender_is_told_once(cluster: EmailWorld) -> None:
    await write_to_organisers(cluster, ANNA, "Вот скан")
    with full_disk(cluster):
        cluster.telegram.send_file(ANNA, "scan.pdf", PDF, mime="application/pdf")
        for _ in range(3):
            await cluster.settle()
            cluster.clock.tick(minutes=6)
    assert len(cluster.find_messages(ANNA, "file-waits-for-space", name="scan.pdf")) == 1
    await cluster.settle()
    assert list_contents(cluster) == [PDF]


async def test_email_is_acknowledged_only_once_its_file_is_saved(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    with full_disk(cluster):
        await deliver(cluster, inbox, with_file(make_email("Со сканом"), PDF))
        for _ in range(4):  # more often than a failing email is tried
            await poll_inbox(cluster)
        assert cluster.mail.emails_to(ANNA_EMAIL) == []
        await deliver(cluster, inbox, make_email("Без файла"))
        assert await cluster.rows("SELECT html FROM inbox_items") == [("Без файла",)]
    await poll_inbox(cluster)
    await let_staff_hear(cluster)
    assert received_files(cluster) == [PDF]
    assert await inbox.count_flagged() == 0


@pytest.mark.sqlite_only
async def test_partial_file_of_an_earlier_run_is_deleted(cluster: EmailWorld) -> None:
    await cluster.app.file_store.add("scan.pdf", PDF)
    [saved] = list_files(cluster)
    saved.with_name(".0123456789abcdef").write_bytes(PDF)
    await cluster.app.file_store.delete_unreferenced()
    assert list_files(cluster) == [saved]
