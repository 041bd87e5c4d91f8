"""The everyday jobs of staff take one press on a page: their buttons are not under "…"."""

from __future__ import annotations

import re

import pytest

from tests.support.labels import ru
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting, set_up_members
from tests.support.steps.polls import send_date_poll
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


async def assert_in_sight(world: World, path: str, *keys: str) -> None:
    """Check that a page has a button for each of these locale keys outside its closed menus."""
    browser = await telegram_user_browser(world, ORGANISER)
    page = (await browser.client.get(path)).text
    in_sight = re.sub(r"<details.*?</details>", "", page, flags=re.DOTALL)
    for key in keys:
        assert re.search(rf">\s*{re.escape(ru(key))}\s*</(a|button)>", in_sight), key


@pytest.mark.essential
async def test_preparing_a_meeting(world: World):
    await set_up_members(world)
    await call_meeting(world)
    await assert_in_sight(
        world, "/meetings/1", "record-edit", "call-list-button", "sign-in-sheet", "item-new"
    )
    await assert_in_sight(world, "/meetings/1", "papers-invitation")
    await assert_in_sight(world, "/agenda/1", "record-edit", "item-add-vote")


@pytest.mark.essential
async def test_running_a_meeting(world: World):
    await set_up_members(world)
    await call_meeting(world)
    await advance_time(world, days=14)
    await assert_in_sight(world, "/meetings/1", "item-run", "item-finish")
    await assert_in_sight(world, "/agenda/1", "item-next", "item-add-vote")


@pytest.mark.essential
async def test_following_up_a_poll(world: World):
    await set_up_members(world)
    await send_date_poll(world)
    await assert_in_sight(world, "/polls/1", "record-edit", "call-list-button", "poll-close")
