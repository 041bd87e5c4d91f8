"""The job that notifies organisers that a backup was restored."""

from __future__ import annotations

from bot.home.after_restore import views
from bot.home.after_restore.rules import by_subject
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen

ASK = "restored"
"""Stored kind of both the job and its message."""


def held(context: Context) -> Screen:
    """Summarise the messages held after a restore, or say that it is already decided."""
    store = context.store.restoration
    restored_at = store.find_moment()
    if restored_at is None:
        return views.settled()
    kinds = [(each.kind, each.people) for each in store.list_held()]
    return views.restored(store.find_copied(), restored_at, by_subject(kinds))


def ask(job: JobContext) -> None:
    """Report a restored backup to organisers and ask what to do with the held messages.

    If none are held, no decision is needed and the hold ends at once.
    """
    job.notify_organisers(held(job), kind=ASK, key=job.key)
    if not job.store.restoration.list_held():
        job.store.restoration.let_go()
