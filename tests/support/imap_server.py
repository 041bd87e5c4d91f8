"""A mailbox for tests: a real IMAP server in this process, and letters that people put into it."""

from __future__ import annotations

import asyncio
from argparse import Namespace
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from email.message import EmailMessage
from email.policy import SMTP

from imap_tools import AND, MailBoxUnencrypted
from pymap.backend.dict import DictBackend
from pymap.imap import IMAPService
from pysasl.hashing import BuiltinHash

from tests.support.bot_process import free_port
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

USER, PASSWORD = "cluster@example.org", "a:pass/word"


class TestMailbox:
    """The mailbox as its owner sees it in a mail program."""

    __test__ = False

    def __init__(self, port: int) -> None:
        self._port = port
        self.url = f"imap://cluster%40example.org:a%3Apass%2Fword@127.0.0.1:{port}"

    async def put(self, letter: EmailMessage | bytes) -> None:
        """Let a letter arrive."""
        content = letter if isinstance(letter, bytes) else letter.as_bytes(policy=SMTP)
        await asyncio.to_thread(self._put, content)

    async def unread(self) -> int:
        return await asyncio.to_thread(self._unread)

    async def leave_unread(self) -> None:
        """Let everything look as if nobody had read it: so it is after a kill."""
        await asyncio.to_thread(self._leave_unread)

    def _put(self, content: bytes) -> None:
        with self._opened() as box:
            box.append(content, "INBOX")

    def _unread(self) -> int:
        with self._opened() as box:
            return len(box.uids(AND(seen=False)))

    def _leave_unread(self) -> None:
        with self._opened() as box:
            box.flag(box.uids(), "\\Seen", False)

    def _opened(self) -> MailBoxUnencrypted:
        return MailBoxUnencrypted("127.0.0.1", self._port, timeout=HANG_TIMEOUT_SECONDS).login(
            USER, PASSWORD
        )


@asynccontextmanager
async def mailbox() -> AsyncIterator[TestMailbox]:
    port = free_port()
    settings = {"host": "127.0.0.1", "port": port, "debug": False, "cert": None, "key": None}
    settings |= {"tls": False, "proxy_protocol": None, "passlib_cfg": None}
    settings |= {"inherited_sockets": None, "demo_data": False}
    user = {"demo_user": USER, "demo_password": PASSWORD}
    quick = BuiltinHash(rounds=1)  # no password here is worth a guess
    backend, config = await DictBackend.init(Namespace(**settings, **user), hash_context=quick)
    config.apply_context()
    async with AsyncExitStack() as stack:
        await backend.start(stack)
        await IMAPService(backend, config).start(stack)
        yield TestMailbox(port)
