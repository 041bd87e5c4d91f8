"""A real bot process that runs with only the web page and email."""

from __future__ import annotations

import asyncio
import email
import email.policy
import re
from collections.abc import AsyncIterator
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

import httpx
import pytest
from aiosmtpd.smtp import SMTP

from bot.channels.email.rendering import OutgoingEmail
from bot.sandbox.demo.cluster import requisites_text
from tests.support import fork_server, users
from tests.support.bot_process import free_port, kill_and_wait, wait_for_exit, wait_until
from tests.support.labels import ru
from tests.support.web_client import FakeMailer, WebClient, WebSite

if TYPE_CHECKING:
    from aiosmtpd.smtp import Envelope

OLGA, NINA = "olga@cluster.example", "nina@newcomer.example"
ORGANISATION = users.participant(2)
TELEGRAM_TERMS = re.compile(r"Telegram|BotFather|\bчат|\bбот|\bbot\b|\bchat", re.IGNORECASE)


class RecordingSmtpHandler(FakeMailer):
    """Records the emails received over SMTP, by recipient."""

    def __init__(self) -> None:
        super().__init__()
        self.port = free_port()

    async def handle_DATA(self, _server: SMTP, _session: object, envelope: Envelope) -> str:  # noqa: N802
        parsed: Any = email.message_from_bytes(envelope.content, policy=email.policy.default)
        message = OutgoingEmail(parsed["Subject"], parsed.get_body(("plain",)).get_content())
        self.emails[envelope.rcpt_tos[0]].append(message)
        return "250 OK"


class RemoteSite(WebSite):
    """The web pages of another process, accessed over HTTP."""

    def __init__(self, address: str, mail: FakeMailer) -> None:
        self.address, self.mail = address, mail
        self.transport = httpx.AsyncHTTPTransport()

    def latest_text(self, email: str) -> str:
        return self.mail.emails[email][-1].text


@pytest.fixture
async def mail() -> AsyncIterator[RecordingSmtpHandler]:
    server = RecordingSmtpHandler()
    listener = await asyncio.get_running_loop().create_server(
        lambda: SMTP(server), "127.0.0.1", server.port
    )
    async with listener:
        yield server


async def test_registration_works_by_email_and_never_mentions_telegram(
    mail: RecordingSmtpHandler, tmp_path: Path
) -> None:
    port, output = free_port(), tmp_path / "output.txt"
    site = RemoteSite(f"http://127.0.0.1:{port}", mail)
    environment = {
        "MAIL_URL": f"smtp://127.0.0.1:{mail.port}",
        "MAIL_FROM": "Кластер <cluster@cluster.example>",
        "MAIL_PACE": "100000/day",
        "PUBLIC_URL": site.address,
        "TELEGRAM_API_URL": "http://127.0.0.1:9",
        "DATA_DIR": str(tmp_path / "data"),
        "OPERATOR_NAME": "Оператор",
        "OPERATOR_ADDRESS": "Новосибирск",
        "HTTP_PORT": str(port),
    }
    output.touch()
    options = {"folder": tmp_path, "environment": environment, "output": output}
    process = fork_server.start(fork_server.run_cli, "run", **options)
    try:
        await wait_until(lambda: "/c/start/" in output.read_text())
        olga = site.new_client()
        assert (await olga.client.get("/readyz")).status_code == 200

        [code] = re.findall(r"/c/start/[\w-]+", output.read_text())
        await log_in(olga, OLGA, code)
        assert "Теперь вы организатор" in await olga.presses(ru("consent-agree"))
        await olga.opens("/account")
        await olga.presses(ru("account-give-name"))
        await olga.writes("Ольга Секретарёва")
        assert "Ольга Секретарёва" in await olga.opens("/organisers")

        nina = site.new_client()
        await log_in(nina, NINA, "/login")
        await nina.presses(ru("consent-agree"))
        assert "Заявка отправлена" in await apply_on_web(nina)
        await wait_until(lambda: len(mail.emails[OLGA]) > 1)
        assert ORGANISATION.short_name in mail.emails[OLGA][-1].text

        seen = [message.text for messages in mail.emails.values() for message in messages]
        seen += [*await crawl_pages(olga), *await crawl_pages(nina)]
        assert [text for text in seen if TELEGRAM_TERMS.search(text)] == []

        process.terminate()
        assert await wait_for_exit(process) == 0
        assert not TELEGRAM_TERMS.search(output.read_text())
    finally:
        await kill_and_wait(process)
        await site.transport.aclose()


async def log_in(browser: WebClient, address: str, path: str) -> None:
    await browser.asks_for_code(address, path)
    await wait_until(lambda: browser.site.mail.emails[address])
    await browser.enters_code(address)


async def crawl_pages(browser: WebClient) -> list[str]:
    """Return the text of the help page, its links and the pages behind their buttons."""
    await browser.opens("/c/help")
    pending = re.findall(r'href="(/c/\w+)"', browser.html)
    seen = {"/c/help": browser.text}
    for depth in range(2):
        discovered = []
        for path in dict.fromkeys(pending):
            if path not in seen:
                seen[path] = await browser.opens(path)
                presses = [form.fields.get("data") for form in browser.forms]
                discovered += [f"/p/{quote(data, safe=':=')}" for data in presses if data]
        pending = discovered if depth == 0 else []
    return list(seen.values())


async def apply_on_web(browser: WebClient) -> str:
    await browser.presses(ru("menu-apply"))
    details = requisites_text(ORGANISATION)
    await browser.submits(browser.button(ru("form-save")), applicant_organisation=details)
    return await browser.fills(
        applicant_role="supplier",
        applicant_name="Нина Новичкова",
        applicant_position="директор",
        applicant_phone=ORGANISATION.phone,
    )
