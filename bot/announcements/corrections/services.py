"""A correction on its way: copies are changed, or followed by a new message."""

from __future__ import annotations

from bot.announcements.composing.views import message
from bot.announcements.corrections import views
from bot.announcements.corrections.rules import LOOKS_EVERY
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.services import copies, rendered
from bot.ui.i18n import Language
from bot.ui.request import Due, Occasion
from bot.ui.screen import screen


def spread(occasion: Occasion, announcement: Announcement) -> None:
    """Change the copies with an earlier text, and look again while there may be more of them.

    A copy may be on its way, or may turn out to be one that cannot be changed.
    """
    store, now = occasion.store.corrections, occasion.now
    store.change_copies(announcement, copies(occasion, announcement), now=now)
    said = rendered(occasion, views.new_message(announcement), posted=views.new_post(announcement))
    store.send_separately(announcement, said, now=now)
    _keep_marks(occasion, announcement)
    if store.is_under_way(announcement):
        number = str(announcement.id)
        occasion.store.due_work.schedule("announcement corrections", number, now + LOOKS_EVERY)


def _keep_marks(occasion: Occasion, announcement: Announcement) -> None:
    """Let the button of whoever has acknowledged it say so under the new text too."""
    house, store = occasion.house, occasion.store.corrections
    for marked in store.list_to_mark(announcement):
        show = views.new_message if marked.is_separate else message
        said = show(announcement, marked.acknowledged_at.astimezone(house.zone))
        store.mark(marked, house.voice.render(said, Language(marked.language)).kept())


def follow_up(due: Due) -> None:
    """Change what arrived with the earlier text while it was being corrected."""
    announcement = due.store.announcements.find(int(due.about))
    if announcement is not None and announcement.state is State.SENT:
        spread(due, announcement)


def take_back(occasion: Occasion, announcement: Announcement) -> None:
    """Take every known copy away and tell people who saw it; look again while any is on its way.

    A copy goes once, and nobody is told twice.
    """
    store, now = occasion.store, occasion.now
    store.follow_ups.take_back(
        announcement.id,
        in_place=occasion.in_each_language(views.in_place(announcement)),
        note=occasion.in_each_language(views.note(announcement)),
        wordless=occasion.house.voice.render(screen(), occasion.house.default_language).kept(),
        now=now,
    )
    if store.follow_ups.is_under_way(announcement.id):
        store.due_work.schedule("announcement notes", str(announcement.id), now + LOOKS_EVERY)


def follow_up_withdrawals(due: Due) -> None:
    """Take away what arrived while it was being withdrawn."""
    announcement = due.store.announcements.find(int(due.about))
    if announcement is not None and announcement.state is State.WITHDRAWN:
        take_back(due, announcement)
