"""A cluster on a domain such as .рф sends every kind of email."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from bot.channels.email.smtp import SmtpClient
from bot.config.settings import Settings
from bot.lib.address import email_address
from tests.support import demo
from tests.support.email_samples import NEVER_EMAILED, PRODUCT_KINDS, collect_samples
from tests.support.smtp_server import serve_smtp
from tests.support.steps import meetings
from tests.support.steps.emails import email_attachments, link_email, open_email_world

DOMAIN = "Промышленный-кластер-Новосибирской-области.рф"
"""So long that a message id does not fit on a line of a header."""
ASCII_DOMAIN = DOMAIN.encode("idna").decode()
READER = email_address("anna@пример.рф")
ASCII_READER = "anna@xn--e1afmkfd.xn--p1ai"
MESSAGE_ID = f"7.{'a' * 20}"


@pytest.mark.sqlite_only
async def test_every_kind_is_sent_with_headers_in_ascii(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with serve_smtp() as server, demo.open_demo(tmp_path) as world:
        settings = Settings.from_values(
            {
                "public_url": f"https://{DOMAIN}:8443",
                "mail_from": f"Кластер <bot@{DOMAIN}>",
                "mail_url": server.url,
            }
        )
        monkeypatch.setitem(vars(world.app.context), "public_url", settings.public_url)
        samples = await collect_samples(world)
        client = SmtpClient(server.url, settings.mail_from, now=world.clock.now)
        for sample in samples:
            await client.send(READER, replace(sample.email, message_id=MESSAGE_ID))
        await client.close()

    assert {sample.kind for sample in samples} >= PRODUCT_KINDS - NEVER_EMAILED
    assert any(sample.email.unsubscribe_url for sample in samples)
    for sample, email in zip(samples, server.emails_to(ASCII_READER), strict=True):
        headers = dict(email.raw_items())
        assert "".join(headers.values()).isascii(), sample.name
        assert email["From"] == f"Кластер <bot@{ASCII_DOMAIN}>"
        assert headers["Message-ID"] == f"<{MESSAGE_ID}@{ASCII_DOMAIN}>"
        if path := urlsplit(sample.email.unsubscribe_url).path:
            assert headers["List-Unsubscribe"] == f"<https://{ASCII_DOMAIN}:8443{path}>"


async def test_a_calendar_names_its_attendee_as_the_email_does(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await meetings.set_up_members(world)
        await link_email(world, meetings.REPRESENTATIVES[meetings.MANUFACTURER], READER.value)
        await meetings.call_meeting(world)
        invitation = world.mail.emails_to(ASCII_READER)[-1]
    assert f"mailto:{ASCII_READER}".encode() in email_attachments(invitation)["meeting.ics"]
