"""Who reads an item of the inbox, and its answer."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.inbox import policies
from bot.features.inbox.models import InboxAnswer, InboxItem, ItemState
from bot.framework.permissions import Permission
from bot.framework.records.models import Subject
from tests.support.steps.minutes import person_id
from tests.support.steps.roles import ACCOUNTS, add_every_role, ask, by_link, find_roles
from tests.support.world import START_TIME, World

AS_STAFF = policies.ITEM_POLICY.only_if[Permission.MANAGE].holds
AS_SENDER = policies.ITEM_POLICY.only_if[Permission.USE_OWN_DATA].holds


@pytest.fixture
async def item(world: World) -> InboxItem:
    """An item that "main" has sent."""
    await add_every_role(world)
    sender_id = await person_id(world, ACCOUNTS["main"])
    return InboxItem(
        person_id=sender_id, state=ItemState.OPEN, written_at=START_TIME, changed_at=START_TIME
    )


async def test_an_item_is_open_to_its_sender_and_once_it_is_sent_to_staff(world, item):
    held = replace(item, state=ItemState.HELD)
    assert await find_roles(world, lambda request: AS_SENDER(request, held)) == {"main"}
    assert await ask(world, "staff", lambda request: AS_STAFF(request, held)) is False
    assert await ask(world, "staff", lambda request: AS_STAFF(request, item)) is True


@pytest.mark.parametrize("is_confidential", [True, False])
async def test_an_emailed_link_opens_no_confidential_item(
    world, item, monkeypatch, is_confidential
):
    monkeypatch.setattr(policies, "is_confidential", lambda *_: is_confidential)
    link = Subject("inbox_item", item.id)
    is_open = not is_confidential
    assert await ask(world, "staff", lambda r: AS_STAFF(by_link(r, link), item)) is is_open
    assert await ask(world, "main", lambda r: AS_SENDER(by_link(r, link), item)) is is_open
    assert await ask(world, "staff", lambda r: AS_STAFF(r, item)) is True
    assert await ask(world, "main", lambda r: AS_SENDER(r, item)) is True


async def test_an_answer_is_read_by_staff_and_by_its_recipient(world, item):
    answer = InboxAnswer(1, item.id, item.person_id, "Ольга", "Да", "", START_TIME)
    condition = policies.ANSWER_POLICY.only_if[Permission.USE_OWN_DATA]
    assert await find_roles(world, lambda r: condition.holds(r, answer)) == {"staff", "main"}
