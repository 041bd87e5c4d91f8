"""Retention periods of messages and technical records, and the purge of expired data.

Periods that belong to one feature, such as applications, are in its `rules.py`.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.store import Store

UPDATE_RETENTION = timedelta(days=7)
"""Ids of handled updates."""
BODY_RETENTION = timedelta(days=180)
"""Texts of outbox messages."""
ATTEMPT_RETENTION = timedelta(days=90)
"""Records of delivery attempts."""
DORMANT_CARD_TTL = timedelta(days=30)
"""Dormant live cards, counted from their last change."""
SUBMISSION_TTL = timedelta(hours=49)
"""Message ids of submitted forms. Telegram lets users edit a message for 48 hours."""


def delete_expired_data(store: Store, now: datetime) -> None:
    """Delete or blank all stored data whose retention period has ended."""
    store.inbox.delete_expired(now)
    store.applications.erase_expired_answers(now)
    store.inquiries.delete_expired_counts(now)
    store.free_messages.delete_expired(now)
    store.drafts.delete_expired_submissions(now)
    store.uploads.discard_expired(now)
    store.live_cards.delete_expired(now)
    store.searches.delete_expired(now)
    store.deliveries.purge(now)
    store.sessions.delete_expired(now)
