"""Seeds the demo cluster by scripting its users' conversations with the bot."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from pathlib import Path

from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import activities
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.documents import seed_strategy
from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.sandbox.demo.links import seed_links
from bot.sandbox.demo.projects import seed_projects
from bot.ui.i18n import Language

ORGANISERS = (1001, 1002)
NEWCOMER, ENGLISH_NEWCOMER = 3001, 3002
REPRESENTATIVE_ID_BASE = 2000
MILESTONE_OWNERS = ("org-01", "org-23", "org-25")
UNTIL_REVIEW, UNTIL_NEXT_APPLICATION = timedelta(hours=3), timedelta(hours=9)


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
    head_position: str
    position: str
    phone: str
    email: str
    authority: str
    """Is "head" if the representative needs no power of attorney."""
    proxy_number: str
    proxy_date: str
    proxy_until: str
    status: str
    """Is "confirmed" (accepted) or "pending" (submitted); anything else leaves a draft."""
    voting: bool

    @property
    def number(self) -> int:
        """The numeric part of the id: 1 for "org-01"."""
        return int(self.id.removeprefix("org-"))

    @property
    def person(self) -> int:
        """The representative's Telegram user id."""
        return REPRESENTATIVE_ID_BASE + self.number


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
    driver.telegram.add_group(content.group_title, [*ORGANISERS, participants[0].person])


async def seed_cluster(driver: ChatDriver, clock: SandboxClock) -> None:
    """Simulate the past weeks: applications, a road map, a meeting and ballots.

    The clock is set back first and restored at the end.
    """
    offset, now = clock.offset, clock.now().astimezone(driver.app.context.zone)
    dates = activities.plan_dates(now.date(), driver.app.context.calendar)
    confirmed = [p for p in load_participants(driver.language) if p.status == "confirmed"]
    others = [p for p in load_participants(driver.language) if p.status != "confirmed"]
    prepared_at = datetime.combine(dates.preparation, time(10), now.tzinfo)
    clock.offset -= now - prepared_at + len(confirmed) * (UNTIL_REVIEW + UNTIL_NEXT_APPLICATION)
    for account_id in ORGANISERS:
        await start_and_consent(driver, account_id)
    for index, participant in enumerate(confirmed):
        await start_and_consent(driver, participant.person)
        await apply_for(driver, participant, user_id=participant.person, today=clock.now().date())
        clock.advance(UNTIL_REVIEW)
        organiser_id = ORGANISERS[index % len(ORGANISERS)]
        await _accept_application(driver, organiser_id=organiser_id, is_voting=participant.voting)
        clock.advance(UNTIL_NEXT_APPLICATION)
    await seed_links(driver, {p.id: (p.person, p.short_name) for p in confirmed})
    await _seed_activities(driver, confirmed, clock, dates)
    clock.offset = offset - timedelta(days=1)
    await driver.settle()
    user_ids = [participant.person for participant in confirmed]
    await activities.seed_date_poll(driver, ORGANISERS[0], user_ids, after=dates.second_assembly)
    clock.advance(timedelta(minutes=1))
    await driver.settle()
    for user_id in driver.telegram.data.people:
        driver.telegram.mark_read(user_id)
    for participant in others:
        await start_and_consent(driver, participant.person)
        submit = participant.status == "pending"
        user_id, today = participant.person, clock.now().date()
        await apply_for(driver, participant, user_id=user_id, today=today, submit=submit)
        driver.telegram.mark_read(user_id)
        clock.advance(timedelta(hours=5))
    clock.offset = offset


async def _seed_activities(
    driver: ChatDriver,
    confirmed: list[DemoParticipant],
    clock: SandboxClock,
    dates: activities.DemoDates,
) -> None:
    first_organiser_id, second_organiser_id = ORGANISERS
    today = clock.now().astimezone(driver.app.context.zone)
    user_ids = [participant.person for participant in confirmed]
    voter_ids = [participant.person for participant in confirmed if participant.voting]
    owners = [p.short_name for p in confirmed if p.id in MILESTONE_OWNERS]
    members = {p.id: (p.person, p.short_name) for p in confirmed}
    await seed_projects(driver, members, {p.id: p.needs for p in confirmed}, year=today.year)
    await activities.seed_roadmap(driver, first_organiser_id, owners, dates)
    await seed_strategy(driver, first_organiser_id, user_ids[1:], today=today.date())
    await activities.seed_announcement(driver, first_organiser_id)
    await activities.seed_meeting(driver, second_organiser_id, user_ids, day=dates.second_assembly)
    await activities.seed_agenda_ballot(driver, second_organiser_id)
    await activities.seed_legal_entity_ballot(driver, second_organiser_id, voter_ids, today=today)
    await activities.seed_selection_ballots(driver, first_organiser_id, voter_ids, today=today)
    clock.advance(timedelta(hours=2))
    await driver.settle()
    await activities.seed_legal_form_ballot(
        driver, first_organiser_id, voter_ids, last_day=dates.poll_end
    )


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
    driver: ChatDriver,
    participant: DemoParticipant,
    *,
    user_id: int,
    today: date,
    submit: bool = True,
) -> None:
    """Fill in a membership application, starting from the main menu.

    If `submit` is false, stop after the organisation's details and leave a draft.
    """
    await driver.presses_keys(user_id, "menu-apply")
    await fill_organisation_details(driver, participant, user_id=user_id)
    if submit:
        await fill_representative_details(driver, participant, user_id=user_id, today=today)
        await driver.presses_keys(user_id, "form-send-application")


async def fill_organisation_details(
    driver: ChatDriver, participant: DemoParticipant, *, user_id: int
) -> None:
    """Answer the application's questions on requisites, cluster role and specialisation."""
    await driver.says(user_id, requisites_text(participant, driver.language))
    await driver.presses_keys(user_id, "requisites-yes")
    if button_label(driver, "legal-form-ooo") in driver.labels(user_id):  # not clear from the name
        await driver.presses_keys(user_id, f"legal-form-{participant.legal_form}")
    await driver.presses_keys(user_id, f"cluster-role-{participant.cluster_role}")
    await driver.says(
        user_id, "\n".join(filter(None, (participant.specialisation, participant.offers)))
    )


def requisites_text(participant: DemoParticipant, language: Language = Language.RU) -> str:
    """Return the organisation's legal details as "label: value" lines."""
    labels = load_content(language).requisite_labels
    lines = {label: getattr(participant, field) for field, label in labels.items()}
    return "\n".join(f"{label}: {value}" for label, value in lines.items() if value)


async def fill_representative_details(
    driver: ChatDriver, participant: DemoParticipant, *, user_id: int, today: date
) -> None:
    """Answer the application's questions on name, position, authority, phone and email."""
    is_head = participant.authority == "head"
    await driver.says(
        user_id,
        f"{participant.name}, {participant.head_position if is_head else participant.position}",
    )
    if not is_head:
        issued, until = today - timedelta(days=20), today + timedelta(days=180)
        template = load_content(driver.language).power_of_attorney
        await driver.says(
            user_id, template.format(number=participant.proxy_number, issued=issued, until=until)
        )
        await driver.presses_keys(user_id, "form-skip")
    await driver.shares_contact(user_id, participant.phone)
    await driver.says(user_id, participant.email)


async def _accept_application(driver: ChatDriver, *, organiser_id: int, is_voting: bool) -> None:
    """Accept the newest application. Public authorities become observers automatically."""
    may_observe = button_label(driver, "review-accept-observing") in driver.labels(organiser_id)
    key = "review-accept-observing" if may_observe and not is_voting else "review-accept"
    await driver.presses_keys(organiser_id, key)


def account_descriptions(language: Language) -> dict[int, str]:
    """Return a one-line description of each demo account by user id."""
    accounts = load_content(language).accounts
    descriptions = {user_id: account.description for user_id, account in accounts.items()}
    return descriptions | {p.person: p.short_name for p in load_participants(language)}
