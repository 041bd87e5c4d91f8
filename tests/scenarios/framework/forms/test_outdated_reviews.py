"""A review's button does what the review showed, or nothing."""

from __future__ import annotations

import pytest

from bot.channels.web.urls import form_path
from bot.features.absentee.callbacks import SendNow
from bot.features.absentee.forms import ABSENTEE_FORM
from bot.features.assembly.models import Threshold
from bot.features.ballots import forms as ballot_forms
from bot.features.bodies import forms as body_forms
from bot.features.meetings.hall.callbacks import EnterHand, PutToVote
from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import ResumeForm, SubmitForm
from bot.framework.forms.questions import NO
from bot.framework.records.editing import edit_record
from tests.support.labels import has_text, ru
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting, vote_by_hands
from tests.support.steps import absentee, assembly, minutes, voting
from tests.support.steps.callbacks import send_callback
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA = VOTER_BASE + 2
OPENED = "SELECT count(opened_at) FROM ballots"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    return world


async def require_two_thirds(world: World) -> None:
    def edit(request) -> None:
        body = request.store.bodies.get(1)
        edit_record(request, body, {body_forms.THRESHOLD: str(Threshold.TWO_THIRDS)})

    await assembly.as_person(world, SECOND_ORGANISER, edit)
    await world.settle()


async def tap(world: World, person: int, data: str) -> None:
    world.telegram.press(person, world.messages(person)[-1]["message_id"], data)
    await world.settle()


async def test_ballot_does_not_start_under_another_majority(cluster: World) -> None:
    await absentee.compose_vote(cluster)
    _, old_start = await cluster._find_button(ORGANISER, ru("absentee-start-motion"))
    await require_two_thirds(cluster)

    for _attempt in range(2):  # the new review does not make the old button valid
        await tap(cluster, ORGANISER, old_start)
        assert cluster.alert(ORGANISER) == ru("press-outdated")
        assert await cluster.rows(OPENED) == [(0,)]
    assert "двух третей" in cluster.screen(ORGANISER)

    await absentee.start_vote(cluster)
    assert await cluster.rows(OPENED) == [(1,)]


async def test_page_does_not_start_a_ballot_under_another_majority(cluster: World) -> None:
    await absentee.compose_vote(cluster)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(form_path(ABSENTEE_FORM.name, 0))
    await require_two_thirds(cluster)

    assert has_text(await browser.presses(ru("absentee-start-motion")), "press-outdated")
    assert await cluster.rows(OPENED) == [(0,)]
    await browser.presses(ru("absentee-start-motion"))
    assert await cluster.rows(OPENED) == [(1,)]


async def test_saved_vote_is_not_sent_under_another_majority(cluster: World) -> None:
    await absentee.compose_vote(cluster)
    await absentee.answer(cluster, ru("label-absentee_opens_at"), "завтра 12:00")
    draft = await assembly.as_person(
        cluster, ORGANISER, lambda request: request.store.drafts.find_open(request.actor.id)
    )
    await send_callback(cluster, ORGANISER, SubmitForm(draft.version, draft.subject, draft.form))
    send_now = await cluster.button_data(ORGANISER, SendNow(1))
    await require_two_thirds(cluster)

    await tap(cluster, ORGANISER, send_now)
    assert await cluster.rows(OPENED) == [(0,)]
    await send_callback(cluster, ORGANISER, SendNow(1))
    assert await cluster.rows(OPENED) == [(1,)]


@pytest.mark.parametrize("opening", [PutToVote(1), EnterHand(1, 2, 1, "for")])
async def test_motion_is_not_opened_under_another_majority(cluster, opening: Callback) -> None:
    meeting = await assembly.add_meeting(cluster, "О взносе")
    await assembly.check_in(cluster, meeting)
    await assembly.add_ballot(cluster, meeting, "Взнос 5000", is_open=False)
    old_button = await cluster.button_data(ORGANISER, opening)
    await require_two_thirds(cluster)

    await tap(cluster, ORGANISER, old_button)
    assert await cluster.rows(OPENED) == [(0,)]

    next_hand = await cluster.button_data(ORGANISER, EnterHand(1, 3, 1, "against"))
    await send_callback(cluster, ORGANISER, opening)
    await tap(cluster, ORGANISER, next_hand)
    assert ("against",) in await cluster.rows("SELECT choice FROM votes")


async def test_vote_on_a_point_of_procedure_does_not_count_for_a_decision(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster, "О взносе")
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, "Взнос 5000", is_procedural=True)
    await voting.open_card(cluster, ANNA, ballot)
    _, old_for = await cluster._find_button(ANNA, ru("ballot-choice-for"))
    await assembly.as_person(
        cluster,
        ORGANISER,
        lambda request: edit_record(request, ballot, {ballot_forms.IS_PROCEDURAL: NO}),
    )

    await tap(cluster, ANNA, old_for)
    assert await cluster.rows("SELECT 1 FROM votes") == []
    await cluster.presses_keys(ANNA, "ballot-choice-for")
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]


async def test_correction_is_reviewed_again_after_a_signature(world: World) -> None:
    await add_members(world)
    meeting = await hold_meeting(world, "О плане работы")
    await vote_by_hands(world, meeting, "Утвердить плон", "+++++++")
    await minutes.issue_minutes(world, meeting)
    await minutes.review_replacement(world, "плон", "план")
    await minutes.sign_minutes(world, meeting, CHAIR)

    await world.presses_under(ORGANISER, "план", ru("form-send-minutes_typo"))
    assert world.alert(ORGANISER) == ru("press-outdated")
    assert await world.rows("SELECT max(edition) FROM minutes") == [(1,)]

    await world.says(ORGANISER, "/menu")
    await send_callback(world, ORGANISER, ResumeForm(meeting.id, "minutes_typo"))
    assert has_text(await minutes.answer_questions(world), "minutes-will-stand-beside")
    await world.presses_keys(ORGANISER, "form-send-minutes_typo")
    assert await world.rows("SELECT max(edition) FROM minutes") == [(2,)]
