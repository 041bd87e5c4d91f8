"""A member cannot fill the histories and the activity log by saving again and again."""

from __future__ import annotations

from bot.features.people.accounts.handlers import MAX_DAILY_NAME_CHANGES
from bot.features.people.callbacks import EditOwnName
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

MEMBER = VOTER_BASE + 2


async def save_name(world: World, name: str) -> str:
    await press(world, MEMBER, EditOwnName())
    return await world.says(MEMBER, name)


async def test_unchanged_name_leaves_no_trace_and_changes_are_limited(world: World):
    await add_voters(world, 2)
    for length in range(MAX_DAILY_NAME_CHANGES):
        name = "Анна Ким" + "а" * length
        await save_name(world, name)
    journal = await world.rows("SELECT * FROM journal")

    assert ru("account-name-saved") in await save_name(world, name)
    assert ru("daily-quota", limit=MAX_DAILY_NAME_CHANGES) in await save_name(world, "Анна Пак")
    assert await world.rows("SELECT * FROM journal") == journal
