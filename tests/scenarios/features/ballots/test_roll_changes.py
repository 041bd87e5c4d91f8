"""What a ballot's notice says of its roll, and what one organiser cannot keep out of it."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import ShowBallot
from bot.features.assembly.operations import ballots
from bot.features.ballots.question_heading import get_roll_notes
from bot.features.ballots.sending_to_phones import send_ballot
from bot.features.people.listings import services as listings
from bot.features.people.models import ListingDetails, ListingRole
from bot.framework.request import Request
from bot.framework.rollback import rolled_back
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import open_vote_card, send_vote
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import person_id
from tests.support.steps.people import as_organiser
from tests.support.steps.records import add_organisations, wait
from tests.support.steps.voters import add_representative, add_voters
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.world import MORE, World

DIRECTOR, READER, PUPPET, NEWCOMER = 502, 503, 777, users.STRANGER
TWO_NEW = "в список добавились 2 организации"
ONE_LISTED = "организаторы внесли 1 представителя"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Three organisations, whose first ballot has been counted."""
    await add_voters(world, 2, 3, 4)
    await start_and_consent(world, NEWCOMER)
    await wait(world, minutes=1)
    await assembly.close_ballot(world, await open_remote_ballot(world))
    await wait(world, minutes=1)
    return world


async def read_notice(world: World) -> str:
    await wait(world, minutes=1)
    await send_vote(world)
    return world.screen(READER)


async def list_newcomer(world: World, by: int) -> None:
    id_ = await person_id(world, NEWCOMER)
    role = ListingRole.REPRESENTATIVE
    await assembly.as_person(
        world, by, lambda request: listings.add_listing(request, 1, id_, role, ListingDetails())
    )


async def delete_decoy(world: World) -> None:
    await open_vote_card(world, await send_vote(world, "Открыть счёт"))
    await world.presses(ORGANISER, MORE, ru("record-delete"))


async def cancel_decoy(world: World) -> None:
    decoy = await open_remote_ballot(world)
    await as_organiser(world, lambda request: ballots.cancel_ballot(request, decoy, "Ошибка"))


async def leave_decoy_open(world: World) -> None:
    await open_remote_ballot(world)


async def count_decoy_in_an_empty_hall(world: World) -> None:
    decoy = await assembly.add_ballot(world, await assembly.add_meeting(world))
    await assembly.cast_vote(world, decoy, PUPPET, "for")
    await assembly.close_ballot(world, decoy)


@pytest.mark.parametrize(
    "decoy", [delete_decoy, cancel_decoy, leave_decoy_open, count_decoy_in_an_empty_hall]
)
@pytest.mark.essential
async def test_a_decoy_takes_nothing_out_of_the_next_notice(cluster, decoy):
    await add_organisations(cluster, "ООО «Рога»", "ООО «Копыта»")
    await add_representative(cluster, 2, PUPPET)
    await wait(cluster, minutes=1)
    await decoy(cluster)

    notice = await read_notice(cluster)

    assert f"После голосования 2 марта {TWO_NEW}, {ONE_LISTED}" in notice
    details = await cluster.presses(READER, ru("ballot-details"))
    assert "ООО «Рога»: теперь голосует" in details
    assert f"Человек {PUPPET}" in details


async def test_a_change_is_not_repeated_after_a_counted_ballot(cluster):
    await add_representative(cluster, 2, PUPPET)
    await assembly.close_ballot(cluster, await open_remote_ballot(cluster))
    assert "Подробнее" not in await read_notice(cluster)


async def test_a_colleague_whom_the_director_listed_is_not_reported(cluster):
    await list_newcomer(cluster, by=DIRECTOR)
    assert "внесено организаторами" not in await read_notice(cluster)


async def test_somebody_listed_through_a_puppet_who_has_gone_is_reported(cluster):
    await add_representative(cluster, 2, PUPPET)
    await list_newcomer(cluster, by=PUPPET)
    id_ = await person_id(cluster, PUPPET)

    def remove_puppet(request: Request) -> None:
        listings.end_listing(request, request.store.listings.list_for_person(id_)[0])

    await as_organiser(cluster, remove_puppet)
    assert ONE_LISTED in await read_notice(cluster)


async def test_the_representatives_of_a_new_organisation_are_named(cluster):
    await add_representative(cluster, 5, ORGANISER)
    await read_notice(cluster)
    assert "(организатор)" in await cluster.presses(READER, ru("ballot-details"))


async def test_a_notice_in_a_hall_reports_the_changes_too(cluster):
    await add_organisations(cluster, "ООО «Рога»", "ООО «Копыта»")
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await as_organiser(cluster, lambda request: send_ballot(request, meeting, ballot))
    await cluster.settle()
    assert TWO_NEW in cluster.screen(READER)


async def test_the_first_notice_names_organisers_and_leads_to_the_representatives(world):
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, ORGANISER)
    await delete_decoy(world)
    [(name,)] = await world.rows(
        f"SELECT name FROM people WHERE id = {await person_id(world, ORGANISER)}"
    )

    assert f"Организаторы среди представителей: {name}." in await read_notice(world)
    details = await world.presses(READER, ru("ballot-details"))
    assert f"Человек {DIRECTOR}, {name} (организатор)" in details
    assert "Человек 504" in details


async def test_a_card_has_the_roll_of_the_opening_and_not_of_a_preview(cluster):
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, is_open=False)

    def preview(request: Request) -> None:
        with rolled_back(request):
            get_roll_notes(request, meeting, ballots.open_ballot(request, ballot))

    await as_organiser(cluster, preview)
    await add_organisations(cluster, "ООО «Рога»", "ООО «Копыта»")
    await as_organiser(cluster, lambda request: ballots.open_ballot(request, ballot))
    assert TWO_NEW in await press(cluster, READER, ShowBallot(ballot.id))
