"""What merging, deleting and erasing do to bodies, meetings, polls and ballots."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.assembly.models import Meeting, Rsvp, Seat
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.people.listings.services import move_listings_and_tasks
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.people import as_organiser, download_personal_data, open_organisation
from tests.support.steps.records import texts
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.world import World

SURVIVOR, DUPLICATE, THIRD = (participant(number).short_name for number in (2, 3, 4))
SURVIVOR_ID, DUPLICATE_ID, THIRD_ID = 1, 2, 3


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


async def merge(world: World) -> None:
    await open_organisation(world, DUPLICATE, ru("merge-button"), SURVIVOR, ru("merge-yes"))


async def add_coming_meeting(world: World, **fields: object) -> Meeting:
    starts_at = world.clock.now() + timedelta(days=7)
    return await assembly.add_meeting(world, starts_at=starts_at, **fields)


async def close(world: World, meeting: Meeting) -> None:
    await as_organiser(world, lambda request: close_meeting(request, meeting))


async def person_id(world: World, number: int) -> int:
    [(id_,)] = await world.rows(f"SELECT id FROM people WHERE ref = 'ref-{VOTER_BASE + number}'")
    return id_


async def add_guest(world: World, meeting: Meeting, guest_id: int) -> None:
    await world.execute(
        "INSERT INTO meeting_guests (meeting_id, person_id, listed_at)"
        f" VALUES ({meeting.id}, {guest_id}, 0)"
    )


async def test_the_survivor_is_in_every_body_that_either_was_in(cluster: World) -> None:
    council = await assembly.add_body(cluster, "Совет", [DUPLICATE_ID, THIRD_ID])
    group = await assembly.add_body(cluster, "Группа", [SURVIVOR_ID, DUPLICATE_ID])
    await merge(cluster)
    rows = await cluster.rows("SELECT body_id, organisation_id FROM body_members ORDER BY 1, 2")
    assert rows == [(council, SURVIVOR_ID), (council, THIRD_ID), (group, SURVIVOR_ID)]


@pytest.mark.parametrize("own", [None, Rsvp.NOT_COMING])
async def test_an_rsvp_moves_unless_the_survivor_has_its_own(
    cluster: World, own: Rsvp | None
) -> None:
    meeting = await add_coming_meeting(cluster)
    seats = [Seat(DUPLICATE_ID, DUPLICATE, votes=True, rsvp=Rsvp.COMING)]
    seats += [Seat(SURVIVOR_ID, SURVIVOR, votes=True, rsvp=own)] if own else []
    await as_organiser(cluster, lambda request: request.store.seats.save(meeting.id, seats))
    await merge(cluster)
    await close(cluster, meeting)
    roll = await cluster.rows("SELECT name, rsvp FROM seats ORDER BY organisation_id")
    assert roll == [(SURVIVOR, own or Rsvp.COMING), (THIRD, None)]


async def test_answers_move_in_open_polls_only(cluster: World) -> None:
    tomorrow = int((cluster.clock.now() + timedelta(days=1)).timestamp()) * 10**6
    await cluster.execute(
        "INSERT INTO polls (body_id, question, options, last_key, allows_several, closes_at)"
        f" VALUES (1, 'А', '[]', 2, 0, {tomorrow}), (1, 'Б', '[]', 2, 0, {tomorrow}),"
        " (1, 'В', '[]', 2, 0, 0)"
    )
    await cluster.execute(
        "INSERT INTO poll_answers (poll_id, organisation_id, marks)"
        " VALUES (1, 1, ''), (1, 2, '2'), (2, 1, '1'), (2, 2, '2'), (3, 1, '1'), (3, 2, '2')"
    )
    await merge(cluster)
    rows = await cluster.rows("SELECT poll_id, organisation_id, marks FROM poll_answers")
    newly_asked = [(1, THIRD_ID, ""), (2, THIRD_ID, "")]
    assert set(rows) == {(1, 1, "2"), (2, 1, "1"), (3, 1, "1"), (3, 2, "2"), *newly_asked}


async def test_a_merge_waits_for_a_running_meeting_whose_records_keep_both_names(
    cluster: World,
) -> None:
    meeting = await assembly.add_meeting(cluster)
    await open_organisation(cluster, DUPLICATE, ru("merge-button"), SURVIVOR)
    assert "Сейчас объединить нельзя" in cluster.alert(ORGANISER) + cluster.screen(ORGANISER)

    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.enter_hands(cluster, ballot, {SURVIVOR_ID: "for", DUPLICATE_ID: "against"})
    await close(cluster, meeting)
    await merge(cluster)

    for table in ("seats", "ballot_rolls"):
        names = await cluster.rows(f"SELECT name FROM {table} ORDER BY organisation_id")
        assert names == [(SURVIVOR,), (DUPLICATE,), (THIRD,)]
    votes = await cluster.rows("SELECT organisation_id, choice FROM votes ORDER BY 1")
    assert votes == [(SURVIVOR_ID, "for"), (DUPLICATE_ID, "against")]
    assert (await assembly.finalise(cluster, ballot)).final_at


async def test_a_deleted_organisation_leaves_its_bodies(cluster: World) -> None:
    council = await assembly.add_body(cluster, "Совет", [DUPLICATE_ID, THIRD_ID])
    await add_coming_meeting(cluster, body_id=council)
    await open_organisation(cluster, DUPLICATE, ru("record-delete"), ru("record-delete-yes"))
    assert texts(cluster, ORGANISER, "Удалено")
    members = await as_organiser(cluster, lambda r: r.store.bodies.list_members(council))
    assert [member.name for member in members] == [THIRD]


async def test_an_organisation_that_was_invited_to_a_held_meeting_stays(cluster: World) -> None:
    await close(cluster, await assembly.add_meeting(cluster))
    await open_organisation(cluster, DUPLICATE)
    assert ru("record-delete") not in await cluster.all_labels(ORGANISER)


async def test_merging_people_moves_their_places_at_coming_meetings_only(cluster: World) -> None:
    source, target = await person_id(cluster, 3), await person_id(cluster, 2)
    held = await assembly.add_meeting(cluster, chair_id=source, secretary_id=source)
    await close(cluster, held)
    coming = await add_coming_meeting(cluster, chair_id=source, secretary_id=source)
    for meeting in (held, coming):
        await add_guest(cluster, meeting, source)

    await as_organiser(cluster, lambda request: move_listings_and_tasks(request, source, target))

    offices = await cluster.rows("SELECT chair_id, secretary_id FROM meetings ORDER BY id")
    assert offices == [(source, source), (target, target)]
    guests = await cluster.rows("SELECT person_id FROM meeting_guests ORDER BY meeting_id")
    assert guests == [(source,), (target,)]


async def test_a_guests_places_are_exported_and_erased(cluster: World) -> None:
    account = VOTER_BASE + 4
    meeting = await add_coming_meeting(cluster, title="Совет по науке")
    await add_guest(cluster, meeting, await person_id(cluster, 4))
    assert "Собрание: Совет по науке" in await download_personal_data(cluster, account)
    await cluster.says(account, "/forget")
    await cluster.presses(account, ru("erase-yes"))
    assert await cluster.rows("SELECT * FROM meeting_guests") == []
