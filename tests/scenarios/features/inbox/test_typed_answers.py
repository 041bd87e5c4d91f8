"""A member's typed words are not mistaken for a vote or an answer, by her or by staff."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import send_vote
from tests.support.steps.inbox import SEND, let_staff_hear
from tests.support.steps.meetings import TITLE, call_meeting
from tests.support.steps.polls import send_poll
from tests.support.steps.records import wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, STRANGER
from tests.support.world import World

MEMBER = 502
QUESTION = "Создать союз"
WARNING = ru("inbox-words-change-nothing")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 7, 13)
    return world


async def test_she_is_told_before_and_after_sending_that_her_vote_stands(cluster: World) -> None:
    await send_vote(cluster, QUESTION)
    await cluster.presses(MEMBER, "За")
    stands = ru("inbox-vote-stands", title=QUESTION)
    assert stands in await cluster.says(MEMBER, "Нет, мы за ассоциацию")
    receipt = await cluster.presses(MEMBER, SEND)
    assert WARNING in receipt
    assert stands in receipt

    await cluster.presses(MEMBER, cluster.labels(MEMBER)[0])
    assert QUESTION in cluster.screen(MEMBER)
    assert WARNING not in cluster.screen(MEMBER)


@pytest.mark.parametrize("procedure", ["ballot-procedure-open", "ballot-procedure-secret"])
async def test_staff_see_which_ballots_are_open_to_her(cluster: World, procedure: str) -> None:
    await send_vote(cluster, QUESTION, {ru("label-ballot_procedure"): ru(procedure)})
    await cluster.says(MEMBER, "Мы за ассоциацию")
    await cluster.presses(MEMBER, SEND)
    assert f"{ru('inbox-open-ballots')}\n«{QUESTION}»" in await let_staff_hear(cluster)


async def test_a_ballot_in_the_hall_is_named_too(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    await assembly.add_ballot(cluster, meeting, QUESTION)
    assert WARNING in await cluster.says(MEMBER, "Мы за")
    assert cluster.labels(MEMBER)[1] == f"Голосование в зале: «{QUESTION}»"


async def test_sending_comes_first_and_the_invitation_is_one_press_away(cluster: World) -> None:
    await call_meeting(cluster)
    await cluster.presses(MEMBER, ru("rsvp-coming"))
    assert ru("inbox-answer-stands", title=TITLE) in await cluster.says(MEMBER, "Когда собрание?")
    send, invitation, *_others = cluster.labels(MEMBER)
    assert send == SEND
    await cluster.presses(MEMBER, invitation, ru("rsvp-not_coming"))
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == [("not_coming",)]
    assert "Когда собрание?" not in str(cluster.messages(ORGANISER))


async def test_only_the_nearest_three_that_are_open_get_a_button(cluster: World) -> None:
    for day in (19, 17, 18, 16):
        await call_meeting(cluster, title=f"Совет {day}", when=f"{day}.03.2026 10:00")
    offer = await cluster.says(MEMBER, "Не смогу")
    nearest = [f"Собрание {day} марта: «Совет {day}»" for day in (16, 17, 18)]
    assert cluster.labels(MEMBER)[1:4] == nearest
    assert "3. «Совет 18»" in offer
    assert "Совет 19" not in offer


async def test_a_closed_poll_is_no_longer_offered(cluster: World) -> None:
    await send_poll(cluster, "Куда поедем?\n1. На выставку\n2. На завод")
    assert WARNING in await cluster.says(MEMBER, "На завод")
    await wait(cluster, days=30)
    assert await cluster.says(MEMBER, "На завод") == ru("inbox-offer")


async def test_a_stranger_is_offered_to_apply(cluster: World) -> None:
    await cluster.says(MEMBER, "Хотим вступить")
    assert ru("menu-apply") not in cluster.labels(MEMBER)
    await start_and_consent(cluster, STRANGER)
    await cluster.says(STRANGER, "Хотим вступить")
    assert cluster.labels(STRANGER)[:2] == [SEND, ru("menu-apply")]
