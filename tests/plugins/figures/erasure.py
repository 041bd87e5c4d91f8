"""The texts of this plug-in that the test of erasure in every text cannot guess."""

from __future__ import annotations

from bot.plugins.figures.columns.models import CellKey, ColumnKind
from bot.plugins.figures.columns.services import set_values
from tests.plugins.figures.steps import add_column
from tests.support.steps.people import as_organiser
from tests.support.world import World


async def add_texts(world: World, _member: int, text: str) -> None:
    """Fill a cell of the first organisation twice, so that its history has the text too."""
    key = CellKey(await add_column(world, "Заметки", kind=ColumnKind.TEXT), 1)
    await as_organiser(world, lambda request: set_values(request, {key: f"{text} прежний"}))
    await as_organiser(world, lambda request: set_values(request, {key: f"{text} новый"}))
