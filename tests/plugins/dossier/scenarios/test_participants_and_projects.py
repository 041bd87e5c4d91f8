"""The dossier's chapters on the participants and on the joint projects."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from bot.features.people.models import OrganisationStatus
from bot.plugins.cooperation.models import Project
from bot.plugins.cooperation.repository import ProjectRepository
from bot.plugins.figures.columns.models import Cell, CellKey, CellValue, ColumnKind, Printing
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from tests.plugins.cooperation.steps import create_project
from tests.plugins.dossier.paper_clusters import fill_tiny
from tests.plugins.dossier.steps import download_dossier
from tests.plugins.dossier.tables import find_tables, read_tiles
from tests.plugins.figures.steps import add_column
from tests.support.labels import ru
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.voters import add_voters
from tests.support.users import participant
from tests.support.world import World


async def fill_column(world: World, name: str, values: list[CellValue], **fields: Any) -> None:
    """Add a column with values for the first organisations, printed by name unless stated."""
    column_id = await add_column(world, name, **({"printing": Printing.BY_ORGANISATION} | fields))
    cells = [Cell(CellKey(column_id, number), value) for number, value in enumerate(values, 1)]
    await as_organiser(
        world, lambda request: request.store.use(RegisterColumnRepository).save_cells(cells)
    )


async def add_project(world: World, title: str, **fields: Any) -> None:
    project = Project(title=title, goal="Заместить импорт", lead_id=1, **fields)
    await as_organiser(world, lambda request: request.store.use(ProjectRepository).add(project))


async def test_those_without_a_role_come_last_and_staff_are_not_blamed(world: World):
    await fill_tiny(world)
    await world.execute("UPDATE organisations SET cluster_role = 'science' WHERE id = 2")

    [rows] = find_tables((await download_dossier(world)).summary, ru("participants-table-by-role"))

    assert [row[-1] for row in rows[1:4]] == ["Наука — 1", "ООО «Бета»", "Другие участники — 2"]


async def test_an_answer_given_for_a_total_is_neither_named_nor_left_to_subtract(world: World):
    await add_voters(world, 2, 3, 4, 5)
    await fill_column(world, "Работники", [Decimal(4321), Decimal(10), Decimal(20), Decimal(0)])
    await world.execute(
        "UPDATE register_cells SET printing_limit = 'total_only' WHERE organisation_id = 1"
    )

    dossier = await download_dossier(world)

    [rows] = find_tables(dossier.summary, ru("participants-table-by-role"))
    assert sorted(row[-1] for row in rows if row[0].isdigit()) == ["0", "10", "20", "—"]
    assert ru("dossier-total") not in rows[-1][1]
    assert "Работники" not in read_tiles(dossier.summary)
    assert ru("participants-dash-or-withheld") in dossier.text


async def test_every_printed_column_appears_and_no_other(world: World):
    await fill_tiny(world)
    numbers: list[CellValue] = [Decimal(1), Decimal(2), Decimal(4)]
    for number in range(6):
        await fill_column(world, f"Показатель {number}", numbers)
    await fill_column(world, "Продукция", ["Протезы"], kind=ColumnKind.TEXT)
    await fill_column(world, "Экспорт", numbers, unit="т", printing=Printing.TOTAL_ONLY)
    await fill_column(world, "Прибыль", numbers[:2], printing=Printing.TOTAL_ONLY)
    await fill_column(world, "Взнос", numbers, printing=Printing.NOT_PRINTED)

    dossier = await download_dossier(world)

    tables = find_tables(dossier.summary, ru("participants-table"))
    tables += find_tables(dossier.summary, ru("participants-table-further"))
    headers = [header for rows in tables for header in rows[0][2:]]
    assert headers == [*(f"Показатель {number}" for number in range(6)), "Продукция"]
    assert "Протезы" in dossier.lines
    assert "Экспорт — 7 т (всего по 3 участникам)." in dossier.lines
    assert "Прибыль" not in dossier.text
    assert "Взнос" not in dossier.text


async def test_budgets_are_printed_as_typed_and_never_added_up(world: World):
    await fill_tiny(world)
    await add_project(world, "Протез", budget="9,5 млн руб.", starts_on=date(2026, 9, 1))
    await add_project(world, "Томограф", budget="112 млн рублей", ticked={2: ""})

    dossier = await download_dossier(world)
    [rows] = find_tables(dossier.summary, f"— {ru('projects-chapter')}")
    assert [row[-1] for row in rows] == ["Бюджет", "9,5 млн руб.", "112 млн рублей"]
    assert rows[1][2] == "Идея\nс 09.2026"
    assert "121,5" not in dossier.text
    assert "В проектной работе заняты 2 из 3 участников." in dossier.text

    await add_project(world, "Тренажёр", budget="около 5 млн руб.")
    dossier = await download_dossier(world)
    [rows] = find_tables(dossier.summary, f"— {ru('projects-chapter')}")
    assert [row[-1] for row in rows[1:]] == ["9,5 млн руб.", "112 млн рублей", "около 5 млн руб."]
    assert ru("summary-priority-projects") not in dossier.text
    assert read_tiles(dossier.summary)[ru("summary-projects")] == ("3", "")


@pytest.mark.parametrize("leaves", ["the cluster", "the project"])
async def test_a_closed_project_stays_when_its_partner_leaves(world: World, leaves: str) -> None:
    partner_name = participant(3).short_name
    await add_voters(world, 2, 3)
    await create_project(world, 502, "Эндопротез", partner_name)
    await world.execute("UPDATE projects SET stage = 'closed'")

    if leaves == "the cluster":
        await change_status(world, partner_name, OrganisationStatus.FORMER)
    else:
        await world.presses_keys(503, "project-about", "project-leave", "project-leave")

    assert "Эндопротез" in (await download_dossier(world)).text
