"""Storage of announcements: audiences, state changes and delivery progress."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from typing import Any

import pytest

from bot.announcements.composing.rules import AudienceScope, Reach
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import DeliveryProgress
from bot.refusal import Refusal
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness

ANNA, BORIS, VERA = 1, 2, 3
LEASE = timedelta(seconds=60)
LATER = NOW + 10 * MINUTE  # late enough that no delivery counts as recent
DELIVERED = AttemptResult(DeliveryState.SENT, "done", message_id=77)
MAYBE_SENT = AttemptResult(
    DeliveryState.READY,
    "maybe_sent",
    not_before=NOW + MINUTE,
    added_uncertain_attempts=1,
    added_failed_attempts=1,
)


class AnnouncementDriver:
    """Runs each announcement or outbox operation in its own transaction."""

    def __init__(self, db: DatabaseHarness) -> None:
        self.db = db

    async def create_draft(
        self, audience: AudienceScope = AudienceScope.EVERYBODY, **kwargs: Any
    ) -> Announcement:
        announcement_id = await self.db.run(
            lambda s: s.announcements.add("<b>Текст</b>", file="", actor_id=VERA, now=NOW)
        )
        await self.db.run(
            lambda s: s.announcements.set_audience(announcement_id, audience, **kwargs)
        )
        return await self.db.run(lambda s: s.announcements.get(announcement_id))

    async def create_and_send(self) -> Announcement:
        announcement = await self.create_draft()
        await self.db.run(lambda s: s.announcements.mark_sent(announcement, actor_id=VERA, now=NOW))
        await self.db.run(
            lambda s: s.announcements.enqueue_messages(
                announcement.id, russian="ру", english="en", now=NOW
            )
        )
        return announcement

    async def claim(self) -> Delivery:
        params = {"lease": LEASE, "skip_chats": (), "limit": 1}
        [delivery] = await self.db.run(lambda s: s.outbox.claim(NOW, **params))
        assert delivery
        return delivery

    async def finish(self, delivery: Delivery, outcome: AttemptResult) -> bool:
        return await self.db.run(lambda s: s.outbox_attempts.finish(delivery, outcome, NOW))


@pytest.fixture
async def driver(db: DatabaseHarness) -> AnnouncementDriver:
    return await create_driver(db)


async def create_driver(db: DatabaseHarness) -> AnnouncementDriver:
    """Add two organisations: Anna represents both, Boris the second, Vera neither."""
    assert await db.add_people(3) == [ANNA, BORIS, VERA]
    first, second = await db.add_organisation(), await db.add_organisation(OTHER_INN)
    for organisation, person in ((first, ANNA), (second, ANNA), (second, BORIS)):
        await db.add_representative(organisation, person)
    return AnnouncementDriver(db)


async def test_representative_of_two_organisations_gets_one_message(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(announcement.id, ["telegram"])
    ) == Reach(people=2, organisations=2)
    await driver.create_and_send()
    people = driver.db.rows("SELECT person_id, body FROM outbox ORDER BY person_id")
    assert people == [(ANNA, "ру"), (BORIS, "ру")]


async def test_message_is_in_the_recipients_language(driver: AnnouncementDriver):
    await driver.db.run(lambda s: s.people.set_language(BORIS, "en"))
    await driver.create_and_send()
    assert dict(driver.db.rows("SELECT person_id, body FROM outbox")) == {
        ANNA: "ру",
        BORIS: "en",
    }


async def test_reach_counts_unreachable_people_and_empty_organisations(driver: AnnouncementDriver):
    await driver.db.add_organisation("5499000032")
    await driver.db.run(lambda s: s.people.mark_unreachable(BORIS, NOW))
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(announcement.id, ["telegram"])
    ) == Reach(1, 2, unreachable=1, unreachable_names=("АО «Обской медтехнопарк»",))


async def test_audience_can_be_a_role_or_selected_organisations(driver: AnnouncementDriver):
    unused_role = await driver.create_draft(AudienceScope.ROLE, cluster_role="science")
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(unused_role.id, ["telegram"])
    ) == Reach(0, 0)
    role = await driver.create_draft(AudienceScope.ROLE, cluster_role="infrastructure")
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(role.id, ["telegram"])
    ) == Reach(2, 2)
    chosen = await driver.create_draft(AudienceScope.CHOSEN)
    assert await driver.db.run(lambda s: s.announcements.select_organisation(chosen.id, 1))
    assert not await driver.db.run(lambda s: s.announcements.select_organisation(chosen.id, 1))
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(chosen.id, ["telegram"])
    ) == Reach(1, 1)
    assert await driver.db.run(lambda s: s.announcements.deselect_organisation(chosen.id, 1))
    assert not await driver.db.run(lambda s: s.announcements.deselect_organisation(chosen.id, 1))
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(chosen.id, ["telegram"])
    ) == Reach(0, 0)


async def test_audience_omits_ended_mandates_and_excluded_organisations(driver: AnnouncementDriver):
    driver.db.execute("UPDATE organisations SET status = 'excluded' WHERE id = 2")
    driver.db.execute("UPDATE representatives SET ended_at = 1 WHERE organisation_id = 1")
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.count_reach(announcement.id, ["telegram"])
    ) == Reach(people=0, organisations=0, unreachable_names=("АО «Обской медтехнопарк»",))


async def test_only_one_concurrent_send_succeeds(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    starts = [
        driver.db.run(lambda s: s.announcements.mark_sent(announcement, actor_id=VERA, now=NOW))
        for _ in range(20)
    ]
    assert sorted(await asyncio.gather(*starts)) == [False] * 19 + [True]
    assert (
        await driver.db.run(lambda s: s.announcements.get(announcement.id))
    ).state is AnnouncementState.SENT


async def test_outdated_version_is_not_sent(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.update_content(announcement.id, "Иначе", file="")
    )
    assert not await driver.db.run(
        lambda s: s.announcements.mark_sent(announcement, actor_id=VERA, now=NOW)
    )
    updated = await driver.db.run(lambda s: s.announcements.get(announcement.id))
    assert await driver.db.run(lambda s: s.announcements.mark_sent(updated, actor_id=VERA, now=NOW))


async def test_scheduled_announcement_allows_only_text_changes(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    assert await driver.db.run(
        lambda s: s.announcements.mark_scheduled(announcement.id, NOW + MINUTE, actor_id=VERA)
    )
    assert await driver.db.run(
        lambda s: s.announcements.update_content(announcement.id, "Новое", file="")
    )
    for step in (
        driver.db.run(
            lambda s: s.announcements.set_audience(announcement.id, AudienceScope.CHOSEN)
        ),
        driver.db.run(lambda s: s.announcements.discard(announcement.id)),
    ):
        assert not await step
    assert await driver.db.run(lambda s: s.announcements.unschedule(announcement.id))
    assert not await driver.db.run(lambda s: s.announcements.unschedule(announcement.id))
    assert await driver.db.run(lambda s: s.announcements.discard(announcement.id))
    assert not await driver.db.run(
        lambda s: s.announcements.mark_scheduled(announcement.id, NOW, actor_id=VERA)
    )


async def test_id_of_a_discarded_draft_is_not_reused(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    await driver.db.run(lambda s: s.announcements.discard(announcement.id))
    assert driver.db.rows("SELECT html, state FROM announcements") == [("", "dropped")]
    assert (await driver.create_draft()).id == announcement.id + 1
    assert await driver.db.run(lambda s: s.announcements.list_ids()) == [announcement.id + 1]


async def test_missing_or_discarded_announcement_is_refused(driver: AnnouncementDriver):
    discarded = await driver.create_draft()
    await driver.db.run(lambda s: s.announcements.discard(discarded.id))
    for announcement_id in (discarded.id, 404):
        with pytest.raises(Refusal, match="announcements-dropped"):
            await driver.db.run(lambda s, missing=announcement_id: s.announcements.get(missing))


async def test_announcement_is_readable_in_every_state_but_discarded(driver: AnnouncementDriver):
    announcement = await driver.create_draft()
    assert announcement.state is AnnouncementState.DRAFT
    await driver.db.run(
        lambda s: s.announcements.mark_scheduled(announcement.id, NOW, actor_id=VERA)
    )
    scheduled = await driver.db.run(lambda s: s.announcements.get(announcement.id))
    assert scheduled.state is AnnouncementState.SCHEDULED
    await driver.db.run(lambda s: s.announcements.mark_sent(scheduled, actor_id=VERA, now=NOW))
    await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    assert (
        await driver.db.run(lambda s: s.announcements.get(announcement.id))
    ).state is AnnouncementState.WITHDRAWN


async def test_unsent_list_has_only_the_authors_unscheduled_drafts(driver: AnnouncementDriver):
    first = await driver.create_draft()
    scheduled = await driver.create_draft()
    await driver.db.run(lambda s: s.announcements.mark_scheduled(scheduled.id, NOW, actor_id=VERA))
    await driver.create_and_send()
    assert [a.id for a in await driver.db.run(lambda s: s.announcements.list_drafts(VERA))] == [
        first.id
    ]
    assert await driver.db.run(lambda s: s.announcements.list_drafts(ANNA)) == []


async def test_progress_uses_mandates_as_of_the_time_of_sending(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), DELIVERED)
    driver.db.execute(f"UPDATE representatives SET ended_at = {10**17} WHERE organisation_id = 1")
    lines = await driver.db.run(
        lambda s: s.announcements.list_progress_by_organisation(announcement.id)
    )
    assert [line.progress for line in lines] == [
        DeliveryProgress(people=1, sent=1),
        DeliveryProgress(people=2, sent=1, waiting=1),
    ]
