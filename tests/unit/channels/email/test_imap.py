"""Reading the mailbox over IMAP."""

from __future__ import annotations

from email.message import EmailMessage
from pathlib import Path

import pytest

from bot.channels.email import imap
from bot.channels.email.imap import IMAP_ERRORS, ImapClient, PostponedError
from bot.channels.email.mailbox_progress import STATE_FILE
from tests.support.imap_server import ImapInbox, serve_imap


def make_message(subject: str) -> EmailMessage:
    message = EmailMessage()
    message["Subject"], message["From"] = subject, "Анна <ann@example.org>"
    message.set_content("Придём")
    return message


async def test_email_is_marked_read_only_after_it_is_handled() -> None:
    async with serve_imap() as inbox:
        for subject in ("Первое", "Второе"):
            await inbox.deliver(make_message(subject))
        results = [False]

        async def handle(_uid: str, _content: bytes) -> bool:
            return results.pop()

        client = ImapClient(inbox.url)
        with pytest.raises(IndexError):
            await client.process_new(handle)
        assert (await client.count_unread(), await inbox.count_flagged()) == (1, 1)
        results.append(True)
        await client.process_new(handle)
        assert (await client.count_unread(), await inbox.count_flagged()) == (0, 1)


async def deliver_read(inbox: ImapInbox, *subjects: str) -> None:
    for subject in subjects:
        await inbox.deliver(f"Subject: {subject}\r\n\r\n".encode(), is_read=True)


async def restart_and_poll(
    inbox: ImapInbox, data_dir: Path, **errors: type[Exception]
) -> list[str]:
    """Return the subjects that a new client handles. `errors` says which fail, and how."""
    subjects = []

    async def handle(_uid: str, content: bytes) -> bool:
        subject = content.decode().split()[1]
        if subject in errors:
            raise errors[subject]
        subjects.append(subject)
        return True

    await ImapClient(inbox.url, data_dir).process_new(handle)
    return subjects


async def test_read_email_is_handled_once_unless_it_came_before_the_first_start(
    inbox: ImapInbox, tmp_path: Path
) -> None:
    await inbox.deliver(b"Subject: unread\r\n\r\n")
    await deliver_read(inbox, "old")
    assert await restart_and_poll(inbox, tmp_path) == ["unread"]

    await deliver_read(inbox, "opened")
    assert await restart_and_poll(inbox, tmp_path) == ["opened"]
    assert await restart_and_poll(inbox, tmp_path) == []


async def test_read_email_is_tried_again_after_a_delay_or_a_crash(
    inbox: ImapInbox, tmp_path: Path
) -> None:
    await restart_and_poll(inbox, tmp_path)
    await deliver_read(inbox, "postponed", "handled", "crashing", "last")

    with pytest.raises(RuntimeError):
        await restart_and_poll(inbox, tmp_path, postponed=PostponedError, crashing=RuntimeError)

    assert await restart_and_poll(inbox, tmp_path) == ["postponed", "crashing", "last"]


async def test_renumbered_mailbox_is_like_a_new_one(inbox: ImapInbox, tmp_path: Path) -> None:
    await restart_and_poll(inbox, tmp_path)

    async with serve_imap() as renumbered:
        await deliver_read(renumbered, "old")
        await renumbered.deliver(b"Subject: unread\r\n\r\n")
        assert await restart_and_poll(renumbered, tmp_path) == ["unread"]
        await deliver_read(renumbered, "opened")
        assert await restart_and_poll(renumbered, tmp_path) == ["opened"]


async def test_damaged_progress_is_like_a_first_start(inbox: ImapInbox, tmp_path: Path) -> None:
    (tmp_path / STATE_FILE).write_text("")
    await deliver_read(inbox, "old")
    await inbox.deliver(b"Subject: unread\r\n\r\n")

    assert await restart_and_poll(inbox, tmp_path) == ["unread"]


async def test_download_is_capped_and_given_up_if_it_keeps_breaking(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    fetch, sizes = imap._fetch_by_uid, []

    def fetch_or_break(*arguments: object) -> bytes:
        if not sizes:
            raise ConnectionResetError
        return fetch(*arguments)

    async def handle(_uid: str, content: bytes) -> bool:
        sizes.append(len(content))
        return False

    monkeypatch.setattr(imap, "_fetch_by_uid", fetch_or_break)
    monkeypatch.setattr(imap, "MAX_EMAIL_BYTES", 20)
    async with serve_imap() as inbox:
        for subject in ("Первое", "Второе"):
            await inbox.deliver(make_message(subject))
        client = ImapClient(inbox.url)
        for _ in range(imap.MAX_FETCH_ATTEMPTS):
            with pytest.raises(ConnectionResetError):
                await client.process_new(handle)
        await client.process_new(handle)
    assert sizes == [0, 21]


async def test_wrong_password_raises_an_expected_error() -> None:
    async with serve_imap() as inbox:
        with pytest.raises(IMAP_ERRORS):
            await ImapClient(inbox.url.replace("pass", "word")).count_unread()
