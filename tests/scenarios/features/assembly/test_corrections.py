"""A correction respects what rests on it (product rule 3), in the chat and on the website."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.callbacks import IssueMinutes, NextRoundInHall, ShowBallot
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    Meeting,
    Option,
    PaperCount,
    Presence,
    Procedure,
)
from bot.features.assembly.operations import attendance, ballots, votes
from bot.features.meetings.attendance.callbacks import (
    AddGuest,
    NameAttendee,
    SetGuestPresence,
    SetPresence,
)
from bot.features.meetings.hall.callbacks import EnterHand, SelectVoter
from bot.framework.records.callbacks import EditRecord, RemoveRecord
from tests.support.labels import has_text, ru
from tests.support.steps import assembly, minutes
from tests.support.steps.attendance import open_list
from tests.support.steps.callbacks import press, send_callback
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

CHAIR = 502
THREE_TO_TWO = {1: "for", 2: "for", 3: "for", 4: "against", 5: "against"}


@pytest.fixture
async def meeting(world: World) -> Meeting:
    """Five of six organisations have come."""
    await add_voters(world, 2, 3, 4, 5, 6, 7)
    meeting = await assembly.add_meeting(world, chair_id=await minutes.person_id(world, CHAIR))
    await assembly.check_in(world, meeting, [1, 2, 3, 4, 5])
    return meeting


async def hold(world: World, meeting: Meeting, hands: dict, **fields: object) -> Ballot:
    ballot = await assembly.add_ballot(world, meeting, **fields)
    await assembly.enter_hands(world, ballot, hands)
    return await assembly.close_ballot(world, ballot)


async def list_verdicts(world: World) -> list[str]:
    return [verdict for (verdict,) in await world.rows("SELECT verdict FROM ballots ORDER BY id")]


async def elect_one_of_two(world: World, meeting: Meeting) -> Ballot:
    return await hold(
        world,
        meeting,
        {1: "AB", 2: "AB", 3: "AC", 4: "AC", 5: "A"},
        kind=BallotKind.CHOICE,
        options=(Option("1", "Альфа"), Option("2", "Бета"), Option("3", "Гамма")),
        seats=2,
        max_marks=2,
        subject_kind="body",
        subject_id=await assembly.add_body(world, "Совет", [5, 6]),
    )


async def open_next_round(world: World, first: Ballot, meeting: Meeting) -> Ballot:
    def work(request):
        [item] = request.store.agenda.list_for(meeting.id)
        draft = ballots.prepare_next_round(request, first)
        draft = replace(draft, meeting_id=meeting.id, agenda_item_id=item.id)
        return ballots.open_ballot(request, request.store.ballots.add(draft))

    return await as_organiser(world, work)


async def list_council(world: World) -> list[int]:
    return sorted(await world.app.database.read(lambda store: store.bodies.list_member_ids(2)))


async def issue_and_sign(world: World, meeting: Meeting) -> None:
    await minutes.issue_minutes(world, meeting)
    await minutes.sign_minutes(world, meeting, CHAIR)


@pytest.mark.essential
@pytest.mark.parametrize(
    ("answer", "verdict"),
    [("attendance-left-early", "adopted"), ("attendance-never-here", "not_adopted")],
)
async def test_unmarking_a_supporter_asks_whether_she_left(world, meeting, answer, verdict):
    await hold(world, meeting, THREE_TO_TWO, question="Утвердить смету")
    await hold(world, meeting, THREE_TO_TWO, question="Утвердить план")

    await open_list(world, meeting)
    question = await world.presses(ORGANISER, participant(2).short_name)
    assert "Утвердить смету" in question
    assert question.count("принято → не принято") == 2
    assert await list_verdicts(world) == ["adopted"] * 2

    await world.presses_keys(ORGANISER, answer)
    await world.presses(ORGANISER, participant(2).short_name)
    assert await list_verdicts(world) == [verdict] * 2


async def test_a_late_mark_joins_a_count_only_on_purpose(world, meeting):
    await hold(world, meeting, THREE_TO_TWO)
    await minutes.issue_minutes(world, meeting)

    question = await press(world, ORGANISER, SetPresence(meeting.id, 6, Presence.IN_PERSON))
    assert has_text(question, "minutes-will-be-outdated", minutes=..., topics=...)
    await world.presses_keys(ORGANISER, "correction-yes")
    assert await list_verdicts(world) == ["adopted"]
    await minutes.open_minutes(world, meeting, CHAIR)
    assert ru("minutes-sign") not in world.labels(CHAIR)

    assert "принято → не принято" in await world.presses_keys(ORGANISER, "attendance-all-along")
    await world.presses_keys(ORGANISER, "attendance-all-along")
    assert await list_verdicts(world) == ["not_adopted"]
    assert "Не голосовали — 1" in await world.presses(ORGANISER, "Утвердить план работы")


async def test_a_page_asks_too(world, meeting):
    await hold(world, meeting, THREE_TO_TWO)
    browser = await telegram_user_browser(world, ORGANISER)
    await press(world, ORGANISER, SetPresence(meeting.id, 6, Presence.IN_PERSON))
    await browser.opens(f"/meetings/{meeting.id}/attendance/6")

    assert "принято → не принято" in await browser.presses(ru("attendance-all-along"))
    assert await list_verdicts(world) == ["adopted"]
    await browser.presses(ru("attendance-all-along"))
    assert await list_verdicts(world) == ["not_adopted"]


async def test_papers_never_outnumber_people(world, meeting):
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.PAPER)
    papers = PaperCount(5, 0, {"for": 5})
    await as_organiser(world, lambda r: votes.enter_paper_count(r, ballot, papers))

    await press(world, ORGANISER, SetPresence(meeting.id, 1, Presence.ABSENT))

    assert await world.rows("SELECT sum(is_present) FROM seats") == [(5,)]
    assert ru("attendance-never-here") not in world.labels(ORGANISER)
    await world.presses_keys(ORGANISER, "correction-mend-papers", "label-paper_totals")


async def test_round_one_changes_only_once_round_two_is_cancelled(world, meeting):
    first = await elect_one_of_two(world, meeting)
    second = await open_next_round(world, first, meeting)
    await assembly.enter_hands(world, second, dict.fromkeys(range(1, 6), "B"))
    await assembly.close_ballot(world, second)

    await press(world, ORGANISER, RemoveRecord.of(first))
    await world.says(ORGANISER, "Ошибка в подсчёте")
    assert has_text(await world.presses_keys(ORGANISER, "ballot-cancel-yes"), "correction-refused")
    third_hand = EnterHand(first.id, 5, 1, "B")
    assert has_text(await press(world, ORGANISER, third_hand), "correction-refused")

    await world.presses_keys(ORGANISER, "correction-cancel-round")
    assert "(следующий тур)" in await world.says(ORGANISER, "Ошибка в первом туре")
    await world.presses_keys(ORGANISER, "ballot-cancel-yes", "ballot-to-earlier-round")
    await send_callback(world, ORGANISER, SelectVoter(first.id, 3))
    await world.presses(ORGANISER, "Бета")
    assert ru("hall-marks-are-used", most=2) in world.alert(ORGANISER)
    await world.presses_keys(ORGANISER, "hall-clear")
    await send_callback(world, ORGANISER, SelectVoter(first.id, 3))
    await world.presses(ORGANISER, "Бета")
    await issue_and_sign(world, meeting)
    assert await list_council(world) == [1, 2]


@pytest.mark.essential
@pytest.mark.parametrize("is_remote", [True, False])
async def test_round_two_takes_effect_only_with_round_one(world, meeting, is_remote):
    first = await elect_one_of_two(world, meeting)
    later = await assembly.add_meeting(world, is_remote=is_remote)
    second = await open_next_round(world, first, later)
    for account in range(502, 508):
        await assembly.cast_vote(world, second, account, "B")
    await assembly.close_ballot(world, second)
    if not is_remote:
        await issue_and_sign(world, later)
    assert await list_council(world) == [5, 6]
    assert has_text(await press(world, CHAIR, ShowBallot(second.id)), "ballot-awaits-earlier-round")

    await issue_and_sign(world, meeting)
    assert await list_council(world) == [1, 3]


async def test_after_the_signature_an_unheld_round_is_remote(world, meeting):
    first = await elect_one_of_two(world, meeting)
    await press(world, ORGANISER, NextRoundInHall(first.id))
    await issue_and_sign(world, meeting)

    await press(world, ORGANISER, NextRoundInHall(first.id))
    assert await list_verdicts(world) == ["adopted"]
    await press(world, ORGANISER, ShowBallot(first.id))
    assert ru("ballot-call-next-round") in world.labels(ORGANISER)


async def test_a_hand_that_outdates_the_minutes_names_the_verdict_it_overturns(world, meeting):
    ballot = await hold(world, meeting, THREE_TO_TWO)
    await minutes.issue_minutes(world, meeting)

    question = await press(world, ORGANISER, EnterHand(ballot.id, 1, 1, "against"))

    assert "принято → не принято" in question
    assert await list_verdicts(world) == ["adopted"]


async def test_one_hand_moves_while_round_two_is_open(world, meeting):
    titles = ("Альфа", "Бета", "Гамма", "Дельта", "Омега")
    first = await hold(
        world,
        meeting,
        {1: "AB", 2: "AC", 3: "B", 4: "C", 5: "AD"},
        kind=BallotKind.CHOICE,
        options=tuple(Option(str(key), title) for key, title in enumerate(titles, 1)),
        seats=2,
        max_marks=2,
    )
    await open_next_round(world, first, meeting)
    fifth = SelectVoter(first.id, 5)

    await send_callback(world, ORGANISER, fifth)
    assert has_text(await world.presses_keys(ORGANISER, "hall-clear"), "correction-refused")
    assert has_text(await world.presses_keys(ORGANISER, "form-back"), "hall-press-numbers")

    await send_callback(world, ORGANISER, fifth)
    await world.presses(ORGANISER, ru("hall-untick", mark="Дельта"))
    await world.presses(ORGANISER, "Омега")

    box = await world.app.database.read(lambda store: store.votes.load_box(first))
    assert box.votes[5].choice == "AE"


async def test_a_guest_or_a_name_that_issued_minutes_lack_is_warned_of(world, meeting):
    await press(world, ORGANISER, AddGuest(meeting.id))
    await world.says(ORGANISER, "Гостев Пётр Ильич")
    [(guest_id,)] = await world.rows("SELECT person_id FROM meeting_guests")
    await minutes.issue_minutes(world, meeting)

    unmark = SetGuestPresence(meeting.id, guest_id, Presence.ABSENT)
    assert has_text(
        await press(world, ORGANISER, unmark), "minutes-will-be-outdated", minutes=..., topics=...
    )
    assert await world.rows("SELECT is_present FROM meeting_guests") == [(1,)]
    await world.presses_keys(ORGANISER, "correction-yes")
    for form, name in (
        (AddGuest(meeting.id), "Новиков Лев"),
        (NameAttendee(meeting.id, 3), "Орлов Ян"),
    ):
        await press(world, ORGANISER, form)
        await world.says(ORGANISER, name)  # they are outdated already, so nothing is asked

    await minutes.issue_minutes(world, meeting)
    text = " ".join(await minutes.read_minutes(world, meeting))
    assert "Новиков" in text
    assert "Орлов" in text
    assert "Гостев" not in text


@pytest.mark.parametrize(
    ("field", "topic"),
    [
        ("label-item_heard", "minutes-topic-agenda"),
        ("label-item_decided", "minutes-topic-resolutions"),
    ],
)
async def test_edited_notes_say_what_becomes_of_the_minutes(world, meeting, field, topic):
    ballot = await hold(world, meeting, THREE_TO_TWO)
    await minutes.issue_minutes(world, meeting)
    await press(world, ORGANISER, EditRecord(ballot.agenda_item_id, "agenda_item"))
    await world.presses_keys(ORGANISER, field)
    review = await world.says(ORGANISER, "Собраться в марте")

    assert has_text(review, "minutes-will-be-outdated", minutes=..., topics=ru(topic))
    assert "Собраться в марте" in await world.presses_keys(ORGANISER, "record-save")
    await minutes.open_minutes(world, meeting, CHAIR)
    assert ru("minutes-sign") not in world.labels(CHAIR)


async def test_surplus_papers_of_an_earlier_version_are_not_signed(world, meeting, monkeypatch):
    ballot = await assembly.add_ballot(world, meeting, procedure=Procedure.PAPER)

    def spoil(request):
        votes.enter_paper_count(request, ballot, PaperCount(5, 0, {"for": 5}))
        attendance.remove_attendance(
            request, meeting, request.store.seats.list_for(meeting.id, [5])
        )

    await as_organiser(world, spoil)
    with monkeypatch.context() as earlier_version:
        earlier_version.setattr(
            "bot.features.minutes.services.check_may_become_final", lambda *_: None
        )
        await minutes.issue_minutes(world, meeting)

    shown = await minutes.sign_minutes(world, meeting, CHAIR)
    assert "бюллетеней больше" in f"{world.alert(CHAIR)} {shown}"
    assert await world.rows("SELECT final_at FROM ballots") == [(None,)]


async def test_a_needless_round_of_an_earlier_version_must_be_cancelled(world, meeting):
    first = await elect_one_of_two(world, meeting)
    second = await open_next_round(world, first, meeting)
    await assembly.enter_hands(world, second, dict.fromkeys(range(1, 6), "B"))
    await assembly.close_ballot(world, second)
    await assembly.enter_hands(world, first, {5: "AB"})

    shown = await press(world, ORGANISER, IssueMinutes(meeting.id))
    assert "тур 2: этот тур не следует" in f"{world.alert(ORGANISER)} {shown}"

    await press(world, ORGANISER, RemoveRecord.of(second))
    await world.says(ORGANISER, "Ошибка в первом туре")
    await world.presses_keys(ORGANISER, "ballot-cancel-yes")
    await issue_and_sign(world, meeting)
    assert await list_council(world) == [1, 2]
