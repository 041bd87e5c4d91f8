"""Who sees and runs a meeting, and who reads its minutes."""

from __future__ import annotations

import pytest

from bot.features.assembly.policies import limiting_guest_id, may_see, runs_meeting
from bot.features.people.models import OrganisationStatus
from bot.framework.permissions import Permission
from bot.framework.records.models import Subject
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.assembly import add_meeting, check_in
from tests.support.steps.minutes import issue_minutes, person_id, sign_minutes
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.roles import (
    ACCOUNTS,
    INSIDERS,
    add_every_role,
    ask,
    by_link,
    find_allowed,
    find_roles,
)
from tests.support.world import World


@pytest.fixture(autouse=True)
async def roles(world: World) -> None:
    await add_every_role(world)


async def test_insiders_see_every_meeting_and_a_guest_only_their_own(world: World):
    other = await add_meeting(world)
    assert await find_allowed(world, Permission.SEE_MEETINGS, meeting=1) == {*INSIDERS, "guest"}
    assert await find_roles(world, lambda request: may_see(request, other)) == INSIDERS


async def test_only_a_guests_lists_are_limited_to_their_meetings(world: World):
    assert await ask(world, "main", limiting_guest_id) == 0
    assert await ask(world, "guest", limiting_guest_id) == await person_id(world, ACCOUNTS["guest"])


async def test_of_what_was_never_sent_only_an_absentee_vote_is_hidden(world: World):
    sent = await add_meeting(world, is_remote=True)
    unsent = await add_meeting(world, is_remote=True, called_at=None)
    recorded = await add_meeting(world, called_at=None)
    assert await find_allowed(world, Permission.SEE_MEETINGS, absentee_vote=sent.id) == INSIDERS
    assert await find_allowed(world, Permission.SEE_MEETINGS, absentee_vote=unsent.id) == {"staff"}
    assert await find_allowed(world, Permission.SEE_MEETINGS, meeting=recorded.id) == INSIDERS


async def test_a_chair_runs_the_meeting_but_not_by_an_emailed_link(world: World):
    meeting = await as_organiser(world, lambda request: request.store.meetings.get(1))
    link = Subject("minutes", meeting.id)
    assert await find_allowed(world, Permission.RUN_MEETING, meeting=1) == {"staff", "main"}
    assert await ask(world, "main", lambda r: runs_meeting(by_link(r, link), meeting)) is False


@cached_step
async def issue(world: World) -> None:
    """Issue the minutes of meeting 1, to which organisations 1 and 2 came."""
    meeting = await as_organiser(world, lambda request: request.store.meetings.get(1))
    await check_in(world, meeting, [1, 2])
    await issue_minutes(world, meeting)


@cached_step
async def sign(world: World) -> None:
    meeting = await as_organiser(world, lambda request: request.store.meetings.get(1))
    await sign_minutes(world, meeting, ACCOUNTS["main"])


async def test_a_chairs_rights_end_with_the_signature_and_not_with_the_issue(world: World):
    await issue(world)
    assert await find_allowed(world, Permission.RUN_MEETING, meeting=1) == {"staff", "main"}
    await sign(world)
    assert await find_allowed(world, Permission.RUN_MEETING, meeting=1) == {"staff"}


async def test_a_former_member_reads_only_the_issued_minutes_that_name_it_as_a_voter(world: World):
    readers = {*INSIDERS, "guest"}
    assert await find_allowed(world, Permission.READ_MINUTES, minutes=1) == readers
    await issue(world)
    await change_status(world, users.participant(2).short_name, OrganisationStatus.FORMER)
    assert "neighbour" not in await find_allowed(world, Permission.SEE_MEETINGS, meeting=1)
    assert await find_allowed(world, Permission.READ_MINUTES, minutes=1) == readers
