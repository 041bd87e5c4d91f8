"""Whose contacts and records an erasure takes, and the task that it leaves."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.people import callbacks
from bot.features.people.listings.services import list_person
from bot.features.people.models import ListingDetails, OrganisationDetails
from bot.features.people.organisations.services import update_details
from bot.framework.records.callbacks import ShowHistory
from bot.framework.request import Request
from bot.lib.address import email_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import (
    as_organiser,
    list_by_email,
    open_person,
    register_organisers,
)
from tests.support.users import ORGANISER, SECOND_ORGANISER, STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

FIRM = "ООО «Почтовое»"
NAME = "Орлова Анна Ильинична"
EMAIL = "anna@post.example"
PHONE = "+73832001122"
ANNA = STRANGER
SUCCESSOR = "Ганна Преемник"


@pytest.fixture
async def cluster(world: World) -> World:
    """Anna was listed by email, and has taken her invitation in Telegram."""
    await register_organisers(world)
    await list_by_email(world, NAME, EMAIL, phone=PHONE)
    await open_person(world, FIRM, "Орлова", ru("invitation-button"))
    await world.starts(ANNA, extract_invitation_code(world.screen(ORGANISER)))
    await world.presses(ANNA, ru("consent-agree"), ru("invitation-take"))
    return world


async def fill_card(world: World, organisation_id: int = 1, **texts: str | None) -> None:
    def work(request: Request) -> None:
        firm = request.store.organisations.get(organisation_id)
        update_details(request, firm, replace(firm.details, **texts))

    await as_organiser(world, work)


async def load_card(world: World, organisation_id: int = 1) -> OrganisationDetails:
    return await as_organiser(world, lambda r: r.store.organisations.get(organisation_id).details)


async def forget(world: World, account: int = ANNA) -> None:
    await world.says(account, "/forget")
    await world.presses(account, ru("erase-yes"))


async def list_names(world: World) -> str:
    return str(await world.rows("SELECT name FROM people"))


async def has_task(world: World, account: int = ORGANISER) -> bool:
    return ru("erase-check-task") in await world.says(account, "/tasks")


async def test_contacts_go_from_the_card_and_leave_no_task(cluster: World) -> None:
    await fill_card(cluster, offers="Литьё. Тел. 200-11-22, ANNA@post.example", needs="83832001122")
    await forget(cluster)
    card = await load_card(cluster)
    assert (card.offers, card.needs) == ("Литьё. Тел. […], […]", None)
    assert not await has_task(cluster)


async def test_telephone_of_a_card_that_was_deleted_earlier_goes_too(cluster: World) -> None:
    await open_person(cluster, FIRM, "Орлова", ru("record-delete"), ru("record-delete-yes"))
    await cluster.execute("UPDATE people SET name = 'Другая Запись' WHERE signed_in_at IS NULL")
    await fill_card(cluster, partner_contact="Приёмная, 200-11-22", offers=f"Литьё, {EMAIL}")
    assert "2001122" not in str(await cluster.rows("SELECT * FROM listings, former_details"))
    await forget(cluster)
    card = await load_card(cluster)
    assert (card.partner_contact, card.offers) == (None, "Литьё, […]")
    assert await cluster.rows("SELECT DISTINCT person_id FROM former_details") == [(3,)]


async def test_an_address_that_she_has_given_up_goes_too(cluster: World) -> None:
    def add_and_remove(request: Request) -> None:
        request.store.people.add_address(4, email_address("old@post.example"))
        request.store.accounts.remove_address(4, "email")

    await as_organiser(cluster, add_and_remove)
    await fill_card(cluster, offers="Литьё, old@post.example")
    await forget(cluster)
    assert (await load_card(cluster)).offers == "Литьё, […]"


async def test_a_telephone_that_a_colleague_has_stays(cluster: World) -> None:
    await list_by_email(cluster, "Пётр Ким", None, phone=f"{PHONE};ext=7")
    await fill_card(cluster, partner_contact=f"Орлова, 8 383 200-11-22, {EMAIL}")
    await forget(cluster)
    assert (await load_card(cluster)).partner_contact == "Орлова, 8 383 200-11-22, […]"
    assert "Орлова, 8 383" in await press(cluster, ORGANISER, callbacks.ShowErasureFindings())


async def test_another_organisations_card_is_only_shown_to_staff(cluster: World) -> None:
    other_id = await list_by_email(cluster, "Пётр Ким", None, organisation="ООО «Строй»")
    await fill_card(cluster, other_id, offers="Литьё, 8 383 200-11-22", needs="8 913 111-22-33")
    await forget(cluster)
    assert (await load_card(cluster, other_id)).offers == "Литьё, 8 383 200-11-22"
    texts = await press(cluster, ORGANISER, callbacks.ShowErasureFindings())
    assert "200-11-22" in texts
    assert "111-22-33" not in texts


async def test_earlier_record_goes_although_she_has_changed_her_name(cluster: World) -> None:
    await press(cluster, ANNA, callbacks.EditOwnName())
    await cluster.says(ANNA, "Анна Соколова")
    await forget(cluster)
    assert "Орлова" not in await list_names(cluster)
    assert EMAIL not in str(await cluster.rows("SELECT * FROM identities"))


@pytest.mark.parametrize(
    "difference",
    [
        "UPDATE people SET signed_in_at = 1 WHERE id = 3",
        "UPDATE people SET name = 'Орлова Мария' WHERE id = 3",
        "INSERT INTO organisers (person_id, since) VALUES (3, 1)",
        "UPDATE listings SET ended_at = NULL, role = 'contact' WHERE person_id = 3",
    ],
)
async def test_any_other_record_stays_and_is_shown(cluster: World, difference: str) -> None:
    await cluster.execute(difference)
    await forget(cluster)
    assert "Орлова" in await list_names(cluster)
    texts = await press(cluster, ORGANISER, callbacks.ShowErasureFindings())
    assert has_text(texts, "erase-check-person")


async def test_record_with_a_mistyped_address_goes_too(cluster: World) -> None:
    def list_and_end(request: Request) -> None:
        details = ListingDetails("Анна Ильинична Орлова", "ana@post.example")
        request.store.listings.end(list_person(request, 1, None, details), request.now)

    await as_organiser(cluster, list_and_end)
    await forget(cluster)
    assert "Орлова" not in await list_names(cluster)


async def test_the_task_follows_the_texts_and_keeps_nothing_of_hers(cluster: World) -> None:
    await fill_card(cluster, offers="Спросить Орлову", needs="Её сотовый: 8 913 111-22-33")
    await forget(cluster)
    assert await has_task(cluster, SECOND_ORGANISER)
    stored = str(await cluster.rows("SELECT * FROM erasure_findings"))
    assert "Орлов" not in stored
    assert "111-22-33" not in stored

    browser = await telegram_user_browser(cluster, ORGANISER)
    texts = await browser.opens("/personal-data/texts")
    assert "Спросить Орлову" in texts
    assert "111-22-33" in texts
    await fill_card(cluster, offers="Литьё", needs=None)
    assert has_text(await browser.reloads(), "erase-check-history", record=...)
    assert ru("erase-check-sure") in await browser.presses(ru("erase-check-done"))
    await browser.opens("/personal-data/texts")
    await press(cluster, ORGANISER, ShowHistory(1, "organisation"))
    await cluster.presses(ORGANISER, ru("history-erase"), ru("history-erase-yes"))
    assert ru("erase-check-none") in await browser.reloads()
    assert ru("erase-check-closed") in await browser.presses(ru("erase-check-done"))
    assert not await has_task(cluster, SECOND_ORGANISER)
    assert await cluster.rows("SELECT * FROM erasure_findings") == []


async def test_a_stranger_gives_staff_no_task_by_erasing_a_surname(world: World) -> None:
    await register_organisers(world)
    await list_by_email(world, NAME, EMAIL)
    await start_and_consent(world, STRANGER)
    await press(world, STRANGER, callbacks.EditOwnName())
    await world.says(STRANGER, NAME)
    await forget(world, STRANGER)
    assert not await has_task(world)
    assert "Орлова" in await list_names(world)


@pytest.mark.parametrize(
    ("erased", "kept", "offers"),
    [(NAME, SUCCESSOR, f"Литьё, {EMAIL}"), (SUCCESSOR, NAME, "Литьё, […]")],
    ids=["predecessor", "successor"],
)
async def test_an_address_that_has_passed_goes_only_with_its_present_holder(
    world: World, erased: str, kept: str, offers: str
) -> None:
    await register_organisers(world)
    await list_by_email(world, NAME, EMAIL)
    await fill_card(world, offers=f"Литьё, {EMAIL}")
    await open_person(world, FIRM, "Орлова", ru("listing-replace"))
    await world.says(ORGANISER, f"{SUCCESSOR}, {EMAIL}")
    await world.presses(ORGANISER, ru("listing-old-address-passed"), ru("form-send-replacement"))
    await press(world, ORGANISER, callbacks.ShowEverybody())
    await world.presses(ORGANISER, erased, ru("erase-yes"))

    assert erased not in await list_names(world)
    assert kept in await list_names(world)
    assert (await load_card(world)).offers == offers
    has_address = EMAIL in str(await world.rows("SELECT address FROM identities"))
    assert has_address == (kept == SUCCESSOR)
