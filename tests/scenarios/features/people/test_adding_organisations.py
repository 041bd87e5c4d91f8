"""One organisation is added with its person, from a line, a signature or the form's fields."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps.people import (
    admit_organisation,
    finish_adding,
    open_organisation,
    register_organisers,
)
from tests.support.users import ORGANISER, STRANGER, add_accounts, participant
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


@pytest.mark.essential
@pytest.mark.parametrize("messages", [[LINE], LINE.split(", ", 1)])
async def test_six_actions_lead_to_the_directors_invitation(
    cluster: World, messages: list[str]
) -> None:
    await admit_organisation(cluster, participant(2))
    await cluster.says(ORGANISER, "/menu")
    before = (ru("menu-participants"), ru("organisation-new"))
    after = (ru("organisation-vote-votes"), ADD)
    assert len([*before, *messages, *after]) <= 6

    await cluster.presses(ORGANISER, *before)
    await cluster.says(ORGANISER, *messages)
    invitation = await cluster.presses(ORGANISER, *after)

    assert (await cluster.rows(f"{PEOPLE} ORDER BY listings.id"))[1:] == SAVED
    [code] = re.findall(r"start=([\w-]+)", invitation)
    await cluster.presses(ORGANISER, ru("application-organisation"))
    assert ru("listing-add") in cluster.labels(ORGANISER)
    await cluster.starts(STRANGER, code)
    joined = await cluster.presses(STRANGER, ru("consent-agree"), ru("invitation-take"))
    assert "Центр развития кластеров" in joined


@pytest.mark.parametrize("status", ["observes", "votes"])
async def test_the_vote_is_asked_and_shown_on_the_review(cluster: World, status: str) -> None:
    assert "право голоса?" in await begin(cluster, LINE)
    review = await cluster.presses(ORGANISER, ru(f"organisation-vote-{status}"))
    assert ru(f"organisation-vote-{status}") in review
    assert "Представитель: Осипов Кирилл Данилович" in review
    assert "Не вошло" not in review
    await cluster.presses(ORGANISER, ADD)
    assert await cluster.rows("SELECT status FROM organisations") == [(status,)]


async def test_the_page_proposes_no_vote_and_has_no_public_contact(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("organisation-new"))
    assert "organisation_partner_contact" not in browser.input_form.inputs
    await browser.fills(organisation_short_name="Технопарк")
    assert await cluster.rows(NAMES) == []


@pytest.mark.parametrize("is_one_line", [False, True])
async def test_the_page_takes_the_person_too(cluster: World, is_one_line: bool) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("organisation-new"))
    name, person, email, phone = LINE.split(", ")
    if is_one_line:
        await browser.fills(organisation_short_name=LINE, organisation_vote="votes")
        assert await cluster.rows(NAMES) == []
        await browser.fills()
    else:
        await browser.fills(
            organisation_short_name=name,
            listing_name=person,
            listing_email=email,
            listing_phone=phone,
            organisation_vote="votes",
        )
    assert "start=" in browser.text
    assert await cluster.rows(PEOPLE) == SAVED


async def test_unused_words_are_shown_before_anything_is_saved(cluster: World) -> None:
    text = "Технопарк — аренда лабораторий"
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses(ru("organisation-new"))
    assert "аренда лабораторий" in await browser.fills(
        organisation_short_name=text, organisation_vote="votes"
    )
    assert await cluster.rows(NAMES) == []
    await browser.presses(ADD)
    assert await cluster.rows(NAMES) == [("Технопарк",)]


async def test_an_unclear_name_is_asked_and_the_person_is_kept(cluster: World) -> None:
    assert ru("organisation-name-unclear") in await begin(cluster, LINE.partition(", ")[2])
    await cluster.says(ORGANISER, "Центр развития кластеров")
    await finish_adding(cluster)
    assert await cluster.rows(PEOPLE) == SAVED


async def test_a_known_address_under_another_name_is_asked_about(cluster: World) -> None:
    await begin(cluster, LINE)
    await finish_adding(cluster)
    await begin(cluster, "ООО «Лад», Ким Олег, osipov@crk.example")
    assert "общий ящик" in await finish_adding(cluster)
    await cluster.presses(ORGANISER, ru("listing-holder-shared_mailbox"), ADD)
    assert ("ООО «Лад»", "Ким Олег", "main", None) in await cluster.rows(PEOPLE)


async def test_a_typed_message_fills_the_form_but_spares_an_earlier_draft(cluster: World) -> None:
    await cluster.says(ORGANISER, LINE)
    await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    await cluster.says(ORGANISER, "/menu", "ООО «Лад»")
    offer = await cluster.presses(ORGANISER, ru("organisation-add-typed"))
    assert ru("form-draft-found") in offer
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[0])
    await finish_adding(cluster)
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
