"""Starting a broadcast, and the jobs that send or stop announcements."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.announcements.composing.views import announcement_notice, announcement_post, staff_message
from bot.announcements.delivery_and_acknowledgements import views
from bot.announcements.delivery_and_acknowledgements.rules import POLL_INTERVAL, sender_or_all_staff
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending import rules
from bot.announcements.sending.rules import held_until
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.i18n import refusal_text
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def refresh_audience(context: Context, announcement_id: int) -> None:
    """Deselect organisations that no longer match the `Audience` that selected them.

    Called before sending: those who "have not acknowledged announcement 1" may have done so since.
    Organisations selected by hand stay, and none are added.
    """
    repository = context.store.announcements
    for source in repository.list_selection_sources(announcement_id):
        key, _, option = source.partition(":")
        for audience in context.app.features.audiences:
            if audience.key == key:
                organisation_ids = audience.list_organisation_ids(context, int(option))
                repository.prune_selection(announcement_id, source, organisation_ids)


def start_broadcast(
    context: Context,
    announcement: Announcement,
    *,
    sender_id: int,
    meant_for: datetime | None = None,
) -> str:
    """Mark the announcement as sent and queue it for its audience and selected chats.

    A normal announcement is held during quiet hours. Also schedules the delivery report.

    Args:
        meant_for: The originally scheduled time, shown to recipients if it is sent late.

    Returns:
        The hash of the journal entry.

    Raises:
        Refusal: If it was sent or changed in the meantime.
    """
    store, now = context.store, context.now
    opens_at = held_until(announcement.importance, now, context.app.calendar)
    times = {"opens_at": opens_at, "meant_for": meant_for}
    if not store.announcements.mark_sent(announcement, actor_id=sender_id, now=now, **times):
        raise Refusal("announcements-already-sent")
    bodies = render_announcement(context, replace(announcement, meant_for=meant_for))
    chat_body = bodies.pop("posted")
    recipient_count = store.announcements.enqueue_messages(
        announcement.id, **bodies, now=now, opens_at=opens_at
    )
    store.group_chats.enqueue_posts(announcement.id, body=chat_body, now=now, opens_at=opens_at)
    schedule_delivery_report(context, announcement.id, opens_at or now)
    sender_ref = store.people.get(sender_id).ref
    details = {"announcement": announcement.id, "people": recipient_count}
    return store.journal.append("announcement sent", actor_ref=sender_ref, details=details, now=now)


def render_announcement(context: Context, announcement: Announcement) -> dict[str, str]:
    """Return outbox JSON under "russian", "english" and, for group chats, "posted"."""
    chat_post = announcement_post(announcement, bot_username=context.app.identity.username)
    return render_bodies(context, announcement_notice(announcement), chat_post=chat_post)


def render_bodies(context: Context, notice: Screen, *, chat_post: Screen) -> dict[str, str]:
    """Return outbox JSON: `notice` as "russian" and "english", `chat_post` as "posted".

    The post is rendered in the cluster's default language.
    """
    rendered_post = context.app.renderer.render(chat_post, context.app.default_language)
    return {**context.render_in_each_language(notice), "posted": rendered_post.to_json()}


def send_scheduled_announcement(job: JobContext) -> None:
    """Send the announcement whose id is the job's key, if it is still due.

    If it is over MAX_SEND_DELAY late or cannot be sent, it becomes a draft again. The sender is
    notified of that, and of any delay over NEGLIGIBLE_DELAY.
    """
    repository = job.store.announcements
    announcement = repository.find(int(job.key))
    if announcement is None or announcement.due_at is None or announcement.due_at > job.now:
        return
    delay = rules.delivery_delay(announcement, job.now, job.app.calendar)
    if delay > rules.MAX_SEND_DELAY:
        notice = staff_message("sending-missed", announcement, at=announcement.due_at)
        _unschedule_and_notify(job, announcement, notice)
        return
    refresh_audience(job, announcement.id)
    try:
        reach = repository.count_reach(announcement.id, job.app.channels)
        rules.check_may_be_sent(announcement, reach, version=announcement.version)
    except Refusal as refusal:
        notice = staff_message("sending-failed", announcement, reason=refusal_text(refusal))
        _unschedule_and_notify(job, announcement, notice)
        return
    meant_for = announcement.due_at if delay > rules.NEGLIGIBLE_DELAY else None
    start_broadcast(job, announcement, sender_id=announcement.sender_id, meant_for=meant_for)
    if meant_for:
        notice = staff_message("sending-late", announcement, at=meant_for)
        notify_sender(job, announcement, notice, kind="announcement late", key=job.key)


def is_still_draft(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the announcement whose id starts the message key is still a draft."""
    announcement = context.store.announcements.find(id_from_key(key))
    return announcement is not None and announcement.state is AnnouncementState.DRAFT


def _unschedule_and_notify(job: JobContext, announcement: Announcement, notice: Screen) -> None:
    job.store.announcements.unschedule(announcement.id)
    key = f"{announcement.id}:{job.due_at.isoformat()}"
    notify_sender(job, announcement, notice, kind="announcement not sent", key=key)


def stop_rejected_announcement(job: JobContext) -> None:
    """Stop a broadcast once Telegram has rejected its content for three recipients.

    Records this in the journal and notifies the sender of the reason.
    """
    announcement = job.store.announcements.get(int(job.key))
    rejections = job.store.announcements.get_rejections(announcement.id)
    if not rules.should_stop_after_rejections(announcement, rejections):
        return
    if job.store.announcements.stop(announcement.id, job.now):
        job.audit("announcement stopped", announcement=announcement.id)
        notice = staff_message("stop-halted", announcement, reason=rejections.reason)
        notify_sender(job, announcement, notice, kind="campaign halted", key=job.key)


def is_current_stop_notice(_context: Context, _person_id: int, key: str) -> bool:
    """Return False for a notice queued by 0.6.0 (key "id:time"), which offers to resume."""
    return ":" not in key


def notify_stopped_by_upgrade(job: JobContext) -> None:
    """Record that migration 0047 stopped a paused announcement, and notify the sender."""
    announcement = job.store.announcements.get(int(job.key))
    job.audit("announcement stopped", announcement=announcement.id)
    notice = staff_message("stop-stopped-by-upgrade", announcement)
    notify_sender(job, announcement, notice, kind="paused announcement stopped", key=job.key)


def schedule_delivery_report(context: Context, announcement_id: int, since: datetime) -> None:
    """Schedule the job that reports a finished broadcast for POLL_INTERVAL after `since`."""
    context.store.jobs.schedule("announcement report", str(announcement_id), since + POLL_INTERVAL)


def send_delivery_report(job: JobContext) -> None:
    """Send the final delivery counts to the sender, or reschedule while messages are queued.

    Does nothing for a withdrawn announcement.
    """
    announcement = job.store.announcements.find(int(job.key))
    if announcement is None or announcement.state is not AnnouncementState.SENT:
        return
    progress = job.store.announcements.get_progress(announcement.id, job.now)
    if progress.waiting:
        since = max(job.now, announcement.opens_at or job.now)
        schedule_delivery_report(job, announcement.id, since)
        return
    notice = views.broadcast_finished_notice(announcement, progress)
    notify_sender(job, announcement, notice, kind="announcement report", key=job.key)


def notify_sender(
    job: JobContext, announcement: Announcement, notice: Screen, *, kind: str, key: str
) -> None:
    """Notify the announcement's sender, or all staff if the sender is no longer on it."""
    staff = job.list_staff()
    ids = sender_or_all_staff(announcement, {person.person_id for person in staff})
    job.notify_all((each for each in staff if each.person_id in ids), notice, kind=kind, key=key)
