"""Rules for check-in, the meeting quorum and check-in codes."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum

from bot.ballots.counting.rules import needed_for_quorum
from bot.meetings.overview.rules import Meeting, MeetingStatus, Plan, Seat, check_not_cancelled
from bot.meetings.rsvp.rules import COMING, Answer
from bot.people.organisations.rules import Authority, Representative, check_acts, is_in_force
from bot.refusal import Refusal

ENTERED_WITHIN = timedelta(days=30)
"""How long after the day of a meeting check-in can still be opened."""


OPENS_UNASKED = timedelta(minutes=30)
"""Opening check-in longer than this before the start needs confirmation."""

_CODES = 10_000
_CODE = re.compile(r"[0-9]{4}")
_LINK = "hall--"

FREE_TRIES = 3

_LONGEST = 5
FORGOTTEN_AFTER = timedelta(hours=12)


class Mode(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"


@dataclass(frozen=True)
class Presence:
    """How, when and on what authority an organisation checked in."""

    mode: Mode
    authority: Authority
    at: datetime
    person: str = ""
    """The representative's name; empty once their data is erased."""


@dataclass(frozen=True)
class RollLine:
    """An organisation that is entitled to check in."""

    seat: Seat
    presence: Presence | None
    """None unless the organisation is checked in."""


@dataclass(frozen=True)
class Quorum:
    """Turnout, counting only organisations with a vote."""

    registered: int
    """Number checked in."""
    eligible: int
    """Number on the roll."""

    @property
    def percent(self) -> int:
        """Turnout rounded down (199 of 400 is 49), so that 50 always means a quorum."""
        return 100 * self.registered // self.eligible if self.eligible else 0

    @property
    def is_there(self) -> bool:
        """Whether at least half have checked in (Civil Code, art. 181.2)."""
        return self.eligible > 0 and self.registered >= needed_for_quorum(self.eligible)


def quorum(roll: Sequence[RollLine]) -> Quorum:
    """Count the checked-in and eligible organisations, ignoring observers."""
    voting = [line for line in roll if line.seat.votes]
    return Quorum(sum(line.presence is not None for line in voting), len(voting))


def is_early(plan: Plan, now: datetime) -> bool:
    """Return whether the start is more than EARLY_CHECK_IN_THRESHOLD away."""
    return plan.starts - now > OPENS_UNASKED


def check_may_open(meeting: Meeting, *, today: date, held_on: date) -> None:
    """Raise Refusal unless the meeting is announced and its day has come.

    Also refuses more than RETROACTIVE_CHECK_IN_PERIOD after that day.
    """
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("attendance-opened-already")
    if today < held_on:
        raise Refusal("attendance-another-day", at=meeting.plan.starts)
    if today > held_on + ENTERED_WITHIN:
        raise Refusal("attendance-too-late", at=meeting.plan.starts, days=ENTERED_WITHIN.days)


def check_may_register(meeting: Meeting, now: datetime) -> None:
    """Raise Refusal if check-in is not open, or the meeting is past and only staff may."""
    check_is_open(meeting)
    if meeting.plan.is_past(now):
        raise Refusal("attendance-entered-by-organisers")


def check_is_open(meeting: Meeting) -> None:
    """Raise Refusal unless check-in has been opened and the meeting is not yet closed."""
    check_not_cancelled(meeting)
    if meeting.status is MeetingStatus.ANNOUNCED:
        raise Refusal("attendance-not-open", at=meeting.plan.starts)
    if meeting.status is MeetingStatus.CLOSED:
        raise Refusal("attendance-closed")


def check_may_take_part(plan: Plan, mode: Mode) -> None:
    """Raise Refusal for in-person attendance without a place, or online without a link."""
    if not (plan.place if mode is Mode.IN_PERSON else plan.link):
        raise Refusal("attendance-mode-impossible")


def check_authority(authority: Authority, today: date) -> None:
    """Raise Refusal for a mere contact person or an expired power of attorney."""
    check_acts(authority)
    if not is_in_force(authority, today):
        raise Refusal(
            "attendance-authority-expired", number=authority.number, date=authority.valid_until
        )


def in_force(representatives: Sequence[Representative], today: date) -> list[Representative]:
    """Return the representatives whose authority is valid on `day`."""
    return [one for one in representatives if is_in_force(one.authority, today)]


def in_order(roll: Sequence[RollLine], promised: Collection[int]) -> list[RollLine]:
    """Put those who promised to attend first. Checking in does not change the order."""
    return sorted(roll, key=lambda line: line.seat.organisation_id not in promised)


def usual_mode(plan: Plan, *, promised_online: bool) -> Mode:
    """Return ONLINE if it is the only option, or promised and offered; else IN_PERSON."""
    is_online = not plan.place or (promised_online and bool(plan.link))
    return Mode.ONLINE if is_online else Mode.IN_PERSON


@dataclass(frozen=True)
class Arrival:
    """An organisation that promised to attend, prepared for bulk check-in."""

    seat: Seat
    mode: Mode
    acting: Representative | None
    """None if nobody has valid authority, in which case it cannot be checked in."""


def promised(replies: Mapping[int, Answer]) -> frozenset[int]:
    """Return the organisations whose RSVP is anything other than a decline."""
    return frozenset(id_ for id_, answer in replies.items() if answer in COMING)


def expected(roll: Sequence[RollLine], coming: frozenset[int]) -> list[Seat]:
    """Return the seats that promised to attend and have not checked in."""
    return [r.seat for r in roll if r.presence is None and r.seat.organisation_id in coming]


def who_came(able: Sequence[Representative], replied: int | None) -> Representative | None:
    """Return the person who gave the RSVP, else the first (main) representative, if any."""
    return next((each for each in able if each.person_id == replied), able[0] if able else None)


@dataclass(frozen=True)
class HallCode:
    """The code and link with which attendees check themselves in to a meeting."""

    meeting_id: int
    code: str
    """Four digits to type."""
    link: str
    """The `/start` payload in the QR code."""


@dataclass(frozen=True)
class WrongCodes:
    """A person's consecutive wrong check-in codes."""

    many: int
    """Number of wrong codes."""
    at: datetime
    """Time of the last one."""


def code_in(text: str) -> str:
    """Return the four digits of a code, ignoring spaces and hyphens; "" for other text."""
    joined = re.sub(r"[\s-]", "", text)
    return joined if _CODE.fullmatch(joined) and len(text.strip()) <= len("1 2 3 4") else ""


def new_code(meeting_id: int, chance: str, taken: Collection[str]) -> HallCode:
    """Derive an unused four-digit code and a deep-link payload from a random value."""
    number = int(chance, 16) % _CODES
    while f"{number:04}" in taken:
        number = (number + 1) % _CODES
    return HallCode(meeting_id, f"{number:04}", f"{_LINK}{chance}")


def is_of_hall(link: str) -> bool:
    return link.startswith(_LINK)


def next_try(wrong: WrongCodes | None) -> datetime | None:
    """Return when another code may be tried, or None if there is no delay.

    After CODE_ATTEMPTS_BEFORE_DELAY failures the delay is 1 minute, doubling each time up to 32.
    """
    if wrong is None or wrong.many < FREE_TRIES:
        return None
    return wrong.at + timedelta(minutes=2 ** min(wrong.many - FREE_TRIES, _LONGEST))


def check_may_try(wrong: WrongCodes | None, now: datetime) -> None:
    """Raise Refusal while the delay after repeated wrong codes is running."""
    at = next_try(wrong)
    if at is not None and now < at:
        minutes = -((now - at) // timedelta(minutes=1))
        raise Refusal("hall-code-wait", minutes=minutes)
