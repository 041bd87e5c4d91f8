"""The buttons of announcements.

Those for Edit, Delete, History and files serve every record, and are in `bot.framework.records`.
"""

from __future__ import annotations

from dataclasses import field
from enum import StrEnum

from bot.framework.callbacks import Callback


class Place(StrEnum):
    """The screen that a button is on, and to which it returns."""

    NOTICE = "n"
    CARD = "c"
    CALL_LIST = "l"


class ShowAnnouncements(Callback, tag="nl"):
    pass


class ShowAnnouncement(Callback, tag="no"):
    announcement_id: int


class NewAnnouncement(Callback, tag="nw"):
    pass


class Acknowledge(Callback, tag="nk"):
    announcement_id: int
    acting_for: int
    place: Place = field(compare=False)
    """Not compared, so that the link in an email finds the same action on the card."""


class UndoAcknowledgement(Callback, tag="nu"):
    """Take back what staff entered for an organisation."""

    announcement_id: int
    acting_for: int
