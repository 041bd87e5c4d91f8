"""Results stored as totals without names, such as the head counts of version 0.6.0."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.ballots.card.rules import Ballot, Choice
from bot.ballots.counting.rules import Outcome, decided


@dataclass(frozen=True)
class Headcount:
    """How many hands were raised; `present` are the organisations with a vote that were there."""

    votes_for: int
    against: int
    abstained: int
    present: int = 0


def outcome_of_hands(ballot: Ballot, hands: Headcount) -> Outcome:
    """Return what the hands decided, by the same rules as votes with names."""
    tallies = {
        Choice.FOR.value: hands.votes_for,
        Choice.AGAINST.value: hands.against,
        Choice.ABSTAIN.value: hands.abstained,
    }
    came = decided(
        ballot.kind,
        ballot.terms,
        tallies,
        eligible=ballot.eligible,
        took_part=hands.present,
    )
    return replace(came, is_by_hands=True)
