"""From a notice or the list of milestones in progress to the news that one is reached."""

from __future__ import annotations

import re

import pytest

from bot.features.roadmap.callbacks import ShowMilestonesInProgress
from tests.support.labels import en, ru
from tests.support.steps.callbacks import press
from tests.support.steps.records import edit_fields, wait
from tests.support.steps.roadmap import (
    DONE_TODAY,
    OTHER,
    OWNER,
    OWNER_NAME,
    add_item,
    list_messages_of_days,
    open_item,
)
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

EXPECTED = "Издано 500 штук"
CONFIRM = ru("form-send-milestone_result")
OTHER_DAY = ru("action-other-day")
RESULTS = "SELECT state, achieved_result FROM action_items"


@pytest.fixture
async def planned(cluster: World) -> World:
    await add_item(cluster, "Каталог", OWNER_NAME, "04.03.2026", ru("phase-initiation"))
    await edit_fields(cluster, ORGANISER, {ru("label-action_result"): EXPECTED})
    return cluster


@pytest.mark.parametrize(("key", "is_told"), [("action-as-expected", True), ("form-skip", False)])
async def test_expected_result_is_announced_only_if_she_chooses_it(
    planned: World, key: str, is_told: bool
) -> None:
    await press(planned, ORGANISER, ShowMilestonesInProgress())
    await planned.presses(ORGANISER, "Каталог", ru("action-done"))
    assert EXPECTED in planned.unfolded(ORGANISER)
    card = await planned.presses(ORGANISER, ru(key), DONE_TODAY)
    assert ru("action-marked", day="2 марта 2026") in card
    await wait(planned, minutes=10)

    assert "Выполнено: Каталог" in planned.screen(OTHER)
    assert (EXPECTED in planned.screen(OTHER)) is is_told
    await press(planned, ORGANISER, ShowMilestonesInProgress())
    assert "Каталог" not in str(planned.labels(ORGANISER))


async def test_milestones_that_are_not_due_soon_are_listed_too(cluster: World) -> None:
    await add_item(cluster, "Выставка", OWNER_NAME, "04.12.2026", ru("phase-initiation"))
    await add_item(cluster, "Каталог", OWNER_NAME, "04.11.2026", ru("phase-initiation"))
    listed = await press(cluster, ORGANISER, ShowMilestonesInProgress())
    assert listed.index("Каталог") < listed.index("Выставка")


async def test_page_does_not_fill_in_the_expected_result(planned: World) -> None:
    page = await telegram_user_browser(planned, ORGANISER)
    await page.opens("/action-items/1")
    assert EXPECTED in await page.presses(ru("action-done"))
    assert "2 марта" in await page.presses(ru("page-next"))
    await page.presses(DONE_TODAY)
    assert await planned.rows(RESULTS) == [("done", None)]


async def test_second_organiser_is_told_that_her_result_came_too_late(planned: World) -> None:
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await open_item(planned, organiser, "Каталог")
        await planned.presses(organiser, ru("action-done"))
    await planned.says(ORGANISER, "Издан")
    await planned.presses(ORGANISER, CONFIRM)
    await planned.says(SECOND_ORGANISER, "Напечатан")
    await planned.presses(SECOND_ORGANISER, CONFIRM)
    assert ru("action-is-done") in planned.alert(SECOND_ORGANISER)
    assert await planned.rows(RESULTS) == [("done", "Издан")]


async def test_each_reader_gets_the_buttons_that_they_can_use(planned: World) -> None:
    await list_messages_of_days(planned, 3)
    assert planned.labels(SECOND_ORGANISER) == [ru("action-done"), ru("record-edit")]
    assert planned.labels(OWNER) == [ru("report-new"), ru("inbox-write")]

    await planned.presses(OWNER, ru("report-new"))
    assert ru("report-is-public") in planned.unfolded(OWNER)


async def test_today_is_proposed_and_the_day_is_never_read_out_of_the_result(
    planned: World,
) -> None:
    await planned.presses(ORGANISER, ru("action-done"))
    review = await planned.says(ORGANISER, "Издан 20 февраля")
    assert re.search("Выполнено:.* 2 марта", review)
    question = await planned.presses(ORGANISER, OTHER_DAY)
    assert "Каталог\nИздан 20 февраля" in question
    assert "ещё не наступил" in await planned.says(ORGANISER, "03.03.2026")

    await planned.says(ORGANISER, "27 февраля")
    await planned.presses(ORGANISER, CONFIRM)
    await wait(planned, minutes=10)

    assert await planned.rows("SELECT done_on FROM action_items") == [("2026-02-27",)]
    assert planned.screen(OTHER).startswith("Выполнено: Каталог\nДорожная карта · 27 февраля")


@pytest.mark.parametrize("translate", [ru, en])
async def test_the_example_of_a_day_is_understood(planned: World, translate) -> None:
    example = translate("question-action_done_on").rstrip(".").rpartition(", ")[2]
    await planned.presses(ORGANISER, ru("action-done"), ru("form-skip"), OTHER_DAY)
    await planned.says(ORGANISER, example)
    await planned.presses(ORGANISER, CONFIRM)
    assert await planned.rows("SELECT done_on FROM action_items") == [("2025-12-15",)]


async def test_the_day_in_the_owners_report_is_offered_to_staff(planned: World) -> None:
    await open_item(planned, OWNER, "Каталог")
    await planned.presses(OWNER, ru("report-new"))
    await planned.says(OWNER, "Издан", "26 февраля")
    await planned.presses(OWNER, ru("form-send-report"))

    await open_item(planned, ORGANISER, "Каталог")
    await planned.presses(ORGANISER, ru("action-done"), ru("form-skip"), CONFIRM)

    assert await planned.rows("SELECT done_on FROM action_items") == [("2026-02-26",)]


async def test_a_corrected_result_goes_to_everybody_if_she_says_so(planned: World) -> None:
    await planned.presses(ORGANISER, ru("action-done"))
    await planned.says(ORGANISER, "Издано 50 штук")
    await planned.presses(ORGANISER, OTHER_DAY, ru("action-yesterday"), CONFIRM)
    await wait(planned, minutes=10)
    await planned.presses(ORGANISER, ru("record-edit"), ru("label-action_achieved_result"))
    await planned.says(ORGANISER, EXPECTED)

    assert f"{ru('news-milestone-done', count=1)} (исправлено)" not in planned.screen(OTHER)
    await planned.presses(ORGANISER, ru("record-save-and-tell"))
    await wait(planned, minutes=10)

    assert f"{ru('news-milestone-done', count=1)} (исправлено)" in planned.screen(OTHER)
    assert EXPECTED in planned.screen(OTHER)


async def test_her_message_becomes_the_result_of_the_milestone_she_chooses(planned: World) -> None:
    await planned.says(ORGANISER, "/menu")
    await planned.says(ORGANISER, "Напечатали 300 каталогов")
    await planned.presses(ORGANISER, ru("shortcut-milestone"), "Каталог", CONFIRM)
    assert await planned.rows(RESULTS) == [("done", "Напечатали 300 каталогов")]


async def test_the_milestone_that_her_words_resemble_is_offered_in_view(planned: World) -> None:
    offer = ru("roadmap-mark-this", text="Каталог")
    await planned.says(ORGANISER, "/menu")
    await planned.says(ORGANISER, "Выставка переносится")
    usual_labels = planned.labels(ORGANISER)
    assert offer not in usual_labels
    for plan in ("Обсудим каталог 20 марта", "Обсудим каталог сегодня в 15:00"):
        await planned.says(ORGANISER, plan)
        assert planned.labels(ORGANISER) == usual_labels

    await planned.says(ORGANISER, "Напечатали 300 каталогов")
    assert [label for label in planned.labels(ORGANISER) if label != offer] == usual_labels
    await planned.presses(ORGANISER, offer, CONFIRM)
    assert await planned.rows(RESULTS) == [("done", "Напечатали 300 каталогов")]


@pytest.mark.parametrize(
    ("words", "day"),
    [
        ("Вчера напечатали каталоги", "1 марта"),
        ("Каталог издан 15 февраля 2026 года, тираж 500. Поздравляю всех!", "15 февраля"),
        ("The printer delivered on 27 February", "27 февраля"),
    ],
)
async def test_the_day_in_her_message_stands_on_the_button(planned: World, words, day) -> None:
    await planned.says(ORGANISER, "/menu")
    await planned.says(ORGANISER, words)
    await planned.presses(ORGANISER, ru("shortcut-milestone"), "Каталог")
    assert ru("action-done-that-day", day=day) in planned.labels(ORGANISER)


@pytest.mark.parametrize(
    "words",
    [
        "Каталог издан, покажем его 20 марта",
        "Каталог сдали 10 февраля, напечатали 15 февраля",
        "Каталог издан, а ждали к 15 февраля",
        "Каталог напечатали в пятницу",
    ],
)
async def test_a_doubtful_day_in_her_message_is_asked(planned: World, words: str) -> None:
    await planned.says(ORGANISER, "/menu")
    await planned.says(ORGANISER, words)
    await planned.presses(ORGANISER, ru("shortcut-milestone"), "Каталог")
    assert ru("action-yesterday") in planned.labels(ORGANISER)


async def test_yesterday_in_a_forward_counts_from_the_day_it_was_written(planned: World) -> None:
    await planned.says(ORGANISER, "/menu")
    three_days = 3 * 24 * 60 * 60
    planned.telegram.say_forwarded(ORGANISER, "Вчера напечатали каталоги", "Типография", three_days)
    await planned.settle()
    await planned.presses(ORGANISER, ru("roadmap-mark-this", text="Каталог"))
    assert ru("action-done-that-day", day="26 февраля") in planned.labels(ORGANISER)


async def test_an_order_to_the_bot_does_not_become_the_result(planned: World) -> None:
    await planned.says(ORGANISER, "/menu")
    await planned.says(ORGANISER, "Отметь, что каталог издан")
    await planned.presses(ORGANISER, ru("roadmap-mark-this", text="Каталог"))
    await planned.presses(ORGANISER, ru("form-skip"), DONE_TODAY)
    assert await planned.rows(RESULTS) == [("done", None)]
