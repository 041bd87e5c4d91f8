"""Rules for scheduling, changing and cancelling a meeting, and for meeting roles."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import Meeting, MeetingPlan, MeetingStatus, check_not_cancelled
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.quiet_hours import round_midpoint
from bot.refusal import Refusal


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


def check_rsvp_deadline(plan: MeetingPlan, now: datetime) -> None:
    """Raise Refusal if the RSVP deadline has passed or is not before the start."""
    if plan.reply_by <= now:
        raise Refusal("meeting-reply-by-past", at=plan.reply_by)
    if plan.reply_by >= plan.starts:
        raise Refusal("meeting-reply-by-late", at=plan.starts)


def check_can_change_meeting(meeting: Meeting) -> None:
    """Raise Refusal if the meeting is cancelled or check-in has been opened."""
    check_not_cancelled(meeting)
    if meeting.status is not MeetingStatus.ANNOUNCED:
        raise Refusal("meeting-began")


def check_plan_change(old: MeetingPlan, new: MeetingPlan, now: datetime) -> None:
    """Raise Refusal if nothing changed, or the new start or RSVP deadline is invalid.

    An expired deadline may stay as it is if the change invalidates no RSVPs.
    """
    if new == old:
        raise Refusal("meeting-nothing-changed")
    if new.starts <= now:
        raise Refusal("meeting-starts-past", at=new.starts)
    if invalidated_answers(old, new) or new.reply_by != old.reply_by:
        check_rsvp_deadline(new, now)


def invalidated_answers(old: MeetingPlan, new: MeetingPlan) -> frozenset[RsvpAnswer]:
    """Return the kinds of RSVP that must be given again after a change of plan.

    A new time invalidates all of them, including declines. A changed or removed place invalidates
    IN_PERSON and DEPUTY; a removed link invalidates ONLINE.
    """
    if old.starts != new.starts:
        return frozenset(RsvpAnswer)
    has_moved = old.place and old.place != new.place
    in_person = {RsvpAnswer.IN_PERSON, RsvpAnswer.DEPUTY} if has_moved else set()
    online = {RsvpAnswer.ONLINE} if old.link and not new.link else set()
    return frozenset(in_person | online)


def needs_new_rsvp_deadline(old: MeetingPlan, new: MeetingPlan, now: datetime) -> bool:
    """Return whether the change invalidates RSVPs although their deadline has passed."""
    return bool(invalidated_answers(old, new)) and new.reply_by <= now


def suggest_rsvp_deadline(
    previous: MeetingPlan, starts: datetime, now: datetime, zone: ZoneInfo
) -> datetime:
    """Return a deadline with the same lead in days and time of day as in `previous`.

    Falls back to halfway to the start if that is not between `now` and `starts`.
    """
    previous_deadline = previous.reply_by.astimezone(zone)
    days = (previous.local_date(zone) - previous_deadline.date()).days
    day = starts.astimezone(zone).date() - timedelta(days=days)
    deadline = datetime.combine(day, previous_deadline.time(), tzinfo=zone)
    if now < deadline < starts:
        return deadline
    return round_midpoint(now, starts, zone).astimezone(zone)


@dataclass(frozen=True)
class MeetingRoleHolder:
    person_id: int
    language: str
    name: str
    role: MeetingRole


def filter_by_role(holders: Sequence[MeetingRoleHolder], role: str) -> list[MeetingRoleHolder]:
    return [holder for holder in holders if holder.role == role]


def check_can_change_roles(meeting: Meeting) -> None:
    """Raise Refusal if the meeting is cancelled, or closed: the minutes name the roles."""
    if meeting.is_over:
        raise Refusal("staff-over")
