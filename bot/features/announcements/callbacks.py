"""The buttons of announcements.

Those for Edit, Delete, History and files serve every record, and are in `bot.framework.records`.
"""

from __future__ import annotations

from dataclasses import field
from enum import StrEnum

from bot.framework.callbacks import Callback
from bot.framework.forms.callbacks import StepCallback


class Place(StrEnum):
    """The screen that a button is on, and to which it returns."""

    NOTICE = "n"
    CARD = "c"
    CALL_LIST = "l"


class ShowAnnouncements(Callback, tag="nl"):
    """Show the list of the announcements that the user may read."""


class ShowAnnouncement(Callback, tag="no"):
    """Show the card of one announcement."""

    announcement_id: int


class NewAnnouncement(Callback, tag="nw"):
    """Open the form that writes an announcement."""

    recipient: int = 0
    """The id of the only organisation to write to; 0 proposes all participants.

    As a draft's subject it may have a number packed before it; see `forms.separate_subject`.
    """


class AnnounceMessage(Callback, tag="ntyped"):
    """Open that form with a message that an organiser has typed or forwarded."""

    inbox_item_id: int
    """The held item that keeps the message."""


class KeepNewText(StepCallback, tag="nnew"):
    """Drop the text under review, except what was last added to it."""


class SendAnnouncementNow(Callback, tag="nnow"):
    """Send a scheduled announcement without waiting for its time."""

    announcement_id: int


class Acknowledge(Callback, tag="nk"):
    """Confirm that an organisation has read an announcement."""

    announcement_id: int
    acting_for: int
    """The id of the organisation; 0 lets the framework find it, or ask for it."""
    place: Place = field(compare=False)
    """Where the button is. Not compared, so that an email's link matches the card's button."""


class UndoAcknowledgement(Callback, tag="nu"):
    """Take back what staff entered for an organisation."""

    announcement_id: int
    acting_for: int
    """The id of the organisation."""
