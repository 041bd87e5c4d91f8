"""Who reads an announcement."""

from __future__ import annotations

from dataclasses import replace

from bot.features.announcements.models import Announcement
from bot.features.announcements.policies import POLICY
from bot.framework.permissions import Permission
from tests.support.steps.announcements import schedule_announcement
from tests.support.steps.people import as_organiser
from tests.support.steps.roles import INSIDERS, OWN_PEOPLE, add_every_role, find_roles
from tests.support.world import World


async def find_readers(world: World, announcement: Announcement) -> set[str]:
    """Ask the condition itself, which must refuse a guest even without the check of the role."""
    condition = POLICY.only_if[Permission.READ]
    return await find_roles(world, lambda request: condition.holds(request, announcement))


async def test_members_read_what_was_sent_to_everybody_or_to_their_organisation(world: World):
    await add_every_role(world)
    await schedule_announcement(world, "20 марта 12:00")
    await as_organiser(world, lambda r: r.store.announcements.replace_recipients(1, [1]))
    unsent = await as_organiser(world, lambda request: request.store.announcements.find(1))
    to_everybody = replace(unsent, is_sent=True)
    to_one = replace(to_everybody, body_id=None)

    assert await find_readers(world, unsent) == {"staff"}
    assert await find_readers(world, to_everybody) == INSIDERS
    assert await find_readers(world, to_one) == {"staff", *OWN_PEOPLE}
