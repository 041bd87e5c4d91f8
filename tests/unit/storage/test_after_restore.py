"""A restored backup sends nothing that was due before, until an organiser says so."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.address import telegram_address
from bot.core.failpoints import FailPoints
from bot.core.workers.scheduler import Scheduler
from bot.ui.request import JobContext
from storage.after_restore import HeldMessageGroup
from storage.database import open_database
from tests.support.outbox import HOUSE, Post

ANN = 101
MARK = "Повтор: возможно, вы уже получили это сообщение."


@pytest.fixture
async def post(tmp_path: Path) -> AsyncIterator[Post]:
    """A copy that was restored: one message was due, and some work that tells something."""
    database = await open_database(tmp_path / "veche.db")
    post = Post(database, tmp_path / "veche.db")
    await post.plan(await post.know(ANN), "Утреннее объявление", key="1")
    now = post.clock.now()
    await database.transaction(lambda store: store.jobs.schedule("news", "2", now))
    post.clock.seconds += 3600
    await database.transaction(lambda store: store.held_messages.start_hold(now, post.clock.now()))
    yield post
    await database.close()


async def serve(post: Post) -> None:
    """Do what is due, then send."""

    def tell(due: JobContext) -> None:
        person = due.store.people.find_by_address(telegram_address(ANN))
        body = '{"html": "Итоги", "buttons": [], "keys": []}'
        kind = {"kind": "news", "body": body}
        due.store.deliveries.enqueue(person.id, key=due.key, **kind, now=due.now)

    clockwork = Scheduler(
        post.database,
        HOUSE,
        {"news": tell},
        now=post.clock.now,
        failpoints=FailPoints(),
        on_commit=lambda: None,
    )
    await clockwork.run_due_jobs()
    await post.postman.deliver_due()


async def test_what_was_due_before_waits_and_what_comes_after_goes(post: Post) -> None:
    await serve(post)
    assert post.got(ANN) == []
    held = await post.database.read(lambda store: store.held_messages.list_groups())
    assert held == [HeldMessageGroup("news", "1", 1), HeldMessageGroup("news", "2", 1)]
    await post.plan(1, "Свежая новость")
    await post.postman.deliver_due()
    assert post.got(ANN) == ["Свежая новость"]


async def test_an_organiser_lets_it_go(post: Post) -> None:
    await serve(post)
    assert await post.database.transaction(lambda store: store.held_messages.release_all()) == 2
    await post.postman.deliver_due()
    assert [text.split("\n\n") for text in post.got(ANN)] == [
        [MARK, "Утреннее объявление"],
        [MARK, "Итоги"],
    ]
    assert (
        await post.database.read(lambda store: store.held_messages.find_pending_restore_time())
        is None
    )


async def test_or_says_that_everybody_has_it(post: Post) -> None:
    await serve(post)
    now = post.clock.now() + timedelta(minutes=1)
    assert await post.database.transaction(lambda store: store.held_messages.discard_all(now)) == 2
    await post.postman.deliver_due()
    assert post.got(ANN) == []
    assert await post.states() == ["cancelled", "cancelled"]
