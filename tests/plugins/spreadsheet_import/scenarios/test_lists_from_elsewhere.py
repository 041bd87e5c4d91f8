"""A list reaches the import wherever it was given, and the import asks about a doubtful one."""

from __future__ import annotations

import pytest

from tests.plugins.spreadsheet_import.steps import import_list, make_xlsx, upload_spreadsheet
from tests.support.labels import ru
from tests.support.steps.people import open_organisation, register_organisers
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

NAMES = "SELECT short_name FROM organisations ORDER BY id"
THREE = [("ООО «Лад»",), ("АО «Вега»",), ("Технопарк Обь",)]


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


@pytest.mark.parametrize(
    "text",
    [
        "ООО «Лад»\nАО «Вега»\nТехнопарк Обь",
        "В кластер вступают ООО «Лад», АО «Вега» и Технопарк Обь.",
    ],
)
@pytest.mark.parametrize("way", ["question", "message", "page"])
async def test_a_list_is_not_pasted_twice(cluster: World, text: str, way: str) -> None:
    if way == "page":
        browser = await telegram_user_browser(cluster, ORGANISER)
        await browser.opens("/participants")
        await browser.presses(ru("organisation-new"))
        await browser.fills(organisation_short_name=text)
        await browser.presses(ru("import-confirm"))
    elif way == "question":
        await open_organisation(cluster, ru("organisation-new"))
        await cluster.says(ORGANISER, text)
        await cluster.presses(ORGANISER, ru("import-confirm"))
    else:
        await cluster.says(ORGANISER, text)
        await cluster.presses(ORGANISER, ru("organisation-add-typed"), ru("import-confirm"))
    assert await cluster.rows(NAMES) == THREE
    assert await cluster.rows("SELECT form FROM drafts") == []


@pytest.mark.parametrize("owner", ["Дирекция", "ООО «Лад»"])
async def test_a_road_map_is_not_taken_for_participants_unasked(cluster: World, owner: str) -> None:
    sheet = make_xlsx(
        ("№", "Наименование мероприятия", "Срок", "Ответственный"),
        (1, "Регистрация товарного знака", "I квартал", owner),
        (2, "Пилот закупок", "15.05.2027", owner),
    )
    assert ru("import-doubtful-list") in await upload_spreadsheet(cluster, sheet)
    assert ru("import-confirm") not in await cluster.all_labels(ORGANISER)


async def test_a_description_is_not_part_of_a_name(cluster: World) -> None:
    await cluster.says(
        ORGANISER, "ООО «Лад» — оптовая торговля\nАО «Вега», реагенты\nТехнопарк Обь"
    )
    await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    assert "оптовая торговля" in await cluster.presses(ORGANISER, ru("import-are-participants"))
    await cluster.presses(ORGANISER, ru("import-make-voters"), ru("import-confirm"))
    assert await cluster.rows(NAMES) == THREE


async def test_contact_details_in_a_cell_are_not_part_of_a_name(cluster: World) -> None:
    rows = [("ООО «Лад», тел. 8 913 111-22-33",), ("АО «Вега» (vega@example.org)",), THREE[2]]
    await import_list(cluster, make_xlsx(("Название",), *rows))
    assert await cluster.rows(NAMES) == THREE
