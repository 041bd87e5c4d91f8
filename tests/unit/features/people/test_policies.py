"""Who sees and changes an organisation, its people and an application."""

from __future__ import annotations

from functools import partial

import pytest

from bot.features.people.policies import may_manage_people
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from tests.support import users
from tests.support.steps.minutes import person_id
from tests.support.steps.people import submit_application
from tests.support.steps.roles import (
    ACCOUNTS,
    FORMER_ID,
    INSIDERS,
    OWN_PEOPLE,
    add_every_role,
    ask,
    find_allowed,
    find_roles,
)
from tests.support.world import World


@pytest.fixture(autouse=True)
async def roles(world: World) -> None:
    await add_every_role(world)


async def test_each_role_has_its_rights_in_an_organisation(world: World):
    for permission, allowed in (
        (Permission.READ, INSIDERS),
        (Permission.REPRESENT, {"staff", "main", "colleague"}),
        (Permission.MANAGE_PEOPLE, {"staff", "main"}),
    ):
        assert await find_allowed(world, permission, organisation=1) == allowed
        assert await find_allowed(world, permission, organisation=FORMER_ID) == {"staff"}


async def test_the_main_representative_of_a_former_member_manages_nobody(world: World):
    managers = await find_roles(world, lambda r: may_manage_people(r, r.actor.id, FORMER_ID))
    assert managers == {"staff"}


async def test_only_a_contact_of_a_participant_is_told_that_she_is_a_contact(world: World):
    for role, organisation_id, refusal in (
        ("contact", 1, "organisation-contact-only"),
        ("neighbour", 1, "organisation-none"),
        ("neighbour", FORMER_ID, "organisation-none"),
    ):
        objects = {"organisation": organisation_id}
        edit = partial(authorise, permission=Permission.REPRESENT, objects=objects)
        assert await ask(world, role, edit) == refusal


async def test_a_listing_is_read_by_colleagues_and_edited_by_its_person_or_the_main_one(world):
    contact_id = await person_id(world, ACCOUNTS["contact"])
    [(listing_id,)] = await world.rows(f"SELECT id FROM listings WHERE person_id = {contact_id}")
    for permission, allowed in (
        (Permission.READ, {"staff", *OWN_PEOPLE}),
        (Permission.REPRESENT, {"staff", "main", "contact"}),
        (Permission.MANAGE_PEOPLE, {"staff", "main"}),
    ):
        assert await find_allowed(world, permission, listing=listing_id) == allowed


async def test_an_application_is_open_to_staff_and_to_its_applicant(world: World):
    await submit_application(world, users.participant(4), person=ACCOUNTS["outsider"])
    readers = await find_allowed(world, Permission.USE_OWN_DATA, application=1)
    assert readers == {"staff", "outsider"}
