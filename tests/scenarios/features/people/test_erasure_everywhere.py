"""After an erasure, what remains is what the consent says, or what staff's task leads to.

One record of every type is made through its form, and the person's contacts are then put into
every typed text that the database has, so a new type or field is covered at once.

A plug-in's `tests/plugins/NAME/erasure.py` may define `add_texts(world, member, text)`, which types
the text wherever no form of a record type does.
"""

from __future__ import annotations

import re
from itertools import count

from bot.features.people import callbacks
from bot.features.people.listings.services import list_person, save_details
from bot.features.people.models import ListingDetails
from bot.features.people.organisations.forms import EDIT_FORM
from bot.framework.callbacks import ShowPage
from bot.framework.i18n import Language
from bot.framework.records.callbacks import ShowHistory
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.lib.address import email_address, telegram_address
from storage.people.privacy import AUTHORED_TABLES
from storage.people.texts import SOURCES
from storage.table_schemas import describe_tables
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES, collect
from tests.support.records.clients import ChatClient, Client, PageClient
from tests.support.records.every_type import correct_text
from tests.support.records.samples import SAMPLE_WORD, list_samples
from tests.support.records.setup import MEMBERS, prepare_for, set_up_cluster
from tests.support.steps.people import as_organiser, download_personal_data
from tests.support.steps.staff import add_organiser
from tests.support.users import ORGANISER
from tests.support.world import World

ANNA, NEIGHBOUR, _ = MEMBERS
FIRM_ID = 1
HER_CONTACTS = ("8 (913) 555-01-02", "Anna.O@Lad.example")
HER_SURNAME = "Орловой"
SHARED_PHONE = "8 383 555-07-08"

COPIES = {"outbox", "drafts", "typed_messages", "cards"}
"""The consent names these: messages to others, and other people's unfinished forms."""
FIXED = {
    *("ballots", "ballot_rolls", "seats", "dissents", "decisions"),
    *("minutes", "minutes_files", "replaced_scans", "activity"),
}
"""And these: ballots, dissents, resolutions, minutes, and the names in the activity log."""
WITHOUT_PEOPLES_WORDS = """
account_messages applications channel_files cluster_identity consents email_stop_key
email_stops erased_contacts erasure_findings files former_details group_chats handled_updates
import_tasks imports invitations jobs journal meeting_guests organisers outbox_attempts
pending_replies poll_answers rate_limit_events responses restore_times secret_votes sessions
sign_in_codes text_targets votes
"""
"""The tables with codes only, or whose rows about a person are erased with them or expire."""


def test_every_table_with_text_is_searched_unless_it_says_why_not() -> None:
    with_text = {name for name, table in describe_tables().items() if table.text_columns}
    assert with_text - {*SOURCES, *COPIES, *FIXED, *WITHOUT_PEOPLES_WORDS.split()} == set()


def _introduce_anna(request: Request) -> None:
    """She has a mobile, and had the office's telephone, which a colleague has too."""
    store = request.store
    anna = store.people.find_by_address(telegram_address(ANNA))
    store.people.rename(anna.id, "Анна Орлова")
    store.people.add_address(anna.id, email_address("anna.o@lad.example"))
    [listing] = store.listings.list_for_person(anna.id)
    save_details(request, listing.id, ListingDetails(phone="+79135550102"))
    store.fingerprints.keep_former_contacts(anna.id, ["+73835550708"])
    colleague = ListingDetails("Игорь Напарник", phone="+73835550708")
    list_person(request, listing.organisation_id, None, colleague)


async def _type_every_text(world: World) -> list[Subject]:
    """Create and correct a record of each type, and fill in her organisation's card twice."""
    staff = ChatClient(world, ORGANISER)
    card = ALL_FEATURES.record_types["organisation"]
    for round_number in range(2):
        answers = {}
        for question in EDIT_FORM.questions[1:]:
            samples = await staff.read(lambda r, asked=question: list_samples(r, asked, {}))
            if SAMPLE_WORD in samples[0].value and not question.key.endswith("_name"):
                answers[question.key] = samples[round_number]
        await staff.edit(card, FIRM_ID, answers)
    subjects = [Subject("organisation", FIRM_ID)]
    for name, record_type in ALL_FEATURES.record_types.items():
        if name not in {"organisation", "listing"}:  # their names take no contacts
            await prepare_for(world, name)
            subjects.append(Subject(name, await staff.create(record_type, is_full=True)))
            await correct_text(staff, record_type, subjects[-1].id)
    settings = f"front_text = '{SAMPLE_WORD}', signer_name = '{SAMPLE_WORD}'"
    await world.execute(f"UPDATE cluster_settings SET {settings}")
    for add_texts in collect("erasure", "add_texts"):
        await add_texts(world, ANNA, SAMPLE_WORD)
    return subjects


async def _plant_contacts(world: World) -> dict[str, str]:
    """Put her details into every typed text, each after a mark of its own; return their tables."""
    tables = {}
    numbers = count()
    for name, table in describe_tables().items():
        key_columns = table.key_columns or table.columns[:2]
        keys = ", ".join(key_columns)
        for column in table.text_columns:
            select = f"SELECT {keys} FROM {name} WHERE {column} LIKE '%{SAMPLE_WORD}%'"
            for row in await world.rows(select):
                mark = f"m{next(numbers)}x"
                tables[mark] = name
                words = "".join(f"{mark} {each}, " for each in (*HER_CONTACTS, HER_SURNAME))
                pairs = zip(key_columns, row, strict=True)
                condition = " AND ".join(f"{key} = {value!r}" for key, value in pairs)
                new_value = f"replace({column}, '{SAMPLE_WORD}', '{words}{SHARED_PHONE},')"
                await world.execute(f"UPDATE {name} SET {column} = {new_value} WHERE {condition}")
    return tables


def _find_marks(text: str, *details: str) -> set[str]:
    """Return the marks that stand before these details, or else the words that do."""
    plain = " ".join(text.replace("\N{WORD JOINER}", "").split())
    marks = set()
    for found in re.finditer("|".join(map(re.escape, details)), plain):
        before = plain[max(found.start() - 60, 0) : found.start()]
        mark = re.search(r"(m\d+x) $", before, re.IGNORECASE)
        marks.add(mark[1].lower() if mark else f"{before}|")
    return marks


async def _read_task(world: World, staff: Client) -> str:
    """Return all pages of the list to which the task leads, and try each of its links."""
    assert ru("erase-check-task") in await world.says(ORGANISER, "/tasks")
    pages = await staff.send(callbacks.ShowErasureFindings())
    links = list(staff.buttons)
    for turn in set(staff.find(ShowPage)):
        pages += await staff.send(turn)
        links += staff.buttons
    for link in set(links):
        if world.app.context.routes[type(link)].is_read_only:
            assert ru("button-expired") not in await staff.send(link), link
        if isinstance(link, ShowHistory):  # the list quotes only the start of a long history
            pages += staff.text
    return pages


async def test_what_remains_is_in_the_consent_or_the_task(world: World) -> None:
    await set_up_cluster(world)
    await as_organiser(world, _introduce_anna)
    subjects = await _type_every_text(world)
    tables = await _plant_contacts(world)
    assert {"organisations", "changes", "announcements", "reports"} <= set(tables.values())
    staff = await PageClient.connect(world, ORGANISER)
    member = await PageClient.connect(world, NEIGHBOUR)
    own_card = callbacks.ShowOrganisation(subjects[0].id)
    assert _find_marks(await member.send(own_card), *HER_CONTACTS)

    await world.says(ANNA, "/forget")
    await world.presses(ANNA, ru("erase-yes"))

    led_to = set(re.findall(r"m\d+x", await _read_task(world, staff)))
    allowed = led_to | {mark for mark, table in tables.items() if table in COPIES | FIXED}
    left = {}
    for name in describe_tables().keys() - COPIES:
        stored = str(await world.rows(f"SELECT * FROM {name}"))
        left[name] = _find_marks(stored, *HER_CONTACTS, HER_SURNAME) - allowed
        left[name] |= _find_marks(stored, "+79135550102", "anna.o@", "Анна Орлова")
    for name in ("organisations", "register_cells"):
        stored = str(await world.rows(f"SELECT * FROM {name}"))
        assert not _find_marks(stored, *HER_CONTACTS), name
        assert stored.count(SHARED_PHONE) == list(tables.values()).count(name)
    history = await staff.send(ShowHistory.of(subjects[0]))
    assert not _find_marks(history, *HER_CONTACTS)
    assert _find_marks(history, SHARED_PHONE)

    pages = [route.trigger() for route in ALL_FEATURES.routes if _is_plain_page(route)]
    for subject in subjects:
        pages += [ALL_FEATURES.record_types[subject.type].show(subject.id), ShowHistory.of(subject)]
    for client in (staff, member):
        for page in pages:
            shown = await client.send(page)
            left[client.account, page] = _find_marks(shown, *HER_CONTACTS, HER_SURNAME) - allowed
    for name, build in ALL_FEATURES.exports.items():
        exported = await staff.read(lambda request, build=build: str(build(request, Language.RU)))
        left["export", name] = _find_marks(exported, *HER_CONTACTS, HER_SURNAME) - allowed
    assert {place: marks for place, marks in left.items() if marks} == {}


async def test_her_copy_of_her_data_has_her_reports_and_comments(world: World) -> None:
    await set_up_cluster(world)
    await add_organiser(world, ANNA)
    anna = ChatClient(world, ANNA)
    for table, name in AUTHORED_TABLES.items():
        if name in ALL_FEATURES.record_types:
            await anna.create(ALL_FEATURES.record_types[name], is_full=True)
            await world.execute(f"UPDATE {table} SET is_entered = 0, html = 'Свои слова {name}'")
            assert f"Свои слова {name}" in await download_personal_data(world, ANNA)
            assert "Свои слова" not in await download_personal_data(world, NEIGHBOUR)


def _is_plain_page(route) -> bool:
    return bool(route.path) and route.is_read_only and not route.trigger.FIELD_TYPES
