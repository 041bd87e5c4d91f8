"""An address stays on the card, as plain text, of somebody who came in through Telegram."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.people import callbacks
from bot.features.people.exports import participants_table
from bot.features.people.models import Listing, OrganisationStatus
from bot.framework.i18n import Language
from bot.framework.request import Request
from bot.lib.address import telegram_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import has_text, ru
from tests.support.steps.accounts import emailed_code, mailbox, open_world_with_mail
from tests.support.steps.callbacks import press
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import (
    admit_organisation,
    as_organiser,
    change_status,
    download_personal_data,
    list_by_email,
    open_organisation,
    open_person,
    register_organisers,
)
from tests.support.users import APPLICANT, ORGANISER, STRANGER, participant
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.world import World

FIRM = "ООО «Почтовое»"
NAME = "Орлова Анна Ильинична"
EMAIL = "anna@post.example"
OTHER_EMAIL = "director@post.example"
ANNA = STRANGER


@pytest.fixture
async def world(tmp_path: Path) -> AsyncIterator[World]:
    async with open_world_with_mail(tmp_path) as opened:
        await register_organisers(opened)
        yield opened


async def take_invitation(world: World) -> str:
    """List Anna by email, and have her take her invitation in Telegram."""
    await list_by_email(world, NAME, EMAIL)
    await open_person(world, FIRM, "Орлова", ru("invitation-button"))
    await world.starts(ANNA, extract_invitation_code(world.screen(ORGANISER)))
    return await world.presses(ANNA, ru("consent-agree"), ru("invitation-take"))


async def apply(world: World, contacts: str, name: str = NAME) -> str:
    await start_and_consent(world, ANNA)
    await world.presses(ANNA, ru("newcomer-apply"))
    await world.says(ANNA, f"{FIRM}, ИНН {participant(2).inn}")
    await world.presses(ANNA, ru("cluster-role-supplier"))
    await world.says(ANNA, name)
    await world.says(ANNA, contacts)
    return await world.presses(ANNA, ru("form-send-application"))


async def be_accepted(world: World) -> None:
    await apply(world, f"+7 383 000-00-55, {EMAIL}")
    await world.presses(ORGANISER, ru("application-accept"))


async def review_match(world: World, contacts: str) -> str:
    await list_by_email(world, NAME, EMAIL)
    await apply(world, contacts)
    return await world.presses(ORGANISER, ru("application-as-listed"))


async def be_matched(world: World) -> None:
    await review_match(world, "+7 383 000-00-55")
    await world.presses(ORGANISER, ru("application-accept"))


async def be_merged_with_duplicate(world: World) -> None:
    await apply(world, "+7 383 000-00-55")
    await world.presses(ORGANISER, ru("application-accept"))
    await list_by_email(world, "Орлова А.", EMAIL)
    await open_person(world, FIRM, "Орлова А.", ru("merge-button"))
    await world.presses(ORGANISER, NAME, ru("merge-yes"))


async def move_with_organisation(world: World) -> None:
    await take_invitation(world)
    await list_by_email(world, "Пётр Ким", None, organisation="АО «Новое»")
    await open_organisation(world, FIRM, ru("merge-button"))
    await world.presses(ORGANISER, "Новое", ru("merge-yes"))


async def find_listing(world: World) -> Listing:
    def work(request: Request) -> Listing:
        person = request.store.people.find_by_address(telegram_address(ANNA))
        [listing] = request.store.listings.list_for_person(person.id)
        return listing

    return await as_organiser(world, work)


async def open_card(world: World, person: int = ORGANISER) -> str:
    await press(world, person, callbacks.ShowListing((await find_listing(world)).id))
    return world.screen(person)


async def export_rows(world: World) -> list[tuple[object, ...]]:
    table = await as_organiser(world, lambda request: participants_table(request, Language.RU))
    return [table.header, *table.rows]


def is_unconfirmed(text: str, email: str = EMAIL) -> bool:
    return has_text(text, "listing-email-unconfirmed", email=email)


@pytest.mark.parametrize(
    "come_in",
    [take_invitation, be_accepted, be_matched, be_merged_with_duplicate, move_with_organisation],
)
async def test_address_stays_until_she_confirms_it_without_typing(world: World, come_in) -> None:
    await come_in(world)
    assert is_unconfirmed(await open_card(world))
    assert is_unconfirmed(str(await export_rows(world)))

    await press(world, ANNA, callbacks.ShowAccount())
    assert EMAIL in await world.presses(ANNA, ru("account-confirm-email"))
    await world.presses(ANNA, ru("account-send-code"))
    await world.says(ANNA, emailed_code(world, EMAIL))

    card = await open_card(world)
    assert EMAIL in card
    assert not is_unconfirmed(card)


async def test_she_is_offered_to_confirm_it_and_may_prove_another(world: World) -> None:
    advice = await take_invitation(world)
    assert has_text(advice, "invitation-confirm-email", email=EMAIL)
    await world.presses(ANNA, ru("account-confirm-email"))
    await world.says(ANNA, OTHER_EMAIL)
    await world.says(ANNA, emailed_code(world, OTHER_EMAIL))
    assert EMAIL not in await open_card(world)
    assert not mailbox(world, EMAIL)


async def test_the_website_has_it_in_the_field(world: World) -> None:
    await take_invitation(world)
    browser = await telegram_user_browser(world, ANNA)
    assert is_unconfirmed(await browser.opens("/account"))
    await browser.presses(ru("account-confirm-email"))
    await browser.fills()
    await world.settle()
    assert emailed_code(world, EMAIL)


async def test_applicant_is_offered_to_confirm_the_address_that_she_gave(world: World) -> None:
    await apply(world, f"+7 383 000-00-55, {EMAIL}")
    assert ru("application-add-email") not in world.labels(ANNA)
    await world.presses(ANNA, ru("account-confirm-email"), ru("account-send-code"))
    assert emailed_code(world, EMAIL)


async def test_staff_are_told_which_of_two_addresses_the_card_keeps(world: World) -> None:
    review = await review_match(world, f"+7 383 000-00-55, {OTHER_EMAIL}")
    assert has_text(review, "application-listed-other-email", listed=EMAIL, given=OTHER_EMAIL)
    await world.presses(ORGANISER, ru("application-accept"))
    assert is_unconfirmed(await open_card(world))


async def test_staff_edit_and_clear_it_without_ending_the_listing(world: World) -> None:
    await take_invitation(world)
    listing = await find_listing(world)
    await open_card(world)
    await world.presses(ORGANISER, ru("record-edit"), ru("label-listing_email"))
    assert is_unconfirmed(await world.says(ORGANISER, OTHER_EMAIL), OTHER_EMAIL)

    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/people/{listing.id}")
    await browser.presses(ru("record-edit"))
    page = await browser.saves(listing_email="")
    assert has_text(page, "record-saved")
    assert "@post.example" not in page
    assert (await find_listing(world)).id == listing.id
    assert not mailbox(world, OTHER_EMAIL)
    for table in ("journal", "activity"):
        assert "post.example" not in str(await world.rows(f"SELECT * FROM {table}"))


async def test_it_gets_no_mail_and_gives_no_access(world: World) -> None:
    await take_invitation(world)
    listing = await find_listing(world)
    world.telegram.block(ANNA)
    await change_status(world, FIRM, OrganisationStatus.OBSERVES)  # of which she is told
    assert not mailbox(world, EMAIL)

    browser = await WebSite(world).new_client().logs_in(EMAIL)
    await browser.presses(ru("consent-agree"))
    await browser.opens(f"/people/{listing.id}", status=403)


async def test_she_gets_it_with_her_data_and_other_members_never_see_it(world: World) -> None:
    await be_accepted(world)
    assert f"{ru('data-column-unconfirmed_email')}: {EMAIL}" in await download_personal_data(
        world, ANNA
    )
    assert is_unconfirmed(await open_organisation(world, FIRM, person=ANNA))

    await admit_organisation(world, participant(3))
    assert EMAIL not in await open_organisation(world, FIRM, person=APPLICANT)
    browser = await telegram_user_browser(world, APPLICANT)
    for path in ("/participants", f"/participants/{(await find_listing(world)).organisation_id}"):
        assert EMAIL not in await browser.opens(path)


@pytest.mark.parametrize("is_earlier_holder", [False, True])
async def test_erasure_takes_it_away(world: World, *, is_earlier_holder: bool) -> None:
    await take_invitation(world)
    await open_card(world)
    for email in (OTHER_EMAIL, EMAIL):  # so that the history quotes it
        await world.presses(ORGANISER, ru("record-edit"), ru("label-listing_email"))
        assert is_unconfirmed(await world.says(ORGANISER, email), email)

    if is_earlier_holder:
        browser = await WebSite(world).new_client().logs_in(EMAIL)
        await browser.presses(ru("consent-agree"))
        await browser.opens("/account")
        await browser.presses(ru("mydata-erase"), ru("erase-yes"))
        assert EMAIL not in await open_card(world)
    else:
        await world.says(ANNA, "/forget")
        await world.presses(ANNA, ru("erase-yes"))
    for table in ("listings", "changes", "identities"):
        assert EMAIL not in str(await world.rows(f"SELECT * FROM {table}"))


async def test_adding_her_again_with_the_address_on_her_card_makes_no_twin(world: World) -> None:
    await take_invitation(world)
    await open_person(world, FIRM, ru("listing-add"))
    await world.says(ORGANISER, f"{NAME}, {EMAIL}")
    await world.presses_keys(ORGANISER, "listing-role-choice-representative", "form-send-listing")

    assert await world.rows("SELECT name, email FROM current_listings") == [(NAME, None)]


async def test_adding_her_again_under_a_shorter_name_points_to_her_card(world: World) -> None:
    await take_invitation(world)
    await open_person(world, FIRM, ru("listing-add"))
    await world.says(ORGANISER, f"Анна Орлова, {EMAIL}")
    await world.presses_keys(ORGANISER, "listing-role-choice-representative", "form-send-listing")

    assert has_text(world.screen(ORGANISER), "listing-address-on-card", email=EMAIL, name=NAME)
    assert await world.rows("SELECT name FROM current_listings") == [(NAME,)]


@pytest.mark.parametrize("line", ["+7 383 000-00-55", EMAIL])
async def test_erasure_finds_what_she_applied_with_after_her_card_has_gone(
    world: World, line: str
) -> None:
    await be_accepted(world)
    await world.execute("UPDATE organisations SET partner_contact = :line", line=line)
    await open_person(world, FIRM, "Орлова", ru("record-delete"), ru("record-delete-yes"))
    await world.says(ANNA, "/forget")
    await world.presses(ANNA, ru("erase-yes"))

    assert await world.rows("SELECT partner_contact FROM organisations") == [(None,)]


async def test_a_member_who_lists_her_address_cannot_drop_her_name_for_minutes(
    world: World,
) -> None:
    await list_by_email(world, "Орлова А.", EMAIL)
    [(anna_id,)] = await world.rows("SELECT person_id FROM current_listings")
    await as_organiser(world, lambda request: request.store.people.set_full_name(anna_id, NAME))
    await admit_organisation(world, participant(3))
    await open_person(world, participant(3).short_name, ru("listing-add"), person=APPLICANT)
    await world.says(APPLICANT, f"Ким Пётр, {EMAIL}")
    await world.presses_keys(APPLICANT, "listing-role-choice-contact", "form-send-listing")
    await press(world, APPLICANT, callbacks.ShowListing(3))
    await world.presses(APPLICANT, ru("record-edit"), ru("label-listing_name"))
    assert ru("record-saved") in await world.says(APPLICANT, "Ким Павел")

    assert await world.rows(f"SELECT full_name FROM people WHERE id = {anna_id}") == [(NAME,)]
