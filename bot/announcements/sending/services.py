"""Starting a broadcast, and the jobs that send or stop announcements."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.announcements.composing.rules import opening
from bot.announcements.composing.services import ask_again
from bot.announcements.composing.views import message
from bot.announcements.delivery_status.services import await_report, tell_concerned
from bot.announcements.group_chats.views import post
from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending import rules, views
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.i18n import refused
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def begin(
    context: Context,
    announcement: Announcement,
    *,
    by: int,
    ref: str,
    meant_for: datetime | None = None,
) -> str:
    """Mark the announcement as sent and queue it for its audience and selected chats.

    A normal announcement is held during quiet hours. Also schedules the delivery report.

    Args:
        sender_ref: The sender's pseudonym in the journal.
        meant_for: The originally scheduled time, shown to recipients if it is sent late.

    Returns:
        The hash of the journal entry.

    Raises:
        Refusal: If it was sent or changed in the meantime.
    """
    store, now = context.store, context.now
    opens = opening(announcement.importance, now, context.app.zone)
    times = {"opens_at": opens, "meant_for": meant_for}
    if not store.announcements.start(announcement, by=by, now=now, **times):
        raise Refusal("announcements-already-sent")
    said = copies(context, replace(announcement, meant_for=meant_for))
    posted = said.pop("posted")
    people = store.announcements.plan_messages(announcement.id, **said, now=now, opens_at=opens)
    store.chats.plan_posts(announcement.id, body=posted, now=now, opens_at=opens)
    await_report(context, announcement.id, opens or now)
    about = {"announcement": announcement.id, "people": people}
    return store.journal.append("announcement sent", by=ref, about=about, now=now)


def copies(context: Context, announcement: Announcement) -> dict[str, str]:
    """Return outbox JSON under "russian", "english" and, for group chats, "posted"."""
    posted = post(announcement, username=context.app.identity.username)
    return rendered(context, message(announcement), posted=posted)


def rendered(context: Context, said: Screen, *, posted: Screen) -> dict[str, str]:
    """Return outbox JSON: `notice` as "russian" and "english", `chat_post` as "posted".

    The post is rendered in the cluster's default language.
    """
    in_chats = context.app.renderer.render(posted, context.app.default_language)
    return {**context.in_each_language(said), "posted": in_chats.to_json()}


def send_planned(job: JobContext) -> None:
    """Send the announcement whose id is the job's key, if it is still due.

    If it is over MAX_SEND_DELAY late or cannot be sent, it becomes a draft again. The sender is
    notified of that, and of any delay over NEGLIGIBLE_DELAY.
    """
    store = job.store.announcements
    announcement = store.find(int(job.key))
    if announcement is None or announcement.due_at is None or announcement.due_at > job.now:
        return
    late = rules.lateness(announcement, job.now, job.app.zone)
    if late > rules.SENT_LATE_WITHIN:
        _give_back(job, announcement, views.missed(announcement))
        return
    ask_again(job, announcement.id)
    try:
        reach = store.reach(announcement.id)
        rules.check_may_be_sent(announcement, reach, version=announcement.version)
    except Refusal as refusal:
        _give_back(job, announcement, views.not_sent(announcement, refused(refusal)))
        return
    person = job.store.people.get(announcement.by)
    meant_for = announcement.due_at if late > rules.HARDLY_LATE else None
    begin(job, announcement, by=announcement.by, ref=person.ref, meant_for=meant_for)
    if meant_for:
        said = views.late(announcement)
        tell_concerned(job, announcement, said, kind="announcement late", about=job.key)


def is_unsent(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the announcement whose id starts the message key is still a draft."""
    announcement = context.store.announcements.find(id_from_key(key))
    return announcement is not None and announcement.state is State.COMPOSED


def _give_back(job: JobContext, announcement: Announcement, said: Screen) -> None:
    job.store.announcements.unplan(announcement.id)
    about = f"{announcement.id}:{job.due_at.isoformat()}"
    tell_concerned(job, announcement, said, kind="announcement not sent", about=about)


def halt(job: JobContext) -> None:
    """Stop a broadcast once Telegram has rejected its content for three recipients.

    Records this in the journal and notifies the sender of the reason.
    """
    announcement = job.store.announcements.find(int(job.key))
    if announcement is None:
        return
    refused = job.store.pauses.get_refused(announcement.id)
    if not rules.is_poison(announcement, refused):
        return
    if job.store.pauses.stop(announcement.id, job.now):
        job.audit("announcement stopped", announcement=announcement.id)
        notice = views.halted(announcement, refused.reason)
        tell_concerned(job, announcement, notice, kind="campaign halted", about=job.key)


def is_stop_notice(_context: Context, _person_id: int, key: str) -> bool:
    """Return False for a notice queued by 0.6.0 (key "id:time"), which offers to resume."""
    return ":" not in key


def notify_stopped_by_upgrade(job: JobContext) -> None:
    """Record that migration 0047 stopped a paused announcement, and notify the sender."""
    announcement = job.store.announcements.get(int(job.key))
    job.audit("announcement stopped", announcement=announcement.id)
    notice = views.stopped_by_upgrade(announcement)
    tell_concerned(job, announcement, notice, kind="paused announcement stopped", about=job.key)
