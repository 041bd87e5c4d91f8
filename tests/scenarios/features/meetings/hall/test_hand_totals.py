"""A show of hands of which the secretary has only the totals."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.counting.ballot_file import recount_ballot_file
from bot.features.assembly.models import BallotKind, Meeting, Verdict
from bot.features.assembly.operations import integrity
from bot.features.ballots.callbacks import ShowBallotDetails
from bot.features.meetings.hall.callbacks import EnterHand
from bot.lib.refusal import Refusal
from tests.support.independent_recount import recount
from tests.support.labels import has_text, ru
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.agenda import move, open_hands, open_item
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, read_minutes, sign_minutes
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MOTION = "Ввести взносы"
TOTALS = ru("hall-enter-totals")
SAVE = ru("form-send-paper_count")
CORRECT = ru("ballot-correct-count")


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """Seven organisations are present, and the secretary has a motion on her screen."""
    await add_members(world)
    held = await hold_meeting(world, "О взносах")
    await open_item(world, held)
    await move(world, MOTION)
    return held


async def enter_totals(world: World, text: str) -> str:
    await world.presses(ORGANISER, TOTALS)
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, SAVE)


async def read_checked_result(world: World, ballot_id: int = 1) -> dict[str, object]:
    """Return the result in the ballot's file, which the journal and both recounts confirm."""
    read = world.app.database.read
    assert await read(lambda store: integrity.find_mismatches(store, ballot_id)) == []
    file = await read(lambda store: integrity.ballot_file(store, store.ballots.get(ballot_id)))
    result = recount(file)
    assert recount_ballot_file(file.encode())["result"] == result
    return result


async def test_totals_reach_signed_minutes_without_names_or_papers(world: World, meeting: Meeting):
    shown = [world.screen(ORGANISER), await world.presses(ORGANISER, TOTALS)]
    assert "только 7" in await world.says(ORGANISER, "за 12, против 2, воздержались 1")
    shown.append(await world.says(ORGANISER, "за 4, против 1, воздержались 1"))
    assert has_text(shown[-1], "result-silent", count=1)
    shown.append(await world.presses(ORGANISER, SAVE))
    assert ru("ballot-hand-totals") in shown[-1]
    assert "ждёт подписи" in shown[-1]
    shown.append(await press(world, CHAIR, callbacks.ShowBallot(1)))
    assert ru("ballot-all-votes") not in await world.all_labels(CHAIR)
    shown.append(await press(world, CHAIR, ShowBallotDetails(1)))
    assert ru("ballot-roll-none") not in shown[-1]

    await issue_minutes(world, meeting)
    shown.append(world.unfolded(CHAIR))
    assert not has_text(shown[-1], "minutes-entered-no-vote", question=...)
    await sign_minutes(world, meeting, CHAIR)
    shown.append("\n".join(await read_minutes(world, meeting)))
    assert "открыто, поднятием рук" in shown[-1]
    assert ru("minutes-doc-named-votes") not in shown[-1]
    assert not [text for text in shown if "бюллетен" in text or "тайн" in text]
    assert (await read_checked_result(world))["took_part"] == 7
    assert (await assembly.load_ballot(world, 1)).final_at


async def test_totals_are_entered_and_corrected_on_the_website_days_later(world, meeting):
    world.clock.tick(days=2)
    await world.settle()
    page = await telegram_user_browser(world, ORGANISER)
    await page.opens("/ballots/1/hands")
    shown = await page.presses(TOTALS)
    assert ru("label-paper_issued") not in shown
    await page.fills(paper_totals="2 5 0")
    shown = await page.presses(SAVE)
    assert ru("ballot-verdict-advisory-not_adopted") in shown

    await page.opens("/ballots/1")
    assert MOTION in await page.presses(CORRECT)
    assert "5 за" not in await page.fills(paper_totals="5 за, 2 против")
    assert ru("ballot-verdict-advisory-adopted") in await page.presses(SAVE)

    await page.opens("/ballots/1/hands")
    shown = await page.presses(ru("hall-segment-against"))
    assert has_text(shown, "correction-erases-totals", question=...)
    assert TOTALS in await page.presses(ru("correction-yes"))
    assert (await read_checked_result(world))["tallies"] == {"for": 0, "against": 1, "abstain": 0}


@pytest.mark.essential
async def test_totals_are_corrected_from_the_result_by_one_question(world, meeting):
    await enter_totals(world, "2 5 0")
    assert "2 5 0" in await world.presses(ORGANISER, CORRECT)
    review = await world.says(ORGANISER, "5 2 0")
    assert review.endswith(f"{MOTION}\nЗа — 5\nПротив — 2\nВоздержались — 0")
    assert ru("ballot-verdict-advisory-adopted") in await world.presses(ORGANISER, SAVE)


async def test_totals_and_names_replace_each_other_only_after_a_question(world, meeting):
    await world.presses(ORGANISER, ru("hall-mark-hands"), "1", ru("hall-segment-against"))
    question = await enter_totals(world, "5 2 0")
    assert has_text(question, "correction-erases", question=..., count=1)
    await world.presses_keys(ORGANISER, "correction-yes")
    assert await world.rows("SELECT choice FROM votes") == []
    assert (await read_checked_result(world))["verdict"] == "adopted"

    shown = await press(world, ORGANISER, callbacks.ShowHands(1))
    assert not has_text(shown, "hall-group", mark=ru("hall-silent"), count=7)
    question = await world.presses(ORGANISER, "2", ru("hall-segment-for"))
    assert has_text(question, "correction-erases-totals", question=...)
    assert (await assembly.load_ballot(world, 1)).has_hand_totals
    await world.presses_keys(ORGANISER, "correction-yes")
    assert (await read_checked_result(world))["tallies"] == {"for": 1, "against": 0, "abstain": 0}


async def test_a_vote_pressed_meanwhile_is_never_replaced(world: World, meeting: Meeting):
    await world.presses_keys(ORGANISER, "hall-vote", "hall-enter-totals")
    await world.says(ORGANISER, "7 0 0")
    await world.presses_keys(CHAIR, "ballot-choice-against")

    await world.presses(ORGANISER, SAVE)

    assert world.alert(ORGANISER) == ru("ballot-has-pressed-votes")
    assert await world.rows("SELECT choice FROM votes") == [("against",)]
    await press(world, ORGANISER, callbacks.ShowHands(1))
    assert TOTALS not in await world.all_labels(ORGANISER)


async def test_a_press_after_the_totals_changes_nothing(world: World, meeting: Meeting):
    await world.presses_keys(ORGANISER, "hall-vote")
    ballot = await assembly.load_ballot(world, 1)
    await enter_totals(world, "7 0 0")

    with pytest.raises(Refusal, match="ballot-is-not-open"):
        await assembly.cast_vote(world, ballot, CHAIR, "against")


async def test_nobody_whom_the_totals_need_can_be_marked_absent(world: World, meeting: Meeting):
    await enter_totals(world, "4 2 0")
    await press(world, ORGANISER, EnterHand(1, 7, 1, "absent"))
    assert (await read_checked_result(world))["took_part"] == 6

    refusal = await press(world, ORGANISER, EnterHand(1, 6, 1, "absent"))

    assert has_text(refusal, "correction-surplus-papers", question=..., present=5)
    assert (await read_checked_result(world))["took_part"] == 6


async def test_an_election_for_two_seats_goes_to_a_next_round(world: World, meeting: Meeting):
    options = assembly.options("Орлова Вера", "Петров Иван", "Сидоров Олег")
    fields = {"kind": BallotKind.CHOICE, "seats": 2, "max_marks": 2, "elects_people": True}
    first = await assembly.add_ballot(world, meeting, is_open=False, options=options, **fields)
    await open_hands(world, first)

    result = await enter_totals(world, "за Орлову 6, за Петрова 4, за Сидорова 4")
    assert not has_text(result, "result-silent-names", names=...)
    assert (await read_checked_result(world, first.id))["verdict"] == "tie"
    await world.presses(ORGANISER, ru("hall-round-for-seats", count=1))
    await enter_totals(world, "Петров 5, Сидоров 2")
    assert (await assembly.load_ballot(world, first.id + 1)).verdict is Verdict.ADOPTED

    await press(world, ORGANISER, callbacks.EnterPaperCount(first.id))
    await world.says(ORGANISER, "6 5 3 0 0")
    assert has_text(await world.presses(ORGANISER, SAVE), "correction-breaks-round", question=...)
