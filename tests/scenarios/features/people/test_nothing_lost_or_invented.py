"""Likely duplicates, surplus details and mistyped numbers, in the chat and on the website."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.framework.request import Request
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.steps.people import (
    add_by_name,
    as_organiser,
    open_organisation,
    register_organisers,
)
from tests.support.users import APPLICANT, ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

STATUSES = "SELECT short_name, status FROM organisations ORDER BY id"
BAD_INN = "5499000273"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


async def begin_organisation(world: World, text: str) -> str:
    """Type an organisation without its person, give it a vote, and return the review."""
    await world.says(ORGANISER, "/participants")
    await world.presses(ORGANISER, ru("organisation-new"))
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, ru("form-skip"), ru("organisation-vote-votes"))


@pytest.mark.parametrize(
    ("label", "count"), [("organisation-same-same", 1), ("organisation-same-another", 2)]
)
@pytest.mark.parametrize("is_page", [False, True])
async def test_adding_by_hand_asks_too(
    cluster: World, label: str, count: int, is_page: bool
) -> None:
    await add_by_name(cluster, "АО НПО Медлуч")
    if is_page:
        browser = await telegram_user_browser(cluster, ORGANISER)
        await browser.opens("/participants")
        await browser.presses(ru("organisation-new"))
        await browser.fills(organisation_short_name="Медлуч", organisation_vote="votes")
        await browser.fills(organisation_same=label.rpartition("-")[2])
    else:
        await begin_organisation(cluster, "Медлуч")
        question = await cluster.presses(ORGANISER, ru("form-send-organisation"))
        assert "Возможно, это АО НПО Медлуч" in question
        await cluster.presses(ORGANISER, ru(label), ru("form-send-organisation"))
    assert len(await cluster.rows(STATUSES)) == count


@pytest.mark.parametrize("text", [f"ООО «Ромашка», ИНН {BAD_INN}", f"Daisy LLC, TIN {BAD_INN}"])
async def test_a_wrong_check_digit_is_told(cluster: World, text: str) -> None:
    assert f"В номере {BAD_INN} ошибка" in await begin_organisation(cluster, text)


@pytest.mark.parametrize(("country", "phones"), [("US", [("+12125550147",)]), ("RU", [])])
async def test_a_listed_phone_follows_the_country(
    cluster: World, country: str, phones: list[tuple[str]]
) -> None:
    await add_by_name(cluster, "Daisy LLC")

    def set_country(request: Request) -> None:
        settings = request.store.cluster_settings
        settings.save(replace(settings.get(), country=country))

    await as_organiser(cluster, set_country)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Daisy", ru("listing-add"))
    await cluster.says(ORGANISER, "John Smith, john@daisy.com, (212) 555-0147")
    if phones:
        await cluster.presses(ORGANISER, ru("form-send-listing"))
    assert await cluster.rows("SELECT phone FROM listings") == phones


async def test_several_inns_are_not_dropped(cluster: World) -> None:
    text = "ООО «Лад», ИНН 5499000018, ИНН 5499000025"
    await open_organisation(cluster, ru("organisation-new"))
    assert "несколько ИНН" in await cluster.says(ORGANISER, text)


@pytest.mark.parametrize("text", [f"ООО «Ромашка», ИНН {BAD_INN}", f"Daisy LLC, INN {BAD_INN}"])
async def test_an_applicant_is_told_of_a_wrong_check_digit(cluster: World, text: str) -> None:
    await start_and_consent(cluster, APPLICANT)
    assert f"В ИНН {BAD_INN} ошибка" in await cluster.says(APPLICANT, text)
    await cluster.says(APPLICANT, "5499000018", ru("cluster-role-supplier"), "Ким Олег")
    review = await cluster.says(APPLICANT, "8 913 000-00-01")
    assert text.partition(",")[0] in review
    assert "5499000018" in review


@pytest.mark.parametrize(
    ("name", "label", "count"),
    [
        ("НПО Медлуч", "application-accept-existing", 1),
        ("Медлуч-Сервис", "application-accept-existing", 1),
        ("Медлуч-Сервис", "application-as-other-voter", 2),
    ],
)
async def test_an_application_names_its_likely_match(
    cluster: World, name: str, label: str, count: int
) -> None:
    await add_by_name(cluster, "АО «Медлуч»")
    await start_and_consent(cluster, APPLICANT)
    await cluster.says(APPLICANT, f"{name}, ИНН 5499000018", ru("cluster-role-supplier"))
    await cluster.says(APPLICANT, "Ким Олег", "8 913 000-00-01")
    assert "Возможно" not in await cluster.presses(APPLICANT, ru("form-send-application"))
    assert "Возможно, это АО «Медлуч»" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, ru(label))
    assert len(await cluster.rows(STATUSES)) == count


async def test_a_surplus_contact_is_not_a_job_title(cluster: World) -> None:
    await add_by_name(cluster, "ООО «Лад»")
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, "Лад", ru("listing-add"))
    for surplus in ("8 913 111-22-34", "oleg@mail.ru", "222-33-44"):
        reply = await cluster.says(ORGANISER, f"Ким Олег, kim@lad.ru, 8 913 111-22-33, {surplus}")
        assert f"{surplus} записать некуда" in reply
    reply = await cluster.says(ORGANISER, "Ким Олег, kim@lad.ru, 8 (383) 222-33-44 доб. 12")
    assert "Телефон: +7 383 222-33-44" in reply
    assert "Должность" not in reply


@pytest.mark.parametrize(
    "numbers", ["ИНН 5499000018, КПП 54990100", "ИНН/КПП 5499000018/54990100", "КПП: 5499010011"]
)
async def test_a_mistyped_kpp_is_reported(cluster: World, numbers: str) -> None:
    assert "В номере 54990100" in await begin_organisation(cluster, f"ООО «Лад», {numbers}")


@pytest.mark.parametrize("name", ["Министерство промышленности", "Технический университет"])
async def test_adding_by_hand_takes_no_role_from_the_name(cluster: World, name: str):
    await begin_organisation(cluster, name)
    await cluster.presses(ORGANISER, ru("form-send-organisation"))

    sql = f"SELECT cluster_role, status FROM organisations WHERE short_name = '{name}'"
    assert await cluster.rows(sql) == [(None, "votes")]


async def test_a_long_name_is_pointed_to_the_field_for_it(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("organisation-new"))
    reply = await browser.fills(organisation_short_name="Институт " * 13)
    assert ru("organisation-full-name-field") in reply
