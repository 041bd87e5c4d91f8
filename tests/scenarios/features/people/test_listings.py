"""Listing, replacing and merging people, shared mailboxes, invitations and the welcome."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.people import callbacks
from bot.features.people.accounts.services import add_proven_email
from bot.features.people.models import ListingRole
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.demo.driver import button_label
from tests.support.labels import en, ru, ru_prefix
from tests.support.records.clients import ChatClient
from tests.support.steps.absentee import QUESTION, compose_vote, send_vote
from tests.support.steps.callbacks import press, send_callback
from tests.support.steps.counting import CountedChat
from tests.support.steps.emails import (
    EmailWorld,
    email_links,
    email_text,
    link_email,
    open_email_world,
)
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    as_organiser,
    finish_adding,
    list_by_email,
    list_people,
    open_organisation,
    open_person,
    register_organisers,
)
from tests.support.steps.records import announce, wait
from tests.support.users import (
    APPLICANT,
    COLLEAGUE,
    FOREIGNER,
    ORGANISER,
    SECOND_ORGANISER,
    STRANGER,
    participant,
)
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.world import MORE, World

ANNA, IMPLANT = APPLICANT, participant(2)
LAD, LUCH, OFFICE = "ООО «Лад»", "ООО «Луч»", "office@example.org"
ORLOVA, ORLOVAS_EMAIL = "Орлова Вера", "orlova@example.org"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """Anna heads one organisation in Telegram; Orlova heads another and has never signed in."""
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        await admit_organisation(world, IMPLANT, person=ANNA)
        await list_by_email(world, ORLOVA, ORLOVAS_EMAIL, organisation=LAD)
        yield world


def emails_to(world: EmailWorld, address: str) -> list[str]:
    return [email_text(each) for each in world.mail.emails_to(address)]


async def add_person(world: World, organisation: str, text: str, *, person: int = ORGANISER) -> str:
    await open_organisation(world, organisation, person=person)
    await world.presses(person, ru("listing-add"))
    await world.says(person, text)
    if ru("form-skip") in world.labels(person):
        await world.presses(person, ru("form-skip"))
    if ru("listing-role-choice-representative") in world.labels(person):
        await world.presses(person, ru("listing-role-choice-representative"))
    return await world.presses(person, ru("form-send-listing"))


async def edit(
    world: World, card: tuple[str, str], field: str, text: str, person: int = ORGANISER
) -> str:
    await open_person(world, *card, ru("record-edit"), field, person=person)
    await world.says(person, text)
    return await world.presses(person, ru("record-save"))


async def invite(world: World, organisation: str, name: str, *, person: int = ORGANISER) -> str:
    text = await open_person(world, organisation, name, ru("invitation-button"), person=person)
    return re.findall(r"start=([\w-]+)", text)[0]


async def take(world: World, account: int, code: str) -> str:
    if not world.messages(account):
        await start_and_consent(world, account)
    await world.starts(account, code)
    return await world.presses(account, ru("invitation-take"))


# Listing and replacing


@pytest.mark.parametrize(
    "text",
    [
        "Ким Олег Ильич, главный инженер, Kim@Example.org, +7 913 123-45-67",
        "главный инженер Ким Олег Ильич 8 (913) 123-45-67 <kim@example.org>",
        "Ким Олег Ильич\nглавный инженер\nkim@example.org\n+79131234567",
    ],
)
@pytest.mark.essential
async def test_one_message_lists_a_person_who_then_gets_the_next_notice(
    cluster: EmailWorld, text: str
) -> None:
    card = await add_person(cluster, LAD, text)
    for line in ("\nПредставитель\n", "Главный инженер", "kim@example.org", "+7 913 123-45-67"):
        assert line in card
    assert (await list_people(cluster, LAD))[-1] == (
        "Ким Олег Ильич",
        "representative",
        "kim@example.org",
    )
    assert cluster.mail.received == []
    await announce(cluster)
    assert len(emails_to(cluster, "kim@example.org")) == 1


@pytest.mark.parametrize("person", [ORGANISER, ANNA])
async def test_whether_a_further_person_votes_is_asked(cluster: EmailWorld, person: int) -> None:
    await open_organisation(cluster, IMPLANT.short_name, ru("listing-add"), person=person)
    question = await cluster.says(person, "Ким Олег, kim@example.org")
    assert "Будет ли этот человек голосовать" in question
    review = await cluster.presses(person, ru("listing-role-choice-contact"))
    assert ru("listing-role-contact") in review
    await cluster.presses(person, ru("form-send-listing"))

    page = await telegram_user_browser(cluster, person)
    await page.opens("/participants/1")
    await page.presses(ru("listing-add"))
    assert not re.search(r'name="listing_role"[^>]* checked', page.html)
    await page.fills(listing_name="Вера Лунина")
    assert "listing_role" in page.errors
    await page.fills(listing_role="representative")

    people = await list_people(cluster, "Имплант")
    assert [role for _name, role, _email in people] == ["main", "contact", "representative"]


async def test_the_review_of_a_new_main_shows_what_the_old_one_is_told(cluster: EmailWorld) -> None:
    await open_organisation(cluster, IMPLANT.short_name, ru("listing-add"))
    await cluster.says(ORGANISER, "Ким Олег, kim@example.org")
    review = await cluster.presses(ORGANISER, ru("listing-role-choice-main"))
    assert f"{IMPLANT.name} станет обычным представителем" in review
    await cluster.presses(ORGANISER, ru("form-send-listing"))
    assert cluster.screen(ANNA) in review


async def test_a_person_needs_a_name_or_an_address(cluster: EmailWorld) -> None:
    await open_organisation(cluster, LAD, ru("listing-add"), ru("form-skip"), ru("form-skip"))
    await cluster.presses(ORGANISER, ru("listing-role-choice-contact"))
    assert "Укажите имя или почту" in await cluster.presses(ORGANISER, ru("form-send-listing"))
    assert len(await list_people(cluster, LAD)) == 1


@pytest.mark.essential
async def test_a_director_is_replaced_in_six_actions(cluster: EmailWorld) -> None:
    await open_organisation(cluster, IMPLANT.short_name)
    chat = CountedChat(cluster, ORGANISER)
    await chat.presses(ru("organisation-people-button"), IMPLANT.name, ru("listing-replace"))
    await chat.says("Ким Олег", "kim@example.org")
    await chat.presses(ru("form-send-replacement"))
    assert chat.actions <= 6
    assert await list_people(cluster, "Имплант") == [("Ким Олег", "main", "kim@example.org")]
    assert "Вы больше не в списке" in cluster.screen(ANNA)
    assert LAD not in await cluster.says(ANNA, "/participants")


async def test_review_of_a_replacement_says_who_gets_the_farewell(cluster: EmailWorld) -> None:
    await open_person(cluster, IMPLANT.short_name, IMPLANT.name, ru("listing-replace"))
    review = await cluster.says(ORGANISER, "Ким Олег", "kim@example.org")
    assert ru("record-goes-to", name=IMPLANT.name, delayed=0) in review


async def test_a_director_is_replaced_on_the_page(cluster: EmailWorld) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/participants/1")
    await page.presses(IMPLANT.name, ru("listing-replace"))
    await page.fills(listing_name="Ким Олег", listing_email="kim@example.org")
    await page.presses(ru("form-send-replacement"))
    assert await list_people(cluster, "Имплант") == [("Ким Олег", "main", "kim@example.org")]


async def test_a_replacement_cannot_inherit_the_address_and_with_it_the_account(
    cluster: EmailWorld,
) -> None:
    await add_colleague(cluster, IMPLANT)
    await link_email(cluster, COLLEAGUE, "director@example.org", is_only_channel=False)
    await open_person(cluster, IMPLANT.short_name, "Напарник", ru("listing-replace"))
    await cluster.says(ORGANISER, "Ким Олег, director@example.org")
    await cluster.presses(ORGANISER, ru("listing-old-address-kept"))
    assert "остался бы доступ" in await cluster.presses(ORGANISER, ru("form-send-replacement"))


async def test_another_address_opens_another_listing_and_changes_nobodys_address(
    cluster: EmailWorld,
) -> None:
    await list_by_email(cluster, ORLOVA, ORLOVAS_EMAIL, organisation=LUCH)
    card = await edit(cluster, (LAD, ORLOVA), ru("label-listing_email"), "vera@example.org")
    assert "vera@example.org" in card
    assert await list_people(cluster, LAD) == [(ORLOVA, "main", "vera@example.org")]
    assert await list_people(cluster, LUCH) == [(ORLOVA, "main", ORLOVAS_EMAIL)]
    assert cluster.mail.received == [], "She never signed in, so she is not told."


async def test_a_mistyped_address_gets_nothing_after_it_is_mended(cluster: EmailWorld) -> None:
    await edit(cluster, (LAD, ORLOVA), ru("label-listing_email"), "vera@example.org")
    await announce(cluster)
    assert emails_to(cluster, ORLOVAS_EMAIL) == []
    assert len(emails_to(cluster, "vera@example.org")) == 1


async def test_make_main_takes_one_press_and_is_told(cluster: EmailWorld) -> None:
    await add_colleague(cluster, IMPLANT)
    await open_person(cluster, IMPLANT.short_name, "Напарник", ru("listing-make-main"))
    assert "Игорь Напарник теперь основной представитель" in cluster.screen(ANNA)
    assert [role for _, role, _ in await list_people(cluster, "Имплант")] == [
        "representative",
        "main",
    ]


@pytest.mark.essential
async def test_the_activity_log_has_names_but_no_addresses_or_telephones(
    cluster: EmailWorld,
) -> None:
    await add_person(cluster, LAD, "Ким Олег, kim@example.org, +7 913 123-45-67")
    await open_person(cluster, LAD, ORLOVA, MORE, ru("record-delete"), ru("record-delete-yes"))
    log = await open_organisation(cluster, ru("activity-log"), person=ANNA)
    assert f"{LAD}: в списке Ким Олег, представитель" in log
    assert f"{LAD}: {ORLOVA} больше не в списке" in log
    journal = str(await cluster.rows("SELECT entry FROM journal"))
    assert not re.search(r"@|913.123|9131234567", log + journal)


# Who may do it


@pytest.mark.essential
async def test_the_main_representative_lists_and_removes_colleagues(cluster: EmailWorld) -> None:
    await add_person(cluster, IMPLANT.short_name, "Ким Олег, kim@example.org", person=ANNA)
    assert len(await list_people(cluster, "Имплант")) == 2
    await cluster.presses(ANNA, MORE, ru("record-delete"), ru("record-delete-yes"))
    assert len(await list_people(cluster, "Имплант")) == 1


@pytest.mark.parametrize("role", [ListingRole.REPRESENTATIVE, ListingRole.CONTACT])
async def test_others_change_only_their_own_listing_and_not_its_role(
    cluster: EmailWorld, role: ListingRole
) -> None:
    await add_colleague(cluster, IMPLANT, role=role)
    colleague, before = await ChatClient.connect(cluster, COLLEAGUE), await list_people(cluster, "")
    for button in (
        callbacks.NewListing(1),
        callbacks.MakeMain(3, callbacks.Place.CARD),
        callbacks.Invite(1),
        callbacks.ReplaceListing(1),
        EditRecord(1, "listing"),
        RemoveRecord(1, "listing"),
    ):
        assert "меняет основной представитель" in await colleague.send(button)
    page = await telegram_user_browser(cluster, COLLEAGUE)
    await page.opens("/people/3")
    await page.presses(ru("record-edit"))
    await page.submits(
        page.input_form, listing_position="технолог", listing_role="main", listing_email=OFFICE
    )
    await page.presses(ru("record-save"))
    assert "Технолог" in await page.opens("/people/3")
    assert await list_people(cluster, "") == before
    await page.opens("/people/2", status=404)


async def test_a_member_learns_nothing_by_listing_a_known_address(cluster: EmailWorld) -> None:
    await link_email(cluster, ORGANISER, "secretary@example.org", is_only_channel=False)
    cards = []
    for email in ("secretary@example.org", ORLOVAS_EMAIL, "unknown@example.org"):
        shown = await add_person(cluster, IMPLANT.short_name, f"Ким Олег, {email}", person=ANNA)
        shown += str(await cluster.all_labels(ANNA))
        await cluster.presses(ANNA, ru("record-edit"), ru("label-listing_name"))
        await cluster.says(ANNA, "Ким Олег Ильич")
        shown += await cluster.presses(ANNA, ru("record-save"))
        cards.append(shown.replace(email, ""))
        await cluster.presses(ANNA, ru("record-delete"), ru("record-delete-yes"))
    assert len(set(cards)) == 1
    log = await open_organisation(cluster, ru("activity-log"), person=ANNA)
    assert f"{IMPLANT.short_name}: в списке {ORLOVA}" not in log
    assert await list_people(cluster, LAD) == [(ORLOVA, "main", ORLOVAS_EMAIL)]
    assert ("Ольга Секретарёва",) in await cluster.rows("SELECT name FROM people")


async def test_a_member_cannot_list_an_address_without_a_name(cluster: EmailWorld) -> None:
    shown = await add_person(cluster, IMPLANT.short_name, ORLOVAS_EMAIL, person=ANNA)
    assert "Укажите имя" in shown
    assert ORLOVA not in shown
    assert len(await list_people(cluster, "Имплант")) == 1


async def test_a_member_cannot_rename_somebody_by_listing_their_address(
    cluster: EmailWorld,
) -> None:
    await add_person(cluster, IMPLANT.short_name, f"Некто Другой, {OFFICE}", person=ANNA)
    await as_organiser(cluster, lambda request: add_proven_email(request, OFFICE))
    assert "Ольга Секретарёва" in await cluster.says(ANNA, "/organisers")
    assert "Секретарёва" not in await cluster.says(ANNA, "/organisation")


async def test_ending_ones_own_listing_on_the_website_leads_home(cluster: EmailWorld) -> None:
    await add_colleague(cluster, IMPLANT)
    browser = await telegram_user_browser(cluster, COLLEAGUE)
    [(listing_id,)] = await cluster.rows("SELECT MAX(id) FROM listings")
    await browser.opens(f"/people/{listing_id}")

    page = await browser.presses(ru("record-delete"), ru("record-delete-yes"))

    assert ru("record-deleted") in page
    assert browser.url == "/"


async def test_a_member_cannot_end_somebody_elses_emailed_links(cluster: EmailWorld) -> None:
    await call_meeting(cluster)
    [notice] = cluster.mail.emails_to(ORLOVAS_EMAIL)
    await add_person(cluster, IMPLANT.short_name, f"Ким Олег, {ORLOVAS_EMAIL}", person=ANNA)
    await cluster.presses(ANNA, ru("record-delete"), ru("record-delete-yes"))
    browser = WebSite(cluster).new_client()
    await browser.opens(email_links(notice)[ru("rsvp-coming")])
    await browser.presses(ru("rsvp-coming"))
    assert await cluster.rows("SELECT organisation_id FROM seats") == [(2,)]


@pytest.mark.parametrize("correction", ["merge", "address", "name"])
async def test_staff_who_mend_a_members_card_leave_the_addresss_real_owner_alone(
    cluster: EmailWorld, correction: str
) -> None:
    await call_meeting(cluster)
    await cluster.execute(
        "UPDATE meetings SET chair_id = (SELECT person_id FROM listings WHERE id = 2)"
    )
    chair = await cluster.rows("SELECT chair_id FROM meetings")
    await add_person(cluster, IMPLANT.short_name, f"Ким Олек, {ORLOVAS_EMAIL}", person=ANNA)
    card = (IMPLANT.short_name, "Ким Олек")
    assert f"известен под именем: {ORLOVA}" in await open_person(cluster, *card)
    if correction == "merge":
        await cluster.presses(ORGANISER, ru("merge-button"), IMPLANT.name)
        assert "принадлежит другому человеку" in cluster.alert(ORGANISER)
    elif correction == "address":
        await edit(cluster, card, ru("label-listing_email"), "kim@example.org")
    else:
        assert "Ким Олег" in await edit(cluster, card, ru("label-listing_name"), "Ким Олег")
    assert await list_people(cluster, LAD) == [(ORLOVA, "main", ORLOVAS_EMAIL)]
    assert await cluster.rows("SELECT chair_id FROM meetings") == chair


async def test_the_log_shows_an_organiser_who_takes_a_listing_under_its_name(
    cluster: EmailWorld,
) -> None:
    await cluster.execute("UPDATE people SET name = :name WHERE name LIKE 'Ольга%'", name=ORLOVA)
    await take(cluster, ORGANISER, await invite(cluster, LAD, ORLOVA))
    log = await open_organisation(cluster, ru("activity-log"), person=ANNA)
    assert re.search(f"приглашение принято, {ORLOVA}\n.*организатор {ORLOVA}", log)


async def test_an_invitation_cannot_displace_somebody_who_has_joined_since(
    cluster: EmailWorld,
) -> None:
    code = await invite(cluster, LAD, ORLOVA)
    browser = await WebSite(cluster).new_client().logs_in(ORLOVAS_EMAIL)
    await browser.presses(button_label(cluster, "consent-agree"))
    await start_and_consent(cluster, STRANGER)
    await cluster.starts(STRANGER, code)
    assert ru("invitation-take") not in cluster.labels(STRANGER)


# A second name with a known address


@pytest.fixture
async def asked(cluster: EmailWorld) -> EmailWorld:
    """Staff have entered Kim, of another organisation, with Orlova's address."""
    await open_organisation(cluster, ru("organisation-new"))
    await cluster.says(ORGANISER, LUCH)
    await finish_adding(cluster)
    question = await add_person(cluster, LUCH, f"Ким Олег, {ORLOVAS_EMAIL}")
    assert f"уже записан за другим именем: {ORLOVA}" in question
    assert await list_people(cluster, LUCH) == []
    return cluster


async def test_the_same_person_keeps_their_name(asked: EmailWorld) -> None:
    await asked.presses(ORGANISER, ru("listing-holder-same_person"), ru("form-send-listing"))
    assert await list_people(asked, LUCH) == [(ORLOVA, "main", ORLOVAS_EMAIL)]


async def test_people_behind_a_shared_mailbox_each_join_as_themselves(asked: EmailWorld) -> None:
    await asked.presses(ORGANISER, ru("listing-holder-shared_mailbox"), ru("form-send-listing"))
    await take(asked, STRANGER, await invite(asked, LUCH, "Ким Олег"))
    assert await list_people(asked, LAD) == [
        (ORLOVA, "main", None),
        (None, "contact", ORLOVAS_EMAIL),
    ]
    assert await list_people(asked, LUCH) == [
        (None, "contact", ORLOVAS_EMAIL),
        ("Ким Олег", "main", None),
    ]
    assert LUCH in await asked.says(STRANGER, "/organisation")
    assert LAD not in asked.screen(STRANGER)
    await announce(asked)
    _mailbox_notice, *others = emails_to(asked, ORLOVAS_EMAIL)
    assert len(others) == 1


async def test_a_shared_address_on_the_card_does_not_disconnect_somebody(asked: EmailWorld) -> None:
    await asked.presses(ORGANISER, ru("listing-holder-shared_mailbox"), ru("form-send-listing"))
    shown = await edit(
        asked, (IMPLANT.short_name, IMPLANT.name), ru("label-listing_email"), ORLOVAS_EMAIL
    )
    assert "потерял бы доступ" in shown
    assert IMPLANT.short_name in await asked.says(ANNA, "/organisation")


async def test_a_shared_mailbox_is_not_invited_to_sign_in(asked: EmailWorld) -> None:
    await asked.presses(ORGANISER, ru("listing-holder-shared_mailbox"), ru("form-send-listing"))
    await open_organisation(asked, ru("directory-invite"), ru("welcome-everybody", count=1))
    _mailbox_notice, welcome = emails_to(asked, ORLOVAS_EMAIL)
    assert "нужны личные приглашения" in welcome
    assert "/login" not in welcome


async def test_the_question_is_asked_on_the_page_and_when_editing(cluster: EmailWorld) -> None:
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/people/1")
    await page.presses(ru("record-edit"))
    assert "listing_holder" not in page.input_form.inputs
    assert f"за другим именем: {ORLOVA}" in await page.saves(listing_email=ORLOVAS_EMAIL)
    await page.saves(listing_holder="same_person")
    assert await list_people(cluster, "Имплант") == [(ORLOVA, "main", ORLOVAS_EMAIL)]


async def test_an_organisers_address_cannot_be_taken_from_them(cluster: EmailWorld) -> None:
    await link_email(cluster, ORGANISER, OFFICE, is_only_channel=False)
    await add_person(cluster, LAD, f"Ким Олег, {OFFICE}")
    await cluster.presses(ORGANISER, ru("listing-holder-shared_mailbox"), ru("form-send-listing"))
    assert "входит организатор" in cluster.alert(ORGANISER) + cluster.screen(ORGANISER)
    assert len(await list_people(cluster, LAD)) == 1


# Merging people


@pytest.mark.essential
async def test_merging_people_moves_listings_but_no_address_or_staff_rights(
    cluster: EmailWorld,
) -> None:
    await add_colleague(cluster, IMPLANT, person=ORGANISER)
    await add_colleague(cluster, participant(3), person=COLLEAGUE)
    await link_email(cluster, ORGANISER, OFFICE, is_only_channel=False)
    await open_person(cluster, LAD, ORLOVA, MORE, ru("merge-button"), ru("long-job-continue"))
    await cluster.presses(ORGANISER, IMPLANT.name, ru("merge-yes"))
    assert await list_people(cluster, LAD) == [(IMPLANT.name, "main", None)]
    await press(cluster, SECOND_ORGANISER, callbacks.ShowListing(3))
    await cluster.presses(SECOND_ORGANISER, MORE, ru("merge-button"), ru("long-job-continue"))
    await send_callback(cluster, SECOND_ORGANISER, callbacks.MergePeople(3, 3))
    await cluster.presses(SECOND_ORGANISER, ru("merge-yes"))
    assert await list_people(cluster, "Имплант") == [(IMPLANT.name, "main", None)]
    assert f"теперь выступает {IMPLANT.name}" in cluster.screen(ORGANISER)
    await open_organisation(cluster, LAD, person=ANNA)
    assert ru("organisation-change-status") not in await cluster.all_labels(ANNA)


# Invitations


async def test_an_open_card_follows_the_listing_whose_invitation_is_taken(
    cluster: EmailWorld,
) -> None:
    code = await invite(cluster, LAD, ORLOVA)
    await open_person(cluster, LAD, ORLOVA)

    await take(cluster, STRANGER, code)
    await wait(cluster, minutes=1)

    assert not cluster.find_messages(ORGANISER, "card-unavailable")
    assert cluster.find_messages(ORGANISER, "invitation-taken-by", at=..., name=...)


async def test_an_invitation_moves_one_listing_and_joins_no_addresses(cluster: EmailWorld) -> None:
    await list_by_email(cluster, ORLOVA, ORLOVAS_EMAIL, organisation=LUCH)
    code = await invite(cluster, LAD, ORLOVA)
    await cluster.starts(STRANGER, code)
    assert "Это вы?" in await cluster.presses_keys(STRANGER, "consent-agree")
    assert "Вы подключились к организации ООО «Лад»" in await cluster.presses(
        STRANGER, ru("invitation-take")
    )
    assert await list_people(cluster, LAD) == [(ORLOVA, "main", None)]
    assert await list_people(cluster, LUCH) == [(ORLOVA, "main", ORLOVAS_EMAIL)]
    assert "записи «Степан Прохожий»" in await open_person(cluster, LAD, ORLOVA)
    assert cluster.mail.received == []

    await start_and_consent(cluster, COLLEAGUE)
    assert "уже использовано" in await cluster.starts(COLLEAGUE, code)


async def test_mailbox_that_an_invitation_leaves_behind_is_told_who_acts_now(
    cluster: EmailWorld,
) -> None:
    await announce(cluster)

    await take(cluster, STRANGER, await invite(cluster, LAD, ORLOVA))
    await wait(cluster, minutes=1)

    email = emails_to(cluster, ORLOVAS_EMAIL)[-1]
    assert f"{LAD} теперь выступает {ORLOVA}" in " ".join(email.split())
    assert "Если это вы" in email
    assert "больше не в списке" not in email


async def test_erasure_reaches_the_record_that_an_invitation_left_behind(
    cluster: EmailWorld,
) -> None:
    await take(cluster, STRANGER, await invite(cluster, LAD, ORLOVA))
    await open_person(cluster, LAD, ORLOVA, ru("listing-erase"), ru("erase-yes"))
    stored = [await cluster.rows(f"SELECT * FROM {each}") for each in ("people", "identities")]
    assert not re.search(f"Орлова|{ORLOVAS_EMAIL}", str(stored))
    assert "Орлова" not in await open_organisation(cluster, ru("activity-log"))


async def test_a_member_who_takes_an_invitation_keeps_their_name(cluster: EmailWorld) -> None:
    await take(cluster, ANNA, await invite(cluster, LAD, ORLOVA))
    assert await list_people(cluster, LAD) == [(IMPLANT.name, "main", None)]


async def test_an_invitation_restores_a_lost_telegram_account(cluster: EmailWorld) -> None:
    await take(cluster, STRANGER, await invite(cluster, IMPLANT.short_name, IMPLANT.name))
    assert IMPLANT.short_name in await cluster.says(STRANGER, "/organisation")
    assert "Вы больше не в списке" in cluster.screen(ANNA)


@pytest.mark.parametrize("ending", ["time", "listing", "maker", "another invitation"])
async def test_an_invitation_ends_with_what_it_depends_on(cluster: EmailWorld, ending: str) -> None:
    await add_person(cluster, IMPLANT.short_name, "Ким Олег")
    code = await invite(cluster, IMPLANT.short_name, "Ким Олег", person=ANNA)
    await start_and_consent(cluster, STRANGER)
    await cluster.starts(STRANGER, code)
    if ending == "time":
        cluster.clock.tick(days=31)
    elif ending == "another invitation":
        await take(cluster, COLLEAGUE, await invite(cluster, IMPLANT.short_name, "Ким Олег"))
    else:
        name = "Ким Олег" if ending == "listing" else IMPLANT.name
        await open_person(
            cluster, IMPLANT.short_name, name, ru("record-delete"), ru("record-delete-yes")
        )
    await cluster.presses(STRANGER, ru("invitation-take"))
    assert "больше не действует" in cluster.alert(STRANGER) + cluster.screen(STRANGER)
    assert LAD not in await cluster.says(STRANGER, "/participants")


async def test_all_invitations_come_in_one_file_and_are_not_stored(cluster: EmailWorld) -> None:
    await list_by_email(cluster, "Ким Олег", None, organisation=LUCH)
    await open_organisation(cluster, ru("directory-invite"), ru("invitation-file"))
    document = cluster.messages(ORGANISER)[-1]["document"]
    text = cluster.telegram.find_file(document["file_id"]).content.decode()
    orlovas, kims = re.findall(r"\?start=([\w-]+)", text)
    assert text.index(ORLOVA) < text.index(orlovas) < text.index("Ким Олег") < text.index(kims)
    assert kims not in str(
        [await cluster.rows(f"SELECT * FROM {each}") for each in ("invitations", "outbox")]
    )
    await cluster.starts(FOREIGNER, kims)
    await cluster.presses(FOREIGNER, en("consent-agree"))
    assert f"You have joined {LUCH}" in await cluster.presses(FOREIGNER, en("invitation-take"))


# The welcome


async def test_everybody_is_welcomed_once_and_the_email_proves_nothing(cluster: EmailWorld) -> None:
    await list_by_email(cluster, ORLOVA, ORLOVAS_EMAIL, organisation=LUCH)
    await list_by_email(cluster, "Ким Олег", None, organisation=LUCH)
    waiting = await open_organisation(cluster, ru("directory-invite"))
    assert ru("welcome-impossible") in waiting
    assert IMPLANT.name not in waiting
    await cluster.presses(ORGANISER, ru("welcome-everybody", count=1))
    [welcome] = emails_to(cluster, ORLOVAS_EMAIL)
    assert f"Вы — основной представитель организации {LAD}" in welcome
    assert LUCH in welcome
    assert "/login?email=orlova%40example.org" in welcome
    assert re.findall(r"start[=/]([\w-]+)", welcome) == ["email"]
    assert not any(
        ru_prefix("welcome-everybody", "count") in label for label in cluster.labels(ORGANISER)
    )


async def test_a_welcome_that_was_sent_is_only_offered_for_repeating(cluster: EmailWorld) -> None:
    await list_by_email(cluster, "Ким Олег", "kim@example.org", organisation=LUCH)
    await open_person(cluster, LUCH, "Ким Олег", ru("welcome-send"))
    assert ru("welcome-send") not in await cluster.all_labels(ORGANISER)
    await cluster.presses(ORGANISER, ru("welcome-again"))
    assert len(emails_to(cluster, "kim@example.org")) == 2


async def test_somebody_listed_during_a_ballot_hears_of_it_once(
    cluster: EmailWorld,
) -> None:
    await send_vote(cluster)
    await add_person(cluster, LAD, "Ким Олег, kim@example.org")
    await cluster.presses(ORGANISER, ru("welcome-send"))
    notice, welcome = emails_to(cluster, "kim@example.org")  # ballots go first
    assert QUESTION in notice
    assert QUESTION not in welcome


async def test_a_ballots_preview_names_who_has_only_a_contact_to_reach(cluster: EmailWorld) -> None:
    await list_by_email(cluster, None, OFFICE, organisation=LUCH, role=ListingRole.CONTACT)
    preview = await compose_vote(cluster)
    assert LUCH in preview
    assert LAD not in preview


async def test_corrections_before_the_welcome_send_nothing(cluster: EmailWorld) -> None:
    await open_organisation(
        cluster,
        LAD,
        ru("organisation-change-status"),
        ru("organisation-status-observes"),
        ru("status-remove-vote"),
    )
    assert cluster.mail.received == []
    await open_organisation(cluster, ru("directory-invite"), ru("welcome-everybody", count=1))
    await open_organisation(
        cluster,
        LAD,
        ru("organisation-change-status"),
        ru("organisation-status-votes"),
        ru("form-send-status"),
    )
    assert "право голоса" in emails_to(cluster, ORLOVAS_EMAIL)[1]


# Powers of attorney


async def enter_power(world: World, until: str) -> str:
    page = await telegram_user_browser(world, ANNA)
    await page.opens("/people/3")
    await page.presses(ru("record-edit"))
    fields = {
        "listing_power": "yes",
        "listing_power_number": "7/26",
        "listing_power_date": "2026-01-12",
    }
    await page.attaches("scan.pdf", listing_power_until=until, **fields)
    return await page.presses(ru("record-save"))


async def test_the_end_of_a_power_of_attorney_is_warned_of_once(cluster: EmailWorld) -> None:
    await add_colleague(cluster, IMPLANT)
    card = await enter_power(cluster, "2026-03-31")
    assert "доверенность № 7/26 от 12 января 2026 г., действует по 31 марта 2026" in card
    assert "scan.pdf" in card
    for days, warnings in ((14, 0), (2, 1), (30, 1)):
        cluster.clock.tick(days=days)
        await cluster.settle()
        for person in (ANNA, COLLEAGUE):
            assert str(cluster.messages(person)).count("истекает доверенность") == warnings
    assert "срок истёк" in await cluster.says(ANNA, "/organisation")


async def test_a_renewed_power_of_attorney_is_not_warned_of(cluster: EmailWorld) -> None:
    await add_colleague(cluster, IMPLANT)
    await enter_power(cluster, "2026-03-31")
    await enter_power(cluster, "2027-03-31")
    cluster.clock.tick(days=20)
    await cluster.settle()
    assert "истекает доверенность" not in str(cluster.messages(COLLEAGUE))


@pytest.mark.parametrize("is_still_listed", [True, False])
async def test_erasure_removes_a_listings_history_and_scan(
    cluster: EmailWorld, is_still_listed: bool
) -> None:
    await add_colleague(cluster, IMPLANT)
    await enter_power(cluster, "2026-03-31")
    card = (IMPLANT.short_name, "Напарник")
    await edit(cluster, card, ru("label-listing_position"), "технолог")
    history = "SELECT old_value, new_value FROM changes WHERE subject_type = 'listing'"
    assert "главный инженер" in str(await cluster.rows(history))
    assert len(await cluster.rows("SELECT * FROM files")) == 1
    if not is_still_listed:
        await open_person(cluster, *card, ru("record-delete"), ru("record-delete-yes"))
    await cluster.says(COLLEAGUE, "/forget")
    await cluster.presses(COLLEAGUE, ru("erase-yes"))

    assert set(await cluster.rows(history)) == {(None, None)}
    assert await cluster.rows("SELECT * FROM files") == []
    stored = str(await cluster.rows("SELECT * FROM listings"))
    for personal in ("технолог", "7/26", "+73830000077"):
        assert personal not in stored


async def test_a_wrong_scan_is_deleted_when_it_is_replaced_or_taken_off(
    cluster: EmailWorld,
) -> None:
    await add_colleague(cluster, IMPLANT)
    await enter_power(cluster, "2027-03-31")
    page = await telegram_user_browser(cluster, ANNA)
    await page.opens("/people/3")
    await page.presses(ru("record-edit"))
    await page.attaches("right.pdf", content=b"%PDF-1.7 right")
    await page.presses(ru("record-save"))
    assert await cluster.rows("SELECT name FROM files") == [("right.pdf",)]
    await page.presses(ru("record-edit"))
    await page.saves(listing_power="no")
    assert await cluster.rows("SELECT name FROM files") == []


@pytest.mark.parametrize("ending", ["replacement", "organisation"])
async def test_a_scan_goes_with_its_listing(cluster: EmailWorld, ending: str) -> None:
    await add_colleague(cluster, IMPLANT)
    await enter_power(cluster, "2027-03-31")
    if ending == "replacement":
        await open_person(cluster, IMPLANT.short_name, "Напарник", ru("listing-replace"))
        await cluster.says(ORGANISER, "Ким Олег, kim@example.org")
        await cluster.presses(ORGANISER, ru("form-send-replacement"))
    else:
        await open_organisation(
            cluster, IMPLANT.short_name, ru("record-delete"), ru("record-delete-yes")
        )
    assert await cluster.rows("SELECT name FROM files") == []


# Limits and spellings


async def test_a_member_lists_only_so_many_people_a_day(
    cluster: EmailWorld, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.features.people.listings.services.MAX_LISTING_CHANGES_PER_DAY", 1)
    own = IMPLANT.short_name
    refusal = ru("daily-quota", limit=1)
    await add_person(cluster, own, "Ким Олег, kim@example.org", person=ANNA)
    shown = await edit(cluster, (own, "Ким Олег"), ru("label-listing_email"), "k@x.example", ANNA)
    assert refusal in shown + cluster.alert(ANNA)
    shown = await add_person(cluster, own, "Ли Пётр, li@example.org", person=ANNA)
    assert refusal in shown + cluster.alert(ANNA)
    await add_person(cluster, own, "Пак Яна, pak@example.org")
    assert len(await list_people(cluster, own)) == 3


async def test_another_spelling_on_a_card_ends_no_listing(cluster: EmailWorld) -> None:
    await list_by_email(cluster, "Ким Олег", "kim@yandex.ru", organisation=LUCH)
    shown = await edit(cluster, (LUCH, "Ким Олег"), ru("label-listing_email"), "kim@ya.ru")
    assert ru("listing-same-mailbox", email="kim@ya.ru", listed="kim@yandex.ru") in shown
    assert await cluster.rows("SELECT 1 FROM listings WHERE ended_at IS NOT NULL") == []


async def test_a_cluster_with_mail_offers_the_welcome(cluster: EmailWorld) -> None:
    card = await add_person(cluster, LAD, "Ким Олег, kim@example.org")
    assert "Писем не будет" not in card
    assert ru("welcome-send") in cluster.labels(ORGANISER)


async def test_a_cluster_without_mail_asks_for_an_invitation_despite_an_email(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, IMPLANT, person=ANNA)
    card = await add_person(world, IMPLANT.short_name, "Ким Олег, kim@example.org")
    assert "Писем не будет" in card
    assert "передайте человеку приглашение" in card


@pytest.mark.parametrize(
    ("organisation", "name", "warning"),
    [
        (IMPLANT.short_name, IMPLANT.name, f"⚠️ {IMPLANT.name} потеряет доступ"),
        (LAD, ORLOVA, f"⚠️ {ORLOVA} больше не будет получать письма на {ORLOVAS_EMAIL}"),
        (LUCH, "Ким Олег", ""),
    ],
)
async def test_a_new_email_is_warned_of_only_if_somebody_loses_by_it(
    cluster: EmailWorld, organisation: str, name: str, warning: str
) -> None:
    await list_by_email(cluster, "Ким Олег", None, organisation=LUCH)
    await open_person(cluster, organisation, name, ru("record-edit"), ru("label-listing_email"))
    review = await cluster.says(ORGANISER, "new@example.org")
    assert warning in review
    assert ("⚠️" in review) == bool(warning)


async def test_an_observers_representative_is_not_said_to_vote(cluster: EmailWorld) -> None:
    await cluster.execute("UPDATE organisations SET status = 'observes'")
    assert "голосует" not in (await open_person(cluster, LAD, ORLOVA)).lower()
