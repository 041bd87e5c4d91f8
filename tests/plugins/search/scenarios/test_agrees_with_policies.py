"""The search finds exactly the records that the router lets a person open.

The `list_searched_*` queries repeat the policies' rules for reading, and these tests keep the two
in step. They do not say who ought to read what: `test_access.py` and the route crawl do that.
"""

from __future__ import annotations

from collections import ChainMap, Counter
from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import TypeVar

import pytest

from bot.framework.callbacks import Callback
from bot.framework.permissions import Actor, Role, load_actor
from bot.framework.policies import authorise_callback
from bot.framework.records.models import Void
from bot.framework.request import Request, Sender
from bot.lib.address import telegram_address
from bot.lib.refusal import Refusal
from bot.plugins.search import services, views
from bot.plugins.search.groups import list_groups
from bot.plugins.search.models import Kind
from bot.plugins.search.sections import list_named_pages, list_sections
from bot.runtime.inbound.events import ButtonPress, IncomingUpdate
from storage.store import Store
from tests.plugins.search.steps import search_in_chat
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES, collect
from tests.support.searched_cluster import GUESTS, KEYWORD, Reader, Records, build_cluster
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

T = TypeVar("T")

GROUPS = list_groups(ALL_FEATURES)
STAFF = {Reader.ORGANISER, Reader.ORGANISER_AND_MEMBER}
OWN_PEOPLE = {Reader.MAIN, Reader.REPRESENTATIVE, Reader.CONTACT}
MEMBERS = OWN_PEOPLE | {Reader.OTHER_MEMBER, Reader.SECRETARY, Reader.OBSERVER}
INSIDERS = STAFF | MEMBERS


@dataclass(frozen=True)
class Omission:
    """Records of one kind that some people may open, but that the search leaves out on purpose."""

    kind: str
    reason: str
    readers_by_record: dict[str, Collection[Reader]]
    """By the name of a record, exactly those who may open it and do not find it."""


OMISSIONS = (
    Omission(
        "ballot",
        "A ballot that has become a decision is found as that decision, and not twice.",
        {
            "adopted, with guests": INSIDERS | GUESTS,
            "adopted, on a document": INSIDERS | GUESTS,
            "adopted, without guests": INSIDERS,
            "adopted, of another body": INSIDERS,
        },
    ),
    Omission(
        Kind.MINUTES,
        "The page of the minutes exists before they are issued, but there is no fixed text yet.",
        {
            "unsent, with guests": INSIDERS | GUESTS,
            "running, with guests": INSIDERS | GUESTS,
            "cancelled, with guests": INSIDERS | GUESTS,
            "on documents": INSIDERS | GUESTS,
            "unsent, without guests": INSIDERS,
            "running, without guests": INSIDERS,
            "cancelled, without guests": INSIDERS,
            "absentee, sent": INSIDERS,
            "absentee, unsent": STAFF,
        },
    ),
    Omission(
        "announcement",
        "A member's page of a cancelled announcement gives the reason, but hides the text.",
        {"cancelled, to everybody": MEMBERS, "cancelled, to own": OWN_PEOPLE},
    ),
    Omission(
        "action_item",
        "Until the minutes are issued it is a draft, which only those who run the meeting open.",
        {
            "unpublished, with guests": STAFF | {Reader.SECRETARY, Reader.GUEST_CHAIR},
            "unpublished, without guests": STAFF,
        },
    ),
    Omission(
        "action_item",
        "A guest's search leaves out the road map. They find the item in the meeting's minutes.",
        {"published, with guests": GUESTS},
    ),
)


def list_omitted(reader: Reader, records: Records) -> set[str]:
    omitted = set()
    for omission in OMISSIONS:
        for name, readers in omission.readers_by_record.items():
            if reader in readers and name in records.values():
                omitted.add(f"{omission.kind}: {name}")
    return omitted


@pytest.fixture
async def records(world: World) -> Records:
    return await build_cluster(world)


async def as_reader(world: World, reader: Reader, work: Callable[[Request], T]) -> T:
    """Call services as this reader, who may be a stranger to the database."""

    def unit(store: Store) -> T:
        address = telegram_address(reader.value)
        facts = store.people.find_role_facts(address)
        actor = load_actor(address, facts) if facts else Actor(address)
        app = world.app.context
        sender = Sender(address, "")
        return work(Request(world.clock.now(), store, app, actor, app.default_language, sender))

    return await world.app.database.read(unit)


async def list_found(world: World, reader: Reader, records: Records) -> set[str]:
    """Search for the word that every record has, and return the names of the results.

    The service is called directly, so it must not rely on its route to keep outsiders out.
    """
    results = await as_reader(world, reader, lambda request: services.search(request, KEYWORD, []))
    found = set()
    for hit in results.hits:
        kind = hit.entry.kind
        found.add(f"{kind}: {records[kind, hit.entry.id]}")
    return found


async def list_opened(world: World, reader: Reader, records: Records) -> set[str]:
    """Press the button that a result would have for each record; return those not refused."""
    dispatcher = world.app.update_receiver._dispatcher
    sender = Sender(telegram_address(reader.value), reader.name, "en")
    opened = set()
    for (kind, record_id), name in records.items():
        data = world.app.context.renderer.codec.encode(GROUPS[kind].show(record_id))
        update_id = world.telegram.next_id("update")
        dispatcher._throttle._buckets.clear()
        reply = await dispatcher.handle(
            IncomingUpdate(update_id, reader.value, sender, ButtonPress(data, ""))
        )
        if not reply.refused:
            opened.add(f"{kind}: {name}")
    return opened


@pytest.mark.parametrize("reader", Reader, ids=lambda reader: reader.name.lower())
async def test_the_search_finds_what_the_router_opens(
    world: World, records: Records, reader: Reader
) -> None:
    found = await list_found(world, reader, records)
    opened = await list_opened(world, reader, records)
    assert found - opened == set(), "The search shows what may not be opened"
    assert opened - found == list_omitted(reader, records), "The search misses what may be opened"


async def test_the_search_offers_the_sections_that_the_router_allows(
    world: World, records: Records
) -> None:
    """The one omission is an entry that the person's menu hides, because it is of no use to them.

    Some entries change things when they are pressed, so only the router's check is run.
    """

    def is_allowed(request: Request, callback: Callback) -> bool:
        try:
            authorise_callback(request, callback)
        except Refusal:
            return False
        return True

    def compare(request: Request) -> None:
        expected = set()
        for callback in list_named_pages(request).values():
            if is_allowed(request, callback):
                expected.add(callback)
        for entry in request.app.features.menu:
            if is_allowed(request, entry.callback) and entry.is_visible_to(request):
                expected.add(entry.callback)
        assert {section.callback for section in list_sections(request)} == expected, (
            request.actor.roles
        )

    for reader in Reader:
        await as_reader(world, reader, compare)


async def test_the_cluster_has_every_kind_and_every_role(world: World, records: Records) -> None:
    """A new kind or `Role` fails here until `tests/support/searched_cluster.py` has it.

    People are not records with a card of their own, and have the next test.
    """
    found = await list_found(world, Reader.ORGANISER, records)
    assert {name.partition(":")[0] for name in found} == set(GROUPS) - {Kind.SECTION, Kind.PERSON}

    roles = set()
    for reader in Reader:
        roles |= await as_reader(world, reader, lambda request: request.actor.roles)
    assert roles == set(Role)

    names = [(kind, name) for (kind, _), name in records.items()]
    assert len(names) == len(set(names))


async def test_only_staff_find_people(world: World, records: Records) -> None:
    def count_people(request: Request) -> int:
        hits = services.search(request, "guest secretary applicant", []).hits
        return sum(hit.entry.kind is Kind.PERSON for hit in hits)

    for reader in Reader:
        assert bool(await as_reader(world, reader, count_people)) == (reader in STAFF), reader


VOID_RECORDS = {
    ("organisation", "left"): Void.LEFT,
    (Kind.DECISION, "without guests"): Void.REPEALED,
    ("action_item", "cancelled"): Void.CANCELLED,
    ("meeting", "cancelled, with guests"): Void.CANCELLED,
    ("meeting", "cancelled, without guests"): Void.CANCELLED,
    ("ballot", "cancelled, with guests"): Void.CANCELLED,
    ("ballot", "cancelled, without guests"): Void.CANCELLED,
    ("ballot", "absentee, sent"): Void.CANCELLED,
    ("poll", "cancelled"): Void.WITHDRAWN,
    ("announcement", "cancelled, to everybody"): Void.WITHDRAWN,
    ("announcement", "cancelled, to own"): Void.WITHDRAWN,
}


async def test_the_void_of_every_kind_are_marked_and_come_last(
    world: World, records: Records
) -> None:
    ids = {(kind, name): record_id for (kind, record_id), name in records.items()}
    expected = dict(ChainMap(VOID_RECORDS, *collect("searched", "VOID_RECORDS")))
    for record, state in expected.items():
        if state is Void.REPEALED:
            await world.execute(
                "UPDATE decisions SET repealed_by_id = :later WHERE id = :id",
                id=ids[record],
                later=ids[Kind.DECISION, "with guests"],
            )
    await world.execute(
        "UPDATE meetings SET cancel_reason = 'Snow' WHERE id = :id",
        id=ids["meeting", "absentee, sent"],
    )
    results = await as_reader(
        world, Reader.ORGANISER, lambda request: services.search(request, KEYWORD, [])
    )
    entries = [hit.entry for hit in results.hits]
    void = {(each.kind, records[each.kind, each.id]): each.void for each in entries if each.void}
    assert void == expected
    assert all(entry.void for entry in entries[-len(void) :])
    # Issued minutes always stand, and `test_people.py` has a person whose organisation left.
    assert set(GROUPS) - {kind for kind, _ in void} == {Kind.SECTION, Kind.MINUTES, Kind.PERSON}

    browser = await telegram_user_browser(world, Reader.ORGANISER.value)
    await browser.opens("/")
    page = await browser.searches(KEYWORD)
    while later := [link for link in browser.links if link.label == ru("page-later")]:
        page += await browser.opens(later[0].action)
    chat = await search_in_chat(world, Reader.ORGANISER.value, KEYWORD)
    while "→" in world.labels(Reader.ORGANISER.value):
        await world.presses(Reader.ORGANISER.value, "→")
        chat += world.screen(Reader.ORGANISER.value)
    marks = Counter(ru(views.VOID_MARKS[state].text.key) for state in void.values())
    assert {mark: chat.count(mark) for mark in marks} == marks
    assert {mark: page.count(mark) for mark in marks} == marks
