"""Which item a meeting is discussing, and which it has considered."""

from __future__ import annotations

from bot.features.assembly.operations.agenda import find_current, make_current
from bot.framework.request import Request
from tests.support.steps import assembly as steps
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.world import World


async def test_an_item_is_considered_once_it_is_current_or_voted_on(world: World):
    await add_voters(world, 1, 2, 3)
    meeting = await steps.add_meeting(world, "План", "Смета", "Разное")
    items = await world.app.database.read(lambda store: store.agenda.list_for(meeting.id))
    assert find_current(items, meeting) == items[0]
    assert find_current([], meeting) is None

    def move_on(request: Request) -> None:
        make_current(request, meeting, items[1])
        assert find_current(items, request.store.meetings.get(meeting.id)) == items[1]

    await as_organiser(world, move_on)
    await steps.add_ballot(world, meeting, item=3)

    items = await world.app.database.read(lambda store: store.agenda.list_for(meeting.id))
    assert [item.is_reached for item in items] == [False, True, True]
