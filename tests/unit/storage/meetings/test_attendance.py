"""Storage of meeting attendance and of the ballots held at a meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from bot.ballots.overview.rules import Ballot
from bot.meetings.attendance.rules import AttendanceMode, Attendee, CheckInRecord, Quorum
from bot.meetings.overview.rules import AgendaItem, MeetingPlan
from bot.meetings.rsvp.rules import QuorumForecast, RsvpAnswer
from storage.store import Store
from tests.support.database import NOW, DatabaseHarness
from tests.unit.storage.ballots.test_ballots import BALLOT

MEETING_PLAN = MeetingPlan(NOW + timedelta(hours=1), "Технопарк", None, NOW)
LATER = NOW + timedelta(minutes=5)


async def open_meeting(db: DatabaseHarness, *, organisations: int) -> int:
    """Add organisations of one person each and open check-in; return the meeting id."""
    people = await db.add_people(organisations)
    for number, person in enumerate(people):
        await db.add_representative(await db.add_organisation(f"{5499000000 + number}"), person)

    def operation(store: Store) -> int:
        meeting_id = store.meetings.add(
            "Собрание",
            MEETING_PLAN,
            [AgendaItem(1, "Разное")],
            ref="ref",
            actor_id=people[0],
            now=NOW,
        )
        store.meetings.open_check_in(meeting_id, NOW)
        store.attendance.create_roll(meeting_id)
        return meeting_id

    return await db.run(operation)


async def check_in(
    db: DatabaseHarness, meeting_id: int, organisation: int, at: datetime = NOW
) -> None:
    def operation(store: Store) -> None:
        [representative] = store.listings.list_for(organisation)
        attendee = Attendee.from_representative(representative)
        record = CheckInRecord(AttendanceMode.IN_PERSON, attendee, at)
        store.attendance.check_in(
            meeting_id, organisation, record, actor_id=representative.person_id
        )

    await db.run(operation)


async def test_presence_at_a_time_excludes_late_arrivals_and_leavers(db: DatabaseHarness):
    meeting_id = await open_meeting(db, organisations=3)
    await check_in(db, meeting_id, 1)
    await check_in(db, meeting_id, 2)
    await check_in(db, meeting_id, 3, at=LATER)
    await db.run(lambda s: s.attendance.withdraw(meeting_id, 1, LATER))

    async def present(at: datetime) -> frozenset[int]:
        return await db.run(lambda s: s.attendance.list_present_ids(meeting_id, at))

    assert await present(NOW) == {1, 2}
    assert await present(LATER) == {2, 3}
    assert await present(datetime(2020, 1, 1, tzinfo=UTC)) == set()
    assert await db.run(lambda s: s.attendance.list_present_ids(None, NOW)) == set()


async def test_forecast_and_quorum_count_deputies_but_not_observers(db: DatabaseHarness):
    meeting_id = await open_meeting(db, organisations=3)
    db.execute("UPDATE organisations SET status = 'observes' WHERE id = 3")
    db.execute("UPDATE meeting_roll SET votes = 0 WHERE organisation_id = 3")
    await check_in(db, meeting_id, 1)
    await check_in(db, meeting_id, 3)

    def count(store: Store) -> tuple[QuorumForecast, Quorum]:
        answers = (RsvpAnswer.DEPUTY, RsvpAnswer.DECLINED, RsvpAnswer.IN_PERSON)
        for organisation, answer in enumerate(answers, 1):
            store.rsvps.save(meeting_id, organisation, answer, actor_id=1, now=NOW)
        meeting = store.meetings.get(meeting_id)
        return store.rsvps.forecast_quorum(meeting), store.attendance.count_quorum(meeting)

    forecast, quorum = await db.run(count)
    assert forecast == QuorumForecast(promised=1, eligible=2, needed=1)
    assert (quorum.registered, quorum.eligible) == (1, 2)


async def test_eligible_voters_are_current_participants_on_the_roll(
    db: DatabaseHarness,
):
    meeting_id = await open_meeting(db, organisations=3)
    await db.add_organisation("5499999999")
    db.execute("UPDATE organisations SET status = 'excluded' WHERE id = 2")

    assert await db.run(lambda s: s.ballots.list_eligible_ids(meeting_id)) == [1, 3]
    assert await db.run(lambda s: s.ballots.list_eligible_ids()) == [1, 3, 4]


async def test_only_a_draft_ballot_can_be_detached_from_its_meeting(db: DatabaseHarness):
    meeting_id = await open_meeting(db, organisations=1)

    async def create_draft() -> int:
        return await db.run(lambda s: s.ballots.add(_meeting_ballot(meeting_id), actor_ref="ref-0"))

    draft_id, running_id = await create_draft(), await create_draft()
    await db.run(lambda s: s.ballots.publish(running_id, opens_at=NOW, closes_at=LATER, now=NOW))
    ballots = await db.run(lambda s: s.ballots.list_for_meeting(meeting_id))
    assert [(b.id, b.item, b.minutes, b.closes_at) for b in ballots] == [
        (draft_id, 1, 5, None),
        (running_id, 1, 5, LATER),
    ]
    assert await db.run(lambda s: s.ballots.detach_from_meeting(draft_id))
    assert not await db.run(lambda s: s.ballots.detach_from_meeting(draft_id))
    assert not await db.run(lambda s: s.ballots.detach_from_meeting(running_id))
    assert await db.run(lambda s: s.ballots.unpublish(running_id))
    cancelled = await db.run(lambda s: s.ballots.get(running_id))
    assert (cancelled.closes_at, cancelled.meeting_id) == (None, meeting_id)


def _meeting_ballot(meeting_id: int) -> Ballot:
    return replace(BALLOT, opens_at=None, closes_at=None, meeting_id=meeting_id, item=1, minutes=5)
