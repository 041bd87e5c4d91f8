"""What organisers look at while it changes, in one line each."""

from __future__ import annotations

from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Json
from tests.support import users
from tests.support.steps.announcements import BORIS, BOSS, address
from tests.support.world import World


async def pass_time(world: World, **delta: float) -> None:
    """Let time pass, and everything happen that is due with it."""
    world.clock.tick(**delta)
    await world.settle()


async def send_with_trouble(world: World, *, seconds: int = 60) -> str:
    """Send an announcement that reaches Борис only later; return the card of its progress."""
    await address(world)
    world.telegram.faults.add(
        Fault("429", method="sendmessage", chat_id=BORIS, retry_after=seconds)
    )
    return await world.presses(BOSS, "Отправить сейчас")


def newest(world: World, person: int = users.ORGANISER) -> Json:
    """Return the newest message to a person, as it reads now."""
    return world.messages(person)[-1]


def edits(world: World, person: int) -> int:
    """Return how often a message to a person was edited so far."""
    return sum(
        call.method.lower() == "editmessagetext" and call.params["chat_id"] == str(person)
        for call in world.telegram.log
    )
