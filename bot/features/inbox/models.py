"""What people send to the organisers, and the organisers' answers."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.framework.records.models import Subject

HELD_TTL = timedelta(days=7)
"""How long "Send to the organisers" works."""
MAX_TEXT_CHARS = 20_000


class ItemState(StrEnum):
    HELD = "held"
    """Waiting for its sender to press "Send to the organisers". Nobody else sees it."""
    OPEN = "open"
    CLOSED = "closed"


@dataclass(frozen=True, kw_only=True)
class InboxItem:
    """A message, or the several that make an album or a long paste; none if staff wrote first."""

    id: int = 0
    person_id: int
    name: str | None = None
    """The sender's name."""
    organisation: str = ""
    """The names of the sender's organisations at the time."""
    state: ItemState
    html: str = ""
    """The text of its messages, as sanitised Telegram HTML."""
    files: str = ""
    """The references of its files, separated by spaces."""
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
    """Whether the email may be forged. If so, nothing from it is shown to its supposed sender."""
    filings: str = "{}"
    """A JSON object that maps each `FilingChoice.key` under which it is filed to what undoes it."""

    @property
    def filed_keys(self) -> list[str]:
        return list(json.loads(self.filings))

    @property
    def subject(self) -> Subject | None:
        if not self.subject_type or self.subject_id is None:
            return None
        return Subject(self.subject_type, self.subject_id)


@dataclass(frozen=True)
class InboxAnswer:
    """An organiser's answer to an item. It goes out in the name of all the organisers."""

    id: int
    item_id: int
    recipient_id: int
    author_name: str | None
    """The name of the organiser who wrote or last edited it, which only staff see."""
    html: str
    files: str
    sent_at: datetime
