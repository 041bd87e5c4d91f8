"""The texts for RSVPs and for the ways of being present."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly.models import Presence, Rsvp
from bot.framework.screen import Button, Options, Text

RSVP_LABELS = {
    Rsvp.COMING: Text("rsvp-coming"),
    Rsvp.ONLINE: Text("rsvp-online"),
    Rsvp.COLLEAGUE: Text("rsvp-colleague"),
    Rsvp.NOT_COMING: Text("rsvp-not_coming"),
}
"""An answer as the organisation gives it, such as "Cannot attend"."""

RSVP_RECEIPTS = {
    Rsvp.COMING: Text("rsvp-receipt-coming"),
    Rsvp.ONLINE: Text("rsvp-receipt-online"),
    Rsvp.COLLEAGUE: Text("rsvp-receipt-colleague"),
    Rsvp.NOT_COMING: Text("rsvp-receipt-not_coming"),
}
"""An answer as a chat confirms it, such as "You are coming in person"."""

RSVP_STATUS_LABELS = {
    Rsvp.COMING: Text("rsvp-is-coming"),
    Rsvp.ONLINE: Text("rsvp-is-online"),
    Rsvp.COLLEAGUE: Text("rsvp-is-colleague"),
    Rsvp.NOT_COMING: Text("rsvp-is-not_coming"),
    None: Text("rsvp-is-missing"),
}
"""An answer as others read it in a list, such as "Not coming"."""

GUEST_STATUS_LABELS = {
    Rsvp.COMING: Text("rsvp-guest-is-coming"),
    Rsvp.ONLINE: Text("rsvp-guest-is-online"),
    Rsvp.NOT_COMING: Text("rsvp-guest-is-not_coming"),
    None: Text("rsvp-is-missing"),
}
"""The same for a guest, who is one person."""

PRESENCE_LABELS = {
    Presence.IN_PERSON: Text("attendance-is-in_person"),
    Presence.ONLINE: Text("attendance-is-online"),
    Presence.PRESENT: Text("attendance-is-present"),
    Presence.LEFT: Text("attendance-is-left"),
    Presence.ABSENT: Text("attendance-is-absent"),
}
"""An organisation's attendance in a list, such as "Left early"."""

MARK_RECEIPTS = {**PRESENCE_LABELS, Presence.ABSENT: Text("attendance-is-unmarked")}
"""What a mark has just done. Whoever has lost theirs may still come, so is not called absent."""


def ask_for_rsvp(buttons: Sequence[Button], chosen: Rsvp | None) -> Options:
    """Return the question, with the receipt of the answer in force."""
    if chosen is None:
        return Options(Text("rsvp-question"), buttons)
    return Options(Text("rsvp-question"), buttons, Text("rsvp-may-change"), RSVP_RECEIPTS[chosen])
