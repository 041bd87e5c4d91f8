"""Whom an election has elected, and to which body."""

from __future__ import annotations

from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.models import Ballot, Outcome
from bot.features.assembly.operations.ballots import count
from bot.framework.request import Context


def elected_body_id(ballot: Ballot) -> int:
    """Return the id of the body that an election fills or adds to."""
    if ballot.subject_id is None:
        raise LookupError(f"ballot {ballot.id} has no subject")
    return ballot.subject_id


def has_winners(context: Context, ballot: Ballot) -> bool:
    return not ballot.is_procedural and bool(list_winner_ids(ballot, count(context, ballot)))


def list_winner_ids(ballot: Ballot, outcome: Outcome) -> list[int]:
    """Return the organisations that one round has elected."""
    return [int(option.key) for option in winning_options(ballot, outcome)]


def list_awaited_body_ids(context: Context) -> set[int]:
    """Return the bodies that have winners who will be seated once some minutes are signed."""
    body_ids = set()
    for ballot in context.store.ballots.list_unfinished():
        if ballot.is_election and ballot.awaits_signature and has_winners(context, ballot):
            body_ids.add(elected_body_id(ballot))
    return body_ids
