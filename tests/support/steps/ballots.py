"""Scenario steps for ballots outside meetings."""

from __future__ import annotations

from datetime import date

from bot.address import telegram_address
from bot.people.accounts.rules import Consent
from bot.people.listings.services import add_listing
from bot.people.models import (
    ListingDetails,
    OrganisationStatus,
    PowerOfAttorney,
)
from bot.people.organisations.rules import find_same
from bot.people.organisations.services import add_organisation
from bot.ui.request import Request
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.people import as_organiser, organisation_details, register_organisers
from tests.support.world import World

QUESTION = "Согласовать проект соглашения об участии в кластере"
TITLE = "Соглашение об участии"
CANDIDATES = ("Анна", "Борис", "Вера", "Глеб")
ELECTION = ("Выборы", "Совет", "Кого избрать в совет?", "\n".join(CANDIDATES), "2")
"""Form answers for two seats, to be followed by the rule `MOST_MARKS`."""
MOST_MARKS = "Больше отметок, чем у других"
RANKING = ("По предпочтению", "Председатель", "Кого избрать?", "\n".join(CANDIDATES), "1")
"""Form answers for one seat. A ranking has no rule."""
VOTER_BASE = 500
"""The representative of demo organisation N has the Telegram account `VOTER_BASE + N`."""


@cached_step
async def add_voters(world: World, *numbers: int, until: date | None = None) -> None:
    """Register both organisers and insert these demo organisations, without applications.

    Each gets one representative with the account `VOTER_BASE + number` and, if `until` is given,
    a power of attorney that ends on that day.
    """
    await register_organisers(world)
    for number in numbers:
        await add_representative(world, number, VOTER_BASE + number, until=until)


async def add_representative(
    world: World, number: int, person: int, *, until: date | None = None
) -> None:
    """Insert `person` as a representative of a demo organisation and start their chat.

    The organisation and the Telegram account are created if needed. `until` is as in `add_voters`.
    """
    if person not in world.telegram.data.people:
        world.telegram.add_person(f"Человек {person}", person_id=person)

    power = PowerOfAttorney("7", date(2026, 1, 12), until) if until else None
    details = ListingDetails(position="Директор", phone="+73830000001", power=power)
    participant = users.participant(number)

    def work(request: Request) -> None:
        store, address, now = request.store, telegram_address(person), request.now
        wanted = organisation_details(participant)
        same = find_same(wanted, store.organisations.list_all())
        status = OrganisationStatus.VOTES if participant.voting else OrganisationStatus.OBSERVES
        organisation_id = same.id if same else add_organisation(request, wanted, status)
        holder = store.people.find_by_address(address) or store.people.add_with_identity(
            address, ref=f"ref-{person}", name=f"Человек {person}", language="ru", now=now
        )
        store.people.record_consent(holder.id, Consent("2026-11", "ru", "ab" * 32, now))
        add_listing(request, organisation_id, holder.id, None, details)

    await as_organiser(world, work)
    await world.starts(person)


async def draft_ballot(
    world: World,
    *answers: str,
    closes: str = "6 марта 18:00",
    opens: str = "Сразу",
    rule: str = "Большинство",
    procedure: str = "Поимённо",
) -> str:
    """Fill in the ballot form as the organiser and return the resulting screen.

    `answers` are the kind, title, question and any options, seats and marks; the default is a
    for/against ballot. `rule` is "" for a kind that has none, and `procedure` may be «Тайно».
    """
    await world.says(users.ORGANISER, "/ballots")
    await world.presses(users.ORGANISER, "Новое голосование")
    for answer in answers or ("Предложение", TITLE, QUESTION):
        await world.says(users.ORGANISER, answer)
    return await world.says(users.ORGANISER, *filter(None, (rule, opens, closes, procedure)))


async def open_ballot(
    world: World,
    *answers: str,
    closes: str = "6 марта 18:00",
    rule: str = "Большинство",
    procedure: str = "Поимённо",
) -> str:
    """Create a ballot as in `draft_ballot`, open it and return the organiser's screen."""
    await draft_ballot(world, *answers, closes=closes, rule=rule, procedure=procedure)
    return await world.presses(users.ORGANISER, "Открыть сейчас")


async def cast_vote(world: World, person: int, choice: str) -> str:
    """Press the button `choice`, confirm the vote and return the receipt."""
    await world.presses(person, choice)
    return await world.presses(person, "Подтвердить голос")


async def cast_votes(world: World, choices: dict[int, str]) -> None:
    """Cast votes given as demo organisation number -> button label."""
    for number, choice in choices.items():
        await cast_vote(world, VOTER_BASE + number, choice)


async def cast_marks(world: World, person: int, *options: str) -> str:
    """Mark or rank the options in this order, confirm the vote and return the receipt."""
    return await world.presses(person, *options, "Подтвердить голос")
