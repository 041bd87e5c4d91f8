"""An in-process IMAP server with one mailbox."""

from __future__ import annotations

import asyncio
from argparse import Namespace
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from email.message import EmailMessage
from email.policy import SMTP
from functools import cache

from imap_tools import AND, MailBoxUnencrypted
from proxyprotocol.sock import SocketInfoLocal
from pymap.backend.dict import DictBackend
from pymap.imap import IMAPServer
from pysasl import SASLAuth
from pysasl.hashing import BuiltinHash

from tests.support.bot_process import free_port
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

USER, PASSWORD = "cluster@example.org", "a:pass/word"

SASLAuth.defaults = cache(SASLAuth.defaults)  # or each connection scans all installed packages


class ImapInbox:
    """An IMAP client that fills and inspects the inbox which the bot polls."""

    def __init__(self, port: int) -> None:
        self._port = port
        self.url = f"imap://cluster%40example.org:a%3Apass%2Fword@127.0.0.1:{port}"

    async def deliver(self, message: EmailMessage | bytes, *, is_read: bool = False) -> None:
        content = message if isinstance(message, bytes) else message.as_bytes(policy=SMTP)
        await asyncio.to_thread(self._deliver, content, ["\\Seen"] if is_read else [])

    async def count_unread(self) -> int:
        return await asyncio.to_thread(self._count, AND(seen=False))

    async def count_flagged(self) -> int:
        return await asyncio.to_thread(self._count, AND(flagged=True))

    async def mark_all_unread(self) -> None:
        """Clear the Seen flags, as if the bot had been killed before it set them."""
        await asyncio.to_thread(self._mark_all_unread)

    def _deliver(self, content: bytes, flags: list[str]) -> None:
        with self._connect() as client:
            client.append(content, "INBOX", flag_set=flags)

    def _count(self, criteria: AND) -> int:
        with self._connect() as client:
            return len(client.uids(criteria))

    def _mark_all_unread(self) -> None:
        with self._connect() as client:
            client.flag(client.uids(), "\\Seen", False)

    def _connect(self) -> MailBoxUnencrypted:
        return MailBoxUnencrypted("127.0.0.1", self._port, timeout=HANG_TIMEOUT_SECONDS).login(
            USER, PASSWORD
        )


@asynccontextmanager
async def serve_imap() -> AsyncIterator[ImapInbox]:
    """Run an IMAP server on a free port and yield its empty inbox."""
    port = free_port()
    settings = {"host": "127.0.0.1", "port": port, "debug": False, "cert": None, "key": None}
    settings |= {"tls": False, "proxy_protocol": None, "passlib_cfg": None}
    settings |= {"inherited_sockets": None, "demo_data": False}
    user = {"demo_user": USER, "demo_password": PASSWORD}
    fast_hash = BuiltinHash(rounds=1)  # keeps logins fast
    backend, config = await DictBackend.init(Namespace(**settings, **user), hash_context=fast_hash)
    config.apply_context()
    server = IMAPServer(backend.login, config)

    # pymap's IMAPService keeps no reference to a connection's task, so Python 3.13 may collect it.
    async def serve_connection(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await server(reader, writer, SocketInfoLocal(writer))

    async with AsyncExitStack() as stack:
        await backend.start(stack)
        listener = await asyncio.start_server(serve_connection, "127.0.0.1", port)
        await stack.enter_async_context(listener)
        yield ImapInbox(port)
