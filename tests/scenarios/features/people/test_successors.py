"""An address is not a person: a successor gets the mailbox, and nothing else of her predecessor."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.features.people import callbacks
from bot.features.people.accounts.rules import find_code
from bot.features.people.callbacks import PassAddress
from bot.features.people.listings.services import add_listing
from bot.features.people.models import ListingDetails, ListingRole
from bot.features.people.staff.services import appoint
from bot.framework.request import Request
from bot.lib.address import email_address, telegram_address
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.imap_server import ImapInbox
from tests.support.labels import has_text, ru
from tests.support.steps.absentee import send_vote
from tests.support.steps.callbacks import press
from tests.support.steps.emails import (
    EmailWorld,
    email_links,
    email_text,
    link_email,
    make_email,
    open_email_world,
)
from tests.support.steps.incoming_email import deliver
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    as_organiser,
    download_personal_data,
    finish_adding,
    list_by_email,
    list_people,
    open_organisation,
    open_person,
    register_organisers,
)
from tests.support.steps.records import announce
from tests.support.users import (
    APPLICANT,
    COLLEAGUE,
    ORGANISER,
    SECOND_ORGANISER,
    STRANGER,
    participant,
)
from tests.support.web_client import WebClient, WebSite, telegram_user_browser
from tests.support.world import World

FIRM = participant(2).short_name
OTHER_FIRM = "ООО «Лад»"
OFFICE = "director@firm.example"
IGOR = COLLEAGUE
IGORS_NAME = "Игорь Напарник"
HANNA = STRANGER
HANNAS_NAME = "Ганна Преемник"
SECRET = "Мы задержим взнос"


@pytest.fixture
async def world(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    """Igor has Telegram and the office's address, and has written to the organisers in private."""
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as opened:
        await register_organisers(opened)
        await admit_organisation(opened, participant(2), person=APPLICANT)
        await add_colleague(opened, participant(2))
        await link_email(opened, IGOR, OFFICE, is_only_channel=False)
        await opened.says(IGOR, SECRET)
        await opened.presses(IGOR, ru("inbox-send"))
        yield opened


def mail(world: EmailWorld, address: str = OFFICE) -> list[str]:
    return [email_text(each) for each in world.mail.emails_to(address)]


async def take_away_telegram(world: World) -> None:
    await world.execute("DELETE FROM identities WHERE address = :chat", chat=str(IGOR))


async def make_igor_organiser(world: World) -> None:
    def work(request: Request) -> None:
        appoint(request, request.store.people.find_by_address(telegram_address(IGOR)))

    await as_organiser(world, work)
    await world.settle()


async def review_replacement(world: World, typed: str, old_address: str) -> str:
    await open_person(world, FIRM, IGORS_NAME, ru("listing-replace"))
    await world.says(ORGANISER, typed)
    if "@" not in typed:
        await world.presses(ORGANISER, ru("form-skip"))
    return await world.presses(ORGANISER, ru(old_address))


async def replace(world: World, typed: str = f"{HANNAS_NAME}, {OFFICE}") -> None:
    await review_replacement(world, typed, "listing-old-address-passed")
    await world.presses(ORGANISER, ru("form-send-replacement"))


async def replace_without_typing_the_address(world: World) -> None:
    await replace(world, HANNAS_NAME)


async def replace_on_the_page(world: World) -> None:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/people/2")
    await page.presses(ru("listing-replace"))
    await page.fills(listing_name=HANNAS_NAME, listing_email=OFFICE)
    assert "listing_old_address" in page.errors
    await page.fills(listing_old_address="passed")
    await page.presses(ru("form-send-replacement"))


async def type_over_his_name(world: World) -> None:
    await open_person(world, FIRM, IGORS_NAME, ru("record-edit"), ru("label-listing_name"))
    await world.says(ORGANISER, HANNAS_NAME)
    review = await world.presses_keys(
        ORGANISER, "listing-renamed-successor", "listing-old-address-passed"
    )
    assert f"Было: {IGORS_NAME}" in review
    assert review.count("Было:") == 1, "the two questions had no earlier answers"
    assert has_text(review, "listing-old-address-passed")
    await world.presses_keys(ORGANISER, "record-save-and-tell")


async def type_over_his_name_on_the_page(world: World) -> None:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/people/2")
    await page.presses(ru("record-edit"))
    await page.fills(listing_name=HANNAS_NAME)
    await page.saves(listing_renamed="successor", listing_old_address="passed")


async def add_as_new_person(world: World) -> None:
    await open_person(world, FIRM, ru("listing-add"))
    await world.says(ORGANISER, f"{HANNAS_NAME}, {OFFICE}")
    await world.presses_keys(ORGANISER, "listing-role-choice-representative", "form-send-listing")
    review = await world.presses(ORGANISER, ru("listing-holder-passed"))
    assert has_text(review, "address-leaves", name=IGORS_NAME, email=OFFICE)
    await world.presses(ORGANISER, ru("form-send-listing"))


async def add_on_the_page(world: World) -> None:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/participants/1")
    await page.presses(ru("listing-add"))
    await page.fills(listing_name=HANNAS_NAME, listing_email=OFFICE, listing_role="representative")
    review = await page.fills(listing_holder="passed")
    assert has_text(review, "address-leaves", name=IGORS_NAME, email=OFFICE)
    await page.presses(ru("form-send-listing"))


async def add_with_an_organisation(world: World) -> None:
    await open_organisation(world, ru("organisation-new"))
    await world.says(ORGANISER, OTHER_FIRM)
    await world.says(ORGANISER, f"{HANNAS_NAME}, {OFFICE}")
    await finish_adding(world)
    review = await world.presses(ORGANISER, ru("listing-holder-passed"))
    assert has_text(review, "address-leaves", name=IGORS_NAME, email=OFFICE)
    await world.presses(ORGANISER, ru("form-send-organisation"))


async def replace_and_leave_him_the_address(world: World) -> None:
    await review_replacement(world, HANNAS_NAME, "listing-old-address-kept")
    await world.presses(ORGANISER, ru("form-send-replacement"))


async def take_invitation(world: World, name: str = HANNAS_NAME) -> None:
    [(listing_id,)] = await world.rows(f"SELECT id FROM current_listings WHERE name = '{name}'")
    await press(world, ORGANISER, callbacks.ShowListing(listing_id))
    await world.presses(ORGANISER, ru("invitation-button"))
    code = extract_invitation_code(world.screen(ORGANISER))
    await start_and_consent(world, HANNA)
    await world.starts(HANNA, code)
    await world.presses(HANNA, ru("invitation-take"))


async def ask_for_code(world: EmailWorld, account: int) -> str:
    await press(world, account, callbacks.ShowAccount())
    labels = [ru("account-confirm-email"), ru("account-add-email")]
    await world.presses(account, next(each for each in labels if each in world.labels(account)))
    await world.says(account, OFFICE)
    return find_code(mail(world)[-1])


async def prove(world: EmailWorld, account: int) -> str:
    return await world.says(account, await ask_for_code(world, account))


async def find_owner(world: World) -> str | None:
    address = email_address(OFFICE)
    return await as_organiser(world, lambda r: r.store.people.find_by_address(address).name)


async def sign_in(world: World) -> WebClient:
    browser = await WebSite(world).new_client().logs_in(OFFICE)
    await world.settle()
    return browser


@pytest.mark.parametrize(
    "pass_address",
    [
        replace,
        replace_without_typing_the_address,
        replace_on_the_page,
        type_over_his_name,
        type_over_his_name_on_the_page,
        add_as_new_person,
        add_on_the_page,
        add_with_an_organisation,
    ],
)
async def test_she_gets_the_address_and_he_keeps_his_record(world: EmailWorld, pass_address):
    his_browser = await sign_in(world)
    await pass_address(world)
    await world.settle()
    assert (HANNAS_NAME, OFFICE) in [
        (name, email) for name, _, email in await list_people(world, "")
    ]
    assert len(world.find_messages(IGOR, "address-passed", email=OFFICE)) == 1
    await his_browser.opens("/account")
    assert his_browser.url.startswith("/login")

    await take_invitation(world)
    assert has_text(await prove(world, HANNA), "account-email-added", email=OFFICE)
    assert await find_owner(world) == HANNAS_NAME
    assert SECRET not in await download_personal_data(world, HANNA)
    assert SECRET in await download_personal_data(world, IGOR)

    await world.says(IGOR, "/forget")
    await world.presses(IGOR, ru("erase-yes"))
    assert await world.rows("SELECT html FROM inbox_items WHERE html <> ''") == []
    assert await find_owner(world) == HANNAS_NAME


@pytest.mark.essential
async def test_a_sign_in_with_the_passed_address_is_hers(world: EmailWorld) -> None:
    await replace(world)
    browser = await sign_in(world)
    await browser.presses(ru("consent-agree"))
    assert HANNAS_NAME in await browser.opens("/account")
    assert FIRM not in await world.says(IGOR, "/participants")


async def test_what_was_sent_to_him_opens_nothing_of_hers(world: EmailWorld) -> None:
    await list_by_email(world, "Вера Орлова", "office@yandex.ru", organisation=OTHER_FIRM)
    await call_meeting(world)
    link = email_links(world.mail.emails_to("office@yandex.ru")[-1])[ru("rsvp-coming")]
    before_consent = await WebSite(world).new_client().logs_in("office@yandex.ru")
    await press(world, IGOR, callbacks.ShowAccount())
    await world.presses(IGOR, ru("account-change-email"))
    await world.says(IGOR, "office@ya.ru")
    code = find_code(mail(world, "office@yandex.ru")[-1])

    await open_person(world, OTHER_FIRM, "Орлова", ru("listing-replace"))
    await world.says(ORGANISER, HANNAS_NAME)
    await world.presses_keys(
        ORGANISER, "listing-same-email", "listing-old-address-passed", "form-send-replacement"
    )

    await before_consent.opens("/")
    assert not has_text(before_consent.html, "consent-agree")
    reader = WebSite(world).new_client()
    await reader.opens(link)
    assert reader.url.startswith("/login")
    await world.says(IGOR, code)
    assert await list_people(world, OTHER_FIRM) == [(HANNAS_NAME, "main", "office@yandex.ru")]
    assert await find_owner(world) == IGORS_NAME


async def test_mail_that_is_queued_for_him_does_not_reach_her(world: EmailWorld) -> None:
    await take_away_telegram(world)
    await announce(world)
    await world.execute(
        "UPDATE outbox SET state = 'ready', not_before = not_before + 3600000000"
        " WHERE channel = 'email'"
    )
    world.mail.received.clear()
    await add_as_new_person(world)
    world.clock.tick(hours=2)
    await world.settle()
    [notice] = mail(world)
    assert has_text(notice, "address-passed-body", name=IGORS_NAME)
    assert "/e/" not in notice


async def test_his_other_organisations_are_named_and_told(world: EmailWorld) -> None:
    other = participant(3)
    await admit_organisation(world, other, person=HANNA)

    def list_him_there(request: Request) -> None:
        igor = request.store.people.find_by_address(telegram_address(IGOR))
        add_listing(request, 2, igor.id, ListingRole.REPRESENTATIVE, ListingDetails())

    await as_organiser(world, list_him_there)
    await take_away_telegram(world)
    review = await review_replacement(world, "Вера Орлова", "listing-old-address-passed")
    assert has_text(review, "address-cuts-off", name=IGORS_NAME, organisations=other.short_name)
    await world.presses(ORGANISER, ru("form-send-replacement"))

    told = world.screen(HANNA)
    assert has_text(
        told, "address-colleague-cut-off", name=IGORS_NAME, organisation=other.short_name
    )
    assert OFFICE not in told
    assert "Орлова" not in told
    [notice] = mail(world)
    assert has_text(notice, "address-passed-replaced", organisations=FIRM)
    assert has_text(notice, "address-passed-cut-off", organisations=other.short_name)


async def test_he_cannot_take_the_address_back_and_with_it_her_record(world: EmailWorld) -> None:
    await replace(world)
    assert has_text(await prove(world, IGOR), "account-address-of-another", email=OFFICE)
    assert await find_owner(world) == HANNAS_NAME
    assert has_text(await (await sign_in(world)).opens("/"), "consent-agree")


async def test_the_old_address_can_become_a_shared_mailbox(world: EmailWorld) -> None:
    await review_replacement(
        world, f"{HANNAS_NAME}, {OFFICE}", "listing-old-address-shared_mailbox"
    )
    await world.presses(ORGANISER, ru("form-send-replacement"))
    assert (await list_people(world, FIRM))[1:] == [
        (None, "contact", OFFICE),
        (HANNAS_NAME, "representative", None),
    ]


async def test_an_organisers_address_cannot_be_passed(world: EmailWorld) -> None:
    await make_igor_organiser(world)
    review = await review_replacement(world, HANNAS_NAME, "listing-old-address-passed")
    assert has_text(review, "address-of-organiser", name=IGORS_NAME, email=OFFICE)
    question = await world.presses(ORGANISER, ru("form-send-replacement"))
    assert has_text(question, "address-of-organiser", name=IGORS_NAME, email=OFFICE)
    assert ru("listing-old-address-kept") in world.labels(ORGANISER)
    assert await find_owner(world) == IGORS_NAME


async def test_a_main_representative_is_not_asked_and_passes_nothing(world: EmailWorld) -> None:
    await open_person(world, FIRM, IGORS_NAME, ru("listing-replace"), person=APPLICANT)
    await world.says(APPLICANT, f"{HANNAS_NAME}, {OFFICE}")
    assert has_text(
        await world.presses(APPLICANT, ru("form-send-replacement")), "listing-same-address"
    )
    await world.presses_keys(APPLICANT, "form-skip", "form-send-replacement")

    await take_invitation(world)
    assert has_text(await prove(world, HANNA), "account-address-of-another", email=OFFICE)


# A new name on a card


async def test_the_same_person_keeps_his_card_under_a_new_name(world: EmailWorld) -> None:
    await open_person(world, FIRM, IGORS_NAME, ru("record-edit"), ru("label-listing_name"))
    question = await world.says(ORGANISER, "Игорь Петрович Напарник")
    assert has_text(question, "listing-was-named", name=IGORS_NAME)
    assert await find_owner(world) == IGORS_NAME
    await world.presses(ORGANISER, ru("listing-renamed-same_person"))
    assert await find_owner(world) == "Игорь Петрович Напарник"
    assert FIRM in await world.says(IGOR, "/participants")


async def test_his_telegram_and_telephone_do_not_become_hers(world: EmailWorld) -> None:
    await type_over_his_name(world)
    assert FIRM not in await world.says(IGOR, "/participants")
    assert await world.rows(
        f"SELECT position, phone FROM current_listings WHERE name = '{HANNAS_NAME}'"
    ) == [("главный инженер", None)]


@pytest.mark.parametrize("has_written", [True, False])
async def test_of_somebody_who_never_signed_in_it_is_asked_if_he_wrote(
    world: EmailWorld, inbox: ImapInbox, *, has_written: bool
) -> None:
    await list_by_email(world, "Вера Орлова", "vera@lad.example", organisation=OTHER_FIRM)
    if has_written:
        await deliver(world, inbox, make_email(SECRET, sender="vera@lad.example"))
    await open_person(world, OTHER_FIRM, "Орлова", ru("record-edit"), ru("label-listing_name"))
    await world.says(ORGANISER, HANNAS_NAME)
    assert (ru("listing-renamed-successor") in world.labels(ORGANISER)) == has_written


# Her proof of an address that he has kept


@pytest.fixture
async def refused(world: EmailWorld) -> EmailWorld:
    await replace_and_leave_him_the_address(world)
    await take_invitation(world)
    assert has_text(await prove(world, HANNA), "account-address-of-another", email=OFFICE)
    tasks = await world.says(ORGANISER, "/desk")
    assert has_text(tasks, "claim-task", name=HANNAS_NAME, email=OFFICE, owner=IGORS_NAME)
    return world


async def decide(world: World, *keys: str) -> str:
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/tasks")
    shown = await page.presses(*map(ru, keys))
    await world.settle()
    return shown


async def test_it_is_refused_on_the_website_too_until_staff_pass_it(refused: EmailWorld) -> None:
    assert SECRET not in await download_personal_data(refused, HANNA)
    assert has_text((await sign_in(refused)).html, "account-address-of-another", email=OFFICE)

    assert not has_text(await decide(refused, "claim-pass", "claim-pass"), "claim-leave")
    assert refused.find_messages(HANNA, "claim-passed-notice", email=OFFICE)
    assert refused.find_messages(IGOR, "address-passed", email=OFFICE)
    assert HANNAS_NAME in await (await sign_in(refused)).opens("/account")
    assert SECRET not in await download_personal_data(refused, HANNA)


async def test_staff_can_leave_him_the_address(refused: EmailWorld) -> None:
    await decide(refused, "claim-leave")
    assert refused.find_messages(HANNA, "claim-left-notice", email=OFFICE)
    assert IGORS_NAME in await (await sign_in(refused)).opens("/account")


async def test_a_colleagues_list_loses_the_task_once_it_is_decided(refused: EmailWorld) -> None:
    await refused.says(SECOND_ORGANISER, "/tasks")
    await advance_time(refused, seconds=5)
    assert PassAddress.TAG in str(refused.messages(SECOND_ORGANISER))
    await decide(refused, "claim-leave")
    await advance_time(refused, seconds=5)
    assert PassAddress.TAG not in str(refused.messages(SECOND_ORGANISER))


async def test_the_same_person_joins_after_all(refused: EmailWorld) -> None:
    await decide(refused, "claim-pass", "listing-holder-same_person", "listing-holder-same_person")
    assert SECRET not in await download_personal_data(refused, HANNA)
    await prove(refused, HANNA)
    assert SECRET in await download_personal_data(refused, HANNA)


async def test_she_never_gets_an_organisers_rights(refused: EmailWorld) -> None:
    await make_igor_organiser(refused)
    refusal = await decide(refused, "claim-pass")
    assert has_text(refusal, "address-of-organiser", name=IGORS_NAME, email=OFFICE)
    assert has_text(await prove(refused, HANNA), "account-address-of-another", email=OFFICE)
    await refused.says(HANNA, "/organisers")
    assert ru("staff-add-by-link") not in refused.labels(HANNA)
    assert await find_owner(refused) == IGORS_NAME


async def test_her_own_browser_does_not_become_his(world: EmailWorld) -> None:
    await replace_and_leave_him_the_address(world)
    await take_invitation(world)
    browser = await telegram_user_browser(world, HANNA)
    await browser.logs_in(OFFICE)
    assert has_text(browser.html, "account-address-of-another", email=OFFICE)
    assert HANNAS_NAME in await browser.opens("/account")


async def test_the_successor_of_a_successor_is_refused_too(world: EmailWorld) -> None:
    await replace_and_leave_him_the_address(world)
    await open_person(world, FIRM, HANNAS_NAME, ru("listing-replace"))
    await world.says(ORGANISER, "Вера Орлова")
    await world.presses_keys(ORGANISER, "form-skip", "form-send-replacement")
    await take_invitation(world, "Вера Орлова")
    assert has_text(await prove(world, HANNA), "account-address-of-another", email=OFFICE)


@pytest.mark.parametrize("typed", [HANNAS_NAME, f"{HANNAS_NAME}, hanna@firm.example"])
async def test_a_replaced_director_who_never_signed_in_is_told(world: EmailWorld, typed: str):
    await list_by_email(world, "Вера Орлова", "vera@lad.example", organisation=OTHER_FIRM)
    await call_meeting(world)
    await open_person(world, OTHER_FIRM, "Орлова", ru("listing-replace"))
    await world.says(ORGANISER, typed)
    if "@" not in typed:
        await world.presses(ORGANISER, ru("form-skip"))
    await world.presses_keys(ORGANISER, "listing-old-address-kept", "form-send-replacement")
    last = world.mail.emails_to("vera@lad.example")[-1]
    assert has_text(last["Subject"], "listing-ended", name=OTHER_FIRM)


# A ballot that is open


@pytest.mark.parametrize(
    ("replaced_by", "has_voted", "may_vote"),
    [(ORGANISER, True, False), (ORGANISER, False, True), (APPLICANT, True, True)],
)
async def test_her_ballot_email_promises_what_her_page_allows(
    world: EmailWorld, replaced_by: int, *, has_voted: bool, may_vote: bool
) -> None:
    email = "hanna@firm.example"
    vote = await send_vote(world)
    if has_voted:
        await world.presses(IGOR, ru("ballot-choice-for"))
    await open_person(world, FIRM, IGORS_NAME, ru("listing-replace"), person=replaced_by)
    await world.says(replaced_by, f"{HANNAS_NAME}, {email}")
    if replaced_by == ORGANISER:
        await world.presses(ORGANISER, ru("listing-old-address-kept"))
    await world.presses(replaced_by, ru("form-send-replacement"))
    await open_person(world, FIRM, HANNAS_NAME, ru("welcome-send"))

    *_earlier, notice, _welcome = world.mail.emails_to(email)  # ballots go first
    assert has_text(notice["Subject"], "email-subject-vote", day=..., questions=...) == may_vote
    assert has_text(email_text(notice), "email-vote-can-change") == may_vote
    assert has_text(" ".join(email_text(notice).split()), "absentee-voted-before-you") != may_vote

    browser = await WebSite(world).new_client().logs_in(email)
    await browser.presses(ru("consent-agree"))
    page = await browser.opens(f"/ballots/{vote.ballots[0].id}")
    assert (ru("ballot-choice-against") in [form.label for form in browser.forms]) == may_vote
    assert has_text(page, "ballot-listed-too-late", name=FIRM, count=0, people="") != may_vote


# Organisers and guests


async def test_a_new_organiser_gets_the_address_of_a_former_one(world: EmailWorld) -> None:
    await world.says(ORGANISER, "/organisers")
    await world.presses(ORGANISER, ru("staff-add-by-email"))
    await world.says(ORGANISER, f"{HANNAS_NAME}, {OFFICE}")
    review = await world.presses_keys(ORGANISER, "form-send-new_organiser", "listing-holder-passed")
    assert has_text(review, "address-leaves", name=IGORS_NAME, email=OFFICE)
    await world.presses(ORGANISER, ru("form-send-new_organiser"))
    assert await find_owner(world) == HANNAS_NAME
    await world.says(IGOR, "/organisers")
    assert ru("staff-add-by-link") not in world.labels(IGOR)


async def test_an_organiser_who_steps_down_leaves_her_coming_meeting(world: EmailWorld) -> None:
    await call_meeting(world)
    await world.says(ORGANISER, "/organisers")
    warning = await world.presses(ORGANISER, ru("staff-step-down"))
    assert has_text(warning, "staff-leaves-secretary", name=..., title=..., at=...)
    await world.presses(ORGANISER, ru("staff-step-down-yes"))
    assert await world.rows("SELECT secretary_id FROM meetings") == [(None,)]

    question = await world.presses(SECOND_ORGANISER, ru("staff-choose-secretary"))
    assert has_text(question, "question-meeting_secretary")
