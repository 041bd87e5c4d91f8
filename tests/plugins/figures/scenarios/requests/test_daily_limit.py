"""A member cannot fill the history of values by saving again and again."""

from __future__ import annotations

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
