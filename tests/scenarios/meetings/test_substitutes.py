"""Sending a colleague to a meeting as a substitute."""

from __future__ import annotations

from tests.support import users
from tests.support.steps.meetings import (
    MANUFACTURER,
    open_meeting_card,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import apply_as_representative
from tests.support.world import World


async def test_substitute_rsvp_offers_an_invitation_or_names_colleagues(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    reply = await world.presses(users.APPLICANT, "Придёт коллега")
    assert "Пригласите того, кто придёт" in reply
    [share] = [b for row in world.messages(users.APPLICANT)[-1]["buttons"] for b in row][:1]
    assert share["text"] == "Пригласить коллегу"
    assert users.participant(MANUFACTURER).inn in share["url"]
    await apply_as_representative(world, users.participant(MANUFACTURER))
    await world.presses(users.APPLICANT, "Принять")
    await open_meeting_card(world, users.APPLICANT)
    reply = await world.presses(users.APPLICANT, "Придёт коллега")
    assert "Вместо вас отметиться на собрании и голосовать может: Игорь Напарник" in reply
