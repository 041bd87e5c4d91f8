"""One organisation is added with its person, from a line, a signature or the form's fields."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps.people import open_organisation, register_organisers
from tests.support.users import ORGANISER, add_accounts
from tests.support.web_client import telegram_user_browser
from tests.support.world import World, make_settings

LINE = "Центр развития кластеров, Осипов Кирилл Данилович, osipov@crk.example, 8 913 111-22-33"
SAVED = [("Центр развития кластеров", "Осипов Кирилл Данилович", "main", "+79131112233")]
PEOPLE = """SELECT short_name, people.name, role, listings.phone FROM listings
    JOIN organisations ON organisations.id = organisation_id JOIN people ON people.id = person_id"""
NAMES = "SELECT short_name FROM organisations"
ADD = ru("form-send-organisation")


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    return world


async def begin(world: World, text: str) -> str:
    await open_organisation(world, ru("organisation-new"))
    return await world.says(ORGANISER, text)


async def test_a_line_gives_the_organisation_and_its_person(cluster: World) -> None:
    review = await begin(cluster, LINE)
    assert "Представитель: Осипов Кирилл Данилович" in review
    assert "Не вошло" not in review
    assert "osipov@crk.example" in await cluster.presses(
        ORGANISER, ADD, ru("organisation-people-button"), "Осипов"
    )
    assert await cluster.rows(PEOPLE) == SAVED


@pytest.mark.parametrize("is_one_line", [False, True])
async def test_the_page_takes_the_person_too(cluster: World, is_one_line: bool) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("organisation-new"))
    name, person, email, phone = LINE.split(", ")
    if is_one_line:
        await browser.fills(organisation_short_name=LINE)
        assert await cluster.rows(NAMES) == []
        await browser.fills()
    else:
        await browser.fills(
            organisation_short_name=name,
            listing_name=person,
            listing_email=email,
            listing_phone=phone,
        )
    assert await cluster.rows(PEOPLE) == SAVED


async def test_unused_words_are_shown_before_anything_is_saved(cluster: World) -> None:
    text = "Технопарк — аренда лабораторий"
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("organisation-new"))
    assert "аренда лабораторий" in await browser.fills(organisation_short_name=text)
    assert await cluster.rows(NAMES) == []
    await browser.presses(ADD)
    assert await cluster.rows(NAMES) == [("Технопарк",)]


async def test_an_unclear_name_is_asked_and_the_person_is_kept(cluster: World) -> None:
    assert ru("organisation-name-unclear") in await begin(cluster, LINE.partition(", ")[2])
    await cluster.says(ORGANISER, "Центр развития кластеров")
    await cluster.presses(ORGANISER, ADD)
    assert await cluster.rows(PEOPLE) == SAVED


async def test_a_known_address_under_another_name_is_asked_about(cluster: World) -> None:
    await begin(cluster, LINE)
    await cluster.presses(ORGANISER, ADD)
    await begin(cluster, "ООО «Лад», Ким Олег, osipov@crk.example")
    assert "общий ящик" in await cluster.presses(ORGANISER, ADD)
    await cluster.presses(ORGANISER, ru("listing-holder-shared_mailbox"), ADD)
    assert ("ООО «Лад»", "Ким Олег", "main", None) in await cluster.rows(PEOPLE)


async def test_a_typed_message_fills_the_form_but_spares_an_earlier_draft(cluster: World) -> None:
    await cluster.says(ORGANISER, LINE)
    assert "Осипов" in await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    await cluster.says(ORGANISER, "/menu", "ООО «Лад»")
    offer = await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    assert ru("form-draft-found") in offer
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[0], ADD)
    assert await cluster.rows(PEOPLE) == SAVED


async def test_a_file_that_is_no_list_is_refused(cluster: World) -> None:
    await cluster.sends_file(ORGANISER, "Список.pdf", b"%PDF-1.4", mime="application/pdf")
    await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    assert ru("organisation-file-not-read") in cluster.alert(ORGANISER)


async def test_a_list_is_refused_without_the_import(tmp_path: Path) -> None:
    world = await World.open(make_settings(tmp_path, plugins=()))
    add_accounts(world.telegram)
    try:
        await register_organisers(world)
        assert ru("organisation-one-at-a-time") in await begin(world, "ООО «Лад», ООО «Луч»")
    finally:
        await world.close()
