"""How a ballot's roll, and the representatives whom staff listed, differ from the last counted.

A body's first ballot has nothing to differ from, so its whole roll is shown with the
representatives. Only a counted ballot is compared with: staff can delete or cancel any other before
anybody has read its notice.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.features.assembly.models import Ballot, RollEntry
from bot.features.assembly.operations.ballots import decision_date
from bot.features.assembly.views import join_texts
from bot.features.ballots.models import RollListing
from bot.features.home.views import person_name
from bot.framework import dates
from bot.framework.request import Context
from bot.framework.screen import Row, ShortDate, Table, Text


@dataclass(frozen=True)
class _Changes:
    added: list[RollEntry]
    removed: list[RollEntry]
    listed: list[tuple[RollEntry, RollListing]]
    """The new representatives whom staff listed for organisations that are on both rolls."""


def find_last_counted(context: Context, ballot: Ballot) -> Ballot | None:
    """Return the ballot with which an opened one is compared; None if it is its body's first."""
    last_id = context.store.absentee_votes.find_last_counted_id(ballot.id)
    if last_id is None:
        return None
    return context.store.ballots.get(last_id)


def roll_change_line(context: Context, ballot: Ballot) -> Text | None:
    """Return what the notice says of the roll; None if nothing has changed, or it is not fixed."""
    if not ballot.opened_at:
        return None
    last = find_last_counted(context, ballot)
    if last is None:
        return _first_roll_line(context, ballot)

    changes = _compare(context, ballot, last)
    parts = []
    if changes.added:
        parts.append(Text.of("roll-count-added", count=len(changes.added)))
    if changes.listed:
        parts.append(Text.of("roll-count-listed", count=len(changes.listed)))
    if changes.removed:
        parts.append(Text.of("roll-count-removed", count=len(changes.removed)))
    if not parts:
        return None
    return Text.of("roll-changed", day=_voting_day(context, last), changes=_join(parts))


def _voting_day(context: Context, ballot: Ballot) -> ShortDate:
    return dates.short_day(context, decision_date(context, ballot))


def _first_roll_line(context: Context, ballot: Ballot) -> Text:
    roll = context.store.votes.list_roll_with_organisers(ballot.id)
    organiser_names = {}
    for representatives in _load_representatives(context, roll).values():
        for listing in representatives:
            if listing.is_organiser:
                organiser_names[listing.person_id] = _name(listing)
    if not organiser_names:
        return Text("roll-first")
    return Text.of("roll-first-with-organisers", names=_join(list(organiser_names.values())))


def roll_changes_table(context: Context, ballot: Ballot, last: Ballot) -> Table[Text]:
    """Return the names behind the numbers of `roll_change_line`."""
    changes = _compare(context, ballot, last)
    representatives = _load_representatives(context, changes.added)
    lines = []
    for entry in changes.added:
        people = _describe_all(representatives[entry.organisation_id])
        lines.append(Text.of("roll-change-added", organisation=entry.name, people=people))
    for entry, listing in changes.listed:
        name = _describe(listing)
        lines.append(Text.of("roll-change-listed", organisation=entry.name, name=name))
    for entry in changes.removed:
        lines.append(Text.of("roll-change-removed", organisation=entry.name))
    return Table(lines, Row, caption=Text.of("roll-changes", day=_voting_day(context, last)))


def representative_rows(context: Context, voters: Sequence[RollEntry]) -> list[Row]:
    """Return these voters with those who represented each at the opening."""
    people = _load_representatives(context, voters)
    return [Row(entry.name, [_describe_all(people[entry.organisation_id])]) for entry in voters]


def name_representatives(
    context: Context, voters: Sequence[RollEntry]
) -> dict[int, dict[int, Text]]:
    """Return {organisation id: {person id: name}} for the people of `representative_rows`."""
    names = {}
    for organisation_id, listings in _load_representatives(context, voters).items():
        names[organisation_id] = {listing.person_id: _describe(listing) for listing in listings}
    return names


def _compare(context: Context, ballot: Ballot, last: Ballot) -> _Changes:
    store = context.store
    new_roll = store.votes.list_roll_difference(ballot.id, last.id)
    if not new_roll and store.votes.count_entries(ballot.id) == store.votes.count_entries(last.id):
        return _Changes(added=[], removed=[], listed=[])  # spares the usual case a second search

    old_roll = store.votes.list_roll_difference(last.id, ballot.id)
    old_entries = {entry.organisation_id: entry for entry in old_roll}
    added = []
    with_new_people = []
    for entry in new_roll:
        old_entry = old_entries.pop(entry.organisation_id, None)
        if old_entry is None:
            added.append(entry)
        elif set(entry.representative_ids) - set(old_entry.representative_ids):
            with_new_people.append((old_entry, entry))

    since = last.opened_at or context.now
    ids = [entry.organisation_id for _old_entry, entry in with_new_people]
    listings = store.absentee_votes.list_roll_listings(ids, since=since)
    listed = []
    for old_entry, entry in with_new_people:
        history = listings[entry.organisation_id]
        for listing in _list_brought_by_staff(history, old_entry, entry, since):
            listed.append((entry, listing))
    return _Changes(added=added, removed=list(old_entries.values()), listed=listed)


def _list_brought_by_staff(
    history: Sequence[RollListing], old_entry: RollEntry, entry: RollEntry, since: datetime
) -> list[RollListing]:
    """Return an organisation's new representatives, except those whom it has listed itself.

    It has listed somebody itself if the colleague who did so is known to the members: from the last
    roll, from this comparison, or by being listed in the same way. Otherwise staff could list one
    person, let them list a second, and remove the first.

    Args:
        history: All the organisation's listings, oldest first.
        since: When the ballot of `old_entry` opened.
    """
    representatives = _pick_representatives(history, entry)
    present_ids = {listing.person_id for listing in representatives}
    old_ids = {listing.person_id for listing in _pick_representatives(history, old_entry)}
    known_ids = set(old_ids)
    by_colleague_ids = set()
    by_staff_ids = set()
    for listing in history:
        is_own_accounts_joined = listing.listed_by == listing.person_id
        if listing.listed_at < since or (is_own_accounts_joined and not listing.is_listed_by_staff):
            continue
        if listing.listed_by in known_ids and not listing.is_listed_by_staff:
            by_colleague_ids.add(listing.person_id)
            known_ids.add(listing.person_id)
        else:
            by_staff_ids.add(listing.person_id)
        if listing.person_id in present_ids:
            known_ids.add(listing.person_id)
    unremarkable_ids = old_ids | (by_colleague_ids - by_staff_ids)
    return [listing for listing in representatives if listing.person_id not in unremarkable_ids]


def _load_representatives(
    context: Context, entries: Sequence[RollEntry]
) -> dict[int, list[RollListing]]:
    ids = [entry.organisation_id for entry in entries]
    listings = context.store.absentee_votes.list_roll_listings(ids, since=context.now)
    representatives = {}
    for entry in entries:
        history = listings[entry.organisation_id]
        representatives[entry.organisation_id] = _pick_representatives(history, entry)
    return representatives


def _pick_representatives(history: Sequence[RollListing], entry: RollEntry) -> list[RollListing]:
    """Return the latest listing of each person who could vote for it at the opening."""
    latest = {listing.record_id: listing for listing in history}
    return [latest[record_id] for record_id in entry.representative_ids if record_id in latest]


def _name(listing: RollListing) -> Text:
    return Text.of("as-is", text=person_name(listing.name))


def _describe(listing: RollListing) -> Text:
    if listing.is_organiser:
        return Text.of("roll-organiser", name=_name(listing))
    return _name(listing)


def _describe_all(representatives: Sequence[RollListing]) -> Text:
    if not representatives:
        return Text("roll-no-representative")
    return _join([_describe(listing) for listing in representatives])


def _join(parts: Sequence[Text]) -> Text:
    return join_texts(parts, "minutes-comma")
