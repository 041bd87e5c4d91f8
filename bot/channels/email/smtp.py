"""SMTP client that reuses connections, and pauses while the server refuses all email."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from datetime import datetime, timedelta
from email.utils import parseaddr
from pathlib import Path
from urllib.parse import unquote, urlsplit

import aiosmtplib
from aiosmtplib.errors import SMTPException
from email_validator import EmailNotValidError, validate_email

from bot.channels.email import refusals
from bot.channels.email.mime import build_mime_message
from bot.channels.email.outage import MAX_PAUSE, Outage, OutageRecord
from bot.channels.email.refusals import Cause, SmtpFailure, Stage, Verdict
from bot.channels.email.rendering import OutgoingEmail
from bot.config.settings import Settings
from bot.config.validators import is_loopback
from bot.framework.records.models import EmailFault
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome

SMTP_TIMEOUT_SECONDS = 20.0
DATA_TIMEOUT_SECONDS = 600.0
"""How long the server may take to accept a text. Giving up sooner makes duplicates.

Source: RFC 5321, 4.5.3.2.6.
"""
MAX_CONNECTIONS = 4
"""The most connections at once. With only one, a slow delivery would delay sign-in codes."""

IDLE_TIMEOUT_SECONDS = 10.0
CHECK_INTERVAL = timedelta(hours=1)
"""How often the login is checked while it works. Providers limit logins too."""


class _StepFailedError(Exception):
    def __init__(self, failure: SmtpFailure) -> None:
        super().__init__(failure.detail)
        self.failure = failure


class SmtpClient:
    """Sends emails through `smtps://user:password@host:465` or `smtp://host:587`.

    During an outage it tries one email after each pause, and fails the others without connecting.
    """

    def __init__(
        self, url: str, sender: str, *, now: Callable[[], datetime], data_dir: Path | None = None
    ) -> None:
        """Create the client.

        Args:
            sender: The From header: a bare address or `Name <address>`.
            data_dir: Where a daily limit is remembered for other processes.
        """
        self._url = urlsplit(url)
        self._sender = sender
        self._own_address = parseaddr(sender)[1]
        self._now = now
        self._connection_slots = asyncio.Semaphore(MAX_CONNECTIONS)
        self._trial_lock = asyncio.Lock()
        """Held by the one attempt that sees whether an outage is over."""
        self._idle: list[tuple[float, aiosmtplib.SMTP]] = []
        """The open connections that are not in use, each with the time of its release."""
        account = f"{self._url.username or ''}@{self._url.hostname}:{self._url.port or ''}"
        self._outages = OutageRecord(account, data_dir, now)

    @classmethod
    def from_settings(cls, settings: Settings, now: Callable[[], datetime]) -> SmtpClient:
        url = settings.mail_url.get_secret_value()
        return cls(url, settings.mail_from, now=now, data_dir=settings.data_dir)

    def find_outage(self) -> Outage | None:
        """Return why no email can be sent; None if the server worked at the last attempt."""
        return self._outages.current

    async def monitor(self) -> None:
        """Keep `find_outage` current while nothing is being sent. Runs until cancelled."""
        while True:
            with suppress(DeliveryError):
                await self.check_login()
            checked_at = self._now()
            while not self._is_check_due(checked_at):  # noqa: ASYNC110 - the clock may be moved
                await asyncio.sleep(1)

    def _is_check_due(self, checked_at: datetime) -> bool:
        interval = MAX_PAUSE if self.find_outage() else CHECK_INTERVAL
        return abs(self._now() - checked_at) >= interval

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        """Send one email, reusing an idle connection if there is one.

        Raises:
            DeliveryError: On failure. The outcome can be MAYBE_SENT only once DATA has begun.
        """
        recipient = _to_ascii_address(to.value)
        message = build_mime_message(email, sender=self._sender, to=recipient, sent_at=self._now())
        async with self._take_turn() as outage:
            if outage and self._outages.is_paused():
                raise DeliveryError(outage.failure)
            try:
                verdict = await self._submit(recipient, bytes(message))
            except _StepFailedError as error:
                raise self._refusal(refusals.as_outage(error.failure), at_login=True) from None
            if verdict:
                raise self._refusal(verdict, at_login=False)
            self._outages.record_success(outage)

    async def check_login(self) -> None:
        """Log in, name the sender and a recipient, and disconnect without sending.

        The recipient is our own address. It is named because Postfix, for one, refuses a sender
        only then. Nothing is tried during the pause after a daily limit.

        Raises:
            DeliveryError: If no email can be sent; `find_outage` then says why.
        """
        async with self._take_turn() as outage:
            if outage and outage.cause is Cause.DAILY_LIMIT and self._outages.is_paused():
                raise DeliveryError(outage.failure)
            try:
                async with self._mail_transaction() as connection:
                    failure = await _name_recipient(connection, self._own_address)
            except _StepFailedError as error:
                raise self._refusal(refusals.as_outage(error.failure), at_login=True) from None
            finally:
                await self.close()
            if failure and (verdict := refusals.judge_own_address(failure)):
                raise self._refusal(verdict, at_login=True)
            # Only an email proves that a limit has ended, but there may be none left to send.
            if outage and (outage.is_seen_at_login or self._now() > outage.retry_at + MAX_PAUSE):
                self._outages.record_success(outage)

    def _refusal(self, verdict: Verdict, *, at_login: bool) -> DeliveryError:
        return DeliveryError(self._outages.record_failure(verdict, is_seen_at_login=at_login))

    @asynccontextmanager
    async def _take_turn(self) -> AsyncIterator[Outage | None]:
        """Wait for a free connection, or for the only one during an outage, which is yielded."""
        async with self._connection_slots, AsyncExitStack() as locks:
            if self._outages.current:
                await locks.enter_async_context(self._trial_lock)
            if self._outages.current is None:
                await locks.aclose()
            yield self._outages.current

    async def _submit(self, recipient: str, content: bytes) -> Verdict | None:
        """Return None if the server has accepted the email.

        Raises:
            _StepFailedError: On a failure before the recipient was named.
        """
        async with self._mail_transaction() as connection:
            if failure := await _name_recipient(connection, recipient):
                if verdict := refusals.judge_recipient(failure):
                    return verdict
                own_failure = await _name_recipient(connection, self._own_address)
                return refusals.compare_with_own_address(failure, own_failure)
            try:
                await connection.data(content, timeout=DATA_TIMEOUT_SECONDS)
            except (SMTPException, OSError) as error:
                return refusals.judge_data(SmtpFailure.of(error, Stage.DATA))
        return None

    @asynccontextmanager
    async def _mail_transaction(self) -> AsyncIterator[aiosmtplib.SMTP]:
        """Yield a connection after MAIL FROM; raises _StepFailedError on a failure up to there."""
        connection = await self._acquire()
        try:
            with _step(Stage.SENDER):
                await connection.mail(self._own_address)
            yield connection
        except BaseException:
            connection.close()
            raise
        self._release(connection)

    async def close(self) -> None:
        """Close all idle connections."""
        while self._idle:
            _, connection = self._idle.pop()
            with suppress(SMTPException, OSError):
                await connection.quit()
            connection.close()

    async def _acquire(self) -> aiosmtplib.SMTP:
        """Return an idle connection that still responds, or open a new one."""
        while self._idle:
            _, connection = self._idle.pop()
            with suppress(SMTPException, OSError):
                await connection.rset()
                return connection
            connection.close()
        connection = self._create_connection()
        try:
            with _step(Stage.CONNECTION):
                await connection.connect()
            if self._url.username:
                name = unquote(self._url.username)
                password = unquote(self._url.password or "")
                with _step(Stage.LOGIN):
                    await connection.login(name, password)
        except BaseException:
            connection.close()
            raise
        return connection

    def _release(self, connection: aiosmtplib.SMTP) -> None:
        self._idle.append((time.monotonic(), connection))
        asyncio.get_running_loop().call_later(IDLE_TIMEOUT_SECONDS, self._close_expired)

    def _close_expired(self) -> None:
        cutoff = time.monotonic() - IDLE_TIMEOUT_SECONDS
        for since, connection in self._idle:
            if since <= cutoff:
                connection.close()
        self._idle = [(since, connection) for since, connection in self._idle if since > cutoff]

    def _create_connection(self) -> aiosmtplib.SMTP:
        """Create a connection that requires TLS if credentials go to a host other than loopback.

        The certificate of a relay on loopback is not checked: it is rarely issued for that name.
        """
        host = self._url.hostname or ""
        is_tls = self._url.scheme == "smtps"
        default_port = 465 if is_tls else 587
        must_encrypt = bool(self._url.username) and not (is_tls or is_loopback(host))
        start_tls = True if must_encrypt else None  # None means "if the server offers it"
        return aiosmtplib.SMTP(
            hostname=host,
            port=self._url.port or default_port,
            use_tls=is_tls,
            start_tls=start_tls,
            validate_certs=not is_loopback(host),
            timeout=SMTP_TIMEOUT_SECONDS,
        )


def _to_ascii_address(email: str) -> str:
    """Convert the domain to Punycode; raises DeliveryError if there is no valid ASCII form."""
    with suppress(EmailNotValidError):
        if ascii_address := validate_email(email, check_deliverability=False).ascii_email:
            return ascii_address
    reason = EmailFault.NO_SUCH_ADDRESS
    raise DeliveryError(
        SendFailure(SendOutcome.RECIPIENT_GONE, detail="no ASCII form", reason=reason)
    )


async def _name_recipient(connection: aiosmtplib.SMTP, address: str) -> SmtpFailure | None:
    """Send RCPT, and return None if the server accepts it."""
    try:
        await connection.rcpt(address)
    except (SMTPException, OSError) as error:
        return SmtpFailure.of(error, Stage.RECIPIENT)
    return None


@contextmanager
def _step(stage: Stage) -> Iterator[None]:
    try:
        yield
    except (SMTPException, OSError) as error:
        raise _StepFailedError(SmtpFailure.of(error, stage)) from None
