"""Messages delayed by a network outage are up to date when they are delivered."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.labels import has_reminder, ru
from tests.support.snapshots import cached_step
from tests.support.steps import absentee, meetings
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.steps.records import texts
from tests.support.steps.roadmap import add_item
from tests.support.world import World

ORGANISER, ANNA, VERA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def offline_world(world: World) -> World:
    """A cluster that loses its connection to Telegram just before 14:00 on Monday, 2 March.

    The first vote runs until 11 March. The second opens at 14:00 and ends on Wednesday, which the
    outage makes Thursday. A meeting starts on Thursday too.
    """
    await meetings.set_up_members(world)
    await meetings.call_meeting(world, when="05.03.2026 16:00")
    await world.presses(ANNA, ru("rsvp-coming"))
    await absentee.send_vote(world, fields={ru("label-absentee_open_until"): "11 марта 17:30"})
    times = {
        ru("label-absentee_opens_at"): "2 марта 14:00",
        ru("label-absentee_open_until"): "4 марта 15:00",
    }
    await absentee.send_vote(world, "Принять устав", times)
    world.clock.tick(hours=3, minutes=59)
    await world.settle()
    start_outage(world)
    return world


def start_outage(world: World) -> None:
    world.telegram.faults.add(Fault("unreachable", method="sendMessage", times=1_000_000))


async def pass_days(world: World, days: int) -> None:
    for _ in range(days * 8):
        world.clock.tick(hours=3)
        await world.settle()


async def end_outage(world: World) -> None:
    world.telegram.faults.clear()
    world.clock.tick(minutes=5)
    await world.settle()


def texts_since(world: World, person: int, before: int) -> str:
    return "\n".join(texts(world, person)[before:])


async def test_outdated_notices_are_dropped_after_an_outage(offline_world: World) -> None:
    before = len(offline_world.messages(ANNA))
    await pass_days(offline_world, 4)
    assert len(offline_world.messages(ANNA)) == before
    await end_outage(offline_world)
    received = texts_since(offline_world, ANNA, before)
    assert meetings.TITLE not in received, "it was yesterday"
    [result] = texts(offline_world, ANNA, "Принять устав")
    assert "нет кворума" in result, "it closed yesterday, so she gets no invitation"
    assert "продлено" not in received
    assert "нет кворума\nПринять устав" in received
    assert f"Проголосуйте до 11 марта, 17:30\n{absentee.QUESTION}" in received
    assert "✓ Голос " in await offline_world.presses(ANNA, ru("ballot-choice-for"))


async def test_outdated_notices_are_dropped_despite_a_restart(offline_world: World) -> None:
    before = len(offline_world.messages(VERA))
    await pass_days(offline_world, 1)
    restarted = await offline_world.restart()
    await pass_days(restarted, 3)
    await end_outage(restarted)
    received = texts_since(restarted, VERA, before)
    assert meetings.TITLE not in received
    [result] = texts(restarted, VERA, "Принять устав")
    assert "нет кворума\nПринять устав" in result
    await restarted.app.close()


async def test_unconfirmed_reminder_is_resent_as_a_repeat(
    world: World,
) -> None:
    await meetings.set_up_members(world)
    await add_item(world, "Каталог", users.participant(MANUFACTURER).short_name, "03.03.2026")
    before = len(world.messages(ANNA))
    world.clock.tick(days=1)
    world.telegram.faults.add(Fault("lost", method="sendMessage", chat_id=ANNA))
    await world.settle()
    world.clock.tick(seconds=10)
    await world.settle()
    first, repeat = texts(world, ANNA)[before:]
    assert has_reminder(first)
    assert repeat.startswith("Повтор")
    assert first in repeat


async def test_delayed_vote_reminder_is_dropped_after_the_vote(world: World) -> None:
    """Telegram rejects new messages to the chat for a while, but its buttons still work."""
    await meetings.set_up_members(world)
    await absentee.send_vote(world, fields={ru("label-absentee_open_until"): "4 марта 14:00"})
    await pass_days(world, 1)
    world.clock.tick(hours=22)
    await world.settle()
    before = len(world.messages(ANNA))
    world.telegram.faults.add(Fault("429", method="sendMessage", chat_id=ANNA, retry_after=600))
    world.clock.tick(hours=2)
    await world.settle()
    assert len(world.messages(ANNA)) == before
    assert has_reminder(world.screen(VERA))
    await world.presses(ANNA, ru("ballot-choice-for"))
    world.clock.tick(minutes=15)
    await world.settle()
    assert not has_reminder(texts_since(world, ANNA, before))


async def test_questions_of_one_vote_share_one_reminder(world: World) -> None:
    await meetings.set_up_members(world)
    await absentee.send_vote(
        world,
        "1. Принять устав\n2. Ввести взносы",
        {ru("label-absentee_open_until"): "4 марта 18:00"},
    )
    await world.presses(VERA, ru("ballot-go-vote"), ru("ballot-choice-for"))
    before = {person: len(world.messages(person)) for person in (ANNA, VERA)}
    await pass_days(world, 2)
    for person, next_question in ((ANNA, "Принять устав"), (VERA, "Ввести взносы")):
        [reminder] = texts(world, person)[before[person] :]
        assert reminder.startswith("Проголосуйте")
        assert next_question in await world.presses(person, ru("ballot-go-vote"))
