"""What a ballot's count takes and gives: the roll, the votes and the outcome."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from bot.features.assembly.models.ballots import Verdict
from bot.lib.refusal import Refusal

UNDISCLOSED = "secret"
"""The placeholder that is stored with the voter of a secret ballot, instead of the choice."""

Ranking = tuple[tuple[str, ...], ...]
"""Groups of equally ranked option keys, best first."""
Pairwise = Mapping[tuple[str, str], int]
"""For each (option, rival), how many voters prefer the option to the rival."""


def select_voter_ids(roll: Iterable[RollEntry]) -> list[int]:
    """Return the ids of the organisations on a roll that are not left out of the ballot."""
    return [entry.organisation_id for entry in roll if not entry.is_left_out]


@dataclass(frozen=True)
class RollEntry:
    """A voter of the body when a ballot opened."""

    organisation_id: int
    name: str
    is_left_out: bool
    is_present: bool
    """Whether it was in the hall during the ballot."""
    representative_ids: tuple[int, ...]
    """The people who could vote for it at the opening."""


class VoteSource(StrEnum):
    """How a vote was cast. Only OWN makes a result final, and staff change none that is pressed."""

    OWN = "own"
    ENTERED = "entered"
    """Staff entered it in a remote ballot."""
    HAND = "hand"
    """Somebody entered it from a show of hands in a hall."""
    LISTED_LATE = "listed_late"
    """Pressed by somebody whom staff listed after the opening."""
    EXPIRED_POWER = "expired_power"
    """Pressed by a representative whose power of attorney had ended."""
    ORGANISER = "organiser"
    """Pressed by an organiser who had already cast another organisation's own vote."""

    @property
    def is_pressed(self) -> bool:
        """Whether somebody who is listed for the organisation cast it."""
        return self not in {VoteSource.ENTERED, VoteSource.HAND}


@dataclass(frozen=True)
class Vote:
    organisation_id: int
    choice: str
    """A built-in choice, UNDISCLOSED, or a letter for each option: see `counting.choices`."""
    source: VoteSource
    person_id: int
    """Who pressed or entered it."""
    at: datetime
    tracking_code: str | None = None
    """The vote's code in the ballot file. It is stored with the vote only in an open ballot."""
    salt: str | None = None
    """Random text that keeps readers of the journal from guessing the choice from its hash."""

    @property
    def is_own(self) -> bool:
        return self.source is VoteSource.OWN


@dataclass(frozen=True)
class BallotBox:
    """Everything from which a ballot is counted, apart from its paper totals."""

    roll: tuple[RollEntry, ...]
    """The roll, sorted by name, including the organisations that were left out."""
    votes: Mapping[int, Vote]
    """The votes by organisation id. In a secret ballot they only say who voted."""
    secret_choices: Mapping[str, str] = field(default_factory=dict)
    """The choices of a secret ballot, by tracking code."""

    @property
    def voters(self) -> tuple[RollEntry, ...]:
        """The roll without the organisations that were left out."""
        return tuple(entry for entry in self.roll if not entry.is_left_out)

    @property
    def voter_ids(self) -> set[int]:
        return {entry.organisation_id for entry in self.voters}

    @property
    def present(self) -> list[RollEntry]:
        """The voters that were in the hall."""
        return [entry for entry in self.voters if entry.is_present]

    @property
    def awaited_in_hall(self) -> list[RollEntry]:
        """The voters that are present and have no vote yet."""
        return [entry for entry in self.present if entry.organisation_id not in self.votes]

    @property
    def pressed_votes(self) -> dict[int, Vote]:
        """The votes that representatives pressed, by organisation id."""
        return {id_: vote for id_, vote in self.votes.items() if vote.source.is_pressed}

    def has_pressed(self, organisation_id: int) -> bool:
        vote = self.votes.get(organisation_id)
        return vote is not None and vote.source.is_pressed

    def get_voter(self, organisation_id: int) -> RollEntry:
        """Return an organisation's entry; raise Refusal if it has no vote in the ballot."""
        for entry in self.voters:
            if entry.organisation_id == organisation_id:
                return entry
        raise Refusal("ballot-not-on-roll")


@dataclass(frozen=True)
class Outcome:
    """A verdict and the figures behind it."""

    verdict: Verdict
    eligible: int
    took_part: int
    quorum: int
    """How many had to take part."""
    voted: int
    """Valid votes, abstentions included."""
    invalid: int = 0
    """Invalid papers."""
    tallies: Mapping[str, int] = field(default_factory=dict)
    """The marks, or in a ranking the first preferences, for each of `Ballot.keys`.

    Empty if the outcome `is_withheld`.
    """
    base: int = 0
    """The number of which the threshold is a share."""
    needed: int = 0
    """The smallest number of votes that adopts a decision."""
    leader_votes: int = 0
    """Votes for the motion or for the leading option."""
    winners: tuple[str, ...] = ()
    """FOR, or the options that won, best first. In a tie for a seat, those certain of one."""
    leaders: tuple[str, ...] = ()
    """The options that reach the run-off; in a tie, only the one certain to."""
    tied: tuple[str, ...] = ()
    order: Ranking = ()
    """All options by place, where the ballot `has_selection`."""
    pairwise: Pairwise = field(default_factory=dict)
    """The comparison of every two options; empty unless the ballot is a ranking."""

    @property
    def is_withheld(self) -> bool:
        """Whether it is a secret ballot in which so few voted that numbers would expose them."""
        return not self.tallies

    @property
    def has_decided(self) -> bool:
        """Whether it adopted something, if only some of the seats or an order."""
        return bool(self.winners) or self.verdict is Verdict.ORDERED
