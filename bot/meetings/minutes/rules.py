"""Types and rules for minutes, the notes in them, and corrections of attendance."""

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


_ITEMS, _PARTS = 1000, 4


class Body(StrEnum):
    """The body that held a meeting. Each numbers its own minutes within a year."""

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
    """Guess the body from keywords in a meeting's title; the default is ASSEMBLY."""
    found = (body for body, words in _BODIES.items() if words.search(title))
    return next(found, Body.ASSEMBLY)


def next_body(body: Body) -> Body:
    """Return the next member of the enum, wrapping around, for a cycling button."""
    bodies = list(Body)
    return bodies[(bodies.index(body) + 1) % len(bodies)]


def sentence(text: str) -> str:
    """Append a full stop unless the text is empty or already ends in punctuation."""
    return f"{text}." if text and text[-1] not in ".!?…:;," else text


class Part(StrEnum):
    """The sections of an item in the minutes: presentation, discussion and resolution.

    The order of the members is stored in form subjects.
    """

    HEARD = "heard"
    SPOKE = "spoke"
    RESOLVED = "resolved"


class Ending(StrEnum):
    """A standard outcome of an item without a vote: noted, or no resolution."""

    NOTED = "noted"
    NONE = "none"


@dataclass(frozen=True)
class Place:
    """One section of the notes on one agenda item."""

    meeting_id: int
    item: int
    """Number of the agenda item."""
    part: Part

    @property
    def number(self) -> int:
        """The location packed into one integer."""
        return (self.meeting_id * _ITEMS + self.item) * _PARTS + list(Part).index(self.part)

    @classmethod
    def of_number(cls, number: int) -> Place:
        item, part = divmod(number, _PARTS)
        return cls(item // _ITEMS, item % _ITEMS, list(Part)[part])


@dataclass(frozen=True)
class Protocol:
    """The stored state of a meeting's minutes, which are a draft until approved."""

    meeting_id: int
    body: Body
    chair: str = ""
    """"Name" or "Name, position"; empty until named. The same goes for `secretary`."""
    secretary: str = ""
    counted: str = ""
    """Names of the tellers, one per line."""
    is_brief: bool = False
    """Whether an earlier release wrote the minutes, recording only the ballots."""
    closed_at: datetime | None = None
    """When the meeting was closed."""
    number: int | None = None
    """Number within the body and year, assigned on approval."""
    approved_at: datetime | None = None
    russian: str = ""
    """The Russian text as HTML, frozen on approval; otherwise empty."""
    english: str = ""
    """The English text, frozen in the same way."""

    @property
    def is_approved(self) -> bool:
        return self.approved_at is not None

    @property
    def names_heads(self) -> bool:
        """Whether both the chair and the secretary are named."""
        return bool(self.chair and self.secretary)


def is_late(line: RollLine, meeting: Meeting, protocol: Protocol) -> bool:
    """Return whether a closed meeting's check-in was made after it ended or was closed."""
    if line.presence is None or protocol.closed_at is None:
        return False
    return meeting.plan.is_past(line.presence.at) or line.presence.at > protocol.closed_at


@dataclass(frozen=True)
class Voted:
    """A finished ballot with everything that the minutes say about it."""

    ballot: Ballot
    outcome: Outcome
    decision: Decision | None
    """The entry in the decision register, if there is one."""
    by_name: Sequence[ByName]
    """Each organisation's vote; empty if only totals were recorded."""
    dissents: Sequence[Dissent]


@dataclass(frozen=True)
class Course:
    """Everything recorded about the agenda items of a meeting."""

    protocol: Protocol
    items: Sequence[Item]
    texts: Mapping[tuple[int, Part], str]
    """Text by (item number, section). An empty RESOLVED text means "no resolution"."""
    voted: Sequence[Voted]
    duties: Sequence[Duty]
    has_quorum: bool

    def unsaid(self) -> list[int]:
        """Return the items that have no ballot, action item or recorded outcome.

        Unused "any other business" is left out. Without a quorum the result is empty, since nothing
        could be resolved.
        """
        if not self.has_quorum:
            return []
        said = {v.ballot.item for v in self.voted} | {duty.item for duty in self.duties}
        said |= {item for item, part in self.texts if part is Part.RESOLVED}
        return [i.number for i in self.items if i.number not in said and not self.is_unused(i)]

    def is_unused(self, item: Item) -> bool:
        """Return whether an item is "any other business" and has no notes."""
        written = any(text for (number, _), text in self.texts.items() if number == item.number)
        return _MISCELLANEOUS.fullmatch(item.title.strip()) is not None and not written


class FileKind(StrEnum):
    DRAWN = "drawn"
    """Generated by the bot from the records."""
    CORRECTED = "corrected"
    """Edited in a word processor before approval."""
    SIGNED = "signed"
    """A scan of the signed minutes."""


@dataclass(frozen=True)
class MinutesFile:
    id: int
    kind: FileKind
    reference: str
    at: datetime
    """When the file was added."""
    name: str = ""
    sha256: str = ""
    """Empty until the bot has stored the file's content."""


@dataclass(frozen=True)
class Correction:
    """A published note about a mistake in approved minutes."""

    text: str
    at: datetime


@dataclass(frozen=True)
class Acting:
    """The person who represented an organisation at a meeting."""

    organisation_id: int
    name: str
    position: str


def latest(files: list[MinutesFile], kind: FileKind) -> MinutesFile | None:
    """Return the last file of a kind from a list ordered oldest first, or None."""
    return next((file for file in reversed(files) if file.kind is kind), None)


def check_is_draft(protocol: Protocol) -> None:
    """Raise Refusal if the minutes are already approved."""
    if protocol.is_approved:
        raise Refusal("minutes-are-approved", number=protocol.number or 0)


def check_is_approved(protocol: Protocol) -> None:
    """Raise Refusal if the minutes are still a draft."""
    if not protocol.is_approved:
        raise Refusal("minutes-are-a-draft")


def check_takes_notes(meeting: Meeting, protocol: Protocol | None) -> None:
    """Raise Refusal unless the meeting is in progress or its minutes are a draft."""
    if protocol is not None:
        check_is_draft(protocol)
    elif meeting.status is not MeetingStatus.REGISTRATION:
        raise Refusal("minutes-not-yet")


class Was(StrEnum):
    """The status that a correction of attendance gives an organisation."""

    THERE = "there"
    AWAY = "away"


@dataclass(frozen=True)
class Cast:
    """An organisation's vote, and the verdict had the organisation been absent."""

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
    """Recount a ballot as if an organisation were absent; None if no vote of it counted."""
    vote = counted(ballot, votes).get(organisation_id)
    if vote is None:
        return None
    others = [one for one in votes if one.organisation_id != organisation_id]
    without = outcome(ballot, roll, others, present=present - {organisation_id})
    return Cast(ballot, vote.choice, without.verdict)


def quorum_after(roll: Sequence[RollLine], organisation_id: int, was: Was) -> Quorum:
    """Return the quorum after an organisation's attendance is switched to `status`."""
    now = quorum(roll)
    votes = any(line.seat.votes and line.seat.organisation_id == organisation_id for line in roll)
    change = 1 if was is Was.THERE else -1
    return Quorum(now.registered + change * votes, now.eligible)
