"""Audiences computed from earlier announcements. Add a new kind to AUDIENCES."""

from __future__ import annotations

from functools import partial

from bot.announcements.composing import views as composing
from bot.announcements.delivery_and_acknowledgements.rules import (
    MAX_RECENT_ANNOUNCEMENTS,
    MAX_SCANNED_ANNOUNCEMENTS,
)
from bot.announcements.overview.rules import AnnouncementState
from bot.ui.feature import Audience
from bot.ui.request import Context, Request
from bot.ui.screen import Text


def list_sent_options(
    request: Request, *, requiring_acknowledgement: bool = False
) -> list[tuple[int, Text]]:
    """Return (id, label) for up to five recently sent announcements, except withdrawn ones."""
    sent = [
        announcement
        for announcement in request.store.announcements.list_all(limit=MAX_SCANNED_ANNOUNCEMENTS)
        if announcement.state is AnnouncementState.SENT
        and (announcement.asks_acknowledgement or not requiring_acknowledgement)
    ]
    return [
        (announcement.id, composing.list_label(announcement))
        for announcement in sent[:MAX_RECENT_ANNOUNCEMENTS]
    ]


def list_unreached_organisation_ids(context: Context, announcement_id: int) -> list[int]:
    """Return the addressed organisations with no delivered or queued copy."""
    announcement = context.store.announcements.get(announcement_id)
    organisations = context.store.delivery_reports.list_unreached(announcement)
    return [organisation.organisation_id for organisation in organisations]


def list_unacknowledged_organisation_ids(context: Context, announcement_id: int) -> list[int]:
    """Return the recipient organisations in which nobody has acknowledged the announcement."""
    repository = context.store.acknowledgements
    organisations = repository.list_unacknowledged_organisations(announcement_id)
    return [organisation.organisation_id for organisation in organisations]


AUDIENCES = (
    Audience("unreached", list_sent_options, list_unreached_organisation_ids),
    Audience(
        "unacknowledged",
        partial(list_sent_options, requiring_acknowledgement=True),
        list_unacknowledged_organisation_ids,
    ),
)
