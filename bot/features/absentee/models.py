"""What the list of closed ballots shows."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.features.assembly.models import Ballot, Verdict


@dataclass(frozen=True)
class ClosedBallot:
    """As much of a counted or cancelled ballot as a list shows."""

    id: int
    question: str
    correction: str | None
    verdict: str | None
    final_at: datetime | None
    cancel_reason: str | None
    at: datetime
    """When it was counted or, if it never was, opened."""
    is_remote: bool
    body: str | None
    """The name of the body; None for the general assembly."""
    winners: str | None
    """As in `Decision.winners`; None if it has no decision."""

    def to_ballot(self) -> Ballot:
        """Return a ballot with these words and this state, and without options or rules."""
        verdict = None
        if self.verdict:
            verdict = Verdict(self.verdict)
        return Ballot(
            id=self.id,
            question=self.question,
            correction=self.correction,
            verdict=verdict,
            final_at=self.final_at,
            cancel_reason=self.cancel_reason,
        )
