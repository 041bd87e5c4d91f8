"""Retention periods of messages and technical records; the cleanup worker applies them.

Periods that belong to one feature, such as applications, are in its `rules.py`.
"""

from __future__ import annotations

from datetime import timedelta

UPDATE_RETENTION = timedelta(days=7)
"""How long the ids of handled updates are kept."""
BODY_RETENTION = timedelta(days=180)
"""How long the text of an outbox message is kept after it was sent or given up."""
ATTEMPT_RETENTION = timedelta(days=90)
"""How long the records of delivery attempts are kept."""
UNCHANGED_DRAFT_TTL = timedelta(days=1)
"""How long a form that was left without a new answer can still be sent from its page."""
TYPED_MESSAGE_TTL = timedelta(days=3)
"""How long we know what a chat message gave. Telegram lets people edit it for two days."""
