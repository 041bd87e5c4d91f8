"""After a restore, overdue messages are held until an organiser decides on them."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.framework.rendered import RenderedScreen
from bot.framework.request import JobContext
from bot.lib.address import telegram_address
from bot.runtime.failpoints import FailPoints
from bot.runtime.inbound.quarantine import Quarantine
from bot.runtime.workers.scheduler import Scheduler
from tests.support.engines import open_test_database
from tests.support.jobs import make_job_type
from tests.support.outbox import APP_CONTEXT, OutboxHarness

ANN = 101
DUPLICATE_WARNING = "Повтор: возможно, вы уже получили это сообщение."


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxHarness]:
    """A restored database with one overdue message and one overdue job."""
    database = await open_test_database(tmp_path / "veche.db")
    outbox = OutboxHarness(database, tmp_path / "veche.db")
    await outbox.enqueue(await outbox.add_person(ANN), "Утреннее объявление", key="1")
    now = outbox.clock.now()
    await database.transaction(lambda store: store.jobs.schedule("news", "2", now))
    outbox.clock.seconds += 3600
    await database.transaction(
        lambda store: store.held_messages.start_hold(now, outbox.clock.now())
    )
    yield outbox
    await database.close()


async def run_jobs_and_deliver(outbox: OutboxHarness) -> None:

    def enqueue_results(context: JobContext) -> None:
        person = context.store.people.find_by_address(telegram_address(ANN))
        body = RenderedScreen("Итоги").to_json()
        message_fields = {"kind": "news", "body": body}
        context.store.outbox.enqueue(person.id, key=context.key, **message_fields, now=context.now)

    scheduler = Scheduler(
        outbox.database,
        APP_CONTEXT,
        {"news": make_job_type(enqueue_results)},
        now=outbox.clock.now,
        quarantine=Quarantine(
            outbox.path.with_name("attempts"), outbox.database, lambda _, key: pytest.fail(key)
        ),
        failpoints=FailPoints(),
    )
    await scheduler.run_due_jobs()
    await outbox.worker.deliver_due()


async def test_overdue_messages_are_held_and_new_ones_are_sent(outbox: OutboxHarness) -> None:
    await run_jobs_and_deliver(outbox)
    assert outbox.delivered_texts(ANN) == []
    held = await outbox.database.read(lambda store: store.held_messages.count_by_subject_type())
    assert held == {None: 2}
    await outbox.enqueue(1, "Свежая новость")
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["Свежая новость"]


async def test_released_messages_are_sent_with_a_duplicate_warning(outbox: OutboxHarness) -> None:
    await run_jobs_and_deliver(outbox)
    assert await outbox.database.transaction(lambda store: store.held_messages.release_all()) == 2
    await outbox.worker.deliver_due()
    assert [text.split("\n\n") for text in outbox.delivered_texts(ANN)] == [
        [DUPLICATE_WARNING, "Утреннее объявление"],
        [DUPLICATE_WARNING, "Итоги"],
    ]
    assert (
        await outbox.database.read(lambda store: store.held_messages.find_pending_restore_time())
        is None
    )


async def test_discarded_messages_are_cancelled(outbox: OutboxHarness) -> None:
    await run_jobs_and_deliver(outbox)
    now = outbox.clock.now() + timedelta(minutes=1)
    assert (
        await outbox.database.transaction(lambda store: store.held_messages.discard_all(now)) == 2
    )
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == []
    assert await outbox.states() == ["cancelled", "cancelled"]
