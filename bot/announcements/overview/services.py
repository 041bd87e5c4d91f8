"""Loading announcements and their cards, for all announcement handlers."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.overview import views
from bot.announcements.overview.rules import Announcement, check_is_draft, check_is_unsent
from bot.announcements.sending.rules import DeliveryProgress
from bot.ui.request import Request
from bot.ui.screen import Screen


def load_card(request: Request, announcement_id: int) -> Screen:
    """Return the staff's card: the audience before sending, delivery progress after."""
    repository = request.store.announcements
    announcement = repository.get(announcement_id)
    if announcement.sent_at is None:
        reach = repository.count_reach(announcement.id, request.app.channels)
        return views.unsent_card(announcement, reach, request.local_now, request.app.calendar)
    progress = repository.get_progress(announcement.id, request.now)
    stale_copies = request.store.delivery_reports.list_stale_copies(announcement.id)
    return views.sent_card(announcement, progress, stale_copies, request.local_now)


def change_options(
    request: Request, callback: callbacks.AnnouncementCallback, **changes: object
) -> Screen:
    """Change fields of a draft and return its card; raise Refusal unless it is a draft."""
    announcement = get_draft(request, callback.announcement_id)
    request.store.announcements.set_options(announcement.id, **changes)
    return load_card(request, announcement.id)


def confirm_with_card(request: Request, announcement_id: int, *, entry_hash: str) -> Screen:
    """Return the announcement's card and queue it as the receipt for a journal entry."""
    return request.queue_receipt(
        load_card(request, announcement_id), key=entry_hash, mentions_id=request.actor.id
    )


def get_with_progress(
    request: Request, callback: callbacks.AnnouncementCallback
) -> tuple[Announcement, DeliveryProgress]:
    announcement = request.store.announcements.get(callback.announcement_id)
    return announcement, request.store.announcements.get_progress(announcement.id, request.now)


def get_draft(request: Request, announcement_id: int) -> Announcement:
    """Return the announcement, or raise Refusal if it is scheduled, sent or discarded."""
    announcement = request.store.announcements.get(announcement_id)
    check_is_draft(announcement)
    return announcement


def get_unsent(request: Request, announcement_id: int) -> Announcement:
    """Return a draft or scheduled announcement; raise Refusal for any other."""
    announcement = request.store.announcements.get(announcement_id)
    check_is_unsent(announcement)
    return announcement
