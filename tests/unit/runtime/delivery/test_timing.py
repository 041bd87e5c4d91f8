"""Nobody is reminded on the day of their notice, and that day is the cluster's, not UTC's."""

from __future__ import annotations

from datetime import datetime

import pytest

from bot.features.meetings.services import REMINDER
from bot.framework.request import Context
from bot.runtime.delivery.timing import is_needless_reminder
from storage.outbox import QueuedMessage
from storage.store import Store
from tests.support.outbox import APP_CONTEXT, START_TIME, OutboxHarness, declare_kind

ANN = 101
SET_SUBJECT = "UPDATE outbox SET subject_type = 'meeting', subject_id = 1"


def move_clock(outbox: OutboxHarness, local_time: str) -> None:
    """Set the time in Novosibirsk, where UTC's day begins at 07:00."""
    at = datetime.fromisoformat(local_time).replace(tzinfo=APP_CONTEXT.zone)
    outbox.clock.seconds = (at - START_TIME).total_seconds()


@pytest.mark.parametrize(
    ("told_at", "due_at", "is_needless"),
    [
        ("2026-11-25 23:59", "2026-11-26 00:01", False),
        ("2026-11-25 23:59", "2026-11-26 10:00", False),
        ("2026-11-26 00:00", "2026-11-26 10:00", True),
        ("2026-11-26 00:00", "2026-11-26 23:59", True),
        ("2026-11-26 00:01", "2026-11-26 06:00", True),
    ],
)
async def test_the_day_without_a_reminder_ends_at_local_midnight(
    outbox: OutboxHarness,
    monkeypatch: pytest.MonkeyPatch,
    told_at: str,
    due_at: str,
    *,
    is_needless: bool,
) -> None:
    declare_kind(monkeypatch, "notice", lambda *_: True)
    ann = await outbox.add_person(ANN)
    move_clock(outbox, told_at)
    await outbox.enqueue(ann, "Извещение", kind="notice", key="meeting:1:")
    await outbox.worker.deliver_due()
    assert await outbox.states() == ["sent"]

    move_clock(outbox, due_at)
    reminder_id = await outbox.enqueue(ann, "Завтра", kind=REMINDER.name, key="meeting:1:")
    await outbox.database.transaction(lambda store: store.sql._connection.execute(SET_SUBJECT))
    reminder = QueuedMessage(reminder_id, ann, "ru", REMINDER.name, "", "", is_automatic=True)

    def ask(store: Store) -> bool:
        context = Context(outbox.clock.now(), store, APP_CONTEXT)
        return is_needless_reminder(context, REMINDER, reminder)

    assert await outbox.database.read(ask) is is_needless
