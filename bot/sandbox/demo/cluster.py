"""Seeds the demo cluster by scripting its users' conversations with the bot."""

from __future__ import annotations

import json
from dataclasses import dataclass, fields
from datetime import date, datetime, time, timedelta
from functools import partial
from pathlib import Path
from typing import Literal

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.groups.services import make_code
from bot.features.people.listings.services import add_listing, list_person
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
    PowerOfAttorney,
)
from bot.features.people.organisations.services import add_organisation
from bot.framework.i18n import Language
from bot.lib.address import email_address, telegram_address
from bot.lib.parsing.phone_and_email import parse_phone
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import activities
from bot.sandbox.demo.assembly import AssemblyScript
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.cooperation import seed_links, seed_projects
from bot.sandbox.demo.documents import seed_strategy
from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.sandbox.telegram.fake import FakeTelegram
from storage.store import Store

ORGANISERS = (1001, 1002)
NEWCOMER, ENGLISH_NEWCOMER = 3001, 3002
OUTSIDER = 3004
"""Is in the cluster's group, but has nothing to do with the cluster."""
REPRESENTATIVE_ID_BASE = 2000
MILESTONE_OWNERS = ("org-01", "org-23", "org-25")
EMAIL_ONLY_PARTICIPANT = "org-26"
"""Its representative is listed by email and has never signed in."""
CONTACT, CONTACT_ORGANISATION = 3003, "org-02"
BEFORE_FIRST_ASSEMBLY = timedelta(days=15)
"""When the participants are listed and invited to it."""
POWER_OF_ATTORNEY_DURATION = timedelta(days=200)
GROUP_MESSAGES = 4
"""What the bot sends to the newly connected group: its answer and three cards."""


@dataclass(frozen=True)
class DemoParticipant:
    """A demo organisation and its representative. Fields are keys of participants.json."""

    id: str
    inn: str
    ogrn: str
    kpp: str
    full_name: str
    short_name: str
    legal_form: str
    cluster_role: str
    specialisation: str
    offers: str
    needs: str
    address: str
    name: str
    """The representative's full name."""
    position: str
    phone: str
    email: str
    status: Literal["listed", "applied", "draft"]
    """A participant, an applicant, or somebody who has left an application unfinished."""
    voting: bool
    power_number: str = ""
    """Of the power of attorney; empty, like its ISO dates, for the head of the organisation."""
    power_date: str = ""
    power_until: str = ""

    @property
    def number(self) -> int:
        """The numeric part of the id: 1 for "org-01"."""
        return int(self.id.removeprefix("org-"))

    @property
    def person(self) -> int:
        """The representative's Telegram user id."""
        return REPRESENTATIVE_ID_BASE + self.number

    @property
    def details(self) -> OrganisationDetails:
        values = {
            field.name: getattr(self, field.name, None) for field in fields(OrganisationDetails)
        }
        return OrganisationDetails(**{key: value for key, value in values.items() if value})


def load_participants(language: Language = Language.RU) -> list[DemoParticipant]:
    """Read the demo organisations from participants.json."""
    rows = json.loads(Path(__file__).with_name("participants.json").read_text(encoding="utf-8"))
    for row in rows:
        row.update(row.pop("texts")[language])
    return [DemoParticipant(**row) for row in rows]


def representative_emails() -> dict[int, str]:
    """Return the demo representatives' email addresses by Telegram user id."""
    return {participant.person: participant.email for participant in load_participants()}


def create_accounts(driver: ChatDriver) -> None:
    """Create the demo's Telegram accounts and group chat; nobody starts the bot yet."""
    content, participants = load_content(driver.language), load_participants(driver.language)
    for user_id, account in (content.accounts | {p.person: p for p in participants}).items():
        first, last = account.name.split()
        language = Language.EN if user_id == ENGLISH_NEWCOMER else driver.language
        driver.telegram.add_person(first, last_name=last, language_code=language, person_id=user_id)
    everybody = list(driver.telegram.data.people)
    driver.telegram.add_group(content.group_title, everybody, kind="supergroup", with_bot=False)


def find_group(telegram: FakeTelegram) -> int:
    """Return the chat id of the demo's group, which the first organiser owns."""
    return next(chat.id for chat in telegram.data.chats.values() if chat.kind != "private")


async def seed_cluster(driver: ChatDriver, clock: SandboxClock) -> None:
    """Simulate the past weeks: participants, meetings, ballots and a road map.

    The clock is set back first and restored at the end.
    """
    offset, now = clock.offset, clock.now().astimezone(driver.app.context.zone)
    dates = activities.plan_dates(now.date(), driver.app.context.calendar)
    participants = load_participants(driver.language)
    listed = [p for p in participants if p.status == "listed"]
    in_telegram = [p for p in listed if p.id != EMAIL_ONLY_PARTICIPANT]
    others = [p for p in participants if p.status != "listed"]
    listing_day = dates.first_assembly - BEFORE_FIRST_ASSEMBLY
    clock.offset -= now - datetime.combine(listing_day, time(10), now.tzinfo)
    driver.app.context.availability.up_since = clock.now()  # or the past would count as an outage
    for user_id in (*ORGANISERS, *(p.person for p in in_telegram), CONTACT):
        await start_and_consent(driver, user_id)
    await driver.app.database.transaction(partial(_list_participants, driver, listed))
    await driver.all_say(dict.fromkeys((*(p.person for p in in_telegram), CONTACT), "/menu"))
    members = {p.id: (p.person, p.short_name) for p in in_telegram}
    names = {p.id: p.name for p in in_telegram}
    assembly = AssemblyScript(driver, clock, dates, ORGANISERS[0], members, names)
    await assembly.seed_past_meetings()
    await assembly.wait_until(dates.preparation, time(10))
    await seed_links(driver, members)
    await seed_projects(driver, ORGANISERS[0], members, year=now.year)
    await _seed_activities(driver, in_telegram, clock, dates)
    await assembly.call_second_assembly()
    await assembly.open_legal_form_ballot()
    await assembly.send_date_poll()
    await _connect_group(driver, clock, in_telegram[0].person)
    clock.offset = offset - timedelta(days=1)
    await driver.settle()
    clock.advance(timedelta(minutes=1))
    await driver.settle()
    for user_id in driver.telegram.data.people:
        driver.telegram.mark_read(user_id)
        driver.telegram.mark_read(user_id, find_group(driver.telegram))
    for participant in others:
        await start_and_consent(driver, participant.person)
        user_id, submit = participant.person, participant.status == "applied"
        await apply_for(driver, participant, user_id=user_id, submit=submit)
        driver.telegram.mark_read(user_id)
        clock.advance(timedelta(hours=5))
    clock.offset = offset
    await driver.settle()  # or what fell due this morning would be reported as late


def _list_participants(driver: ChatDriver, listed: list[DemoParticipant], store: Store) -> None:
    """Add the participants as the first organiser. Most people have both Telegram and email."""
    request, now = driver.request_of(store, ORGANISERS[0]), driver.telegram.now()
    for participant in listed:
        status = OrganisationStatus.VOTES if participant.voting else OrganisationStatus.OBSERVES
        organisation_id = add_organisation(request, participant.details, status)
        details = _listing_details(participant, request.today)
        if person := store.people.find_by_address(telegram_address(participant.person)):
            store.people.add_verified_identity(person.id, email_address(participant.email), now)
            add_listing(request, organisation_id, person.id, ListingRole.MAIN, details)
        else:
            list_person(request, organisation_id, ListingRole.MAIN, details)
        contact = store.people.find_by_address(telegram_address(CONTACT))
        if contact and participant.id == CONTACT_ORGANISATION:
            add_listing(request, organisation_id, contact.id, ListingRole.CONTACT, ListingDetails())


def _listing_details(participant: DemoParticipant, today: date) -> ListingDetails:
    power = None
    if participant.power_number:
        power = PowerOfAttorney(participant.power_number, today, today + POWER_OF_ATTORNEY_DURATION)
    phone = parse_phone(participant.phone)
    return ListingDetails(participant.name, participant.email, participant.position, phone, power)


async def _seed_activities(
    driver: ChatDriver,
    in_telegram: list[DemoParticipant],
    clock: SandboxClock,
    dates: activities.DemoDates,
) -> None:
    organiser_id = ORGANISERS[1]
    today = clock.now().astimezone(driver.app.context.zone)
    user_ids = [participant.person for participant in in_telegram]
    owners = [p.short_name for p in in_telegram if p.id in MILESTONE_OWNERS]
    await driver.app.database.transaction(
        lambda store: activities.seed_roadmap(
            driver.request_of(store, ORGANISERS[0]), owners, dates
        )
    )
    await seed_strategy(driver, organiser_id, user_ids[1:], today=today.date())
    await activities.seed_announcement(driver, organiser_id)
    await driver.settle()
    await activities.seed_inbox(driver, in_telegram[3].person)


async def _connect_group(driver: ChatDriver, clock: SandboxClock, member_id: int) -> None:
    """Connect the group after a member's question there; the bot posts the current cards."""
    telegram, chat_id = driver.telegram, find_group(driver.telegram)
    question, answer = load_content(driver.language).group_talk
    telegram.say(member_id, question, chat_id=chat_id)
    telegram.say(ORGANISERS[0], answer, chat_id=chat_id)
    code = await driver.app.database.read(
        lambda store: make_code(driver.request_of(store, ORGANISERS[0]), ASSEMBLY_ID)
    )
    link = f"{driver.app.context.identity.link}?startgroup={code}"
    telegram.open_link(ORGANISERS[0], link, chat_id=chat_id)
    for _ in range(GROUP_MESSAGES):  # they are sent some seconds apart
        await driver.settle()
        clock.advance(timedelta(seconds=15))


async def start_and_consent(
    driver: ChatDriver, user_id: int, *, language: Language | None = None
) -> None:
    """Send /start, then choose the language and give consent if the bot offers to."""
    language = language or driver.language
    await driver.starts(user_id)
    if button_label(driver, f"language-{language}") in driver.labels(user_id):
        await driver.presses_keys(user_id, f"language-{language}")
    if button_label(driver, "consent-agree", language) in driver.labels(user_id):
        await driver.presses(user_id, button_label(driver, "consent-agree", language))


async def apply_for(
    driver: ChatDriver, participant: DemoParticipant, *, user_id: int, submit: bool = True
) -> None:
    """Fill in an application by pasting company details, starting from the main menu.

    If `submit` is false, stop after the organisation's details and leave a draft.
    """
    await driver.presses_keys(user_id, "menu-apply")
    await driver.says(user_id, requisites_text(participant, driver.language))
    await driver.presses_keys(user_id, f"cluster-role-{participant.cluster_role}")
    if submit:
        await driver.says(user_id, f"{participant.name}, {participant.position}")
        await driver.says(user_id, participant.phone)
        await driver.presses_keys(user_id, "form-send-application")


def requisites_text(participant: DemoParticipant, language: Language = Language.RU) -> str:
    """Return the organisation's legal details as "label: value" lines."""
    labels = load_content(language).requisite_labels
    lines = {label: getattr(participant, field) for field, label in labels.items()}
    return "\n".join(f"{label}: {value}" for label, value in lines.items() if value)


def account_descriptions(language: Language) -> dict[int, str]:
    """Return a one-line description of each demo account by user id."""
    accounts = load_content(language).accounts
    descriptions = {user_id: account.description for user_id, account in accounts.items()}
    return descriptions | {p.person: p.short_name for p in load_participants(language)}
