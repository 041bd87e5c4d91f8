"""A body, its members, and the terms by which it decides."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from bot.lib.refusal import Refusal

ASSEMBLY_ID = 1
"""The id of the general assembly, which is built in."""


class QuorumRule(StrEnum):
    """The share of the roll that must take part."""

    GTE_HALF = "gte_half"
    """At least half: Civil Code of the Russian Federation, art. 181.2."""
    GT_HALF = "gt_half"
    """More than half: Federal Law 7-FZ, art. 29."""
    TWO_THIRDS = "two_thirds"
    """At least two thirds."""
    NONE = "none"


class Threshold(StrEnum):
    """The majority required, from the weakest to the strictest."""

    PLURALITY = "plurality"
    """More votes than any other choice."""
    MAJORITY = "majority"
    TWO_THIRDS = "two_thirds"
    THREE_QUARTERS = "three_quarters"
    UNANIMOUS = "unanimous"


class ThresholdBase(StrEnum):
    """What the threshold is a share of: those taking part (abstainers too), or the roll."""

    PARTICIPATING = "participating"
    ELIGIBLE = "eligible"


class LegalForce(StrEnum):
    ADVISORY = "advisory"
    FOUNDING_PREPARATORY = "founding_preparatory"
    STATUTORY = "statutory"


@dataclass(frozen=True)
class VotingTerms:
    """The rules by which votes become a decision.

    The defaults are those of the Civil Code of the Russian Federation, art. 181.2.
    """

    quorum: QuorumRule = QuorumRule.GTE_HALF
    threshold: Threshold = Threshold.MAJORITY
    base: ThresholdBase = ThresholdBase.PARTICIPATING
    legal_force: LegalForce = LegalForce.ADVISORY


@dataclass(frozen=True, kw_only=True)
class Body:
    """A list of organisations that meets and votes by its own rules."""

    id: int = 0
    name: str | None
    """Its name; None only for the general assembly, whose name is in the locales."""
    member_ids: tuple[int, ...] = ()
    """Its present members; empty for the general assembly, whose list is the register."""
    terms: VotingTerms = VotingTerms()
    has_chosen_force: bool = False
    """Whether staff have said what force its decisions have. Until then `terms` has the default."""
    notice_days: int = 14
    """How many calendar days ahead a meeting should be called."""
    min_ballot_days: int = 2
    """For how many working days a remote ballot must be open."""
    election_ids: Mapping[int, int] = field(default_factory=dict)
    """The ballot that seated each member, by organisation id. Staff added the other members."""
    cancel_reason: str | None = None
    """Why it was dissolved."""

    @property
    def is_assembly(self) -> bool:
        return self.id == ASSEMBLY_ID

    @property
    def is_electable(self) -> bool:
        return not (self.is_assembly or self.cancel_reason)

    def check_is_not_dissolved(self) -> None:
        if self.cancel_reason:
            raise Refusal("body-is-dissolved", name=self.name)


@dataclass(frozen=True)
class Member:
    """An organisation on a body's list."""

    organisation_id: int
    name: str
    votes: bool
    """Whether it has a vote. An observer in the general assembly has none."""
