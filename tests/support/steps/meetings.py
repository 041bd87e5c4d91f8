"""How meetings are called and replied to in stories, in one line each."""

from __future__ import annotations

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.people import accepted, seat_organisers
from tests.support.world import World

TITLE = "Общее собрание участников"
PLACE = "Медицинский технопарк, конференц-зал"
LINK = "https://meet.example.org/assembly"
AGENDA = "Открытие собрания — Генеральный директор — 15\n2. О создании кластера - ЦКР\nРазное"
STARTS = "16.03.2026 10:00"  # a Monday, two weeks after the beginning
REPLY_BY = "12.03.2026 18:00"
MAKER, CERAMICS, OBSERVER = 2, 3, 24
PEOPLE = {MAKER: users.APPLICANT, CERAMICS: 2003, OBSERVER: 2024}


@played_once
async def gather(world: World) -> None:
    """Two organisers, two participants and an observer."""
    await seat_organisers(world)
    for number, person in PEOPLE.items():
        who = users.participant(number)
        if person != users.APPLICANT:
            world.telegram.add_person(who.name, person_id=person)
        await accepted(world, who, person=person)


async def describe(
    world: World, *, starts: str = STARTS, reply_by: str = REPLY_BY, form: str = "Очно и онлайн"
) -> str:
    """Answer the questions about a meeting up to the review."""
    await world.says(users.ORGANISER, "/meetings")
    await world.presses(users.ORGANISER, "Созвать собрание")
    await world.says(users.ORGANISER, TITLE, starts)
    await world.presses(users.ORGANISER, form)
    if form != "Онлайн":
        await world.says(users.ORGANISER, PLACE)
    if form != "Очно":
        await world.says(users.ORGANISER, LINK)
    return await world.says(users.ORGANISER, AGENDA, reply_by)


async def call(world: World, **how: str) -> str:
    """Call a meeting; returns what the organiser sees."""
    await describe(world, **how)
    return await world.presses(users.ORGANISER, "Созвать собрание")


async def change(world: World, line: str, *answers: str, who: int = users.ORGANISER) -> str:
    """Change one line of the meeting."""
    await run(world, who=who)
    await world.presses(who, "Изменить", line)
    await world.says(who, *answers)
    return await world.presses(who, "Изменить собрание")


async def run(world: World, *, who: int = users.ORGANISER, day: str = TITLE) -> str:
    """Open what an organiser may do about the nearest meeting, or that of another day."""
    await world.says(who, "/meetings")
    return await world.presses(who, day, "Вести собрание")


async def card(world: World, person: int) -> str:
    """Open the card of the nearest meeting."""
    await world.says(person, "/meetings")
    return await world.presses(person, TITLE)


def texts(world: World, person: int) -> list[str]:
    """Return everything that the bot wrote to a person."""
    return [message["text"] for message in world.messages(person)]


READ = "Прочитать проект"
SIGNING = "Сидоров П. П., генеральный директор\nСекретарёва О. И."


async def close(world: World, *, who: int = users.ORGANISER) -> str:
    """Close the nearest meeting; returns the draft of its minutes."""
    await run(world, who=who)
    return await world.presses(who, "Закрыть собрание", "Да, закрыть собрание")


async def approve(world: World, *, who: int = users.ORGANISER) -> str:
    """Approve the draft that was opened last; name who signs, unless the last minutes say it."""
    if "Кто подписывает" in await world.presses(who, "Утвердить протокол"):
        await world.says(who, SIGNING)
    return await world.presses(who, "Да, утвердить")


async def open_minutes(world: World, person: int = users.ORGANISER) -> str:
    await world.says(person, "/meetings")
    shown = await world.presses(person, TITLE, "Протокол")
    return await world.presses(person, READ) if READ in world.labels(person) else shown
