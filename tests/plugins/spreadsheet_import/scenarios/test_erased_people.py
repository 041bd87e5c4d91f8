"""What an import brought in goes with an erasure, and the same list does not bring it back."""

from __future__ import annotations

from decimal import Decimal

import pytest

from bot.features.people import callbacks
from bot.features.people.organisations.services import delete
from bot.plugins.figures.columns.models import CellKey, ColumnKind
from bot.plugins.figures.columns.services import set_values
from tests.plugins.figures.steps import add_column, read_cells
from tests.plugins.spreadsheet_import.steps import make_xlsx, upload_spreadsheet
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser, list_people, register_organisers
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

HEADER = "Название\tКонтактное лицо\tТелефон\tПочта\tТелефон 2\tПримечание\tЛюбит\n"
LIST = (
    f"{HEADER}ООО «Лад»\tАнна Орлова\t8 913 555-01-02\tanna@lad.example\t8 913 555-09-09\t"
    "звонить на 89135550102 утром\tшахматы\n"
    "ООО «Строй»\tПётр Ким\t\tkim@stroy.example\t8 913 555-03-04\tновый цех\tлыжи\n"
    "ООО «Мост»\tОлег Лугов\t8 913 555-05-06\tlugov@most.example\t\tсвой склад\tбег"
)


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await preview_list(world, LIST)
    await world.presses(ORGANISER, ru("import-confirm"))
    return world


async def preview_list(world: World, table: str) -> str:
    rows = [tuple(line.split("\t")) for line in table.splitlines()]
    return await upload_spreadsheet(world, make_xlsx(*rows))


async def erase_anna(world: World) -> None:
    await press(world, ORGANISER, callbacks.ShowListing(1))
    await world.presses(ORGANISER, ru("listing-erase"), ru("erase-yes"))


async def test_a_second_telephone_fills_an_empty_field_and_makes_no_column(world: World) -> None:
    await register_organisers(world)
    await preview_list(world, LIST)
    browser = await telegram_user_browser(world, ORGANISER)
    assert has_text(await browser.opens("/imports/1"), "import-column-spare", column=...)
    await world.presses(ORGANISER, ru("import-confirm"))
    phones = await world.rows("SELECT phone FROM listings ORDER BY id")
    assert phones == [("+79135550102",), ("+79135550304",), ("+79135550506",)]
    assert (await read_cells(world, 1)).keys() == {"Примечание", "Любит"}


async def test_cells_lose_her_telephone_and_imported_texts_are_judged(cluster: World) -> None:
    key = CellKey(await add_column(cluster, "Номер"), 1)
    await as_organiser(cluster, lambda request: set_values(request, {key: Decimal(79135550102)}))
    await erase_anna(cluster)
    cells = await read_cells(cluster, 1)
    assert (cells["Примечание"][0], cells["Номер"][0]) == ("звонить на […] утром", None)
    assert "9135550102" not in str(await cluster.rows("SELECT * FROM changes"))
    texts = await press(cluster, ORGANISER, callbacks.ShowErasureFindings())
    assert "Любит: шахматы" in texts
    assert "лыжи" not in texts


async def test_the_same_list_asks_and_brings_nothing_back(cluster: World) -> None:
    await erase_anna(cluster)
    preview = await preview_list(cluster, f"{LIST}\nООО «Новое»\tИван Соколов")
    assert has_text(preview, "import-erased-contact")
    assert has_text(preview, "import-erased-is-left-out")
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await list_people(cluster, "Лад") == []
    assert await list_people(cluster, "Новое") == [("Иван Соколов", "main", None)]
    for table in ("register_cells", "changes", "import_tasks", "people"):
        stored = str(await cluster.rows(f"SELECT * FROM {table}"))
        assert "9135550102" not in stored
        assert "Орлова" not in stored


async def test_anybody_new_is_asked_about_there_and_added_on_a_yes(cluster: World) -> None:
    await erase_anna(cluster)
    preview = await preview_list(cluster, f"{HEADER}ООО «Лад»\tОрлова А. И.")
    assert has_text(preview, "import-erased-here", organisation="ООО «Лад»")
    await cluster.presses(ORGANISER, ru("import-erased-add"), ru("import-confirm"))
    assert await list_people(cluster, "Лад") == [("Орлова А. И.", "main", None)]


async def test_her_address_is_asked_about_at_any_organisation(cluster: World) -> None:
    await erase_anna(cluster)
    await as_organiser(cluster, lambda request: delete(request, request.store.organisations.get(1)))
    preview = await preview_list(cluster, f"{HEADER}ООО «Лад-2»\tАнна\t\tAnna@Lad.example")
    assert has_text(preview, "import-erased-contact")
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await list_people(cluster, "Лад") == []


async def test_her_row_does_not_refill_a_column_of_telephones(cluster: World) -> None:
    await erase_anna(cluster)
    await add_column(cluster, "Телефон 2", kind=ColumnKind.TEXT)
    await preview_list(cluster, LIST)
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert "Телефон 2" not in await read_cells(cluster, 1)
    assert "Телефон 2" in await read_cells(cluster, 2)
