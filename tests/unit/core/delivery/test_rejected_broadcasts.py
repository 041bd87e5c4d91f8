"""A job is scheduled when Telegram rejects the content of a broadcast three times."""

from __future__ import annotations

import sqlite3
from collections.abc import AsyncIterator
from contextlib import closing
from pathlib import Path

import pytest

from bot.sandbox.telegram.faults import Fault
from storage.outbox import Priority
from tests.support.engines import open_test_database
from tests.support.outbox import OutboxHarness

FIRST_CHAT_ID = 101
JOBS_QUERY = "SELECT kind, key, state FROM jobs"


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxHarness]:
    database = await open_test_database(tmp_path / "veche.db")
    yield OutboxHarness(database, tmp_path / "veche.db")
    await database.close()


async def queue_announcement(outbox: OutboxHarness, *, recipient_count: int, text: str) -> None:
    for telegram_id in range(FIRST_CHAT_ID, FIRST_CHAT_ID + recipient_count):
        person = await outbox.add_person(telegram_id)
        await outbox.enqueue(
            person, text, kind="announcement", key="1", priority=Priority.BROADCAST
        )
    with closing(sqlite3.connect(outbox.path)) as connection, connection:
        connection.execute(
            "INSERT INTO announcements (id, written_by, written_at, html, audience, state, sent_at)"
            " VALUES (1, 1, 0, '', 'everybody', 'sent', 0)"
        )
        connection.execute("UPDATE outbox SET campaign_id = 1")


@pytest.mark.parametrize(
    ("rejections", "expected_jobs"), [(2, []), (3, [("broadcast rejected", "1")])]
)
async def test_third_rejection_of_a_broadcast_schedules_a_job(
    rejections: int, expected_jobs: list[tuple[str, str]], outbox: OutboxHarness
) -> None:
    await queue_announcement(outbox, recipient_count=10, text="яд")
    for chat in range(FIRST_CHAT_ID, FIRST_CHAT_ID + rejections):
        fault = Fault("400", chat_id=chat, times=2, description="Bad Request: wrong thing")
        outbox.telegram.faults.add(fault)
    await outbox.worker.deliver_due()
    assert [row[:2] for row in await outbox.rows(JOBS_QUERY)] == expected_jobs
    states = [state for state in await outbox.states() if state == "failed"]
    assert len(states) == rejections


async def test_rejected_individual_messages_schedule_no_job(outbox: OutboxHarness) -> None:
    for telegram_id in range(FIRST_CHAT_ID, FIRST_CHAT_ID + 5):
        await outbox.enqueue(await outbox.add_person(telegram_id), " ", key="1")
    await outbox.worker.deliver_due()
    assert set(await outbox.states()) == {"failed"}
    assert await outbox.rows(JOBS_QUERY) == []


async def test_blocked_recipients_do_not_count_as_rejections(outbox: OutboxHarness) -> None:
    await queue_announcement(outbox, recipient_count=5, text="важно")
    for chat in range(FIRST_CHAT_ID, FIRST_CHAT_ID + 5):
        outbox.telegram.block(chat)
    await outbox.worker.deliver_due()
    assert set(await outbox.states()) == {"failed"}
    assert await outbox.rows(JOBS_QUERY) == []
