"""Dissenting opinions: who may record one, and until when."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.ballots.manual_votes.rules import Headcount
from bot.ballots.overview.rules import Ballot, Choice
from bot.ballots.voting.rules import Vote
from bot.meetings.overview.rules import Meeting
from bot.refusal import Refusal

WITHIN = timedelta(days=3)
"""How long after closing a ballot without a meeting (and so without minutes) takes dissents."""

_ORGANISATIONS = 1_000_000


_OPINION = re.compile(
    r"\s*(?:особое мнение|dissenting opinion)\b(?:[^:]{0,100}:\s*)?", re.IGNORECASE
)


def is_opinion(text: str) -> bool:
    """Return whether the text begins with «Особое мнение» or "Dissenting opinion"."""
    return _OPINION.match(text) is not None


def opinion_in(text: str) -> str:
    """Remove a leading "Dissenting opinion of X:", unless nothing would remain."""
    said = _OPINION.match(text)
    return text[said.end() :].strip() or text if said and ":" in said[0] else text


@dataclass(frozen=True)
class Objector:
    """An organisation that dissents from the result of a ballot."""

    ballot_id: int
    organisation_id: int

    @property
    def number(self) -> int:
        """Both ids packed into one integer, for use as `Draft.subject`."""
        return self.ballot_id * _ORGANISATIONS + self.organisation_id

    @classmethod
    def of_number(cls, number: int) -> Objector:
        return cls(*divmod(number, _ORGANISATIONS))


@dataclass(frozen=True)
class Dissent:
    """An organisation's recorded dissenting opinion."""

    ballot_id: int
    organisation_id: int
    name: str
    """The organisation's short name."""
    text: str
    at: datetime


@dataclass(frozen=True)
class Stand:
    """What is known about how an organisation voted."""

    vote: Vote | None
    hands: Headcount | None = None
    """The anonymous totals, if individual votes were not recorded."""
    was_there: bool = False
    others: int = 0
    """How many other organisations have recorded a dissent."""

    @property
    def is_against(self) -> bool:
        """Whether the organisation counts as having voted against.

        After a head count anyone present may claim so, up to the number of votes against.
        """
        if self.hands is not None:
            return self.was_there and self.others < self.hands.against
        return self.vote is not None and self.vote.choice == Choice.AGAINST


def check_may_dissent(
    ballot: Ballot, stand: Stand, meeting: Meeting | None, *, now: datetime
) -> None:
    """Raise Refusal unless the ballot is counted, the vote was against and there is time.

    Dissents are accepted until the minutes are approved, or for DISSENT_PERIOD without a meeting.
    """
    if not ballot.verdict or ballot.closed_at is None:
        raise Refusal("dissent-after-the-end")
    if not stand.is_against:
        raise Refusal("dissent-only-against")
    if meeting is not None and meeting.minutes is not None:
        raise Refusal("dissent-minutes-approved", number=meeting.minutes)
    if meeting is None and now > ballot.closed_at + WITHIN:
        raise Refusal("dissent-too-late", days=WITHIN.days)
