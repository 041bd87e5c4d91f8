"""Seeds the demo cluster by scripting its users' conversations with the bot."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path

from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.activities import (
    seed_agenda_ballot,
    seed_legal_entity_ballot,
    seed_legal_form_ballot,
    seed_meeting,
    seed_roadmap,
)
from bot.sandbox.demo.driver import ChatDriver, button_label
from bot.ui.i18n import Language

ORGANISERS = {1001: ("Ольга", "Секретарёва"), 1002: ("Пётр", "Кластеров")}
NEWCOMERS = {3001: ("Нина", "Новичкова", "ru"), 3002: ("John", "Newcomer", "en")}
COLLEAGUE_ID = 3003
REPRESENTATIVE_ID_BASE = 2000
HISTORY_DURATION = timedelta(days=15)
APPLICATIONS_PER_APPROVAL_ROUND = 4
REPRESENTATIVE_NAMES = (
    "Анна Демидова",
    "Борис Заречный",
    "Вера Полевая",
    "Глеб Северцев",
    "Дарья Ключевская",
    "Егор Лугов",
    "Жанна Берёзкина",
    "Захар Морозов",
    "Инна Соколова",
    "Кирилл Ветров",
    "Лидия Рощина",
    "Олег Образцов",
    "Мария Садовая",
    "Никита Озеров",
    "Оксана Тихая",
    "Павел Каменев",
    "Раиса Светлова",
    "Семён Дубов",
    "Тамара Речная",
    "Ульяна Снежная",
    "Фёдор Горный",
    "Харитон Лесной",
    "Цветана Яркая",
    "Эдуард Степной",
    "Юлия Вольная",
    "Яков Майский",
)


@dataclass(frozen=True)
class DemoParticipant:
    """A demo organisation and its representative. Fields are keys of participants.json."""

    id: str
    inn: str
    ogrn: str
    kpp: str
    full_name: str
    short_name: str
    short_name_en: str
    legal_form: str
    cluster_role: str
    specialisation: str
    offers: str
    needs: str
    address: str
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

    @property
    def name(self) -> str:
        """The representative's full name."""
        return REPRESENTATIVE_NAMES[self.number - 1]


def load_participants() -> list[DemoParticipant]:
    """Read the demo organisations from participants.json."""
    rows = json.loads(Path(__file__).with_name("participants.json").read_text(encoding="utf-8"))
    return [DemoParticipant(**row) for row in rows]


def representative_emails() -> dict[int, str]:
    """Return the demo representatives' email addresses by Telegram user id."""
    return {participant.person: participant.email for participant in load_participants()}


def create_accounts(driver: ChatDriver) -> None:
    """Create the demo's Telegram accounts and group chat; nobody starts the bot yet."""
    telegram = driver.telegram
    for user_id, (first, last) in ORGANISERS.items():
        telegram.add_person(first, last_name=last, person_id=user_id)
    for user_id, (first, last, language) in NEWCOMERS.items():
        telegram.add_person(first, last_name=last, language_code=language, person_id=user_id)
    telegram.add_person("Игорь", last_name="Напарник", person_id=COLLEAGUE_ID)
    for participant in load_participants():
        first, _, last = participant.name.partition(" ")
        telegram.add_person(first, last_name=last, person_id=participant.person)
    telegram.add_group("Рабочая группа кластера", [*ORGANISERS, load_participants()[0].person])


async def seed_cluster(driver: ChatDriver, clock: SandboxClock) -> None:
    """Simulate the past 15 days: applications, a road map, a meeting and ballots.

    The clock is set back first and restored at the end.
    """
    offset = clock.offset
    clock.offset = offset - HISTORY_DURATION
    for account_id in ORGANISERS:
        await start_and_consent(driver, account_id)
    confirmed = [p for p in load_participants() if p.status == "confirmed"]
    others = [p for p in load_participants() if p.status != "confirmed"]
    for index, participant in enumerate(confirmed):
        await start_and_consent(driver, participant.person)
        await apply_for(driver, participant, user_id=participant.person, today=clock.now().date())
        clock.advance(timedelta(hours=3))
        organiser_id = list(ORGANISERS)[index % len(ORGANISERS)]
        await _accept_application(driver, organiser_id=organiser_id, is_voting=participant.voting)
        clock.advance(timedelta(hours=9))
        if index % APPLICATIONS_PER_APPROVAL_ROUND == 0 or participant is confirmed[-1]:
            await _approve_voting_rights(driver)
    await _seed_activities(driver, confirmed, clock)
    _mark_all_read(driver)
    for participant in others:
        await start_and_consent(driver, participant.person)
        submit = participant.status == "pending"
        user_id, today = participant.person, clock.now().date()
        await apply_for(driver, participant, user_id=user_id, today=today, submit=submit)
        driver.telegram.mark_read(user_id)
        clock.advance(timedelta(hours=5))
    clock.offset = offset


async def _seed_activities(
    driver: ChatDriver, confirmed: list[DemoParticipant], clock: SandboxClock
) -> None:
    first_organiser_id, second_organiser_id = ORGANISERS
    today = clock.now().astimezone(driver.app.context.zone)
    user_ids = [participant.person for participant in confirmed]
    voter_ids = [participant.person for participant in confirmed if participant.voting]
    await seed_roadmap(driver, first_organiser_id, today=today)
    await seed_meeting(driver, second_organiser_id, user_ids, today=today)
    await seed_agenda_ballot(driver, second_organiser_id)
    await seed_legal_entity_ballot(driver, second_organiser_id, voter_ids, today=today)
    clock.advance(timedelta(hours=2))
    await driver.settle()
    await seed_legal_form_ballot(driver, first_organiser_id, voter_ids, today=today)


async def start_and_consent(
    driver: ChatDriver, user_id: int, *, language: Language = Language.RU
) -> None:
    """Send /start, then choose the language and give consent if the bot offers to."""
    await driver.starts(user_id)
    if button_label(driver, f"language-{language}") in driver.labels(user_id):
        await driver.presses(user_id, button_label(driver, f"language-{language}"))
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
    await driver.presses(user_id, button_label(driver, "menu-apply"))
    await fill_organisation_details(driver, participant, user_id=user_id)
    if submit:
        await fill_representative_details(driver, participant, user_id=user_id, today=today)
        await driver.presses(user_id, button_label(driver, "form-send-application"))


async def fill_organisation_details(
    driver: ChatDriver, participant: DemoParticipant, *, user_id: int
) -> None:
    """Answer the application's questions on requisites, cluster role and specialisation."""
    await driver.says(user_id, requisites_text(participant))
    await driver.presses(
        user_id,
        button_label(driver, "requisites-yes"),
        button_label(driver, f"cluster-role-{participant.cluster_role}"),
    )
    await driver.says(
        user_id, "\n".join(filter(None, (participant.specialisation, participant.offers)))
    )


def requisites_text(participant: DemoParticipant) -> str:
    """Return the organisation's legal details as "label: value" lines in Russian."""
    lines = {
        "Полное наименование": participant.full_name,
        "Сокращённое наименование": participant.short_name,
        "ИНН": participant.inn,
        "КПП": participant.kpp,
        "ОГРН": participant.ogrn,
        "Юридический адрес": participant.address,
    }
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
        await driver.says(
            user_id, f"№ {participant.proxy_number} от {issued:%d.%m.%Y} до {until:%d.%m.%Y}"
        )
        await driver.presses(user_id, button_label(driver, "form-skip"))
    await driver.shares_contact(user_id, participant.phone)
    await driver.says(user_id, participant.email)


async def _accept_application(driver: ChatDriver, *, organiser_id: int, is_voting: bool) -> None:
    """Accept the newest application. Public authorities become observers automatically."""
    observer_label = button_label(driver, "review-accept-observing")
    may_choose = not is_voting and observer_label in driver.labels(organiser_id)
    await driver.presses(
        organiser_id, observer_label if may_choose else button_label(driver, "review-accept")
    )


async def _approve_voting_rights(driver: ChatDriver) -> None:
    """Have each organiser approve voting rights for everyone the other has accepted."""
    for organiser_id in ORGANISERS:
        await driver.says(organiser_id, "/desk")
        label = button_label(driver, "task-open-votes")
        if label in driver.labels(organiser_id):
            await driver.presses(organiser_id, label)
            await driver.presses(organiser_id, driver.labels(organiser_id)[0])


def _mark_all_read(driver: ChatDriver) -> None:
    for user_id in driver.telegram.data.people:
        driver.telegram.mark_read(user_id)


def account_descriptions() -> dict[int, dict[str, str]]:
    """Return a one-line description of each demo account: {user id: {language: text}}."""
    descriptions = {user_id: {"ru": "организатор", "en": "organiser"} for user_id in ORGANISERS}
    descriptions |= {user_id: {"ru": "новичок", "en": "newcomer"} for user_id in NEWCOMERS}
    descriptions[COLLEAGUE_ID] = {
        "ru": "коллега из ООО «Обь-Имплант»",
        "en": "a colleague at Ob-Implant LLC",
    }
    return descriptions | {
        p.person: {"ru": p.short_name, "en": p.short_name_en} for p in load_participants()
    }
