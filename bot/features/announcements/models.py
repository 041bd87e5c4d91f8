"""An announcement: a text with files that staff send to the participants."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.features.assembly.models import ASSEMBLY_ID

SEND_AT_KEY = "announcement_send_at"
"""The key of the form's question about the time of sending."""
HELD_AFTER = timedelta(hours=3)
"""How long after its time a scheduled announcement no longer goes by itself (product rule 7)."""


@dataclass(frozen=True)
class Headline:
    """The part of an announcement that a list shows."""

    id: int
    subject: str
    """The subject as staff typed it; "" if it is to be taken from the text."""
    html: str
    """The text, as sanitised Telegram HTML."""
    send_at: datetime
    """When it is to be sent, or was sent."""
    is_sent: bool
    cancel_reason: str | None
    """Why staff withdrew it; None if they have not."""

    def is_held(self, now: datetime) -> bool:
        """Return whether it has missed its time by so much that staff must decide what to do."""
        return not (self.is_sent or self.cancel_reason) and now - self.send_at > HELD_AFTER


@dataclass(frozen=True)
class Announcement(Headline):
    """An announcement with its files and to whom it is addressed.

    The members that a body had at the sending are stored apart: there may be thousands, and the
    announcement is loaded for each of their messages.
    """

    files: str
    """The references of its files, separated by spaces."""
    body_id: int | None
    """The body that it is addressed to; None if staff ticked organisations instead."""
    ticked_ids: tuple[int, ...]
    """The organisations that staff ticked; none if it is addressed to a body."""
    group_ids: tuple[int, ...]
    """The group chats in which it is posted."""
    asks_acknowledgement: bool
    """Whether each recipient is asked to confirm reading it."""
    acknowledge_by: datetime | None
    """The deadline for confirming; None unless the recipients have been asked."""
    corrected_at: datetime | None
    """When the subject, the text or the files were last changed after sending."""

    @property
    def is_for_everybody(self) -> bool:
        """Whether it is for all participants, including those who join after it was sent."""
        return self.body_id == ASSEMBLY_ID
