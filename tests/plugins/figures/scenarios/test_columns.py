"""Staff keep their own columns in the register, and nobody else sees them."""

from __future__ import annotations

import re
from decimal import Decimal

import pytest

from bot.features.announcements.callbacks import ShowAnnouncement
from bot.features.people.callbacks import (
    MergeOrganisations,
    Selection,
    SetClusterRole,
    SetStatus,
    ShowOrganisation,
)
from bot.features.people.models import OrganisationStatus
from bot.framework.records.callbacks import EditRecord, RemoveRecord, ShowHistory
from bot.plugins.figures.columns import services
from bot.plugins.figures.columns.callbacks import (
    ArrangeRegister,
    EditCell,
    NewColumn,
    Origin,
    ShowColumn,
    ShowValueHistory,
    WriteToFiltered,
)
from bot.plugins.figures.columns.models import CellFilter, CellKey, ColumnKind, Order
from tests.plugins.figures.steps import add_column, ask_for_figures
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.people import (
    admit_organisation,
    as_organiser,
    change_status,
    download_personal_data,
    list_by_email,
    register_organisers,
)
from tests.support.steps.records import wait
from tests.support.steps.staff import add_organiser, remove_organiser
from tests.support.users import APPLICANT, ORGANISER, participant
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

MEMBER = APPLICANT
IMPLANT, LAD, LUCH, FORMER = range(1, 5)
"""Organisation ids."""
FEE, REVENUE, AGREEMENT, NOTE = range(1, 5)
"""Column ids."""
COLUMN = "register_column"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, participant(2), person=MEMBER)
    for name in ("ООО «Лад»", "АО «Луч»", "ООО «Бывшее»"):
        await list_by_email(world, "Ким Олег", None, organisation=name)
    await change_status(world, "Бывшее", OrganisationStatus.FORMER)
    await add_column(world, "Взнос", unit="руб.")
    await add_column(world, "Выручка", unit="млн руб.", is_yearly=True)
    await add_column(world, "Соглашение", kind=ColumnKind.YES_NO)
    await add_column(world, "Заметка", kind=ColumnKind.TEXT)
    values = {
        CellKey(FEE, IMPLANT): Decimal(73000),
        CellKey(FEE, LUCH): Decimal(0),
        CellKey(FEE, FORMER): Decimal(500),
        CellKey(REVENUE, IMPLANT, 2024): Decimal("1250.5"),
        CellKey(AGREEMENT, IMPLANT): True,
        CellKey(AGREEMENT, LUCH): False,
        CellKey(NOTE, IMPLANT): "Просит рассрочку",
    }
    await as_organiser(world, lambda request: services.set_values(request, values))
    return world


async def stored(world: World, column_id: int, organisation_id: int, year: int = 0) -> str | None:
    rows = await world.rows(
        f"SELECT value FROM register_cells WHERE column_id = {column_id}"
        f" AND organisation_id = {organisation_id} AND year = {year}"
    )
    return rows[0][0] if rows else None


async def open_page(world: World, path: str = "/participants") -> WebClient:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens(path)
    return page


async def type_in_cell(page: WebClient, column_id: int, organisation_id: int, text: str) -> str:
    await page.opens_cell(f"value{column_id}-{organisation_id}")
    address = f"/press#value{column_id}-{organisation_id}"
    [form] = [form for form in page.forms if form.action == address and "typed" in form.inputs]
    return await page.submits(form, typed=text)


def list_row_ids(page: WebClient) -> list[int]:
    return [int(id_) for id_ in re.findall(rf'id="value{FEE}-(\d+)"', page.html)]


def totals_of(page: WebClient) -> str:
    footer = page.html.partition("<tfoot>")[2].partition("</tfoot>")[0]
    return " ".join(re.sub("<[^>]+>", " ", footer).split())


@pytest.mark.essential
async def test_column_with_a_unit_is_added_in_four_actions_in_the_chat(cluster: World) -> None:
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("more-button"))
    assert {ru("column-new"), ru("directory-export")} <= set(cluster.labels(ORGANISER))
    await cluster.presses(ORGANISER, ru("column-new"))
    await cluster.says(ORGANISER, "Экспорт, тыс. долл.")
    shown = await cluster.presses(ORGANISER, ru("column-content-number-by-year"))

    assert ru("column-added") in shown
    rows = await cluster.rows("SELECT name, unit, is_yearly, printing FROM register_columns")
    assert rows[-1] == ("Экспорт", "тыс. долл.", 1, "not_printed")


async def test_column_is_added_in_four_actions_on_a_page_but_not_twice(cluster: World) -> None:
    page = await open_page(cluster)
    assert 'class="link" form="callback-form" name="data" value="newcol"' in page.html
    await page.presses(ru("column-new"))
    assert ru("column-added") in await page.fills(column_name="Экспорт", column_unit="долл.")

    await page.opens("/participants")
    await page.presses(ru("column-new"))
    assert ru("column-name-taken", name="Экспорт") in await page.fills(column_name="ЭКСПОРТ")


@pytest.mark.parametrize(
    ("typed", "value"), [("1 250,5", "1250.5"), ("12500000", "12500000"), ("0", "0"), ("-", None)]
)
async def test_cell_is_changed_from_the_card_in_the_chat(
    cluster: World, typed: str, value: str | None
) -> None:
    await cluster.execute(f"DELETE FROM register_cells WHERE organisation_id <> {IMPLANT}")
    await press(cluster, ORGANISER, ShowOrganisation(IMPLANT))
    await cluster.presses(ORGANISER, ru("value-history"), "Взнос")
    assert ru("value-history") in await cluster.says(ORGANISER, typed)
    assert ("Взнос" in await cluster.presses(ORGANISER, ru("form-back"))) == (value is not None)
    assert await stored(cluster, FEE, IMPLANT) == value

    await cluster.says(ORGANISER, "777")  # the question is over
    assert await stored(cluster, FEE, IMPLANT) == value


async def test_chat_lists_the_columns_by_their_whole_names(cluster: World) -> None:
    name = "Соглашение об электронном документообороте с центром развития"
    await add_column(cluster, name)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("column-list"), name, participant(2).short_name)
    await cluster.says(ORGANISER, "7")
    assert await stored(cluster, 5, IMPLANT) == "7"


async def test_chat_offers_the_conversion_and_another_year(cluster: World) -> None:
    await press(cluster, ORGANISER, EditCell(REVENUE, LAD, 2024, Origin.ORGANISATION))
    await cluster.presses(ORGANISER, ru("column-year", year="2023"))
    await cluster.says(ORGANISER, "1,5 млрд")
    assert await stored(cluster, REVENUE, LAD, 2023) is None
    await cluster.presses(ORGANISER, "1 500 млн руб.")
    assert await stored(cluster, REVENUE, LAD, 2023) == "1500"


async def test_a_late_text_enters_a_cell_only_from_its_review(cluster: World) -> None:
    await press(cluster, ORGANISER, EditCell(NOTE, IMPLANT, 0, Origin.COLUMN))
    cluster.clock.tick(days=5)
    review = await cluster.says(ORGANISER, "Позвонить в министерство")

    assert "Было: Просит рассрочку\nСтало: Позвонить в министерство" in review
    assert await stored(cluster, NOTE, IMPLANT) == "Просит рассрочку"
    await cluster.presses(ORGANISER, ru("form-send-cell_value"))
    assert await stored(cluster, NOTE, IMPLANT) == "Позвонить в министерство"


async def test_a_late_text_that_is_no_value_ends_the_cells_question(cluster: World) -> None:
    await press(cluster, ORGANISER, EditCell(FEE, IMPLANT, 0, Origin.COLUMN))
    cluster.clock.tick(days=5)
    await cluster.says(ORGANISER, "Позвонить в министерство", "70000")

    assert await stored(cluster, FEE, IMPLANT) == "73000"


async def test_a_late_name_of_a_column_is_reviewed_after_the_next_press(cluster: World) -> None:
    await press(cluster, ORGANISER, NewColumn())
    cluster.clock.tick(days=5)
    await cluster.says(ORGANISER, "Позвонить в министерство")
    review = await cluster.presses(ORGANISER, ru("column-content-text"))

    assert "Позвонить в министерство" in review
    assert await cluster.rows("SELECT COUNT(*) FROM register_columns") == [(4,)]


async def test_a_new_kind_shows_the_unit_that_it_drops(cluster: World) -> None:
    await add_column(cluster, "Площадь", unit="кв. м")
    await press(cluster, ORGANISER, ShowColumn(5))
    labels = (ru("record-edit"), ru("label-column_content"), ru("column-content-text"))
    review = await cluster.presses(ORGANISER, *labels)

    assert "Будет удалено:\nЕдиница измерения: кв. м" in review
    assert await cluster.rows("SELECT unit FROM register_columns WHERE id = 5") == [("кв. м",)]


async def test_a_filter_leaves_the_total_of_a_column_as_it_is(cluster: World) -> None:
    await press(cluster, ORGANISER, ShowColumn(AGREEMENT))

    shown = await cluster.presses(ORGANISER, ru("column-filter-unknown"))

    assert ru("column-total-answers", yes=1, no=1, known=2, count=3) in shown


async def test_chat_returns_to_the_filtered_values_of_a_column(cluster: World) -> None:
    shown = await press(cluster, ORGANISER, ShowColumn(AGREEMENT))
    assert ru("column-total-answers", yes=1, no=1, known=2, count=3) in shown
    await cluster.presses(ORGANISER, ru("column-filter-unknown"), "Лад")
    shown = await cluster.presses(ORGANISER, ru("cell-answer-no"))
    assert ru("directory-filter-empty") in shown
    assert await stored(cluster, AGREEMENT, LAD) == "no"


async def test_register_sorts_filters_and_adds_up_without_unknown_or_former(cluster: World) -> None:
    page = await open_page(cluster)
    assert f"73 000 {ru('column-covers', known=2, count=3)}" in totals_of(page)
    await page.presses(ru("column-order-smallest"))
    assert list_row_ids(page) == [LUCH, IMPLANT, LAD, FORMER]
    await page.presses(ru("column-order-largest"))
    assert list_row_ids(page) == [IMPLANT, LUCH, LAD, FORMER]

    await page.presses(f"{ru('column-chip-no', name='Соглашение')} · 1")
    assert list_row_ids(page) == [LUCH]
    assert f" 0 {ru('column-covers', known=1, count=1)} — " in totals_of(page)


async def test_yes_no_column_has_a_figure_and_a_filter_after_three_numbers(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, participant(2), person=MEMBER)
    await list_by_email(world, "Ким Олег", None, organisation="ООО «Лад»")
    for name in ("Взнос", "Выручка", "Экспорт"):
        await add_column(world, name)
    await add_column(world, "Соглашение", kind=ColumnKind.YES_NO)
    values = {CellKey(column_id, IMPLANT): Decimal(1) for column_id in (1, 2, 3)}
    values[CellKey(4, IMPLANT)] = False
    await as_organiser(world, lambda request: services.set_values(request, values))

    page = await open_page(world)
    assert "Соглашение 0 из 2" in " ".join(page.text.split())
    await page.presses(f"{ru('column-chip-no', name='Соглашение')} · 1")
    assert list_row_ids(page) == [IMPLANT]


async def test_column_page_has_its_unit_in_the_head_and_its_year_among_others(
    cluster: World,
) -> None:
    page = await open_page(cluster, f"/p/col:{REVENUE}:0:n:a")
    assert f'aria-current="true">{ru("column-year", year="2024")}<' in page.html
    assert "<small>млн руб.</small>" in page.html
    assert ">1 250,5</a>" in page.html


async def test_percentages_are_counted_but_not_added_up(cluster: World) -> None:
    await add_column(cluster, "Доля экспорта", unit="%")
    for organisation_id in (IMPLANT, LAD):
        await press(cluster, ORGANISER, EditCell(5, organisation_id, 0, Origin.COLUMN, value="60"))
    shown = await press(cluster, ORGANISER, ShowColumn(5))
    assert ru("column-total-texts", known=2, count=3) in shown
    assert "120" not in totals_of(await open_page(cluster))


async def test_page_keeps_its_place_order_and_year_through_a_change(cluster: World) -> None:
    page = await open_page(cluster)
    await page.presses(ru("column-order-largest"), ru("column-year", year="2025"))
    address = page.url

    await type_in_cell(page, REVENUE, LAD, "12,25")
    assert page.url == f"{address}?edit=value{REVENUE}-{LAD}"
    assert await stored(cluster, REVENUE, LAD, 2025) == "12.25"
    await type_in_cell(page, FEE, IMPLANT, "")
    assert await stored(cluster, FEE, IMPLANT) is None
    await page.opens_cell(f"value{AGREEMENT}-{LUCH}")
    await page.presses(ru("cell-answer-yes"))
    assert page.url == f"{address}?edit=value{AGREEMENT}-{LUCH}"
    for change in (SetClusterRole(LAD, "finance"), SetStatus(LAD, OrganisationStatus.OBSERVES)):
        data = cluster.app.context.renderer.codec.encode(change)
        await page.opens_cell(f"role{LAD}")
        [option] = [form for form in page.forms if form.fields.get("data") == data]
        await page.submits(option)
        assert page.url == f"{address}?edit=role{LAD}"


async def test_refused_value_stays_in_its_field_with_both_readings(cluster: World) -> None:
    page = await open_page(cluster, f"/participants/{LAD}/values")
    await type_in_cell(page, FEE, LAD, "1,250")
    assert 'value="1,250" aria-invalid="true"' in page.html
    assert await stored(cluster, FEE, LAD) is None

    page.button(ru("cell-accept", value="1,25 руб."))
    await page.presses(ru("cell-accept", value="1 250 руб."))
    assert await stored(cluster, FEE, LAD) == "1250"
    assert page.url.startswith(f"/participants/{LAD}")


async def test_filled_column_keeps_its_kind_and_its_numbers(cluster: World) -> None:
    page = await open_page(cluster, f"/p/col:{FEE}:0:n:a")
    await page.presses(ru("record-edit"))
    assert "column_content" not in page.input_form.inputs
    review = await page.fills(column_name="Членский взнос", column_unit="тыс. руб.")
    assert ru("column-not-converted") in review
    assert "Членский взнос, тыс. руб." in await page.confirms_edit()
    assert await stored(cluster, FEE, IMPLANT) == "73000"

    await press(cluster, ORGANISER, EditRecord(NOTE, COLUMN))
    assert ru("label-column_unit") not in cluster.labels(ORGANISER)


async def test_history_names_the_organisation_and_year_and_can_be_erased(cluster: World) -> None:
    await press(cluster, ORGANISER, EditCell(REVENUE, IMPLANT, 2024, Origin.COLUMN, value="7"))
    change = "Было: 1 250,5 · Стало: 7"
    shown = await press(cluster, ORGANISER, ShowHistory(REVENUE, COLUMN))
    assert f"{participant(2).short_name} · {ru('column-year', year='2024')} · {change}" in shown
    assert f"Выручка, 2024 · {change}" in await press(cluster, ORGANISER, ShowValueHistory(IMPLANT))
    assert "Было" not in await press(cluster, ORGANISER, ShowHistory(IMPLANT, "organisation"))

    await press(cluster, ORGANISER, ShowHistory(REVENUE, COLUMN))
    await cluster.presses(ORGANISER, ru("history-erase"), ru("history-erase-yes"))
    assert "250,5" not in await press(cluster, ORGANISER, ShowValueHistory(IMPLANT))


async def test_deleting_a_column_warns_and_leaves_no_value(cluster: World) -> None:
    await ask_for_figures(cluster, "Взнос")
    warning = await press(cluster, ORGANISER, RemoveRecord(FEE, COLUMN))
    assert ru("column-loss", count=3) in warning
    assert ru("column-loss-is-asked") in warning
    await cluster.presses(ORGANISER, ru("record-delete-yes"))

    for table in ("register_cells", "changes"):
        assert "'73000'" not in str(await cluster.rows(f"SELECT * FROM {table}"))
    assert not await cluster.rows("SELECT * FROM responses WHERE answered_at IS NULL")
    old_link = ArrangeRegister(Selection.ALL, FEE, CellFilter.NO, FEE, Order.ASCENDING)
    assert "Лад" in await press(cluster, ORGANISER, old_link)


async def test_values_follow_a_merge_and_go_with_a_deleted_organisation(cluster: World) -> None:
    warning = await press(cluster, ORGANISER, MergeOrganisations(IMPLANT, LUCH))
    conflict = ru("column-merge-conflict", column="Взнос, руб.", kept="0", dropped="73 000")
    assert conflict in warning
    assert ru("column-merge-kept") in await cluster.presses(ORGANISER, ru("merge-yes"))
    assert await stored(cluster, FEE, LUCH) == "0"
    assert await stored(cluster, REVENUE, LUCH, 2024) == "1250.5"
    assert await stored(cluster, FEE, IMPLANT) is None
    assert "Было: 73 000" in await press(cluster, ORGANISER, ShowValueHistory(LUCH))

    warning = await press(cluster, ORGANISER, RemoveRecord(LUCH, "organisation"))
    assert ru("column-loss-with-organisation", count=4) in warning
    await cluster.presses(ORGANISER, ru("record-delete-yes"))
    assert await cluster.rows("SELECT value FROM register_cells") == [("500",)]
    assert "рассрочку" not in str(await cluster.rows("SELECT * FROM changes"))


async def test_former_organiser_sees_and_changes_nothing(cluster: World) -> None:
    await add_organiser(cluster, MEMBER)
    await press(cluster, MEMBER, EditCell(NOTE, IMPLANT, 0, Origin.ORGANISATION))
    await cluster.says(MEMBER, "Тайная запись")
    await press(cluster, MEMBER, EditCell(NOTE, IMPLANT, 0, Origin.ORGANISATION))
    await remove_organiser(cluster, MEMBER)
    await cluster.says(MEMBER, "Другая запись")
    assert await stored(cluster, NOTE, IMPLANT) == "Тайная запись"

    shown = await download_personal_data(cluster, MEMBER)
    for button in (
        ShowOrganisation(IMPLANT),
        ShowColumn(NOTE),
        ShowValueHistory(IMPLANT),
        ShowHistory(NOTE, COLUMN),
        ArrangeRegister(Selection.ALL, NOTE, CellFilter.KNOWN),
        EditCell(NOTE, IMPLANT, 0, Origin.ORGANISATION),
    ):
        shown += await press(cluster, MEMBER, button)
    page = await telegram_user_browser(cluster, MEMBER)
    for path in ("/participants", f"/participants/{IMPLANT}", "/activity"):
        await page.opens(path)
        shown += page.html
    assert not re.search("Тайная|Заметка|Взнос|рассрочку", shown)


@pytest.mark.parametrize(
    "view",
    [
        ArrangeRegister(Selection.ALL, FEE, CellFilter.KNOWN),
        ShowColumn(FEE, cell_filter=CellFilter.KNOWN),
    ],
)
async def test_staff_write_to_those_whom_a_filter_shows(cluster: World, view) -> None:
    group = await connect_group(cluster)
    await press(cluster, ORGANISER, view)
    await cluster.presses(ORGANISER, ru("directory-write", count=2))
    review = await cluster.says(ORGANISER, "Спасибо за оплату")
    assert "Луч" in review
    assert "Лад" not in review
    assert ru("label-announcement_groups") not in await cluster.all_labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)

    for seen in (cluster.screen(MEMBER), await press(cluster, MEMBER, ShowAnnouncement(1))):
        assert "Спасибо за оплату" in seen
        assert not re.search("Луч|Взнос", seen)
    assert list_posts(cluster, group) == []


async def test_old_button_of_a_deleted_filter_does_not_write_to_everybody(cluster: World) -> None:
    await press(cluster, ORGANISER, WriteToFiltered(Selection.ALL, NOTE + 1, CellFilter.NO))
    assert cluster.alert(ORGANISER) == ru("directory-filter-empty")


async def test_number_far_off_the_others_is_saved_only_by_its_button(cluster: World) -> None:
    await press(cluster, ORGANISER, ShowValueHistory(IMPLANT))
    await cluster.presses(ORGANISER, "Взнос")
    await cluster.says(ORGANISER, "12500000")
    assert await stored(cluster, FEE, IMPLANT) != "12500000"

    await cluster.presses(ORGANISER, ru("cell-accept", value="12 500 000 руб."))
    assert await stored(cluster, FEE, IMPLANT) == "12500000"


async def test_staff_turn_the_sum_of_a_column_off(cluster: World) -> None:
    await press(cluster, ORGANISER, ShowColumn(FEE))
    await cluster.presses(
        ORGANISER, ru("record-edit"), ru("label-column_summed"), ru("record-save")
    )
    card = await press(cluster, ORGANISER, ShowColumn(FEE))
    assert has_text(card, "column-total-texts", known=..., count=...)
    assert not has_text(card, "column-total-sum", amount=..., known=..., count=...)
