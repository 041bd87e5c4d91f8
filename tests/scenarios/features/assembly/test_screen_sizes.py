"""The assembly's chat screens fit a phone in a cluster of 24 organisations."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.framework.callbacks import Callback
from bot.framework.records.callbacks import ShowCallList
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.absentee import send_vote
from tests.support.steps.agenda import list_items
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = VOTER_BASE + 1
BALLOT_OPTIONS = {
    ru("ballot-choice-for"),
    ru("ballot-choice-against"),
    ru("ballot-choice-abstain"),
    ru("hall-absent"),
}
FIVE_QUESTIONS = "\n".join(f"{number}. Утвердить смету № {number}" for number in range(1, 6))


async def read_pages(world: World, person: int, callback: Callback) -> list[list[list[str]]]:
    """Return the rows of labels on every page of a screen, without a ballot's options."""
    await world.says(person, "/menu")
    await press(world, person, callback)
    pages = []
    while True:
        keyboard = world.messages(person)[-1]["buttons"]
        rows = [[button["text"].removeprefix("✓ ") for button in row] for row in keyboard]
        pages.append([row for row in rows if not BALLOT_OPTIONS.issuperset(row)])
        if "→" not in world.labels(person):
            return pages
        await world.presses(person, "→")


async def test_main_screens_have_at_most_six_rows_on_every_page(world: World) -> None:
    await add_voters(world, *range(1, 25))
    vote = await send_vote(world, FIVE_QUESTIONS)
    for _ in range(7):
        await open_remote_ballot(world)
        meeting = await assembly.add_meeting(world, *(f"Вопрос {number}" for number in range(7)))
    await assembly.check_in(world, meeting)
    prepared = await assembly.add_ballot(world, meeting, is_open=False)
    counted = await assembly.close_ballot(world, await assembly.add_ballot(world, meeting))
    opened = await assembly.add_ballot(world, meeting)
    for_everybody = [
        callbacks.ShowMeetings(),
        callbacks.ShowPastMeetings(),
        callbacks.ShowMeeting(meeting.id),
        callbacks.ShowAgenda(meeting.id),
        callbacks.ShowAgendaItem((await list_items(world, meeting))[0].id),
        callbacks.ShowAttendance(meeting.id),
        callbacks.ShowBallots(),
        callbacks.ShowGuide(),
        callbacks.ShowAbsenteeVote(vote.id),
        callbacks.ShowBallot(vote.ballots[0].id),
    ]
    for_staff = [
        ShowCallList.of(vote),
        callbacks.ShowSeat(meeting.id),
        *(callbacks.ShowHands(ballot.id) for ballot in (prepared, counted, opened)),
    ]

    too_long = [
        (callback, rows)
        for person, screens in ((MEMBER, for_everybody), (ORGANISER, for_everybody + for_staff))
        for callback in screens
        for rows in await read_pages(world, person, callback)
        if len(rows) > 6
    ]

    assert too_long == []
    picker = await read_pages(world, ORGANISER, callbacks.ShowSeat(meeting.id))
    assert len({label for rows in picker for [label] in rows[:-1]}) == 24
    assert [rows[-1] for rows in picker[:2]] == [
        [ru("form-back"), "→"],
        ["←", ru("form-back"), "→"],
    ]
