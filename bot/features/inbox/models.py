"""What people send to the organisers, and the organisers' answers."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.framework.records.models import Subject

JOIN_WINDOW = timedelta(minutes=2)
"""A message that follows another within this time belongs to the same item."""
HELD_TTL = timedelta(days=7)
"""How long "Send to the organisers" works."""
MAX_TEXT_CHARS = 20_000


class ItemState(StrEnum):
    HELD = "held"
    """Its sender has yet to press "Send to the organisers". Nobody else sees it."""
    OPEN = "open"
    CLOSED = "closed"


@dataclass(frozen=True, kw_only=True)
class InboxItem:
    """Messages that one person sent in a row. It has none if staff wrote first."""

    id: int = 0
    person_id: int
    name: str | None = None
    organisation: str = ""
    """The names of the sender's organisations at the time."""
    state: ItemState
    html: str = ""
    """Sanitised Telegram HTML."""
    files: str = ""
    """References, separated by spaces."""
    message_count: int = 0
    written_at: datetime
    """When the last message came."""
    changed_at: datetime
    """When its sender last added to it or sent it."""
    subject_type: str | None = None
    subject_id: int | None = None
    quoted: str = ""
    """The words that it replies to, where the subject does not tell."""
    email_ids: str = ""
    """The Message-IDs of its emails, separated by spaces; "" if it did not come by email."""
    email_subject: str = ""
    is_unverified: bool = False
    """The email may be forged, so nothing from it is shown to its supposed sender."""
    filings: str = "{}"
    """JSON: for each `FilingChoice.key` under which it is filed, what undoes that filing."""

    @property
    def filed_keys(self) -> list[str]:
        return list(json.loads(self.filings))

    @property
    def subject(self) -> Subject | None:
        return Subject(self.subject_type, self.subject_id or 0) if self.subject_type else None

    @property
    def answered_item_id(self) -> int | None:
        """If an organiser typed this right after answering an item, that item."""
        return self.subject_id if self.subject_type == "inbox_item" else None


@dataclass(frozen=True)
class InboxAnswer:
    """It goes out in the name of the organisers."""

    id: int
    item_id: int
    recipient_id: int
    author_name: str | None
    """Shown only to staff."""
    html: str
    files: str
    sent_at: datetime
