"""How quiet hours and muted topics affect the sending of announcements."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.announcements.composing.rules import Importance, Preferences, Reach, Topic
from tests.support.database import MINUTE, NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS
from tests.unit.storage.announcements.test_announcements import (
    ANNA,
    BORIS,
    LEASE,
    AnnouncementDriver,
    create_driver,
)

QUIET_HOURS_END = NOW + timedelta(days=2)


@pytest.fixture
async def driver(db: DatabaseHarness) -> AnnouncementDriver:
    return await create_driver(db)


async def send_in_quiet_hours(driver: AnnouncementDriver) -> list[tuple[int, int, int]]:
    """Return (person_id, due_at, not_before) for each queued message."""
    announcement = await driver.create_draft()
    await driver.db.run(
        lambda s: s.announcements.mark_sent(
            announcement, actor_id=ANNA, now=NOW, opens_at=QUIET_HOURS_END
        )
    )
    await driver.db.run(
        lambda s: s.announcements.enqueue_messages(
            announcement.id, russian="р", english="e", now=NOW, opens_at=QUIET_HOURS_END
        )
    )
    assert (
        await driver.db.run(lambda s: s.announcements.get(announcement.id))
    ).opens_at == QUIET_HOURS_END
    with driver.db.connect() as connection:
        return connection.execute(
            "SELECT person_id, due_at, not_before FROM outbox ORDER BY person_id"
        ).fetchall()


def micros(value: object) -> int:
    return round(value.timestamp() * 1_000_000)


async def test_default_is_quiet_hours_and_no_muted_topics(driver: AnnouncementDriver):
    preferences = await driver.db.run(lambda s: s.preferences.get(ANNA))
    assert preferences == Preferences(keeps_quiet_hours=True, muted_topics=())


async def test_message_waits_for_quiet_hours_unless_they_are_disabled(driver: AnnouncementDriver):
    await driver.db.run(lambda s: s.preferences.set_quiet_hours(BORIS, enabled=False))
    assert await send_in_quiet_hours(driver) == [
        (ANNA, micros(QUIET_HOURS_END), micros(QUIET_HOURS_END)),
        (BORIS, micros(NOW), micros(NOW)),
    ]


async def test_message_delayed_by_quiet_hours_does_not_block_urgent_ones(
    driver: AnnouncementDriver,
):
    await send_in_quiet_hours(driver)
    urgent = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.set_options(urgent.id, importance=Importance.URGENT)
    )
    urgent = await driver.db.run(lambda s: s.announcements.get(urgent.id))
    await driver.db.run(lambda s: s.announcements.mark_sent(urgent, actor_id=ANNA, now=NOW))
    await driver.db.run(
        lambda s: s.announcements.enqueue_messages(urgent.id, russian="р", english="e", now=NOW)
    )
    params = {"lease": LEASE, "skip_chats": (), "limit": 9}
    await driver.db.run(lambda s: s.outbox.claim(NOW + MINUTE, **params))
    claimed_keys = driver.db.rows("SELECT key FROM outbox WHERE state = 'sending'")
    assert claimed_keys == [(str(urgent.id),)] * 2


async def test_person_who_muted_the_topic_is_counted_once_and_skipped(driver: AnnouncementDriver):
    await driver.db.run(lambda s: s.preferences.mute(ANNA, Topic.GENERAL))
    await driver.db.run(lambda s: s.preferences.mute(ANNA, Topic.GENERAL))
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(announcement.id, ["telegram"])
    ) == Reach(1, 1, muted=1)
    assert [person for person, *_ in await send_in_quiet_hours(driver)] == [BORIS]
    assert await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, topic=Topic.EVENTS)
    )
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(announcement.id, ["telegram"])
    ) == Reach(2, 2)
    await driver.db.run(lambda s: s.preferences.unmute(ANNA, Topic.GENERAL))
    assert await driver.db.run(lambda s: s.preferences.get(ANNA)) == Preferences()


async def test_only_an_actual_change_increments_the_version(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, importance=Importance.URGENT)
    )
    assert not await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, importance=Importance.URGENT)
    )
    assert await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, topic=Topic.PROJECTS)
    )
    assert not await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, topic=Topic.PROJECTS)
    )
    changed = await driver.db.run(lambda s: s.announcements.get(announcement.id))
    assert changed.version == announcement.version + 2
    await driver.db.run(
        lambda s: s.announcements.mark_scheduled(announcement.id, QUIET_HOURS_END, actor_id=ANNA)
    )
    assert not await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, importance=Importance.NORMAL)
    )
    assert not await driver.db.run(
        lambda s: s.announcements.set_options(announcement.id, topic=Topic.EVENTS)
    )


@pytest.mark.parametrize(
    "statement",
    [
        "UPDATE announcements SET importance = 'loud'",
        "UPDATE announcements SET topic = 'ballots'",
        "UPDATE people SET keeps_quiet_hours = 2",
        "INSERT INTO muted_topics (person_id, topic) VALUES (1, 'ballots')",
    ],
)
async def test_constraints_reject_invalid_preferences(driver: AnnouncementDriver, statement: str):
    await driver.create_draft()
    with (
        driver.db.connect() as connection,
        pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check constraint"),
    ):
        connection.execute(statement)
