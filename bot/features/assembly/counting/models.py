"""The numbers from which a verdict is worked out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from bot.features.assembly.models import Outcome

NO_VOTE = ""


@dataclass(frozen=True)
class RollCounts:
    """How far the voting in a ballot has got, in numbers of organisations and without choices."""

    eligible: int
    """Those on the roll that were not left out."""
    present: int
    """Those of them that were in the hall."""
    voted: int
    pressed: int
    """Those whose vote was pressed; see `VoteSource.is_pressed`."""
    own: int
    """Those whose vote is their own."""


@dataclass(frozen=True)
class VoteTotals:
    """The sums of a ballot box, which are enough to count it."""

    choices: Mapping[str, int]
    """How many votes each choice has."""
    eligible: int
    took_part: int
    """How many of the eligible voted or were in the hall."""


@dataclass(frozen=True)
class CountSummary:
    """What the screens show of a count. It is stored, so that they need not read the votes."""

    outcome: Outcome
    file_sha256: str
    vote_count: int
    """How many votes were pressed or entered; none if it has only totals."""
    own_count: int
    hand_count: int
    voters_by_key: Mapping[str, str]
    """Who chose each of `Ballot.keys`, and under NO_VOTE who did not vote; empty without names.

    They are organisation ids in the order of names, separated by spaces. A ranking counts for its
    first preference.
    """
