"""A button by which staff enter or remove an answer rests on the entries that it affects."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import CastVote, ShowAttendance
from bot.features.assembly.models import Ballot, Presence, Rsvp
from bot.features.ballots.callbacks import Choose, EnterVote, TakeBackVote
from bot.features.inbox.callbacks import FileItem, SetItemClosed
from bot.features.meetings.attendance.callbacks import (
    Arrivals,
    CheckInAll,
    RecordRsvp,
    SetPresence,
)
from bot.features.meetings.hall.callbacks import EnterHand, EnterSelectedHands, SelectVoter
from bot.features.polls.callbacks import AnswerPoll
from bot.framework.callbacks import Callback
from tests.support.labels import has_text, ru
from tests.support.steps import agenda, assembly, meetings, polls, voting
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA = VOTER_BASE + 2
VOTES = "SELECT organisation_id, choice FROM votes ORDER BY organisation_id"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


@pytest.fixture
async def motion(cluster: World) -> Ballot:
    meeting = await assembly.add_meeting(cluster, "О взносе")
    await assembly.check_in(cluster, meeting)
    return await assembly.add_ballot(cluster, meeting, "Взнос 5000")


async def hold(world: World, *callbacks: Callback) -> list[str]:
    """Return the data of these buttons as the first organiser's screen has it now."""
    return [await world.button_data(ORGANISER, callback) for callback in callbacks]


async def tap(world: World, buttons: list[str]) -> bool:
    """Press the buttons one after another; return whether none was refused as outdated."""
    world.telegram.alerts(ORGANISER).clear()
    for data in buttons:
        await world.says(ORGANISER, "/menu")
        world.telegram.press(ORGANISER, world.messages(ORGANISER)[-1]["message_id"], data)
        await world.settle()
    return all(each["text"] != ru("press-outdated") for each in world.telegram.alerts(ORGANISER))


async def hold_others_for(world: World, ballot: Ballot, count: int) -> list[str]:
    await agenda.open_hands(world, ballot)
    _, data = await world._find_button(ORGANISER, ru("hall-others-for", count=count))
    return [data]


async def test_the_others_for_does_not_enter_a_hand_that_was_cleared(cluster, motion) -> None:
    await press(cluster, ORGANISER, EnterHand(motion.id, 2, 1, "against"))
    others_for = await hold_others_for(cluster, motion, 2)
    await press(cluster, SECOND_ORGANISER, EnterHand(motion.id, 2, 0, "against"))

    assert not await tap(cluster, others_for)
    assert await cluster.rows(VOTES) == []
    assert ru("hall-others-for", count=3) in cluster.labels(ORGANISER)


async def test_quick_marks_count_while_a_colleague_marks_others(cluster, motion) -> None:
    await press(cluster, SECOND_ORGANISER, EnterHand(motion.id, 1, 1, "against"))
    others_for = await hold_others_for(cluster, motion, 2)
    select = SelectVoter(motion.id, 2)
    against = EnterSelectedHands(motion.id, "against")
    marks = await hold(cluster, select, against, select, EnterSelectedHands(motion.id, "abstain"))
    await press(cluster, SECOND_ORGANISER, EnterHand(motion.id, 1, 1, "abstain"))

    assert await tap(cluster, marks + others_for)
    assert await cluster.rows(VOTES) == [(1, "abstain"), (2, "abstain"), (3, "for")]


async def test_selected_hand_is_not_replaced_unseen(cluster: World, motion: Ballot) -> None:
    await press(cluster, ORGANISER, SelectVoter(motion.id, 2))
    against = await hold(cluster, EnterSelectedHands(motion.id, "against"))
    await press(cluster, SECOND_ORGANISER, EnterHand(motion.id, 2, 1, "for"))

    assert not await tap(cluster, against)
    assert await cluster.rows(VOTES) == [(2, "for")]
    await cluster.presses_keys(ORGANISER, "ballot-choice-against")
    assert await cluster.rows(VOTES) == [(2, "against")]


async def test_page_does_not_replace_a_colleagues_hand(cluster: World, motion: Ballot) -> None:
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(f"/ballots/{motion.id}/hands")
    for voter in (1, 2, 3):
        await press(cluster, SECOND_ORGANISER, EnterHand(motion.id, voter, 1, "for"))

    assert has_text(await browser.presses(ru("hall-segment-against")), "press-outdated")
    assert await cluster.rows("SELECT DISTINCT choice FROM votes") == [("for",)]


async def test_phoned_vote_is_not_replaced_or_taken_back_unseen(cluster: World) -> None:
    ballot = await voting.open_remote_ballot(cluster)
    await press(cluster, ORGANISER, CastVote(ballot.id, 2, 0, "abstain"))
    against, take_back, of_another = await hold(
        cluster,
        CastVote(ballot.id, 2, 0, "against"),
        TakeBackVote(ballot.id, 2),
        CastVote(ballot.id, 3, 0, "against"),
    )
    await press(cluster, SECOND_ORGANISER, CastVote(ballot.id, 2, 0, "for"))

    assert not await tap(cluster, [take_back])
    assert not await tap(cluster, [against])
    assert f"✓ {ru('ballot-choice-for')}" in cluster.labels(ORGANISER)
    assert await tap(cluster, [of_another])
    assert await cluster.rows(VOTES) == [(2, "for"), (3, "against")]


async def test_screen_of_a_phoned_vote_stays_while_others_vote(cluster: World) -> None:
    ballot = await voting.open_remote_ballot(cluster)
    entering = await press(cluster, ORGANISER, EnterVote(ballot.id, 3))

    await voting.vote(cluster, ANNA, ballot, ru("ballot-choice-for"))
    cluster.clock.tick(minutes=1)
    await cluster.settle()

    assert cluster.screen(ORGANISER) == entering
    await cluster.presses_keys(ORGANISER, "ballot-choice-against")
    assert (3, "against") in await cluster.rows(VOTES)


async def test_opening_an_organisations_choices_is_never_refused(cluster: World) -> None:
    ballot = await voting.open_remote_ballot(cluster)
    choices = await hold(cluster, Choose(ballot.id, 2, ""))
    await press(cluster, SECOND_ORGANISER, CastVote(ballot.id, 2, 0, "for"))
    assert await tap(cluster, choices)


async def test_rsvp_is_not_replaced_unseen(cluster: World) -> None:
    await meetings.call_meeting(cluster)
    declined, *of_another = await hold(
        cluster,
        RecordRsvp(1, Rsvp.NOT_COMING, 2),
        RecordRsvp(1, Rsvp.NOT_COMING, 3),
        RecordRsvp(1, Rsvp.COLLEAGUE, 3),
    )
    await press(cluster, SECOND_ORGANISER, RecordRsvp(1, Rsvp.COMING, 2))

    assert not await tap(cluster, [declined])
    assert await tap(cluster, of_another)
    answers = "SELECT rsvp FROM seats WHERE rsvp IS NOT NULL ORDER BY organisation_id"
    assert await cluster.rows(answers) == [("coming",), ("colleague",)]


async def test_filing_and_reopening_rest_on_the_answer(cluster: World) -> None:
    await meetings.call_meeting(cluster)
    await cluster.says(ANNA, "Мы не сможем")
    await cluster.presses_keys(ANNA, "inbox-send")
    decline = FileItem(1, f"meeting:1:1:{list(Rsvp).index(Rsvp.NOT_COMING)}")
    filing = await hold(cluster, decline)
    await press(cluster, SECOND_ORGANISER, RecordRsvp(1, Rsvp.COMING, 1))
    assert not await tap(cluster, filing)

    reopening = await hold(cluster, SetItemClosed(1, 0))
    await press(cluster, SECOND_ORGANISER, decline)
    assert not await tap(cluster, reopening)
    assert await cluster.rows("SELECT rsvp FROM seats WHERE rsvp IS NOT NULL") == [("not_coming",)]


async def test_poll_answer_is_not_replaced_unseen_and_quick_marks_count(cluster: World) -> None:
    await polls.send_date_poll(cluster, "Когда?\n10 марта\n11 марта\n12 марта")
    [first] = await hold(cluster, AnswerPoll(1, 2, 1, 1))
    marks = await hold(cluster, *(AnswerPoll(1, 3, option, 1) for option in (1, 2, 3)))
    await press(cluster, SECOND_ORGANISER, AnswerPoll(1, 2, 2, 1))

    assert not await tap(cluster, [first])
    assert await tap(cluster, marks)
    assert "".join(cluster.labels(ORGANISER)).count("✓") == 3


async def test_everybody_came_does_not_restore_a_removed_check_in(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster, "О взносе")
    await assembly.check_in(cluster, meeting, [1])
    await press(cluster, ORGANISER, ShowAttendance(meeting.id))
    everybody = await hold(cluster, CheckInAll(meeting.id, Arrivals.EVERYBODY))
    await press(cluster, SECOND_ORGANISER, SetPresence(meeting.id, 1, Presence.ABSENT))
    assert not await tap(cluster, everybody)

    everybody = await hold(cluster, CheckInAll(meeting.id, Arrivals.EVERYBODY))
    await assembly.check_in(cluster, meeting, [2])
    assert await tap(cluster, everybody)
    assert await cluster.rows("SELECT sum(is_present) FROM seats") == [(3,)]
