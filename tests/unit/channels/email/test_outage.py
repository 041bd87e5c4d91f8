"""The SMTP client tells an outage from one recipient's refusal, and spares the server."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

import pytest

from bot.channels.email import smtp
from bot.channels.email.refusals import Cause
from bot.channels.email.rendering import OutgoingEmail
from bot.channels.email.smtp import SmtpClient
from bot.lib.address import EMAIL, Address
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from tests.support import smtp_server
from tests.support.smtp_server import SENDER, FakeSmtpServer, Limit, open_smtp_client, serve_smtp
from tests.support.world import START_TIME, Clock

DAY = timedelta(days=1)
ANN = "ann@example.org"


@dataclass
class Mailbox:
    server: FakeSmtpServer
    client: SmtpClient
    clock: Clock

    async def send(self, address: str = ANN) -> SendOutcome:
        try:
            await self.client.send(Address(EMAIL, address), OutgoingEmail("Собрание", "В среду"))
        except DeliveryError as error:
            return error.failure.outcome
        return SendOutcome.DONE

    async def send_many(self, count: int) -> set[SendOutcome]:
        return set(await asyncio.gather(*(self.send(f"m{n}@example.org") for n in range(count))))

    def refuse(self, command: str, response: str) -> None:
        if command == "MAIL":
            self.server.sender_response = response
        elif command == "RCPT":
            self.server.recipient_response = response
        else:
            self.server.limits = [Limit(0, DAY, response)] if response else []

    @property
    def cause(self) -> Cause | None:
        outage = self.client.find_outage()
        return outage.cause if outage else None


@pytest.fixture
async def mailbox(tmp_path: Path) -> AsyncIterator[Mailbox]:
    clock = Clock()
    async with serve_smtp() as server, open_smtp_client(server, clock.now, tmp_path) as client:
        yield Mailbox(server, client, clock)


@pytest.mark.parametrize("command", ["MAIL", "RCPT", "DATA"])
@pytest.mark.parametrize(
    ("response", "cause"),
    [
        (smtp_server.GMAIL_DAILY_LIMIT, Cause.DAILY_LIMIT),
        (smtp_server.YANDEX_BLOCK, Cause.DAILY_LIMIT),
        ("454 Throttling failure: Daily message quota exceeded.", Cause.DAILY_LIMIT),
        ("554 5.2.0 Submission.Exception:SubmissionQuotaExceededException", Cause.DAILY_LIMIT),
        ("554 5.7.1 Data command rejected: only 10 messages per day", Cause.DAILY_LIMIT),
        (smtp_server.TOO_FAST, Cause.RATE_LIMIT),
        ("550 Too many messages. Try again in 92 seconds.", Cause.RATE_LIMIT),
        ("550 User has exceeded outgoing email quota", Cause.RATE_LIMIT),
        ("450 4.7.1 Recipient address rejected: Rate limit exceeded", Cause.RATE_LIMIT),
        (smtp_server.POSTFIX_FOREIGN_SENDER, Cause.SENDER),
        ("550 5.1.0 Sender address rejected: User unknown in virtual table", Cause.SENDER),
        ("554 5.2.252 SendAsDenied; bot not allowed to send as cluster", Cause.SENDER),
        ("554 5.7.1 Client host rejected: Access denied", Cause.SENDER),
        ("530 5.7.0 Authentication required", Cause.LOGIN),
        ("421 4.3.2 Shutting down", Cause.BUSY),
    ],
)
async def test_a_refusal_of_our_mailbox_pauses_all_email_until_it_ends(
    mailbox: Mailbox, command: str, response: str, cause: Cause
) -> None:
    mailbox.refuse(command, response)
    assert await mailbox.send() is SendOutcome.NOT_SENT
    assert mailbox.cause is cause
    mailbox.refuse(command, "")
    assert await mailbox.send_many(10) == {SendOutcome.NOT_SENT}
    assert mailbox.server.connections == 1
    mailbox.clock.tick(hours=1)
    assert await mailbox.send_many(10) == {SendOutcome.DONE}
    assert mailbox.cause is None


@pytest.mark.parametrize("command", ["MAIL", "RCPT", "DATA"])
@pytest.mark.parametrize("response", [smtp_server.TRY_LATER, "554 5.7.1 Access denied", "550 No"])
async def test_an_unexplained_refusal_of_every_email_is_an_outage(
    mailbox: Mailbox, command: str, response: str
) -> None:
    mailbox.refuse(command, response)
    assert await mailbox.send_many(10) == {SendOutcome.NOT_SENT}
    assert mailbox.cause is not None


async def test_a_server_that_takes_only_its_own_domain_wants_a_login(mailbox: Mailbox) -> None:
    for address in (ANN, "boris@example.org"):
        mailbox.server.rejected_recipients[address] = "554 5.7.1 Relay access denied"
        assert await mailbox.send(address) is SendOutcome.NOT_SENT
    assert mailbox.cause is Cause.LOGIN


@pytest.mark.parametrize(
    ("response", "outcome"),
    [
        (smtp_server.NO_SUCH_USER, SendOutcome.RECIPIENT_GONE),
        ("554 5.7.1 Recipient address rejected: Access denied", SendOutcome.REJECTED),
        ("550 5.7.1 Sender blocked by the recipient", SendOutcome.REJECTED),
        ("550 Undeliverable address: host mx said: 550 daily limit", SendOutcome.REJECTED),
        ("552 5.2.2 Quota exceeded (mailbox for user is full)", SendOutcome.NOT_SENT),
        ("450 4.1.2 Recipient address rejected: Domain not found", SendOutcome.NOT_SENT),
        ("451 4.5.1 The recipient has exceeded their message rate limit", SendOutcome.NOT_SENT),
        ("450 4.2.1 The user you are trying to contact gets mail at a rate", SendOutcome.NOT_SENT),
        (smtp_server.TRY_LATER, SendOutcome.NOT_SENT),
    ],
)
async def test_refused_recipients_stop_nobody_else(
    mailbox: Mailbox, response: str, outcome: SendOutcome
) -> None:
    mailbox.server.rejected_recipients = {f"m{n}@example.org": response for n in range(10)}
    assert await mailbox.send_many(10) == {outcome}
    assert mailbox.cause is None
    assert await mailbox.send() is SendOutcome.DONE
    assert mailbox.server.connections <= smtp.MAX_CONNECTIONS


@pytest.mark.parametrize("response", [smtp_server.GMAIL_DAILY_LIMIT, smtp_server.YANDEX_BLOCK])
async def test_a_daily_limit_is_tried_after_an_hour_and_then_after_25_despite_restarts(
    mailbox: Mailbox, tmp_path: Path, response: str
) -> None:
    server = mailbox.server
    server.limits = [Limit(1, DAY, response, block=DAY)]
    await mailbox.send()
    await mailbox.send()
    for _ in range(2 * 26 - 1):
        mailbox.clock.tick(minutes=30)
        await mailbox.client.close()
        mailbox.client = SmtpClient(server.url, SENDER, now=server.now, data_dir=tmp_path)
        assert await mailbox.send_many(5) == {SendOutcome.NOT_SENT}
        with pytest.raises(DeliveryError):
            await mailbox.client.check_login()
    assert server.refused_at == [START_TIME, START_TIME + timedelta(hours=1)]
    assert server.connections == 2
    mailbox.clock.tick(minutes=30)
    assert await mailbox.send() is SendOutcome.DONE
    await mailbox.client.close()
    assert SmtpClient(server.url, SENDER, now=server.now, data_dir=tmp_path).find_outage() is None


async def test_another_mailbox_does_not_inherit_a_daily_limit(
    mailbox: Mailbox, tmp_path: Path
) -> None:
    mailbox.refuse("DATA", smtp_server.GMAIL_DAILY_LIMIT)
    await mailbox.send()
    async with (
        serve_smtp() as other,
        open_smtp_client(other, mailbox.clock.now, tmp_path) as client,
    ):
        assert await Mailbox(other, client, mailbox.clock).send() is SendOutcome.DONE


async def test_a_slow_acceptance_does_not_end_a_limit_that_began_meanwhile(
    mailbox: Mailbox,
) -> None:
    async def meet_the_limit() -> None:
        await mailbox.send("boris@example.org")

    mailbox.server.limits = [Limit(1, DAY, smtp_server.GMAIL_DAILY_LIMIT)]
    mailbox.server.before_answer = meet_the_limit
    assert await mailbox.send() is SendOutcome.DONE
    assert mailbox.cause is Cause.DAILY_LIMIT


async def test_a_login_ends_a_limit_only_when_no_email_is_left_to_try(mailbox: Mailbox) -> None:
    mailbox.refuse("DATA", smtp_server.TOO_FAST)
    await mailbox.send()
    await mailbox.client.check_login()
    assert mailbox.cause is Cause.RATE_LIMIT
    mailbox.clock.tick(hours=1)
    await mailbox.client.check_login()
    assert mailbox.cause is None


async def test_the_answer_to_data_is_awaited_for_longer_than_any_other(mailbox: Mailbox) -> None:
    async def outlast_the_other_time_out() -> None:
        loop = asyncio.get_running_loop()
        real_time = loop.time
        loop.time = lambda: real_time() + 9 * 60  # type: ignore[method-assign]
        for _ in range(5):
            await asyncio.sleep(0)
        del loop.time

    await mailbox.send()
    [(_, connection)] = mailbox.client._idle
    connection.timeout = 60
    mailbox.server.before_answer = outlast_the_other_time_out
    assert await mailbox.send() is SendOutcome.DONE
