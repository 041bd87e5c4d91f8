"""Staff ask for figures, edit the request, and follow it up."""

from __future__ import annotations

from decimal import Decimal

import pytest

from bot.features.people.models import OrganisationStatus
from bot.features.people.organisations.services import merge
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.framework.request import Request
from bot.plugins.figures.columns.handlers import REGISTER_COLUMN
from bot.plugins.figures.columns.models import CellKey
from bot.plugins.figures.columns.services import set_values
from bot.plugins.figures.requests.callbacks import AskForFigures, GiveFigures, ShowFigureRequest
from tests.plugins.figures.steps import (
    EMPLOYEES,
    FIRST,
    OBSERVER,
    PARTICIPANTS,
    REVENUE,
    SECOND,
    THIRD,
    add_column,
    ask_for_figures,
    give_figures,
    read_cells,
    toggle_columns,
)
from tests.support.labels import ru
from tests.support.records.clients import ChatClient
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

TITLE = "Сведения за 2025 год: Выручка, Численность"
CARD = ShowFigureRequest(1)


def count_messages(world: World, account: int, text: str = TITLE) -> int:
    return sum(text in message["text"] for message in world.messages(account))


async def test_a_dozen_columns_take_no_more_actions(cluster: World):
    for number in range(10):
        await add_column(cluster, f"Взнос {number}")
    picker = await press(cluster, ORGANISER, AskForFigures())
    assert ru("pick-several-hint") in picker
    assert "Взнос 5" in cluster.labels(ORGANISER), "short names share a row"
    assert len(cluster.messages(ORGANISER)[-1]["buttons"]) <= 6

    await cluster.says(ORGANISER, "выручка, взнос 9")
    await cluster.presses_keys(ORGANISER, "form-complete", "form-send-figure_request")
    assert "Выручка, Взнос 9" in cluster.screen(FIRST)


@pytest.mark.essential
async def test_five_presses_in_the_chat_ask_all_voters_for_two_figures(cluster: World):
    for name in ("Взнос", "Доля", "Долг"):
        await add_column(cluster, name)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, ru("figures-ask"), REVENUE, EMPLOYEES)
    await cluster.presses(ORGANISER, f"{ru('form-complete')} · 2", ru("form-send-figure_request"))

    notice = cluster.screen(FIRST)
    assert TITLE in notice
    assert f"Выручка за 2025 год, млн руб.\n{ru('figures-promise-total')}" in notice
    assert f"Численность за 2025 год\n{ru('figures-promise-total')}" in notice
    assert TITLE in await cluster.says(SECOND, "/desk")
    assert count_messages(cluster, OBSERVER) == 0


async def test_the_page_asks_with_two_ticks_and_warns_of_what_they_will_see(cluster: World):
    values = {CellKey(1, 1, 2025): Decimal(5), CellKey(1, 1, 2024): Decimal(4)}
    await as_organiser(cluster, lambda request: set_values(request, values))
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/participants")
    await page.presses(ru("figures-ask"))

    preview = await page.fills(figure_columns=["1", "2"])
    assert "3 организации, сразу" in preview
    assert ru("figures-promise-total") in preview
    assert "в том числе внесённые вами: сейчас там 1 значение" in preview
    assert TITLE in await page.presses(ru("form-send-figure_request"))
    assert "0 из 3 ответили" in await page.opens("/")
    await page.opens("/participants")
    assert TITLE in await page.presses(ru("figures-list"))


async def test_without_columns_she_is_led_to_add_one(world: World):
    await add_voters(world, 2)
    await world.says(ORGANISER, "/participants")
    assert ru("figures-needs-column-hint") in await world.presses(ORGANISER, ru("figures-ask"))
    assert ru("column-new") in world.labels(ORGANISER)


async def test_an_observer_is_asked_by_name_and_the_others_cannot_open_the_request(cluster: World):
    await ask_for_figures(cluster, organisations=PARTICIPANTS[3].short_name)

    assert ru("figures-received") in await give_figures(cluster, OBSERVER, "1", "2")
    assert TITLE not in await press(cluster, FIRST, CARD)
    assert cluster.alert(FIRST) == ru("figures-not-asked")


async def test_a_second_request_for_the_same_cells_is_warned_of(cluster: World):
    await ask_for_figures(cluster)
    await press(cluster, ORGANISER, AskForFigures())
    preview = await cluster.presses(ORGANISER, REVENUE, ru("form-complete"))
    assert ru("figures-already-asked", title=TITLE) in preview


async def test_the_silent_are_reminded_twice_then_called_and_may_still_answer(cluster: World):
    await ask_for_figures(cluster)
    await give_figures(cluster, FIRST, "1 250,5", "40")
    once_answered = cluster.messages(FIRST)
    for _ in range(17):
        cluster.clock.tick(days=1)
        await cluster.settle()

    assert count_messages(cluster, SECOND) == 3, "the notice and two reminders"
    assert ru("figures-promise-total") in cluster.unfolded(SECOND)
    assert cluster.messages(FIRST) == once_answered
    assert "Не ответили 2 организации" in await cluster.says(ORGANISER, "/desk")
    await give_figures(cluster, SECOND, "0,25", "не знаю")
    card = (await press(cluster, ORGANISER, CARD)).replace("\N{NO-BREAK SPACE}", " ")
    assert "1 250,75 млн руб. · По данным 2 из 3 организаций" in card
    assert "Численность: 40 · По данным 1 из 3 организаций" in card
    assert f"Человек {FIRST} · 1 250,5 · 40" in await cluster.presses(
        ORGANISER, ru("figures-answers")
    )


async def test_a_running_request_follows_those_who_join_leave_and_merge(cluster: World):
    await ask_for_figures(cluster)
    await give_figures(cluster, THIRD, "7", "8")
    await add_representative(cluster, 5, VOTER_BASE + 5)
    await change_status(cluster, PARTICIPANTS[0].short_name, OrganisationStatus.FORMER)

    def merge_third_into_second(request: Request) -> None:
        get = request.store.organisations.get
        merge(request, get(3), get(2))

    await as_organiser(cluster, merge_third_into_second)
    await cluster.settle()

    assert count_messages(cluster, VOTER_BASE + 5) == 1
    assert "Ответили 1 из 2" in await press(cluster, ORGANISER, CARD)
    assert ru("figures-received") in await press(cluster, SECOND, CARD)


async def test_no_change_of_a_column_or_of_the_request_widens_its_promise(cluster: World):
    await ask_for_figures(cluster, allows_total=False)
    await give_figures(cluster, FIRST, "5", "6")
    await cluster.execute("UPDATE register_columns SET printing = 'by_organisation'")
    await toggle_columns(cluster, REVENUE)
    await toggle_columns(cluster, REVENUE)

    assert ru("figures-awaited") in await press(cluster, FIRST, CARD)
    await give_figures(cluster, FIRST)
    await give_figures(cluster, SECOND, "7", "8")
    for organisation_id in (1, 2):
        limits = [limit for _, limit in (await read_cells(cluster, organisation_id)).values()]
        assert sorted(limits) == ["not_printed", "total_only"]


async def test_an_answered_request_keeps_its_year_and_can_only_be_cancelled(cluster: World):
    await ask_for_figures(cluster, REVENUE)
    await give_figures(cluster, FIRST, "5")
    await toggle_columns(cluster, EMPLOYEES)

    await press(cluster, ORGANISER, EditRecord(1, "figure_request"))
    assert ru("label-figure_year") not in await cluster.all_labels(ORGANISER)
    assert "Почему отзываете" in await press(cluster, ORGANISER, RemoveRecord(1, "figure_request"))


async def test_a_request_follows_its_columns_until_the_last_is_deleted(cluster: World):
    await ask_for_figures(cluster)
    await press(cluster, FIRST, GiveFigures(1, 0))
    await press(cluster, SECOND, GiveFigures(1, 0))
    await cluster.says(FIRST, "5")
    staff = ChatClient(cluster, ORGANISER)
    await staff.delete(REGISTER_COLUMN, 2)

    assert EMPLOYEES not in cluster.screen(THIRD)
    assert EMPLOYEES not in await cluster.says(FIRST, "6")
    await cluster.presses(FIRST, ru("form-send-figure_answer"))
    assert await read_cells(cluster, 1) == {REVENUE: ("5", "total_only")}

    await staff.delete(REGISTER_COLUMN, 1)
    assert ru("record-no-longer-yours") in cluster.screen(THIRD)
    assert ru("figures-not-asked") in await cluster.says(SECOND, "7")
    assert ru("figures-no-columns-left") in await press(cluster, FIRST, CARD)
    assert ru("record-name-figure_request") not in await cluster.says(THIRD, "/desk")


async def test_a_new_column_is_told_with_its_promise(cluster: World):
    await ask_for_figures(cluster, EMPLOYEES)
    await give_figures(cluster, FIRST, "5")
    await toggle_columns(cluster, REVENUE)
    cluster.clock.tick(minutes=11)
    await cluster.settle()
    assert ru("figures-promise-total") in cluster.unfolded(FIRST)
    assert cluster.labels(FIRST) == [ru("figures-answer")]
    assert ru("figures-asked-again") in cluster.screen(ORGANISER)
