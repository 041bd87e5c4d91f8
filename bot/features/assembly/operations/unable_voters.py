"""Finds the representatives to whom a notice must offer no options, since all would be refused."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.features.assembly.models import Ballot, BallotBox
from bot.features.assembly.operations import votes
from bot.features.people.models import Listing
from bot.framework.request import Context


@dataclass(frozen=True)
class UnableVoters:
    """Representatives who have given no vote in some ballots, and can give none."""

    person_ids: set[int]
    """All of them, such as an organiser who has listed herself during a secret ballot."""
    late_ids: set[int]
    """Those who were listed after the opening, and whose organisations have cast every vote."""


def find_unable_voters(context: Context, ballots: Sequence[Ballot]) -> UnableVoters:
    """Try the rules of voting on the people who are staff or were listed after the opening."""
    tried_ids = set()
    able_ids = set()
    not_late_ids = set()
    for ballot, listing, box in _load_restricted(context, ballots):
        person_id = listing.person_id
        vote = box.votes.get(listing.organisation_id)
        has_voted = vote is not None and vote.source.is_pressed and vote.person_id == person_id
        tried_ids.add(person_id)
        if has_voted or votes.may_press(context, ballot, box, listing):
            able_ids.add(person_id)
        if vote is None or person_id in box.get_voter(listing.organisation_id).representative_ids:
            not_late_ids.add(person_id)
    unable_ids = tried_ids - able_ids
    return UnableVoters(unable_ids, late_ids=unable_ids - not_late_ids)


def _load_restricted(
    context: Context, ballots: Sequence[Ballot]
) -> Iterator[tuple[Ballot, Listing, BallotBox]]:
    """Yield each such listing with its part of the box. An import can add hundreds at once."""
    store = context.store
    by_id = {ballot.id: ballot for ballot in ballots}
    for ballot_id, listing_ids in store.votes.list_restricted_listings(by_id).items():
        listings = store.listings.list_among(listing_ids)
        organisation_ids = {listing.organisation_id for listing in listings}
        person_ids = {listing.person_id for listing in listings}
        box = store.votes.load_part(ballot_id, organisation_ids, *person_ids)
        entries = {entry.organisation_id: entry for entry in box.roll}
        for listing in listings:
            part = BallotBox((entries[listing.organisation_id],), box.votes)
            yield by_id[ballot_id], listing, part
