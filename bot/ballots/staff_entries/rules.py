"""Entries that staff make for organisations, and whether a result depends on unconfirmed ones."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from bot.ballots.overview.rules import Ballot, BallotKind
from bot.ballots.quorum_and_counting.rules import Outcome, Verdict, outcome_from_choices
from bot.ballots.voting.rules import Vote, choice_from_keys
from bot.meetings.overview.rules import MeetingPlan


class EntryKind(StrEnum):
    VOTE = "vote"
    CHECK_IN = "check_in"
    REMOVAL = "removal"
    """The removal of a check-in."""


class EntryState(StrEnum):
    OPEN = "open"
    CONFIRMED = "confirmed"
    DISPUTED = "disputed"


@dataclass(frozen=True)
class StaffEntry:
    """Something that staff entered for an organisation."""

    id: int
    organisation_id: int
    organisation: str
    kind: EntryKind
    author_id: int
    author: str | None
    at: datetime
    state: EntryState = EntryState.OPEN
    answered_by: int | None = None
    was_notified: bool = True
    """Whether a representative other than the author could be reached at the time."""
    meeting_id: int | None = None
    ballot_id: int | None = None
    """Set, like `choice` and `source`, only for a vote."""
    choice: str | None = None
    source: str | None = None

    @property
    def is_confirmed(self) -> bool:
        return self.state is EntryState.CONFIRMED

    @property
    def is_disputed(self) -> bool:
        return self.state is EntryState.DISPUTED


class ReviewState(StrEnum):
    """Why a result is provisional, or how it ceased to be."""

    WAITING = "waiting"
    BLOCKED = "blocked"
    """A dispute could change the outcome, so it waits for a ruling."""
    AGREED = "agreed"
    """Enough of the organisations confirmed their entries."""
    CONFIRMED = "confirmed"
    """By somebody other than their author."""
    UPHELD = "upheld"
    """Somebody other than their author ruled that the disputed entries stand."""
    REPEATED = "repeated"
    ALONE = "alone"
    """The deadline passed with nobody's confirmation."""


@dataclass(frozen=True)
class Review:
    """What members are told about the staff entries and doubtful votes behind a result."""

    state: ReviewState | None = None
    """None if the result was never provisional."""
    due_at: datetime | None = None
    """When a waiting result becomes final by itself; None if it needs a person."""
    authors: tuple[str | None, ...] = ()
    not_notified: tuple[str, ...] = ()
    """The organisations that could not be told of their entries."""
    reviewer: str | None = None
    reason: str | None = None
    """The published reason for a ruling."""
    disputes: tuple[StaffEntry, ...] = ()
    has_late_entries: bool = False
    """Whether a waiting result has entries that their organisations' word does not settle."""


@dataclass(frozen=True)
class Doubt:
    """An organisation whose part in a ballot is known only from unconfirmed entries."""

    entries: tuple[StaffEntry, ...]
    choice: str | None
    """The vote that was entered for it, if any."""
    is_counted: bool
    """Whether the result counts it as taking part."""
    is_surely_present: bool
    may_vote: bool
    """Whether it might have cast any vote: one was entered for it, or it was removed."""

    @property
    def is_disputed(self) -> bool:
        return any(entry.is_disputed for entry in self.entries)

    @property
    def author_ids(self) -> set[int]:
        return {entry.author_id for entry in self.entries}


def covered_entries(entry: StaffEntry, open_entries: Iterable[StaffEntry]) -> list[StaffEntry]:
    """Return the earlier entries at the same meeting, which one press confirms with `entry`."""
    return [
        other
        for other in open_entries
        if entry.meeting_id and other.meeting_id == entry.meeting_id and other.id < entry.id
    ]


def attendance_entries_for(
    ballot: Ballot, entries: Iterable[StaffEntry], present_at_opening: Collection[int]
) -> list[StaffEntry]:
    """Return the check-ins and removals that bear on a ballot; `entries` are in order.

    These are every removal that kept an organisation from voting for some of the time, its last
    check-in before the close and, until it confirms that one, the check-ins that it disputed.
    """
    in_time = [entry for entry in entries if not ballot.closed_at or entry.at <= ballot.closed_at]
    earlier = [entry for entry in in_time if ballot.opens_at and entry.at < ballot.opens_at]
    last = {entry.organisation_id: entry for entry in in_time}
    last_earlier = {entry.organisation_id: entry for entry in earlier}

    def bears(entry: StaffEntry) -> bool:
        id_ = entry.organisation_id
        if entry.kind is EntryKind.REMOVAL:
            was_in_force = entry is last_earlier.get(id_) and id_ not in present_at_opening
            return was_in_force or not ballot.opens_at or entry.at >= ballot.opens_at
        is_repeated = last[id_].kind is EntryKind.CHECK_IN and not last[id_].is_confirmed
        return entry is last[id_] or (entry.is_disputed and is_repeated)

    return list(filter(bears, in_time))


def reopen_late_entries(entries: Iterable[StaffEntry], plan: MeetingPlan) -> list[StaffEntry]:
    """Treat as unconfirmed whatever was entered once the meeting was past.

    Staff alone then choose who takes part, so the word of those chosen is not an independent check.
    """
    return [
        replace(entry, state=EntryState.OPEN)
        if entry.is_confirmed and plan.is_past(entry.at)
        else entry
        for entry in entries
    ]


def list_doubts(
    roll: Iterable[int],
    votes: Mapping[int, Vote],
    present: Collection[int],
    entries: Iterable[StaffEntry],
) -> list[Doubt]:
    """Return a doubt for each organisation on the roll that has not vouched for its part.

    Args:
        votes: The counted votes by organisation id.
        present: The organisations that were checked in when the ballot closed.
        entries: The entered votes and `attendance_entries_for`.
    """
    unconfirmed: dict[tuple[int, EntryKind], list[StaffEntry]] = defaultdict(list)
    for entry in entries:
        if not entry.is_confirmed:
            unconfirmed[entry.organisation_id, entry.kind].append(entry)
    doubts = []
    for id_ in sorted(roll):
        vote, is_present = votes.get(id_), id_ in present
        entered_votes = unconfirmed[id_, EntryKind.VOTE]
        check_ins = unconfirmed[id_, EntryKind.CHECK_IN] if is_present else []
        removals = unconfirmed[id_, EntryKind.REMOVAL]
        if entered_votes or ((check_ins or removals) and not vote):
            doubt = Doubt(
                (*check_ins, *removals, *entered_votes),
                choice=vote.choice if vote else None,
                is_counted=is_present or vote is not None,
                is_surely_present=is_present and not check_ins,
                may_vote=vote is not None or bool(removals),
            )
            doubts.append(doubt)
    return doubts


def depends_on(
    ballot: Ballot, outcome: Outcome, choices: Mapping[str, int], doubts: Sequence[Doubt]
) -> bool:
    """Return whether the outcome could differ if the entries behind `doubts` were false.

    The ballot is recounted with the worst cases: the organisations absent, present without voting,
    or all making the same choice, which for a ranking may be the reverse of the result.

    Args:
        choices: How many organisations made each choice in `outcome`.
    """
    if not doubts:
        return False
    certain = Counter(choices) - Counter(doubt.choice for doubt in doubts if doubt.choice)
    others = outcome.took_part - sum(doubt.is_counted for doubt in doubts)
    fewest, most = others + sum(doubt.is_surely_present for doubt in doubts), others + len(doubts)
    voters = sum(doubt.may_vote for doubt in doubts)
    extremes = [choice_from_keys(ballot, [key]) for key in ballot.choices]
    if ballot.kind is BallotKind.RANKED:
        reverse = [key for place in reversed(outcome.order) for key in place]
        extremes.append(choice_from_keys(ballot, reverse[: ballot.max_marks]))
    cases = [(certain, fewest), (certain, most)]
    cases += [
        (certain + Counter({choice: voters}), took_part)
        for choice in (extremes if voters else ())
        for took_part in {others + voters, most}
    ]
    recounts = (
        outcome_from_choices(ballot, votes, eligible=outcome.eligible, took_part=took_part)
        for votes, took_part in cases
    )
    return any(_effect(recount) != _effect(outcome) for recount in recounts)


def _effect(outcome: Outcome) -> tuple[object, ...]:
    order = outcome.order if outcome.verdict is Verdict.ORDERED else ()
    return outcome.verdict, set(outcome.winners), set(outcome.tied), set(outcome.leaders), order


@dataclass(frozen=True)
class Assessment:
    """A counted ballot and what in it rests on the word of staff alone."""

    ballot: Ballot
    outcome: Outcome
    choices: Mapping[str, int]
    doubts: Sequence[Doubt] = ()
    teller_id: int | None = None
    """Who entered the totals, if the ballot was held on paper."""
    attendance: int = 0
    """On paper, how many organisations on the roll were checked in."""

    @property
    def author_ids(self) -> set[int]:
        teller = {self.teller_id} if self.teller_id else set()
        return teller.union(*(doubt.author_ids for doubt in self.doubts))

    @property
    def needs_confirmation(self) -> bool:
        return self.rests_on(self.author_ids) or self.needs_ruling

    @property
    def needs_ruling(self) -> bool:
        """Whether the disputes so far could change the outcome."""
        return self._depends_on([doubt for doubt in self.doubts if doubt.is_disputed])

    def rests_on(self, author_ids: set[int]) -> bool:
        """Return whether the outcome depends on what these people entered."""
        doubts = [doubt for doubt in self.doubts if doubt.author_ids & author_ids]
        return self.teller_id in author_ids or self._depends_on(doubts)

    def _depends_on(self, doubts: Sequence[Doubt]) -> bool:
        """Papers cannot be recounted, but there must be somebody present for each one issued."""
        if self.teller_id:
            return bool(doubts) and self.outcome.took_part > self.attendance - len(doubts)
        if self.ballot.is_secret and any(doubt.choice for doubt in doubts):
            return True  # a secret vote cannot be taken out of the count
        return depends_on(self.ballot, self.outcome, self.choices, doubts)
