"""A mail server for tests: it speaks SMTP over a socket, and refuses or hangs up when told."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from email import message_from_bytes, policy
from email.message import EmailMessage
from typing import Any

from aiosmtpd.smtp import SMTP

from bot.channels.email.smtp import SmtpClient

SENDER = "Кластер «Обской» <cluster@example.org>"


@dataclass
class MailServer:
    """Takes letters; `refuses` answers an address, `says` the next letters, "" hangs up.

    A hang-up after "+" takes the letter first: its sender never hears of that.
    """

    refuses: dict[str, str] = field(default_factory=dict)
    says: list[str] = field(default_factory=list)
    took: list[tuple[str, EmailMessage]] = field(default_factory=list)
    connections: int = 0
    port: int = 0

    @property
    def url(self) -> str:
        return f"smtp://127.0.0.1:{self.port}"

    def letters_to(self, address: str) -> list[EmailMessage]:
        return [letter for to, letter in self.took if to == address]

    async def handle_RCPT(self, _server, _session, envelope, address: str, _options) -> str:  # noqa: N802
        if address in self.refuses:
            return self.refuses[address]
        envelope.rcpt_tos.append(address)
        return "250 2.1.5 OK"

    async def handle_DATA(self, server: Any, _session, envelope) -> str:  # noqa: N802
        said = self.says.pop(0) if self.says else "250 2.0.0 taken"
        if said.startswith(("2", "+")):
            letter = message_from_bytes(envelope.content, policy=policy.default)
            self.took.append((envelope.rcpt_tos[0], letter))
        if said in {"", "+"}:
            server.transport.abort()
        return said or "421 gone"


@asynccontextmanager
async def mail_server() -> AsyncIterator[MailServer]:
    mail = MailServer()

    def connected() -> SMTP:
        mail.connections += 1
        return SMTP(mail, hostname="mail.example.org", enable_SMTPUTF8=True)

    server = await asyncio.get_running_loop().create_server(connected, "127.0.0.1", 0)
    mail.port = server.sockets[0].getsockname()[1]
    async with server:
        yield mail


@asynccontextmanager
async def post_office(mail: MailServer, now: Any) -> AsyncIterator[SmtpClient]:
    office = SmtpClient(mail.url, SENDER, now=now)
    yield office
    await office.close()
