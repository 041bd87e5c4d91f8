"""Polling the mailbox does not log in each time."""

from __future__ import annotations

from unittest.mock import patch

from bot.channels.email.imap import ImapClient
from tests.support.imap_server import serve_imap


async def test_one_login_finds_new_mail_until_the_connection_breaks() -> None:
    found: list[bytes] = []

    async def handle(_uid: str, content: bytes) -> bool:
        found.append(content)
        return True

    async with serve_imap() as inbox:
        client = ImapClient(inbox.url)
        with patch.object(client, "_log_in", wraps=client._log_in) as log_in:
            for count in range(1, 4):
                await inbox.deliver(b"Subject: news\r\n\r\nHello")
                await client.process_unread(handle, stay_logged_in=True)
                assert (len(found), log_in.call_count) == (count, 1)

            client._kept_client.client.shutdown()
            await inbox.deliver(b"Subject: more\r\n\r\nHello")
            await client.process_unread(handle, stay_logged_in=True)
            assert (len(found), log_in.call_count) == (4, 2)
        await client.log_out()
