"""A cluster with one person in each role, and questions to the policies in their names."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from bot.features.people.models import ListingRole, OrganisationStatus
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.assembly import add_meeting, as_person
from tests.support.steps.minutes import person_id
from tests.support.steps.people import add_colleague, as_organiser, change_status
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.world import World

ACCOUNTS = {
    "staff": users.ORGANISER,
    "main": VOTER_BASE + 1,
    "colleague": users.COLLEAGUE,
    "contact": users.APPLICANT,
    "neighbour": VOTER_BASE + 2,
    "former": VOTER_BASE + 3,
    "observer": VOTER_BASE + 24,
    "guest": users.FOREIGNER,
    "outsider": users.STRANGER,
}
"""The Telegram account of each role. Organisation 1 has "main", "colleague" and "contact"."""
OWN_PEOPLE = {"main", "colleague", "contact"}
INSIDERS = {"staff", *OWN_PEOPLE, "neighbour", "observer"}
FORMER_ID = 3
"""The organisation that has left. It lists "former", and "neighbour" besides organisation 2."""


@cached_step
async def add_every_role(world: World) -> None:
    """Add the people of `ACCOUNTS`, and meeting 1, which "main" chairs and "guest" is asked to."""
    await add_voters(world, 1, 2, 3, 24)
    await add_colleague(world, users.participant(1))
    await add_colleague(
        world, users.participant(1), person=ACCOUNTS["contact"], role=ListingRole.CONTACT
    )
    await add_representative(world, FORMER_ID, ACCOUNTS["neighbour"])
    await change_status(world, users.participant(FORMER_ID).short_name, OrganisationStatus.FORMER)
    await start_and_consent(world, ACCOUNTS["guest"])
    await start_and_consent(world, ACCOUNTS["outsider"])
    meeting = await add_meeting(world, chair_id=await person_id(world, ACCOUNTS["main"]))
    guest_ids = [await person_id(world, ACCOUNTS["guest"])]
    await as_organiser(
        world, lambda r: r.store.meetings.replace_guests(meeting.id, guest_ids, r.now)
    )


async def ask(world: World, role: str, question: Callable[[Request], object]) -> object:
    """Return what `question` returns for the person in this role, or the key of its refusal."""
    try:
        return await as_person(world, ACCOUNTS[role], question)
    except Refusal as refusal:
        return refusal.key


async def find_roles(world: World, condition: Callable[[Request], bool]) -> set[str]:
    """Return the roles for which a condition is true."""
    return {role for role in ACCOUNTS if await ask(world, role, condition) is True}


async def find_allowed(world: World, permission: Permission, **objects: int) -> set[str]:
    """Return the roles that may use a permission on an object, which is given as `meeting=1`."""

    def is_allowed(request: Request) -> bool:
        authorise(request, permission, objects)
        return True

    return await find_roles(world, is_allowed)


def by_link(request: Request, subject: Subject) -> Request:
    """Return the request as if it came from an emailed link, but with all the person's roles."""
    return replace(request, actor=replace(request.actor, link_subject=subject))
