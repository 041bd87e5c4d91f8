"""The quorum of a meeting, used at check-in and by the RSVP forecast."""

from __future__ import annotations

from bot.ballots.quorum_and_counting.majorities import QuorumRule
from bot.ballots.quorum_and_counting.rules import quorum_needed


def meeting_quorum(eligible: int) -> int:
    """Return a meeting's quorum: half of the `eligible` organisations rounded up, at least 1."""
    return max(1, quorum_needed(QuorumRule.GTE_HALF, eligible))
