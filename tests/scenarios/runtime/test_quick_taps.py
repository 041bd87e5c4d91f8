"""A second tap on the same place changes nothing, and quick marks on other places all count."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import ShowAttendance, ShowPoll
from bot.features.assembly.models import BallotKind, Option, Procedure
from bot.features.polls.callbacks import ShowPollFor
from tests.support.labels import ru
from tests.support.steps import absentee, agenda, assembly, meetings, polls, voting
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.tapping import Anchor, Place, read_keyboard
from tests.support.users import ORGANISER
from tests.support.world import World

ANNA = VOTER_BASE + 2
CITIES = ("Томск", "Омск", "Бердск", "Барнаул", "Кемерово")
DATES = "Когда?\n10 марта\n11 марта\n12 марта\n13 марта\n16 марта"
ANSWERS = ("SELECT organisation_id, choice FROM votes", "SELECT * FROM seats")


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, *range(2, 9))
    return world


def get_card(world: World, person: int) -> dict:
    return next(world._newest_first(person))


async def tap(world: World, person: int, data: str) -> None:
    world.telegram.press(person, get_card(world, person)["message_id"], data, quick=True)
    await world.settle()


async def open_two_seats(world: World, procedure: Procedure = Procedure.OPEN) -> int:
    options = tuple(Option(str(key), city) for key, city in enumerate(CITIES, 1))
    ballot = await voting.open_remote_ballot(
        world, kind=BallotKind.CHOICE, options=options, seats=2, max_marks=2, procedure=procedure
    )
    await voting.open_card(world, ANNA, ballot)
    return ANNA


async def open_invitation(world: World) -> int:
    await meetings.call_meeting(world, link="")
    return ANNA


async def open_phoned_vote(world: World) -> int:
    await voting.open_card(world, ORGANISER, await voting.open_remote_ballot(world))
    await world.presses(ORGANISER, ru("ballot-enter-vote"), "2")
    return ORGANISER


@pytest.mark.parametrize("anchor", Anchor)
@pytest.mark.parametrize(
    ("open_screen", "key"),
    [
        (open_two_seats, "ballot-choice-abstain"),
        (open_invitation, "rsvp-colleague"),
        (open_phoned_vote, "ballot-choice-for"),
    ],
)
async def test_second_tap_leaves_the_answer(cluster: World, open_screen, key, anchor) -> None:
    person = await open_screen(cluster)
    _, first = await cluster._find_button(person, ru(key))
    place = Place.of(first, read_keyboard(get_card(cluster, person)))
    await cluster.presses_keys(person, key)
    answers = [await cluster.rows(query) for query in ANSWERS]

    for second in place.list_buttons(read_keyboard(get_card(cluster, person)), anchor):
        await tap(cluster, person, second)

    assert [await cluster.rows(query) for query in ANSWERS] == answers


async def test_abstaining_hides_no_option(cluster: World) -> None:
    await cluster.presses_keys(await open_two_seats(cluster), "ballot-choice-abstain")
    assert f"✓ {ru('ballot-choice-abstain')}" in cluster.labels(ANNA)


async def open_date_poll(world: World) -> int:
    await polls.send_date_poll(world, DATES)
    return ANNA


async def open_organisers_own_poll(world: World) -> int:
    await add_representative(world, 3, ORGANISER)
    await polls.send_date_poll(world, DATES)
    await press(world, ORGANISER, ShowPoll(1))
    return ORGANISER


async def open_phoned_poll(world: World) -> int:
    await polls.send_date_poll(world, DATES)
    await press(world, ORGANISER, ShowPollFor(1, 2))
    return ORGANISER


async def open_poll_of_several(world: World) -> int:
    await polls.send_poll(world, "\n".join(["Куда поедем?", *CITIES]), ru("label-poll_several"))
    return ANNA


async def open_secret_seats(world: World) -> int:
    return await open_two_seats(world, Procedure.SECRET)


async def open_notice_of_seats(world: World) -> int:
    fields = {ru("label-ballot_options"): "\n".join(CITIES), ru("label-ballot_seats"): "2"}
    await absentee.send_vote(world, "Где откроем офисы?", fields)
    return ANNA


async def open_check_in(world: World) -> int:
    meeting = await assembly.add_meeting(world, "О взносе")
    await press(world, ORGANISER, ShowAttendance(meeting.id))
    return ORGANISER


async def open_hands(world: World) -> int:
    meeting = await assembly.add_meeting(world, "О взносе")
    await assembly.check_in(world, meeting)
    await agenda.open_hands(world, await assembly.add_ballot(world, meeting, "Взнос 5000"))
    return ORGANISER


@pytest.mark.parametrize(
    ("open_screen", "count"),
    [
        (open_date_poll, 5),
        (open_organisers_own_poll, 5),
        (open_phoned_poll, 5),
        (open_poll_of_several, 5),
        (open_two_seats, 2),
        (open_secret_seats, 2),
        (open_notice_of_seats, 2),
        (open_check_in, 7),
        (open_hands, 7),
    ],
)
async def test_quick_marks_all_count_and_move_no_row(cluster: World, open_screen, count) -> None:
    person = await open_screen(cluster)
    cluster.clock.tick(seconds=1)
    row_count = len(get_card(cluster, person)["buttons"])

    for index in range(count):
        keyboard = read_keyboard(get_card(cluster, person))
        await tap(cluster, person, [data for row in keyboard for data in row][index])

        assert "".join(cluster.labels(person)).count("✓") == index + 1
        assert len(get_card(cluster, person)["buttons"]) == row_count, cluster.labels(person)
