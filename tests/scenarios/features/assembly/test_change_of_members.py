"""What a change of members does to coming meetings and open polls, and not to past meetings."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting, Verdict
from bot.features.assembly.operations.roll import list_seats
from bot.features.bodies import services as bodies
from bot.features.meetings.attendance.callbacks import Arrivals, CheckInAll
from bot.features.meetings.attendance.seats import count_quorum
from bot.features.people import callbacks as people_callbacks
from bot.features.people.models import OrganisationStatus
from bot.features.people.organisations import services as organisations
from bot.features.polls.callbacks import ShowPollAnswers
from bot.framework.request import Request
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.agenda import adopt_unanimously, list_items, open_item
from tests.support.steps.bodies import create_body
from tests.support.steps.callbacks import press
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    link_email,
    open_email_world,
)
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.meetings import PLACE, call_meeting, edit_meeting
from tests.support.steps.minutes import read_minutes
from tests.support.steps.people import add_by_name, as_organiser, change_status, list_by_email
from tests.support.steps.polls import PLACES, send_date_poll, send_poll
from tests.support.steps.records import delayed_delivery, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

NUMBERS = (2, 3, 4, 5)
FIRST, SECOND, THIRD, NEWCOMER = (VOTER_BASE + number for number in NUMBERS)
"""They represent the organisations 1 to 4. The first two are the council; the last joins later."""
NAMES = [users.participant(number).short_name for number in NUMBERS]
COUNCIL = "Совет"
COUNCIL_ID = 2
INVITATION = ru("rsvp-question")
RECALL = "Отозвано\n"
QUESTION = "Где встретимся?"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, *NUMBERS[:3])
        await create_body(world, COUNCIL, *NAMES[:2])
        yield world


async def move_to(world: World, local_time: str) -> None:
    """Move the clock to a time in March 2026, such as "16 09:26"."""
    at = datetime.fromisoformat(f"2026-03-{local_time}")
    world.clock.current_time = at.replace(tzinfo=world.app.context.zone)
    await world.settle()


async def accept_newcomer(world: World) -> None:
    await add_representative(world, NUMBERS[3], NEWCOMER)
    await world.settle()


async def set_council(world: World, *member_ids: int) -> None:
    def work(request: Request) -> None:
        old = request.store.bodies.get(COUNCIL_ID)
        bodies.save(request, old, replace(old, member_ids=member_ids))

    await as_organiser(world, work)
    await world.settle()


async def merge(world: World, duplicate_id: int, survivor_id: int) -> None:
    def work(request: Request) -> None:
        get = request.store.organisations.get
        organisations.merge(request, get(duplicate_id), get(survivor_id))

    await as_organiser(world, work)
    await world.settle()


async def load_meeting(world: World) -> Meeting:
    return await as_organiser(world, lambda request: request.store.meetings.get(1))


async def list_voter_ids(world: World) -> set[int]:
    meeting = await load_meeting(world)
    seats = await as_organiser(world, lambda request: list_seats(request, meeting))
    quorum = await as_organiser(world, lambda request: count_quorum(request, meeting))
    voter_ids = {seat.organisation_id for seat in seats if seat.votes}
    assert quorum.eligible == len(voter_ids)
    return voter_ids


async def list_awaited_ids(world: World) -> set[object]:
    rows = await world.rows("SELECT organisation_id FROM responses WHERE answered_at IS NULL")
    return {organisation_id for (organisation_id,) in rows}


def list_calendar_files(world: EmailWorld) -> list[tuple[str, int]]:
    """Return the method and the version of each calendar file that was emailed to Anna."""
    files = []
    for email in world.mail.emails_to(ANNA_EMAIL):
        for content in email_attachments(email).values():
            [method] = re.findall(r"METHOD:(\w+)", content.decode())
            [version] = re.findall(r"SEQUENCE:(\d+)", content.decode())
            files.append((method, int(version)))
    return files


# Coming meetings


@pytest.mark.parametrize(
    ("start", "accepted_at"),
    [
        ("16 марта 10:00", "03 12:00"),
        ("16 марта 10:00", "16 09:26"),
        ("16 марта 09:00", "16 08:26"),  # in quiet hours
        ("16 марта 09:30", "15 23:00"),
        ("14 марта 12:00", "14 12:30"),  # it is running, on a Saturday
    ],
)
async def test_newcomer_is_invited_at_once(cluster: World, start: str, accepted_at: str):
    stop_redrawing(cluster)
    await call_meeting(cluster, when=start)
    await move_to(cluster, accepted_at)
    await accept_newcomer(cluster)
    assert len(texts(cluster, NEWCOMER, PLACE)) == 1
    await wait(cluster, hours=3)
    assert len(texts(cluster, NEWCOMER, PLACE)) == len(texts(cluster, FIRST, INVITATION)) == 1
    assert not texts(cluster, ORGANISER, INVITATION)


async def test_newcomer_is_invited_at_once_at_night_too(cluster: World):
    await call_meeting(cluster)
    await move_to(cluster, "03 23:00")
    await accept_newcomer(cluster)
    assert texts(cluster, NEWCOMER, INVITATION)


async def test_listing_sends_no_invitation_until_the_welcome(cluster: EmailWorld):
    await call_meeting(cluster)
    await list_by_email(cluster, "Орлова Вера", ANNA_EMAIL)
    await wait(cluster, hours=2)
    assert not cluster.mail.emails_to(ANNA_EMAIL)
    await press(cluster, ORGANISER, people_callbacks.WelcomeEverybody())
    await cluster.settle()
    assert list_calendar_files(cluster) == [("REQUEST", 0)]


async def test_member_taken_off_the_council_is_told_once_and_then_nothing(cluster: World):
    await call_meeting(cluster, body=COUNCIL)
    await cluster.presses(SECOND, ru("rsvp-coming"))
    await set_council(cluster, 1, 3)
    assert not texts(cluster, SECOND, INVITATION)
    assert len(texts(cluster, SECOND, RECALL)) == 1
    assert len(texts(cluster, THIRD, INVITATION)) == 1
    assert await list_awaited_ids(cluster) == {1, 3}

    told = texts(cluster, SECOND)
    await edit_meeting(cluster, ru("label-meeting_start"), "18 марта 10:00")
    for _ in range(17):
        await wait(cluster, days=1, minutes=20)
    assert texts(cluster, SECOND) == told


async def test_unsent_invitation_of_one_who_has_left_is_dropped_silently(cluster: World):
    with delayed_delivery(cluster):
        await call_meeting(cluster, body=COUNCIL)
        await set_council(cluster, 1)
    await move_to(cluster, "03 10:00")
    assert not texts(cluster, SECOND, "Приглашение")


@pytest.mark.parametrize("leaves_cluster", [False, True])
async def test_calendar_follows_one_who_leaves_and_returns(
    cluster: EmailWorld, leaves_cluster: bool
):
    await link_email(cluster, SECOND)
    await call_meeting(cluster, body=COUNCIL)
    if leaves_cluster:
        await change_status(cluster, NAMES[1], OrganisationStatus.FORMER)
        await change_status(cluster, NAMES[1], OrganisationStatus.VOTES)
    else:
        await set_council(cluster, 1)
        await set_council(cluster, 1, 2)
    assert list_calendar_files(cluster) == [("REQUEST", 0), ("CANCEL", 1), ("REQUEST", 2)]


async def test_merge_invites_the_survivor_and_sends_it_the_poll(cluster: World):
    await call_meeting(cluster, body=COUNCIL)
    await send_poll(cluster, PLACES, body=COUNCIL)
    await merge(cluster, 2, 3)
    for person in (SECOND, THIRD):
        assert len(texts(cluster, person, INVITATION)) == 1
        assert len(texts(cluster, person, QUESTION)) == 1
    assert await list_awaited_ids(cluster) == {1, 3}


async def test_change_at_dawn_does_not_skip_that_mornings_reminder(cluster: World):
    await call_meeting(cluster, when="20 марта 10:00")
    await move_to(cluster, "16 08:00")
    await accept_newcomer(cluster)
    await move_to(cluster, "16 09:00")
    assert len(texts(cluster, FIRST, "Ждём ответа")) == 1


# Open polls and ballots


async def test_newcomer_is_sent_the_open_poll_and_can_answer(cluster: World):
    await send_poll(cluster)
    await cluster.presses(FIRST, "В зале")
    await accept_newcomer(cluster)
    assert await list_awaited_ids(cluster) == {2, 3, 4}
    await press(cluster, NEWCOMER, callbacks.ShowPoll(1))
    assert "Ответили 2 из 4" in await cluster.presses(NEWCOMER, "В парке")
    assert len(texts(cluster, NEWCOMER, QUESTION)) == 2  # the notice and the card


async def test_poll_neither_awaits_nor_counts_those_who_left(cluster: World):
    await send_poll(cluster, PLACES, body=COUNCIL)
    await cluster.presses(SECOND, "В зале")
    await set_council(cluster, 1, 3)
    assert ru("poll-no-answers-yet") in await press(cluster, THIRD, ShowPollAnswers(1))
    answers = await cluster.presses(THIRD, ru("poll-answers"))
    assert [name in answers for name in NAMES[:3]] == [True, False, True]
    await change_status(cluster, NAMES[0], OrganisationStatus.FORMER)
    assert await list_awaited_ids(cluster) == {3}
    await wait(cluster, days=10)
    [recall] = texts(cluster, SECOND, QUESTION)
    assert recall.startswith(RECALL)


@pytest.mark.parametrize("has_job_run", [True, False])
async def test_closed_poll_keeps_its_numbers_whatever_happens_to_the_register(
    cluster: World, has_job_run: bool
):
    await add_by_name(cluster, "Ошибка", "Двойник")
    await send_date_poll(cluster)
    await cluster.all_press({FIRST: "11 марта", SECOND: "11 марта"})
    cluster.clock.tick(days=8, hours=10)
    if not has_job_run:
        await cluster.execute("DELETE FROM jobs WHERE kind = 'close poll'")
    before = await press(cluster, FIRST, callbacks.ShowPoll(1))
    assert ru("poll-turnout", count=2, total=5) in before

    await as_organiser(cluster, lambda r: organisations.delete(r, r.store.organisations.get(4)))
    await merge(cluster, 5, 1)
    await change_status(cluster, NAMES[1], OrganisationStatus.FORMER)
    await change_status(cluster, NAMES[2], OrganisationStatus.OBSERVES)
    await accept_newcomer(cluster)

    assert await press(cluster, FIRST, callbacks.ShowPoll(1)) == before


async def test_opened_ballot_keeps_its_roll(cluster: World):
    ballot = await assembly.add_ballot(
        cluster, await assembly.add_meeting(cluster, is_remote=True, body_id=COUNCIL_ID)
    )
    await set_council(cluster, 1, 3)
    roll = await as_organiser(cluster, lambda request: request.store.votes.list_roll(ballot.id))
    assert {entry.organisation_id for entry in roll} == {1, 2}


# Past meetings


@pytest.mark.parametrize("accepted_at", ["16 11:00", "16 14:00"])
async def test_nobody_is_absent_from_a_meeting_that_began_before_they_joined(
    cluster: World, accepted_at: str
):
    await call_meeting(cluster)
    await move_to(cluster, accepted_at)
    await accept_newcomer(cluster)
    await move_to(cluster, "17 10:00")
    assert await list_voter_ids(cluster) == {1, 2, 3}


async def test_meeting_whose_time_is_over_keeps_its_members_before_it_is_closed(cluster: World):
    await call_meeting(cluster)
    await move_to(cluster, "16 14:00")
    await accept_newcomer(cluster)
    await change_status(cluster, NAMES[2], OrganisationStatus.FORMER)
    assert await list_voter_ids(cluster) == {1, 2, 3}
    assert not texts(cluster, NEWCOMER, INVITATION)
    assert not texts(cluster, THIRD, RECALL)


async def change_members_on_12_march(world: World) -> None:
    await move_to(world, "12 10:00")
    await change_status(world, NAMES[1], OrganisationStatus.FORMER)
    await change_status(world, NAMES[2], OrganisationStatus.OBSERVES)
    await accept_newcomer(world)
    await set_council(world, 1, 4)
    await move_to(world, "20 10:00")


@pytest.mark.parametrize(
    ("day", "body", "voter_ids"),
    [
        ("20 февраля", "", {1, 2, 3}),  # before the records began
        ("5 марта", "", {1, 2, 3}),
        ("13 марта", "", {1, 4}),
        ("20 февраля", COUNCIL, {1, 2}),
        ("5 марта", COUNCIL, {1, 2}),
        ("13 марта", COUNCIL, {1, 4}),
    ],
)
async def test_meeting_that_is_entered_later_has_the_roll_of_its_day(
    cluster: World, day: str, body: str, voter_ids: set[int]
):
    await change_members_on_12_march(cluster)
    await call_meeting(cluster, when=f"{day} 2026 10:00", body=body)
    assert await list_voter_ids(cluster) == voter_ids


async def test_council_that_met_before_a_merge_has_the_merged_member(cluster: World):
    await move_to(cluster, "12 10:00")
    await merge(cluster, 2, 3)
    await call_meeting(cluster, when="5 марта 2026 10:00", body=COUNCIL)
    assert await list_voter_ids(cluster) == {1, 2}


async def test_corrected_date_brings_the_roll_of_that_day(cluster: World):
    await change_members_on_12_march(cluster)
    await call_meeting(cluster, when="13 марта 2026 10:00")
    await edit_meeting(cluster, ru("label-meeting_start"), "5 марта 2026 10:00")
    assert await list_voter_ids(cluster) == {1, 2, 3}


async def test_one_who_has_left_since_attends_votes_and_is_minuted(cluster: World):
    await change_members_on_12_march(cluster)
    await call_meeting(cluster, when="5 марта 2026 10:00")
    meeting = await load_meeting(cluster)
    await press(cluster, ORGANISER, CheckInAll(meeting.id, Arrivals.EVERYBODY))
    await open_item(cluster, meeting)
    await adopt_unanimously(cluster, "Утвердить план")

    assert (await assembly.load_ballot(cluster, 1)).verdict is Verdict.ADOPTED
    assert await cluster.rows("SELECT organisation_id FROM votes ORDER BY 1") == [(1,), (2,), (3,)]
    minutes = "\n".join(await read_minutes(cluster, meeting)).replace("\xa0", " ")
    assert NAMES[1] in minutes
    assert NAMES[3] not in minutes


async def test_member_that_was_entered_late_is_on_the_roll_only_while_ticked(cluster: World):
    await change_members_on_12_march(cluster)
    await call_meeting(cluster, when="5 марта 2026 10:00")
    for voter_ids in ({1, 2, 3, 4}, {1, 2, 3}):
        await press(cluster, ORGANISER, callbacks.TickAttendance(1))
        await cluster.presses(ORGANISER, NAMES[3])
        is_ticked = ru("pick-none") not in cluster.labels(ORGANISER)
        await cluster.presses(ORGANISER, ru("form-complete" if is_ticked else "pick-none"))
        assert await list_voter_ids(cluster) == voter_ids


async def test_one_who_has_left_since_stands_in_an_election_of_that_day(cluster: World):
    await change_members_on_12_march(cluster)
    await call_meeting(cluster, when="5 марта 2026 10:00")
    item, *_ = await list_items(cluster, await load_meeting(cluster))
    await press(cluster, ORGANISER, callbacks.NewBallot(item.id))
    await cluster.presses_keys(ORGANISER, "ballot-kind-election", "ballot-elects-organisations")
    await cluster.presses(ORGANISER, COUNCIL, ru("ballot-election-effect-replace"))
    await cluster.says(ORGANISER, "1")
    await cluster.presses(ORGANISER, *NAMES[:2])
    await cluster.presses_keys(
        ORGANISER, "form-complete", "ballot-procedure-open", "form-send-ballot"
    )
    assert {option.key for option in (await assembly.load_ballot(cluster, 1)).options} == {"1", "2"}
