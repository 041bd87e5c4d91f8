"""A message that one channel cannot deliver falls back to another."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING

import pytest

from bot.lib.address import EMAIL, TELEGRAM, Address
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.delivery.outbox import OutboxWorker
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.delivery.retry import OutageTracker
from bot.runtime.failpoints import FailPoints
from bot.sandbox.telegram.faults import Fault
from storage.outbox import ChannelRouting
from tests.support.outbox import APP_CONTEXT, OutboxHarness

if TYPE_CHECKING:
    from bot.framework.rendered import RenderedScreen

ANN, ANN_EMAIL = 101, Address(EMAIL, "ann@example.org")
TWO_CHANNEL_CONTEXT = replace(APP_CONTEXT, channels=(TELEGRAM, EMAIL))


class StubEmailChannel:
    """An email channel that rejects unknown addresses and can simulate an outage."""

    name = EMAIL

    def __init__(self) -> None:
        self.sent: list[tuple[str, str]] = []
        self.valid_addresses = {ANN_EMAIL.value}
        self.outages = OutageTracker()
        self.is_down = False

    async def deliver(
        self, to: Address, rendered: RenderedScreen, *, repeat_mark: str = "", delivery_id: int = 0
    ) -> tuple[int, ...]:
        if self.is_down:
            raise DeliveryError(SendFailure(SendOutcome.NOT_SENT, detail="no mail server"))
        if to.value not in self.valid_addresses:
            raise DeliveryError(SendFailure(SendOutcome.RECIPIENT_GONE, reason="no such address"))
        self.sent.append((to.value, repeat_mark + rendered.html))
        return ()

    async def edit(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        raise NotImplementedError

    withdraw = edit


@pytest.fixture
def mail() -> StubEmailChannel:
    return StubEmailChannel()


async def deliver(outbox: OutboxHarness, mail: StubEmailChannel, *, rounds: int = 2) -> None:
    """Run both channels' workers in turn; more than two rounds run a minute apart."""
    options = {
        "app_context": TWO_CHANNEL_CONTEXT,
        "now": outbox.clock.now,
        "outages": mail.outages,
    }
    limiter = RateLimiter(5, clock=outbox.clock.monotonic, sleep=outbox.clock.sleep)
    email_worker = OutboxWorker(
        outbox.database, mail, limiter, failpoints=FailPoints(), metrics=outbox.metrics, **options
    )
    telegram_worker = outbox.new_worker(app_context=TWO_CHANNEL_CONTEXT, outages=mail.outages)
    for _ in range(rounds):
        await telegram_worker.deliver_due()
        await email_worker.deliver_due()
        outbox.clock.seconds += 60 if rounds > 2 else 0


async def link_ann_email(outbox: OutboxHarness, person: int) -> None:
    await outbox.database.transaction(lambda s: s.people.add_address(person, ANN_EMAIL))


async def enqueue_for_email(outbox: OutboxHarness, person: int, text: str) -> None:
    """Queue a message that prefers email, as the answer to an emailed question does."""
    await outbox.enqueue(person, text)
    [(kind, key)] = await outbox.rows("SELECT kind, key FROM outbox WHERE state = 'ready'")
    await outbox.database.transaction(lambda s: s.emails.prefer_channel(person, EMAIL, kind, key))


async def test_message_is_sent_once_through_telegram_unless_it_prefers_email(
    outbox: OutboxHarness, mail: StubEmailChannel
) -> None:
    ann = await outbox.add_person(ANN)
    await link_ann_email(outbox, ann)
    await outbox.enqueue(ann, "first")
    await deliver(outbox, mail)
    assert (outbox.delivered_texts(ANN), mail.sent) == (["first"], [])

    await enqueue_for_email(outbox, ann, "second")
    await deliver(outbox, mail)
    assert (outbox.delivered_texts(ANN), mail.sent) == (["first"], [(ANN_EMAIL.value, "second")])


async def test_blocked_bot_falls_back_to_email(
    outbox: OutboxHarness, mail: StubEmailChannel
) -> None:
    ann = await outbox.add_person(ANN)
    await link_ann_email(outbox, ann)
    outbox.telegram.block(ANN)
    await outbox.enqueue(ann, "news")
    await deliver(outbox, mail)
    assert mail.sent == [(ANN_EMAIL.value, "news")]
    assert await outbox.rows("SELECT state, channel FROM outbox") == [("sent", EMAIL)]


async def test_email_is_used_only_during_a_telegram_outage(
    outbox: OutboxHarness, mail: StubEmailChannel
) -> None:
    ann, boris = await outbox.add_person(ANN), await outbox.add_person(202)
    await link_ann_email(outbox, ann)
    outbox.telegram.faults.add(Fault("500", method="sendMessage", times=1000))
    await outbox.enqueue(ann, "first")
    await outbox.enqueue(boris, "his")
    await deliver(outbox, mail, rounds=15)
    assert [text.endswith("first") for _, text in mail.sent] == [True]
    assert outbox.delivered_texts(202) == []

    outbox.telegram.faults.clear()
    await deliver(outbox, mail, rounds=15)
    await outbox.enqueue(ann, "second")
    await deliver(outbox, mail)
    assert outbox.delivered_texts(ANN) == ["second"]
    assert [text.endswith("his") for text in outbox.delivered_texts(202)] == [True]


async def test_telegram_is_used_during_a_mail_server_outage(
    outbox: OutboxHarness, mail: StubEmailChannel
) -> None:
    ann = await outbox.add_person(ANN)
    await link_ann_email(outbox, ann)
    mail.is_down = True
    await enqueue_for_email(outbox, ann, "news")
    await deliver(outbox, mail)
    assert outbox.delivered_texts(ANN) == []
    await deliver(outbox, mail, rounds=15)
    assert outbox.delivered_texts(ANN) == ["news"]


async def test_rejected_email_falls_back_to_telegram(
    outbox: OutboxHarness, mail: StubEmailChannel
) -> None:
    ann = await outbox.add_person(ANN)
    await link_ann_email(outbox, ann)
    mail.valid_addresses.clear()
    await enqueue_for_email(outbox, ann, "news")
    await deliver(outbox, mail)
    assert (outbox.delivered_texts(ANN), mail.sent) == (["news"], [])


async def test_delivery_fails_when_no_channel_reaches_the_person(
    outbox: OutboxHarness, mail: StubEmailChannel
) -> None:
    ann = await outbox.add_person(ANN)
    await link_ann_email(outbox, ann)
    outbox.telegram.block(ANN)
    mail.valid_addresses.clear()
    await outbox.enqueue(ann, "news")
    await deliver(outbox, mail)
    assert await outbox.states() == ["failed"]


@pytest.mark.parametrize("is_cooling_down", [True, False])
async def test_email_waits_for_its_recipients_cooldown(
    outbox: OutboxHarness, is_cooling_down: bool
) -> None:
    ann = await outbox.add_person(ANN)
    await link_ann_email(outbox, ann)
    await enqueue_for_email(outbox, ann, "first")
    claimed = await outbox.database.transaction(
        lambda store: store.outbox.claim(
            outbox.clock.now(),
            lease=timedelta(minutes=1),
            skip_chats=[ann] if is_cooling_down else [],
            limit=1,
            routing=ChannelRouting(EMAIL, (EMAIL,)),
        )
    )
    assert [delivery.chat_id for delivery in claimed] == ([] if is_cooling_down else [ann])
