"""Propagation of corrections and withdrawals to the recipients' copies."""

from __future__ import annotations

from bot.announcements.composing.views import announcement_notice
from bot.announcements.corrections import views
from bot.announcements.corrections.rules import POLL_INTERVAL
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.services import render_announcement, render_bodies
from bot.ui.i18n import Language
from bot.ui.request import Context, JobContext
from bot.ui.screen import screen


def propagate_correction(context: Context, announcement: Announcement) -> None:
    """Queue an edit of each outdated copy, or a new message where editing is impossible.

    Idempotent. Schedules another pass while a copy is in flight or an edit may still fail.
    """
    repository, now = context.store.corrections, context.now
    repository.enqueue_edits(announcement, render_announcement(context, announcement), now=now)
    post = views.correction_post(announcement)
    bodies = render_bodies(context, views.correction_notice(announcement), chat_post=post)
    repository.enqueue_separate_messages(announcement, bodies, now=now)
    _preserve_acknowledgements(context, announcement)
    if repository.is_in_progress(announcement):
        job_key = str(announcement.id)
        context.store.jobs.schedule("announcement corrections", job_key, now + POLL_INTERVAL)


def _preserve_acknowledgements(context: Context, announcement: Announcement) -> None:
    """Re-render queued corrections so that their buttons still show the acknowledgement."""
    app_context, repository = context.app, context.store.corrections
    for delivery in repository.list_acknowledged_deliveries(announcement):
        view = views.correction_notice if delivery.is_separate else announcement_notice
        notice = view(announcement, delivery.acknowledged_at.astimezone(app_context.zone))
        rendered = app_context.renderer.render(notice, Language(delivery.language))
        repository.update_delivery_body(delivery, rendered.to_json())


def continue_correction(job: JobContext) -> None:
    """Correct copies that arrived, or whose edit failed, since the previous pass."""
    announcement = job.store.announcements.get(int(job.key))
    if announcement.state is AnnouncementState.SENT:
        propagate_correction(job, announcement)


def propagate_withdrawal(context: Context, announcement: Announcement) -> None:
    """Queue the removal of every delivered copy and a notice to each recipient.

    Idempotent. Schedules another pass while any copy is in flight.
    """
    store, now = context.store, context.now
    store.withdrawals.enqueue_withdrawal(
        announcement.id,
        placeholder=context.render_in_each_language(views.withdrawn_placeholder(announcement)),
        notice=context.render_in_each_language(views.withdrawal_notice(announcement)),
        empty_body=context.app.renderer.render(screen(), context.app.default_language).to_json(),
        now=now,
    )
    if store.withdrawals.has_pending_copies(announcement.id):
        store.jobs.schedule("announcement notes", str(announcement.id), now + POLL_INTERVAL)


def continue_withdrawal(job: JobContext) -> None:
    """Remove copies of a withdrawn announcement that arrived since the previous pass."""
    announcement = job.store.announcements.get(int(job.key))
    if announcement.state is AnnouncementState.WITHDRAWN:
        propagate_withdrawal(job, announcement)
