"""Announcements as rows: numbers, audiences, campaigns started once, and what is taken back."""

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
from tests.support.database import MINUTE, NOW, OTHER_INN, Cabinet

ANNA, BORIS, VERA = 1, 2, 3
LEASE = timedelta(seconds=60)
LATER = NOW + 10 * MINUTE  # when nothing was settled lately
GOT = AttemptResult(DeliveryState.SENT, "done", message_id=77)
MAYBE = AttemptResult(
    DeliveryState.READY, "maybe_sent", not_before=NOW + MINUTE, added_maybe_sent=1, added_tries=1
)


class Office:
    """The store as tests speak to it."""

    def __init__(self, cabinet: Cabinet) -> None:
        self.cabinet = cabinet

    async def ask(self, name: str, *given: Any, **more: Any) -> Any:
        return await self.cabinet.do(lambda s: getattr(s.announcements, name)(*given, **more))

    async def written(
        self, audience: AudienceScope = AudienceScope.EVERYBODY, **more: Any
    ) -> Announcement:
        number = await self.ask("add", "<b>Текст</b>", file="", actor_id=VERA, now=NOW)
        await self.ask("set_audience", number, audience, **more)
        return await self.ask("get", number)

    async def sent(self) -> Announcement:
        announcement = await self.written()
        await self.ask("mark_sent", announcement, actor_id=VERA, now=NOW)
        await self.ask("enqueue_messages", announcement.id, russian="ру", english="en", now=NOW)
        return announcement

    async def claim(self) -> Delivery:
        wanted = {"lease": LEASE, "skip_chats": (), "limit": 1}
        [found] = await self.cabinet.do(lambda s: s.deliveries.claim(NOW, **wanted))
        assert found
        return found

    async def conclude(self, delivery: Delivery, verdict: AttemptResult) -> bool:
        return await self.cabinet.do(lambda s: s.attempts.finish(delivery, verdict, NOW))


@pytest.fixture
async def office(cabinet: Cabinet) -> Office:
    return await open_office(cabinet)


async def open_office(cabinet: Cabinet) -> Office:
    """Анна acts for two organisations, Борис for the second; Вера is an organiser only."""
    assert await cabinet.people(3) == [ANNA, BORIS, VERA]
    first, second = await cabinet.enter_organisation(), await cabinet.enter_organisation(OTHER_INN)
    for organisation, person in ((first, ANNA), (second, ANNA), (second, BORIS)):
        await cabinet.admit(organisation, person)
    return Office(cabinet)


async def test_a_person_of_two_organisations_is_one_person(office: Office):
    announcement = await office.written()
    assert await office.ask("count_reach", announcement.id) == Reach(people=2, organisations=2)
    await office.sent()
    people = office.cabinet.rows("SELECT person_id, body FROM deliveries ORDER BY person_id")
    assert people == [(ANNA, "ру"), (BORIS, "ру")]


async def test_each_gets_the_words_of_their_language(office: Office):
    await office.cabinet.do(lambda s: s.people.set_language(BORIS, "en"))
    await office.sent()
    assert dict(office.cabinet.rows("SELECT person_id, body FROM deliveries")) == {
        ANNA: "ру",
        BORIS: "en",
    }


async def test_who_cannot_be_reached_and_which_organisation_is_silent_is_counted(office: Office):
    await office.cabinet.enter_organisation("5499000032")
    await office.cabinet.do(lambda s: s.people.mark_unreachable(BORIS, NOW))
    announcement = await office.written()
    assert await office.ask("count_reach", announcement.id) == Reach(
        1, 2, unreachable=1, unreachable_organisations=1
    )


async def test_a_role_and_chosen_organisations_are_other_audiences(office: Office):
    nobody = await office.written(AudienceScope.ROLE, cluster_role="science")
    assert await office.ask("count_reach", nobody.id) == Reach(0, 0)
    role = await office.written(AudienceScope.ROLE, cluster_role="infrastructure")
    assert await office.ask("count_reach", role.id) == Reach(2, 2)
    chosen = await office.written(AudienceScope.CHOSEN)
    assert await office.ask("select_organisation", chosen.id, 1)
    assert not await office.ask("select_organisation", chosen.id, 1)
    assert await office.ask("count_reach", chosen.id) == Reach(1, 1)
    assert await office.ask("deselect_organisation", chosen.id, 1)
    assert not await office.ask("deselect_organisation", chosen.id, 1)
    assert await office.ask("count_reach", chosen.id) == Reach(0, 0)


async def test_who_left_and_who_was_excluded_gets_nothing(office: Office):
    office.cabinet.alter("UPDATE organisations SET status = 'excluded' WHERE id = 2")
    office.cabinet.alter("UPDATE representatives SET ended_at = 1 WHERE organisation_id = 1")
    announcement = await office.written()
    assert await office.ask("count_reach", announcement.id) == Reach(
        people=0, organisations=0, unreachable_organisations=1
    )


async def test_twenty_organisers_start_one_campaign(office: Office):
    announcement = await office.written()
    starts = [office.ask("mark_sent", announcement, actor_id=VERA, now=NOW) for _ in range(20)]
    assert sorted(await asyncio.gather(*starts)) == [False] * 19 + [True]
    assert (await office.ask("get", announcement.id)).state is AnnouncementState.SENT


async def test_an_older_version_is_not_sent(office: Office):
    announcement = await office.written()
    assert await office.ask("update_content", announcement.id, "Иначе", file="")
    assert not await office.ask("mark_sent", announcement, actor_id=VERA, now=NOW)
    assert await office.ask(
        "mark_sent", await office.ask("get", announcement.id), actor_id=VERA, now=NOW
    )


async def test_of_what_is_planned_only_the_text_is_changed(office: Office):
    announcement = await office.written()
    assert await office.ask("mark_scheduled", announcement.id, NOW + MINUTE, actor_id=VERA)
    assert await office.ask("update_content", announcement.id, "Новое", file="")
    for step in (
        office.ask("set_audience", announcement.id, AudienceScope.CHOSEN),
        office.ask("discard", announcement.id),
    ):
        assert not await step
    assert await office.ask("unschedule", announcement.id)
    assert not await office.ask("unschedule", announcement.id)
    assert await office.ask("discard", announcement.id)
    assert not await office.ask("mark_scheduled", announcement.id, NOW, actor_id=VERA)


async def test_the_number_of_a_text_thrown_away_is_not_given_again(office: Office):
    announcement = await office.written()
    await office.ask("discard", announcement.id)
    assert office.cabinet.rows("SELECT html, state FROM announcements") == [("", "dropped")]
    assert (await office.written()).id == announcement.id + 1
    assert [a.id for a in await office.ask("list_all", limit=9)] == [announcement.id + 1]


async def test_what_was_never_written_or_was_thrown_away_is_refused(office: Office):
    dropped = await office.written()
    await office.ask("discard", dropped.id)
    for number in (dropped.id, 404):
        with pytest.raises(Refusal, match="announcements-dropped"):
            await office.ask("get", number)


async def test_everything_else_is_there(office: Office):
    announcement = await office.written()
    assert announcement.state is AnnouncementState.DRAFT
    await office.ask("mark_scheduled", announcement.id, NOW, actor_id=VERA)
    planned = await office.ask("get", announcement.id)
    assert planned.state is AnnouncementState.SCHEDULED
    await office.ask("mark_sent", planned, actor_id=VERA, now=NOW)
    await office.ask("withdraw", announcement.id, NOW)
    assert (await office.ask("get", announcement.id)).state is AnnouncementState.WITHDRAWN


async def test_the_desk_holds_what_one_has_written_and_not_sent(office: Office):
    first = await office.written()
    planned = await office.written()
    await office.ask("mark_scheduled", planned.id, NOW, actor_id=VERA)
    await office.sent()
    assert [a.id for a in await office.ask("list_drafts", VERA)] == [first.id]
    assert await office.ask("list_drafts", ANNA) == []


async def test_the_report_names_organisations_as_they_were_when_it_was_sent(office: Office):
    announcement = await office.sent()
    await office.conclude(await office.claim(), GOT)
    office.cabinet.alter(
        f"UPDATE representatives SET ended_at = {10**17} WHERE organisation_id = 1"
    )
    lines = await office.ask("list_progress_by_organisation", announcement.id, limit=9)
    assert [line.progress for line in lines] == [
        DeliveryProgress(people=1, sent=1),
        DeliveryProgress(people=2, sent=1, waiting=1),
    ]
