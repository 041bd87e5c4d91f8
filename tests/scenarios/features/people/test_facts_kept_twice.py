"""A fact that is kept twice is quoted before its other copy is edited, replaced or removed."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.people import callbacks
from bot.features.people.listings import forms as listing_forms
from bot.features.people.models import Listing, Organisation
from bot.features.people.organisations import forms
from bot.features.people.organisations.services import update_details
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.people import (
    add_by_name,
    add_colleague,
    admit_organisation,
    as_organiser,
    register_organisers,
)
from tests.support.users import APPLICANT, COLLEAGUE, ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

DIRECTOR = APPLICANT
FIRM = replace(
    participant(2),
    short_name="ООО «Лад»",
    full_name="Общество с ограниченной ответственностью «Лад»",
    legal_form="ooo",
    name="Орлова Анна Ильинична",
    phone="+7 383 200-11-22",
)
LINE = "Приёмная Орловой, офис 12"
OTHER_LINE = "Отдел продаж, офис 7"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, FIRM)
    await add_colleague(world, FIRM)
    await set_line(world, LINE)
    return world


async def load_firm(world: World) -> Organisation:
    return await as_organiser(world, lambda request: request.store.organisations.get(1))


async def load_director(world: World) -> Listing:
    return await as_organiser(world, lambda request: request.store.listings.list_for(1)[0])


async def set_line(world: World, line: str) -> None:
    def work(request: Request) -> None:
        firm = request.store.organisations.get(1)
        update_details(request, firm, replace(firm.details, partner_contact=line))

    await as_organiser(world, work)


async def edit(world: World, record: Organisation | Listing, key: str, text: str) -> str:
    await press(world, ORGANISER, EditRecord.at(record, key))
    return await world.says(ORGANISER, text)


def quotes_line(shown: str) -> bool:
    return has_text(shown, "listing-contact-line-stays", organisation=..., line=LINE)


async def test_one_name_of_an_organisation_is_quoted_when_the_other_changes(cluster: World) -> None:
    world = cluster
    review = await edit(world, await load_firm(world), forms.SHORT_NAME, "АО «Строй»")
    assert has_text(review, "organisation-full-name-stays", name=FIRM.full_name)
    assert has_text(review, "organisation-form-differs", name="АО «Строй»", form=...)
    assert (await load_firm(world)).name == FIRM.short_name
    await world.presses(ORGANISER, ru("record-save"))

    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens("/participants/1")
    await browser.presses(ru("record-edit"))
    review = await browser.fills(organisation_full_name="Акционерное общество «Стройка»")
    assert has_text(review, "organisation-short-name-stays", name="АО «Строй»")


async def test_an_edit_that_leaves_nothing_behind_is_saved_at_once(cluster: World) -> None:
    world = cluster
    await set_line(world, OTHER_LINE)
    await edit(world, await load_director(world), listing_forms.NAME, "Соколова Анна")
    saved = await world.presses(ORGANISER, ru("listing-renamed-same_person"))
    assert has_text(saved, "record-saved")

    await add_by_name(world, "Ромашка")
    plain = await as_organiser(world, lambda request: request.store.organisations.get(2))
    assert has_text(await edit(world, plain, forms.SHORT_NAME, "Василёк"), "record-saved")


async def test_a_merge_says_whose_full_name_remains(cluster: World) -> None:
    await add_by_name(cluster, "Ромашка")
    await press(cluster, ORGANISER, callbacks.ChooseSurvivor(1))
    question = await cluster.presses(ORGANISER, "Ромашка")
    assert has_text(question, "merge-takes-full-name", name="Ромашка", full_name=FIRM.full_name)


async def test_contact_line_is_quoted_before_its_person_changes_or_goes(cluster: World) -> None:
    world = cluster
    director = await load_director(world)
    assert quotes_line(await edit(world, director, listing_forms.NAME, "Соколова Анна"))
    await world.presses(ORGANISER, ru("form-cancel"))

    await press(world, DIRECTOR, callbacks.EditOwnName())
    assert quotes_line(await world.says(DIRECTOR, "Соколова Анна"))

    await press(world, ORGANISER, callbacks.ShowListing(director.id))
    assert quotes_line(await world.presses(ORGANISER, ru("record-delete")))

    await press(world, ORGANISER, callbacks.ChooseSamePerson(director.id))
    assert quotes_line(await world.presses(ORGANISER, "Напарник"))

    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/people/{director.id}")
    await browser.presses(ru("listing-replace"))
    assert quotes_line(await browser.fills(listing_name="Ким Пётр"))
    assert (await load_director(world)).name == FIRM.name


async def test_erasure_by_staff_clears_the_line_and_its_history(cluster: World) -> None:
    world = cluster
    await set_line(world, OTHER_LINE)
    await set_line(world, "8 (383) 200-11-22")
    await press(world, ORGANISER, callbacks.ShowListing((await load_director(world)).id))
    question = await world.presses(ORGANISER, ru("listing-erase"))
    assert has_text(question, "erase-contact-quoted", organisation=..., line="8 (383) 200-11-22")

    receipt = await world.presses(ORGANISER, ru("erase-yes"))
    assert has_text(receipt, "erase-contact-cleared", organisation=FIRM.short_name)
    assert world.find_messages(COLLEAGUE, "erase-contact-cleared", organisation=...)
    assert (await load_firm(world)).details.partner_contact is None
    history = str(await world.rows("SELECT old_value, new_value FROM changes"))
    assert "Орлов" not in history
    assert "200-11-22" not in history


async def test_former_director_who_erases_herself_leaves_the_line_too(cluster: World) -> None:
    world = cluster
    await press(world, ORGANISER, callbacks.ShowListing((await load_director(world)).id))
    await world.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))

    question = await world.says(DIRECTOR, "/forget")
    assert has_text(question, "erase-contact-goes", organisation=FIRM.short_name)
    assert LINE not in question  # she is no longer a participant
    receipt = await world.presses(DIRECTOR, ru("erase-yes"))
    assert has_text(receipt, "erase-contact-cleared", organisation=FIRM.short_name)
    assert (await load_firm(world)).details.partner_contact is None


async def test_erasure_leaves_a_line_about_somebody_else(cluster: World) -> None:
    await cluster.says(COLLEAGUE, "/forget")
    await cluster.presses(COLLEAGUE, ru("erase-yes"))
    assert (await load_firm(cluster)).details.partner_contact == LINE


async def test_own_new_name_is_reviewed_on_the_website_too(cluster: World) -> None:
    browser = await telegram_user_browser(cluster, DIRECTOR)
    await browser.opens("/account")
    await browser.presses(ru("account-edit-name"))
    assert quotes_line(await browser.fills(text="Соколова Анна"))
    assert has_text(await browser.presses(ru("record-save")), "account-name-saved")
