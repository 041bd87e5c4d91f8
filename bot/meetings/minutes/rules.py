"""Minutes: whose they are, who signs them, and how far they are from the draft to the file."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.ballots.counting.rules import Outcome, Verdict, counted, outcome
from bot.ballots.dissents.rules import Dissent
from bot.ballots.opening.rules import Roll
from bot.ballots.overview.rules import Ballot
from bot.ballots.results.rules import ByName, Decision
from bot.ballots.voting.rules import Vote
from bot.meetings.action_items.rules import Duty
from bot.meetings.attendance.rules import Quorum, RollLine, quorum
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus
from bot.refusal import Refusal

_MISCELLANEOUS = re.compile(
    r"(?:разное|прочее|другие вопросы|any other business|aob|miscellaneous|other matters)\W*",
    re.IGNORECASE,
)
"""How an item is called that only keeps a place for what somebody may raise."""


_ITEMS, _PARTS = 1000, 4


class Body(StrEnum):
    """Whose minutes they are: each body counts its own within a year."""

    ASSEMBLY = "assembly"
    FOUNDERS = "founders"
    COUNCIL = "council"
    GROUP = "group"


_BODIES = {
    Body.FOUNDERS: re.compile("учредит|founder", re.IGNORECASE),
    Body.COUNCIL: re.compile(r"\bсовет(?!ован)|\bcouncil", re.IGNORECASE),
    Body.GROUP: re.compile(r"рабоч\w{1,3} групп|working group", re.IGNORECASE),
}


def body_of(title: str) -> Body:
    """Return whose meeting it is, by what it is called; organisers may say otherwise."""
    found = (body for body, words in _BODIES.items() if words.search(title))
    return next(found, Body.ASSEMBLY)


def next_body(body: Body) -> Body:
    """Return the body after this one, so that a button can go through all of them."""
    bodies = list(Body)
    return bodies[(bodies.index(body) + 1) % len(bodies)]


def sentence(text: str) -> str:
    """End what people typed with a full stop, unless it has an end of its own."""
    return f"{text}." if text and text[-1] not in ".!?…:;," else text


class Part(StrEnum):
    """What the minutes say of each item: heard, spoke, resolved."""

    HEARD = "heard"
    SPOKE = "spoke"
    RESOLVED = "resolved"


class Ending(StrEnum):
    """How an item ends on which nobody voted: what was heard is noted, or nothing is resolved."""

    NOTED = "noted"
    NONE = "none"


@dataclass(frozen=True)
class Place:
    """A part of an item of a meeting, as the subject of a form holds it."""

    meeting_id: int
    item: int
    part: Part

    @property
    def number(self) -> int:
        return (self.meeting_id * _ITEMS + self.item) * _PARTS + list(Part).index(self.part)

    @classmethod
    def of_number(cls, number: int) -> Place:
        item, part = divmod(number, _PARTS)
        return cls(item // _ITEMS, item % _ITEMS, list(Part)[part])


@dataclass(frozen=True)
class Protocol:
    """The minutes of a meeting: a draft that organisers see until they are approved.

    `chair` and `secretary` sign, `counted` names those who counted the votes. `is_brief` marks what
    an earlier version wrote, which says only what was voted on. `russian` and `english` are the
    approved words: nothing changes them.
    """

    meeting_id: int
    body: Body
    chair: str = ""
    secretary: str = ""
    counted: str = ""
    is_brief: bool = False
    closed_at: datetime | None = None
    number: int | None = None
    approved_at: datetime | None = None
    russian: str = ""
    english: str = ""

    @property
    def is_approved(self) -> bool:
        return self.approved_at is not None

    @property
    def names_heads(self) -> bool:
        """Whether it says who signs."""
        return bool(self.chair and self.secretary)


def is_late(line: RollLine, meeting: Meeting, protocol: Protocol) -> bool:
    """Tell whether an organisation was entered when the meeting was over."""
    if line.presence is None or protocol.closed_at is None:
        return False
    return meeting.plan.is_past(line.presence.at) or line.presence.at > protocol.closed_at


@dataclass(frozen=True)
class Voted:
    """A ballot of the meeting: what came of it, its line in the register, the votes by name.

    Where hands were counted, no vote has a name. `dissents` are opinions of those who were against.
    """

    ballot: Ballot
    outcome: Outcome
    decision: Decision | None
    by_name: Sequence[ByName]
    dissents: Sequence[Dissent]


@dataclass(frozen=True)
class Course:
    """What the records say of the items of a meeting.

    Where an organiser has written "" as what was resolved, there was no resolution.
    """

    protocol: Protocol
    items: Sequence[Item]
    texts: Mapping[tuple[int, Part], str]
    voted: Sequence[Voted]
    duties: Sequence[Duty]
    has_quorum: bool

    def unsaid(self) -> list[int]:
        """Return the items of which nothing says what was resolved, though it could have been."""
        if not self.has_quorum:
            return []
        said = {v.ballot.item for v in self.voted} | {duty.item for duty in self.duties}
        said |= {item for item, part in self.texts if part is Part.RESOLVED}
        return [i.number for i in self.items if i.number not in said and not self.is_unused(i)]

    def is_unused(self, item: Item) -> bool:
        """Tell whether an item kept a place for other matters, and nobody raised any."""
        written = any(text for (number, _), text in self.texts.items() if number == item.number)
        return _MISCELLANEOUS.fullmatch(item.title.strip()) is not None and not written


class FileKind(StrEnum):
    """Drawn from the records, corrected by hand in an office program, or signed and scanned."""

    DRAWN = "drawn"
    CORRECTED = "corrected"
    SIGNED = "signed"


@dataclass(frozen=True)
class MinutesFile:
    """A file of the minutes; `sha256` is "" until the bot has its own copy."""

    id: int
    kind: FileKind
    reference: str
    at: datetime
    name: str = ""
    sha256: str = ""


@dataclass(frozen=True)
class Correction:
    """What was wrong in approved minutes."""

    text: str
    at: datetime


@dataclass(frozen=True)
class Acting:
    """Who acts for an organisation at a meeting."""

    organisation_id: int
    name: str
    position: str


def latest(files: list[MinutesFile], kind: FileKind) -> MinutesFile | None:
    return next((file for file in reversed(files) if file.kind is kind), None)


def check_is_draft(protocol: Protocol) -> None:
    """Refuse to change what was approved."""
    if protocol.is_approved:
        raise Refusal("minutes-are-approved", number=protocol.number or 0)


def check_is_approved(protocol: Protocol) -> None:
    """Refuse a correction or a signature of what is still a draft."""
    if not protocol.is_approved:
        raise Refusal("minutes-are-a-draft")


def check_takes_notes(meeting: Meeting, protocol: Protocol | None) -> None:
    """Refuse words for the minutes before the meeting, and once they are approved."""
    if protocol is not None:
        check_is_draft(protocol)
    elif meeting.status is not MeetingStatus.REGISTRATION:
        raise Refusal("minutes-not-yet")


class Was(StrEnum):
    """What an organiser says of an organisation after the meeting."""

    THERE = "there"
    AWAY = "away"


@dataclass(frozen=True)
class Cast:
    """A vote of an organisation, and what would have come of the ballot without it."""

    ballot: Ballot
    choice: str
    without: Verdict

    @property
    def was_decisive(self) -> bool:
        return self.without != self.ballot.verdict


def cast_by(
    organisation_id: int,
    ballot: Ballot,
    roll: Roll,
    votes: Sequence[Vote],
    present: frozenset[int],
) -> Cast | None:
    """Return the vote of an organisation that counted, None where it did not vote."""
    vote = counted(ballot, votes).get(organisation_id)
    if vote is None:
        return None
    others = [one for one in votes if one.organisation_id != organisation_id]
    without = outcome(ballot, roll, others, present=present - {organisation_id})
    return Cast(ballot, vote.choice, without.verdict)


def quorum_after(roll: Sequence[RollLine], organisation_id: int, was: Was) -> Quorum:
    """Count the quorum as it is once an organisation is entered or taken out."""
    now = quorum(roll)
    votes = any(line.seat.votes and line.seat.organisation_id == organisation_id for line in roll)
    change = 1 if was is Was.THERE else -1
    return Quorum(now.registered + change * votes, now.eligible)
