"""Every decision keeps who was in the hall for it (product rule 2). The quorum is five of nine."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Ballot, Meeting, PaperCount, Presence, Procedure
from bot.features.assembly.operations import votes
from bot.features.decisions.typed import resolution_digest
from bot.features.meetings.agenda.callbacks import FinishMeeting
from bot.features.meetings.attendance.callbacks import (
    AddGroupToCounts,
    Arrivals,
    CheckInAll,
    SetPresence,
)
from bot.features.meetings.hall.callbacks import (
    EnterHand,
    EnterOtherHands,
    MarkInBallotHall,
    MarkInTypedHall,
    PutToVote,
)
from tests.support.labels import has_text, ru
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting, name_of, take_notes
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.agenda import list_items, open_item
from tests.support.steps.attendance import load_seats, open_card, open_list
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.minutes import issue_minutes, read_minutes, review_minutes, sign_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

WORDS = "Арендовать стенд"
DIGEST = resolution_digest(WORDS)
QUESTION = "typed-before-they-left"
BOTH_CHANNELS = pytest.mark.parametrize("channel", [ChatClient, PageClient])


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_members(world)
    await add_voters(world, 9)
    return world


async def begin(world: World, present: int) -> Meeting:
    return await hold_meeting(world, "О стенде", "О смете", "О плане", present=present)


async def resolve(world: World, meeting: Meeting, number: int = 1, words: str = WORDS) -> str:
    await open_item(world, meeting, number)
    return await world.says(ORGANISER, f"Решили: {words}")


async def mark(world: World, meeting: Meeting, presence: Presence, *ids: int) -> str:
    for id_ in ids:
        shown = await press_forged(world, ORGANISER, SetPresence(meeting.id, id_, presence))
    return shown


async def finish(world: World, meeting: Meeting) -> None:
    await press_forged(world, ORGANISER, FinishMeeting(meeting.id))
    await world.presses_keys(ORGANISER, "item-finish-yes")


async def sign(world: World, meeting: Meeting) -> str:
    """Issue and sign the minutes, and return their text."""
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    return "\n".join(await read_minutes(world, meeting)).replace("\xa0", " ")


async def list_decided(world: World) -> list[str]:
    return [text for (text,) in await world.rows("SELECT text FROM decisions ORDER BY id")]


async def list_voters(world: World) -> set[int]:
    return {id_ for (id_,) in await world.rows("SELECT organisation_id FROM votes")}


async def list_in_ballot(world: World) -> set[int]:
    rows = await world.rows("SELECT organisation_id FROM ballot_rolls WHERE is_present = 1")
    return {id_ for (id_,) in rows}


async def list_ticked(world: World, item_id: int = 1) -> set[int]:
    secretary = await ChatClient.connect(world, ORGANISER)
    await secretary.send(callbacks.ShowTypedHall(item_id))
    return {button.voter for button in secretary.find(MarkInTypedHall, is_ticked=0)}


def names(*ids: int) -> str:
    return "; ".join(sorted(map(name_of, ids)))


# Latecomers


async def test_latecomers_make_no_earlier_quorum(cluster: World):
    meeting = await begin(cluster, 4)
    assert not has_text(await resolve(cluster, meeting), QUESTION)
    cluster.clock.tick(minutes=40)
    await mark(cluster, meeting, Presence.PRESENT, 5, 6, 7)

    paper = await sign(cluster, meeting)

    assert has_text(paper, "minutes-doc-quorum-in-part", names=names(5, 6, 7))
    assert has_text(paper, "minutes-doc-understanding-note")
    assert await list_decided(cluster) == []


async def test_minutes_name_a_latecomer_and_ask_nothing_if_there_was_a_quorum(cluster: World):
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    await mark(cluster, meeting, Presence.PRESENT, 6)
    assert not has_text(await resolve(cluster, meeting, words="Купить буклеты"), QUESTION)

    paper = await sign(cluster, meeting)

    note = ru("minutes-doc-away-typed", names=name_of(6))
    assert paper.count(note) == 1
    assert paper.index(WORDS) < paper.index(note) < paper.index("Купить буклеты")
    assert await list_decided(cluster) == [WORDS, "Купить буклеты"]


@pytest.mark.parametrize("steps", ["come move", "move come", "move hand come"])
@pytest.mark.parametrize("was_there", [False, True])
async def test_votes_on_a_typed_resolution_are_those_of_its_hall(
    cluster: World, steps: str, was_there: bool
):
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    for step in steps.split():
        if step == "move":
            await press_forged(cluster, ORGANISER, callbacks.VoteOnTyped(1, DIGEST))
        elif step == "hand":
            await press_forged(cluster, ORGANISER, EnterHand(1, 1, 1, "for"))
        else:
            await mark(cluster, meeting, Presence.PRESENT, 6)
            if was_there:
                await cluster.presses_keys(ORGANISER, "attendance-all-along")

    await press_forged(cluster, ORGANISER, EnterOtherHands(1, "for"))

    assert await list_voters(cluster) == set(range(1, 7 if was_there else 6))


@BOTH_CHANNELS
async def test_the_list_tells_staff_who_came_late(cluster: World, channel: type[Client]):
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    secretary = await channel.connect(cluster, ORGANISER)
    show_list = callbacks.ShowAttendance(meeting.id)
    assert not has_text(await secretary.send(show_list), "attendance-mark-late")

    await mark(cluster, meeting, Presence.IN_PERSON, 6)

    assert has_text(await secretary.send(show_list), "attendance-mark-late")


async def test_one_press_says_that_a_latecomer_was_here_from_the_start(cluster: World):
    meeting = await begin(cluster, 4)
    await resolve(cluster, meeting)
    shown = await mark(cluster, meeting, Presence.PRESENT, 5)
    assert has_text(shown, "attendance-is-late", name=name_of(5), count=1)

    await cluster.presses_keys(ORGANISER, "attendance-all-along")

    assert "Кворум имеется." in await sign(cluster, meeting)
    assert await list_decided(cluster) == [WORDS]


@BOTH_CHANNELS
async def test_many_latecomers_get_one_receipt_and_one_press(cluster: World, channel: type[Client]):
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    await assembly.close_ballot(cluster, await hold_vote(cluster, meeting))
    await mark(cluster, meeting, Presence.PRESENT, 6)
    secretary = await channel.connect(cluster, ORGANISER)

    receipt = await secretary.send(CheckInAll(meeting.id, Arrivals.EVERYBODY))
    assert has_text(receipt, "attendance-is-late", name=names(7, 8, 9), count=3)
    await secretary.press(AddGroupToCounts)

    assert await list_ticked(cluster) == await list_in_ballot(cluster) == {1, 2, 3, 4, 5, 7, 8, 9}


async def test_motion_without_a_quorum_waits_for_latecomers(cluster: World):
    meeting = await begin(cluster, 4)
    await resolve(cluster, meeting)
    await cluster.presses_keys(ORGANISER, "typed-record-vote")
    await mark(cluster, meeting, Presence.PRESENT, 5)

    await press(cluster, ORGANISER, callbacks.ShowHands(1))

    assert ru("hall-unanimously") in cluster.labels(ORGANISER)


@pytest.mark.parametrize("is_named", [True, False])
async def test_secret_vote_after_a_late_check_in_edits_nothing_in_other_chats(
    cluster: World, is_named: bool
):
    """An edit would show when the vote was cast. If no attendee is named, the vote names one."""
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, procedure=Procedure.SECRET, is_open=False)
    await press_forged(cluster, ORGANISER, PutToVote(ballot.id))
    await cluster.settle()
    others = [VOTER_BASE + 3, VOTER_BASE + 4, VOTER_BASE + 8]
    await open_card(cluster, meeting, others[0])
    await open_item(cluster, meeting, account=others[1])
    await open_list(cluster, meeting, others[2])
    if is_named:
        await mark(cluster, meeting, Presence.PRESENT, 6)
    else:
        await assembly.check_in(cluster, meeting, [6])
    await let_cards_follow(cluster)
    last_number = cluster.telegram.log[-1].number

    await press_forged(cluster, VOTER_BASE + 6, callbacks.CastVote(ballot.id, 6, 0, "for"))
    await let_cards_follow(cluster)

    assert await list_voters(cluster) == {6}
    calls = [call for call in cluster.telegram.log if call.number > last_number]
    reached = {int(call.params.get("chat_id", ORGANISER)) for call in calls}
    assert reached - {ORGANISER} == {VOTER_BASE + 6}


async def let_cards_follow(world: World) -> None:
    await world.settle()
    world.clock.tick(minutes=2)
    await world.settle()


# The question


async def test_yes_brings_back_only_those_who_left_last(cluster: World):
    meeting = await begin(cluster, 7)
    for leavers in ((6, 7), (5,)):
        await open_item(cluster, meeting, 1 if len(leavers) == 2 else 2)
        await cluster.presses_keys(ORGANISER, "item-next")
        await mark(cluster, meeting, Presence.LEFT, *leavers)

    assert has_text(await resolve(cluster, meeting, 3), "typed-leavers", names=names(5))
    await cluster.presses_keys(
        ORGANISER, "typed-was-before", "typed-record-vote", "hall-unanimously"
    )

    assert await list_voters(cluster) == {1, 2, 3, 4, 5}
    assert has_text(await sign(cluster, meeting), "minutes-doc-away", names=names(6, 7))


async def test_yes_counts_only_those_who_came_first(cluster: World):
    meeting = await begin(cluster, 4)
    await resolve(cluster, meeting)
    await mark(cluster, meeting, Presence.PRESENT, 5)
    await open_item(cluster, meeting)
    await cluster.presses_keys(ORGANISER, "item-next")
    await mark(cluster, meeting, Presence.PRESENT, 6, 7)

    assert has_text(await open_item(cluster, meeting), "typed-leavers", names=names(5))
    await cluster.presses_keys(ORGANISER, "typed-was-before")

    assert await list_ticked(cluster) == {1, 2, 3, 4, 5}


async def test_yes_counts_nobody_whom_the_question_did_not_name(cluster: World):
    meeting = await begin(cluster, 4)
    await resolve(cluster, meeting)
    await mark(cluster, meeting, Presence.PRESENT, 5)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/agenda/1")
    await mark(cluster, meeting, Presence.PRESENT, 6)

    assert has_text(await browser.presses(ru("typed-was-before")), "press-outdated")
    assert await list_ticked(cluster) == {1, 2, 3, 4}


# Marks after the meeting


@pytest.mark.parametrize("is_finished", [True, False])
async def test_mark_after_the_meeting_counts_unasked(cluster: World, is_finished: bool):
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    if is_finished:
        await finish(cluster, meeting)
    else:
        cluster.clock.tick(hours=4)

    await mark(cluster, meeting, Presence.PRESENT, 6)

    assert ru("attendance-all-along") not in cluster.labels(ORGANISER)
    assert await list_ticked(cluster) == {1, 2, 3, 4, 5, 6}
    assert not has_text(await sign(cluster, meeting), "minutes-doc-away-typed", names=...)


@pytest.mark.parametrize(("present", "has_quorum"), [(4, False), (5, True)])
async def test_resolution_that_is_typed_without_a_quorum_says_so_at_once(
    cluster: World, present: int, has_quorum: bool
):
    meeting = await begin(cluster, present)
    await resolve(cluster, meeting)

    card = await open_item(cluster, meeting)

    assert has_text(card, "typed-has-no-vote") == has_quorum
    assert has_text(card, "typed-has-no-quorum") != has_quorum


@pytest.mark.parametrize(
    ("answer", "decided"), [(None, []), ("typed-was-after", []), ("typed-was-before", [WORDS])]
)
async def test_quorum_that_hangs_on_a_later_mark_is_asked_about(
    cluster: World, answer: str | None, decided: list[str]
):
    meeting = await begin(cluster, 4)
    await resolve(cluster, meeting)
    await finish(cluster, meeting)
    await mark(cluster, meeting, Presence.PRESENT, 5)

    assert has_text(await open_item(cluster, meeting), QUESTION)
    if answer:
        await cluster.presses_keys(ORGANISER, answer)
    review = await review_minutes(cluster, meeting)
    assert has_text(review, "minutes-ask-about-leavers", number=1) == (answer is None)
    await cluster.presses_keys(ORGANISER, "form-send-minutes_issue")
    await sign_minutes(cluster, meeting, CHAIR)

    assert await list_decided(cluster) == decided


@pytest.mark.parametrize("is_finished", [True, False])
async def test_resolution_typed_before_any_mark_counts_all(cluster: World, is_finished: bool):
    meeting = await begin(cluster, 0)
    await resolve(cluster, meeting)
    if is_finished:
        await finish(cluster, meeting)

    await mark(cluster, meeting, Presence.PRESENT, 1, 2, 3, 4, 5)

    assert "Кворум имеется." in await sign(cluster, meeting)
    assert await list_decided(cluster) == [WORDS]


@pytest.mark.parametrize(("stored", "decided"), [("", [WORDS]), ("0:1", [WORDS]), ("0:1,2", [])])
async def test_resolution_stored_without_a_hall_keeps_its_standing(
    cluster: World, stored: str, decided: list[str]
):
    meeting = await begin(cluster, 6)
    await take_notes(cluster, meeting, 1, decided=WORDS, roll_versions=stored)

    assert not has_text(await sign(cluster, meeting), "minutes-doc-away-typed", names=...)
    assert await list_decided(cluster) == decided


@pytest.mark.parametrize("present", [0, 5])
async def test_no_mark_changes_a_final_resolution(cluster: World, present: int):
    meeting = await begin(cluster, present)
    await resolve(cluster, meeting)
    await assembly.check_in(cluster, meeting, [1, 2, 3, 4, 5])
    await sign(cluster, meeting)

    await mark(cluster, meeting, Presence.PRESENT, 6)
    await cluster.presses_keys(ORGANISER, "correction-yes")
    assert ru("attendance-all-along") not in cluster.labels(ORGANISER)
    await press_forged(cluster, ORGANISER, MarkInTypedHall(1, DIGEST, 6, 1))
    assert has_text(cluster.alert(ORGANISER), "hall-cannot-change")
    refusal = await mark(cluster, meeting, Presence.ABSENT, 5)
    assert has_text(refusal, "attendance-is-final", name=name_of(5))

    [item, *_others] = await list_items(cluster, meeting)
    assert item.moments[0].select_hall(range(1, 10)) == {1, 2, 3, 4, 5}
    await mark(cluster, meeting, Presence.ABSENT, 6)  # a mistaken mark can still be taken off
    await cluster.presses_keys(ORGANISER, "attendance-never-here")
    assert not (await load_seats(cluster, meeting))[6].is_present


# Taking a mark off


@pytest.mark.parametrize(
    ("answer", "has_come"), [("attendance-left-early", True), ("attendance-never-here", False)]
)
async def test_taking_a_mark_off_asks_once_business_has_begun(
    cluster: World, answer: str, has_come: bool
):
    meeting = await begin(cluster, 7)
    await mark(cluster, meeting, Presence.ABSENT, 7)
    assert not (await load_seats(cluster, meeting))[7].is_present
    await open_item(cluster, meeting)
    await cluster.says(ORGANISER, "Выступили: директор")

    shown = await mark(cluster, meeting, Presence.ABSENT, 6)
    assert has_text(shown, "attendance-leaving-question", name=name_of(6))
    assert (await load_seats(cluster, meeting))[6].is_in_hall
    await cluster.presses_keys(ORGANISER, answer)

    seat = (await load_seats(cluster, meeting))[6]
    assert (seat.is_present, seat.is_in_hall) == (has_come, False)


@pytest.mark.parametrize("is_on_web", [False, True])
async def test_unticking_in_the_form_asks_too_and_keeps_its_new_ticks(
    cluster: World, is_on_web: bool
):
    meeting = await begin(cluster, 7)
    await resolve(cluster, meeting)
    if is_on_web:
        browser = await telegram_user_browser(cluster, ORGANISER)
        await browser.opens(f"/meetings/{meeting.id}/attendance")
        await browser.presses(ru("attendance-tick"))
        ticks = [str(2 * id_) for id_ in (1, 2, 3, 4, 5, 8, 9)]
        question = await browser.fills(attendance_ticks=ticks)
        receipt = await browser.presses(ru("attendance-left-early"))
    else:
        await press_forged(cluster, ORGANISER, callbacks.TickAttendance(meeting.id))
        question = await cluster.presses(
            ORGANISER, *map(name_of, (6, 7, 8, 9)), ru("form-complete")
        )
        receipt = await cluster.presses_keys(ORGANISER, "attendance-left-early")

    assert has_text(question, "attendance-leaving-question", name=names(6, 7))
    assert has_text(receipt, "attendance-is-late", name=names(8, 9), count=2)
    seats = await load_seats(cluster, meeting)
    assert {id_ for id_, seat in seats.items() if seat.has_left} == {6, 7}
    assert await list_ticked(cluster) == set(range(1, 8))


async def test_whoever_was_never_here_is_a_latecomer_if_it_comes(cluster: World):
    meeting = await begin(cluster, 5)
    await resolve(cluster, meeting)
    assert has_text(await mark(cluster, meeting, Presence.ABSENT, 5), "correction-loses-quorum")
    await cluster.presses_keys(ORGANISER, "attendance-never-here")

    await mark(cluster, meeting, Presence.PRESENT, 5)

    assert await list_ticked(cluster) == {1, 2, 3, 4}


# Correcting one decision


@BOTH_CHANNELS
async def test_hall_of_one_resolution_is_corrected(cluster: World, channel: type[Client]):
    meeting = await begin(cluster, 6)
    await resolve(cluster, meeting, words="Купить буклеты")
    await resolve(cluster, meeting)
    await mark(cluster, meeting, Presence.PRESENT, 7)
    secretary = await channel.connect(cluster, ORGANISER)
    await secretary.send(callbacks.ShowAgendaItem(1))
    await secretary.press(callbacks.ShowTypedHall)
    await secretary.press(callbacks.ShowTypedHall, digest=DIGEST)

    await secretary.press(MarkInTypedHall, voter=1)
    shown = await secretary.press(MarkInTypedHall, voter=3)
    assert has_text(shown, "hall-was-there", count=4, quorate=0)
    await secretary.press(MarkInTypedHall, voter=7)

    paper = await sign(cluster, meeting)
    assert has_text(paper, "minutes-doc-away-typed", names=names(7))
    assert has_text(paper, "minutes-doc-away-typed", names=names(1, 3))
    assert await list_decided(cluster) == ["Купить буклеты", WORDS]


async def test_corrected_hall_outdates_unsigned_minutes(cluster: World):
    meeting = await begin(cluster, 6)
    await resolve(cluster, meeting)
    await issue_minutes(cluster, meeting)

    warning = await press_forged(cluster, ORGANISER, MarkInTypedHall(1, DIGEST, 6, 0))

    assert has_text(warning, "minutes-will-be-outdated", minutes=..., topics=...)


async def hold_vote(world: World, meeting: Meeting) -> Ballot:
    """Open a ballot in which 2 presses "for", and 1, 3, 4 and 5 raise their hands for it."""
    ballot = await assembly.add_ballot(world, meeting)
    await assembly.cast_vote(world, ballot, VOTER_BASE + 2, "for")
    return await assembly.enter_hands(world, ballot, dict.fromkeys((1, 3, 4, 5), "for"))


@BOTH_CHANNELS
async def test_hall_of_a_paper_ballot_is_corrected(cluster: World, channel: type[Client]):
    meeting = await begin(cluster, 6)
    ballot = await assembly.add_ballot(cluster, meeting, procedure=Procedure.PAPER)
    papers = PaperCount(6, 0, {"for": 6})
    await as_organiser(cluster, lambda request: votes.enter_paper_count(request, ballot, papers))
    await mark(cluster, meeting, Presence.PRESENT, 7)
    secretary = await channel.connect(cluster, ORGANISER)
    await secretary.send(callbacks.ShowBallot(ballot.id))
    await secretary.press(callbacks.ShowBallotHall)

    await secretary.press(MarkInBallotHall, voter=7)
    await secretary.press(MarkInBallotHall, voter=1)
    refusal = await secretary.press(MarkInBallotHall, voter=3)

    assert has_text(refusal, "correction-surplus-papers", question=..., present=5)
    assert await list_in_ballot(cluster) == {2, 3, 4, 5, 6, 7}


async def test_pressed_vote_stays_in_the_hall_and_a_hand_is_erased_only_after_asking(
    cluster: World,
):
    meeting = await begin(cluster, 7)
    ballot = await assembly.close_ballot(cluster, await hold_vote(cluster, meeting))

    await press_forged(cluster, ORGANISER, MarkInBallotHall(ballot.id, 2, 0))
    assert has_text(cluster.alert(ORGANISER), "attendance-has-vote", name=name_of(2))
    warning = await press_forged(cluster, ORGANISER, MarkInBallotHall(ballot.id, 3, 0))
    assert has_text(warning, "correction-erases", question=..., count=1)
    assert await list_voters(cluster) == {1, 2, 3, 4, 5}
    await cluster.presses_keys(ORGANISER, "correction-yes")
    await assembly.finalise(cluster, ballot)
    await press_forged(cluster, ORGANISER, MarkInBallotHall(ballot.id, 3, 1))

    assert has_text(cluster.alert(ORGANISER), "ballot-is-final")
    assert await list_in_ballot(cluster) == {1, 2, 4, 5, 6, 7}


async def test_a_mark_that_changes_nothing_is_not_journalled(cluster: World):
    meeting = await begin(cluster, 7)
    ballot = await assembly.close_ballot(cluster, await hold_vote(cluster, meeting))
    journal = await cluster.rows("SELECT * FROM journal")

    shown = await press_forged(cluster, ORGANISER, MarkInBallotHall(ballot.id, 3, 1))

    assert has_text(shown, "hall-who-was-there")
    assert await cluster.rows("SELECT * FROM journal") == journal


async def test_a_page_shows_the_hall_as_ticked_options(cluster: World):
    await resolve(cluster, await begin(cluster, 6))
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(f"/agenda/1/hall/{DIGEST}")

    assert "✓" not in await browser.presses(name_of(6))
    assert set(browser.chosen_options) == {name_of(id_) for id_ in range(1, 6)}
