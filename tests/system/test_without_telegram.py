"""A cluster without Telegram: pages and letters carry everything, in a process of its own."""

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
from bot.sandbox.demo.cluster import requisites_of
from tests.support import fork_server, users
from tests.support.bot_process import ended, free_port, killed, until
from tests.support.web_client import Browser, Mail, Office

if TYPE_CHECKING:
    from aiosmtpd.smtp import Envelope

OLGA, NINA = "olga@cluster.example", "nina@newcomer.example"
ORGANISATION = users.participant(2)
OF_TELEGRAM = re.compile(r"Telegram|BotFather|\bчат|\bбот|\bbot\b|\bchat", re.IGNORECASE)


class MailServer(Mail):
    """Takes letters as the rest of the world does."""

    def __init__(self) -> None:
        super().__init__()
        self.port = free_port()

    async def handle_DATA(self, _server: SMTP, _session: object, envelope: Envelope) -> str:  # noqa: N802
        taken: Any = email.message_from_bytes(envelope.content, policy=email.policy.default)
        letter = OutgoingEmail(taken["Subject"], taken.get_body(("plain",)).get_content())
        self.letters[envelope.rcpt_tos[0]].append(letter)
        return "250 OK"


class Online(Office):
    """The pages of a process, as people see them from outside."""

    def __init__(self, address: str, mail: Mail) -> None:
        self.address, self.mail = address, mail
        self.transport = httpx.AsyncHTTPTransport()


@pytest.fixture
async def mail() -> AsyncIterator[MailServer]:
    server = MailServer()
    listening = await asyncio.get_running_loop().create_server(
        lambda: SMTP(server), "127.0.0.1", server.port
    )
    async with listening:
        yield server


async def test_the_first_organiser_and_an_applicant_come_by_letters_alone(
    mail: MailServer, tmp_path: Path
) -> None:
    port, output = free_port(), tmp_path / "output.txt"
    office = Online(f"http://127.0.0.1:{port}", mail)
    environment = {
        "MAIL_URL": f"smtp://127.0.0.1:{mail.port}",
        "MAIL_FROM": "Кластер <cluster@cluster.example>",
        "PUBLIC_URL": office.address,
        "TELEGRAM_API_URL": "http://127.0.0.1:9",
        "DATA_DIR": str(tmp_path / "data"),
        "OPERATOR_NAME": "Оператор",
        "OPERATOR_ADDRESS": "Новосибирск",
        "HTTP_PORT": str(port),
    }
    output.touch()
    place = {"folder": tmp_path, "environment": environment, "output": output}
    process = fork_server.start(fork_server.veche, "run", **place)
    try:
        await until(lambda: "/c/start/" in output.read_text())
        olga = office.browser()
        assert (await olga.client.get("/readyz")).json() == []

        [code] = re.findall(r"/c/start/[\w-]+", output.read_text())
        await olga.logs_in(OLGA, code)
        assert "Вы — организатор кластера" in await olga.presses("Согласен(на)")
        assert "Ольга Секретарёва, организатор" in await olga.writes("Ольга Секретарёва")

        nina = await office.browser().logs_in(NINA)
        await nina.presses("Согласен(на)")
        assert "О решении вам придёт сообщение" in await applied(nina)
        await until(lambda: len(mail.letters[OLGA]) > 1)
        assert ORGANISATION.short_name in mail.letters[OLGA][-1].text

        seen = [letter.text for letters in mail.letters.values() for letter in letters]
        seen += [*await walked(olga), *await walked(nina)]
        assert [words for words in seen if OF_TELEGRAM.search(words)] == []

        process.terminate()
        assert await ended(process) == 0
        assert not OF_TELEGRAM.search(output.read_text())
    finally:
        await killed(process)
        await office.transport.aclose()


async def walked(browser: Browser) -> list[str]:
    """Look at every page that the help leads to, and at all that their buttons show."""
    await browser.opens("/c/help")
    ahead = re.findall(r'href="(/c/\w+)"', browser.page)
    seen = {"/c/help": browser.words}
    for depth in range(2):
        found = []
        for path in dict.fromkeys(ahead):
            if path not in seen:
                seen[path] = await browser.opens(path)
                presses = [form.fields.get("data") for form in browser.forms]
                found += [f"/p/{quote(data, safe=':=')}" for data in presses if data]
        ahead = found if depth == 0 else []
    return list(seen.values())


async def applied(browser: Browser) -> str:
    """Apply for an organisation, as its representative would on a page."""
    await browser.presses("Подать заявку")
    await browser.writes(requisites_of(ORGANISATION))
    await browser.presses("Всё верно", "Поставщик")
    await browser.writes(ORGANISATION.specialisation, "Нина Новичкова, директор")
    await browser.writes(ORGANISATION.phone, NINA)
    return await browser.presses("Отправить заявку")
