"""The assembly's chat screens fit a phone in a cluster of 24 organisations."""

from __future__ import annotations

from bot.features.absentee.callbacks import ShowGuide
from bot.features.assembly import callbacks
from bot.features.meetings.attendance.callbacks import ShowSeat
from bot.features.meetings.callbacks import ShowPastMeetings
from bot.framework.callbacks import Callback
from bot.framework.chat_layout.sizes import MAX_LINES
from bot.framework.records.callbacks import ShowCallList
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import Viewport
from tests.support.button_checks import measure_height
from tests.support.labels import ru
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting, vote_by_hands
from tests.support.steps import assembly
from tests.support.steps.absentee import send_vote
from tests.support.steps.agenda import list_items
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import open_card, open_remote_ballot
from tests.support.users import ORGANISER
from tests.support.world import World

MEMBER = VOTER_BASE + 1
FIVE_QUESTIONS = "\n".join(f"{number}. Утвердить смету № {number}" for number in range(1, 6))


async def read_pages(world: World, person: int, callback: Callback) -> list[RenderedScreen]:
    def render(store):
        request = world.request_of(store, person)
        screen = request.app.routes[type(callback)].handler(request, callback)
        pages = [request.render(screen, request.language)]
        while (arrow := pages[-1].buttons[-1][-1]).label == "→":
            start = request.app.renderer.codec.decode(arrow.data).first_item
            pages.append(request.render(screen, request.language, Viewport(start=start)))
        return pages

    return await world.app.database.read(render)


async def test_main_screens_fit_a_phone_on_every_page(world: World) -> None:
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
        ShowPastMeetings(),
        callbacks.ShowMeeting(meeting.id),
        callbacks.ShowAgenda(meeting.id),
        callbacks.ShowAgendaItem((await list_items(world, meeting))[0].id),
        callbacks.ShowAttendance(meeting.id),
        callbacks.ShowBallots(),
        ShowGuide(),
        callbacks.ShowAbsenteeVote(vote.id),
        callbacks.ShowBallot(vote.ballots[0].id),
    ]
    for_staff = [
        ShowCallList.of(vote),
        ShowSeat(meeting.id),
        *(callbacks.ShowHands(ballot.id) for ballot in (prepared, counted, opened)),
    ]

    too_long = [
        (callback, page.html)
        for person, screens in ((MEMBER, for_everybody), (ORGANISER, for_everybody + for_staff))
        for callback in screens
        for page in await read_pages(world, person, callback)
        if measure_height(page) > MAX_LINES
    ]

    assert too_long == []
    picker = await read_pages(world, ORGANISER, ShowSeat(meeting.id))
    labels = [button.label for page in picker for row in page.buttons[:-1] for button in row]
    assert labels == [str(number) for number in range(1, 25)]


async def test_a_tall_result_folds_its_turnout_but_not_its_motion(world: World) -> None:
    await add_members(world)
    motion = (
        "Признать необходимым создание специализированной организации "
        "и поручить рабочей группе сравнить её возможные правовые формы"
    )
    ballot = await vote_by_hands(world, await hold_meeting(world), motion, "++++-0 ")

    await open_card(world, CHAIR, ballot)

    assert world.height(CHAIR) <= MAX_LINES, world.screen(CHAIR)
    assert motion in world.unfolded(CHAIR)
    assert ru("result-unsigned") in world.unfolded(CHAIR)
