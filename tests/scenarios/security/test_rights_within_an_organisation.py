"""What each of an organisation's people may do, including an organiser who is one of them."""

from __future__ import annotations

from contextlib import suppress
from functools import partial

from bot.features.people import callbacks
from bot.features.people.models import ListingRole
from bot.framework.callbacks import Callback
from bot.framework.policies import authorise_callback
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.lib.refusal import Refusal
from tests.support import users
from tests.support.steps.people import add_colleague
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.world import World

HEAD, DEPUTY, OTHER_MEMBER = VOTER_BASE + 2, 777, VOTER_BASE + 3
ORGANISER, ORGANISER_AND_DEPUTY = users.ORGANISER, users.SECOND_ORGANISER
CONTACT = users.COLLEAGUE
ORGANISERS = {ORGANISER, ORGANISER_AND_DEPUTY}


async def who_may_press(world: World, callback: Callback) -> set[int]:
    allowed = set()
    for person in (HEAD, DEPUTY, OTHER_MEMBER, CONTACT, *ORGANISERS):
        with suppress(Refusal):
            await world.app.update_receiver._dispatcher.read_as(
                Sender(telegram_address(person), ""), partial(authorise_callback, callback=callback)
            )
            allowed.add(person)
    return allowed


async def test_rights_depend_on_the_position_in_the_organisation(world: World) -> None:
    await add_voters(world, 2, 3)
    await add_representative(world, 2, DEPUTY)
    await add_representative(world, 2, ORGANISER_AND_DEPUTY)
    await add_colleague(world, users.participant(2), role=ListingRole.CONTACT)
    organisation_id, deputy_id = 1, 3
    representatives = {HEAD, DEPUTY, ORGANISER_AND_DEPUTY}
    expected = {
        callbacks.ShowListing(deputy_id): {HEAD, DEPUTY, CONTACT, *ORGANISERS},
        callbacks.NewListing(organisation_id): {HEAD, *ORGANISERS},
        callbacks.ReplaceListing(deputy_id): {HEAD, *ORGANISERS},
        callbacks.ChangeStatus(organisation_id): ORGANISERS,
        EditRecord(organisation_id, "organisation"): representatives | ORGANISERS,
    }
    assert {callback: await who_may_press(world, callback) for callback in expected} == expected
