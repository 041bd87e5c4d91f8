"""Finds the representatives to whom a notice must offer no options, since all would be refused."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import votes
from bot.framework.request import Context


@dataclass(frozen=True)
class UnableVoters:
    """Representatives who have given no vote in some ballots, and can give none."""

    person_ids: set[int]
    """All of them, such as an organiser who has listed herself during a secret ballot."""
    late_ids: set[int]
    """Those who were listed after the opening, and whose organisations have cast every vote."""


def find_unable_voters(context: Context, ballots: Sequence[Ballot]) -> UnableVoters:
    """Try the rules of voting on the few people who are staff or were listed after the opening."""
    store = context.store
    by_id = {ballot.id: ballot for ballot in ballots}
    tried_ids = set()
    able_ids = set()
    not_late_ids = set()
    for ballot_id, listing_id in store.votes.list_restricted_listings(by_id):
        listing = store.listings.get(listing_id)
        person_id = listing.person_id
        box = store.votes.load_part(ballot_id, [listing.organisation_id], person_id)
        vote = box.votes.get(listing.organisation_id)
        has_voted = vote is not None and vote.source.is_pressed and vote.person_id == person_id
        tried_ids.add(person_id)
        if has_voted or votes.may_press(context, by_id[ballot_id], box, listing):
            able_ids.add(person_id)
        if vote is None or person_id in box.get_voter(listing.organisation_id).representative_ids:
            not_late_ids.add(person_id)
    unable_ids = tried_ids - able_ids
    return UnableVoters(unable_ids, late_ids=unable_ids - not_late_ids)
