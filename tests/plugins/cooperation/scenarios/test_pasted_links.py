"""Staff paste a table of links."""

from __future__ import annotations

import pytest

from bot.plugins.cooperation import callbacks
from tests.plugins.cooperation.steps import open_section, show_connectedness
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.callbacks import press
from tests.support.steps.counting import CountedChat
from tests.support.steps.records import edit_fields
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

IMPLANTS, CERAMICS, PACKAGING = (participant(n).short_name for n in (2, 3, 7))
IMPLANTS_DIRECTOR = 502
ROWS = [
    (PACKAGING, IMPLANTS, "Стерильная упаковка"),
    (PACKAGING, CERAMICS, "Коробки"),
    (CERAMICS, IMPLANTS, "Керамические головки"),
    (CERAMICS, PACKAGING, "Ножи"),
    (IMPLANTS, CERAMICS, "Оснастка"),
    (IMPLANTS, PACKAGING, "Образцы"),
]
TABLE = "\n".join("\t".join(row) for row in [("Поставщик", "Покупатель", "Что"), *ROWS])


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 7)
    return world


async def paste(world: World, table: str) -> str:
    await open_section(world, ORGANISER, ru("links-paste"))
    return await world.says(ORGANISER, table)


@pytest.mark.essential
async def test_six_links_take_five_actions_from_the_menu(cluster: World) -> None:
    await cluster.says(ORGANISER, "/menu")
    chat = CountedChat(cluster, ORGANISER)

    await chat.presses(ru("menu-participants"), ru("menu-cooperation"), ru("links-paste"))
    review = await chat.says(TABLE.replace("\t", " "))  # as Telegram sends it
    assert "Добавить 6 связей?" in review
    assert "по сообщению о каждой связи: 3 организации" in review
    assert "Не вошло" not in review
    assert "Коробки" not in cluster.screen(503)
    result = await chat.presses(ru("form-send-link_table"))

    assert chat.actions <= 5
    assert "Добавлено 6 связей" in result
    assert "подтверждённых участниками, — 0; внесённых организаторами — 6" in result
    assert cluster.screen(IMPLANTS_DIRECTOR).startswith(ru("link-notice-entered"))
    on_map = await show_connectedness(cluster, IMPLANTS_DIRECTOR)
    assert f"{CERAMICS} → {IMPLANTS}" in on_map
    assert "Керамические головки" in on_map


async def test_table_is_pasted_on_the_page_and_read_under_the_map(cluster: World) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/connectedness")
    await page.presses(ru("links-paste"))

    review = await page.fills(link_table=f"{TABLE}\tУслуга\t5 млн руб.\nГамма\t{IMPLANTS}\tВинты")

    assert "Образцы · Услуга · действует · не вошло: 5 млн руб." in review
    assert f"Гамма | {IMPLANTS} | Винты" in review
    shown = await page.presses(ru("form-send-link_table"))

    for supplier, customer, subject in ROWS:
        assert f"{supplier} → {customer}" in shown
        assert subject in shown
    assert "Винты" not in shown
    assert "5 млн" not in shown


async def test_pasting_again_doubles_nothing_even_after_an_edit(cluster: World) -> None:
    await paste(cluster, f"{TABLE}\n{PACKAGING} — {CERAMICS} — коробки")
    assert "Добавлено 6" in await cluster.presses(ORGANISER, ru("form-send-link_table"))
    await press(cluster, ORGANISER, callbacks.ShowLink(2))
    await edit_fields(cluster, ORGANISER, {ru("label-link_subject"): "Картонная тара"})

    assert ru("links-pasted-none-new") in await paste(cluster, TABLE)
    assert ru("form-send-link_table") not in cluster.labels(ORGANISER)

    await cluster.presses(ORGANISER, ru("label-link_table"))
    review = await cluster.says(ORGANISER, f"{TABLE}\n{PACKAGING}, {CERAMICS}, плёнка")
    assert "Добавить 1 связь?" in review


async def test_whole_table_can_be_marked_as_planned(cluster: World) -> None:
    await paste(cluster, TABLE)
    await cluster.presses(ORGANISER, ru("label-link_status"), "ланируется")
    assert "Ни одна пока не действует" in await cluster.presses(
        ORGANISER, ru("form-send-link_table")
    )


async def test_longest_table_is_added_and_a_longer_one_refused(cluster: World) -> None:
    rows = [f"{PACKAGING} | {IMPLANTS} | Упаковка типа {number}" for number in range(51)]
    assert "не больше 50 строк" in await paste(cluster, "\n".join(rows))
    cluster.clock.tick(minutes=1)  # or it would be the next part of one long message
    await cluster.says(ORGANISER, "\n".join(rows[:50]))
    assert "Добавлено 50" in await cluster.presses(ORGANISER, ru("form-send-link_table"))


async def test_member_is_not_offered_a_table(cluster: World) -> None:
    await open_section(cluster, IMPLANTS_DIRECTOR)
    assert ru("links-paste") not in await cluster.all_labels(IMPLANTS_DIRECTOR)
