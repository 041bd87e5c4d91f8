"""SMTP client with connection reuse, and classification of SMTP errors."""

from __future__ import annotations

import asyncio
import re
import time
from contextlib import contextmanager, suppress
from email.utils import parseaddr
from typing import TYPE_CHECKING
from urllib.parse import unquote, urlsplit

import aiosmtplib
from aiosmtplib import errors
from aiosmtplib.errors import SMTPException
from email_validator import EmailNotValidError, validate_email

from bot.channels.email.mime import message
from bot.config.validators import is_loopback
from bot.core.delivery.channel import Failure, NotDelivered, Outcome

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from datetime import datetime

    from bot.address import Address
    from bot.channels.email.rendering import Letter

PATIENCE = 20.0
AT_ONCE = 4
"""More than one, so that a slow delivery does not delay sign-in links."""

STAYS_OPEN = 10.0

NO_SUCH_MAILBOX = frozenset({"0.0", "1.0", "1.1", "1.2", "1.3", "1.6", "1.10", "2.0", "2.1"})
"""RFC 3463 statuses, without the class digit, that mean the address is unusable.

A full mailbox (5.2.2) and a policy rejection (5.7.1) are deliberately absent.
"""

_SAY_NO_MORE = frozenset({550, 551, 553, 556})
_FOR_GOOD = 500
_STATUS = re.compile(r"\b[245]\.(\d{1,3}\.\d{1,3})\b")


class SmtpClient:
    """Sends emails through `smtps://user:password@host:465` or `smtp://host:587`."""

    def __init__(self, url: str, sender: str, *, now: Callable[[], datetime]) -> None:
        """`sender` is the From header: a bare address or `Name <address>`."""
        self._url = urlsplit(url)
        self._sender = sender
        self._now = now
        self._room = asyncio.Semaphore(AT_ONCE)
        self._open: list[tuple[float, aiosmtplib.SMTP]] = []

    async def send(self, to: Address, letter: Letter) -> None:
        """Send one email, reusing an idle connection if there is one.

        Raises:
            DeliveryError: On failure. The outcome can be MAYBE_SENT only once DATA has begun.
        """
        mailbox = _deliverable(to.value)
        made = bytes(message(letter, sender=self._sender, to=mailbox, at=self._now()))
        async with self._room:
            server = await self._connected()
            try:
                with _told(is_under_way=False):
                    await server.mail(parseaddr(self._sender)[1])
                    await server.rcpt(mailbox)
                with _told(is_under_way=True):
                    await server.data(made)
            except BaseException:
                server.close()
                raise
            self._keep(server)

    async def try_out(self) -> None:
        """Connect, log in and disconnect without sending; raises DeliveryError on failure."""
        self._keep(await self._connected())
        await self.close()

    async def close(self) -> None:
        """Close all idle connections."""
        while self._open:
            _, server = self._open.pop()
            with suppress(SMTPException, OSError):
                await server.quit()
            server.close()

    async def _connected(self) -> aiosmtplib.SMTP:
        """Return an idle connection that still responds, or open a new one."""
        while self._open:
            _, server = self._open.pop()
            with suppress(SMTPException, OSError):
                await server.rset()
                return server
            server.close()
        server = self._server()
        try:
            with _told(is_under_way=False):
                await server.connect()
                if self._url.username:
                    name, password = self._url.username, self._url.password or ""
                    await server.login(unquote(name), unquote(password))
        except BaseException:
            server.close()
            raise
        return server

    def _keep(self, server: aiosmtplib.SMTP) -> None:
        self._open.append((time.monotonic(), server))
        asyncio.get_running_loop().call_later(STAYS_OPEN, self._give_up_idle)

    def _give_up_idle(self) -> None:
        old = time.monotonic() - STAYS_OPEN
        for since, server in self._open:
            if since <= old:
                server.close()
        self._open = [(since, server) for since, server in self._open if since > old]

    def _server(self) -> aiosmtplib.SMTP:
        """Require TLS whenever credentials go to a host other than loopback."""
        host, is_tls = self._url.hostname or "", self._url.scheme == "smtps"
        must_encrypt = bool(self._url.username) and not (is_tls or is_loopback(host))
        return aiosmtplib.SMTP(
            hostname=host,
            port=self._url.port or (465 if is_tls else 587),
            use_tls=is_tls,
            start_tls=True if must_encrypt else None,
            timeout=PATIENCE,
        )


def _deliverable(email: str) -> str:
    """Convert the domain to Punycode; raises DeliveryError if there is no valid ASCII form."""
    with suppress(EmailNotValidError):
        if known := validate_email(email, check_deliverability=False).ascii_email:
            return known
    raise NotDelivered(
        Failure(Outcome.RECIPIENT_GONE, detail="not in Latin", why="no such address")
    )


@contextmanager
def _told(*, is_under_way: bool) -> Iterator[None]:
    try:
        yield
    except (SMTPException, OSError) as error:
        raise NotDelivered(failure_of(error, is_under_way=is_under_way)) from None


def failure_of(error: Exception, *, is_under_way: bool) -> Failure:
    """Map an SMTP or network error to a SendFailure, which determines whether to retry.

    If `is_sending_data`, a broken connection means that the email may have been delivered.
    """
    code, said = getattr(error, "code", 0), str(getattr(error, "message", ""))
    detail = f"{type(error).__name__} {code or ''}".strip()
    if _is_about_us(error, said):
        why = "the mail server refuses our name, password or sender"
        return Failure(Outcome.TOKEN_BAD, detail=detail, why=why)
    if isinstance(error, errors.SMTPRecipientRefused | errors.SMTPDataError):
        return Failure(_refusal(code, said), detail=detail, why="no such address")
    outcome = Outcome.MAYBE_SENT if is_under_way else Outcome.SURELY_NOT_SENT
    return Failure(outcome, detail=detail)


def _is_about_us(error: Exception, said: str) -> bool:
    """Return whether the server would reject our emails to any recipient."""
    is_refused = isinstance(error, errors.SMTPAuthenticationError | errors.SMTPSenderRefused)
    is_for_good = getattr(error, "code", 0) >= _FOR_GOOD
    return is_for_good and (is_refused or "relay" in said.lower())


def _refusal(code: int, said: str) -> Outcome:
    if code < _FOR_GOOD or "5.2.2" in said:
        return Outcome.SURELY_NOT_SENT
    status = _STATUS.search(said)
    is_gone = status[1] in NO_SUCH_MAILBOX if status else code in _SAY_NO_MORE
    return Outcome.RECIPIENT_GONE if is_gone else Outcome.PAYLOAD_BAD
