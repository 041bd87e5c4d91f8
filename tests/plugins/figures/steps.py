"""Scenario steps for requests for figures."""

from __future__ import annotations

from collections.abc import Mapping

from bot.framework.records.callbacks import EditRecord
from bot.plugins.figures.columns import services
from bot.plugins.figures.columns.models import ColumnKind, Printing, RegisterColumn
from bot.plugins.figures.requests.callbacks import GiveFigures, ShowFigureRequests
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.world import World

REVENUE = "Выручка"
EMPLOYEES = "Численность"

_NUMBERS = (2, 3, 4, 23)
FIRST, SECOND, THIRD, OBSERVER = (VOTER_BASE + number for number in _NUMBERS)
"""The representatives of the organisations 1 to 4 in `set_up_figures`."""
PARTICIPANTS = [participant(number) for number in _NUMBERS]


async def add_column(
    world: World, name: str, *, kind: ColumnKind = ColumnKind.NUMBER, **fields: object
) -> int:
    column = RegisterColumn(name=name, kind=kind, **fields)
    return await as_organiser(world, lambda request: services.add_column(request, column))


async def add_yearly_columns(world: World) -> None:
    """Add REVENUE, printed only as a total, and EMPLOYEES, which is not printed."""
    await add_column(world, REVENUE, unit="млн руб.", is_yearly=True, printing=Printing.TOTAL_ONLY)
    await add_column(world, EMPLOYEES, is_yearly=True)


@cached_step
async def set_up_figures(world: World) -> None:
    await add_voters(world, *_NUMBERS)
    await add_yearly_columns(world)


async def ask_for_figures(
    world: World, *names: str, organisations: str = "", allows_total: bool = True
) -> str:
    """Ask for these columns, or else the two yearly ones. `organisations` are typed names."""
    await press(world, ORGANISER, ShowFigureRequests())
    await world.presses(ORGANISER, ru("figures-ask"))
    await world.says(ORGANISER, ", ".join(names or (REVENUE, EMPLOYEES)))
    await world.presses(ORGANISER, ru("form-complete"))
    if organisations:
        await world.presses(ORGANISER, ru("label-figure_audience"), ru("figure-audience-ticked"))
        await world.says(ORGANISER, organisations)
        await world.presses(ORGANISER, ru("form-complete"))
    if not allows_total:
        await world.presses(ORGANISER, ru("label-figure_in_total"))
    return await world.presses(ORGANISER, ru("form-send-figure_request"))


async def give_figures(world: World, account: int, *texts: str, request_id: int = 1) -> str:
    """Answer a request in the chat for the first time, with one text for each question."""
    await press(world, account, GiveFigures(request_id, 0))
    await world.says(account, *texts)
    return await world.presses(account, ru("form-send-figure_answer"))


async def toggle_columns(world: World, *names: str) -> str:
    """Edit the first request, ticking or unticking these columns."""
    await press(world, ORGANISER, EditRecord(1, "figure_request"))
    labels = (ru("label-figure_columns"), *names, ru("form-complete"), ru("record-save"))
    return await world.presses(ORGANISER, *labels)


async def read_cells(world: World, organisation_id: int) -> Mapping[str, tuple[object, object]]:
    """Return (value, printing limit) of an organisation's cells, by the name of the column."""
    rows = await world.rows(
        "SELECT c.name, v.value, v.printing_limit FROM register_cells v "
        f"JOIN register_columns c ON c.id = v.column_id WHERE v.organisation_id = {organisation_id}"
    )
    return {name: (value, limit) for name, value, limit in rows}
