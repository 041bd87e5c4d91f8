"""The confirmation of a merge lists what it drops and what it changes."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from bot.features.assembly.models import Rsvp, Seat
from bot.features.people.callbacks import MergeOrganisations, MergePeople
from bot.features.people.organisations.forms import EDIT_FORM, PREFIX
from tests.support.labels import ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.steps import assembly
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER, participant
from tests.support.world import World

SURVIVOR, DUPLICATE = (participant(number).short_name for number in (2, 3))
MERGE = MergeOrganisations(2, 1)
NUMBERS = {"inn": "7700000001", "ogrn": "1177000000002", "kpp": "770003003", "cluster_share": "73"}
TEXT_FIELDS = [
    key.removeprefix(PREFIX)
    for key, question in EDIT_FORM.questions_by_key.items()
    if not question.choices
]


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    return world


async def review(world: World, channel: type[Client] = ChatClient) -> str:
    return await (await channel.connect(world, ORGANISER)).send(MERGE)


@pytest.mark.parametrize("channel", [ChatClient, PageClient])
@pytest.mark.parametrize("is_filled", [True, False], ids=["dropped", "taken over"])
async def test_every_field_of_the_card_that_goes_is_shown(
    cluster: World, channel: type[Client], *, is_filled: bool
) -> None:
    values = {field: f"Goes {field}" for field in TEXT_FIELDS} | NUMBERS
    for field, value in values.items():
        await cluster.execute(
            f"UPDATE organisations SET {field} = :value WHERE id = 2", value=value
        )
        own = value.replace("7", "5").replace("Goes", "Stays") if is_filled else None
        if not field.endswith("_name"):
            await cluster.execute(f"UPDATE organisations SET {field} = :own WHERE id = 1", own=own)

    shown = await review(cluster, channel)

    assert [value for value in values.values() if value not in shown] == []


async def test_a_lost_vote_role_and_power_of_attorney_are_shown(cluster: World) -> None:
    await add_representative(cluster, 2, 600, until=date(2026, 5, 1))
    await add_representative(cluster, 3, 600, until=date(2027, 9, 30))
    await cluster.execute("UPDATE organisations SET status = 'observes' WHERE id = 1")

    shown = await review(cluster)

    assert ru("merge-drops-vote", name=DUPLICATE) in shown
    assert f"Роль главного представителя (Человек {VOTER_BASE + 3})" in shown
    dropped, kept = shown.split(ru("label-listing_power"))[1].split("Останется:", 1)
    assert "2027" in dropped
    assert "по 1 мая" in kept


@pytest.mark.parametrize("own", [None, Rsvp.NOT_COMING])
async def test_an_rsvp_is_either_taken_over_or_listed(cluster: World, own: Rsvp | None) -> None:
    meeting = await assembly.add_meeting(cluster, starts_at=cluster.clock.now() + timedelta(days=7))
    seats = [
        Seat(2, DUPLICATE, votes=True, rsvp=Rsvp.COMING),
        Seat(1, SURVIVOR, votes=True, rsvp=own),
    ]
    await as_organiser(cluster, lambda request: request.store.seats.save(meeting.id, seats))

    assert (meeting.title in await review(cluster)) == bool(own)
    await cluster.presses(ORGANISER, ru("merge-yes"))

    rows = await cluster.rows("SELECT rsvp FROM seats WHERE organisation_id = 1")
    assert rows == [(own or Rsvp.COMING,)]


async def test_merging_people_shows_the_role_and_the_details_that_differ(cluster: World) -> None:
    await add_representative(cluster, 2, 600, until=date(2027, 9, 30))
    await cluster.execute(
        "UPDATE listings SET phone = '+79130000009', position = 'Бухгалтер' WHERE id = 1"
    )
    [(survivor_id,)] = await cluster.rows("SELECT person_id FROM listings WHERE id = 3")

    shown = await (await ChatClient.connect(cluster, ORGANISER)).send(MergePeople(1, survivor_id))

    assert ru("merge-role", name=SURVIVOR, role=ru("listing-role-main")) in shown
    assert "Бухгалтер. Останется: Директор" in shown
    assert "+79130000009" in shown
