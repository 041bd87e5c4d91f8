"""Each door has its postman, and what does not arrive by one goes by the next."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

import pytest

from bot.address import EMAIL, TELEGRAM, Address
from bot.core.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.core.delivery.outbox import OutboxWorker
from bot.core.delivery.rate_limit import RateLimiter
from bot.core.delivery.retry import OutageTracker
from bot.core.failpoints import FailPoints
from bot.sandbox.telegram.faults import Fault
from tests.support.empty_database import open_empty
from tests.support.outbox import HOUSE, Post

if TYPE_CHECKING:
    from collections.abc import AsyncIterator
    from pathlib import Path

    from bot.ui.rendering import RenderedScreen

ANN, LETTERS = 101, Address(EMAIL, "ann@example.org")
BOTH = replace(HOUSE, channels=(TELEGRAM, EMAIL))


class Mail:
    """A post office that refuses the addresses that it does not know."""

    name = EMAIL

    def __init__(self) -> None:
        self.took: list[tuple[str, str]] = []
        self.knows = {LETTERS.value}
        self.outages = OutageTracker()
        self.is_down = False

    async def deliver(
        self, to: Address, rendered: RenderedScreen, *, repeat_mark: str = "", delivery_id: int = 0
    ) -> tuple[int, ...]:
        if self.is_down:
            raise DeliveryError(SendFailure(SendOutcome.SURELY_NOT_SENT, detail="no mail server"))
        if to.value not in self.knows:
            raise DeliveryError(SendFailure(SendOutcome.RECIPIENT_GONE, reason="no such address"))
        self.took.append((to.value, repeat_mark + rendered.html))
        return ()

    async def edit(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        raise NotImplementedError

    withdraw = edit


@pytest.fixture
def mail() -> Mail:
    return Mail()


@pytest.fixture
async def post(tmp_path: Path) -> AsyncIterator[Post]:
    database = await open_empty(tmp_path / "veche.db")
    yield Post(database, tmp_path / "veche.db")
    await database.close()


async def deliver(post: Post, mail: Mail, *, rounds: int = 2) -> None:
    """Let both postmen do their rounds, as they do all day."""
    about = {"app_context": BOTH, "now": post.clock.now, "outages": mail.outages}
    pacing = RateLimiter(5, clock=post.clock.monotonic, sleep=post.clock.sleep)
    letters = OutboxWorker(post.database, mail, pacing, failpoints=FailPoints(), **about)
    chats = post.hire(house=BOTH, outages=mail.outages)
    for _ in range(rounds):
        await chats.deliver_due()
        await letters.deliver_due()
        post.clock.seconds += 60 if rounds > 2 else 0


async def write_by_mail(post: Post, person: int, *, is_preferred: bool = False) -> None:
    now = post.clock.now()
    assert await post.database.transaction(
        lambda s: s.people.add_verified_identity(person, LETTERS, now)
    )
    if is_preferred:
        await post.database.transaction(lambda s: s.people.set_preferred_channel(person, EMAIL))


async def test_a_person_gets_a_message_once_by_the_door_they_prefer(post: Post, mail: Mail) -> None:
    ann = await post.know(ANN)
    await write_by_mail(post, ann)
    await post.plan(ann, "first")
    await deliver(post, mail)
    assert (post.got(ANN), mail.took) == (["first"], [])

    await post.database.transaction(lambda s: s.people.set_preferred_channel(ann, EMAIL))
    await post.plan(ann, "second")
    await deliver(post, mail)
    assert (post.got(ANN), mail.took) == (["first"], [(LETTERS.value, "second")])


async def test_whoever_has_blocked_the_bot_gets_a_letter(post: Post, mail: Mail) -> None:
    ann = await post.know(ANN)
    await write_by_mail(post, ann)
    post.telegram.block(ANN)
    await post.plan(ann, "news")
    await deliver(post, mail)
    assert mail.took == [(LETTERS.value, "news")]
    assert await post.rows("SELECT state, channel FROM deliveries") == [("sent", EMAIL)]


async def test_letters_go_while_telegram_is_down_and_chats_again_when_it_is_back(
    post: Post, mail: Mail
) -> None:
    ann, boris = await post.know(ANN), await post.know(202)
    await write_by_mail(post, ann)
    post.telegram.faults.add(Fault("500", method="sendMessage", times=1000))
    await post.plan(ann, "first")
    await post.plan(boris, "his")
    await deliver(post, mail, rounds=15)
    assert [text.endswith("first") for _, text in mail.took] == [True]
    assert post.got(202) == []

    post.telegram.faults.clear()
    await deliver(post, mail, rounds=15)
    await post.plan(ann, "second")
    await deliver(post, mail)
    assert post.got(ANN) == ["second"]
    assert [text.endswith("his") for text in post.got(202)] == [True]


async def test_chats_take_over_while_the_mail_server_is_down(post: Post, mail: Mail) -> None:
    ann = await post.know(ANN)
    await write_by_mail(post, ann, is_preferred=True)
    mail.is_down = True
    await post.plan(ann, "news")
    await deliver(post, mail)
    assert post.got(ANN) == []
    await deliver(post, mail, rounds=15)
    assert post.got(ANN) == ["news"]


async def test_a_letter_that_comes_back_goes_to_the_chat(post: Post, mail: Mail) -> None:
    ann = await post.know(ANN)
    await write_by_mail(post, ann, is_preferred=True)
    mail.knows.clear()
    await post.plan(ann, "news")
    await deliver(post, mail)
    assert (post.got(ANN), mail.took) == (["news"], [])


async def test_whoever_can_be_reached_by_no_door_is_given_up(post: Post, mail: Mail) -> None:
    ann = await post.know(ANN)
    await write_by_mail(post, ann)
    post.telegram.block(ANN)
    mail.knows.clear()
    await post.plan(ann, "news")
    await deliver(post, mail)
    assert await post.states() == ["failed"]
