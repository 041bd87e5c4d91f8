"""Writing, correcting and recalling an announcement on the web page."""

from __future__ import annotations

import httpx
import pytest

from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    set_up_audience,
)
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    NOTICE,
    add_organisations,
    announce,
    file_names,
    formatting,
    make_former,
    send_formatted,
    texts,
    wait,
)
from tests.support.web_client import WebClient, telegram_user_browser
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


@pytest.fixture
async def page(cluster: World) -> WebClient:
    return await telegram_user_browser(cluster, ORGANISER)


async def open_form(page: WebClient) -> None:
    await page.opens("/announcements")
    await page.presses(ru("announcement-new"))


async def open_editor(page: WebClient) -> None:
    await page.opens("/announcements/1")
    await page.presses(ru("record-edit"))


async def test_defaults_send_it_to_everybody_after_a_review(
    cluster: World, page: WebClient
) -> None:
    await page.opens("/")
    await page.presses(ru("announcement-new"))
    review = await page.attaches("a.pdf", announcement_text=ANNOUNCEMENT_TEXT)
    assert "Всем участникам: 2 организации" in review
    await page.presses(ru("form-send-announcement"))
    await wait(cluster)
    assert (cluster.screen(ANNA), file_names(cluster, ANNA)) == (NOTICE, ["a.pdf"])
    assert "Доставлено 2 из 2" in await page.opens("/announcements/1")


async def test_in_quiet_hours_it_goes_at_once(cluster: World, page: WebClient) -> None:
    cluster.clock.tick(hours=13)
    await open_form(page)
    await page.fills(announcement_text=ANNOUNCEMENT_TEXT)
    await page.presses(ru("form-send-announcement"))
    await wait(cluster)
    assert cluster.screen(ANNA) == NOTICE


async def test_every_mistake_is_shown_beside_its_field(page: WebClient) -> None:
    await open_form(page)
    await page.fills(
        announcement_text="ж" * 3801,
        announcement_audience="0",
        announcement_send_at="2026-03-01T10:00",
    )
    assert page.errors.keys() == {
        "announcement_text",
        "announcement_recipients",
        "announcement_send_at",
    }
    assert page.input_form.fields["announcement_text"].strip() == "ж" * 3801


async def test_ticks_are_checked_again_at_submission(cluster: World, page: WebClient) -> None:
    await add_organisations(cluster, "Завод")
    await open_form(page)
    review = await page.fills(
        announcement_text=ANNOUNCEMENT_TEXT,
        announcement_audience="0",
        announcement_recipients=["1", "3"],
        announcement_confirm="yes",
    )
    assert f"{ANNAS_ORGANISATION}, Завод" in review
    await make_former(cluster, "Завод")
    assert "Одного из выбранных вариантов больше нет" in await page.presses(
        ru("form-send-announcement")
    )

    assert "Выбранным организациям: 1 организация" in await page.fills()
    await page.presses(ru("form-send-announcement"))
    await wait(cluster)
    assert cluster.labels(ANNA)[0] == ru("announcement-acknowledge")
    assert not texts(cluster, BORIS, ANNOUNCEMENT_TEXT)


async def test_fixing_a_typo_keeps_the_formatting(cluster: World, page: WebClient) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_formatted(cluster, "Собрание в пятнецу в зале", bold="в пятнецу")
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await open_editor(page)
    assert "Вы ничего не изменили" in await page.fills()
    await open_editor(page)
    assert "Сохранено" in await page.saves(announcement_text="Собрание в пятницу в зале")
    await wait(cluster)
    assert formatting(cluster, ANNA)[0] == ("bold", "в пятницу")


async def test_a_wrong_file_is_replaced_in_one_post(cluster: World, page: WebClient) -> None:
    await announce(cluster, files=("payroll.pdf",))
    await open_editor(page)
    [(reference,)] = await cluster.rows("SELECT files FROM announcements")
    await page.attaches("agenda.pdf", remove=str(reference))
    await page.confirms_edit()
    await wait(cluster)
    assert file_names(cluster, ANNA) == ["agenda.pdf"]


async def test_a_member_acknowledges_on_the_page(cluster: World, page: WebClient) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    annas_page = await telegram_user_browser(cluster, ANNA)
    card = await annas_page.opens("/announcements/1")
    assert not any(
        word in card
        for word in (
            ru("record-edit"),
            ru("record-history"),
            "Доставлено",
            ru("label-announcement_audience"),
        )
    )
    assert f"Прочтение отмечено: {ANNAS_ORGANISATION}" in await annas_page.presses(
        ru("announcement-acknowledge")
    )
    assert "Прочитали 1 из 2" in await page.opens("/announcements/1")


async def test_deleting_closes_the_card(cluster: World, page: WebClient) -> None:
    await announce(cluster)
    annas_page = await telegram_user_browser(cluster, ANNA)
    assert "Просим подтвердить участие." in await annas_page.opens("/announcements/1")
    await page.opens("/announcements/1")
    assert "Удалено" in await page.presses(ru("record-delete"), ru("record-delete-yes"))

    closed = await annas_page.opens("/announcements/1", status=httpx.codes.NOT_FOUND)
    assert "Собрание переносится" not in closed
    assert "Просим подтвердить" not in closed


async def test_cancelling_asks_for_the_reason(cluster: World, page: WebClient) -> None:
    await announce(cluster, ru("label-announcement_confirm"))
    await cluster.presses(ANNA, ru("announcement-acknowledge"))
    await page.opens("/announcements/1")
    await page.presses(ru("record-cancel"))
    assert "Причина: Ошиблась датой" in await page.writes("Ошиблась датой")
    await page.presses(ru("record-cancel-yes"))
    await wait(cluster)
    assert cluster.screen(BORIS).endswith("Причина: Ошиблась датой")
