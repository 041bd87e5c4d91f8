"""Rules for votes that staff enter on behalf of organisations."""

from __future__ import annotations

import zlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.ballots.overview.rules import Ballot
from bot.ballots.voting.rules import Vote, VoteSource, check_is_valid_choice
from bot.refusal import Refusal


@dataclass(frozen=True)
class RollEntry:
    """An organisation that can vote in a ballot now, with its current vote."""

    organisation_id: int
    name: str
    vote: Vote | None = None
    needs_manual_entry: bool = False
    """Whether the attendee seems not to use the bot: checked in by staff, no RSVP of their own."""

    @property
    def is_enterable(self) -> bool:
        """Whether staff may enter the vote; they cannot override a representative's own."""
        return self.vote is None or self.vote.is_manual


def list_sources(ballot: Ballot) -> tuple[VoteSource, ...]:
    """Return the ways in which staff can receive a vote. Hands are raised only at a meeting."""
    remote = (VoteSource.PHONE, VoteSource.PAPER)
    return (VoteSource.HAND, *remote) if ballot.meeting_id else remote


def awaiting_manual_entry(entries: Sequence[RollEntry]) -> list[RollEntry]:
    """Return the attendees without a vote who seem not to use the bot."""
    return [entry for entry in entries if entry.needs_manual_entry and entry.vote is None]


def entries_without_vote(entries: Sequence[RollEntry]) -> list[RollEntry]:
    return [entry for entry in entries if entry.vote is None]


def non_voter_ids(entries: Sequence[RollEntry]) -> set[int]:
    """Return the ids of the organisations in `entries` that have no vote yet."""
    return {entry.organisation_id for entry in entries_without_vote(entries)}


def tally_manual_votes(entries: Sequence[RollEntry]) -> Mapping[str, int]:
    """Count the votes entered by staff, by choice."""
    return Counter(entry.vote.choice for entry in entries if entry.vote and entry.vote.is_manual)


def attendance_checksum(entries: Sequence[RollEntry]) -> int:
    """Return a number that identifies which organisations are present, whatever their votes."""
    organisation_ids = sorted(entry.organisation_id for entry in entries)
    return zlib.crc32(str(organisation_ids).encode())


def check_may_enter_remaining(
    ballot: Ballot, entries: Sequence[RollEntry], seen_checksum: int
) -> None:
    """Refuse a vote for "all the others" unless they are the attendees that the organiser saw."""
    if ballot.meeting_id is None:
        raise Refusal("manual-not-there")
    if attendance_checksum(entries) != seen_checksum:
        raise Refusal("manual-attendance-changed")


def check_may_enter_vote(
    ballot: Ballot, entries: Sequence[RollEntry], organisation_id: int, choice: str
) -> RollEntry:
    """Return the organisation's entry if staff may enter this vote for it.

    Raises:
        Refusal: If the choice is unknown, or the organisation is not listed or cast its own vote.
    """
    check_is_valid_choice(ballot, choice)
    entry = next((entry for entry in entries if entry.organisation_id == organisation_id), None)
    if entry is None:
        raise Refusal("manual-not-there" if ballot.meeting_id else "manual-cannot-vote")
    if not entry.is_enterable:
        raise Refusal("manual-voted-itself", name=entry.name)
    return entry
