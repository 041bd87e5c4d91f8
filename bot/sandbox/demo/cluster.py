"""Seeds the demo cluster by scripting its users' conversations with the bot."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import dataclass, fields, replace
from datetime import date, datetime, timedelta
from functools import cache, partial
from pathlib import Path
from typing import Literal

from bot.features.assembly.models import ASSEMBLY_ID
from bot.features.groups.services import make_code
from bot.features.home import weekly_note
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.listings.services import add_listing, list_person
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
    PowerOfAttorney,
)
from bot.features.people.organisations.services import add_organisation
from bot.framework.i18n import LANGUAGE_LABELS, Language, refusal_text
from bot.framework.request import Context
from bot.lib.address import email_address, telegram_address
from bot.lib.parsing.phone_and_email import parse_phone
from bot.lib.refusal import Refusal
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import activities
from bot.sandbox.demo.assembly import AssemblyScript
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.dates import MORNING, plan_dates
from bot.sandbox.demo.driver import ChatDriver, StepRefusedError, StrictDriver, button_label
from bot.sandbox.demo.scene import Moment, Scene
from bot.sandbox.telegram.fake import FakeTelegram
from storage.store import Store

ORGANISERS = (1001, 1002)
"""The organisers' Telegram ids. The other people below are named by their Telegram ids too."""
NEWCOMER = 3001
ENGLISH_NEWCOMER = 3002
OUTSIDER = 3004
"""Somebody who is in the cluster's group, but has nothing to do with the cluster."""
REPRESENTATIVE_ID_BASE = 2000
"""Added to a participant's number to give the Telegram id of its representative."""
MILESTONE_OWNERS = ("org-01", "org-23", "org-25")
EMAIL_ONLY_PARTICIPANT = "org-26"
"""The participant whose representative is listed by email and has never signed in."""
CONTACT = 3003
CONTACT_ORGANISATION = "org-02"
POWER_OF_ATTORNEY_DURATION = timedelta(days=200)
GROUP_MESSAGES = 4
"""How many messages the bot sends to the newly connected group: its answer and three cards."""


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
    """The power of attorney's number. It and its ISO dates are empty for an organisation's head."""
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
        values = {}
        for field in fields(OrganisationDetails):
            value = getattr(self, field.name, None)
            if value:
                values[field.name] = value
        return OrganisationDetails(**values)


def load_participants(language: Language = Language.RU) -> list[DemoParticipant]:
    """Read the demo organisations from participants.json."""
    rows = json.loads(Path(__file__).with_name("participants.json").read_text(encoding="utf-8"))
    for row in rows:
        row.update(row.pop("texts")[language])
    return [DemoParticipant(**row) for row in rows]


@cache
def _representative_emails() -> dict[int, str]:
    return {participant.person: participant.email for participant in load_participants()}


def mailbox_address(user_id: int) -> str:
    """Return the address of the mailbox that the sandbox shows beside this Telegram account."""
    return _representative_emails().get(user_id, f"p{user_id}@example.org")


def is_demo_address(address: str) -> bool:
    """Return whether `mailbox_address` gives this address to some account."""
    is_numbered = re.fullmatch(r"p\d+@example\.org", address) is not None
    return is_numbered or address in _representative_emails().values()


def add_mailbox_addresses(store: Store, now: datetime) -> None:
    """Let the organisers, the contact and the applicants sign in with their mailboxes too.

    Whoever has an email address keeps it. The newcomers are unknown to the bot, and stay so.
    """
    for user_id in (*ORGANISERS, CONTACT, *_representative_emails()):
        if person := store.people.find_by_address(telegram_address(user_id)):
            address = email_address(mailbox_address(user_id))
            store.people.add_verified_identity(person.id, address, now)


def create_accounts(driver: ChatDriver) -> None:
    """Create the demo's Telegram accounts and group chat; nobody starts the bot yet."""
    content = load_content(driver.language)
    names = {user_id: account.name for user_id, account in content.accounts.items()}
    for participant in load_participants(driver.language):
        names[participant.person] = participant.name
    for user_id, name in names.items():
        first, last = name.rsplit(maxsplit=1)
        language = Language.EN if user_id == ENGLISH_NEWCOMER else driver.language
        driver.telegram.add_person(first, last_name=last, language_code=language, person_id=user_id)
    everybody = list(driver.telegram.data.people)
    driver.telegram.add_group(content.group_title, everybody, kind="supergroup", with_bot=False)


def find_group(telegram: FakeTelegram) -> int:
    """Return the chat id of the demo's group, which the first organiser owns."""
    groups = [chat for chat in telegram.data.chats.values() if chat.kind != "private"]
    return groups[0].id


async def seed_cluster(
    driver: ChatDriver,
    clock: SandboxClock,
    on_progress: Callable[[int], None] = lambda _percent: None,
) -> None:
    """Simulate the past weeks: participants, meetings, ballots and a road map.

    The clock is set back first and restored at the end. After each part of the story,
    `on_progress` gets the approximate percentage of the work that is done.

    Raises:
        StepRefusedError: At the first step that the bot refuses.
    """
    strict_driver = StrictDriver(driver.app, driver.telegram, driver.language)
    try:
        await _play_script(strict_driver, clock, on_progress)
    except Refusal as refusal:  # from a step that calls a service directly
        translator = driver.app.context.renderer.translator
        reason = translator.to_plain_text(refusal_text(refusal), driver.language)
        raise StepRefusedError(f'the bot answered "{reason}"') from refusal


async def _play_script(
    driver: ChatDriver, clock: SandboxClock, on_progress: Callable[[int], None]
) -> None:
    original_offset = clock.offset
    now = clock.now().astimezone(driver.app.context.zone)
    body = await driver.app.database.read(lambda store: store.bodies.get(ASSEMBLY_ID))
    dates = plan_dates(now.date(), driver.app.context.calendar, body)
    everybody = load_participants(driver.language)
    listed = [participant for participant in everybody if participant.status == "listed"]
    applicants = [participant for participant in everybody if participant.status != "listed"]
    in_telegram = [member for member in listed if member.id != EMAIL_ONLY_PARTICIPANT]
    scene = Scene(
        driver,
        clock,
        dates,
        ORGANISERS,
        short_names={member.id: member.short_name for member in listed},
        members={member.id: (member.person, member.short_name) for member in in_telegram},
    )

    clock.offset -= now - datetime.combine(dates.listing, MORNING, now.tzinfo)
    driver.app.context.availability.up_since = clock.now()  # or the past would count as an outage
    await driver.app.database.transaction(partial(_start_weekly_notes, driver))
    member_user_ids = [member.person for member in in_telegram] + [CONTACT]
    for user_id in (*ORGANISERS, *member_user_ids):
        await start_and_consent(driver, user_id)
    on_progress(5)
    await driver.app.database.transaction(partial(_list_participants, driver, listed))
    await scene.let_plugins_act(Moment.PARTICIPANTS_LISTED)
    await driver.app.database.transaction(partial(_describe_cluster, driver))
    await driver.all_say(dict.fromkeys(member_user_ids, "/menu"))
    on_progress(10)

    assembly = AssemblyScript(
        driver,
        clock,
        dates,
        secretary=ORGANISERS[0],
        telegram_ids={member.id: member.person for member in in_telegram},
        short_names={member.id: member.short_name for member in in_telegram},
        representatives={member.id: member.name for member in in_telegram},
    )
    await assembly.seed_past_meetings(on_progress)
    on_progress(70)

    await assembly.wait_until(dates.preparation, MORNING)
    await scene.let_plugins_act(Moment.FIRST_MEETINGS_HELD)
    await _seed_activities(scene, in_telegram)
    on_progress(80)
    await assembly.hold_anonymous_poll()
    await assembly.call_second_assembly()
    on_progress(85)
    await assembly.open_legal_form_ballot()
    await scene.let_plugins_act(Moment.BALLOT_OPENED)
    on_progress(90)
    await assembly.send_date_poll()
    await _connect_group(driver, clock, in_telegram[0].person)
    on_progress(95)

    clock.offset = original_offset - timedelta(days=1)
    await _seed_last_day(driver, clock, applicants)
    clock.offset = original_offset
    await scene.let_plugins_act(Moment.TODAY)
    await driver.settle()  # or what fell due this morning would be reported as late
    on_progress(100)


async def _seed_last_day(
    driver: ChatDriver, clock: SandboxClock, applicants: list[DemoParticipant]
) -> None:
    """Deliver what is due and mark all chats as read; then let the applicants apply."""
    await driver.settle()
    clock.advance(timedelta(minutes=1))
    await driver.settle()
    for user_id in driver.telegram.data.people:
        driver.telegram.mark_read(user_id)
        driver.telegram.mark_read(user_id, find_group(driver.telegram))
    for applicant in applicants:
        user_id = applicant.person
        await start_and_consent(driver, user_id)
        await apply_for(driver, applicant, user_id=user_id, submit=applicant.status == "applied")
        driver.telegram.mark_read(user_id)
        clock.advance(timedelta(hours=5))


def _start_weekly_notes(driver: ChatDriver, store: Store) -> None:
    """Let the organisers get their notes in the simulated past too."""
    weekly_note.ensure_scheduled(Context(driver.telegram.now(), store, driver.app.context))


def _describe_cluster(driver: ChatDriver, store: Store) -> None:
    """Fill in the website's front page."""
    cluster = driver.app.context.cluster
    content = load_content(driver.language)
    cluster.save(store, replace(cluster.get(), front_text=content.front_text, shows_figures=True))


def _list_participants(driver: ChatDriver, listed: list[DemoParticipant], store: Store) -> None:
    """Add the participants as the first organiser. Most people have both Telegram and email."""
    request = driver.request_of(store, ORGANISERS[0])
    now = driver.telegram.now()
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


async def _seed_activities(scene: Scene, in_telegram: list[DemoParticipant]) -> None:
    """Seed the road map, an announcement and a reply to it."""
    driver = scene.driver
    organiser_id = ORGANISERS[1]
    owners = [member.short_name for member in in_telegram if member.id in MILESTONE_OWNERS]

    def seed_roadmap(store: Store) -> None:
        activities.seed_roadmap(driver.request_of(store, ORGANISERS[0]), owners, scene.dates)

    await driver.app.database.transaction(seed_roadmap)
    await scene.let_plugins_act(Moment.ROADMAP_DRAWN)
    await activities.seed_announcement(driver, organiser_id)
    await driver.settle()
    await activities.seed_inbox(driver, in_telegram[3].person)


async def _connect_group(driver: ChatDriver, clock: SandboxClock, member_id: int) -> None:
    """Connect the group after a member's question there; the bot posts the current cards."""
    telegram = driver.telegram
    chat_id = find_group(telegram)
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
    language_label = button_label(driver, LANGUAGE_LABELS[language].key)
    if language_label in driver.labels(user_id):
        await driver.presses(user_id, language_label)
    consent_label = button_label(driver, "consent-agree", language)
    if consent_label in driver.labels(user_id):
        await driver.presses(user_id, consent_label)


async def apply_for(
    driver: ChatDriver, participant: DemoParticipant, *, user_id: int, submit: bool = True
) -> None:
    """Fill in an application by pasting company details, starting from the main menu.

    If `submit` is false, stop after the organisation's details and leave a draft.
    """
    await driver.presses_keys(user_id, "newcomer-apply")
    await driver.says(user_id, requisites_text(participant, driver.language))
    await driver.presses_keys(user_id, CLUSTER_ROLE_LABELS[participant.cluster_role].key)
    if submit:
        await driver.says(user_id, f"{participant.name}, {participant.position}")
        await driver.says(user_id, participant.phone)
        await driver.presses_keys(user_id, "form-send-application")


def requisites_text(participant: DemoParticipant, language: Language = Language.RU) -> str:
    """Return the organisation's legal details as "label: value" lines."""
    labels = load_content(language).requisite_labels
    lines = []
    for field, label in labels.items():
        value = getattr(participant, field)
        if value:
            lines.append(f"{label}: {value}")
    return "\n".join(lines)


def account_descriptions(language: Language) -> dict[int, str]:
    """Return a one-line description of each demo account by user id."""
    accounts = load_content(language).accounts
    descriptions = {user_id: account.description for user_id, account in accounts.items()}
    for participant in load_participants(language):
        descriptions[participant.person] = participant.short_name
    return descriptions
