"""An announcement: a text with files that staff send to the participants."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.features.assembly.models import ASSEMBLY_ID


@dataclass(frozen=True)
class Headline:
    """As much of an announcement as a list shows."""

    id: int
    html: str
    """The text, as sanitised Telegram HTML."""
    send_at: datetime
    """When it is to be sent, or was sent."""
    is_sent: bool
    cancel_reason: str | None


@dataclass(frozen=True)
class Announcement(Headline):
    files: str
    """References, separated by spaces."""
    body_id: int | None
    """The body that it is addressed to; None if organisations were ticked."""
    organisation_ids: tuple[int, ...]
    """The ticked organisations or the members of its body when it was sent."""
    group_ids: tuple[int, ...]
    """The group chats in which it is posted."""
    asks_acknowledgement: bool
    acknowledge_by: datetime | None
    """Set when the organisations are asked."""
    corrected_at: datetime | None
    """When the text or the files were last changed after sending."""

    @property
    def is_for_everybody(self) -> bool:
        """Those who join later may read it too."""
        return self.body_id == ASSEMBLY_ID
