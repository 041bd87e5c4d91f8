"""Scenario steps for announcements."""

from __future__ import annotations

from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.world import EDIT, World

ORGANISER, SECOND_ORGANISER, ANNA, BORIS = (
    users.ORGANISER,
    users.SECOND_ORGANISER,
    users.APPLICANT,
    users.COLLEAGUE,
)
SUPPLIER = 7
ANNOUNCEMENT_TEXT = "Собрание переносится на пятницу. Просим подтвердить участие."
ANNOUNCEMENT_SUBJECT = "Собрание переносится на пятницу"


@cached_step
async def set_up_audience(world: World) -> None:
    """Register both organisers, a manufacturer (`ANNA`) and a supplier (`BORIS`)."""
    await register_organisers(world)
    await admit_organisation(world, users.participant(2), person=ANNA)
    await admit_organisation(world, users.participant(SUPPLIER), person=BORIS)


async def compose_announcement(
    world: World, text: str = ANNOUNCEMENT_TEXT, person: int = ORGANISER
) -> str:
    """Write an announcement and return the text of its review."""
    await world.says(person, "/announce")
    return await world.says(person, text)


async def send_announcement(
    world: World, text: str = ANNOUNCEMENT_TEXT, *labels: str, person: int = ORGANISER
) -> str:
    """Write an announcement, press `labels` in its review, send it and return the card."""
    await compose_announcement(world, text, person)
    return await world.presses(person, *labels, ru("form-send-announcement"))


async def schedule_announcement(world: World, when: str, text: str = ANNOUNCEMENT_TEXT) -> str:
    """Write an announcement to be sent at the typed time, and return the card."""
    await compose_announcement(world, text)
    await world.presses(ORGANISER, EDIT, ru("label-announcement_send_at"))
    await world.says(ORGANISER, when)
    return await world.presses(ORGANISER, ru("form-send-announcement"))


def ending_with_save(labels: tuple[str, ...]) -> list[str]:
    """Put "Correct it and tell them" last if it is among the labels, and otherwise add "Save"."""
    tell = ru("record-save-and-tell")
    last = tell if tell in labels else ru("record-save")
    return [*(label for label in labels if label != tell), last]


async def correct_announcement(world: World, text: str, *labels: str) -> str:
    """From its card, replace an announcement's text, press `labels`, save and return the card."""
    await world.presses(ORGANISER, ru("record-edit"), ru("label-announcement_text"))
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, *ending_with_save(labels))
