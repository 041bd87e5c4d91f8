"""Which RSVPs and check-ins a meeting takes, and who is assumed to come."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import TypeVar

from bot.features.assembly.models import (
    Guest,
    Meeting,
    MeetingFormat,
    MeetingStage,
    Presence,
    Rsvp,
    Seat,
)
from bot.features.people.listings.rules import filter_representatives, find_listing, find_main
from bot.features.people.models import Listing
from bot.lib.refusal import Refusal

PROMISES = frozenset({Rsvp.COMING, Rsvp.ONLINE, Rsvp.COLLEAGUE})
"""The answers with which an organisation says that somebody will attend for it."""

_MODES = {
    MeetingFormat.HALL: (Presence.IN_PERSON,),
    MeetingFormat.ONLINE: (Presence.ONLINE,),
    MeetingFormat.BOTH: (Presence.IN_PERSON, Presence.ONLINE),
}
_PRESENCE_BY_IS_ONLINE = {True: Presence.ONLINE, False: Presence.IN_PERSON, None: Presence.PRESENT}
_IS_ONLINE_BY_PROMISE: dict[Rsvp | None, bool] = {Rsvp.ONLINE: True, Rsvp.COMING: False}

InviteeT = TypeVar("InviteeT", bound=Seat | Guest)


def filter_promised(invitees: Sequence[InviteeT]) -> list[InviteeT]:
    return [invitee for invitee in invitees if invitee.rsvp in PROMISES]


def filter_present(invitees: Sequence[InviteeT]) -> list[InviteeT]:
    return [invitee for invitee in invitees if invitee.is_present]


def list_modes(meeting: Meeting) -> tuple[Presence, ...]:
    """Return the ways to attend, the usual one first."""
    return _MODES[meeting.format or MeetingFormat.HALL]


def list_answers(meeting: Meeting) -> tuple[Rsvp, ...]:
    """Return the RSVPs on offer, the usual way of saying yes first."""
    answer_by_mode = {Presence.IN_PERSON: Rsvp.COMING, Presence.ONLINE: Rsvp.ONLINE}
    coming = [answer_by_mode[mode] for mode in list_modes(meeting)]
    return (*coming, Rsvp.COLLEAGUE, Rsvp.NOT_COMING)


def list_guest_answers(meeting: Meeting) -> list[Rsvp]:
    """Return the RSVPs of a guest, who is invited in person and so sends no colleague."""
    return [answer for answer in list_answers(meeting) if answer is not Rsvp.COLLEAGUE]


def is_coming_or_came(invitee: Seat | Guest, stage: MeetingStage) -> bool:
    if invitee.is_present:
        return True
    return stage is not MeetingStage.AFTER and invitee.rsvp in PROMISES


def takes_rsvps(meeting: Meeting, now: datetime) -> bool:
    return now < meeting.starts_at and meeting.stage(now) is not MeetingStage.AFTER


def check_rsvp(meeting: Meeting, answer: Rsvp, now: datetime) -> None:
    """Raise Refusal unless the meeting takes this answer now."""
    meeting.check_is_not_cancelled()
    if not takes_rsvps(meeting, now):
        raise Refusal("rsvp-closed")
    if answer not in list_answers(meeting):
        raise Refusal("attendance-mode-impossible")


def takes_attendance(meeting: Meeting, now: datetime) -> bool:
    """Return whether those who run it can enter who came. They still can once it is over."""
    return not meeting.cancel_reason and meeting.stage(now) is not MeetingStage.BEFORE


def check_takes_attendance(meeting: Meeting, now: datetime) -> None:
    meeting.check_is_not_cancelled()
    if not takes_attendance(meeting, now):
        raise Refusal("attendance-not-open", at=meeting.starts_at)


def has_anybody_come(seats: Sequence[Seat]) -> bool:
    return any(seat.is_present for seat in seats)


def is_entry_complete(meeting: Meeting, seats: Sequence[Seat]) -> bool:
    """Return whether staff have said who came, or all who promised have checked themselves in."""
    if not awaits_entry(meeting, seats):
        return True
    return has_anybody_come(seats) and all(seat.is_present for seat in filter_promised(seats))


def is_correction(meeting: Meeting, seats: Sequence[Seat]) -> bool:
    """Return whether the meeting is closed and has its attendance already."""
    return meeting.closed_at is not None and has_anybody_come(seats)


def awaits_entry(meeting: Meeting, seats: Sequence[Seat]) -> bool:
    """Return whether staff have yet to say who came. Until then, promises are the best guess."""
    return not (is_correction(meeting, seats) or any(seat.is_entered for seat in seats))


def answer_from_calendar(meeting: Meeting, invitee: Seat | Guest, *, is_accepted: bool) -> Rsvp:
    """Return the RSVP for a calendar's yes or no.

    An earlier answer that says the same in more detail stays: "online" after a yes, and "a
    colleague will come" after a no.
    """
    if is_accepted:
        if invitee.rsvp is Rsvp.ONLINE and Presence.ONLINE in list_modes(meeting):
            return Rsvp.ONLINE
        return list_answers(meeting)[0]
    if invitee.rsvp is Rsvp.COLLEAGUE:
        return Rsvp.COLLEAGUE
    return Rsvp.NOT_COMING


def presence_of(seat: Seat) -> Presence:
    if not seat.is_present:
        return Presence.ABSENT
    if seat.has_left:
        return Presence.LEFT
    return _PRESENCE_BY_IS_ONLINE[seat.is_online]


def expected_attendee(seat: Seat, listings: Sequence[Listing]) -> Listing | None:
    """Return the representative who said that they would come, else the main or the only one.

    After "a colleague will come" or "cannot come" nobody is assumed: the minutes must not name
    somebody who was away. Whatever saves this person must first show their name.
    """
    if seat.rsvp in {Rsvp.COLLEAGUE, Rsvp.NOT_COMING}:
        return None
    representatives = filter_representatives(listings)
    if len(representatives) == 1:
        return representatives[0]
    return find_listing(representatives, seat.rsvp_by) or find_main(representatives)


def announced_deputy(seat: Seat, listings: Sequence[Listing]) -> Listing | None:
    """Return who is meant by "a colleague will come", if only one representative can be.

    The colleague comes in place of whoever answered or, if that is no representative, the main one.
    """
    if seat.rsvp is not Rsvp.COLLEAGUE:
        return None
    representatives = filter_representatives(listings)
    replaced = find_listing(representatives, seat.rsvp_by) or find_main(representatives)
    others = [listing for listing in representatives if listing is not replaced]
    return others[0] if replaced and len(others) == 1 else None


def as_entered(seat: Seat, listings: Sequence[Listing]) -> Seat:
    """Return a seat as staff's tick checks it in. One that is present keeps its details.

    The tick confirms the way of attending that was promised. Without a promise it states none.
    """
    if seat.is_present:
        return seat
    attendee = expected_attendee(seat, listings)
    attendee_id = attendee.person_id if attendee else None
    return replace(
        seat,
        is_entered=True,
        is_online=_IS_ONLINE_BY_PROMISE.get(seat.rsvp),
        attendee_id=attendee_id,
    )
