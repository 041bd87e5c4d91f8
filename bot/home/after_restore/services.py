"""The job that notifies organisers that a backup was restored."""

from __future__ import annotations

from bot.home.after_restore import views
from bot.home.after_restore.rules import count_by_category
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen

RESTORE_NOTICE_JOB = "restored"
"""Stored kind of both the job and its message."""


def restore_status_screen(context: Context) -> Screen:
    """Summarise the messages held after a restore, or say that it is already decided."""
    repository = context.store.held_messages
    restored_at = repository.find_pending_restore_time()
    if restored_at is None:
        return views.already_decided_screen()
    kind_counts = [(group.kind, group.recipient_count) for group in repository.list_groups()]
    return views.held_messages_screen(
        repository.get_backup_time(), restored_at, count_by_category(kind_counts)
    )


def notify_organisers_of_restore(job: JobContext) -> None:
    """Report a restored backup to organisers and ask what to do with the held messages.

    If none are held, no decision is needed and the hold ends at once.
    """
    job.notify_organisers(restore_status_screen(job), kind=RESTORE_NOTICE_JOB, key=job.key)
    if not job.store.held_messages.list_groups():
        job.store.held_messages.release_all()
