"""The demo cluster: people register and organisers decide, through the product's own chat."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path

from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.assembly import (
    ask_about_legal_form,
    call_assembly,
    decide_on_organisation,
    make_road_map,
    prepare_ballot,
)
from bot.sandbox.demo.buttons import word
from bot.sandbox.demo.driver import Stage
from bot.ui.i18n import Language

ORGANISERS = {1001: ("Ольга", "Секретарёва"), 1002: ("Пётр", "Кластеров")}
NEWCOMERS = {3001: ("Нина", "Новичкова", "ru"), 3002: ("John", "Newcomer", "en")}
COLLEAGUE = 3003
FIRST_REPRESENTATIVE = 2000
BEGAN = timedelta(days=15)
EVERY_OTHER_DAY = 4
NAMES = (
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
class Participant:
    """One organisation of the demo, with what its representative answers."""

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
    proxy_number: str
    proxy_date: str
    proxy_until: str
    status: str
    voting: bool

    @property
    def number(self) -> int:
        """Return 1 for org-01."""
        return int(self.id.removeprefix("org-"))

    @property
    def person(self) -> int:
        """Return the account of its representative."""
        return FIRST_REPRESENTATIVE + self.number

    @property
    def name(self) -> str:
        """Return the name of its representative."""
        return NAMES[self.number - 1]


def participants() -> list[Participant]:
    rows = json.loads(Path(__file__).with_name("participants.json").read_text(encoding="utf-8"))
    return [Participant(**row) for row in rows]


def emails() -> dict[int, str]:
    """Return the address of each representative, by account."""
    return {one.person: one.email for one in participants()}


def set_people(stage: Stage) -> None:
    """Make the accounts of the demo; nobody has started the bot yet."""
    telegram = stage.telegram
    for account, (first, last) in ORGANISERS.items():
        telegram.add_person(first, last_name=last, person_id=account)
    for account, (first, last, language) in NEWCOMERS.items():
        telegram.add_person(first, last_name=last, language_code=language, person_id=account)
    telegram.add_person("Игорь", last_name="Напарник", person_id=COLLEAGUE)
    for participant in participants():
        first, _, last = participant.name.partition(" ")
        telegram.add_person(first, last_name=last, person_id=participant.person)
    telegram.add_group("Рабочая группа кластера", [*ORGANISERS, participants()[0].person])


async def play(stage: Stage, clock: SandboxClock) -> None:
    """Let a fortnight pass in which the cluster registers; the clock ends where it began."""
    offset = clock.offset
    clock.offset = offset - BEGAN
    for account in ORGANISERS:
        await enter(stage, account)
    confirmed = [p for p in participants() if p.status == "confirmed"]
    others = [p for p in participants() if p.status != "confirmed"]
    for turn, participant in enumerate(confirmed):
        await enter(stage, participant.person)
        await apply_for(stage, participant, person=participant.person, today=clock.now().date())
        clock.move(timedelta(hours=3))
        organiser = list(ORGANISERS)[turn % len(ORGANISERS)]
        await _accept(stage, organiser=organiser, votes=participant.voting)
        clock.move(timedelta(hours=9))
        if turn % EVERY_OTHER_DAY == 0 or participant is confirmed[-1]:
            await _confirm_votes(stage)
    await _assemble(stage, confirmed, clock)
    _read_everything(stage)
    for participant in others:
        await enter(stage, participant.person)
        is_sent = participant.status == "pending"
        person, today = participant.person, clock.now().date()
        await apply_for(stage, participant, person=person, today=today, is_sent=is_sent)
        stage.telegram.mark_read(person)
        clock.move(timedelta(hours=5))
    clock.offset = offset


async def _assemble(stage: Stage, confirmed: list[Participant], clock: SandboxClock) -> None:
    """Call the assembly, make the road map and hold ballots, when the cluster is there."""
    first, second = ORGANISERS
    today = clock.now().astimezone(stage.app.context.zone)
    people = [participant.person for participant in confirmed]
    voters = [participant.person for participant in confirmed if participant.voting]
    await make_road_map(stage, first, today=today)
    await call_assembly(stage, second, people, today=today)
    await prepare_ballot(stage, second)
    await decide_on_organisation(stage, second, voters, today=today)
    clock.move(timedelta(hours=2))
    await stage.settle()
    await ask_about_legal_form(stage, first, voters, today=today)


async def enter(stage: Stage, person: int, *, language: Language = Language.RU) -> None:
    """Press Start, change the language if it is another one, agree."""
    await stage.starts(person)
    if word(stage, f"language-{language}") in stage.labels(person):
        await stage.presses(person, word(stage, f"language-{language}"))
    if word(stage, "consent-agree", language) in stage.labels(person):
        await stage.presses(person, word(stage, "consent-agree", language))


async def apply_for(
    stage: Stage, who: Participant, *, person: int, today: date, is_sent: bool = True
) -> None:
    """Apply for an organisation as its representative would."""
    await stage.presses(person, word(stage, "menu-apply"))
    await describe_organisation(stage, who, person=person)
    if is_sent:
        await introduce_oneself(stage, who, person=person, today=today)
        await stage.presses(person, word(stage, "form-send-application"))


async def describe_organisation(stage: Stage, who: Participant, *, person: int) -> None:
    """Paste the requisites, confirm them, and say what the organisation does."""
    await stage.says(person, requisites_of(who))
    await stage.presses(
        person, word(stage, "requisites-yes"), word(stage, f"cluster-role-{who.cluster_role}")
    )
    await stage.says(person, "\n".join(filter(None, (who.specialisation, who.offers))))


def requisites_of(who: Participant) -> str:
    """Return what an organisation keeps ready for those who ask who it is."""
    lines = {
        "Полное наименование": who.full_name,
        "Сокращённое наименование": who.short_name,
        "ИНН": who.inn,
        "КПП": who.kpp,
        "ОГРН": who.ogrn,
        "Юридический адрес": who.address,
    }
    return "\n".join(f"{heading}: {value}" for heading, value in lines.items() if value)


async def introduce_oneself(stage: Stage, who: Participant, *, person: int, today: date) -> None:
    """Answer the questions about the representative."""
    is_head = who.authority == "head"
    await stage.says(person, f"{who.name}, {who.head_position if is_head else who.position}")
    if not is_head:
        issued, until = today - timedelta(days=20), today + timedelta(days=180)
        await stage.says(person, f"№ {who.proxy_number} от {issued:%d.%m.%Y} до {until:%d.%m.%Y}")
        await stage.presses(person, word(stage, "form-skip"))
    await stage.shares_contact(person, who.phone)
    await stage.says(person, who.email)


async def _accept(stage: Stage, *, organiser: int, votes: bool) -> None:
    """Let an organiser accept the card that has just come; authorities observe by their role."""
    observing = word(stage, "admission-accept-observing")
    may_choose = not votes and observing in stage.labels(organiser)
    await stage.presses(organiser, observing if may_choose else word(stage, "admission-accept"))


async def _confirm_votes(stage: Stage) -> None:
    """Let each organiser give a vote to all that the other one has accepted, with one press."""
    for organiser in ORGANISERS:
        await stage.says(organiser, "/desk")
        votes = word(stage, "desk-open-votes")
        if votes in stage.labels(organiser):
            await stage.presses(organiser, votes)
            await stage.presses(organiser, stage.labels(organiser)[0])


def _read_everything(stage: Stage) -> None:
    """Leave unread only what comes after this."""
    for person in stage.telegram.world.people:
        stage.telegram.mark_read(person)


def notes() -> dict[int, dict[str, str]]:
    """Return who each account of the demo is, in one line for the list of people."""
    found = {account: {"ru": "организатор", "en": "organiser"} for account in ORGANISERS}
    found |= {account: {"ru": "новичок", "en": "newcomer"} for account in NEWCOMERS}
    found[COLLEAGUE] = {"ru": "коллега из ООО «Обь-Имплант»", "en": "a colleague at Ob-Implant LLC"}
    return found | {p.person: {"ru": p.short_name, "en": p.short_name_en} for p in participants()}
