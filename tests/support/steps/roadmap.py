"""Scenario steps for the roadmap, based on the assembly of 2016."""

from __future__ import annotations

from datetime import UTC, datetime

from bot.features.roadmap import forms
from bot.features.roadmap.models import Phase
from bot.features.roadmap.rules import TEMPLATE
from bot.framework.forms.pickers import find_options
from bot.framework.forms.questions import list_participants
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.request import Request
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.people import admit_organisation, as_organiser, register_organisers
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE
from tests.support.world import World

HOST, CENTRE, AUTHORITY = 1, 23, 25
HEAD, METHODIST, OFFICIAL = 2001, 2023, 2025
ASSEMBLY_TIME = datetime(2016, 7, 5, 5, 0, tzinfo=UTC)  # 11:00 in Novosibirsk
EVERYBODY, STAFF = ru("action-for-everybody"), ru("action-for-staff")
NOBODY = ru("action-for-nobody")
DONE_TODAY = ru("action-done-that-day", day="2 марта")
"""The confirming button on the day on which the tests' clock starts."""
MARK_DONE = (ru("action-done"), ru("form-skip"), ru("form-send-milestone_result"))
"""The presses on a milestone's card that close it today, without a result."""
OWNER, OWNER_NAME = VOTER_BASE + 2, "Обь-Имплант"
OTHER, OTHER_NAME = VOTER_BASE + 3, users.participant(3).short_name
"""After `add_voters(world, 2, 3)`."""
RESPONSIBLE_NAMES = ("АО «Обской медтехнопарк»", "ЦКР НСО (демо)", "Минэкономразвития НСО (демо)")


@cached_step
async def add_responsible_organisations(world: World) -> None:
    """Register both organisers and the three organisations that the template needs."""
    await register_organisers(world)
    for number, person in ((HOST, HEAD), (CENTRE, METHODIST), (AUTHORITY, OFFICIAL)):
        world.telegram.add_person(f"Человек {number}", person_id=person)
        await admit_organisation(world, users.participant(number), person=person)


async def fill_roadmap_template(world: World, *, day: str = "05.07.2016") -> str:
    """Fill in the template as the organiser and return its review."""
    await world.says(users.ORGANISER, "/roadmap")
    await world.presses(users.ORGANISER, ru("roadmap-template"))
    return await world.says(users.ORGANISER, day, *RESPONSIBLE_NAMES)


async def create_roadmap(world: World) -> str:
    """Add the organisations, create the 2016 roadmap and return the organiser's screen."""
    await add_responsible_organisations(world)
    await fill_roadmap_template(world)
    return await world.presses(users.ORGANISER, ru("form-send-roadmap_template"))


async def start_item(
    world: World, text: str, owner: str, due: str, phase: str = ru("phase-none")
) -> str:
    """Open the form of a new item with its owner and phase, type the rest, and return the review.

    `owner` is a part of an organisation's name, EVERYBODY, STAFF or NOBODY. An item for NOBODY has
    no review, so its card is returned.
    """

    def open_form(request: Request) -> None:
        kinds = {EVERYBODY: "everybody", STAFF: "staff", NOBODY: "nobody"}
        phases = [ru("phase-none"), *(ru(f"phase-{each}") for each in Phase)]
        answers = {
            forms.ASSIGNEE: kinds.get(owner, "organisation"),
            forms.PHASE: str(phases.index(phase)),
        }
        if owner not in kinds:
            [owner_id] = find_options(list_participants(request), owner)
            answers[forms.ORGANISATION] = str(owner_id)
        open_form_with_defaults(request, forms.ITEM_FORM, answers=answers)

    await as_organiser(world, open_form)
    return await world.says(users.ORGANISER, text, due)


async def add_item(
    world: World, text: str, owner: str, due: str, phase: str = ru("phase-none")
) -> str:
    """Add an action item or, with a phase, a milestone, and return its card."""
    shown = await start_item(world, text, owner, due, phase)
    if owner == NOBODY:
        return shown
    return await world.presses(users.ORGANISER, ru("form-send-action_item"))


async def open_item(world: World, person: int, title: str) -> str:
    """Open the item whose text starts with `title` from the roadmap, and return its card."""
    await world.says(person, "/roadmap")
    await world.turns_to(person, title[:20])
    return await world.presses(person, title[:20])


async def send_report(world: World, person: int, text: str = "Сделано, протокол подписан") -> str:
    """Report on the item whose card the person saw last, and return the report's card."""
    await world.presses(person, ru("report-new"))
    await world.says(person, text)
    if ru("action-today") in world.labels(person):  # only a milestone's report asks for the day
        await world.presses(person, ru("action-today"))
    return await world.presses(person, ru("form-send-report"))


async def open_milestone(world: World, person: int, number: int) -> str:
    """Open the milestone made from entry `number` (1 to 14) of the template; return its card."""
    code = TEMPLATE[number - 1].code
    [(title,)] = await world.rows(f"SELECT text FROM action_items WHERE code = '{code}'")
    return await open_item(world, person, str(title))


async def complete_milestone(world: World, person: int, number: int) -> str:
    """Report on a milestone of the template, have the organiser close it, and return its card."""
    await open_milestone(world, person, number)
    await send_report(world, person)
    await open_milestone(world, users.ORGANISER, number)
    return await world.presses(users.ORGANISER, *MARK_DONE)


async def list_messages_of_days(world: World, days: int, *people: int) -> list[list[str]]:
    """Let days pass, and return the texts that each of these people got meanwhile.

    The organisers' weekly notes, which have tests of their own, are left out.
    """
    counts = [len(world.messages(person)) for person in people]
    for _ in range(days):
        await wait(world, days=1)
    texts_by_person = []
    for person, count in zip(people, counts, strict=True):
        texts = [message["text"] for message in world.messages(person)[count:]]
        texts_by_person.append([text for text in texts if ru("note-why") not in text])
    return texts_by_person
