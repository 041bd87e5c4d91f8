"""The numbers from which a verdict is worked out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass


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
