"""What organisers do again and again to tell something to many."""

from __future__ import annotations

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import accepted, seat_organisers
from tests.support.world import World

BOSS, SECOND, ANNA, BORIS = (
    users.ORGANISER,
    users.SECOND_ORGANISER,
    users.APPLICANT,
    users.COLLEAGUE,
)
SUPPLIER = 7
NEWS = "Собрание переносится на пятницу. Просим подтвердить участие."


@played_once
async def gather(world: World) -> None:
    """Two organisers, a manufacturer (Анна) and a supplier of services (Борис)."""
    await seat_organisers(world)
    await accepted(world, users.participant(2), person=ANNA)
    await accepted(world, users.participant(SUPPLIER), person=BORIS)


async def write(world: World, text: str = NEWS, person: int = BOSS) -> str:
    """Write an announcement and return its preview."""
    await world.says(person, "/announce")
    return await world.says(person, text)


async def address(world: World, *labels: str, person: int = BOSS) -> str:
    """Write one and say whom it is for; return the card that offers to send it."""
    await write(world, person=person)
    return await world.presses(person, "Дальше: кому", *(labels or ("Все участники",)))


async def rewords(world: World, before: str, after: str, person: int = BOSS) -> str:
    """Change the newest message of one's own that reads so, as everybody does in Telegram."""
    [message, *_] = [
        m
        for m in world.telegram.newest_first(person)
        if not m["from"]["is_bot"] and m["text"] == before
    ]
    world.telegram.edit(person, message["message_id"], after)
    await world.settle()
    return world.screen(person)
