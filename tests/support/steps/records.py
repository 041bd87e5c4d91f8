"""Scenario steps that send, edit and recall a record, and read what is left in the chats."""

from __future__ import annotations

from contextlib import AbstractContextManager
from datetime import timedelta
from unittest.mock import patch

from bot.features.announcements.models import HELD_AFTER
from bot.features.people.listings.services import add_listing
from bot.features.people.models import ListingDetails, ListingRole
from bot.framework.request import Request
from bot.lib.address import telegram_address
from bot.sandbox.telegram.models import Upload
from bot.sandbox.telegram.text import plain_spaces
from tests.support.labels import ru
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, ORGANISER, ending_with_save
from tests.support.steps.people import as_organiser
from tests.support.world import MORE, World

ANNAS_ORGANISATION, BORISS_ORGANISATION = "ООО «Обь-Имплант»", "ООО «СтериУпак»"
"""Those of `set_up_audience`."""
NOTICE = ANNOUNCEMENT_TEXT
RECALLED = "Отозвано\nСобрание переносится на пятницу"
ONLY_ANNA = (
    ru("label-announcement_audience"),
    ru("announcement-audience-0"),
    ANNAS_ORGANISATION,
    ru("form-complete"),
)
"""The presses in a review that narrow the audience."""


def pdf(name: str) -> Upload:
    return Upload(name, f"%PDF-1.7 {name}".encode(), "application/pdf")


async def wait(world: World, **delta: float) -> None:
    """Advance the clock, then by the few seconds that several messages to one chat need."""
    world.clock.tick(**delta)
    for _ in range(4):
        await world.settle()
        world.clock.tick(seconds=3)


async def pass_time(world: World, **delta: float) -> None:
    """Like `wait`, with the bot running meanwhile: a jump of the clock is an outage."""
    until = world.clock.now() + timedelta(**delta)
    while (left := until - world.clock.now()) > timedelta():
        world.clock.current_time += min(left, HELD_AFTER)
        await world.settle()
    await wait(world)


def delayed_delivery(world: World) -> AbstractContextManager[object]:
    """Keep chat messages in the queue during the block, as a long broadcast before them would."""
    return patch.object(world.app.telegram_outbox, "deliver_due")


async def attach(world: World, *names: str, caption: str = "") -> str:
    """Send PDF files as the organiser, several as an album; return the bot's newest text."""
    first, *others = map(pdf, names)
    if others:
        world.telegram.send_album(ORGANISER, [first, *others], caption=caption)
    else:
        world.telegram.send_file(
            ORGANISER, first.name, first.content, mime=first.mime, caption=caption
        )
    await world.settle()
    return world.screen(ORGANISER)


async def announce(
    world: World, *labels: str, text: str = ANNOUNCEMENT_TEXT, files: tuple[str, ...] = ()
) -> None:
    """Write an announcement, press `labels` in its review, send it and let it arrive."""
    await world.says(ORGANISER, "/announce", text)
    if files:
        await attach(world, *files)
    await world.presses(ORGANISER, *labels, ru("form-send-announcement"))
    await wait(world)


async def open_card(world: World, *labels: str, person: int = ORGANISER) -> str:
    """Open announcement 1 in a new message, press `labels` and return the newest text."""
    await world.says(person, "/menu")
    world.telegram.press(person, world.messages(person)[-1]["message_id"], "no:1")
    await world.settle()
    return await world.presses(person, *labels)


async def edit(world: World, *labels: str, text: str = "", person: int = ORGANISER) -> str:
    """Edit announcement 1: replace its text if given, press `labels`, save; return the reply."""
    await open_card(world, ru("record-edit"), person=person)
    if text:
        await world.presses(person, ru("label-announcement_text"))
        await world.says(person, text)
    reply = await world.presses(person, *ending_with_save(labels))
    await wait(world)
    return reply


async def delete(world: World) -> str:
    """Delete announcement 1, let the recall finish and return what its history then shows."""
    await open_card(world, MORE, ru("record-delete"), ru("record-delete-yes"))
    await wait(world)
    return world.screen(ORGANISER)


def texts(world: World, person: int, containing: str = "") -> list[str]:
    """Return the texts of the bot's messages that are in a chat now, oldest first."""
    return [m["text"] for m in world.messages(person) if containing in m["text"]]


def file_names(world: World, person: int) -> list[str]:
    """Return the names of the bot's documents that are in a chat now, oldest first."""
    return [m["document"]["file_name"] for m in world.messages(person) if m.get("document")]


async def add_organisations(world: World, *names: str) -> None:
    """Add participants that have only a name, in the database."""
    for name in names:
        await world.execute(
            "INSERT INTO organisations (full_name, short_name, folded_name, status)"
            " VALUES (:name, :name, :folded, 'votes')",
            name=name,
            folded=name.lower(),
        )


async def list_person(
    world: World, account: int, organisation: str, role: ListingRole | None = None
) -> None:
    """List a person who has started the bot for an organisation."""

    def work(request: Request) -> None:
        store = request.store
        person = store.people.find_by_address(telegram_address(account))
        [listed_for] = [
            each for each in store.organisations.list_all() if each.name == organisation
        ]
        assert person
        add_listing(request, listed_for.id, person.id, role, ListingDetails())

    await as_organiser(world, work)


async def make_former(world: World, organisation: str) -> None:
    """End an organisation's part in the cluster, in the database."""
    await world.execute(
        "UPDATE organisations SET status = 'former' WHERE short_name = :name", name=organisation
    )


async def send_formatted(world: World, text: str, **entities: str) -> None:
    """Send a text as the organiser; `entities` maps a kind of formatting to a part of it."""
    chat = world.telegram.open_chat(ORGANISER, None)
    message = world.telegram.new_message(chat, ORGANISER)
    message.text = text
    message.entities = [
        {"type": kind, "offset": text.index(part), "length": len(part)}
        for kind, part in entities.items()
    ]
    world.telegram.deliver(chat, message)
    await world.settle()


def formatting(world: World, person: int) -> list[tuple[str, str]]:
    """Return (kind, text) of each formatted part of the bot's newest message."""
    message = next(m for m in world.telegram.newest_first(person) if m["from"]["is_bot"])
    text = plain_spaces(message["text"]).encode("utf-16-le")  # entities count UTF-16 units
    return [
        (entity["type"], text[2 * entity["offset"] :][: 2 * entity["length"]].decode("utf-16-le"))
        for entity in message["entities"]
    ]


async def edit_fields(world: World, person: int, answers: dict[str, str]) -> str:
    """Change {field label: answer} of the record whose card the person saw last."""
    for label, answer in answers.items():
        if ru("form-correct-rest") not in world.labels(person):  # the last one awaits no review
            await world.presses(person, ru("record-edit"))
        await world.presses(person, label)
        await world.says(person, answer)
    return await world.presses(person, ru("record-save"))
