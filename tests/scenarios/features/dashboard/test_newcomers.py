"""An accepted applicant is told of the next meeting, and of the open ballots and polls."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import ShowBallot
from tests.support.labels import ru
from tests.support.steps.attendance import call_meeting
from tests.support.steps.people import admit_organisation, register_organisers, submit_application
from tests.support.steps.polls import send_poll
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import APPLICANT, ORGANISER, STRANGER, participant
from tests.support.world import World

MEMBER = participant(3)
NEWCOMER = participant(2)


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, MEMBER, person=STRANGER)
    return world


async def accept(world: World, label_key: str = "application-accept") -> str:
    """Accept the pending application, and return the message that tells the applicant."""
    await world.presses(ORGANISER, ru(label_key))
    texts = [message["text"] for message in world.messages(APPLICANT)]
    [notice] = [text for text in texts if ru("application-accepted") in text]
    return notice


async def test_a_newcomer_hears_that_nothing_is_going_on(cluster: World) -> None:
    await submit_application(cluster, NEWCOMER)
    assert ru("application-no-news") in await accept(cluster)


@pytest.mark.essential
async def test_a_newcomer_can_read_an_open_ballot_but_is_not_on_its_roll(cluster: World) -> None:
    meeting = await call_meeting(cluster, "Об уставе")
    ballot = await open_remote_ballot(cluster)
    await submit_application(cluster, NEWCOMER)

    notice = await accept(cluster)

    assert meeting.title in notice
    assert ru("newcomer-missed-ballots", count=1) in notice
    assert ru("application-no-news") not in notice
    await cluster.all_trigger({APPLICANT: ShowBallot(ballot.id)})
    assert ballot.question in cluster.screen(APPLICANT)
    assert ru("ballot-choice-for") not in cluster.labels(APPLICANT)


async def test_a_new_colleague_hears_that_the_organisation_is_on_the_roll(cluster: World) -> None:
    await open_remote_ballot(cluster)
    await submit_application(cluster, MEMBER)
    assert ru("newcomer-on-roll") in await accept(cluster, "application-accept-representative")


async def test_further_ballots_are_only_counted(cluster: World) -> None:
    for question in ("Утвердить план", "Утвердить смету", "Утвердить отчёт"):
        await open_remote_ballot(cluster, question)
    await submit_application(cluster, NEWCOMER)
    notice = await accept(cluster)
    assert "Утвердить отчёт" not in notice
    assert ru("newcomer-missed-ballots", count=3) in notice


async def test_a_newcomer_hears_of_an_open_poll(cluster: World) -> None:
    await send_poll(cluster)
    await submit_application(cluster, NEWCOMER)
    notice = await accept(cluster)
    assert "Где встретимся?" in notice
    assert ru("application-no-news") not in notice
    await cluster.presses(APPLICANT, "Мои задачи · 1", "Где встретимся?")
    assert "В парке" in cluster.labels(APPLICANT)


async def test_the_welcome_fits_a_phone_when_much_is_going_on(cluster: World) -> None:
    await call_meeting(cluster, "Об уставе")
    for number in range(3):
        await open_remote_ballot(cluster, f"Утвердить смету {number}")
        await send_poll(cluster, f"Где провести выставку {number}?\nВ зале\nВ парке")
    await submit_application(cluster, NEWCOMER)
    notice = await accept(cluster)
    assert notice.count("Где провести выставку") == 2
    [message] = [each for each in cluster.messages(APPLICANT) if each["text"] == notice]
    assert len(message["buttons"]) <= 6
