"""Rules for scheduling, changing and cancelling a meeting, and for meeting roles."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.meetings.attendance.rules import RETROACTIVE_CHECK_IN_PERIOD
from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus, check_not_cancelled
from bot.meetings.rsvp.rules import check_rsvp_deadline
from bot.refusal import Refusal
from bot.text_folding import fold_case

MIN_RESCHEDULING_NOTICE = timedelta(days=1)
_SELF_REFERENCES = (["я"], ["меня"], ["себя"], ["i"], ["me"], ["myself"])


class MeetingRole(StrEnum):
    """A role at one meeting, in display order. There is at most one chair and minute taker."""

    CHAIR = "chair"
    MINUTE_TAKER = "minute_taker"
    TELLER = "teller"
    INVITED = "invited"


def check_plan(plan: MeetingPlan, now: datetime) -> None:
    """Raise Refusal unless now < RSVP deadline < start."""
    if plan.starts <= now:
        raise Refusal("meeting-starts-past", at=plan.starts)
    check_rsvp_deadline(plan, now)


def check_can_change_meeting(meeting: Meeting) -> None:
    """Raise Refusal if the meeting is cancelled or check-in has been opened."""
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("meeting-began")


def check_plan_change(
    old: MeetingPlan, new: MeetingPlan, now: datetime, announced_start: datetime
) -> None:
    """Raise Refusal if nothing changed, or the new start or RSVP deadline is invalid.

    An expired deadline may stay as it is. Members must have time to learn of a new start, unless
    it is only a delay, which those who come at the old time will not miss. A past meeting may be
    corrected to a later start that is past too, which cannot let anyone check in or vote. An
    earlier one would drop organisations from its roll. Both that limit and the period for
    moving it count from `announced_start`, which earlier corrections have not moved.
    """
    if new == old:
        raise Refusal("meeting-nothing-changed")
    is_delay = old.starts <= new.starts and not old.is_past(new.starts)
    if new.starts <= now:
        if not old.is_past(now):
            raise Refusal("meeting-starts-past", at=new.starts)
        if not new.is_past(now):
            raise Refusal("meeting-corrected-too-recent")
        since = old.starts if new.starts == old.starts else announced_start
        if new.starts < since or now - since > RETROACTIVE_CHECK_IN_PERIOD:
            raise Refusal("meeting-correction-limits", at=since)
    elif not is_delay and new.starts < now + MIN_RESCHEDULING_NOTICE:
        raise Refusal("meeting-moved-too-soon")
    if new.reply_by != old.reply_by:
        check_rsvp_deadline(new, now)


@dataclass(frozen=True)
class MeetingRoleHolder:
    person_id: int
    language: str
    name: str | None
    role: MeetingRole


def filter_by_role(holders: Sequence[MeetingRoleHolder], role: str) -> list[MeetingRoleHolder]:
    return [holder for holder in holders if holder.role == role]


def check_can_change_roles(meeting: Meeting) -> None:
    """Raise Refusal if the meeting is cancelled, or closed: the minutes name the roles."""
    if meeting.is_over:
        raise Refusal("staff-over")


@dataclass(frozen=True)
class RoleCandidate:
    """A person who can be picked for a role."""

    person_id: int
    name: str
    language: str
    organisation: str
    """Short name of a participant that they represent, or ""."""


def search_candidates(
    people: Sequence[RoleCandidate], query: str, *, actor_id: int = 0
) -> list[RoleCandidate]:
    """Return people whose name and organisation contain every query word, ignoring case.

    A query such as «я» or "me" selects the person `actor_id`.
    """
    words = fold_case(query).replace(",", " ").replace(".", " ").split()
    if words in _SELF_REFERENCES:
        return [person for person in people if person.person_id == actor_id]
    return [
        person
        for person in people
        if all(word in fold_case(f"{person.name} {person.organisation}") for word in words)
    ]


def get_candidate(people: Sequence[RoleCandidate], person_id: int) -> RoleCandidate:
    """Return the person with this id; raise Refusal if absent, as after an erasure."""
    candidate = next((person for person in people if person.person_id == person_id), None)
    if candidate is None:
        raise Refusal("roles-nobody")
    return candidate
