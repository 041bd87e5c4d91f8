"""IMAP client for the mailbox that receives replies and bounces."""

from __future__ import annotations

import imaplib
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from time import monotonic
from urllib.parse import unquote, urlsplit

from imap_tools import AND, BaseMailBox, MailBox, MailBoxStartTls, MailBoxUnencrypted, MailMessage
from imap_tools.consts import MailMessageFlags
from imap_tools.errors import ImapToolsError

from bot.config.validators import is_loopback
from bot.threads import run_in_thread

IMAP_TIMEOUT_SECONDS = 20.0
MAX_EMAILS_PER_POLL = 50

RETRY_DELAY_SECONDS = 600.0
"""Delay before an email that failed to process is tried again."""

IMAP_ERRORS = (ImapToolsError, imaplib.IMAP4.error, OSError)


class ImapClient:
    """Connects to `imaps://user:password@host:993` or `imap://host:143` for each call.

    `imap://` uses STARTTLS unless the host is a loopback address.
    """

    def __init__(self, url: str) -> None:
        self._url = urlsplit(url)
        self._retry_at: dict[str, float] = {}

    async def process_unread(self, handle: Callable[[MailMessage], Awaitable[bool]]) -> None:
        """Pass up to MAX_EMAILS_PER_POLL unread emails to `handle`.

        If it returns True the email is marked as read; otherwise it is skipped for
        RETRY_DELAY_SECONDS. Raises one of IMAP_ERRORS if the mailbox cannot be read.
        """
        async with self._session() as client:
            unread = await run_in_thread(client.uids, AND(seen=False))
            due = [uid for uid in unread if self._retry_at.get(uid, 0.0) <= monotonic()]
            for uid in due[:MAX_EMAILS_PER_POLL]:
                messages = await run_in_thread(_fetch_by_uid, client, uid)
                if all([await handle(message) for message in messages]):
                    await run_in_thread(client.flag, uid, MailMessageFlags.SEEN, True)  # noqa: FBT003
                else:
                    self._retry_at[uid] = monotonic() + RETRY_DELAY_SECONDS

    async def count_unread(self) -> int:
        """Log in and count the unread emails; raises one of IMAP_ERRORS on failure."""
        async with self._session() as client:
            return len(await run_in_thread(client.uids, AND(seen=False)))

    @asynccontextmanager
    async def _session(self) -> AsyncIterator[BaseMailBox]:
        client = await run_in_thread(self._log_in)
        try:
            yield client
        finally:
            with suppress(*IMAP_ERRORS):
                await run_in_thread(client.logout)

    def _connect(self) -> BaseMailBox:
        host, is_tls = self._url.hostname or "", self._url.scheme == "imaps"
        port = self._url.port or (993 if is_tls else 143)
        if is_loopback(host) and not is_tls:
            return MailBoxUnencrypted(host, port, timeout=IMAP_TIMEOUT_SECONDS)
        # Without an explicit context, imaplib verifies neither the certificate nor the host name.
        client_class = MailBox if is_tls else MailBoxStartTls
        return client_class(
            host, port, timeout=IMAP_TIMEOUT_SECONDS, ssl_context=ssl.create_default_context()
        )

    def _log_in(self) -> BaseMailBox:
        client = self._connect()
        try:
            return client.login(
                unquote(self._url.username or ""), unquote(self._url.password or "")
            )
        except BaseException:
            client.client.shutdown()
            raise


def _fetch_by_uid(client: BaseMailBox, uid: str) -> list[MailMessage]:
    """Return a list with the message, or an empty one if it has been deleted meanwhile."""
    return [*client.fetch(AND(uid=uid), mark_seen=False)]
