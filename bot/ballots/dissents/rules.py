"""Dissenting opinions: who may record one, and until when."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.voting.rules import Vote
from bot.meetings.overview.rules import Meeting
from bot.refusal import Refusal

DISSENT_PERIOD = timedelta(days=3)
"""How long after closing a ballot without a meeting (and so without minutes) takes dissents."""


@dataclass(frozen=True)
class Dissent:
    """An organisation's recorded dissenting opinion."""

    ballot_id: int
    organisation_id: int
    name: str
    """The organisation's short name."""
    text: str
    at: datetime
    is_staff_entry: bool = False
    """Whether staff wrote it down for the organisation."""
    entered_by: str | None = None
    """The name of that staff member, unless it is erased."""


@dataclass(frozen=True)
class VotingPosition:
    """What is known about how an organisation voted."""

    vote: Vote | None
    was_present: bool = False

    @property
    def is_against(self) -> bool:
        return self.vote is not None and self.vote.choice == Choice.AGAINST


def check_may_dissent(
    ballot: Ballot, position: VotingPosition, meeting: Meeting | None, *, now: datetime
) -> None:
    """Raise Refusal unless the ballot is counted, the vote was against and there is time.

    Dissents are accepted until the minutes are approved, or for DISSENT_PERIOD without a meeting.
    After a secret ballot, anyone who took part may dissent.
    """
    if not ballot.verdict or ballot.closed_at is None:
        raise Refusal("dissent-after-the-end")
    if ballot.is_provisional:
        raise Refusal("provisional-not-final")
    if ballot.is_secret:
        if not (position.was_present if ballot.is_on_paper else position.vote):
            raise Refusal("dissent-only-voters")
    elif not position.is_against:
        raise Refusal("dissent-only-against")
    if meeting is not None and meeting.minutes_number is not None:
        raise Refusal("dissent-minutes-approved", number=meeting.minutes_number)
    if meeting is None and now > (ballot.final_at or ballot.closed_at) + DISSENT_PERIOD:
        raise Refusal("dissent-too-late", days=DISSENT_PERIOD.days)
