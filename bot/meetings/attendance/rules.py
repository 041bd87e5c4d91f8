"""Rules for check-in, the roll and check-in codes."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum

from bot.ballots.quorum_and_counting.majorities import QuorumRule
from bot.meetings.attendance.quorum import meeting_quorum
from bot.meetings.overview.rules import (
    Meeting,
    MeetingPlan,
    MeetingStatus,
    Seat,
    check_not_cancelled,
)
from bot.meetings.rsvp.rules import ATTENDING_ANSWERS, RsvpAnswer
from bot.people.models import Authority, Basis, Listing
from bot.refusal import Refusal

RETROACTIVE_CHECK_IN_PERIOD = timedelta(days=30)
"""How long after the day of a meeting check-in can still be opened."""


EARLY_CHECK_IN_THRESHOLD = timedelta(minutes=30)
"""Opening check-in longer than this before the start needs confirmation."""

NO_AUTHORITY = Authority(Basis.CONTACT)
"""Enough for observers and guests, who do not vote."""

_CODE_COUNT = 10_000
_CODE = re.compile(r"[0-9]{4}")
_LINK_PREFIX = "hall--"

CODE_ATTEMPTS_BEFORE_DELAY = 3

_MAX_DELAY_EXPONENT = 5
FAILED_ATTEMPTS_TTL = timedelta(hours=12)


class AttendanceMode(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"


@dataclass(frozen=True)
class Attendee:
    """Someone who came to a meeting. Being recorded as one grants no access."""

    name: str | None
    """None if unknown or erased."""
    position: str | None = None
    authority: Authority = NO_AUTHORITY
    person_id: int | None = None
    """None if staff typed the name."""

    @classmethod
    def from_representative(cls, person: Listing) -> Attendee:
        return cls(person.name, person.position, person.authority, person.person_id)


@dataclass(frozen=True)
class CheckInRecord:
    """Who checked in, how and when."""

    mode: AttendanceMode
    attendee: Attendee
    at: datetime


@dataclass(frozen=True)
class RollEntry:
    """An organisation that is entitled to check in."""

    seat: Seat
    check_in: CheckInRecord | None
    """None unless the organisation is checked in."""
    rsvp: RsvpAnswer | None = None

    @property
    def is_expected(self) -> bool:
        """Whether it promised to attend and is not checked in."""
        return self.check_in is None and self.rsvp in ATTENDING_ANSWERS


@dataclass(frozen=True)
class Quorum:
    """Turnout, counting only organisations with a vote."""

    registered: int
    """Number checked in."""
    eligible: int
    """Number on the roll."""
    rule: QuorumRule

    @property
    def percent(self) -> int:
        """Turnout rounded down (199 of 400 is 49), so that it never overstates."""
        return 100 * self.registered // self.eligible if self.eligible else 0

    @property
    def is_reached(self) -> bool:
        """Whether as many have checked in as the rule requires."""
        return self.eligible > 0 and self.registered >= meeting_quorum(self.rule, self.eligible)


def is_early_for_check_in(plan: MeetingPlan, now: datetime) -> bool:
    """Return whether the start is more than EARLY_CHECK_IN_THRESHOLD away."""
    return plan.starts - now > EARLY_CHECK_IN_THRESHOLD


def check_can_open_check_in(meeting: Meeting, *, today: date, held_on: date) -> None:
    """Raise Refusal unless the meeting is announced and its day has come.

    Also refuses more than RETROACTIVE_CHECK_IN_PERIOD after that day.
    """
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("attendance-opened-already")
    if today < held_on:
        raise Refusal("attendance-another-day", at=meeting.plan.starts)
    if today > held_on + RETROACTIVE_CHECK_IN_PERIOD:
        raise Refusal(
            "attendance-too-late", at=meeting.plan.starts, days=RETROACTIVE_CHECK_IN_PERIOD.days
        )


def check_can_self_check_in(meeting: Meeting, now: datetime) -> None:
    """Raise Refusal if check-in is not open, or the meeting is past and only staff may."""
    check_meeting_in_progress(meeting)
    if meeting.plan.is_past(now):
        raise Refusal("attendance-entered-by-organisers")


def check_meeting_in_progress(meeting: Meeting) -> None:
    """Raise Refusal unless check-in has been opened and the meeting is not yet closed."""
    check_not_cancelled(meeting)
    if meeting.status is MeetingStatus.ANNOUNCED:
        raise Refusal("attendance-not-open", at=meeting.plan.starts)
    if meeting.status is MeetingStatus.CLOSED:
        raise Refusal("attendance-closed")


def check_attendance_mode(plan: MeetingPlan, mode: AttendanceMode) -> None:
    """Raise Refusal for in-person attendance without a place, or online without a link."""
    if not (plan.place if mode is AttendanceMode.IN_PERSON else plan.link):
        raise Refusal("attendance-mode-impossible")


def filter_authorised(people: Sequence[Listing]) -> list[Listing]:
    """Return those who may act for their organisation: everybody except contacts."""
    return [person for person in people if not person.is_contact]


def default_attendance_mode(plan: MeetingPlan, *, promised_online: bool) -> AttendanceMode:
    """Return ONLINE if it is the only option, or promised and offered; else IN_PERSON."""
    is_online = not plan.place or (promised_online and bool(plan.link))
    return AttendanceMode.ONLINE if is_online else AttendanceMode.IN_PERSON


@dataclass(frozen=True)
class ExpectedAttendee:
    """An organisation that promised to attend, prepared for bulk check-in."""

    seat: Seat
    mode: AttendanceMode
    representative: Listing | None
    """None if it has only contacts, in which case it cannot be checked in."""


def pick_representative(authorised: Sequence[Listing], responder_id: int | None) -> Listing | None:
    """Return the person who gave the RSVP, else the first (main) representative, if any."""
    default = authorised[0] if authorised else None
    return next((person for person in authorised if person.person_id == responder_id), default)


@dataclass(frozen=True)
class CheckInCode:
    """The code and link with which attendees check themselves in to a meeting."""

    meeting_id: int
    code: str
    """Four digits to type."""
    link: str
    """The `/start` payload in the QR code."""


@dataclass(frozen=True)
class FailedCodeAttempts:
    """A person's consecutive wrong check-in codes."""

    many: int
    """Number of wrong codes."""
    at: datetime
    """Time of the last one."""


def parse_check_in_code(text: str) -> str:
    """Return the four digits of a code, ignoring spaces and hyphens; "" for other text."""
    digits = re.sub(r"[\s-]", "", text)
    return digits if _CODE.fullmatch(digits) and len(text.strip()) <= len("1 2 3 4") else ""


def generate_check_in_code(
    meeting_id: int, random_hex: str, codes_in_use: Collection[str]
) -> CheckInCode:
    """Derive an unused four-digit code and a deep-link payload from a random value."""
    number = int(random_hex, 16) % _CODE_COUNT
    while f"{number:04}" in codes_in_use:
        number = (number + 1) % _CODE_COUNT
    return CheckInCode(meeting_id, f"{number:04}", f"{_LINK_PREFIX}{random_hex}")


def is_check_in_link(payload: str) -> bool:
    return payload.startswith(_LINK_PREFIX)


def next_code_attempt_time(failures: FailedCodeAttempts | None) -> datetime | None:
    """Return when another code may be tried, or None if there is no delay.

    After CODE_ATTEMPTS_BEFORE_DELAY failures the delay is 1 minute, doubling each time up to 32.
    """
    if failures is None or failures.many < CODE_ATTEMPTS_BEFORE_DELAY:
        return None
    exponent = min(failures.many - CODE_ATTEMPTS_BEFORE_DELAY, _MAX_DELAY_EXPONENT)
    return failures.at + timedelta(minutes=2**exponent)


def check_can_try_code(failures: FailedCodeAttempts | None, now: datetime) -> None:
    """Raise Refusal while the delay after repeated wrong codes is running."""
    retry_at = next_code_attempt_time(failures)
    if retry_at is not None and now < retry_at:
        minutes = -((now - retry_at) // timedelta(minutes=1))
        raise Refusal("checkin-wait", minutes=minutes)
