"""The buttons of RSVPs and check-in that no other subpackage shows."""

from __future__ import annotations

from enum import StrEnum

from bot.features.assembly.models import Presence, Rsvp
from bot.framework.callbacks import Callback


class RecordRsvp(Callback, tag="rsvp"):
    meeting_id: int
    answer: Rsvp
    acting_for: int = 0
    version: int = 0
    """Unused, but buttons that are still in chats carry this field."""


class ShowRsvpFor(Callback, tag="rsvpfor"):
    meeting_id: int
    invitee: int
    """The id of one of the user's own organisations."""


class RecordGuestRsvp(Callback, tag="grsvp"):
    meeting_id: int
    answer: Rsvp
    guest: int = 0
    """The id of the person whose answer staff enter; 0 for the user's own."""
    version: int = 0
    """Unused, but buttons that are still in chats carry this field."""


class CheckIn(Callback, tag="here"):
    meeting_id: int
    mode: Presence
    acting_for: int = 0


class CheckInAsGuest(Callback, tag="ghere"):
    meeting_id: int


class Arrivals(StrEnum):
    """Which organisations `CheckInAll` checks in."""

    PROMISED = "promised"
    EVERYBODY = "everybody"


class CheckInAll(Callback, tag="attall"):
    meeting_id: int
    who: Arrivals


class SaveTicksAsLeft(Callback, tag="attleft"):
    """Save the user's open form of ticks, with those whom she has unticked as having left."""

    meeting_id: int


class ShowSeat(Callback, tag="seat"):
    meeting_id: int
    invitee: int = 0
    """The id of an organisation; 0 asks for one."""


class SetPresence(Callback, tag="seatset"):
    meeting_id: int
    invitee: int
    presence: Presence


class AddToCounts(Callback, tag="seatall"):
    meeting_id: int
    invitee: int


class AddGroupToCounts(Callback, tag="seatsall"):
    """Say that the latecomers whom one press has checked in were there from the start."""

    FIELDS_WITHOUT_POLICY = ("check_in_group",)

    meeting_id: int
    check_in_group: int


class AddGuest(Callback, tag="gadd"):
    meeting_id: int


class SetGuestPresence(Callback, tag="gset"):
    meeting_id: int
    guest: int
    """The id of a person."""
    presence: Presence
    """Only whether a guest came is recorded."""


class NameAttendee(Callback, tag="seatwho"):
    meeting_id: int
    invitee: int


class ShowProjectorLink(Callback, tag="projector"):
    meeting_id: int
