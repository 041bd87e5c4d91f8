"""An in-process SMTP server with scripted failures."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from email import message_from_bytes, policy
from email.message import EmailMessage
from pathlib import Path
from typing import Any

from aiosmtpd.smtp import SMTP

from bot.channels.email.smtp import SmtpClient

SENDER = "Кластер «Обской» <cluster@example.org>"

TRY_LATER = "451 4.3.0 Try again later"
TOO_FAST = "451 4.7.1 Ratelimit exceeded for mailbox cluster@example.org. Try again later"
GMAIL_DAILY_LIMIT = "550 5.4.5 Daily user sending quota exceeded. s5sm12197523qke.120 - gsmtp"
YANDEX_BLOCK = "554 5.7.1 Message rejected under suspicion of SPAM; https://ya.cc/1IrBc"
POSTFIX_FOREIGN_SENDER = (
    "553 5.7.1 <cluster@example.org>: Sender address rejected: not owned by user bot@example.org"
)
"""Postfix gives this answer only to RCPT."""
NO_SUCH_USER = "550 5.1.1 Recipient address rejected: User unknown"


@dataclass
class Limit:
    """A provider's limit on the emails that it accepts within any `period`."""

    count: int
    period: timedelta
    response: str
    """The answer to DATA over the limit."""
    block: timedelta = timedelta(0)
    """For how long each refused attempt blocks the mailbox anew, as at Yandex."""
    blocked_until: datetime | None = None

    def refuses(self, accepted_at: list[datetime], now: datetime) -> bool:
        is_blocked = self.blocked_until is not None and now < self.blocked_until
        if not is_blocked and sum(now - at < self.period for at in accepted_at) < self.count:
            return False
        self.blocked_until = now + self.block
        return True


@dataclass
class FakeSmtpServer:
    """An aiosmtpd handler that records the emails it accepts."""

    rejected_recipients: dict[str, str] = field(default_factory=dict)
    """Address -> SMTP response to its RCPT command."""
    responses: list[str] = field(default_factory=list)
    """Responses to the next DATA commands; after them, emails are accepted.

    "" drops the connection. "+" accepts the email and then drops the connection.
    """
    received: list[tuple[str, EmailMessage]] = field(default_factory=list)
    """(recipient, email) pairs, oldest first."""
    sender_response: str = ""
    """If not empty, the refusal of every MAIL command."""
    recipient_response: str = ""
    """If not empty, the refusal of every RCPT command."""
    limits: list[Limit] = field(default_factory=list)
    before_answer: Callable[[], Awaitable[None]] | None = None
    """Awaited once, between taking the next email and saying so."""
    now: Callable[[], datetime] = lambda: datetime.now(UTC)
    accepted_at: list[datetime] = field(default_factory=list)
    """When each of `received` came."""
    refused_at: list[datetime] = field(default_factory=list)
    """When one of `limits` refused an email."""
    connections: int = 0
    port: int = 0

    @property
    def url(self) -> str:
        return f"smtp://127.0.0.1:{self.port}"

    def emails_to(self, address: str) -> list[EmailMessage]:
        return [message for to, message in self.received if to == address]

    async def handle_MAIL(self, _server, _session, envelope, address: str, _options) -> str:  # noqa: N802
        if self.sender_response:
            return self.sender_response
        envelope.mail_from = address
        return "250 2.1.0 OK"

    async def handle_RCPT(self, _server, _session, envelope, address: str, _options) -> str:  # noqa: N802
        if self.recipient_response:
            return self.recipient_response
        if address in self.rejected_recipients:
            return self.rejected_recipients[address]
        envelope.rcpt_tos.append(address)
        return "250 2.1.5 OK"

    async def handle_DATA(self, server: Any, _session, envelope) -> str:  # noqa: N802
        for limit in self.limits:
            if limit.refuses(self.accepted_at, self.now()):
                self.refused_at.append(self.now())
                return limit.response
        response = self.responses.pop(0) if self.responses else "250 2.0.0 taken"
        if response.startswith(("2", "+")):
            message = message_from_bytes(envelope.content, policy=policy.default)
            self.received.append((envelope.rcpt_tos[0], message))
            self.accepted_at.append(self.now())
            wait, self.before_answer = self.before_answer, None
            if wait:
                await wait()
        if response in {"", "+"}:
            server.transport.abort()
        return response or "421 gone"


@asynccontextmanager
async def serve_smtp(port: int = 0) -> AsyncIterator[FakeSmtpServer]:
    """Run a fake SMTP server on a loopback port, by default a free one."""
    mail = FakeSmtpServer()

    def on_connect() -> SMTP:
        mail.connections += 1
        return SMTP(mail, hostname="mail.example.org", enable_SMTPUTF8=True, timeout=3600)

    server = await asyncio.get_running_loop().create_server(on_connect, "127.0.0.1", port)
    mail.port = server.sockets[0].getsockname()[1]
    async with server:
        yield mail


@asynccontextmanager
async def open_smtp_client(
    mail: FakeSmtpServer, now: Any, data_dir: Path | None = None
) -> AsyncIterator[SmtpClient]:
    """Yield the product's SMTP client, configured for the fake server, which gets its clock."""
    mail.now = now
    client = SmtpClient(mail.url, SENDER, now=now, data_dir=data_dir)
    yield client
    await client.close()
