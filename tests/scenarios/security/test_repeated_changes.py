"""A member cannot fill the histories and the activity log by saving again and again."""

from __future__ import annotations

from bot.features.people.accounts.handlers import MAX_DAILY_NAME_CHANGES
from bot.features.people.callbacks import EditOwnName
from bot.plugins.figures.requests.callbacks import GiveFigures
from tests.plugins.figures.steps import (
    EMPLOYEES,
    FIRST,
    ask_for_figures,
    give_figures,
    read_cells,
    set_up_figures,
)
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.world import World


async def save_name(world: World, name: str) -> str:
    await press(world, FIRST, EditOwnName())
    return await world.says(FIRST, name)


async def test_unchanged_name_leaves_no_trace_and_changes_are_limited(world: World):
    await set_up_figures(world)
    for length in range(MAX_DAILY_NAME_CHANGES):
        name = "Анна Ким" + "а" * length
        await save_name(world, name)
    journal = await world.rows("SELECT * FROM journal")

    assert ru("account-name-saved") in await save_name(world, name)
    assert ru("daily-quota", limit=MAX_DAILY_NAME_CHANGES) in await save_name(world, "Анна Пак")
    assert await world.rows("SELECT * FROM journal") == journal


async def test_figures_beyond_the_daily_limit_are_not_saved(world: World, monkeypatch):
    monkeypatch.setattr("bot.plugins.figures.requests.services.MAX_DAILY_CORRECTIONS", 1)
    await set_up_figures(world)
    await ask_for_figures(world)
    await give_figures(world, FIRST, "10", "20")
    saved = await read_cells(world, 1)

    await press(world, FIRST, GiveFigures(1, 0))
    await world.presses(FIRST, EMPLOYEES)
    await world.says(FIRST, "21")
    await world.presses(FIRST, ru("form-send-figure_answer"))
    assert world.alert(FIRST) == ru("daily-quota", limit=1)
    assert await read_cells(world, 1) == saved
