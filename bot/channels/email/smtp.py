"""The mail server: takes letter after letter, and says plainly what became of each."""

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
"""Connections at the same time; a slow one does not hold up whoever waits for a link."""

STAYS_OPEN = 10.0
"""Seconds without a letter after which a connection is given up."""

NO_SUCH_MAILBOX = frozenset({"0.0", "1.0", "1.1", "1.2", "1.3", "1.6", "1.10", "2.0", "2.1"})
"""Statuses of RFC 3463 that speak of the address; 5.2.2 is a full mailbox, 5.7.1 a suspicion."""

_SAY_NO_MORE = frozenset({550, 551, 553, 556})
_FOR_GOOD = 500
_STATUS = re.compile(r"\b[245]\.(\d{1,3}\.\d{1,3})\b")


class SmtpClient:
    """Hands letters to an SMTP server: `smtps://user:password@host:465` or `smtp://host:587`."""

    def __init__(self, url: str, sender: str, *, now: Callable[[], datetime]) -> None:
        """Write as `sender`; letters that follow one another share a connection."""
        self._url = urlsplit(url)
        self._sender = sender
        self._now = now
        self._room = asyncio.Semaphore(AT_ONCE)
        self._open: list[tuple[float, aiosmtplib.SMTP]] = []

    async def send(self, to: Address, letter: Letter) -> None:
        """Send a letter; raises NotDelivered, «maybe» only once the words were on their way."""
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
        """Log in and send nothing; raises NotDelivered."""
        self._keep(await self._connected())
        await self.close()

    async def close(self) -> None:
        """Take leave of the server."""
        while self._open:
            _, server = self._open.pop()
            with suppress(SMTPException, OSError):
                await server.quit()
            server.close()

    async def _connected(self) -> aiosmtplib.SMTP:
        """Return a connection that is known to work: one that is open, or a new one."""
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
        """Return a new connection; a password travels encrypted, but within this computer."""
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
    """Write an address as every mail server takes it, with the domain «пример.рф» in Latin."""
    with suppress(EmailNotValidError):
        if known := validate_email(email, check_deliverability=False).ascii_email:
            return known
    raise NotDelivered(
        Failure(Outcome.RECIPIENT_GONE, detail="not in Latin", why="no such address")
    )


@contextmanager
def _told(*, is_under_way: bool) -> Iterator[None]:
    """Say in our words what went wrong."""
    try:
        yield
    except (SMTPException, OSError) as error:
        raise NotDelivered(failure_of(error, is_under_way=is_under_way)) from None


def failure_of(error: Exception, *, is_under_way: bool) -> Failure:
    """Say what follows from an error; `is_under_way` once the words had left."""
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
    """Tell whether no letter at all would go: nothing follows for this one person."""
    is_refused = isinstance(error, errors.SMTPAuthenticationError | errors.SMTPSenderRefused)
    is_for_good = getattr(error, "code", 0) >= _FOR_GOOD
    return is_for_good and (is_refused or "relay" in said.lower())


def _refusal(code: int, said: str) -> Outcome:
    if code < _FOR_GOOD or "5.2.2" in said:
        return Outcome.SURELY_NOT_SENT
    status = _STATUS.search(said)
    is_gone = status[1] in NO_SUCH_MAILBOX if status else code in _SAY_NO_MORE
    return Outcome.RECIPIENT_GONE if is_gone else Outcome.PAYLOAD_BAD
