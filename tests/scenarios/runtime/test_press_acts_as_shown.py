"""A press does what was shown or nothing: on a slow line, an old card, or after a colleague."""

from __future__ import annotations

import pytest

from bot.channels.web.urls import to_path
from bot.features.assembly.callbacks import CastVote, NextRoundInHall, ShowAttendance, ShowBallot
from bot.features.assembly.models import BallotKind, Option, Procedure, Rsvp
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.features.meetings.hall.callbacks import EnterHand
from bot.framework.callbacks import read_stamp
from tests.support.labels import has_text, ru
from tests.support.steps import absentee, agenda, assembly, meetings, minutes, polls, voting
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA, BORIS, VERA = (VOTER_BASE + number for number in (2, 3, 4))
COLLEAGUE = 900
FOR, AGAINST, CONFIRM = map(ru, ("ballot-choice-for", "ballot-choice-against", "ballot-confirm"))
OPTIONS = (Option("1", "Томск"), Option("2", "Омск"), Option("3", "Бердск"))

HeldButton = tuple[int, int, str]


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await add_representative(world, 2, COLLEAGUE)
    return world


async def hold(world: World, person: int, label: str) -> HeldButton:
    """Return a button as the person's phone shows it now, whatever is redrawn later."""
    return person, *await world._find_button(person, label)


async def tap(world: World, *buttons: HeldButton, quick: bool = False) -> None:
    for button in buttons:
        world.telegram.press(*button, quick=quick)
    await world.settle()


async def open_secret_motion(world: World) -> None:
    ballot = await voting.open_remote_ballot(world, procedure=Procedure.SECRET)
    await voting.open_card(world, ANNA, ballot)
    await world.presses(ANNA, FOR)


@pytest.mark.essential
async def test_confirm_does_not_cast_the_mark_that_she_has_just_changed(cluster: World) -> None:
    await open_secret_motion(cluster)
    await tap(
        cluster, await hold(cluster, ANNA, AGAINST), await hold(cluster, ANNA, CONFIRM), quick=True
    )
    assert cluster.alert(ANNA) == ru("press-marks-changed")
    assert await cluster.rows("SELECT 1 FROM votes") == []

    cluster.clock.tick(seconds=1)
    confirm = await hold(cluster, ANNA, CONFIRM)
    await tap(cluster, confirm, confirm, quick=True)
    assert cluster.alert(ANNA) == ru("ballot-vote-recorded")
    assert "against" in str(await cluster.rows("SELECT * FROM secret_votes"))


@pytest.mark.essential
async def test_vote_without_a_stamp_is_not_cast_and_the_present_card_works(cluster: World) -> None:
    await voting.open_card(cluster, ANNA, await voting.open_remote_ballot(cluster))
    person, message_id, data = await hold(cluster, ANNA, FOR)

    await tap(cluster, (person, message_id, data.removesuffix(read_stamp(data))))
    assert cluster.alert(ANNA) == ru("press-outdated")
    assert await cluster.rows("SELECT 1 FROM votes") == []

    await cluster.presses(ANNA, FOR)
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]


async def test_link_without_a_stamp_leads_to_a_button_that_works(cluster: World) -> None:
    ballot = await voting.open_remote_ballot(cluster)
    codec = cluster.app.context.renderer.codec
    browser = await telegram_user_browser(cluster, ANNA)

    await browser.opens(to_path(codec, codec.encode(CastVote(ballot.id, 0, 0, "for"))))
    await browser.presses(FOR)

    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]


async def test_marks_that_never_arrived_are_asked_for_again(cluster: World) -> None:
    await open_secret_motion(cluster)
    confirm = await hold(cluster, ANNA, CONFIRM)
    await cluster.presses(ANNA, AGAINST)
    cluster.clock.tick(minutes=1)
    await tap(cluster, confirm)

    assert cluster.labels(ANNA)[:2] == [FOR, AGAINST]
    assert await cluster.rows("SELECT 1 FROM votes") == []


async def test_quick_second_mark_does_not_undo_the_first(cluster: World) -> None:
    ballot = await voting.open_remote_ballot(
        cluster, kind=BallotKind.CHOICE, options=OPTIONS, seats=2, max_marks=2
    )
    await voting.open_card(cluster, ANNA, ballot)
    await tap(
        cluster, await hold(cluster, ANNA, "Томск"), await hold(cluster, ANNA, "Омск"), quick=True
    )

    assert cluster.labels(ANNA)[:2] == ["✓ Томск", "Омск"]
    assert cluster.alert(ANNA) == ru("press-mark-uncounted")

    cluster.clock.tick(seconds=0.3)  # the card has arrived, but the refusal has not
    await tap(cluster, await hold(cluster, ANNA, CONFIRM), quick=True)
    assert cluster.alert(ANNA) == ru("press-mark-uncounted")
    assert await cluster.rows("SELECT 1 FROM votes") == []


async def test_quick_marks_in_a_poll_all_count_but_a_double_tap_is_one(cluster: World) -> None:
    await polls.send_date_poll(cluster, "Когда?\n10 марта\n11 марта\n12 марта")
    for day in ("10 марта", "11 марта", "12 марта", "12 марта"):
        await tap(cluster, await hold(cluster, ANNA, day), quick=True)
    assert cluster.alert(ANNA) == ru("press-again")
    assert "".join(cluster.labels(ANNA)).count("✓") == 3

    cluster.clock.tick(seconds=1)
    await tap(cluster, await hold(cluster, ANNA, "12 марта"), quick=True)
    assert "".join(cluster.labels(ANNA)).count("✓") == 2


@pytest.mark.essential
async def test_unanimously_does_not_adopt_words_that_the_chair_has_not_seen(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster, "О взносе")
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, "Взнос 5000", is_open=False)
    await agenda.open_hands(cluster, ballot, account=SECOND_ORGANISER)
    unanimously = await hold(cluster, SECOND_ORGANISER, ru("hall-unanimously"))
    await press(cluster, ORGANISER, ShowBallot(ballot.id))
    await cluster.presses(ORGANISER, ru("record-edit"))
    await absentee.answer(cluster, ru("label-ballot_question"), "Взнос 70000")

    await tap(cluster, unanimously)
    assert await cluster.rows("SELECT 1 FROM votes") == []
    assert "Взнос 70000" in cluster.screen(SECOND_ORGANISER)

    await cluster.presses_keys(SECOND_ORGANISER, "hall-unanimously")
    assert await cluster.rows("SELECT verdict FROM ballots") == [("adopted",)]


async def test_old_card_and_page_do_not_answer_a_reworded_poll(cluster: World) -> None:
    await polls.send_poll(cluster, "Где удобнее?\nТомск\nОмск")
    old_button = await hold(cluster, ANNA, "Томск")
    browser = await telegram_user_browser(cluster, BORIS)
    await browser.opens("/polls/1")
    await polls.edit_poll(cluster, ru("label-poll_question"), "Где неудобно?")

    await tap(cluster, old_button)
    page = await browser.presses("Томск")
    assert cluster.alert(ANNA) == ru("press-outdated")
    assert has_text(page, "press-outdated")
    assert "Где неудобно?" in page
    answered = "SELECT count(answered_at) FROM responses"
    assert await cluster.rows(answered) == [(0,)]

    await cluster.presses(ANNA, "Томск")
    await browser.presses("Томск")
    assert await cluster.rows(answered) == [(2,)]


async def test_all_who_promised_does_not_mark_one_who_promised_since(cluster: World) -> None:
    await meetings.call_meeting(cluster)
    meeting = await cluster.app.database.read(lambda store: store.meetings.get(1))
    await cluster.presses_keys(ANNA, "rsvp-coming")
    cluster.clock.current_time = meeting.starts_at
    cluster.clock.tick(minutes=-10)
    await cluster.settle()
    await press(cluster, ORGANISER, ShowAttendance(meeting.id))
    all_promised = await hold(cluster, ORGANISER, ru("attendance-all-promised", count=1))
    await press(cluster, BORIS, RecordRsvp(meeting.id, Rsvp.COMING, 0))

    await tap(cluster, all_promised)
    assert await cluster.rows("SELECT sum(is_present) FROM seats") == [(0,)]


async def test_minutes_are_not_issued_with_people_whom_the_review_lacked(cluster: World) -> None:
    chair_id = await minutes.person_id(cluster, ANNA)
    meeting = await assembly.add_meeting(cluster, "О плане", chair_id=chair_id)
    await assembly.check_in(cluster, meeting, [1, 2])
    await minutes.review_minutes(cluster, meeting, ORGANISER)
    await assembly.check_in(cluster, meeting, [3])

    await cluster.presses_keys(ORGANISER, "form-send-minutes_issue")
    assert await cluster.rows("SELECT number FROM minutes") == []
    await cluster.presses_keys(ORGANISER, "form-send-minutes_issue")
    assert await cluster.rows("SELECT number FROM minutes") == [(1,)]


async def test_run_off_drafted_before_a_recount_does_not_open(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster, "О месте")
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, kind=BallotKind.CHOICE, options=OPTIONS)
    await assembly.enter_hands(cluster, ballot, {1: "A", 2: "B", 3: "abstain"})
    await assembly.close_ballot(cluster, ballot)
    await press(cluster, ORGANISER, NextRoundInHall(ballot.id))
    await assembly.enter_hands(cluster, ballot, {2: "C"})

    await cluster.presses_keys(ORGANISER, "hall-vote")
    assert cluster.alert(ORGANISER) == ru("ballot-round-is-outdated")
    assert await cluster.rows("SELECT count(opened_at) FROM ballots") == [(1,)]


@pytest.mark.parametrize(
    ("key", "choice"), [("ballot-keep-vote", "for"), ("ballot-replace-vote", "against")]
)
async def test_colleagues_unseen_vote_is_replaced_only_on_purpose(cluster, key, choice) -> None:
    await absentee.send_vote(cluster)
    against = await hold(cluster, COLLEAGUE, AGAINST)
    await cluster.presses(ANNA, FOR)

    await tap(cluster, against)
    assert f"Человек {ANNA} уже голосует «За». Заменить на «Против»?" in cluster.screen(COLLEAGUE)
    await cluster.presses_keys(COLLEAGUE, key)

    assert await cluster.rows("SELECT choice FROM votes") == [(choice,)]
    assert f"✓ {ru(f'ballot-choice-{choice}')}" in cluster.labels(COLLEAGUE)


async def test_colleagues_vote_that_the_card_shows_is_replaced_by_one_press(cluster: World) -> None:
    ballot = await voting.open_remote_ballot(cluster)
    await voting.vote(cluster, ANNA, ballot, FOR)
    assert f"Человек {ANNA}" in await voting.open_card(cluster, COLLEAGUE, ballot)

    await cluster.presses(COLLEAGUE, AGAINST)
    assert await cluster.rows("SELECT choice FROM votes") == [("against",)]


async def test_page_asks_before_replacing_a_colleagues_vote(cluster: World) -> None:
    await absentee.send_vote(cluster)
    browser = await telegram_user_browser(cluster, COLLEAGUE)
    await browser.opens("/ballots/1")
    await cluster.presses(ANNA, FOR)

    assert "уже голосует" in await browser.presses(AGAINST)
    await browser.presses(ru("ballot-replace-vote"))
    assert await cluster.rows("SELECT choice FROM votes") == [("against",)]


async def test_unanswered_question_about_replacing_ends_with_the_ballot(cluster: World) -> None:
    vote = await absentee.send_vote(cluster)
    against = await hold(cluster, COLLEAGUE, AGAINST)
    await cluster.presses(ANNA, FOR)
    await tap(cluster, against)

    await absentee.reach_deadline(cluster, vote)
    assert "уже голосует" not in str(cluster.messages(COLLEAGUE))


async def test_quick_hands_do_not_meet_the_flood_limit(world: World) -> None:
    await add_voters(world, *range(2, 26))
    meeting = await assembly.add_meeting(world, "О взносе")
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting, "Взнос 5000")
    await agenda.open_hands(world, ballot)
    _, message_id, _ = await hold(world, ORGANISER, ru("form-back"))
    world.app.throttle.grant_free_press = lambda *_: None  # no redrawing arrives in between

    roll = await world.app.database.read(lambda store: store.votes.list_roll(ballot.id))
    for mark in ("abstain", "against"):
        for entry in roll:
            hand = EnterHand(ballot.id, entry.organisation_id, 1, mark)
            data = await world.button_data(ORGANISER, hand)
            await tap(world, (ORGANISER, message_id, data))

    assert await world.rows("SELECT choice FROM votes") == [("against",)] * 21


async def test_card_says_that_the_secret_vote_is_a_colleagues(cluster: World) -> None:
    await open_secret_motion(cluster)
    confirm = await hold(cluster, ANNA, CONFIRM)
    await voting.open_card(cluster, COLLEAGUE, await assembly.load_ballot(cluster, 1))
    await cluster.presses(COLLEAGUE, AGAINST)
    await cluster.presses(COLLEAGUE, CONFIRM)

    await tap(cluster, confirm)

    assert "Голос уже подан коллегой" in cluster.screen(ANNA)
    assert "✓" not in cluster.screen(ANNA)
