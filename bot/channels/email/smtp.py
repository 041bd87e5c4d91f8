"""SMTP client with connection reuse, and classification of SMTP errors."""

from __future__ import annotations

import asyncio
import re
import time
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from datetime import datetime, timedelta
from email.utils import parseaddr
from urllib.parse import unquote, urlsplit

import aiosmtplib
import structlog
from aiosmtplib import errors
from aiosmtplib.errors import SMTPException
from email_validator import EmailNotValidError, validate_email

from bot.channels.email.bounces import is_unknown_mailbox
from bot.channels.email.mime import build_mime_message
from bot.channels.email.rendering import OutgoingEmail
from bot.config.validators import is_loopback
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome

SMTP_TIMEOUT_SECONDS = 20.0
MAX_CONNECTIONS = 4
"""The most connections at once. With only one, a slow delivery would delay sign-in codes."""

IDLE_TIMEOUT_SECONDS = 10.0
CHECK_INTERVAL = timedelta(minutes=1)

_SERVICE_UNAVAILABLE_CODE = 421
_MIN_PERMANENT_CODE = 500
_MAX_RESPONSE_CHARS = 1000
_NO_PASSWORDS = re.compile(
    r"basic authentication is|SmtpClientAuthentication is disabled|no suitable authentication"
    r"|5\.7\.139\b(?!.*credentials were incorrect)",
    re.IGNORECASE,
)
"""The refusals of Microsoft 365, and aiosmtplib's error for a server that offers only OAuth."""

log = structlog.get_logger("veche.smtp")


class SmtpClient:
    """Sends emails through `smtps://user:password@host:465` or `smtp://host:587`."""

    def __init__(self, url: str, sender: str, *, now: Callable[[], datetime]) -> None:
        """Create the client. `sender` is the From header: a bare address or `Name <address>`."""
        self._url = urlsplit(url)
        self._sender = sender
        self._now = now
        self._connection_slots = asyncio.Semaphore(MAX_CONNECTIONS)
        self._idle: list[tuple[float, aiosmtplib.SMTP]] = []
        """The open connections that are not in use, each with the time of its release."""
        self._problem = ""

    def readiness_problems(self) -> list[str]:
        """Return why the server could not be used at the last attempt; empty if it could."""
        return [self._problem] if self._problem else []

    async def monitor(self) -> None:
        """Keep `readiness_problems` current while nothing is being sent. Runs until cancelled."""
        while True:
            with suppress(DeliveryError):
                await self.check_login()
            checked_at = self._now()
            while abs(self._now() - checked_at) < CHECK_INTERVAL:  # noqa: ASYNC110 - the clock may be moved
                await asyncio.sleep(1)

    async def send(self, to: Address, email: OutgoingEmail) -> None:
        """Send one email, reusing an idle connection if there is one.

        Raises:
            DeliveryError: On failure. The outcome can be MAYBE_SENT only once DATA has begun.
        """
        recipient = _to_ascii_address(to.value)
        message = build_mime_message(email, sender=self._sender, to=recipient, sent_at=self._now())
        async with self._mail_transaction() as connection:
            with _translate_errors(is_sending_data=False):
                await connection.rcpt(recipient)
            with _translate_errors(is_sending_data=True):
                await connection.data(bytes(message))

    async def check_login(self) -> None:
        """Log in, name the sender and disconnect without sending; may raise DeliveryError."""
        async with self._mail_transaction():
            pass
        await self.close()

    @asynccontextmanager
    async def _mail_transaction(self) -> AsyncIterator[aiosmtplib.SMTP]:
        """Yield a connection after MAIL FROM. A failure up to there affects every recipient."""
        async with self._connection_slots, AsyncExitStack() as on_failure:
            try:
                connection = await self._acquire()
                on_failure.callback(connection.close)
                with _translate_errors(is_sending_data=False):
                    await connection.mail(parseaddr(self._sender)[1])
            except DeliveryError as error:
                self._problem = error.failure.reason or "the mail server does not answer"
                log.warning(self._problem, reason=error.failure.detail)
                raise
            self._problem = ""
            yield connection
            on_failure.pop_all()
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
            with _translate_errors(is_sending_data=False):
                await connection.connect()
                if self._url.username:
                    name = unquote(self._url.username)
                    password = unquote(self._url.password or "")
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
    raise DeliveryError(
        SendFailure(SendOutcome.RECIPIENT_GONE, detail="no ASCII form", reason="no such address")
    )


@contextmanager
def _translate_errors(*, is_sending_data: bool) -> Iterator[None]:
    try:
        yield
    except (SMTPException, OSError) as error:
        raise DeliveryError(classify_smtp_error(error, is_sending_data=is_sending_data)) from None


def classify_smtp_error(error: Exception, *, is_sending_data: bool) -> SendFailure:
    """Map an SMTP or network error to a SendFailure, which determines whether to retry.

    If `is_sending_data`, a broken connection means that the email may have been delivered.
    """
    code = getattr(error, "code", 0)
    response = str(getattr(error, "message", ""))
    detail = f"{type(error).__name__} {code or ''}".strip()
    is_about_email = isinstance(error, errors.SMTPRecipientRefused | errors.SMTPDataError)
    if not is_about_email and _NO_PASSWORDS.search(response[:_MAX_RESPONSE_CHARS]):
        return SendFailure(SendOutcome.UNAUTHORISED, detail=detail, reason="no-passwords")
    is_refused = isinstance(error, errors.SMTPAuthenticationError | errors.SMTPSenderRefused)
    if is_refused and code >= _MIN_PERMANENT_CODE:
        reason = "the mail server refuses our name, password or sender"
        return SendFailure(SendOutcome.UNAUTHORISED, detail=detail, reason=reason)
    if is_about_email:
        return SendFailure(
            _rejection_outcome(code, response[:_MAX_RESPONSE_CHARS]),
            detail=detail,
            reason="no such address",
            is_recipient_refused=not is_sending_data and code != _SERVICE_UNAVAILABLE_CODE,
        )
    outcome = SendOutcome.MAYBE_SENT if is_sending_data else SendOutcome.NOT_SENT
    return SendFailure(outcome, detail=detail)


def _rejection_outcome(code: int, response: str) -> SendOutcome:
    is_mailbox_full = "5.2.2" in response
    if code < _MIN_PERMANENT_CODE or is_mailbox_full:
        return SendOutcome.NOT_SENT
    if is_unknown_mailbox(response):
        return SendOutcome.RECIPIENT_GONE
    return SendOutcome.REJECTED
