"""Core types of the meetings domain: the meeting, its plan, agenda items and invitees."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.ballots.quorum_and_counting.majorities import ClusterRules
from bot.refusal import Refusal
from bot.text_folding import fold_words

_OTHER_BUSINESS = re.compile(
    r"(?:разное|прочее|другие вопросы|(?:any )?other (?:business|matters)|a\.?o\.?b|miscellaneous)"
    r"(?: \(.*\))?\W{0,3}",
    re.IGNORECASE,
)

DEFAULT_MEETING_DURATION = timedelta(hours=2)
"""Assumed when the agenda does not give a duration for every item."""

MAX_MEETING_DURATION = timedelta(hours=12)
"""Time from the start after which a meeting counts as past and self check-in ends."""

MEETING_ENDED_JOB = "meeting: ballots"
"""Releases the unopened ballots of a meeting that was closed or cancelled."""


class MeetingStatus(StrEnum):
    """The stage of a meeting. CLOSED and CANCELLED are final."""

    ANNOUNCED = "announced"
    REGISTRATION = "registration"
    """Check-in is open. The meeting stays in this stage until it is closed."""
    CLOSED = "closed"
    CANCELLED = "cancelled"


@dataclass(frozen=True)
class AgendaItem:
    """An item on the agenda."""

    number: int
    """Position on the agenda, from 1."""
    title: str
    speaker: str | None = None
    minutes: int | None = None
    """Planned duration."""
    id: int = field(default=0, compare=False)
    """0 until the item is saved."""
    is_added: bool = False
    """Whether the item was added or retitled after the meeting notice was sent."""
    reason: str = ""
    """The chair's reason for allowing a decision on an added item."""
    noticed: str = ""
    """The title in the meeting notice, if the item was retitled; otherwise empty."""

    @property
    def is_other_business(self) -> bool:
        return _OTHER_BUSINESS.fullmatch(self.title.strip()) is not None


@dataclass(frozen=True)
class MeetingPlan:
    """The time, venue and RSVP deadline, which can change after the announcement."""

    starts: datetime
    place: str | None
    """Address of the venue; None for an online-only meeting."""
    link: str | None
    """URL for joining online; None for an in-person-only meeting."""
    reply_by: datetime | None = None
    """When the organisers would like to have the RSVPs. Later ones are accepted too."""

    @property
    def format(self) -> str:
        """One of "in_person", "online" and "mixed"."""
        return "mixed" if self.place and self.link else "in_person" if self.place else "online"

    def local_date(self, zone: ZoneInfo) -> date:
        return self.starts.astimezone(zone).date()

    def rsvp_due_at(self, now: datetime) -> datetime:
        """Return `reply_by` while it is ahead, otherwise the start."""
        return self.reply_by if self.reply_by and now <= self.reply_by else self.starts

    def is_past_reply_by(self, at: datetime) -> bool:
        return self.reply_by is not None and at > self.reply_by

    def is_past(self, at: datetime) -> bool:
        """Return whether `at` is at least MAX_MEETING_DURATION after the start."""
        return at >= self.starts + MAX_MEETING_DURATION


@dataclass(frozen=True)
class Meeting:
    id: int
    ref: str
    """Random identifier, used as the UID of the calendar event."""
    title: str
    plan: MeetingPlan
    status: MeetingStatus
    edition: int
    """Version number, incremented by each change of plan and by cancellation."""
    called_at: datetime
    """When the meeting was announced."""
    reason: str = ""
    """Why the meeting was cancelled."""
    opened_at: datetime | None = None
    """When check-in opened."""
    minutes_number: int | None = None
    """Number of the approved minutes within their year; None before approval."""
    rules: ClusterRules = field(default_factory=ClusterRules)
    """The cluster's rules when it was called."""

    @property
    def is_over(self) -> bool:
        """Whether the meeting is closed or cancelled, regardless of the time."""
        return self.status in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}

    @property
    def display_status(self) -> str:
        """The status value, or a more specific locale key suffix.

        "entering": attendance is being entered retroactively. "written": the meeting is closed and
        its minutes are a draft.
        """
        if self.status is MeetingStatus.REGISTRATION and self.is_recorded_retroactively:
            return "entering"
        is_draft = self.status is MeetingStatus.CLOSED and self.minutes_number is None
        return "written" if is_draft else self.status.value

    @property
    def is_recorded_retroactively(self) -> bool:
        """Whether check-in was opened only when the meeting was already past."""
        return self.opened_at is not None and self.plan.is_past(self.opened_at)


@dataclass(frozen=True)
class Seat:
    """An invited organisation."""

    organisation_id: int
    name: str
    votes: bool
    """False for an observer."""
    is_contact: bool = field(default=False, compare=False)
    """Whether the person to whom it is shown is only its contact, who may RSVP but not vote."""


@dataclass(frozen=True)
class Invitee:
    """A person as the representative of one invited organisation."""

    person_id: int
    language: str
    seat: Seat


def is_upcoming(meeting: Meeting, now: datetime) -> bool:
    """Return whether a meeting is announced, has not started and has no check-in yet."""
    return meeting.status is MeetingStatus.ANNOUNCED and now < meeting.plan.starts


def is_before_start(meeting: Meeting, now: datetime) -> bool:
    """Return whether a meeting is still to start, even if check-in is already open."""
    return not meeting.is_over and now < meeting.plan.starts


def is_check_in_open(meeting: Meeting, now: datetime) -> bool:
    """Return whether people can check themselves in."""
    return meeting.status is MeetingStatus.REGISTRATION and not meeting.plan.is_past(now)


def check_not_cancelled(meeting: Meeting) -> None:
    if meeting.status is MeetingStatus.CANCELLED:
        raise Refusal("meeting-is-cancelled", reason=meeting.reason)


def estimate_end_time(plan: MeetingPlan, agenda: Sequence[AgendaItem]) -> datetime:
    """Return the start time plus the durations of the agenda items.

    If any item has no duration, the meeting lasts at least DEFAULT_MEETING_DURATION.
    """
    total = timedelta(minutes=sum(item.minutes or 0 for item in agenda))
    all_timed = bool(agenda) and all(item.minutes for item in agenda)
    return plan.starts + (total if all_timed else max(total, DEFAULT_MEETING_DURATION))


def group_seats_by_person(invitees: Sequence[Invitee]) -> dict[Invitee, tuple[Seat, ...]]:
    """Map each person (their first entry) to all the seats that they represent."""
    by_person_id: dict[int, list[Invitee]] = {}
    for invitee in invitees:
        by_person_id.setdefault(invitee.person_id, []).append(invitee)
    return {entries[0]: tuple(entry.seat for entry in entries) for entries in by_person_id.values()}


def votable_names(seats: Sequence[Seat]) -> dict[int, str]:
    """Map to their names the ids of the organisations for which a person is not just a contact."""
    return {seat.organisation_id: seat.name for seat in seats if not seat.is_contact}


_GENERIC_TITLE_WORD = re.compile(r"\w{,3}|собрани\w*|meetings?|with")


def find_named_meeting(meetings: Sequence[Meeting], text: str) -> Meeting | None:
    """Return the first of the meetings whose titles share the most words with the text, if any.

    Endings are ignored, and so are short words and "meeting", which could be said of any.
    """
    words = fold_words(text)

    def count_shared(meeting: Meeting) -> int:
        title = (w for w in fold_words(meeting.title) if not _GENERIC_TITLE_WORD.fullmatch(w))
        stems = {word[: max(4, len(word) - 2)] for word in title}
        return sum(any(word.startswith(stem) for word in words) for stem in stems)

    return max(filter(count_shared, meetings), key=count_shared, default=None)
