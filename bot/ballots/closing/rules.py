"""When a ballot can be closed manually, extended or repeated."""

from __future__ import annotations

from datetime import datetime

from bot.ballots.counting.rules import Verdict, quorum_needed
from bot.ballots.overview.rules import Ballot, check_is_open
from bot.refusal import Refusal

EXTENSION_WORKING_DAYS = (1, 3, 5)
"""The extensions that an organiser can choose from."""


def quorum_shortfall(ballot: Ballot) -> int:
    """Return how many more organisations must vote to reach the quorum; 0 if it is met."""
    return max(0, quorum_needed(ballot.terms.quorum, ballot.eligible) - ballot.took_part)


def is_extendable(ballot: Ballot) -> bool:
    """Return whether the ballot has a deadline, lacks a quorum and was never extended.

    Ballots at a meeting cannot be extended: organisers close them when everyone has voted.
    """
    is_timed = ballot.closes_at is not None and ballot.meeting_id is None
    return is_timed and ballot.first_closes_at is None and quorum_shortfall(ballot) > 0


def check_may_extend(ballot: Ballot, now: datetime) -> None:
    """Raise Refusal unless the ballot is open and `is_extendable`."""
    check_is_open(ballot, now)
    if ballot.first_closes_at is not None:
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    if not is_extendable(ballot):
        raise Refusal("ballot-has-quorum")


def is_repeatable(verdict: str) -> bool:
    """Return whether the verdict produced neither a decision nor an automatic run-off."""
    return verdict in {Verdict.NO_QUORUM, Verdict.NOT_ADOPTED, Verdict.TIE}


def check_may_repeat(ballot: Ballot) -> None:
    """Raise Refusal unless the ballot ended with no quorum, a rejection or a tie."""
    if not is_repeatable(ballot.verdict):
        raise Refusal("ballot-not-to-repeat")


def can_close_manually(ballot: Ballot) -> bool:
    """Return whether the ballot has no deadline or is held at a meeting.

    At a meeting organisers can see that everyone has voted. Elsewhere voters rely on the deadline.
    """
    return ballot.closes_at is None or ballot.meeting_id is not None
