"""What organisers and voters do around a ballot, in one line each."""

from __future__ import annotations

from datetime import date, datetime

from bot.address import telegram_address
from bot.people.organisations.rules import Authority, Basis, OrganisationDetails
from bot.people.privacy.rules import Consent
from storage.store import Store
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import seat_organisers
from tests.support.world import World

QUESTION = "Согласовать проект соглашения об участии в кластере"
TITLE = "Соглашение об участии"
FIRST = 500


@played_once
async def seat_voters(world: World, *numbers: int, until: date | None = None) -> None:
    """Let organisations of the demo cluster take part; org-02 is acted for by person 502.

    They are entered past the questionnaire, which has stories of its own. `until` is the last day
    of their powers of attorney; without it the heads act.
    """
    await seat_organisers(world)
    for number in numbers:
        await seat(world, number, FIRST + number, until=until)


async def seat(world: World, number: int, person: int, *, until: date | None = None) -> None:
    """Let somebody act for an organisation, which enters as well if it is not there."""
    if person not in world.telegram.world.people:
        world.telegram.add_person(f"Человек {person}", person_id=person)

    def unit(store: Store) -> None:
        _admit(store, number, person, authority=_authority(until), now=world.clock.now())

    await world.app.database.transaction(unit)
    await world.starts(person)


def _authority(until: date | None) -> Authority:
    if until is None:
        return Authority(Basis.HEAD)
    return Authority(Basis.PROXY, number="7", issued=date(2026, 1, 12), valid_until=until)


def _admit(store: Store, number: int, person: int, *, authority: Authority, now: datetime) -> None:
    who = users.participant(number)
    known = store.organisations.find_by_inn(who.inn)
    particulars = OrganisationDetails(
        **{name: getattr(who, name) for name in OrganisationDetails.__dataclass_fields__}
    )
    organisation = known.id if known else store.organisations.add(particulars, votes=who.voting)
    somebody = store.people.find_by_address(
        telegram_address(person)
    ) or store.people.add_with_identity(
        telegram_address(person),
        ref=f"ref-{person}",
        name=f"Человек {person}",
        language="ru",
        now=now,
    )
    store.people.record_consent(somebody.id, Consent("2026-11", "ru", "ab" * 32, now))
    store.organisations.add_representative(
        organisation,
        somebody.id,
        position="Директор",
        phone="+73830000001",
        email="org@example.org",
        authority=authority,
        now=now,
    )


async def prepare(
    world: World,
    *answers: str,
    closes: str = "6 марта 18:00",
    opens: str = "Сразу",
    rule: str = "Большинство",
) -> str:
    """Let an organiser prepare a ballot; without answers, a proposal."""
    await world.says(users.ORGANISER, "/ballots")
    await world.presses(users.ORGANISER, "Новое голосование")
    for answer in answers or ("Предложение", TITLE, QUESTION):
        await world.says(users.ORGANISER, answer)
    return await world.says(users.ORGANISER, rule, opens, closes)


async def call(
    world: World, *answers: str, closes: str = "6 марта 18:00", rule: str = "Большинство"
) -> str:
    """Let an organiser call a ballot that opens at once."""
    await prepare(world, *answers, closes=closes, rule=rule)
    return await world.presses(users.ORGANISER, "Открыть сейчас")


async def vote(world: World, person: int, choice: str) -> str:
    """Let somebody vote from the latest notice."""
    await world.presses(person, choice)
    return await world.presses(person, "Подтвердить голос")


async def everybody_votes(world: World, choices: dict[int, str]) -> None:
    """Let organisations vote, by their numbers in the demo cluster."""
    for number, choice in choices.items():
        await vote(world, FIRST + number, choice)
