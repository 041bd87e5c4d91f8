"""Who the members were at an earlier moment, after each kind of change since or before."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

import pytest

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.assembly.operations.past_members import list_members_at
from bot.features.bodies import services as bodies
from bot.features.people.models import OrganisationDetails, OrganisationStatus
from bot.features.people.organisations import services as organisations
from bot.framework.request import Request
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser, change_status, register_organisers
from tests.support.world import World

COUNCIL_ID = 2


@pytest.fixture(autouse=True)
async def staff(world: World) -> None:
    await register_organisers(world)


async def add(world: World, names: str) -> None:
    """Add a voter for each letter."""

    def work(request: Request) -> None:
        for name in names:
            details = OrganisationDetails(full_name=name, short_name=name)
            organisations.add_organisation(request, details, OrganisationStatus.VOTES)

    await as_organiser(world, work)


async def set_council(world: World, *member_ids: int) -> None:
    def work(request: Request) -> None:
        old = request.store.bodies.get(COUNCIL_ID)
        bodies.save(request, old, replace(old, member_ids=member_ids))

    await as_organiser(world, work)


async def merge(world: World, duplicate_id: int, survivor_id: int) -> None:
    def work(request: Request) -> None:
        get = request.store.organisations.get
        organisations.merge(request, get(duplicate_id), get(survivor_id))

    await as_organiser(world, work)


def pass_days(world: World) -> datetime:
    """Let four days pass, and return the moment in their middle."""
    world.clock.tick(days=2)
    moment = world.clock.now()
    world.clock.tick(days=2)
    return moment


async def members_at(
    world: World, at: datetime, body_id: int = ASSEMBLY_ID, only_ids: list[int] | None = None
) -> str:
    """Return their names; those without a vote in lower case."""
    members = await as_organiser(world, lambda r: list_members_at(r, body_id, at, only_ids))
    return "".join(member.name if member.votes else member.name.lower() for member in members)


async def test_the_assembly_has_the_members_and_statuses_of_that_day(world: World):
    await add(world, "ABCD")
    first = pass_days(world)
    second = world.clock.now()
    await change_status(world, "B", OrganisationStatus.OBSERVES)
    await change_status(world, "C", OrganisationStatus.FORMER)
    pass_days(world)
    await add(world, "E")
    await as_organiser(world, lambda r: organisations.delete(r, r.store.organisations.get(4)))

    assert await members_at(world, first) == "ABC"
    assert await members_at(world, second) == "Ab"
    assert await members_at(world, first, only_ids=[3, 5]) == "C"


async def test_a_meeting_older_than_the_records_gets_those_entered_on_the_first_day(world: World):
    founding = pass_days(world)
    await add(world, "ABC")
    await merge(world, 3, 1)
    world.clock.tick(hours=23)
    await add(world, "D")
    await change_status(world, "B", OrganisationStatus.FORMER)
    world.clock.tick(hours=1)
    await add(world, "E")

    assert await members_at(world, founding) == "ABD"


async def test_a_council_has_its_list_of_that_day_on_which_observers_vote(world: World):
    await add(world, "ABCD")
    await change_status(world, "B", OrganisationStatus.OBSERVES)
    await steps.add_body(world, "Совет", [])
    before = pass_days(world)
    await set_council(world, 1, 2)
    first = pass_days(world)
    await set_council(world, 2, 3)
    second = pass_days(world)
    await merge(world, 3, 4)
    third = pass_days(world)
    await set_council(world, 1)

    assert await members_at(world, before, COUNCIL_ID) == "AB"
    assert await members_at(world, first, COUNCIL_ID) == "AB"
    assert await members_at(world, second, COUNCIL_ID) == "BC"
    assert await members_at(world, third, COUNCIL_ID) == "BD"


async def test_a_merge_outside_the_council_seats_nobody(world: World):
    await add(world, "ABC")
    await steps.add_body(world, "Совет", [])
    await set_council(world, 1)
    await merge(world, 2, 3)
    moment = pass_days(world)
    await add(world, "D")

    assert await members_at(world, moment, COUNCIL_ID) == "A"


async def test_the_first_list_of_a_council_has_the_survivor_of_a_merge(world: World):
    await add(world, "ABC")
    await steps.add_body(world, "Совет", [])
    founding = pass_days(world)
    await set_council(world, 1, 2)
    await merge(world, 2, 3)

    assert await members_at(world, founding, COUNCIL_ID) == "AC"


async def test_one_who_returns_to_the_cluster_is_not_on_a_list_made_meanwhile(world: World):
    await add(world, "ABC")
    await steps.add_body(world, "Совет", [])
    await set_council(world, 1, 2)
    await change_status(world, "B", OrganisationStatus.FORMER)
    await set_council(world, 1, 3)
    await change_status(world, "B", OrganisationStatus.VOTES)
    moment = pass_days(world)
    await add(world, "D")

    assert await members_at(world, moment, COUNCIL_ID) == "AC"


async def test_a_member_that_the_log_does_not_mention_has_always_been_one(world: World):
    await add(world, "AB")
    await steps.add_body(world, "Совет", [1])
    moment = pass_days(world)
    await add(world, "C")

    assert await members_at(world, moment, COUNCIL_ID) == "A"
