"""Meetings: how one stands, when and where it is held, and who is invited."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.refusal import Refusal

USUAL_LENGTH = timedelta(hours=2)
"""How long a meeting is taken to last when its agenda does not say."""

LONGEST = timedelta(hours=12)
"""How long after its beginning people still register themselves at a meeting."""

MEETING_IS_OVER = "meeting: ballots"
"""The due work of a meeting that was closed or cancelled; the database keeps this name."""


class MeetingStatus(StrEnum):
    """How a meeting stands; the last two are final."""

    ANNOUNCED = "announced"
    REGISTRATION = "registration"
    CLOSED = "closed"
    CANCELLED = "cancelled"


@dataclass(frozen=True)
class Item:
    """One item of the agenda; without a speaker or a length these are "" and 0.

    One that `is_added` is not in the notice as it stands: it is put to the vote for a `reason` of
    the chair. `noticed` is what the notice called it, where that was something else.
    """

    number: int
    title: str
    speaker: str = ""
    minutes: int = 0
    id: int = field(default=0, compare=False)
    is_added: bool = False
    reason: str = ""
    noticed: str = ""


@dataclass(frozen=True)
class Plan:
    """What may still be changed of a meeting that is announced.

    Without a place it is held online, without a link in person; with both people may choose.
    """

    starts: datetime
    place: str
    link: str
    reply_by: datetime

    @property
    def form(self) -> str:
        return "mixed" if self.place and self.link else "in_person" if self.place else "online"

    def day(self, zone: ZoneInfo) -> date:
        return self.starts.astimezone(zone).date()

    def is_past(self, moment: datetime) -> bool:
        """Tell whether the meeting is surely over: organisers enter afterwards who was there."""
        return moment >= self.starts + LONGEST


@dataclass(frozen=True)
class Meeting:
    """A meeting; `edition` grows with every change and with the cancellation.

    `reason` is why it was cancelled. `ref` names it in calendars. `opened_at` is when its
    registration began. `minutes` is the number of its minutes within their year.
    """

    id: int
    ref: str
    title: str
    plan: Plan
    status: MeetingStatus
    edition: int
    called_at: datetime
    reason: str = ""
    opened_at: datetime | None = None
    minutes: int | None = None

    @property
    def is_over(self) -> bool:
        return self.status in {MeetingStatus.CLOSED, MeetingStatus.CANCELLED}

    @property
    def standing(self) -> str:
        """How it stands for its readers: also who was there is entered, or minutes are written."""
        if self.status is MeetingStatus.REGISTRATION and self.is_entered_late:
            return "entering"
        is_draft = self.status is MeetingStatus.CLOSED and self.minutes is None
        return "written" if is_draft else self.status.value

    @property
    def is_entered_late(self) -> bool:
        """Whether its registration was opened only when it was over."""
        return self.opened_at is not None and self.plan.is_past(self.opened_at)


@dataclass(frozen=True)
class Seat:
    """An organisation that is invited; `votes` is False for an observer."""

    organisation_id: int
    name: str
    votes: bool


@dataclass(frozen=True)
class Member:
    """A person who acts for an invited organisation."""

    person_id: int
    language: str
    seat: Seat


def is_ahead(meeting: Meeting, now: datetime) -> bool:
    """Tell whether a meeting is still to come."""
    return meeting.status is MeetingStatus.ANNOUNCED and now < meeting.plan.starts


def is_to_begin(meeting: Meeting, now: datetime) -> bool:
    """Tell whether people can still prepare for a meeting; its registration may be open."""
    return not meeting.is_over and now < meeting.plan.starts


def check_not_cancelled(meeting: Meeting) -> None:
    if meeting.status is MeetingStatus.CANCELLED:
        raise Refusal("meeting-is-cancelled", reason=meeting.reason)


def ends(plan: Plan, agenda: Sequence[Item]) -> datetime:
    """Return when a meeting is likely to end: by the minutes of its agenda, if every item has them.

    With an item of unknown length it lasts at least as long as meetings usually do.
    """
    known = timedelta(minutes=sum(item.minutes for item in agenda))
    is_known = bool(agenda) and all(item.minutes for item in agenda)
    return plan.starts + (known if is_known else max(known, USUAL_LENGTH))


def by_person(members: Sequence[Member]) -> dict[Member, tuple[Seat, ...]]:
    """Return each person once, with every organisation for which they act."""
    found: dict[int, list[Member]] = {}
    for member in members:
        found.setdefault(member.person_id, []).append(member)
    return {acting[0]: tuple(m.seat for m in acting) for acting in found.values()}


def names_of(seats: Sequence[Seat]) -> dict[int, str]:
    """Return the names of organisations by their ids."""
    return {seat.organisation_id: seat.name for seat in seats}
