"""Staff write to the part of the register that a filter shows."""

from __future__ import annotations

from bot.features.people.callbacks import FilterDirectory, Selection, WriteToSelection
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

VOTER = 2
OBSERVER = 23


async def test_only_the_selected_get_the_announcement(world: World):
    await add_voters(world, VOTER, OBSERVER)
    await press(world, ORGANISER, FilterDirectory(Selection.OBSERVERS))
    await world.presses(ORGANISER, ru("directory-write", count=1))
    await world.says(ORGANISER, "Ждём вас на выставке")
    await press(world, ORGANISER, WriteToSelection(Selection.OBSERVERS))
    assert "Ждём вас на выставке" in await world.presses(ORGANISER, ru("form-resume"))
    await world.presses(ORGANISER, ru("form-send-announcement"))

    assert "на выставке" in world.screen(VOTER_BASE + OBSERVER)
    assert "на выставке" not in world.screen(VOTER_BASE + VOTER)


async def test_old_button_of_an_emptied_selection_does_not_write_to_everybody(world: World):
    await add_voters(world, VOTER)
    await press(world, ORGANISER, WriteToSelection(Selection.OBSERVERS))
    assert world.alert(ORGANISER) == ru("directory-filter-empty")
