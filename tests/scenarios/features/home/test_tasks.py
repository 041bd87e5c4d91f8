"""The personal task list and its action buttons."""

from __future__ import annotations

from datetime import date

import pytest

from bot.features.people.models import OrganisationStatus
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.people import (
    admit_organisation,
    change_status,
    register_organisers,
    submit_application,
)
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.world import World

MEMBER = VOTER_BASE + 2


@pytest.mark.essential
async def test_organiser_accepts_an_application_from_tasks(world: World) -> None:
    await register_organisers(world)
    assert "хочет вступить" not in await world.says(users.ORGANISER, "/desk")
    await submit_application(world, users.participant(2))
    tasks = await world.says(users.ORGANISER, "/desk")
    assert "ООО «Обь-Имплант» хочет вступить" in tasks
    await world.presses(users.ORGANISER, "хочет вступить", ru("application-accept"))
    assert "хочет вступить" not in await world.says(users.ORGANISER, "/desk")


async def test_an_empty_list_says_that_nothing_is_needed(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(2))
    assert (await world.says(users.APPLICANT, "/desk")).count(ru("task-empty")) == 1


async def test_draft_can_be_deleted_from_tasks(world: World) -> None:
    await register_organisers(world)
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, ru("meeting-new"))
    assert "черновик" not in await world.says(users.ORGANISER, "/desk"), "it was only opened"
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, ru("meeting-new"))
    await world.says(users.ORGANISER, "Совет кластера")
    assert "черновик\nСозыв собрания" in await world.says(users.ORGANISER, "/desk")
    assert world.keyboard(users.ORGANISER)[1] == ["2. Продолжить", "2. Удалить"]
    await world.presses(users.ORGANISER, ru("task-delete"))
    assert "черновик" not in await world.says(users.ORGANISER, "/desk")


async def test_user_without_an_organisation_has_no_task_list(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    assert "недоступна" in await world.says(users.STRANGER, "/desk")
    assert ru("menu-tasks") not in world.labels(users.STRANGER)


async def test_observer_tasks_include_meetings_but_not_ballots(world: World) -> None:
    await add_voters(world, 2, 3, 24)
    await meetings.call_meeting(world)
    await absentee.send_vote(world)
    observer = VOTER_BASE + 24
    tasks = await world.says(observer, "/desk")
    assert meetings.TITLE in tasks
    assert absentee.QUESTION not in tasks
    assert absentee.QUESTION in await world.says(MEMBER, "/desk")


async def test_former_member_loses_tasks_and_their_buttons(
    world: World,
) -> None:
    await add_voters(world, 2, 3, 24)
    await meetings.call_meeting(world)
    await absentee.send_vote(world)
    await world.says(MEMBER, "/desk")
    old_message = world.messages(MEMBER)[-1]
    participant = users.participant(2)
    await change_status(world, participant.short_name, OrganisationStatus.FORMER)
    for button in (b for row in old_message["buttons"] for b in row if b.get("data")):
        world.telegram.press(MEMBER, old_message["message_id"], button["data"])
        await world.settle()
        assert absentee.QUESTION not in world.screen(MEMBER)
        assert ru("ballot-choice-for") not in world.labels(MEMBER)
    assert meetings.TITLE not in await world.says(MEMBER, "/desk")


async def test_expired_power_of_attorney_keeps_the_ballot_task(world: World) -> None:
    await register_organisers(world)
    await add_representative(world, 3, 503)
    await add_representative(world, 2, 502, until=date(2026, 3, 2))
    await absentee.send_vote(world)
    world.clock.tick(days=1)
    for person in (502, 503):
        assert absentee.QUESTION in await world.says(person, "/desk")


async def test_missing_rsvps_become_a_task_before_the_meeting(world: World) -> None:
    await add_voters(world, 2, 3, 4)
    await meetings.call_meeting(world)
    assert meetings.TITLE not in await world.says(users.ORGANISER, "/desk"), (
        "there are two weeks to reply"
    )
    await world.presses(MEMBER, ru("rsvp-coming"))
    world.clock.tick(days=13)
    await world.settle()
    assert meetings.TITLE in await world.says(users.ORGANISER, "/desk")
    assert meetings.TITLE not in await world.says(MEMBER, "/desk")
