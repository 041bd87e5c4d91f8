"""An idle bot seldom logs in to the mail servers."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from unittest.mock import patch

import pytest

from bot.channels.email.imap import ImapClient
from tests.support.imap_server import serve_imap
from tests.support.smtp_server import open_smtp_client, serve_smtp
from tests.support.world import Clock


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
                await client.process_new(handle, stay_logged_in=True)
                assert (len(found), log_in.call_count) == (count, 1)

            client._kept_client.client.shutdown()
            await inbox.deliver(b"Subject: more\r\n\r\nHello")
            await client.process_new(handle, stay_logged_in=True)
            assert (len(found), log_in.call_count) == (4, 2)
        await client.log_out()


async def test_idle_bot_checks_its_smtp_login_hourly() -> None:
    clock = Clock()

    async def pass_a_minute(_seconds: float) -> None:
        clock.tick(minutes=1)
        if clock.now() - start > timedelta(hours=3, minutes=30):
            raise asyncio.CancelledError

    start = clock.now()
    async with serve_smtp() as mail, open_smtp_client(mail, clock.now) as client:
        with patch("asyncio.sleep", pass_a_minute), pytest.raises(asyncio.CancelledError):
            await client.monitor()
    assert mail.connections == 4
