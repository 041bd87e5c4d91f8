"""Organisations admitted after the meeting notice, and people who represent two."""

from __future__ import annotations

from tests.support import users
from tests.support.steps import ballots
from tests.support.steps.meeting_ballots import draft_motion, open_check_in, put_to_vote
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    TITLE,
    open_meeting_card,
    schedule_meeting,
    set_up_members,
)
from tests.support.steps.people import admit_organisation
from tests.support.world import World

LATE_JOINER = 2005
MAKER_NAME, CERAMICS_NAME = "ООО «Обь-Имплант»", "ООО «Приобская биокерамика»"


async def test_newcomer_takes_part_in_already_scheduled_meetings_and_ballots(world: World) -> None:
    await set_up_members(world)
    await schedule_meeting(world)
    await ballots.draft_ballot(world, opens="4 марта 9:00")
    await world.presses(users.ORGANISER, "Назначить открытие")
    world.telegram.add_person("Поздний", person_id=LATE_JOINER)
    await admit_organisation(world, users.participant(5), person=LATE_JOINER)
    assert f"ответить, придёте ли: {TITLE}" in await world.says(LATE_JOINER, "/desk")
    assert TITLE in await world.presses(LATE_JOINER, "Ответить на приглашение")
    world.clock.tick(days=2, hours=1)
    await world.settle()
    assert "Голос принят" in await ballots.cast_vote(world, LATE_JOINER, "За")


async def test_representative_of_two_organisations_is_prompted_for_both(world: World) -> None:
    await set_up_members(world)
    person = REPRESENTATIVES[MANUFACTURER]
    await ballots.add_representative(world, CERAMICS, person)
    await schedule_meeting(world)
    await world.presses(person, f"От имени: {MAKER_NAME}")
    await world.presses(person, "Буду очно")
    assert f"От имени: {CERAMICS_NAME}" in world.labels(person)
    await world.presses(person, f"От имени: {CERAMICS_NAME}", "Не смогу")

    await ballots.open_ballot(world)
    await world.presses(person, f"Голосовать: {MAKER_NAME}", "За")
    await world.presses(person, "Подтвердить голос")
    assert world.labels(person)[0] == f"Голосовать: {CERAMICS_NAME}"
    await world.presses(person, f"Голосовать: {CERAMICS_NAME}", "Против")
    assert f"Голос принят: {CERAMICS_NAME}" in await world.presses(person, "Подтвердить голос")
    assert "Голосовать: " not in str(world.labels(person))


async def test_checking_in_an_observer_last_still_offers_the_other_vote(
    world: World,
) -> None:
    await set_up_members(world)
    person = REPRESENTATIVES[MANUFACTURER]
    await ballots.add_representative(world, OBSERVER, person)
    await schedule_meeting(world)
    await draft_motion(world)
    await open_check_in(world)
    await world.presses(person, "Обь-Имплант", "Я на месте")
    await put_to_vote(world)
    await open_meeting_card(world, person)
    await world.presses(person, "Я на месте")
    assert {"За", "Против", "Воздержаться"} <= set(world.labels(person))
