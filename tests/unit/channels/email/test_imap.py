"""Reading the mailbox over IMAP."""

from __future__ import annotations

from email.message import EmailMessage

import pytest
from imap_tools import MailMessage

from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from tests.support.imap_server import serve_imap


def make_message(subject: str) -> EmailMessage:
    message = EmailMessage()
    message["Subject"], message["From"] = subject, "Анна <ann@example.org>"
    message.set_content("Придём")
    return message


async def test_email_is_marked_read_only_after_it_is_handled() -> None:
    async with serve_imap() as inbox:
        for subject in ("Первое", "Второе"):
            await inbox.deliver(make_message(subject))
        seen: list[str] = []

        async def handle(message: MailMessage) -> bool:
            seen.append(message.subject)
            return seen.count("Первое") == 2 or message.subject == "Второе"

        client = ImapClient(inbox.url)
        await client.process_unread(handle)
        assert await client.count_unread() == 1
        await client.process_unread(handle)
        assert seen == ["Первое", "Второе"], "a failed email is not retried immediately"
        await ImapClient(inbox.url).process_unread(handle)
        assert seen == ["Первое", "Второе", "Первое"]
        assert await client.count_unread() == 0


async def test_wrong_password_raises_an_expected_error() -> None:
    async with serve_imap() as inbox:
        with pytest.raises(IMAP_ERRORS):
            await ImapClient(inbox.url.replace("pass", "word")).count_unread()
