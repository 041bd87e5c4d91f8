"""Types and rules for minutes, the notes in them, and corrections of attendance."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from enum import StrEnum

from bot.ballots.dissents.rules import Dissent
from bot.ballots.opening.rules import Roll
from bot.ballots.overview.rules import Ballot
from bot.ballots.quorum_and_counting.rules import (
    Outcome,
    Verdict,
    effective_votes,
    outcome_from_votes,
)
from bot.ballots.results.rules import Decision, RollCallVote
from bot.ballots.staff_entries.rules import Review
from bot.ballots.voting.rules import Vote
from bot.meetings.action_items.rules import ITEM_RADIX, ActionItem
from bot.meetings.attendance.rules import CheckInRecord, RollEntry
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingStatus
from bot.refusal import Refusal

_NEXT_ROLE = {"": "chair", "chair": "secretary", "secretary": "counted", "counted": "counted"}
_DATE = re.compile(r"(?<!\d)(\d{1,2})[._-](\d{1,2})[._-](20\d\d)(?!\d)")
_MINUTES = re.compile(r"протокол|minutes", re.IGNORECASE)

_SECTION_RADIX = 4


class GoverningBody(StrEnum):
    """The body that held a meeting. Each numbers its own minutes within a year."""

    ASSEMBLY = "assembly"
    FOUNDERS = "founders"
    COUNCIL = "council"
    GROUP = "group"


_BODY_PATTERNS = {
    GoverningBody.FOUNDERS: re.compile("учредит|founder", re.IGNORECASE),
    GoverningBody.COUNCIL: re.compile(r"\bсовет(?!ован)|\bcouncil", re.IGNORECASE),
    GoverningBody.GROUP: re.compile(r"рабоч\w{1,3} групп|working group", re.IGNORECASE),
}


def guess_governing_body(title: str) -> GoverningBody:
    """Guess the body from keywords in a meeting's title; the default is ASSEMBLY."""
    matches = (body for body, pattern in _BODY_PATTERNS.items() if pattern.search(title))
    return next(matches, GoverningBody.ASSEMBLY)


def next_governing_body(body: GoverningBody) -> GoverningBody:
    """Return the next member of the enum, wrapping around, for a cycling button."""
    bodies = list(GoverningBody)
    return bodies[(bodies.index(body) + 1) % len(bodies)]


def ensure_full_stop(text: str) -> str:
    """Append a full stop unless the text is empty or already ends in punctuation."""
    return f"{text}." if text and text[-1] not in ".!?…:;," else text


class NotesSection(StrEnum):
    """The sections of an item in the minutes: presentation, discussion and resolution.

    The order of the members is stored in form subjects.
    """

    HEARD = "heard"
    SPOKE = "spoke"
    RESOLVED = "resolved"


class ItemOutcome(StrEnum):
    """A standard outcome of an item without a vote: noted, or no resolution."""

    NOTED = "noted"
    NONE = "none"


@dataclass(frozen=True)
class NotesLocation:
    """One section of the notes on one agenda item."""

    meeting_id: int
    item: int
    """Number of the agenda item."""
    section: NotesSection

    @property
    def form_subject(self) -> int:
        """The location packed into one integer."""
        section_index = list(NotesSection).index(self.section)
        return (self.meeting_id * ITEM_RADIX + self.item) * _SECTION_RADIX + section_index

    @classmethod
    def from_form_subject(cls, subject: int) -> NotesLocation:
        packed_item, section_index = divmod(subject, _SECTION_RADIX)
        meeting_id, item = divmod(packed_item, ITEM_RADIX)
        return cls(meeting_id, item, list(NotesSection)[section_index])


@dataclass(frozen=True)
class MinutesRecord:
    """The stored state of a meeting's minutes, which are a draft until approved."""

    meeting_id: int
    body: GoverningBody
    chair: str | None = None
    """"Name" or "Name, position"; empty until named. The same goes for `secretary`."""
    secretary: str | None = None
    counted: str | None = None
    """Names of the tellers, one per line."""
    closed_at: datetime | None = None
    """When the meeting was closed."""
    number: int | None = None
    """Number within the body and year, assigned on approval."""
    approved_at: datetime | None = None

    @property
    def is_approved(self) -> bool:
        return self.approved_at is not None

    @property
    def has_signatories(self) -> bool:
        """Whether both the chair and the secretary are named."""
        return bool(self.chair and self.secretary)


def is_retroactive_check_in(
    check_in: CheckInRecord, meeting: Meeting, minutes: MinutesRecord
) -> bool:
    """Return whether a closed meeting's check-in was made after it ended or was closed."""
    if minutes.closed_at is None:
        return False
    return meeting.plan.is_past(check_in.at) or check_in.at > minutes.closed_at


@dataclass(frozen=True)
class BallotRecord:
    """A finished ballot with everything that the minutes say about it."""

    ballot: Ballot
    outcome: Outcome
    decision: Decision | None
    """The entry in the decision register, if there is one."""
    named_votes: Sequence[RollCallVote]
    """Each organisation's vote; empty if only totals were recorded."""
    dissents: Sequence[Dissent]
    review: Review
    ended_at: datetime | time | None
    """When voting ended; only the local time if that was on the day of the meeting."""
    is_entered_later: bool = False
    """Whether staff entered the votes once the meeting was past."""


@dataclass(frozen=True)
class Proceedings:
    """Everything recorded about the agenda items of a meeting."""

    minutes: MinutesRecord
    items: Sequence[AgendaItem]
    notes: Mapping[tuple[int, NotesSection], str]
    """Text by (item number, section). An empty RESOLVED text means "no resolution"."""
    ballot_records: Sequence[BallotRecord]
    action_items: Sequence[ActionItem]
    has_quorum: bool
    """Whether a quorum remained at the closing."""
    items_under_vote: Collection[int]
    names: Mapping[int, str] = field(default_factory=dict)
    """Organisations' names by id, as the meeting's ballots froze them."""

    def with_name_at_meeting(self, entry: RollEntry) -> RollEntry:
        """Name an organisation as the ballots do, even if it has been renamed since."""
        name = self.names.get(entry.seat.organisation_id, entry.seat.name)
        return replace(entry, seat=replace(entry.seat, name=name))

    def unresolved_item_numbers(self) -> list[int]:
        """Return the items that have no ballot, action item or recorded outcome.

        Unused "any other business" is left out. Without a quorum the result is empty, since nothing
        could be resolved.
        """
        if not self.has_quorum:
            return []
        resolved = {record.ballot.item for record in self.ballot_records}
        resolved |= {action_item.item for action_item in self.action_items}
        resolved |= {item for item, section in self.notes if section is NotesSection.RESOLVED}
        return [
            item.number
            for item in self.items
            if item.number not in resolved and not self.is_unused_other_business(item)
        ]

    def is_unused_other_business(self, item: AgendaItem) -> bool:
        """Return whether an item is "any other business" and has no notes."""
        has_notes = any(text for (number, _), text in self.notes.items() if number == item.number)
        return item.is_other_business and not has_notes


class MinutesFileKind(StrEnum):
    GENERATED = "drawn"
    """Generated by the bot from the records."""
    EDITED = "corrected"
    """Edited in a word processor before approval."""
    SIGNED = "signed"
    """A scan of the signed minutes."""


@dataclass(frozen=True)
class MinutesFile:
    id: int
    kind: MinutesFileKind
    reference: str
    at: datetime
    """When the file was added."""
    name: str = ""
    sha256: str = ""
    """Empty until the bot has stored the file's content."""
    uploader: str | None = None
    """The name of whoever uploaded it; None for a generated file or after erasure."""


@dataclass(frozen=True)
class MinutesCorrection:
    """A published note about a mistake in approved minutes."""

    text: str
    at: datetime


def find_latest_file(files: Sequence[MinutesFile], kind: MinutesFileKind) -> MinutesFile | None:
    """Return the last file of a kind from a list ordered oldest first, or None."""
    return next((file for file in reversed(files) if file.kind is kind), None)


def check_is_draft(minutes: MinutesRecord) -> None:
    """Raise Refusal if the minutes are already approved."""
    if minutes.is_approved:
        raise Refusal("minutes-are-approved", number=minutes.number or 0)


def check_is_approved(minutes: MinutesRecord) -> None:
    """Raise Refusal if the minutes are still a draft."""
    if not minutes.is_approved:
        raise Refusal("minutes-are-a-draft")


def check_can_edit_notes(meeting: Meeting, minutes: MinutesRecord | None) -> None:
    """Raise Refusal unless the meeting is in progress or its minutes are a draft."""
    if minutes is not None:
        check_is_draft(minutes)
    elif meeting.status is not MeetingStatus.REGISTRATION:
        raise Refusal("minutes-not-yet")


def items_under_vote(ballots: Iterable[Ballot]) -> set[int]:
    """Return the numbers of the agenda items that have an open ballot."""
    return {ballot.item for ballot in ballots if ballot.is_under_way and not ballot.is_stopped}


def check_can_record_outcome(item_number: int, ballots: Iterable[Ballot]) -> None:
    """Raise Refusal while one of the meeting's `ballots` is deciding the item."""
    if item_number in items_under_vote(ballots):
        raise Refusal("running-ballot-first")


@dataclass(frozen=True)
class VoteImpact:
    """An organisation's vote, and the verdict had the organisation been absent."""

    ballot: Ballot
    choice: str
    verdict_if_absent: Verdict

    @property
    def was_decisive(self) -> bool:
        return self.verdict_if_absent != self.ballot.verdict


def assess_vote_impact(
    organisation_id: int,
    ballot: Ballot,
    roll: Roll,
    votes: Sequence[Vote],
    present_ids: frozenset[int],
) -> VoteImpact | None:
    """Recount a ballot as if an organisation were absent; None if no vote of it counted."""
    vote = effective_votes(ballot, votes).get(organisation_id)
    if vote is None:
        return None
    if ballot.is_secret:  # its effect is unknown
        return VoteImpact(ballot, vote.choice, Verdict(ballot.verdict))
    other_votes = [other for other in votes if other.organisation_id != organisation_id]
    recount = outcome_from_votes(ballot, roll, other_votes, present=present_ids - {organisation_id})
    return VoteImpact(ballot, vote.choice, recount.verdict)


_ROLE_LABEL = re.compile(
    r"(?:(?P<chair>председател\w+|chair\w*)|(?P<secretary>секретар\w+|secretary)"
    r"|(?P<counted>сч[её]тн\w+ комисси\w+|counting commission|tellers?))\s*:\s*",
    re.IGNORECASE,
)


def parse_signatories(text: str) -> dict[str, list[str]]:
    """Parse one name per line into lists under "chair", "secretary" and "counted".

    "counted" holds the tellers. A line may start with a label such as "Chair:"; without one it
    takes the next role. Roles that are not mentioned are omitted, except that labelled text counts
    as complete, so "counted" then defaults to an empty list.
    """
    names_by_role: dict[str, list[str]] = {}
    role = ""
    for line in filter(None, map(str.strip, text.splitlines())):
        label = _ROLE_LABEL.match(line)
        role = (label and label.lastgroup) or _NEXT_ROLE[role]
        if label:
            names_by_role.setdefault("counted", [])
        name = line[label.end() :] if label else line
        names_by_role.setdefault(role, []).extend([name] if name else [])
    return names_by_role


def parse_date_in_file_name(name: str) -> date | None:
    """Return the day-month-year date in a file name, or None if it has no valid one."""
    match = _DATE.search(name)
    if match is None:
        return None
    day, month, year = map(int, match.groups())
    try:
        return date(year, month, day)
    except ValueError:
        return None


def is_minutes_file_name(name: str) -> bool:
    """Return whether a file name contains «протокол» or "minutes"."""
    return _MINUTES.search(name) is not None
