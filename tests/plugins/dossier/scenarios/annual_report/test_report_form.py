"""Choosing the year of the annual report, and writing that year's texts."""

from __future__ import annotations

import html
import re

import pytest

from bot.plugins.dossier.annual_report.models import YearTexts
from bot.plugins.dossier.annual_report.repository import AnnualReportRepository
from bot.plugins.dossier.callbacks import NewAnnualReport
from tests.plugins.dossier.steps import download_report, open_dossier, open_report_form
from tests.support.labels import ru
from tests.support.plugins import needs_plugins
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.people import as_organiser
from tests.support.steps.plugins import can_switch_off
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    """A cluster of 2026, in March 2027."""
    await add_voters(world, 2, 3)
    world.clock.tick(days=365)
    return world


async def write(world: World, label_key: str, text: str) -> str:
    await world.presses(ORGANISER, ru(label_key))
    return await world.says(ORGANISER, text)


async def stored_texts(world: World) -> list[tuple[object, ...]]:
    return await world.rows("SELECT year, results, plans FROM annual_report_texts ORDER BY year")


@pytest.mark.essential
async def test_the_report_takes_two_presses_and_is_on_last_year_until_the_summer(cluster: World):
    await open_dossier(cluster)
    await cluster.presses(ORGANISER, ru("dossier-report-new"))
    assert ru("form-send-report_period") in cluster.labels(ORGANISER)
    assert "Годовой отчёт за 2026 год" in await cluster.presses_keys(
        ORGANISER, "form-send-report_period"
    )
    assert "по состоянию" not in "\n".join(text_lines(last_file(cluster, ORGANISER)))

    cluster.clock.tick(days=121)
    assert "за 2027 год\nпо состоянию на 1 июля 2027 г." in await download_report(cluster)


@pytest.mark.parametrize("words", ["годовой отчёт", "Годовой отчет", "annual report"])
@needs_plugins("search")
async def test_its_name_opens_the_page_with_its_button(cluster: World, words: str):
    await cluster.says(ORGANISER, words)
    await cluster.presses(ORGANISER, "Найти это")

    assert ru("dossier-report-new") in cluster.labels(ORGANISER)


async def test_only_the_years_of_the_cluster_are_offered(cluster: World):
    await open_report_form(cluster)
    await cluster.presses(ORGANISER, ru("annual-form-year"))

    assert [label for label in cluster.labels(ORGANISER) if label.isdigit()] == ["2027", "2026"]
    assert ru("form-choose-button") in await cluster.says(ORGANISER, "2025")
    assert "2027" in await cluster.says(ORGANISER, "2027")


async def test_each_year_keeps_its_own_texts_in_the_chat(cluster: World):
    await open_report_form(cluster)
    await write(cluster, "annual-form-results", "Кластер создан.\nСовет избран.")
    await write(cluster, "annual-form-plans", "Подать заявку.")
    assert "Кластер создан" not in await cluster.presses(ORGANISER, ru("annual-form-year"), "2027")
    await write(cluster, "annual-form-results", "Заявка подана.")
    await cluster.presses_keys(ORGANISER, "form-send-report_period")

    assert "Заявка подана." in text_lines(last_file(cluster, ORGANISER))
    assert "Подать заявку." in await open_report_form(cluster)
    report = await download_report(cluster)
    assert "за 2026 год\nКластер создан.\nСовет избран.\n1. Год в цифрах" in report
    assert "Задачи на 2027 год\nПодать заявку." in report
    assert "Заявка подана" not in report

    await open_report_form(cluster)
    await cluster.presses_keys(
        ORGANISER, "annual-form-plans", "form-remove", "form-send-report_period"
    )
    assert await stored_texts(cluster) == [
        (2026, "Кластер создан.\nСовет избран.", ""),
        (2027, "Заявка подана.", ""),
    ]


async def test_each_year_keeps_its_own_texts_on_the_website(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)

    async def download(**fields: str) -> list[str]:
        await page.opens("/dossier")
        await page.presses(ru("dossier-report-new"))
        await page.fills(**fields)
        [link] = re.findall(r'href="(/paper/[^"]+)"', page.html)
        return text_lines((await page.client.get(html.unescape(link))).content)

    assert "Кластер создан." in await download(report_results_2026="Кластер создан.")
    assert "Кластер создан." not in await download(report_year="2027")
    assert "Кластер создан." in await download()
    assert "Подать заявку." not in await download(
        report_plans_2026="Подать заявку.", report_year="2027"
    )
    assert await stored_texts(cluster) == [(2026, "Кластер создан.", "Подать заявку.")]


async def test_a_text_that_a_colleague_wrote_meanwhile_stays(cluster: World):
    await open_report_form(cluster)
    await write(cluster, "annual-form-plans", "Подать заявку.")
    theirs = YearTexts(2026, results="Кластер создан.")
    await as_organiser(
        cluster, lambda request: request.store.use(AnnualReportRepository).save_texts(theirs)
    )

    await cluster.presses_keys(ORGANISER, "form-send-report_period")

    assert await stored_texts(cluster) == [(2026, "Кластер создан.", "Подать заявку.")]


async def test_a_text_that_a_colleague_changed_too_is_asked_again(cluster: World):
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/dossier")
    await page.presses(ru("dossier-report-new"))
    theirs = YearTexts(2026, results="Кластер создан.")
    await as_organiser(
        cluster, lambda request: request.store.use(AnnualReportRepository).save_texts(theirs)
    )

    shown = await page.fills(report_results_2026="Совет избран.", report_plans_2026="Расти.")

    assert "Совет избран." in shown
    assert "Кластер создан." in page.html
    assert await stored_texts(cluster) == [(2026, "Кластер создан.", "")]

    await page.fills(report_results_2026="Кластер создан, совет избран.")
    assert await stored_texts(cluster) == [(2026, "Кластер создан, совет избран.", "Расти.")]


async def test_a_member_cannot_open_the_form(cluster: World):
    await press(cluster, VOTER_BASE + 2, NewAnnualReport())

    assert ru("form-send-report_period") not in cluster.labels(VOTER_BASE + 2)
    assert await cluster.rows("SELECT form FROM drafts") == []


@pytest.mark.sqlite_only
async def test_removed_texts_do_not_keep_the_plugin_on(world: World):
    await world.execute("INSERT INTO annual_report_texts VALUES (2026, '', 'Расти.')")
    assert not can_switch_off(world, "dossier")

    await world.execute("UPDATE annual_report_texts SET plans = ''")
    assert can_switch_off(world, "dossier")
