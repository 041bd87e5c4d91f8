"""Jobs about announcements that are stopped without an organiser asking for it."""

from __future__ import annotations

from bot.announcements.pauses import rules, views
from bot.announcements.reports.due_work import tell_concerned
from bot.ui.request import Due, Occasion


def halt(due: Due) -> None:
    """Stop an announcement that Telegram rejected for three people, and tell the sender why."""
    announcement = due.store.announcements.find(int(due.about))
    if announcement is None:
        return
    refused = due.store.pauses.get_refused(announcement.id)
    if not rules.is_poison(announcement, refused):
        return
    if due.store.pauses.stop(announcement.id, due.now):
        due.enter("announcement stopped", announcement=announcement.id)
        notice = views.halted(announcement, refused.reason)
        tell_concerned(due, announcement, notice, kind="campaign halted", about=due.about)


def is_stop_notice(_occasion: Occasion, _person_id: int, about: str) -> bool:
    """Return False for a notice from 0.6.0 (about "id:time"), which offers to resume sending."""
    return ":" not in about


def notify_stopped_by_upgrade(due: Due) -> None:
    """Record that migration 0047 stopped a paused announcement, and tell the sender."""
    announcement = due.store.announcements.get(int(due.about))
    due.enter("announcement stopped", announcement=announcement.id)
    notice = views.stopped_by_upgrade(announcement)
    tell_concerned(due, announcement, notice, kind="paused announcement stopped", about=due.about)
