"""Propagation of corrections and withdrawals to the recipients' copies."""

from __future__ import annotations

from bot.announcements.composing.views import message
from bot.announcements.corrections import views
from bot.announcements.corrections.rules import LOOKS_EVERY
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.services import copies, rendered
from bot.ui.i18n import Language
from bot.ui.request import Context, JobContext
from bot.ui.screen import screen


def spread(context: Context, announcement: Announcement) -> None:
    """Queue an edit of each outdated copy, or a new message where editing is impossible.

    Idempotent. Schedules another pass while a copy is in flight or an edit may still fail.
    """
    store, now = context.store.corrections, context.now
    store.change_copies(announcement, copies(context, announcement), now=now)
    said = rendered(context, views.new_message(announcement), posted=views.new_post(announcement))
    store.send_separately(announcement, said, now=now)
    _keep_marks(context, announcement)
    if store.is_under_way(announcement):
        number = str(announcement.id)
        context.store.jobs.schedule("announcement corrections", number, now + LOOKS_EVERY)


def _keep_marks(context: Context, announcement: Announcement) -> None:
    """Re-render queued corrections so that their buttons still show the acknowledgement."""
    app_context, store = context.app, context.store.corrections
    for marked in store.list_to_mark(announcement):
        show = views.new_message if marked.is_separate else message
        said = show(announcement, marked.acknowledged_at.astimezone(app_context.zone))
        store.mark(marked, app_context.renderer.render(said, Language(marked.language)).to_json())


def follow_up(job: JobContext) -> None:
    """Correct copies that arrived, or whose edit failed, since the previous pass."""
    announcement = job.store.announcements.find(int(job.key))
    if announcement is not None and announcement.state is State.SENT:
        spread(job, announcement)


def take_back(context: Context, announcement: Announcement) -> None:
    """Queue the removal of every delivered copy and a notice to each recipient.

    Idempotent. Schedules another pass while any copy is in flight.
    """
    store, now = context.store, context.now
    store.follow_ups.take_back(
        announcement.id,
        in_place=context.in_each_language(views.in_place(announcement)),
        note=context.in_each_language(views.note(announcement)),
        wordless=context.app.renderer.render(screen(), context.app.default_language).to_json(),
        now=now,
    )
    if store.follow_ups.is_under_way(announcement.id):
        store.jobs.schedule("announcement notes", str(announcement.id), now + LOOKS_EVERY)


def follow_up_withdrawals(job: JobContext) -> None:
    """Remove copies of a withdrawn announcement that arrived since the previous pass."""
    announcement = job.store.announcements.find(int(job.key))
    if announcement is not None and announcement.state is State.WITHDRAWN:
        take_back(job, announcement)
