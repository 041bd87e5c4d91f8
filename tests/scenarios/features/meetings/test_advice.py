"""The advice of prompts, hints and refusals at a meeting works when followed to the letter."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest

from bot.features.assembly.callbacks import (
    EnterPaperCount,
    NewActionItems,
    ShowBallot,
    ShowBodies,
    ShowMinutes,
)
from bot.features.assembly.models import BallotKind, Meeting, Procedure, Threshold, VotingTerms
from bot.features.meetings.hall.callbacks import NewAmendment
from tests.support.labels import en, ru
from tests.support.steps import absentee, assembly, minutes
from tests.support.steps.agenda import open_hands, open_item
from tests.support.steps.callbacks import press
from tests.support.steps.records import wait
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

Translate = Callable[..., str]
OPTIONS = assembly.options("А", "Б", "В")


@pytest.fixture(params=[ru, en])
async def text(world: World, request: pytest.FixtureRequest) -> Translate:
    """Add five voters, and return the texts of the language that everybody uses."""
    await add_voters(world, 2, 3, 4, 5, 6)
    await world.execute("UPDATE people SET language = :language", language=request.param.__name__)
    return request.param


async def begin_meeting(world: World) -> Meeting:
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    return meeting


def quoted(advice: str) -> list[str]:
    return re.findall("[«“](.+?)[»”]", advice)


async def test_the_example_gives_an_action_item(world: World, text: Translate):
    await begin_meeting(world)
    prompt = await press(world, ORGANISER, NewActionItems(1))
    assert text("action-given", count=1) in await world.says(ORGANISER, prompt.splitlines()[-1])


async def test_the_example_counts_ranked_papers(world: World, text: Translate):
    fields = {"kind": BallotKind.RANKING, "procedure": Procedure.PAPER, "max_marks": 3}
    ballot = await assembly.add_ballot(world, await begin_meeting(world), options=OPTIONS, **fields)
    await press(world, ORGANISER, EnterPaperCount(ballot.id))
    [example] = quoted(await world.says(ORGANISER, "5", "0"))
    assert text("paper-review") in await world.says(ORGANISER, example)


async def test_an_accepted_amendment_is_put_into_the_motion(world: World, text: Translate):
    motion = await assembly.add_ballot(world, await begin_meeting(world), is_open=False)
    example, edit = quoted(await press(world, ORGANISER, NewAmendment(motion.id)))
    await world.says(ORGANISER, example)
    await world.presses(ORGANISER, text("hall-unanimously"), motion.question, edit)
    await world.presses(ORGANISER, text("label-ballot_question"))
    await world.says(ORGANISER, "Взнос 5 000")
    await world.presses(ORGANISER, text("record-save"))
    assert (await assembly.load_ballot(world, motion.id)).question == "Взнос 5 000"


async def test_an_impossible_ranking_becomes_a_choice(world: World, text: Translate):
    terms = VotingTerms(threshold=Threshold.TWO_THIRDS)
    body_id = await assembly.add_body(world, "Совет", [1, 2, 3], terms=terms)
    meeting = await assembly.add_meeting(world, body_id=body_id)
    ballot = await assembly.add_ballot(
        world, meeting, is_open=False, kind=BallotKind.RANKING, options=OPTIONS
    )
    [kind] = quoted(await press(world, ORGANISER, ShowBallot(ballot.id)))
    await world.presses(ORGANISER, text("record-edit"))
    await world.presses(ORGANISER, kind, text("record-save"))
    assert (await assembly.load_ballot(world, ballot.id)).kind is BallotKind.CHOICE


@pytest.mark.parametrize("is_open", [False, True])
async def test_a_late_secret_ballot_names_edit_only_if_that_helps(world, text, is_open):
    meeting = await begin_meeting(world)
    ballot = await assembly.add_ballot(world, meeting, is_open=is_open, procedure=Procedure.SECRET)
    await wait(world, days=2)
    is_named = text("record-edit") in quoted(await open_hands(world, ballot))
    assert is_named == (text("record-edit") in world.labels(ORGANISER)) == (not is_open)


async def test_notes_that_do_not_fit_can_be_added_as_a_file(world: World, text: Translate):
    await open_item(world, await begin_meeting(world))
    [edit] = quoted(text("item-notes-full", limit=1))
    await world.presses(ORGANISER, edit, text("label-item_files"))
    await world.sends_file(ORGANISER, "notes.pdf", b"%PDF-1.7", mime="application/pdf")
    assert "notes.pdf" in world.screen(ORGANISER)


async def test_a_damaged_ballot_once_cancelled_does_not_hold_up_the_minutes(world, text):
    meeting = await begin_meeting(world)
    ballot = await assembly.add_ballot(world, meeting)
    await assembly.enter_hands(world, ballot, dict.fromkeys([1, 2, 3], "for"))
    await assembly.close_ballot(world, ballot)
    await world.execute("UPDATE votes SET salt = 'x' WHERE organisation_id = 2")
    await minutes.review_minutes(world, meeting)
    await world.presses(ORGANISER, text("form-send-minutes_issue"))
    assert world.alert(ORGANISER) == text("ballot-differs-from-journal", number="1")

    await press(world, ORGANISER, ShowBallot(ballot.id))
    await world.presses(ORGANISER, text("ballot-cancel"))
    await world.says(ORGANISER, "Данные повреждены")
    await world.presses(ORGANISER, text("ballot-cancel-yes"))
    await minutes.review_minutes(world, meeting)
    await world.presses(ORGANISER, text("form-start-over"), text("form-yes-start-over"))
    await minutes.answer_questions(world)
    issued = await world.presses(ORGANISER, text("form-send-minutes_issue"))
    assert text("minutes-state-unsigned") in issued


async def test_a_name_can_be_typed_in_the_attendance_opened_from_a_review(world, text):
    meeting = await begin_meeting(world)
    await minutes.review_minutes(world, meeting)
    shown = await world.presses(ORGANISER, text("attendance-who-came-question"))
    assert text("attendance-press-number") in shown
    await world.says(ORGANISER, "Имплант")
    assert text("attendance-set-left") in world.labels(ORGANISER)


async def test_a_ballot_that_leaves_everybody_out_names_the_field_to_change(world, text):
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, text("absentee-new"), text("ballot-kind-motion"))
    await world.says(ORGANISER, "Утвердить смету")
    await world.presses(ORGANISER, text("label-ballot_leaves_out"))
    names = [name for (name,) in await world.rows("SELECT short_name FROM organisations")]
    await world.presses(ORGANISER, *names, text("form-complete"))
    await world.says(ORGANISER, "Все заинтересованы")
    await absentee.start_vote(world)

    [field] = quoted(world.alert(ORGANISER))
    await world.presses(ORGANISER, field, names[0], text("form-complete"))
    await absentee.start_vote(world)
    assert (await assembly.load_ballot(world, 1)).is_open


async def test_a_scan_that_was_lost_is_replaced(world: World, text: Translate):
    meeting = await begin_meeting(world)
    await minutes.review_minutes(world, meeting, ORGANISER)
    await world.presses(ORGANISER, text("form-send-minutes_issue"))
    await press(world, ORGANISER, ShowMinutes(meeting.id))
    await world.presses(ORGANISER, text("minutes-add-scan"))
    await world.sends_file(ORGANISER, "lost.pdf", b"%PDF-1.7 lost", mime="application/pdf")
    await world.execute("UPDATE files SET state = 'lost', sha256 = '' WHERE name = 'lost.pdf'")
    advice = text("minutes-scan-failed")
    await world.presses(ORGANISER, text("form-send-minutes_scan"))
    assert world.alert(ORGANISER) == advice

    await world.presses(ORGANISER, *quoted(advice))
    await world.sends_file(ORGANISER, "new.pdf", b"%PDF-1.7 new", mime="application/pdf")
    await world.presses(ORGANISER, text("form-send-minutes_scan"))

    assert await world.rows("SELECT count(signed_at) FROM minutes") == [(1,)]


async def test_another_name_is_typed_for_a_body_whose_name_is_taken(world: World, text: Translate):
    await assembly.add_body(world, "Совет", [1])
    await press(world, ORGANISER, ShowBodies())
    await world.presses(ORGANISER, text("body-new"))
    assert text("body-name-is-taken", name="Совет") in await world.says(ORGANISER, "Совет")

    await world.says(ORGANISER, "Правление")
    await world.presses(ORGANISER, text("pick-none"), text("form-send-body"))

    assert ("Правление",) in await world.rows("SELECT name FROM bodies")
