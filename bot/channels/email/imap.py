"""IMAP client for the mailbox that receives replies and bounces."""

from __future__ import annotations

import imaplib
import re
import ssl
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from urllib.parse import unquote, urlsplit

from imap_tools import AND, BaseMailBox, MailBox, MailBoxStartTls, MailBoxUnencrypted
from imap_tools.consts import MailMessageFlags
from imap_tools.errors import ImapToolsError

from bot.channels.email.mailbox_progress import MailboxProgress
from bot.channels.email.parser import MAX_EMAIL_BYTES
from bot.config.validators import is_loopback
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.lib.threads import run_in_thread
from storage.database import DatabaseUnavailableError

IMAP_TIMEOUT_SECONDS = 20.0
MAX_EMAILS_PER_POLL = 50
MAX_FETCH_ATTEMPTS = 3

IMAP_ERRORS = (ImapToolsError, imaplib.IMAP4.error, OSError)
_NO_PASSWORDS = re.compile(r"basic authentication is disabled|BasicAuthBlocked", re.IGNORECASE)
"""The refusals of Microsoft 365."""


class PostponedError(DatabaseUnavailableError):
    """An email cannot be saved now. It is tried again, and does not hold up the later ones."""


class NoPasswordsError(imaplib.IMAP4.error):
    """The server lets nobody sign in with a password."""


class ImapClient:
    """Connects to `imaps://user:password@host:993` or `imap://host:143`.

    `imap://` uses STARTTLS unless the host is a loopback address.
    """

    def __init__(self, url: str, data_dir: Path | None = None) -> None:
        """`data_dir` is where it remembers, across restarts, which emails it has handled."""
        self._url = urlsplit(url)
        self._progress = MailboxProgress(data_dir)
        self._fetch_attempts: Counter[str] = Counter()
        self._kept_client: BaseMailBox | None = None

    async def process_new(
        self, handle: Callable[[str, bytes], Awaitable[bool]], *, stay_logged_in: bool = False
    ) -> None:
        """Call `handle(uid, content)` for up to MAX_EMAILS_PER_POLL new or unread emails.

        Each is then marked as read, and also flagged if `handle` returns False. The content is cut
        after MAX_EMAIL_BYTES + 1 bytes, and is empty if the server repeatedly fails to return it.
        Raises one of IMAP_ERRORS if the mailbox cannot be read. With `stay_logged_in`, the next
        call uses the same connection, and the caller must `log_out` in the end.
        """
        async with self._session(stay_logged_in=stay_logged_in) as client:
            waiting = await run_in_thread(self._list_waiting, client)
            for uid in map(str, waiting[:MAX_EMAILS_PER_POLL]):
                self._fetch_attempts[uid] += 1
                content = b""
                if self._fetch_attempts[uid] <= MAX_FETCH_ATTEMPTS:
                    content = await run_in_thread(_fetch_by_uid, client, uid)
                del self._fetch_attempts[uid]
                flags = [MailMessageFlags.SEEN]
                try:
                    is_handled = await handle(uid, content)
                except PostponedError:
                    continue
                if not is_handled:
                    flags.append(MailMessageFlags.FLAGGED)
                await run_in_thread(client.flag, uid, flags, True)  # noqa: FBT003
                self._progress.mark_handled(int(uid))

    async def count_unread(self) -> int:
        """Log in and count the unread emails; raises one of IMAP_ERRORS on failure."""
        async with self._session() as client:
            return len(await run_in_thread(client.uids, AND(seen=False)))

    async def fetch_by_subject(self, subject: str) -> bytes:
        """Return an email with this ASCII subject, or b""; raises one of IMAP_ERRORS on failure.

        Changes no flags, so a running bot still processes every unread email.
        """
        async with self._session() as client:
            uids = await run_in_thread(client.uids, AND(subject=subject))
            if not uids:
                return b""
            return await run_in_thread(_fetch_by_uid, client, uids[0])

    async def log_out(self) -> None:
        """Close the connection that was kept, if there is one."""
        if client := self._kept_client:
            self._kept_client = None
            await run_in_thread(_log_out, client)

    @asynccontextmanager
    async def _session(self, *, stay_logged_in: bool = False) -> AsyncIterator[BaseMailBox]:
        if self._kept_client:
            try:  # selecting the inbox again shows what has come, and that the server is there
                await run_in_thread(self._kept_client.folder.set, "INBOX")
            except IMAP_ERRORS:
                await self.log_out()
        client = self._kept_client or await run_in_thread(self._log_in)
        self._kept_client = None
        try:
            yield client
            if stay_logged_in:
                self._kept_client = client
        finally:
            if self._kept_client is not client:
                await run_in_thread(_log_out, client)

    def _list_waiting(self, client: BaseMailBox) -> list[int]:
        unread = client.uids(AND(seen=False))  # first, so that all of them are below UIDNEXT
        status = client.folder.status("INBOX", ("UIDVALIDITY", "UIDNEXT"))
        next_uid = status["UIDNEXT"]
        mailbox = f"{self._url.username} {self._url.hostname} {status['UIDVALIDITY']}"
        first_uid = self._progress.find_first_unhandled(mailbox, next_uid)
        recent = []
        if first_uid < next_uid:
            recent = client.uids(f"UID {first_uid}:{next_uid - 1}")
        return self._progress.update_waiting(
            unread=map(int, unread), recent=map(int, recent), next_uid=next_uid
        )

    def _connect(self) -> BaseMailBox:
        host = self._url.hostname or ""
        is_tls = self._url.scheme == "imaps"
        default_port = 993 if is_tls else 143
        port = self._url.port or default_port
        if is_loopback(host) and not is_tls:
            return MailBoxUnencrypted(host, port, timeout=IMAP_TIMEOUT_SECONDS)
        # Without an explicit context, imaplib verifies neither the certificate nor the host name.
        context = ssl.create_default_context()
        if is_loopback(host):  # its certificate is rarely issued for that name
            context.check_hostname = False
            context.verify_mode = ssl.CERT_NONE
        client_class = MailBox if is_tls else MailBoxStartTls
        return client_class(host, port, timeout=IMAP_TIMEOUT_SECONDS, ssl_context=context)

    def _log_in(self) -> BaseMailBox:
        name = unquote(self._url.username or "")
        password = unquote(self._url.password or "")
        client = self._connect()
        try:
            return _send_password(client, name, password)
        except BaseException:
            client.client.shutdown()
            raise


def _log_out(client: BaseMailBox) -> None:
    try:
        client.logout()
    except IMAP_ERRORS:
        with suppress(OSError):
            client.client.shutdown()


def _send_password(client: BaseMailBox, name: str, password: str) -> BaseMailBox:
    """Log in. LOGIN takes only ASCII, so a name such as bot@кластер.рф goes by AUTHENTICATE."""
    capabilities = client.client.capabilities
    if "LOGINDISABLED" in capabilities and "AUTH=PLAIN" not in capabilities:
        raise NoPasswordsError
    if (name + password).isascii():
        return client.login(name, password)
    return client.login_utf8(name, password)


def _fetch_by_uid(client: BaseMailBox, uid: str) -> bytes:
    """Return an email's raw content without marking it as read.

    This uses imaplib directly, because `BaseMailBox.fetch` would parse the email in this process.
    """
    _, items = client.client.uid("FETCH", uid, f"(BODY.PEEK[]<0.{MAX_EMAIL_BYTES + 1}>)")
    return b"".join(item[1] for item in items if isinstance(item, tuple))


def mailbox_problem(error: Exception) -> Problem:
    """Describe one of IMAP_ERRORS without its message, which may quote the password."""
    detail = type(error).__name__
    if isinstance(error, ssl.SSLCertVerificationError):
        detail = f"the certificate is not trusted: {error.verify_message}"
    if isinstance(error, NoPasswordsError) or _NO_PASSWORDS.search(str(error)):
        detail = "no-passwords"
    return Problem(Text.of("problem-mailbox-down", detail=detail))
