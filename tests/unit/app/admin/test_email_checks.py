"""The SMTP and IMAP connection checks of the `check` command."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app.admin.checks import list_advice, probe_email
from bot.app.admin.setup import CheckFailedError, try_mail_servers
from tests.support.imap_server import serve_imap
from tests.support.problems import by_code
from tests.support.smtp_server import NO_SUCH_USER, POSTFIX_FOREIGN_SENDER, SENDER, serve_smtp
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


async def probe_refusing_server(folder: Path, scheme: str, offer: str, refusal: str) -> str:
    """Return the problem with a server that offers these ways to sign in, and refuses us."""
    has_hung_up = asyncio.Event()

    async def converse(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(b"220 ready\r\n" if scheme == "smtp" else b"* OK ready\r\n")
        async for line in reader:
            first_word = line.decode().split()[0]
            if first_word == "EHLO":
                answer = f"250-mail.example\r\n250 AUTH {offer}"
            elif b"CAPABILITY" in line:
                answer = f"* CAPABILITY IMAP4rev1 {offer}\r\n{first_word} OK done"
            else:
                answer = refusal.replace("TAG", first_word)
            writer.write(f"{answer}\r\n".encode())
        writer.close()
        await writer.wait_closed()
        has_hung_up.set()

    async with await asyncio.start_server(converse, "127.0.0.1", 0) as server, serve_smtp() as smtp:
        port = server.sockets[0].getsockname()[1]
        urls = {"mail_url": SecretStr(smtp.url)}
        name = "mail_url" if scheme == "smtp" else "mailbox_url"
        urls[name] = SecretStr(f"{scheme}://bot:secret@127.0.0.1:{port}")
        [problem] = await probe_email(make_settings(folder, mail_from=SENDER, **urls))
        await has_hung_up.wait()
    return problem.describe()


@pytest.mark.parametrize(
    ("scheme", "offer", "refusal"),
    [
        ("smtp", "XOAUTH2", ""),
        ("smtp", "LOGIN", "535 5.7.139 Authentication unsuccessful, blocked by your policy"),
        ("smtp", "LOGIN", "535 5.7.3 SmtpClientAuthentication is disabled for the Tenant"),
        ("smtp", "LOGIN", "550 5.7.30 Basic authentication is not supported for Client Submission"),
        ("imap", "AUTH=XOAUTH2 LOGINDISABLED", "TAG NO LOGIN failed."),
        ("imap", "AUTH=PLAIN", "TAG NO Basic authentication is disabled."),
    ],
)
async def test_a_provider_that_takes_no_passwords_is_named(
    tmp_path: Path, scheme: str, offer: str, refusal: str
) -> None:
    problem = await probe_refusing_server(tmp_path, scheme, offer, refusal)
    assert "takes no passwords" in problem
    assert "Check" not in problem


@pytest.mark.parametrize(
    ("scheme", "offer", "refusal"),
    [
        ("smtp", "LOGIN XOAUTH2", "535 5.7.8 Error: authentication failed"),
        ("smtp", "LOGIN", "535 5.7.139 Unsuccessful, the user credentials were incorrect."),
        ("imap", "AUTH=PLAIN AUTH=XOAUTH2", "TAG NO LOGIN failed."),
    ],
)
async def test_a_wrong_password_is_not_blamed_on_the_provider(
    tmp_path: Path, scheme: str, offer: str, refusal: str
) -> None:
    assert "user and password" in await probe_refusing_server(tmp_path, scheme, offer, refusal)


async def test_a_cyrillic_user_name_reaches_the_imap_server(tmp_path: Path) -> None:
    async with serve_smtp() as smtp, serve_imap() as imap:
        url = SecretStr(imap.url.replace("example.org", "кластер.рф"))
        smtp_settings = {"mail_url": SecretStr(smtp.url), "mail_from": SENDER}
        [problem] = await probe_email(make_settings(tmp_path, **smtp_settings, mailbox_url=url))
    assert problem.code == "mailbox-down"  # the server has no such user


@pytest.mark.parametrize("command", ["sender_response", "recipient_response"])
@pytest.mark.parametrize("refusal", [POSTFIX_FOREIGN_SENDER, "554 5.7.1 Access denied"])
async def test_init_and_check_name_a_refused_sender(
    tmp_path: Path, command: str, refusal: str
) -> None:
    async with serve_smtp() as smtp:
        setattr(smtp, command, refusal)
        settings = make_settings(tmp_path, mail_url=SecretStr(smtp.url), mail_from=SENDER)
        [problem] = await probe_email(settings)
        with pytest.raises(CheckFailedError, match="refuses the bot as a sender"):
            await try_mail_servers(settings)
    assert "MAIL_FROM belongs to the user" in problem.describe()
    assert refusal[:9] in problem.describe()


async def test_a_sender_without_a_mailbox_passes(tmp_path: Path) -> None:
    async with serve_smtp() as smtp:
        smtp.rejected_recipients["cluster@example.org"] = NO_SUCH_USER
        settings = make_settings(tmp_path, mail_url=SecretStr(smtp.url), mail_from=SENDER)
        assert await probe_email(settings) == []
