"""Forged button data neither reveals restricted records nor raises."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.ballots.callbacks import Choose, EnterVote, ShowBallotDetails
from bot.features.bodies.callbacks import ShowBodyMeetings
from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.forms.subjects import pack_ids
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.absentee import QUESTION, reach_deadline, send_vote
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

MEMBER = VOTER_BASE + 2
SEND_DISSENT = SubmitForm(0, pack_ids(1, 1), "dissent")
BALLOT_PAGES = (
    callbacks.ShowAbsenteeVote(1),
    callbacks.ShowBallot(1),
    ShowBallotDetails(1),
)


def encode(world: World, callback: Callback) -> str:
    return world.app.context.renderer.codec.encode(callback)


async def response(world: World, person: int, data: str) -> str:
    """Press a button and return the alert and the screen as one text."""
    [(alert, html)] = await dispatch_callbacks(world, person, [data])
    assert (
        await world.rows("SELECT error_code FROM handled_updates WHERE error_code <> ''") == []
    ), data
    return f"{alert} {html}".replace("\N{NO-BREAK SPACE}", " ")


async def test_a_stranger_reads_neither_a_result_nor_its_dissents(world: World) -> None:
    await add_voters(world, 2, 3, 4)
    vote = await send_vote(world)
    await world.all_press(
        {
            MEMBER: ru("ballot-choice-for"),
            VOTER_BASE + 3: ru("ballot-choice-for"),
            VOTER_BASE + 4: ru("ballot-choice-against"),
        }
    )
    await reach_deadline(world, vote)
    await response(world, VOTER_BASE + 4, encode(world, callbacks.AddDissent(1, 3)))
    opinion = "Считаем срок нереальным"
    await world.says(VOTER_BASE + 4, opinion)
    await world.presses_keys(VOTER_BASE + 4, "form-send-dissent")
    await start_and_consent(world, users.STRANGER)
    restricted = dict.fromkeys([*BALLOT_PAGES, callbacks.ShowMinutes(1)], QUESTION) | {
        ShowBallotDetails(1): opinion,
        callbacks.ShowDecision(1): opinion,
    }
    for callback, text in restricted.items():
        assert text in await response(world, MEMBER, encode(world, callback))
    for callback in (*restricted, SEND_DISSENT):
        reply = await response(world, users.STRANGER, encode(world, callback))
        assert QUESTION not in reply
        assert opinion not in reply


async def test_a_member_does_not_see_a_vote_before_it_is_sent(world: World) -> None:
    await add_voters(world, 2, 3)
    await send_vote(world, fields={ru("label-absentee_opens_at"): "3 марта 10:00"})
    others = (
        callbacks.ShowBallots(),
        callbacks.ShowMeeting(1),
        callbacks.ShowAgendaItem(1),
        ShowBodyMeetings(1),
        callbacks.ShowMinutes(1),
        callbacks.StartVoting(1, 1),
        Choose(1, 1, ""),
        callbacks.AddDissent(1, 1),
        SEND_DISSENT,
    )
    for callback in (*BALLOT_PAGES, *others):
        assert QUESTION not in await response(world, MEMBER, encode(world, callback)), callback


async def test_staff_do_not_see_who_is_against_in_an_open_ballot(world: World) -> None:
    await add_voters(world, 2, 3, 4)
    await send_vote(world)
    await world.all_press(
        {MEMBER: ru("ballot-choice-against"), VOTER_BASE + 3: ru("ballot-choice-against")}
    )
    others = (callbacks.ShowHands(1), EnterVote(1, 1), callbacks.ShowMinutes(1))

    async def read_everything() -> list[str]:
        pages = (*BALLOT_PAGES, *others)
        return [await response(world, ORGANISER, encode(world, each)) for each in pages]

    while_against = await read_everything()
    await world.all_press_keys([MEMBER, VOTER_BASE + 3], "ballot-choice-for")
    assert await world.rows("SELECT choice FROM votes") == [("for",), ("for",)]
    assert await read_everything() == while_against


async def test_an_announcement_is_shown_only_to_its_audience(world: World) -> None:
    await set_up_audience(world)
    audience = (
        ru("label-announcement_audience"),
        ru("announcement-audience-0"),
        users.participant(2).short_name,
        ru("form-complete"),
    )
    await send_announcement(world, ANNOUNCEMENT_TEXT, ru("label-announcement_confirm"), *audience)
    opening_words = ANNOUNCEMENT_TEXT[:20]
    general = [f"{tag}:1:announcement" for tag in ("edit", "del", "hist", "call")]
    for data in ("nl", "no:1", "nk:1:0:c", "qn:announcement:1", *general):
        assert opening_words not in await response(world, BORIS, data)
    assert opening_words not in str(world.messages(BORIS))
    assert opening_words in await response(world, ANNA, "no:1")


async def test_values_that_no_button_offers_are_refused(world: World) -> None:
    await add_voters(world, 2, 3)
    await send_vote(world)
    forged = ["cv:1:1:0:hand", "cv:1:1:0:A", "cv:1:1:0:secret", "cv:1:1:0:", "cv:1:9:0:for"]
    forged += ["choose:1:1:hand", "hand:1:1:1:hand", "handothers:1:hand", "setst:1:none"]
    assert all(alert for alert, _ in await dispatch_callbacks(world, ORGANISER, forged))
    assert await world.rows("SELECT error_code FROM handled_updates WHERE error_code <> ''") == []
    assert await world.rows("SELECT * FROM votes") == []
