"""An announcement: a text with files that staff send to the participants."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.features.assembly.models import ASSEMBLY_ID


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


@dataclass(frozen=True)
class Announcement(Headline):
    """An announcement with its files and its recipients."""

    files: str
    """The references of its files, separated by spaces."""
    body_id: int | None
    """The body that it is addressed to; None if staff ticked organisations instead."""
    organisation_ids: tuple[int, ...]
    """The recipients: the ticked organisations or, once it is sent, the body's members then."""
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
