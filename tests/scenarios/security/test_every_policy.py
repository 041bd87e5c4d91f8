"""No permission of any policy of the core opens a record that is not the member's to see.

The policies are asked directly, since a handler's own refusal can hide a lost condition.
"""

from __future__ import annotations

from contextlib import suppress
from functools import partial

import pytest

from bot.app.registry import load_features
from bot.features.people.models import OrganisationStatus
from bot.features.roadmap.models import ActionItem, Report
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from tests.support.steps.announcements import schedule_announcement
from tests.support.steps.assembly import add_ballot, add_meeting, as_person
from tests.support.steps.inbox import answer_item, let_staff_hear, write_to_organisers
from tests.support.steps.people import as_organiser, change_status, submit_applications
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.world import World

NEIGHBOUR, MEMBER = VOTER_BASE + 2, VOTER_BASE + 3
READ_BY_ALL_MEMBERS = {"body", "meeting", "poll"}


async def add_private_records(world: World) -> None:
    """Make record 1 of each type one that is not yet sent, or is somebody else's."""
    await add_voters(world, 2, 3)
    await write_to_organisers(world, NEIGHBOUR, "Как выйти из кластера?")
    await let_staff_hear(world)
    await answer_item(world, "Пришлите заявление")
    await schedule_announcement(world, "20 марта 12:00")
    await submit_applications(world, 4)
    unsent_vote = await add_meeting(world, is_remote=True, called_at=None)
    await add_ballot(world, unsent_vote, is_open=False)
    await as_organiser(world, add_unpublished_outcomes)
    await change_status(world, participant(2).short_name, OrganisationStatus.FORMER)


def add_unpublished_outcomes(request: Request) -> None:
    today = request.now.date()
    request.store.decisions.add_typed(1, today, clause="1.1", text="Составить план")
    request.store.action_items.add(ActionItem(text="Составить план", due=today, agenda_item_id=1))
    report = Report(
        action_item_id=1, organisation_id=1, html="Готов", files="", is_entered=True, at=request.now
    )
    request.store.action_items.add_report(report)


def list_granted(object_type: str, request: Request) -> list[Permission]:
    granted = []
    for permission in Permission:
        with suppress(Refusal):
            authorise(request, permission, {object_type: 1})
            granted.append(permission)
    return granted


@pytest.mark.essential
async def test_a_member_can_do_nothing_with_a_private_record_of_any_type(world: World) -> None:
    await add_private_records(world)
    for object_type, policy in load_features(()).policies.items():
        is_for_staff_only = {*policy.any_object, *policy.only_if} == {Permission.MANAGE}
        if is_for_staff_only or object_type in READ_BY_ALL_MEMBERS:
            continue
        ask = partial(list_granted, object_type)
        assert await as_person(world, ORGANISER, ask), f"Add a private {object_type} above"
        assert await as_person(world, MEMBER, ask) == [], object_type
