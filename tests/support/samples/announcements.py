"""A sample announcement in each of its states."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

from bot.announcements.composing.rules import AudienceScope
from bot.announcements.overview.rules import Announcement, AnnouncementState

NOON = datetime(2026, 11, 25, 5, 0, tzinfo=UTC)
COMPOSED = Announcement(
    id=1,
    html="Текст",
    file="",
    audience=AudienceScope.EVERYBODY,
    cluster_role="",
    selected_count=0,
    version=3,
    state=AnnouncementState.DRAFT,
    sender_id=1,
)
SCHEDULED = replace(COMPOSED, state=AnnouncementState.SCHEDULED, due_at=NOON)
SENT = replace(COMPOSED, state=AnnouncementState.SENT, sent_at=NOON)
WITHDRAWN = replace(SENT, state=AnnouncementState.WITHDRAWN, withdrawn_at=NOON)
DISCARDED = replace(COMPOSED, state=AnnouncementState.DISCARDED)
