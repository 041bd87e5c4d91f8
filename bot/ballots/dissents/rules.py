"""A dissenting opinion of whoever voted against, recorded until the minutes are approved."""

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
"""How long after its end a ballot without a meeting, and so without minutes, takes an opinion."""

_ORGANISATIONS = 1_000_000


_OPINION = re.compile(
    r"\s*(?:особое мнение|dissenting opinion)\b(?:[^:]{0,100}:\s*)?", re.IGNORECASE
)


def is_opinion(text: str) -> bool:
    """Tell whether somebody noted a dissenting opinion: «Особое мнение Заречного: …»."""
    return _OPINION.match(text) is not None


def opinion_in(text: str) -> str:
    """Return the opinion without the words that say whose it is."""
    said = _OPINION.match(text)
    return text[said.end() :].strip() or text if said and ":" in said[0] else text


@dataclass(frozen=True)
class Objector:
    """An organisation that voted against; `number` is both ids in one, which a draft can keep."""

    ballot_id: int
    organisation_id: int

    @property
    def number(self) -> int:
        return self.ballot_id * _ORGANISATIONS + self.organisation_id

    @classmethod
    def of_number(cls, number: int) -> Objector:
        return cls(*divmod(number, _ORGANISATIONS))


@dataclass(frozen=True)
class Dissent:
    """What an organisation asked to have recorded; `name` is the organisation's."""

    ballot_id: int
    organisation_id: int
    name: str
    text: str
    at: datetime


@dataclass(frozen=True)
class Stand:
    """How an organisation stood to a proposal.

    Where hands were counted nobody has a vote by name: then `others` have already said that they
    were against, and whoever `was_there` may say so, up to the number of hands.
    """

    vote: Vote | None
    hands: Headcount | None = None
    was_there: bool = False
    others: int = 0

    @property
    def is_against(self) -> bool:
        if self.hands is not None:
            return self.was_there and self.others < self.hands.against
        return self.vote is not None and self.vote.choice == Choice.AGAINST


def check_may_dissent(
    ballot: Ballot, stand: Stand, meeting: Meeting | None, *, now: datetime
) -> None:
    """Refuse an opinion before the result, of those who were not against, and one that is late."""
    if not ballot.verdict or ballot.closed_at is None:
        raise Refusal("dissent-after-the-end")
    if not stand.is_against:
        raise Refusal("dissent-only-against")
    if meeting is not None and meeting.minutes is not None:
        raise Refusal("dissent-minutes-approved", number=meeting.minutes)
    if meeting is None and now > ballot.closed_at + WITHIN:
        raise Refusal("dissent-too-late", days=WITHIN.days)
