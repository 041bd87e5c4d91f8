"""The report that comes by itself when nothing waits any more, and who hears of a campaign."""

from __future__ import annotations

from datetime import datetime

from bot.announcements.delivery_status import rules, views
from bot.announcements.overview.rules import Announcement, State
from bot.ui.request import Due, Occasion
from bot.ui.screen import Screen


def await_report(occasion: Occasion, announcement_id: int, since: datetime) -> None:
    """Look soon whether nothing waits any more."""
    occasion.store.due_work.schedule(
        "announcement report", str(announcement_id), since + rules.LOOKS_EVERY
    )


def report(due: Due) -> None:
    """Bring the report when the last message has been settled; look again while any waits."""
    announcement = due.store.announcements.find(int(due.about))
    if announcement is None or announcement.state is not State.SENT:
        return
    progress = due.store.announcements.progress(announcement.id, due.now)
    if progress.waiting:
        since = max(due.now, announcement.opens_at or due.now)
        await_report(due, announcement.id, since)
        return
    said = views.finished(announcement, progress)
    tell_concerned(due, announcement, said, kind="announcement report", about=due.about)


def tell_concerned(
    due: Due, announcement: Announcement, said: Screen, *, kind: str, about: str
) -> None:
    """Tell whoever sent it, or the whole office when that person has left it."""
    for person in rules.concerned(announcement, due.list_office()):
        due.tell(person, said, kind=kind, about=about)
