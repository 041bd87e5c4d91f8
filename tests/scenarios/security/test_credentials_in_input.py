"""Codes and secret links reach nobody else, and a server that quotes a code does not cancel it."""

from __future__ import annotations

from collections.abc import AsyncIterator
from email.message import EmailMessage
from io import BytesIO
from pathlib import Path
from urllib.parse import quote
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from pydantic import SecretStr

from tests.support import users
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps.accounts import website_link
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_email,
    open_email_world,
)
from tests.support.steps.inbox import let_staff_hear, write_to_organisers
from tests.support.steps.incoming_email import deliver, make_bounce, received_files
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import (
    admit_organisation,
    list_by_email,
    open_organisation,
    register_organisers,
)
from tests.support.steps.records import announce
from tests.support.web_client import WebClient, WebSite, find_emailed_code

ANNA = users.APPLICANT


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await register_organisers(world)
        await admit_organisation(world, users.participant(2), person=ANNA)
        await link_email(world, ANNA)
        yield world


async def ask_for_code(world: EmailWorld) -> tuple[WebClient, EmailMessage, str]:
    browser = WebSite(world).new_client()
    await browser.asks_for_code(ANNA_EMAIL)
    email = world.mail.emails_to(ANNA_EMAIL)[-1]
    return browser, email, find_emailed_code(email_text(email))


async def read_inbox(world: EmailWorld) -> str:
    return str(await world.rows("SELECT html, email_subject FROM inbox_items"))


async def test_pasted_links_and_codes_do_not_reach_the_inbox(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await list_by_email(cluster, "Ким Олег", None, organisation="АО «Луч»")
    invitation = await open_organisation(cluster, "АО «Луч»", "Ким Олег", ru("invitation-button"))
    invitation_code = extract_invitation_code(invitation)
    link = await website_link(cluster, ANNA)
    token = link.rpartition("/")[2]
    _browser, _email, code = await ask_for_code(cluster)

    await write_to_organisers(cluster, ANNA, f"Не открывается {link}, а ещё {invitation}")
    await write_to_organisers(cluster, ANNA, f"Ввожу {code}, пробую {token} и {invitation_code}")
    cluster.telegram.send_file(
        ANNA, "a.pdf", b"%PDF", mime="application/pdf", caption=f"Подпись {quote(link, safe='')}"
    )
    await cluster.settle()
    email = make_email("Ссылка")
    email.add_alternative(f'<a href="{link}">Ссылка</a>', subtype="html")
    await deliver(cluster, inbox, email)

    stored = await read_inbox(cluster)
    for words in ("Не открывается", "Ввожу …", "Подпись", "Ссылка"):
        assert words in stored
    for secret in (token, invitation_code, code):
        assert secret not in stored


def zipped(name: str, text: str) -> bytes:
    file = BytesIO()
    with ZipFile(file, "w", ZIP_DEFLATED) as archive:
        archive.writestr(name, text)
    return file.getvalue()


@pytest.mark.parametrize("kind", ["text", "digits", "eml", "encoded email", "email", "docx"])
async def test_attached_code_is_cancelled_and_not_passed_on(
    cluster: EmailWorld, inbox: ImapInbox, kind: str
) -> None:
    browser, original, code = await ask_for_code(cluster)
    email = make_email("Что это?")
    files = {
        "text": ("a.txt", email_text(original).encode("cp1251", "ignore")),
        "digits": ("a.txt", code.encode()),
        "eml": ("a.eml", bytes(original)),
        "docx": ("a.docx", zipped("word/document.xml", f"<w:t>{email_text(original)}</w:t>")),
    }
    if kind == "email":
        email.add_attachment(original, filename="a.eml")
    elif kind == "encoded email":
        email.add_attachment(bytes(original), "message", "rfc822", filename="a.eml")
    else:
        name, content = files[kind]
        email.add_attachment(content, "application", "octet-stream", filename=name)
    email.add_attachment(b"%PDF", "application", "pdf", filename="b.pdf")

    await deliver(cluster, inbox, email)
    await let_staff_hear(cluster)

    assert received_files(cluster) == [b"%PDF"]
    assert code not in await read_inbox(cluster)
    assert ru("code-expired") in await browser.types_code(code)


async def test_text_file_with_a_link_is_refused_in_the_chat_and_on_the_website(
    cluster: EmailWorld,
) -> None:
    content = (await website_link(cluster, ANNA)).encode()
    refusal = ru("file-has-credentials", name="a.txt")
    await write_to_organisers(cluster, ANNA, "Вот файл")
    cluster.telegram.send_file(ANNA, "a.txt", content, mime="text/plain")
    await cluster.settle()
    await let_staff_hear(cluster)
    assert refusal in str(cluster.messages(ANNA))
    assert received_files(cluster) == []

    anna = await WebSite(cluster).new_client().logs_in(ANNA_EMAIL)
    await anna.opens("/people/1")
    await anna.presses(ru("record-edit"))
    assert refusal in await anna.attaches("a.txt", content=content, listing_power="yes")


@pytest.mark.parametrize(
    ("final", "action", "status", "is_valid"),
    [
        ("gone@example.org", "failed", "5.1.1", True),
        ("full@example.org", "failed", "5.2.2", True),
        (ANNA_EMAIL, "delayed", "4.4.1", True),
        (ANNA_EMAIL, "failed", "5.1.1", False),
    ],
)
async def test_report_cancels_only_the_code_that_did_not_arrive(
    cluster: EmailWorld, inbox: ImapInbox, final: str, action: str, status: str, is_valid: bool
) -> None:
    await announce(cluster)
    notice = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    browser, original, code = await ask_for_code(cluster)
    for returned in (notice, original):
        report = make_bounce(returned, action=action, status=status).as_string()
        report = report.replace(
            f"Final-Recipient: rfc822; {ANNA_EMAIL}",
            f"Original-Recipient: rfc822; {ANNA_EMAIL}\nFinal-Recipient: rfc822; {final}",
        )
        report = report.replace("Subject: something", f"Subject: One-time code: {code}")
        await deliver(cluster, inbox, report.encode())

    closed = await cluster.rows(
        "SELECT 1 FROM identities WHERE channel = 'email' AND unreachable_since > 0"
    )
    assert (not closed) is is_valid
    assert (ru("page-logout") in await browser.types_code(code)) is is_valid
