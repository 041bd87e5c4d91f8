"""What becomes of a letter, whatever the mail server does."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import UTC, datetime

import pytest

from bot.address import EMAIL, Address
from bot.channels.email.rendering import OutgoingEmail
from bot.channels.email.smtp import SmtpClient
from bot.core.delivery.channel import DeliveryError, SendOutcome
from tests.support.smtp_server import MailServer, mail_server, post_office

ANN = Address(EMAIL, "ann@example.org")
LETTER = OutgoingEmail("Собрание", "В понедельник")


@pytest.fixture
async def mail() -> AsyncIterator[MailServer]:
    async with mail_server() as server:
        yield server


@pytest.fixture
async def office(mail: MailServer) -> AsyncIterator[SmtpClient]:
    async with post_office(mail, lambda: datetime(2026, 3, 2, tzinfo=UTC)) as opened:
        yield opened


async def outcome(office: SmtpClient) -> SendOutcome:
    try:
        await office.send(ANN, LETTER)
    except DeliveryError as refused:
        return refused.failure.outcome
    return SendOutcome.DONE


async def test_letters_that_follow_one_another_share_a_connection(
    mail: MailServer, office: SmtpClient
) -> None:
    for _ in range(3):
        await office.send(ANN, LETTER)
    assert [letter["Subject"] for letter in mail.letters_to(ANN.value)] == ["Собрание"] * 3
    assert mail.connections == 1


@pytest.mark.parametrize(
    ("said", "became"),
    [
        ("550 5.1.1 no such user", SendOutcome.RECIPIENT_GONE),
        ("550 no such user", SendOutcome.RECIPIENT_GONE),
        ("552 5.2.2 the mailbox is full", SendOutcome.SURELY_NOT_SENT),
        ("450 4.2.1 try later", SendOutcome.SURELY_NOT_SENT),
        ("550 5.7.1 looks like spam", SendOutcome.PAYLOAD_BAD),
        ("554 5.7.1 Relay access denied", SendOutcome.TOKEN_BAD),
    ],
)
async def test_an_address_is_gone_only_when_the_server_says_so(
    mail: MailServer, office: SmtpClient, said: str, became: SendOutcome
) -> None:
    mail.refuses[ANN.value] = said
    assert await outcome(office) is became


@pytest.mark.parametrize(
    ("said", "became"),
    [
        ("451 4.3.0 try later", SendOutcome.SURELY_NOT_SENT),
        ("554 5.6.0 not these words", SendOutcome.PAYLOAD_BAD),
        ("", SendOutcome.MAYBE_SENT),
        ("+", SendOutcome.MAYBE_SENT),
    ],
)
async def test_nobody_knows_what_became_of_a_letter_when_the_server_hangs_up(
    mail: MailServer, office: SmtpClient, said: str, became: SendOutcome
) -> None:
    mail.says = [said]
    assert await outcome(office) is became
    assert len(mail.took) == (said == "+")
    assert await outcome(office) is SendOutcome.DONE


async def test_a_connection_that_the_server_has_given_up_costs_nothing(
    mail: MailServer, office: SmtpClient
) -> None:
    await office.send(ANN, LETTER)
    [(_, server)] = office._idle
    server.transport.abort()
    assert await outcome(office) is SendOutcome.DONE


async def test_no_server_is_no_letter() -> None:
    nowhere = SmtpClient("smtp://127.0.0.1:9", "a@example.org", now=lambda: datetime.now(UTC))
    assert await outcome(nowhere) is SendOutcome.SURELY_NOT_SENT
