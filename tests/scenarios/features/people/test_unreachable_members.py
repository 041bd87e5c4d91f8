"""The call list shows staff, and nobody else, whom a notice did not reach."""

from __future__ import annotations

import re

from bot.framework.records.callbacks import ShowCallList
from bot.framework.records.models import Subject
from tests.support import users
from tests.support.steps.absentee import open_vote_card, send_vote
from tests.support.steps.callbacks import press
from tests.support.steps.meetings import call_meeting
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

CERAMICS = "ООО «Приобская биокерамика»"


async def test_organisers_see_whom_to_phone_about_a_meeting_and_a_ballot(world: World) -> None:
    await add_voters(world, 2, 3)
    world.telegram.block(VOTER_BASE + 3)
    await call_meeting(world)
    vote = await send_vote(world)
    for record in (Subject("meeting", 1), vote):
        call_list = await press(world, users.ORGANISER, ShowCallList.of(record))
        first_row = re.split(r"\n(?:•|\d\.) ", call_list)[1]
        assert CERAMICS in first_row
        assert "+7 " in first_row
        assert "+7 " not in await press(world, VOTER_BASE + 2, ShowCallList.of(record))
    assert CERAMICS not in await open_vote_card(world, vote, VOTER_BASE + 2)
