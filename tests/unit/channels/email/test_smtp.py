"""How the SMTP client reuses connections and classifies server responses."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import UTC, datetime

import pytest

from bot.channels.email.mime import build_mime_message
from bot.channels.email.rendering import Attachment, OutgoingEmail
from bot.channels.email.smtp import SmtpClient
from bot.lib.address import EMAIL, Address
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from bot.runtime.delivery.retry import OUTAGE_THRESHOLD, OutageTracker
from tests.support.smtp_server import FakeSmtpServer, open_smtp_client, serve_smtp

ANN = Address(EMAIL, "ann@example.org")
MESSAGE = OutgoingEmail("Собрание", "В понедельник")


@pytest.fixture
async def mail() -> AsyncIterator[FakeSmtpServer]:
    async with serve_smtp() as server:
        yield server


@pytest.fixture
async def client(mail: FakeSmtpServer) -> AsyncIterator[SmtpClient]:
    async with open_smtp_client(mail, lambda: datetime(2026, 3, 2, tzinfo=UTC)) as client:
        yield client


async def try_send(client: SmtpClient) -> SendOutcome:
    try:
        await client.send(ANN, MESSAGE)
    except DeliveryError as error:
        return error.failure.outcome
    return SendOutcome.DONE


async def test_consecutive_emails_share_a_connection(
    mail: FakeSmtpServer, client: SmtpClient
) -> None:
    for _ in range(3):
        await client.send(ANN, MESSAGE)
    assert [email["Subject"] for email in mail.emails_to(ANN.value)] == ["Собрание"] * 3
    assert mail.connections == 1


@pytest.mark.parametrize(
    ("response", "expected"),
    [
        ("550 5.1.1 no such user", SendOutcome.RECIPIENT_GONE),
        ("550 no such user", SendOutcome.RECIPIENT_GONE),
        ("550 5.1.1 User unknown in relay recipient table", SendOutcome.RECIPIENT_GONE),
        ("550 spam message rejected", SendOutcome.REJECTED),
        ("550 5.7.1 refused by relay.example.org", SendOutcome.REJECTED),
        ("552 5.2.2 the mailbox is full", SendOutcome.NOT_SENT),
        ("450 4.2.1 try later", SendOutcome.NOT_SENT),
        ("550 5.7.1 looks like spam", SendOutcome.REJECTED),
        ("554 5.7.1 Relay access denied", SendOutcome.NOT_SENT),
    ],
)
async def test_recipient_rejection_is_classified(
    mail: FakeSmtpServer, client: SmtpClient, response: str, expected: SendOutcome
) -> None:
    mail.rejected_recipients[ANN.value] = response
    assert await try_send(client) is expected


@pytest.mark.parametrize(
    ("response", "expected"),
    [
        ("451 4.3.0 try later", SendOutcome.NOT_SENT),
        ("554 5.6.0 not these words", SendOutcome.REJECTED),
        ("", SendOutcome.MAYBE_SENT),
        ("+", SendOutcome.MAYBE_SENT),
    ],
)
async def test_failure_after_data_is_classified_and_the_next_send_works(
    mail: FakeSmtpServer, client: SmtpClient, response: str, expected: SendOutcome
) -> None:
    mail.responses = [response]
    assert await try_send(client) is expected
    assert len(mail.received) == (response == "+")
    assert await try_send(client) is SendOutcome.DONE


async def test_dropped_idle_connection_is_reopened(
    mail: FakeSmtpServer, client: SmtpClient
) -> None:
    await client.send(ANN, MESSAGE)
    [(_, server)] = client._idle
    server.transport.abort()
    assert await try_send(client) is SendOutcome.DONE


async def test_unreachable_server_means_not_sent() -> None:
    unreachable_client = SmtpClient(
        "smtp://127.0.0.1:9", "a@example.org", now=lambda: datetime.now(UTC)
    )
    assert await try_send(unreachable_client) is SendOutcome.NOT_SENT


@pytest.mark.parametrize(("response", "down"), [("450 no such domain", []), ("421 bye", [EMAIL])])
async def test_deferred_recipient_is_not_an_outage(
    mail: FakeSmtpServer, client: SmtpClient, response: str, down: list[str]
) -> None:
    mail.rejected_recipients[ANN.value] = response
    with pytest.raises(DeliveryError) as error:
        await client.send(ANN, MESSAGE)
    outages, now = OutageTracker(), datetime(2026, 1, 1, tzinfo=UTC)
    for at in (now - OUTAGE_THRESHOLD, now):
        outages.record_failure(EMAIL, error.value.failure, at)
    assert outages.list_down(now) == down


@pytest.mark.parametrize("name", ["a\nEvil", "=?utf-8?q?a=0AEvil?="])
def test_file_name_cannot_add_a_header(name: str) -> None:
    file = Attachment(name=name, content=b"a", media_type="application/pdf")
    email, now = OutgoingEmail("a", "b", attachments=(file,)), datetime(2026, 1, 1, tzinfo=UTC)
    message = build_mime_message(email, sender=ANN.value, to=ANN.value, sent_at=now)
    assert b"\nEvil" not in bytes(message)


def test_long_links_and_message_ids_stay_readable_for_mail_programs() -> None:
    url, parent_id = f"https://veche.example.org/e/{'a' * 80}", f"<{'b' * 120}@example.org>"
    email = OutgoingEmail("a", "b", unsubscribe_url=url, in_reply_to=parent_id)
    now = datetime(2026, 1, 1, tzinfo=UTC)
    message = build_mime_message(email, sender=ANN.value, to=ANN.value, sent_at=now)
    lines = bytes(message).decode().splitlines()
    assert f"List-Unsubscribe: <{url}>" in lines
    assert f"In-Reply-To: {parent_id}" in lines
