"""The organiser says who votes, and sees how the list's columns and figures are read."""

from __future__ import annotations

import pytest

from tests.plugins.figures.steps import read_cells
from tests.plugins.spreadsheet_import.steps import make_xlsx, paste_list, upload_spreadsheet
from tests.support.labels import has_text, ru
from tests.support.steps.people import register_organisers
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

STATUSES = "SELECT short_name, status FROM organisations ORDER BY id"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


async def test_nothing_is_imported_until_each_status_is_explained(cluster: World) -> None:
    rows = [("Лад", "действующий"), ("Обь", "действующий"), ("Луч", "исключен")]
    preview = await upload_spreadsheet(cluster, make_xlsx(("Название", "Статус"), *rows))
    assert has_text(preview, "import-status-words", words="исключен")
    await cluster.presses(ORGANISER, f"1. {ru('import-make-voters')}")
    assert ru("import-confirm") not in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, f"2. {ru('import-make-left-out')}", ru("import-confirm"))
    assert await cluster.rows(STATUSES) == [("Лад", "votes"), ("Обь", "votes")]


async def test_the_vote_of_an_authority_is_asked_on_the_website_too(cluster: World) -> None:
    await paste_list(cluster, "АО «Луч»\nМинистерство науки")
    assert ru("import-confirm") not in cluster.labels(ORGANISER)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/imports/1")
    await browser.presses(ru("import-make-observers"), ru("import-confirm"))
    stored = await cluster.rows(STATUSES)
    assert stored == [("АО «Луч»", "votes"), ("Министерство науки", "observes")]


async def test_one_press_makes_a_whole_list_observers(cluster: World) -> None:
    await paste_list(cluster, "АО «Луч»\nАО «Обь», приостановлено\nМинистерство науки")
    await cluster.presses(ORGANISER, ru("import-all-observers"), ru("import-not-all-observers"))
    assert ru("import-confirm") not in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("import-all-observers"), ru("import-confirm"))
    assert [status for _name, status in await cluster.rows(STATUSES)] == ["observes"] * 3


async def test_read_differently_shows_the_reading_and_what_can_change(cluster: World) -> None:
    await paste_list(cluster, "АО «Луч»\nАО «Обь»")
    shown = await cluster.presses(ORGANISER, ru("import-change-layout"))
    assert has_text(shown, "import-column", title="АО «Луч»", meaning=...)
    assert {ru("label-import_column"), ru("label-import_excluded")} <= {*cluster.labels(ORGANISER)}


@pytest.mark.parametrize(
    ("first", "is_asked"), [("1,250,000", False), ("1,250.5", False), ("12,5", True), ("7", True)]
)
async def test_a_column_shows_what_its_commas_mean(
    cluster: World, first: str, *, is_asked: bool
) -> None:
    sheet = make_xlsx(("Название", "Выручка"), ("АО «Луч»", first), ("АО «Обь»", "980,000"))
    assert (ru("import-readings") in await upload_spreadsheet(cluster, sheet)) is is_asked
    await cluster.presses(ORGANISER, ru("import-confirm"))
    cells = await read_cells(cluster, 2)
    assert [cell[0] for cell in cells.values() if cell[0]] == ([] if is_asked else ["980000"])


async def test_a_number_that_excel_rounded_is_named_and_makes_no_text(cluster: World) -> None:
    sheet = make_xlsx(("Название", "Выручка"), ("АО «Луч»", "1,25E+09"), ("АО «Обь»", "980"))
    await upload_spreadsheet(cluster, sheet)
    shown = cluster.unfolded(ORGANISER)
    assert has_text(shown, "import-column-new-number", label=...)
    assert has_text(
        shown,
        "import-note-value",
        cell="1,25E+09",
        title="Выручка",
        outcome=...,
        problem="rounded",
        unit="",
    )


async def test_a_table_whose_statuses_ran_into_the_names_is_not_imported(cluster: World) -> None:
    text = "Название Статус\nООО Ромашка Исключен\nЗавод Прибор кандидат\nАО Заря"
    await cluster.says(ORGANISER, text)
    shown = await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    assert has_text(shown, "import-unreadable-run_on")
    assert ru("import-confirm") not in cluster.labels(ORGANISER)


async def test_the_answers_to_two_questions_never_share_a_row(cluster: World) -> None:
    await paste_list(cluster, "АО «Луч», исключен\nАО «Обь», выбыл")
    rows = [row for row in cluster.keyboard(ORGANISER) if row[0][0].isdigit()]
    numbers = [{label[0] for label in row} for row in rows]
    assert numbers == [{"1"}, {"1"}, {"2"}, {"2"}]


async def test_one_press_gives_a_vote_to_firms_with_descriptions(cluster: World) -> None:
    preview = await paste_list(cluster, "АО «Луч» — оптика\nАО «Обь» — торговля")
    assert has_text(preview, "import-status-remarks")
    assert ru("import-confirm") not in cluster.labels(ORGANISER)
    [label] = [each for each in cluster.labels(ORGANISER) if ru("import-make-voters") in each]
    await cluster.presses(ORGANISER, label, ru("import-confirm"))
    assert await cluster.rows(STATUSES) == [("АО «Луч»", "votes"), ("АО «Обь»", "votes")]
