"""A representative answers a request for figures, or staff enter the answer."""

from __future__ import annotations

from decimal import Decimal

import pytest

from bot.features.people.callbacks import ShowOrganisation
from bot.framework.records.callbacks import ShowCallList
from bot.plugins.figures.columns.models import CellKey, ColumnKind
from bot.plugins.figures.columns.services import set_values
from bot.plugins.figures.requests.callbacks import GiveFigures, ShowFigureAnswers, ShowFigureRequest
from tests.plugins.figures.steps import (
    EMPLOYEES,
    FIRST,
    PARTICIPANTS,
    REVENUE,
    SECOND,
    add_column,
    ask_for_figures,
    give_figures,
    read_cells,
)
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.people import add_colleague, as_organiser
from tests.support.steps.voters import add_representative
from tests.support.users import COLLEAGUE, ORGANISER
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World

SEND = ru("form-send-figure_answer")


async def read_values(world: World, organisation_id: int = 1) -> dict[str, object]:
    return {name: value for name, (value, _) in (await read_cells(world, organisation_id)).items()}


async def open_form_page(world: World) -> WebClient:
    page = await telegram_user_browser(world, FIRST)
    await page.opens("/figures/1")
    await page.presses(ru("figures-answer"))
    return page


def list_fields(page: WebClient) -> list[str]:
    return [name for name in page.input_form.inputs if name.startswith("figure_")]


@pytest.mark.essential
async def test_four_actions_answer_with_two_figures_even_across_a_restart(cluster: World):
    await ask_for_figures(cluster)
    assert ru("figures-answer") in cluster.labels(FIRST)
    await cluster.presses(FIRST, ru("figures-answer"))
    await cluster.says(FIRST, "1 250,5")
    cluster = await cluster.restart()
    await cluster.says(FIRST, "0")
    assert SEND in cluster.labels(FIRST)

    assert ru("figures-thanks") in await cluster.presses(FIRST, SEND)
    assert await read_cells(cluster, 1) == {
        REVENUE: ("1250.5", "total_only"),
        EMPLOYEES: ("0", "total_only"),
    }
    assert "Сведения" not in await cluster.says(FIRST, "/desk")


async def test_the_form_names_the_deadline_the_readers_and_the_whole_unit(cluster: World):
    await ask_for_figures(cluster)
    page = await open_form_page(cluster)
    assert "Выручка за 2025 год, млн руб." in page.html
    for shown in (page.html, await cluster.presses(FIRST, ru("figures-answer"))):
        assert ru("figures-form-deadline", until="").rstrip(" .") in shown
        assert ru("figures-confidential") in shown


async def test_a_doubtful_number_is_asked_about_and_an_unknown_one_is_left_out(cluster: World):
    await ask_for_figures(cluster)
    await cluster.presses(FIRST, ru("figures-answer"))
    assert "1250" in await cluster.says(FIRST, "1,250")
    await cluster.says(FIRST, "1,5 млрд")
    await cluster.presses(FIRST, "Да, 1500", ru("form-skip"), SEND)
    assert await read_values(cluster) == {REVENUE: "1500"}


async def test_a_value_that_staff_typed_does_not_become_confidential_by_being_confirmed(
    cluster: World,
):
    values = {CellKey(1, 1, 2025): Decimal("1.125")}
    await as_organiser(cluster, lambda request: set_values(request, values))
    await ask_for_figures(cluster, REVENUE)

    assert "1,125 млн руб." in await cluster.presses(FIRST, ru("figures-answer"))
    await cluster.presses(FIRST, SEND)
    assert await read_cells(cluster, 1) == {REVENUE: ("1.125", None)}


async def test_an_answer_is_corrected_from_the_request_and_from_the_own_card(cluster: World):
    await ask_for_figures(cluster)
    await give_figures(cluster, FIRST, "5", "6")
    await cluster.presses(FIRST, ru("figures-correct"), REVENUE)
    await cluster.says(FIRST, "55")
    await cluster.presses(FIRST, SEND)

    assert "Выручка за 2025 год: 55 млн руб." in await press(cluster, FIRST, ShowOrganisation(1))
    await cluster.presses(FIRST, ru("figures-change"), EMPLOYEES, ru("form-remove"), SEND)
    assert await read_values(cluster) == {REVENUE: "55", EMPLOYEES: None}


async def test_one_page_takes_every_kind_of_column_and_keeps_a_refused_number(cluster: World):
    await add_column(cluster, "Экспорт", kind=ColumnKind.YES_NO)
    await add_column(cluster, "Планы", kind=ColumnKind.TEXT)
    await ask_for_figures(cluster, REVENUE, "Экспорт", "Планы")
    page = await open_form_page(cluster)
    revenue, export, plans = list_fields(page)

    await page.fills(**{revenue: "300 тыс. руб.", export: "no", plans: "Новый цех"})
    assert list(page.errors) == [revenue]
    assert page.input_form.fields[revenue] == "300 тыс. руб."
    assert "Да, 0,3" in page.text
    assert ru("figures-thanks") in await page.fills(**{revenue: "0,3"})
    assert await read_values(cluster) == {REVENUE: "0.3", "Экспорт": "no", "Планы": "Новый цех"}


async def test_a_number_is_asked_again_if_its_unit_changes_meanwhile(cluster: World):
    await ask_for_figures(cluster)
    page = await open_form_page(cluster)
    revenue, employees = list_fields(page)
    await cluster.execute("UPDATE register_columns SET unit = 'тыс. чел.' WHERE id = 2")
    shown = await page.fills(**{revenue: "5", employees: "600"})
    assert ru("form-questions-changed") in shown
    assert await read_values(cluster) == {}

    await press(cluster, FIRST, GiveFigures(1, 0))
    await cluster.presses(FIRST, ru("form-resume"), ru("form-back"))
    await cluster.execute("UPDATE register_columns SET unit = 'тыс. руб.' WHERE id = 1")
    assert "Выручка за 2025 год, тыс. руб." in await cluster.presses(FIRST, SEND)
    assert await read_values(cluster) == {}


async def test_an_open_form_does_not_undo_what_a_colleague_has_answered(cluster: World):
    await add_colleague(cluster, PARTICIPANTS[0])
    await ask_for_figures(cluster)
    await press(cluster, COLLEAGUE, GiveFigures(1, 0))
    await cluster.says(COLLEAGUE, "-", "66")
    await give_figures(cluster, FIRST, "5", "6")
    await cluster.presses(COLLEAGUE, SEND)
    assert cluster.alert(COLLEAGUE) == ru("press-outdated")  # her review lacked that answer
    await cluster.presses(COLLEAGUE, SEND)
    assert await read_values(cluster) == {REVENUE: "5", EMPLOYEES: "66"}


async def test_somebody_with_two_organisations_answers_for_each(cluster: World):
    await add_representative(cluster, PARTICIPANTS[1].number, FIRST)
    await ask_for_figures(cluster)
    name = PARTICIPANTS[1].short_name
    assert name in await cluster.presses(FIRST, ru("figures-answer"), name)
    await cluster.says(FIRST, "5", "6")

    card = await cluster.presses(FIRST, SEND)
    assert f"{PARTICIPANTS[0].short_name}\n{ru('figures-awaited')}" in card
    assert await read_values(cluster, 1) == {}
    assert await read_values(cluster, 2) == {REVENUE: "5", EMPLOYEES: "6"}


async def test_staff_enter_a_phoned_answer_and_take_it_back(cluster: World):
    await ask_for_figures(cluster, REVENUE, organisations=PARTICIPANTS[0].short_name)
    await press(cluster, ORGANISER, ShowCallList(1, "figure_request"))
    await cluster.presses(ORGANISER, PARTICIPANTS[0].short_name)
    await cluster.says(ORGANISER, "777")

    assert ru("call-list-entered") in await cluster.presses(ORGANISER, ru("figures-enter"))
    assert "Организаторы внесли ваш ответ" in cluster.screen(FIRST)
    assert "777" not in cluster.screen(FIRST)
    assert await read_cells(cluster, 1) == {REVENUE: ("777", "total_only")}

    labels = (ru("figures-correct-entry"), REVENUE, ru("form-remove"), ru("figures-enter"))
    assert ru("call-list-how-to-enter") in await cluster.presses(ORGANISER, *labels)
    assert "Внесённый ответ отменён" in cluster.screen(FIRST)


async def test_staff_cannot_enter_an_answer_without_any_value(cluster: World):
    await ask_for_figures(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/figures/1")
    await page.presses(ru("call-list-button"))
    await page.presses(ru("figures-enter"))

    assert ru("figures-entry-empty") in await page.fills()
    assert await cluster.rows("SELECT 1 FROM responses WHERE answered_at IS NOT NULL") == []


async def test_staff_enter_figures_from_a_message_that_is_no_reply(cluster: World):
    await ask_for_figures(cluster)
    await cluster.says(FIRST, "Сотрудников 52, выручка 340 млн")
    await cluster.presses(FIRST, "Отправить организаторам")
    cluster.clock.tick(minutes=3)
    await cluster.settle()

    await cluster.presses(ORGANISER, ru("figures-enter"))
    await cluster.says(ORGANISER, "340", "52")
    await cluster.presses(ORGANISER, ru("figures-enter"))
    assert await read_values(cluster) == {REVENUE: "340", EMPLOYEES: "52"}


async def test_another_unit_cannot_change_what_an_organisation_answered(cluster: World):
    await ask_for_figures(cluster)
    await give_figures(cluster, FIRST, "5", "6")
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/p/col:1:0:n:a")
    await page.presses(ru("record-edit"))

    for unit in ("тыс. руб.", "млн долл.", ""):
        assert ru("column-unit-is-answered") in await page.saves(column_unit=unit)
        await page.presses(ru("form-correct"))
    assert "Выручка, миллионов рублей" in await page.saves(column_unit="миллионов рублей")


async def test_staff_never_replace_an_answer_that_came_while_they_typed(cluster: World):
    await ask_for_figures(cluster)
    await press(cluster, ORGANISER, GiveFigures(1, 1))
    await cluster.says(ORGANISER, "1", "2")
    await give_figures(cluster, FIRST, "5", "6")

    await cluster.presses(ORGANISER, ru("figures-enter"))
    assert cluster.alert(ORGANISER) == ru("figures-answer-changed")
    assert await read_values(cluster) == {REVENUE: "5", EMPLOYEES: "6"}


async def test_staff_correct_an_own_answer_by_telephone_and_that_is_told(cluster: World):
    await ask_for_figures(cluster)
    await give_figures(cluster, FIRST, "5", "6")
    await press(cluster, ORGANISER, ShowFigureRequest(1))
    await cluster.presses(ORGANISER, ru("figures-answers"), PARTICIPANTS[0].short_name, REVENUE)
    await cluster.says(ORGANISER, "55")
    await cluster.presses(ORGANISER, ru("figures-enter"))

    assert await read_values(cluster) == {REVENUE: "55", EMPLOYEES: "6"}
    assert "Организаторы внесли ваш ответ" in cluster.screen(FIRST)
    assert ru("figures-entered") in await press(cluster, ORGANISER, ShowFigureAnswers(1))


async def test_the_form_says_what_to_do_about_two_numbers_or_a_no(cluster: World):
    await ask_for_figures(cluster)
    await cluster.presses(FIRST, ru("figures-answer"))
    assert ru("figures-one-at-a-time") in await cluster.says(FIRST, "1250,5 и 120")
    assert ru("figures-zero-or-unknown") in await cluster.says(FIRST, "Нет")
    assert "Выручка за 2025 год: не указано" in await cluster.says(FIRST, "не знаю", "120")


async def test_correcting_an_older_answer_opens_no_value_of_a_later_one(cluster: World):
    await ask_for_figures(cluster, allows_total=False)
    await give_figures(cluster, FIRST, "5", "6")
    await cluster.execute("UPDATE register_columns SET printing = 'not_printed'")
    await ask_for_figures(cluster, REVENUE, allows_total=False)
    await give_figures(cluster, FIRST, request_id=2)

    await press(cluster, FIRST, GiveFigures(1, 0))
    await cluster.presses(FIRST, EMPLOYEES)
    await cluster.says(FIRST, "7")
    await cluster.presses(FIRST, SEND)
    cells = await read_cells(cluster, 1)
    assert cells == {REVENUE: ("5", "not_printed"), EMPLOYEES: ("7", "not_printed")}


async def test_only_the_organisation_makes_its_earlier_answer_more_open(cluster: World):
    await ask_for_figures(cluster, REVENUE)
    await give_figures(cluster, FIRST, "5")
    await cluster.execute("UPDATE register_columns SET printing = 'by_organisation'")
    await ask_for_figures(cluster, REVENUE)

    await press(cluster, ORGANISER, GiveFigures(2, 1))
    await cluster.presses(ORGANISER, ru("figures-enter"))
    assert await read_cells(cluster, 1) == {REVENUE: ("5", "total_only")}
    for retyped in ("6", "5"):
        await press(cluster, ORGANISER, GiveFigures(2, 1))
        await cluster.presses(ORGANISER, REVENUE)
        await cluster.says(ORGANISER, retyped)
        await cluster.presses(ORGANISER, ru("figures-enter"))
        assert await read_cells(cluster, 1) == {REVENUE: (retyped, "total_only")}
    await give_figures(cluster, FIRST, request_id=2)
    assert await read_cells(cluster, 1) == {REVENUE: ("5", "by_organisation")}


async def test_a_reply_to_the_notice_goes_to_the_inbox_with_its_subject(cluster: World):
    await ask_for_figures(cluster)
    notice_id = cluster.messages(FIRST)[-1]["message_id"]
    cluster.telegram.say(FIRST, "Бухгалтер в отпуске", reply_to=notice_id)
    await cluster.settle()
    items = await cluster.rows("SELECT subject_type, subject_id, html FROM inbox_items")
    assert items == [("figure_request", 1, "Бухгалтер в отпуске")]
    assert ru("inbox-not-figures") in cluster.screen(FIRST)
    assert cluster.labels(FIRST) == [ru("figures-answer"), ru("menu-button")]

    cluster.clock.tick(minutes=3)
    await cluster.settle()
    assert PARTICIPANTS[0].short_name in await cluster.presses(ORGANISER, ru("figures-enter"))


async def ask_with_last_years_revenue(world: World) -> None:
    values = {CellKey(1, 1, 2024): Decimal(2100)}
    await as_organiser(world, lambda request: set_values(request, values))
    await ask_for_figures(world, REVENUE)


async def test_a_number_far_off_is_asked_back_once_in_the_chat(cluster: World):
    await ask_with_last_years_revenue(cluster)

    reply = await give_figures(cluster, FIRST, "2400000000")
    assert has_text(reply, "figures-far-off", figures=...)
    assert await read_values(cluster) == {REVENUE: "2100"}
    assert ru("figures-thanks") in await cluster.presses(FIRST, SEND)


async def test_a_number_far_off_is_asked_back_once_on_the_page(cluster: World):
    await ask_with_last_years_revenue(cluster)
    page = await open_form_page(cluster)
    [field] = list_fields(page)

    assert has_text(await page.fills(**{field: "2400000000"}), "figures-far-off", figures=...)
    assert ru("figures-thanks") in await page.fills(**{field: "2400000000"})


async def test_asking_back_does_not_tell_the_size_of_one_other_answer(cluster: World):
    await ask_with_last_years_revenue(cluster)
    assert ru("figures-thanks") in await give_figures(cluster, SECOND, "2400000000")
