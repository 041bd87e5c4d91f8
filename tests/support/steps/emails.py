"""Scenario steps for email, and helpers that build and read messages."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from email.message import EmailMessage
from itertools import count
from pathlib import Path

from bot.channels.email.mime import encode_header
from bot.framework.i18n import restore_links
from bot.lib.address import EMAIL, Address, telegram_address
from bot.sandbox.telegram.text import plain_spaces
from storage.store import Store
from tests.support import users
from tests.support.smtp_server import SENDER, FakeSmtpServer, open_smtp_client, serve_smtp
from tests.support.web_client import PUBLIC_URL
from tests.support.world import Clock, World, make_settings

ANNA_EMAIL = "anna@example.org"
AUTHSERV_ID = "mx.cluster.example"
_MESSAGE_IDS = count(1)


class EmailWorld(World):
    """A world that sends email to a fake SMTP server."""

    mail: FakeSmtpServer


@asynccontextmanager
async def open_email_world(folder: Path, **settings: object) -> AsyncIterator[EmailWorld]:
    """Yield an empty cluster with the standard test users and its own SMTP server."""
    clock = Clock()
    async with serve_smtp() as mail, open_smtp_client(mail, clock.now, folder) as smtp_client:
        world_settings = make_settings(
            folder, public_url=PUBLIC_URL, mailbox_authserv_id=AUTHSERV_ID, **settings
        )
        world_settings = world_settings.model_copy(update={"mail_from": SENDER})
        world = await EmailWorld.open(world_settings, clock=clock, mail=smtp_client)
        world.mail = mail
        users.add_accounts(world.telegram)
        try:
            yield world
        finally:
            await world.close()


async def link_email(
    world: World, account: int, email: str = ANNA_EMAIL, *, is_only_channel: bool = True
) -> None:
    """Give a registered Telegram user a proven email address, in the database.

    With `is_only_channel`, Telegram cannot reach them until they write to the bot again, so their
    notices go by email.
    """
    now = world.clock.now()

    def work(store: Store) -> None:
        person = store.people.find_by_address(telegram_address(account))
        assert person
        assert store.people.add_verified_identity(person.id, Address(EMAIL, email), now)
        if is_only_channel:
            store.people.mark_unreachable(person.id, now)

    await world.app.database.transaction(work)


def email_text(message: EmailMessage) -> str:
    body = message.get_body(("plain",))
    assert body
    return plain_spaces(restore_links(body.get_content()))


def email_links(message: EmailMessage) -> dict[str, str]:
    """Return {label: path} for the links to the website that end a line of an email."""
    pattern = rf"^(?:• )?(.+?)(?:: | \(){PUBLIC_URL}(/[^\s)]*)"
    return dict(re.findall(pattern, email_text(message), re.MULTILINE))


def email_attachments(message: EmailMessage) -> dict[str, bytes]:
    """Return file name -> content for each attachment."""
    return {
        str(part.get_filename()): part.get_payload(decode=True)
        for part in _attachment_parts(message)
    }


def _attachment_parts(message: EmailMessage) -> list[EmailMessage]:
    return [part for part in message.iter_attachments() if isinstance(part, EmailMessage)]


def make_email(text: str, *, subject: str = "Вопрос", sender: str = ANNA_EMAIL) -> EmailMessage:
    """Build a verified email to the cluster with a unique Message-ID."""
    message = EmailMessage()
    message["From"], message["To"] = f"Анна <{sender}>", "cluster@example.org"
    message.set_raw("Subject", encode_header(subject))  # the standard encoder loses spaces
    message["Message-ID"] = f"<{next(_MESSAGE_IDS)}@example.org>"
    message["Authentication-Results"] = f"{AUTHSERV_ID}; dkim=pass header.d=example.org"
    message.set_content(text)
    return message


def make_reply(original: EmailMessage, text: str) -> EmailMessage:
    """Build a reply from `ANNA_EMAIL` with threading headers and the original quoted."""
    quoted = email_text(original).replace("\r\n", "\n> ")
    body = f"{text}\n\n2 марта 2026 г., в 10:00, {original['From']} написал(а):\n> {quoted}"
    reply = make_email(body, subject=f"Re: {original['Subject']}")
    reply["In-Reply-To"] = reply["References"] = original["Message-ID"]
    return reply


def make_nested_email(depth: int) -> bytes:
    return b"Content-Type: message/rfc822\r\n\r\n" * depth + b"\r\nHello"
