"""A meeting can be called, held and minuted although its agenda was left for later."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.steps import assembly, minutes
from tests.support.steps.meetings import TITLE, WHEN, open_meeting
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

ANNA = VOTER_BASE + 2


@pytest.fixture
async def called(world: World) -> World:
    await add_voters(world, 2, 3)
    await world.says(ORGANISER, "/meetings")
    await world.presses_keys(ORGANISER, "meeting-new")
    await world.says(ORGANISER, TITLE, WHEN)
    await world.presses_keys(ORGANISER, "meeting-mode-hall", "meeting-say-later")
    await world.presses_keys(ORGANISER, "meeting-agenda-add-later", "form-send-meeting")
    return world


async def test_the_invitation_says_that_there_is_no_agenda_yet(called: World):
    assert ru("meeting-agenda-count", count=0) in called.screen(ANNA)


@pytest.mark.parametrize("items", [[], ["О смете"]])
async def test_it_is_held_and_minuted(called: World, items: list[str]):
    meeting = await as_organiser(called, lambda request: request.store.meetings.get(1))
    called.clock.current_time = meeting.starts_at
    await assembly.check_in(called, meeting)
    await called.settle()
    await open_meeting(called)
    assert ru("item-new") in called.labels(ORGANISER)
    for title in items:
        await called.presses_keys(ORGANISER, "item-new")
        await called.says(ORGANISER, title)
        await called.presses(ORGANISER, called.labels(ORGANISER)[0])
    called.clock.tick(days=1)
    await called.settle()
    await minutes.issue_minutes(called, meeting)

    paper = "\n".join(await minutes.read_minutes(called, meeting))
    assert "Кворум имеется" in paper
    assert (ru("minutes-doc-agenda").casefold() in paper.casefold()) == bool(items)
