"""Rules for votes that staff enter on behalf of organisations."""

from __future__ import annotations

import zlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.ballots.counting.rules import Outcome, decided
from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.voting.rules import Vote
from bot.refusal import Refusal


@dataclass(frozen=True)
class Hand:
    """An organisation that can vote in a ballot now, with its current vote."""

    organisation_id: int
    name: str
    vote: Vote | None = None
    is_ticked: bool = False
    """Whether the attendee seems not to use the bot: checked in by staff, no RSVP of their own."""

    @property
    def is_enterable(self) -> bool:
        """Whether staff may enter the vote; they cannot override a representative's own."""
        return self.vote is None or self.vote.is_entered


def missing(hands: Sequence[Hand]) -> list[Hand]:
    """Return the attendees who do not use the bot and have no vote yet."""
    return [hand for hand in hands if hand.is_ticked and hand.vote is None]


def silent(hands: Sequence[Hand]) -> list[Hand]:
    return [hand for hand in hands if hand.vote is None]


def silent_ids(hands: Sequence[Hand]) -> set[int]:
    """Return the ids of the organisations in `entries` that have no vote yet."""
    return {hand.organisation_id for hand in silent(hands)}


def entered(hands: Sequence[Hand]) -> Mapping[str, int]:
    """Count the votes entered by staff, by choice."""
    return Counter(hand.vote.choice for hand in hands if hand.vote and hand.vote.is_entered)


def attendance_checksum(hands: Sequence[Hand]) -> int:
    """Return a number that identifies which organisations are present, whatever their votes."""
    organisation_ids = sorted(hand.organisation_id for hand in hands)
    return zlib.crc32(str(organisation_ids).encode())


def check_may_enter_rest(ballot: Ballot, hands: Sequence[Hand], seen_checksum: int) -> None:
    """Refuse a vote for "all the others" unless they are the attendees that the organiser saw."""
    if ballot.meeting_id is None:
        raise Refusal("hands-not-there")
    if attendance_checksum(hands) != seen_checksum:
        raise Refusal("hands-attendance-changed")


def check_may_enter(
    ballot: Ballot, hands: Sequence[Hand], organisation_id: int, choice: str
) -> Hand:
    """Return the organisation's entry if staff may enter this vote for it.

    Raises:
        Refusal: If the choice is unknown, or the organisation is not listed or cast its own vote.
    """
    if choice not in ballot.choices:
        raise Refusal("ballot-no-such-choice")
    found = next((hand for hand in hands if hand.organisation_id == organisation_id), None)
    if found is None:
        raise Refusal("hands-not-there")
    if not found.is_enterable:
        raise Refusal("hands-voted-itself", name=found.name)
    return found


@dataclass(frozen=True)
class Headcount:
    """Anonymous vote totals, for a ballot whose individual votes were not recorded."""

    votes_for: int
    against: int
    abstained: int
    present: int = 0
    """How many voting organisations were present."""


def outcome_of_hands(ballot: Ballot, hands: Headcount) -> Outcome:
    """Return the outcome of anonymous totals, by the same rules as for individual votes."""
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
