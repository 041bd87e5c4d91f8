"""Scenario steps for invitation links."""

from __future__ import annotations

import re

from bot.people.models import Authority, Basis
from storage.store import Store
from tests.support import users
from tests.support.database import TECHNOPARK
from tests.support.steps.ballots import open_ballot
from tests.support.world import World

CONTACT_NAME = "Анна Демидова"
CONTACT_SOURCE = "из списка, загруженного 2 марта 2026 г., Ольга Секретарёва"
ORGANISATION_NAME = TECHNOPARK.short_name


def extract_invitation_code(text: str) -> str:
    """Return the start parameter of the invitation link in a text, or fail the test."""
    match = re.search(r"https://t\.me/\w+\?start=([\w-]{22})(?![\w-])", text)
    assert match, text
    return match[1]


async def add_imported_organisation(world: World, *, position: str = "Директор") -> None:
    """Insert a non-voting organisation whose contact has no account, as an import does."""
    now = world.clock.now()

    def work(store: Store) -> None:
        organisation_id = store.organisations.add(TECHNOPARK, votes=False)
        person = store.people.add(ref="ref-contact", name=CONTACT_NAME, language="ru", now=now)
        store.organisations.add_representative(
            organisation_id or 0,
            person.id,
            position=position,
            phone="+73830000001",
            email="anna@example.org",
            authority=Authority(Basis.CONTACT),
            now=now,
            source=CONTACT_SOURCE,
        )

    await world.app.database.transaction(work)


async def create_invitation(
    world: World, button: str = "Новая ссылка", *, organisation: str = ORGANISATION_NAME
) -> str:
    """Create an invitation from an organisation's card and return its code.

    `button` selects the invitee: a contact's name or, by default, a new link.
    """
    await world.says(users.ORGANISER, "/participants")
    await world.presses(users.ORGANISER, organisation, "Пригласить")
    return extract_invitation_code(await world.presses(users.ORGANISER, button))


async def create_organiser_invitation(world: World) -> str:
    """Create an invitation for a new organiser and return its code."""
    await world.says(users.ORGANISER, "/organisers")
    return extract_invitation_code(await world.presses(users.ORGANISER, "Пригласить организатора"))


async def end_founding_period(world: World) -> None:
    """Open the cluster's first ballot, after which forwarded links need a second approval."""
    await open_ballot(world)
