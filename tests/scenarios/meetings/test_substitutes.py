"""Sending a colleague to a meeting as a substitute."""

from __future__ import annotations

from tests.support import users
from tests.support.steps.meetings import (
    MANUFACTURER,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import add_colleague, list_people
from tests.support.world import World


async def test_main_representative_lists_a_substitute_from_the_receipt(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await world.presses(users.APPLICANT, "Придёт коллега", "Добавить человека")
    await world.says(users.APPLICANT, "Ким Олег, kim@example.org")
    await world.presses(users.APPLICANT, "Добавить")
    assert ("Ким Олег", "representative", "kim@example.org") in await list_people(world, "Имплант")


async def test_others_are_told_who_can_list_a_substitute(world: World) -> None:
    await set_up_members(world)
    await add_colleague(world, users.participant(MANUFACTURER))
    await schedule_meeting(world)
    receipt = await world.presses(users.COLLEAGUE, "Придёт коллега")
    assert "попросите основного представителя" in receipt
    assert "Добавить человека" not in await world.all_labels(users.COLLEAGUE)
