"""An editorial correction stands beside a final typed resolution (product rule 2)."""

from __future__ import annotations

from tests.support.labels import has_text
from tests.support.samples.minutes import CHAIR, add_members, hold_meeting
from tests.support.steps.agenda import open_item
from tests.support.steps.minutes import (
    issue_minutes,
    open_minutes,
    review_replacement,
    sign_minutes,
)
from tests.support.users import ORGANISER
from tests.support.world import World


async def test_the_item_shows_the_signed_words_and_their_correction(world: World) -> None:
    await add_members(world)
    meeting = await hold_meeting(world, "О выставке")
    await open_item(world, meeting, 1)
    await world.says(ORGANISER, "Решили: Арендовать стент")
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await open_minutes(world, meeting)
    await review_replacement(world, "стент", "стенд")
    await world.presses(ORGANISER, world.labels(ORGANISER)[0])

    unsigned = await open_item(world, meeting, 1)
    await sign_minutes(world, meeting, CHAIR)
    signed = await open_item(world, meeting, 1)

    for shown in (unsigned, signed):
        assert shown.index("Арендовать стент") < shown.index("Арендовать стенд")
    assert has_text(unsigned, "item-correction-unsigned", clause="1.1")
    assert not has_text(signed, "item-correction-unsigned", clause="1.1")
