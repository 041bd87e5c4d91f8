"""What the cast does again and again, in one line each."""

from __future__ import annotations

import html
import re

from bot.sandbox.demo.cluster import (
    Participant,
    apply_for,
    describe_organisation,
    enter,
    introduce_oneself,
)
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.world import World

__all__ = ["apply_for", "describe_organisation", "enter", "introduce_oneself"]


@played_once
async def seat_organisers(world: World) -> None:
    """Let both appointed organisers press Start and agree."""
    await enter(world, users.ORGANISER)
    await enter(world, users.SECOND_ORGANISER)


@played_once
async def apply(world: World, who: Participant, *, person: int = users.APPLICANT) -> str:
    """Let a newcomer enter and send the application of an organisation; returns what they see."""
    if "Подать заявку" not in str([m["buttons"] for m in world.messages(person)]):
        await enter(world, person)
    await apply_for(world, who, person=person, today=world.clock.now().date())
    return world.screen(person)


async def many_apply(world: World, *numbers: int) -> None:
    """Let organisations apply one after another, before the eyes of the product of the test.

    For org-07 person 507 acts.
    """
    for number in numbers:
        person, today = 500 + number, world.clock.now().date()
        world.telegram.add_person(f"Человек {number}", person_id=person)
        await enter(world, person)
        await apply_for(world, users.participant(number), person=person, today=today)


@played_once
async def accepted(world: World, who: Participant, *, person: int = users.APPLICANT) -> None:
    """Let an organisation apply, an organiser accept it, and the other one confirm its vote."""
    await apply(world, who, person=person)
    await world.presses(users.ORGANISER, "Принять")
    if who.cluster_role != "authority":
        await world.presses(users.SECOND_ORGANISER, "Дать право голоса")


@played_once
async def join(world: World, who: Participant, *, person: int = users.COLLEAGUE) -> str:
    """Let a colleague apply to act for a known organisation."""
    await enter(world, person)
    await world.presses(person, "Подать заявку")
    await world.says(person, who.inn)
    await world.presses(person, "Стать представителем")
    await world.says(person, "Игорь Напарник, главный инженер")
    await world.presses(person, "Я руководитель")
    await world.shares_contact(person, "+7 (383) 000-00-77")
    await world.says(person, "second@example.org")
    await world.presses(person, "Отправить")
    return world.screen(person)


async def own_file(world: World, person: int) -> str:
    """Ask for the file of what is kept, and read it as a browser shows it."""
    await world.says(person, "/mydata")
    document = world.messages(person)[-1]["document"]
    assert document["file_name"] == "my-data.html"
    page = world.telegram.find_file(document["file_id"]).content.decode()
    return html.unescape(re.sub(r"<style>.*?</style>|<[^>]+>", "", page, flags=re.DOTALL))
