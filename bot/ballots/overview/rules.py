"""A ballot: what is asked, which rules decide it, and when it is open."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.refusal import Refusal

CLOSING_SECOND = timedelta(seconds=1)
"""The second that a ballot closes at still belongs to it."""


class Kind(StrEnum):
    """A proposal to adopt or not, or one option of several."""

    FOR_AGAINST = "for_against"
    SINGLE_CHOICE = "single_choice"


class Choice(StrEnum):
    """The answers to a proposal; ABSTAIN also stands beside the options of a choice."""

    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


class QuorumRule(StrEnum):
    """How many of the roll must take part.

    GTE_HALF is Civil Code Art. 181.2, GT_HALF is Law 7-FZ Art. 29.
    """

    GTE_HALF = "gte_half"
    GT_HALF = "gt_half"
    NONE = "none"


class Threshold(StrEnum):
    """How many votes decide; PLURALITY is more than any rival has."""

    MAJORITY = "majority"
    TWO_THIRDS = "two_thirds"
    THREE_QUARTERS = "three_quarters"
    UNANIMOUS = "unanimous"
    PLURALITY = "plurality"


class Whole(StrEnum):
    """What the threshold is a share of: all who take part, abstentions included, or the roll."""

    PARTICIPATING = "participating"
    ELIGIBLE = "eligible"


class DecisionClass(StrEnum):
    """What legal force a decision has."""

    ADVISORY = "advisory"
    FOUNDING_PREPARATORY = "founding_preparatory"
    STATUTORY = "statutory"


@dataclass(frozen=True)
class Terms:
    """By which rules votes become a decision."""

    quorum: QuorumRule
    threshold: Threshold
    whole: Whole
    decision_class: DecisionClass


@dataclass(frozen=True)
class Option:
    """One option of a single choice; a vote for it holds its key."""

    key: str
    title: str


@dataclass(frozen=True)
class Ballot:
    """One question to the organisations of a roll.

    `options` are those of a single choice, without the abstention that every ballot offers.
    Without `opens_at` it waits to be opened, at a meeting at its `item` of the agenda; without
    `closes_at` somebody closes it, or at a meeting it closes `minutes` after the opening unless
    they are 0. `may_change` says that an organisation may change its vote. `closed_at` is when it
    was over. `run_off_of` is the ballot whose two leaders stand again. `called_at` is when an
    organiser called it; the number, the hash and how many are `eligible` come with the opening, the
    verdict with the result. `took_part` counts the voters until then, and from then on everybody
    who took part. `first_closes_at` is when an extended one was to close; `repeats` is the ballot
    without a decision that this one puts again.
    """

    id: int
    number: int
    title: str
    question: str
    kind: Kind
    options: tuple[Option, ...]
    terms: Terms
    opens_at: datetime | None
    closes_at: datetime | None
    may_change: bool
    closed_at: datetime | None = None
    meeting_id: int | None = None
    item: int = 0
    minutes: int = 0
    run_off_of: int | None = None
    called_at: datetime | None = None
    roll_hash: str = ""
    eligible: int = 0
    took_part: int = 0
    verdict: str = ""
    first_closes_at: datetime | None = None
    repeats: int | None = None

    @property
    def is_opened(self) -> bool:
        """Whether the roll is frozen: from then on it has a number, and nothing changes."""
        return self.roll_hash != ""

    @property
    def is_under_way(self) -> bool:
        """Whether it is called and has no result yet."""
        return self.called_at is not None and not self.verdict

    @property
    def is_on_legal_form(self) -> bool:
        """Whether its options are those of the guide: their keys are no numbers."""
        return any(not option.key.isdigit() for option in self.options)

    @property
    def choices(self) -> tuple[str, ...]:
        """What a vote may hold, in the order of the buttons."""
        if self.kind is Kind.FOR_AGAINST:
            return tuple(choice.value for choice in Choice)
        return (*(option.key for option in self.options), Choice.ABSTAIN.value)


def is_open_at(ballot: Ballot, now: datetime) -> bool:
    """Tell by the time alone, even if the opening or the closing is served late.

    A vote counts if and only if now < closes_at + 1 s.
    """
    return not (_is_ahead(ballot, now) or _is_over(ballot, now))


def _is_ahead(ballot: Ballot, now: datetime) -> bool:
    return ballot.opens_at is None or now < ballot.opens_at


def _is_over(ballot: Ballot, now: datetime) -> bool:
    is_late = ballot.closes_at is not None and now >= ballot.closes_at + CLOSING_SECOND
    return ballot.closed_at is not None or is_late


def check_is_open(ballot: Ballot, now: datetime) -> None:
    """Refuse a vote, or a closing by hand, before the opening and after the closing."""
    if _is_over(ballot, now):
        raise Refusal("ballot-closed", at=end_of(ballot))
    if ballot.opens_at is None:
        raise Refusal("ballot-waits-for-item")
    if _is_ahead(ballot, now):
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)


def end_of(ballot: Ballot) -> datetime | None:
    """Return when it ended: a closing that is served late does not move the end."""
    return min((at for at in (ballot.closes_at, ballot.closed_at) if at), default=None)
