"""A review for members who use email."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.features.people.models import ListingRole
from tests.plugins.documents import steps as documents
from tests.support import users
from tests.support.imap_server import ImapInbox, serve_imap
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps import meetings
from tests.support.steps.email_buttons import check_buttons_of_latest_email, latest
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_links,
    email_text,
    link_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.inbox import let_staff_hear, open_inbox
from tests.support.steps.incoming_email import deliver
from tests.support.steps.people import list_by_email
from tests.support.web_client import WebSite, telegram_user_browser

MAKER = meetings.REPRESENTATIVES[meetings.MANUFACTURER]


@pytest.fixture
async def inbox() -> AsyncIterator[ImapInbox]:
    async with serve_imap() as opened:
        yield opened


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await meetings.set_up_members(world)
        yield world


async def test_contact_is_sent_a_document_under_review(cluster: EmailWorld) -> None:
    await list_by_email(cluster, "Орлова Вера", ANNA_EMAIL, role=ListingRole.CONTACT)
    await documents.add_document(cluster, strategy_file())
    await documents.open_review(cluster)
    assert documents.STRATEGY_TITLE in email_text(latest(cluster))


async def test_every_emailed_button_opens_a_page_that_offers_it(cluster: EmailWorld) -> None:
    await link_email(cluster, MAKER)
    await documents.add_document(cluster, strategy_file())
    await documents.open_review(cluster)
    await check_buttons_of_latest_email(cluster)


async def test_word_file_in_a_reply_to_a_review_notice_is_filed_as_a_comment(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await link_email(cluster, MAKER)
    await documents.add_document(cluster, strategy_file())
    await documents.open_review(cluster)
    notice = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    reply = make_reply(notice, "В целом поддерживаем")
    returned = strategy_file(50)
    reply.add_attachment(returned, "application", "octet-stream", filename="comments.docx")
    await deliver(cluster, inbox, reply)

    await let_staff_hear(cluster)
    await cluster.presses(users.ORGANISER, ru("record-name-comment"))
    browser = await telegram_user_browser(cluster, MAKER)
    assert "В целом поддерживаем" in await browser.opens("/reviews/1")
    assert "comments.docx" in await browser.opens("/comments/1")


async def test_word_file_in_another_email_reaches_the_organisers_during_a_review(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await link_email(cluster, MAKER)
    await documents.add_document(cluster, strategy_file())
    await documents.open_review(cluster)
    await meetings.call_meeting(cluster)
    reply = make_reply(cluster.mail.emails_to(ANNA_EMAIL)[-1], "Наши новые реквизиты")
    reply.add_attachment(strategy_file(), "application", "zip", filename="a.docx")
    await deliver(cluster, inbox, reply)

    assert ru("email-inbox-receipt") in email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    await let_staff_hear(cluster)
    assert "Наши новые реквизиты" in await open_inbox(cluster)


async def test_link_of_a_file_opens_no_file_of_another_message(cluster: EmailWorld) -> None:
    await list_by_email(cluster, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
    browser = WebSite(cluster).new_client()
    for title in ("Устав", "Положение"):
        content = strategy_file() + title.encode()
        await documents.add_document(cluster, content, name=f"{title}.docx")
        await documents.open_review(cluster, title=title)
    first, second = map(email_links, cluster.mail.emails_to(ANNA_EMAIL))
    own, other = first["Устав.docx"], second["Положение.docx"]
    assert (await browser.client.get(own)).content.endswith("Устав".encode())
    prefix = own.rpartition("/")[0]
    for file in (other.rpartition("/")[2], "file:1:2:review", "file:1:1:document_version"):
        response = await browser.client.get(f"{prefix}/{file}")
        assert not response.content.startswith(b"PK"), file
