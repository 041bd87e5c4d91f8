"""Steps that call, open and edit a meeting in the chat."""

from __future__ import annotations

from tests.support import strictness, users
from tests.support.labels import has_text, ru
from tests.support.snapshots import cached_step
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.users import ORGANISER
from tests.support.world import World

TITLE = "Общее собрание участников"
PLACE = "Медицинский технопарк, конференц-зал"
LINK = "https://meet.example.org/assembly"
AGENDA = "Открытие собрания — Генеральный директор — 15\n2. О создании кластера - ЦКР\nРазное"
WHEN = "16.03.2026 10:00"  # a Monday, two weeks after the world's start time
MANUFACTURER, CERAMICS, OBSERVER = 2, 3, 24
REPRESENTATIVES = {MANUFACTURER: users.APPLICANT, CERAMICS: 2003, OBSERVER: 2024}
"""Demo organisation number -> its representative's Telegram account."""
_FORMAT_KEYS = {
    (True, False): "meeting-mode-hall",
    (False, True): "meeting-mode-online",
    (True, True): "meeting-mode-both",
}


@cached_step
async def set_up_members(world: World) -> None:
    """Register both organisers, two voting organisations and an observer."""
    await register_organisers(world)
    for number, person in REPRESENTATIVES.items():
        participant = users.participant(number)
        if person != users.APPLICANT:
            world.telegram.add_person(participant.name, person_id=person)
        await admit_organisation(world, participant, person=person)


async def fill_meeting_form(
    world: World,
    *,
    title: str = TITLE,
    when: str = WHEN,
    place: str = PLACE,
    link: str = LINK,
    agenda: str = AGENDA,
    body: str = "",
    guests: str = "",
    reply_by: str = "",
) -> str:
    """Fill in the form as the organiser and return the review. `body` is a name.

    Without a `place` the meeting is only online, and without a `link` only in a hall.
    """
    await world.says(ORGANISER, "/meetings")
    if has_text(await world.presses(ORGANISER, ru("meeting-new")), "question-meeting_body"):
        await world.presses(ORGANISER, body or ru("body-assembly"))
    await world.says(ORGANISER, title, when)
    await world.presses(ORGANISER, ru(_FORMAT_KEYS[bool(place), bool(link)]))
    await world.says(ORGANISER, *filter(None, (place, link)), agenda)
    if guests:
        await world.presses(ORGANISER, ru("label-meeting_guests"))
        await world.says(ORGANISER, guests)
    if reply_by:
        await world.presses(ORGANISER, ru("label-meeting_reply_by"))
        await world.says(ORGANISER, reply_by)
    return world.screen(ORGANISER)


async def call_meeting(world: World, **answers: str) -> str:
    """Submit the result of `fill_meeting_form` and return the organiser's card."""
    is_past = "дата уже прошла" in await fill_meeting_form(world, **answers)
    return await world.presses(
        ORGANISER, ru("meeting-record-past") if is_past else ru("form-send-meeting")
    )


async def open_meeting(
    world: World, person: int = ORGANISER, *labels: str, title: str = TITLE
) -> str:
    """Open a meeting's card, press these buttons and return the last screen.

    Unless the test is essential, the meeting may also be among the past ones.
    """
    is_listed = title in await world.says(person, "/meetings") or _has_next_page(world, person)
    if not is_listed and not strictness.is_strict:
        await world.presses(person, ru("meetings-past"))
    return await world.presses(person, title, *labels)


def _has_next_page(world: World, person: int) -> bool:
    return ru("page-later-arrow") in world.labels(person)


async def edit_meeting(world: World, field: str, *texts: str, title: str = TITLE) -> str:
    """Type these texts for the field with this label, save, and return the screen."""
    await open_meeting(world, ORGANISER, ru("record-edit"), field, title=title)
    await world.says(ORGANISER, *texts)
    return await world.presses(ORGANISER, ru("record-save"))


async def cancel_meeting(world: World, person: int = ORGANISER) -> str:
    """Cancel a meeting to which somebody has replied, with the reason «Зал занят»."""
    await open_meeting(world, person, ru("meeting-cancel"))
    await world.says(person, "Зал занят")
    return await world.presses(person, ru("meeting-cancel-yes"))
