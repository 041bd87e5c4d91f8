"""The IMAP and SMTP clients send the password only to a server with a valid certificate.

A server on loopback may have any certificate.
"""

from __future__ import annotations

import asyncio
import ssl
from contextlib import closing, suppress
from pathlib import Path

import pytest

from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from bot.channels.email.smtp import SmtpClient
from bot.runtime.delivery.channel import DeliveryError
from tests.support.certificate import CERTIFICATE_AND_KEY
from tests.support.world import Clock

SMTP_REPLIES = {
    b"EHLO": b"250-localhost\r\n250-STARTTLS\r\n250 AUTH PLAIN\r\n",
    b"STARTTLS": b"220 ready\r\n",
}


class LoginRecorder:
    """A minimal IMAP or SMTP server that hangs up once it has received credentials."""

    def __init__(self, scheme: str, certificate: Path) -> None:
        self.is_imap = scheme.startswith("imap")
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(certificate)
        self.got_password = False

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError):
            writer.write(b"* OK\r\n" if self.is_imap else b"220 localhost\r\n")
            while words := (await reader.readline()).split():
                if b"LOGIN" in words or b"AUTH" in words:
                    self.got_password = True
                    writer.transport.abort()
                    return
                if self.is_imap:
                    writer.write(b"* CAPABILITY IMAP4rev1 STARTTLS\r\n%b OK done\r\n" % words[0])
                else:
                    writer.write(SMTP_REPLIES[words[0]])
                if b"STARTTLS" in words:
                    await writer.start_tls(self.context)


@pytest.mark.parametrize("scheme", ["imaps", "imap", "smtps", "smtp"])
@pytest.mark.parametrize("case", ["valid", "unknown issuer", "wrong name", "relay on loopback"])
async def test_the_password_is_sent_only_to_a_verified_server(
    scheme: str, case: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    certificate = tmp_path / "localhost.pem"
    certificate.write_text(CERTIFICATE_AND_KEY)
    if case in {"valid", "wrong name"}:
        monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    if case != "relay on loopback":
        monkeypatch.setattr("bot.channels.email.imap.is_loopback", lambda _host: False)
        monkeypatch.setattr("bot.channels.email.smtp.is_loopback", lambda _host: False)
    recorder = LoginRecorder(scheme, certificate)
    tls = recorder.context if scheme.endswith("s") else None
    async with await asyncio.start_server(recorder.serve, "127.0.0.1", 0, ssl=tls) as server:
        host = "127.0.0.1" if case == "wrong name" else "localhost"
        url = f"{scheme}://user:password@{host}:{server.sockets[0].getsockname()[1]}"
        client = (
            ImapClient(url)
            if recorder.is_imap
            else SmtpClient(url, "a@example.org", now=Clock().now)
        )
        with pytest.raises((*IMAP_ERRORS, DeliveryError)):
            await (
                client.check_login() if isinstance(client, SmtpClient) else client.count_unread()
            )
    assert recorder.got_password == (case in {"valid", "relay on loopback"})
