"""A cluster with a record of each searched kind in each state that affects who may read it.

Every record has the word `KEYWORD` in its text, so one search should find all that one may open.
A plug-in adds its own by `add_records` in `tests/plugins/NAME/searched.py`, and lists those that no
longer hold in `VOID_RECORDS` there.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from enum import Enum
from typing import Any

from bot.features.announcements.models import Announcement
from bot.features.assembly.models import ASSEMBLY_ID, FOR, Meeting
from bot.features.assembly.operations import ballots, meetings
from bot.features.people.accounts.rules import Consent
from bot.features.people.listings import services as listings
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.features.people.organisations import services as organisations
from bot.features.polls.models import Poll, PollOption
from bot.features.roadmap.models import ActionItem, Phase, State
from bot.framework.request import Request
from bot.lib.address import telegram_address
from tests.support import users
from tests.support.plugins import collect
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.world import World

KEYWORD = "Zeppelin"

Records = dict[tuple[str, int], str]
"""The name of each record, by its kind and id. Names are unique within a kind."""

OWN, OTHER, OBSERVING, LEFT = range(1, 5)
"""Organisation ids. OWN is the one that drafts the documents and is addressed by name."""


class Reader(Enum):
    """A person, whose value is their Telegram account."""

    ORGANISER = users.ORGANISER
    ORGANISER_AND_MEMBER = users.SECOND_ORGANISER
    MAIN = 601
    REPRESENTATIVE = 602
    CONTACT = 603
    OTHER_MEMBER = 604
    OBSERVER = 605
    SECRETARY = 606
    """Represents OTHER, and is the secretary of the meetings that have guests."""
    ENDED_LISTING = 607
    """Was listed for OWN."""
    FORMER_MEMBER = 608
    """Is listed for LEFT, which was addressed by name too, and drafted a document."""
    GUEST = 609
    GUEST_CHAIR = 610
    """A guest who chairs the same meetings."""
    FORMER_MEMBER_AND_GUEST = 611
    APPLICANT = 612
    CONSENTED = 613
    """Has given consent, and nothing more."""
    STRANGER = 614


GUESTS = frozenset({Reader.GUEST, Reader.GUEST_CHAIR, Reader.FORMER_MEMBER_AND_GUEST})

_LISTINGS = {
    Reader.MAIN: (OWN, ListingRole.MAIN),
    Reader.REPRESENTATIVE: (OWN, ListingRole.REPRESENTATIVE),
    Reader.CONTACT: (OWN, ListingRole.CONTACT),
    Reader.ENDED_LISTING: (OWN, ListingRole.REPRESENTATIVE),
    Reader.OTHER_MEMBER: (OTHER, ListingRole.MAIN),
    Reader.SECRETARY: (OTHER, ListingRole.REPRESENTATIVE),
    Reader.ORGANISER_AND_MEMBER: (OTHER, ListingRole.REPRESENTATIVE),
    Reader.OBSERVER: (OBSERVING, ListingRole.MAIN),
    Reader.FORMER_MEMBER: (LEFT, ListingRole.MAIN),
    Reader.FORMER_MEMBER_AND_GUEST: (LEFT, ListingRole.REPRESENTATIVE),
}


@cached_step
async def build_cluster(world: World) -> Records:
    """Add the readers and the records, and return the records, including the deleted ones."""
    records: Records = {}
    await register_organisers(world)
    await as_organiser(world, lambda request: _add_organisations(request, records))
    await as_organiser(world, _add_people)
    council_id = await assembly.add_body(world, "Council", [OTHER])

    await _add_meetings(world, records, "with guests", has_guests=True)
    await _add_meetings(world, records, "without guests", has_guests=False)
    await _add_held_meeting(world, records, "of another body", has_guests=False, body_id=council_id)
    await _add_absentee_votes(world, records)
    for add_records in collect("searched", "add_records"):
        await add_records(world, records)

    def add_the_rest(request: Request) -> None:
        _add_announcements(request, records, council_id)
        _add_polls(request, records, council_id)
        _add_action_items(request, records)

    await as_organiser(world, add_the_rest)
    return records


def _person_id(request: Request, reader: Reader) -> int:
    return request.store.people.find_by_address(telegram_address(reader.value)).id


def _add_organisations(request: Request, records: Records) -> None:
    for name in ("own", "other", "observing", "left", "merged", "deleted"):
        title = f"{KEYWORD} {name}"
        details = OrganisationDetails(full_name=title, short_name=title)
        status = OrganisationStatus.OBSERVES if name == "observing" else OrganisationStatus.VOTES
        organisation_id = organisations.add_organisation(request, details, status)
        records["organisation", organisation_id] = name
        organisation = request.store.organisations.get(organisation_id)
        if name == "merged":
            organisations.merge(request, organisation, request.store.organisations.get(OTHER))
        elif name == "deleted":
            organisations.delete(request, organisation)


def _add_people(request: Request) -> None:
    store = request.store
    for reader in Reader:
        address = telegram_address(reader.value)
        if reader is not Reader.STRANGER and store.people.find_by_address(address) is None:
            person = store.people.add_with_identity(
                address, ref=reader.name, name=reader.name, language="en", now=request.now
            )
            store.people.record_consent(person.id, Consent("2026-11", "en", "ab" * 32, request.now))
    for reader, (organisation_id, role) in _LISTINGS.items():
        listings.add_listing(
            request, organisation_id, _person_id(request, reader), role, ListingDetails()
        )
    for listing in store.listings.list_for(OWN):
        if listing.person_id == _person_id(request, Reader.ENDED_LISTING):
            listings.end_listing(request, listing)
    organisations.set_status(request, store.organisations.get(LEFT), OrganisationStatus.FORMER, "")
    store.applications.add(_person_id(request, Reader.APPLICANT), {}, request.now)


# The assembly


async def add_meeting(
    world: World, records: Records, name: str, *, has_guests: bool, **fields: Any
) -> Meeting:
    """Add a meeting. Its minutes have the same id, and a page even before they are issued."""
    meeting = await assembly.add_meeting(world, KEYWORD, title=KEYWORD, **fields)
    records["meeting", meeting.id] = name
    records["minutes", meeting.id] = name

    def invite_guests(request: Request) -> Meeting:
        guest_ids = [_person_id(request, guest) for guest in GUESTS]
        request.store.meetings.replace_guests(meeting.id, sorted(guest_ids), request.now)
        with_officers = replace(
            meeting,
            chair_id=_person_id(request, Reader.GUEST_CHAIR),
            secretary_id=_person_id(request, Reader.SECRETARY),
        )
        request.store.meetings.update(with_officers)
        return with_officers

    if has_guests:
        return await as_organiser(world, invite_guests)
    return meeting


async def _add_meetings(world: World, records: Records, suffix: str, *, has_guests: bool) -> None:
    """Add a meeting in each state, with its ballots, decisions and action items."""
    await _add_held_meeting(world, records, suffix, has_guests=has_guests)
    await add_meeting(world, records, f"unsent, {suffix}", has_guests=has_guests, called_at=None)
    cancelled = await add_meeting(world, records, f"cancelled, {suffix}", has_guests=has_guests)
    deleted = await add_meeting(world, records, f"deleted, {suffix}", has_guests=has_guests)
    running = await add_meeting(world, records, f"running, {suffix}", has_guests=has_guests)

    await assembly.check_in(world, running)
    cancelled_ballot = await assembly.add_ballot(world, running, KEYWORD)
    await as_organiser(
        world, lambda request: ballots.cancel_ballot(request, cancelled_ballot, "Mistake")
    )
    open_ballot = await assembly.add_ballot(world, running, KEYWORD)
    prepared_ballot = await assembly.add_ballot(world, running, KEYWORD, is_open=False)
    deleted_ballot = await assembly.add_ballot(world, running, KEYWORD, is_open=False)
    records["ballot", cancelled_ballot.id] = f"cancelled, {suffix}"
    records["ballot", open_ballot.id] = f"open, {suffix}"
    records["ballot", prepared_ballot.id] = f"prepared, {suffix}"
    records["ballot", deleted_ballot.id] = f"deleted, {suffix}"

    def finish(request: Request) -> None:
        meetings.cancel_meeting(request, cancelled, "Snow")
        meetings.delete_meeting(request, deleted)
        request.store.ballots.delete(deleted_ballot.id)
        records["action_item", _give_action_item(request, running)] = f"unpublished, {suffix}"

    await as_organiser(world, finish)


async def _add_held_meeting(
    world: World, records: Records, suffix: str, *, has_guests: bool, **fields: Any
) -> None:
    """Add a meeting with a decision and issued minutes, which publish its action item."""
    name = f"held, {suffix}"
    meeting = await add_meeting(world, records, name, has_guests=has_guests, **fields)
    await assembly.check_in(world, meeting)
    await adopt(world, records, meeting, suffix)
    item_id = await as_organiser(world, lambda request: _give_action_item(request, meeting))
    records["action_item", item_id] = f"published, {suffix}"
    await issue_minutes(world, meeting)


async def adopt(
    world: World,
    records: Records,
    meeting: Meeting,
    suffix: str,
    question: str = KEYWORD,
    **fields: Any,
) -> None:
    """Add a ballot whose final result is a decision."""
    ballot = await assembly.add_ballot(world, meeting, question, **fields)
    voter_ids = [OWN, OTHER] if meeting.body_id == ASSEMBLY_ID else [OTHER]
    await assembly.enter_hands(world, ballot, dict.fromkeys(voter_ids, FOR))
    await assembly.finalise(world, await assembly.close_ballot(world, ballot))
    [(decision_id,)] = await world.rows("SELECT max(id) FROM decisions")
    records["ballot", ballot.id] = f"adopted, {suffix}"
    records["decision", decision_id] = suffix


def _give_action_item(request: Request, meeting: Meeting) -> int:
    [agenda_item] = request.store.agenda.list_for(meeting.id)
    item = ActionItem(text=KEYWORD, due=request.today, agenda_item_id=agenda_item.id)
    return request.store.action_items.add(item)


async def _add_absentee_votes(world: World, records: Records) -> None:
    sent = await add_meeting(world, records, "absentee, sent", has_guests=False, is_remote=True)
    unsent = await add_meeting(
        world, records, "absentee, unsent", has_guests=False, is_remote=True, called_at=None
    )
    open_ballot = await assembly.add_ballot(world, sent, KEYWORD)
    prepared_ballot = await assembly.add_ballot(world, unsent, KEYWORD, is_open=False)
    records["ballot", open_ballot.id] = "absentee, sent"
    records["ballot", prepared_ballot.id] = "absentee, unsent"


# The other kinds


def _add_announcements(request: Request, records: Records, council_id: int) -> None:
    def add(
        name: str, body_id: int | None, organisation_ids: Sequence[int] = (), **fields: Any
    ) -> int:
        announcement = Announcement(
            id=0,
            subject="",
            html=KEYWORD,
            send_at=request.now,
            is_sent=True,
            cancel_reason=None,
            files="",
            body_id=body_id,
            ticked_ids=(),
            group_ids=(),
            asks_acknowledgement=False,
            acknowledge_by=None,
            corrected_at=None,
        )
        announcement_id = request.store.announcements.add(announcement)
        request.store.announcements.update(replace(announcement, id=announcement_id, **fields))
        request.store.announcements.replace_recipients(announcement_id, organisation_ids)
        records["announcement", announcement_id] = name
        return announcement_id

    add("to everybody", ASSEMBLY_ID)
    add("to another body", council_id, [OTHER])
    add("to own", None, [OWN])
    add("to an observer", None, [OBSERVING])
    add("to a former participant", None, [LEFT])
    add("unsent, to everybody", ASSEMBLY_ID, is_sent=False)
    add("unsent, to own", None, [OWN], is_sent=False)
    add("cancelled, to everybody", ASSEMBLY_ID, cancel_reason="Mistake")
    add("cancelled, to own", None, [OWN], cancel_reason="Mistake")
    request.store.announcements.delete(add("deleted", ASSEMBLY_ID))


def _add_polls(request: Request, records: Records, council_id: int) -> None:
    def add(name: str, **fields: Any) -> int:
        poll = Poll(
            body_id=ASSEMBLY_ID,
            question=KEYWORD,
            options=(PollOption(1, "Yes"), PollOption(2, "No")),
            closes_at=request.now + timedelta(days=1),
        )
        poll = replace(poll, **fields)
        poll_id = request.store.polls.add(poll)
        request.store.polls.update(replace(poll, id=poll_id))
        records["poll", poll_id] = name
        return poll_id

    add("open")
    add("closed", closes_at=request.now - timedelta(days=1))
    add("of another body", body_id=council_id)
    add("cancelled", cancel_reason="Mistake")
    request.store.polls.delete(add("deleted"))


def _add_action_items(request: Request, records: Records) -> None:
    def add(name: str, **fields: Any) -> int:
        item = ActionItem(text=KEYWORD, due=request.today, published_on=request.today)
        item_id = request.store.action_items.add(item)
        request.store.action_items.update(replace(item, id=item_id, **fields))
        records["action_item", item_id] = name
        return item_id

    add("of own", organisation_id=OWN)
    add("of the staff")
    add("milestone", phase=Phase.STRATEGY)
    add("done", state=State.DONE, done_on=request.today)
    add("cancelled", state=State.CANCELLED)
    request.store.action_items.delete(add("deleted"))
