"""The SMTP and IMAP connection checks of the `check` command."""

from __future__ import annotations

from pathlib import Path

from pydantic import SecretStr

from bot.app.admin.checks import list_advice, probe_email
from tests.support.imap_server import serve_imap
from tests.support.problems import by_code
from tests.support.smtp_server import SENDER, serve_smtp
from tests.support.world import make_settings


async def test_smtp_and_imap_are_checked_without_sending(tmp_path: Path) -> None:
    async with serve_smtp() as smtp, serve_imap() as imap:
        smtp_settings = {"mail_url": SecretStr(smtp.url), "mail_from": SENDER}
        settings = make_settings(tmp_path, **smtp_settings, mailbox_url=SecretStr(imap.url))
        assert await probe_email(settings) == []
        assert "MAILBOX_AUTHSERV_ID" in list_advice(settings)[-1]
        assert smtp.received == []


async def test_unreachable_server_is_reported_with_its_setting(tmp_path: Path) -> None:
    unreachable = {"mail_url": SecretStr("smtp://127.0.0.1:9"), "mail_from": SENDER}
    settings = make_settings(
        tmp_path, **unreachable, mailbox_url=SecretStr("imap://a:b@127.0.0.1:9")
    )
    problems = by_code(await probe_email(settings))
    assert "MAIL_URL" in problems["email-down"]
    assert "MAILBOX_URL" in problems["mailbox-down"]


async def test_nothing_is_checked_when_email_is_not_configured(tmp_path: Path) -> None:
    assert await probe_email(make_settings(tmp_path)) == []
