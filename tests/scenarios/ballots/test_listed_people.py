"""How listings, powers of attorney and changes of status bear on ballots and meetings."""

from __future__ import annotations

from datetime import date

from bot.people.models import ListingRole, OrganisationStatus
from tests.support import users
from tests.support.steps import meetings
from tests.support.steps.ballots import add_representative, add_voters, cast_vote, open_ballot
from tests.support.steps.people import add_colleague, change_status
from tests.support.steps.secret_ballots import cast_secret_vote, open_secret_ballot
from tests.support.users import COLLEAGUE, ORGANISER
from tests.support.world import World

EXPIRED = date(2026, 2, 1)


async def pass_the_deadline(world: World) -> None:
    world.clock.tick(days=4, hours=12)
    await world.settle()


async def test_a_vote_under_an_expired_power_is_marked_and_needs_confirmation(world):
    await add_voters(world, 2, until=EXPIRED)
    await open_ballot(world)
    assert "Срок вашей доверенности истёк" in await cast_vote(world, 502, "За")
    await pass_the_deadline(world)
    assert await world.rows("SELECT ground FROM votes") == [("expired",)]
    assert await world.rows("SELECT verdict, final_at FROM ballots") == [("adopted", None)]


async def test_a_secret_vote_under_an_expired_power_stays_secret_and_needs_confirmation(world):
    await add_voters(world, 2, until=EXPIRED)
    await open_secret_ballot(world)
    await cast_secret_vote(world, 502, "За")
    await pass_the_deadline(world)
    assert await world.rows("SELECT choice, ground FROM votes") == [("secret", "expired")]
    assert await world.rows("SELECT verdict, final_at FROM ballots") == [("adopted", None)]


async def test_an_expired_power_does_not_replace_an_own_vote(world):
    await add_voters(world, 2, 3)
    await add_representative(world, 2, 592, until=EXPIRED)
    await open_ballot(world)
    await cast_vote(world, 502, "За")
    await world.presses(592, "Против")
    assert "уже подан" in world.alert(592)


async def test_a_contact_gets_the_ballot_without_voting_buttons(world):
    await add_voters(world, 2)
    await add_colleague(world, users.participant(2), role=ListingRole.CONTACT)
    await open_ballot(world)
    assert "для сведения" in world.screen(COLLEAGUE)
    assert "За" not in world.labels(COLLEAGUE)


async def test_a_notice_says_how_the_voters_differ_from_the_previous_ballot(world):
    await add_voters(world, 2, 3)
    await open_ballot(world)
    assert "С прошлого голосования" not in world.screen(502)
    world.clock.tick(minutes=1)
    await add_representative(world, 4, 504)
    await add_representative(world, 2, 592)
    await change_status(world, users.participant(3).short_name, OrganisationStatus.FORMER)
    await open_ballot(world)
    for part in ("в списке голосующих — 1", "из списка голосующих — 1", "организаторами — 1"):
        assert part in world.screen(502)
    names = await world.presses(502, "Подробнее")
    for name in (users.participant(3).short_name, users.participant(4).short_name, "Человек 592"):
        assert name in names
    world.clock.tick(minutes=1)
    await open_ballot(world)
    assert "С прошлого голосования" not in world.screen(502)


async def test_an_organisation_that_leaves_keeps_its_vote_and_its_place_on_the_roll(world):
    await add_voters(world, 2, 3)
    await open_ballot(world)
    await cast_vote(world, 503, "За")
    await change_status(world, users.participant(3).short_name, OrganisationStatus.FORMER)
    await pass_the_deadline(world)
    assert await world.rows("SELECT eligible, took_part, verdict FROM ballots") == [
        (2, 1, "adopted")
    ]


async def test_a_guest_is_invited_by_name_and_email(world):
    await meetings.set_up_members(world)
    await meetings.schedule_meeting(world)
    await meetings.open_meeting_controls(world)
    await world.presses(ORGANISER, "Кто ведёт собрание", "Пригласить гостя")
    assert "Анна Орлова" in await world.says(ORGANISER, "Анна Орлова, orlova@example.org")
    assert await world.rows(
        "SELECT i.address FROM meeting_roles m JOIN identities i ON i.person_id = m.person_id"
    ) == [("orlova@example.org",)]
