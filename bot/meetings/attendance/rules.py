"""Attendance: who registered on the day, and whether there is a quorum."""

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
"""How long after a meeting that nobody opened its registration may still be opened."""


OPENS_UNASKED = timedelta(minutes=30)
"""How long before a meeting its registration opens at one press; earlier the bot asks first."""

_CODES = 10_000
_CODE = re.compile(r"[0-9]{4}")
_LINK = "hall--"

FREE_TRIES = 3
"""Wrong codes in a row that cost no time; each one after them doubles the wait."""

_LONGEST = 5
FORGOTTEN_AFTER = timedelta(hours=12)
"""When wrong codes do not count any more."""


class Mode(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"


@dataclass(frozen=True)
class Presence:
    """How an organisation takes part, by whose authority, and since when.

    `person` is who came, "" once that person is forgotten.
    """

    mode: Mode
    authority: Authority
    at: datetime
    person: str = ""


@dataclass(frozen=True)
class RollLine:
    """An organisation that may register, and its presence if it did."""

    seat: Seat
    presence: Presence | None


@dataclass(frozen=True)
class Quorum:
    """How many organisations with a vote have registered, and how many are on the roll."""

    registered: int
    eligible: int

    @property
    def percent(self) -> int:
        """Whole per cent, rounded down: 199 of 400 is 49, so that 50 is always a quorum."""
        return 100 * self.registered // self.eligible if self.eligible else 0

    @property
    def is_there(self) -> bool:
        """Whether at least half have registered (Civil Code, Art. 181.2)."""
        return self.eligible > 0 and self.registered >= needed_for_quorum(self.eligible)


def quorum(roll: Sequence[RollLine]) -> Quorum:
    """Count the roll; observers never count."""
    voting = [line for line in roll if line.seat.votes]
    return Quorum(sum(line.presence is not None for line in voting), len(voting))


def is_early(plan: Plan, now: datetime) -> bool:
    """Tell whether it is so early that the press may be a mistake."""
    return plan.starts - now > OPENS_UNASKED


def check_may_open(meeting: Meeting, *, today: date, held_on: date) -> None:
    """Refuse to open registration twice, before the day of the meeting, and long after it."""
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("attendance-opened-already")
    if today < held_on:
        raise Refusal("attendance-another-day", at=meeting.plan.starts)
    if today > held_on + ENTERED_WITHIN:
        raise Refusal("attendance-too-late", at=meeting.plan.starts, days=ENTERED_WITHIN.days)


def check_may_register(meeting: Meeting, now: datetime) -> None:
    """Refuse people who would register themselves before or after the meeting."""
    check_is_open(meeting)
    if meeting.plan.is_past(now):
        raise Refusal("attendance-entered-by-organisers")


def check_is_open(meeting: Meeting) -> None:
    """Refuse what is only possible while registration is open."""
    check_not_cancelled(meeting)
    if meeting.status is MeetingStatus.ANNOUNCED:
        raise Refusal("attendance-not-open", at=meeting.plan.starts)
    if meeting.status is MeetingStatus.CLOSED:
        raise Refusal("attendance-closed")


def check_may_take_part(plan: Plan, mode: Mode) -> None:
    """Refuse a way of taking part that this meeting does not have."""
    if not (plan.place if mode is Mode.IN_PERSON else plan.link):
        raise Refusal("attendance-mode-impossible")


def check_authority(authority: Authority, today: date) -> None:
    """Refuse a contact, and a power of attorney that has run out."""
    check_acts(authority)
    if not is_in_force(authority, today):
        raise Refusal(
            "attendance-authority-expired", number=authority.number, date=authority.valid_until
        )


def in_force(representatives: Sequence[Representative], today: date) -> list[Representative]:
    """Return those whose authority holds today."""
    return [one for one in representatives if is_in_force(one.authority, today)]


def in_order(roll: Sequence[RollLine], promised: Collection[int]) -> list[RollLine]:
    """Return the roll with those who promised to come first; a registration moves nobody."""
    return sorted(roll, key=lambda line: line.seat.organisation_id not in promised)


def usual_mode(plan: Plan, *, promised_online: bool) -> Mode:
    """Return how an organisation takes part when an organiser ticks it."""
    is_online = not plan.place or (promised_online and bool(plan.link))
    return Mode.ONLINE if is_online else Mode.IN_PERSON


@dataclass(frozen=True)
class Arrival:
    """An organisation that is registered as it promised; `acting` is None without an authority."""

    seat: Seat
    mode: Mode
    acting: Representative | None


def promised(replies: Mapping[int, Answer]) -> frozenset[int]:
    """Return the organisations that said they would come, in whatever way."""
    return frozenset(id_ for id_, answer in replies.items() if answer in COMING)


def expected(roll: Sequence[RollLine], coming: frozenset[int]) -> list[Seat]:
    """Return those who promised to come and are not there yet."""
    return [r.seat for r in roll if r.presence is None and r.seat.organisation_id in coming]


def who_came(able: Sequence[Representative], replied: int | None) -> Representative | None:
    """Return whoever promised it, else the main representative, who stands first."""
    return next((each for each in able if each.person_id == replied), able[0] if able else None)


@dataclass(frozen=True)
class HallCode:
    """By what people register at one meeting: `code` is typed, `link` is what follows /start."""

    meeting_id: int
    code: str
    link: str


@dataclass(frozen=True)
class WrongCodes:
    """How many codes in a row were wrong, and when the last one was."""

    many: int
    at: datetime


def code_in(text: str) -> str:
    """Return the code that somebody typed, also in two pairs; "" for anything else."""
    joined = re.sub(r"[\s-]", "", text)
    return joined if _CODE.fullmatch(joined) and len(text.strip()) <= len("1 2 3 4") else ""


def new_code(meeting_id: int, chance: str, taken: Collection[str]) -> HallCode:
    """Make a code of a random hexadecimal number; no two meetings of one moment have the same."""
    number = int(chance, 16) % _CODES
    while f"{number:04}" in taken:
        number = (number + 1) % _CODES
    return HallCode(meeting_id, f"{number:04}", f"{_LINK}{chance}")


def is_of_hall(link: str) -> bool:
    return link.startswith(_LINK)


def next_try(wrong: WrongCodes | None) -> datetime | None:
    """Return when somebody may try again; None for at once."""
    if wrong is None or wrong.many < FREE_TRIES:
        return None
    return wrong.at + timedelta(minutes=2 ** min(wrong.many - FREE_TRIES, _LONGEST))


def check_may_try(wrong: WrongCodes | None, now: datetime) -> None:
    """Refuse whoever tries code after code."""
    at = next_try(wrong)
    if at is not None and now < at:
        minutes = -((now - at) // timedelta(minutes=1))
        raise Refusal("hall-code-wait", minutes=minutes)
