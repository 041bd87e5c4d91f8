"""Who reads and edits action items and reports."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import Any

import pytest

from bot.features.roadmap.models import ActionItem, Phase, Report
from bot.features.roadmap.policies import ITEM_POLICY
from bot.framework.permissions import Permission
from bot.framework.request import Request
from tests.support.steps.people import as_organiser
from tests.support.steps.roles import INSIDERS, OWN_PEOPLE, add_every_role, ask, find_allowed
from tests.support.world import World

DAY = date(2026, 3, 2)
PHASE = next(iter(Phase))


@pytest.fixture(autouse=True)
async def roles(world: World) -> None:
    await add_every_role(world)


async def add_item(world: World, **fields: Any) -> int:
    item = ActionItem(text="Составить план", due=DAY, organisation_id=1, **fields)

    def add(request: Request) -> int:
        item_id = request.store.action_items.add(item)
        request.store.action_items.update(replace(item, id=item_id))
        return item_id

    return await as_organiser(world, add)


async def add_report(world: World, item_id: int, *, is_public: bool = False) -> int:
    def add(request: Request) -> int:
        report = Report(
            action_item_id=item_id,
            organisation_id=1,
            html="Готов",
            files="",
            is_entered=True,
            at=request.now,
            is_public=is_public,
        )
        return request.store.action_items.add_report(report)

    return await as_organiser(world, add)


async def test_a_chair_edits_the_meetings_items_but_no_milestone(world: World):
    for fields, editors in (
        ({"agenda_item_id": 1}, {"staff", "main"}),
        ({"agenda_item_id": 1, "phase": PHASE}, {"staff"}),
        ({}, {"staff"}),
    ):
        item_id = await add_item(world, **fields)
        assert await find_allowed(world, Permission.RUN_MEETING, action_item=item_id) == editors


async def test_an_item_of_no_meeting_is_denied_without_looking_for_one(world: World):
    item = ActionItem(text="Составить план", due=DAY)
    may_edit = ITEM_POLICY.only_if[Permission.RUN_MEETING].holds
    assert await ask(world, "main", lambda request: may_edit(request, item)) is False


async def test_a_published_item_is_read_by_insiders_and_by_the_guests_of_its_meeting(world: World):
    for fields, readers in (
        ({"agenda_item_id": 1}, {"staff", "main"}),
        ({"agenda_item_id": 1, "published_on": DAY}, {*INSIDERS, "guest"}),
        ({"published_on": DAY}, INSIDERS),
    ):
        item_id = await add_item(world, **fields)
        assert await find_allowed(world, Permission.SEE_MEETINGS, action_item=item_id) == readers


async def test_other_members_read_only_the_report_of_a_milestone(world: World):
    private_id = await add_report(world, await add_item(world))
    public_id = await add_report(world, await add_item(world, phase=PHASE), is_public=True)
    assert await find_allowed(world, Permission.READ, report=private_id) == {"staff", *OWN_PEOPLE}
    assert await find_allowed(world, Permission.READ, report=public_id) == INSIDERS


async def test_a_report_is_edited_by_staff_and_by_those_who_act_for_its_author(world: World):
    report_id = await add_report(world, await add_item(world))
    editors = await find_allowed(world, Permission.REPRESENT, report=report_id)
    assert editors == {"staff", "main", "colleague"}
