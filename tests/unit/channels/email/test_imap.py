"""The mailbox is read over IMAP; a letter counts as read once it was taken in."""

from __future__ import annotations

from email.message import EmailMessage

import pytest
from imap_tools import MailMessage

from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from tests.support.imap_server import mailbox


def letter(subject: str) -> EmailMessage:
    made = EmailMessage()
    made["Subject"], made["From"] = subject, "Анна <ann@example.org>"
    made.set_content("Придём")
    return made


async def test_a_letter_is_read_once_it_was_taken_in_and_else_tried_again() -> None:
    async with mailbox() as box:
        for subject in ("Первое", "Второе"):
            await box.put(letter(subject))
        seen: list[str] = []

        async def take(each: MailMessage) -> bool:
            seen.append(each.subject)
            return seen.count("Первое") == 2 or each.subject == "Второе"

        ours = ImapClient(box.url)
        await ours.process_unread(take)
        assert await ours.count_unread() == 1
        await ours.process_unread(take)
        assert seen == ["Первое", "Второе"], "a letter that failed waits a while"
        await ImapClient(box.url).process_unread(take)
        assert seen == ["Первое", "Второе", "Первое"]
        assert await ours.count_unread() == 0


async def test_a_wrong_password_is_a_failure_that_the_reader_knows() -> None:
    async with mailbox() as box:
        with pytest.raises(IMAP_ERRORS):
            await ImapClient(box.url.replace("pass", "word")).count_unread()
