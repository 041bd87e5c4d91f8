"""Lists that are large, are pasted with formatting, or are slow to arrive."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.plugins.spreadsheet_import.steps import (
    make_xlsx,
    participants_xlsx,
    upload_spreadsheet,
)
from tests.scenarios.channels.test_message_kinds import Json, numbered, paste, table
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps.announcements import set_up_audience
from tests.support.steps.files import refuse_downloads, retry_until_given_up
from tests.support.steps.people import register_organisers
from tests.support.steps.records import texts, wait
from tests.support.users import ORGANISER
from tests.support.world import World

NAME = "Научно-производственное объединение"
ROWS = [(f"ООО «{NAME} {number}»", "Иванова Анна") for number in range(101, 141)]
SHEET = make_xlsx(("Наименование", "Контакт"), *ROWS)


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_a_double_tap_imports_once_and_adds_no_message(world: World) -> None:
    await register_organisers(world)
    await upload_spreadsheet(world, SHEET)
    assert f"{NAME} 103" in world.screen(ORGANISER)
    message_id = world.messages(ORGANISER)[-1]["message_id"]
    for _ in range(2):
        press_label(world.telegram, ORGANISER, message_id, ru("import-confirm"))
    await world.settle()
    assert ru("import-done") in world.screen(ORGANISER)
    assert not world.alert(ORGANISER)


async def test_list_is_read_by_itself_after_refusals_an_outage_and_a_restart(
    cluster: World,
) -> None:
    cluster.telegram.faults.add(Fault("unreachable", "getFile", times=2))
    refuse_downloads(cluster, times=2)
    assert "Читаем список" in await upload_spreadsheet(cluster, participants_xlsx(3))
    restarted = await cluster.restart()
    for _ in range(2):
        await wait(restarted, days=1)
    await wait(restarted, minutes=5)
    assert "Читаем список" in restarted.screen(ORGANISER)

    await wait(restarted, minutes=5)
    assert ru("import-confirm") in restarted.labels(ORGANISER)


async def test_list_that_never_arrives_ends_with_one_message(cluster: World) -> None:
    refuse_downloads(cluster)
    await upload_spreadsheet(cluster, participants_xlsx(3))
    count = len(cluster.messages(ORGANISER))
    await retry_until_given_up(cluster)
    [told] = texts(cluster, ORGANISER)[count:]
    assert "«Список.XLSX» не удалось получить" in told


@pytest.mark.parametrize(
    ("block", "count"),
    [
        (numbered("ООО «Лад», lad@example.org", "АО «Заря», zarya@example.org"), 2),
        (table(["Организация", "Почта"], ["ООО «Лад»", "lad@example.org"], ["АО «Заря»", ""]), 2),
        (table(["1", "ООО «Лад»", "lad@example.org"], ["2", "АО «Заря»", "z@example.org"]), 2),
        (table(*([f"ООО «Лад-{number}»", *[""] * 8] for number in range(300))), 300),
    ],
    ids=["list", "table", "table without headings", "large table"],
)
async def test_a_pasted_list_or_table_is_imported(cluster: World, block: Json, count: int) -> None:
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("directory-import"))
    await paste(cluster, ORGANISER, block)
    await cluster.presses(ORGANISER, ru("import-confirm"))
    assert await cluster.rows("SELECT count(*) FROM organisations") == [(2 + count,)]


async def test_a_long_spreadsheet_cell_is_reported(world: World) -> None:
    await register_organisers(world)
    row = ("ООО «Лад»", "5499000018", "a," * 3000 + "lad@example.org")
    preview = await upload_spreadsheet(world, make_xlsx(("Название", "ИНН", "E-mail"), row))
    assert "Строка 2" in preview
    assert "слишком длинно" in preview
