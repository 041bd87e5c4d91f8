"""Asks the organisers, a moment after the start, what becomes of the messages that wait."""

from __future__ import annotations

from bot.home.after_restore import views
from bot.home.after_restore.rules import by_subject
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen

ASK = "restored"
"""The due work and the message; the database keeps this name."""


def held(context: Context) -> Screen:
    """Show what waits; say so when nothing waits for a word any more."""
    store = context.store.restoration
    restored_at = store.find_moment()
    if restored_at is None:
        return views.settled()
    kinds = [(each.kind, each.people) for each in store.list_held()]
    return views.restored(store.find_copied(), restored_at, by_subject(kinds))


def ask(job: JobContext) -> None:
    """Ask every organiser; with nothing to ask about, say that the database is an earlier one."""
    job.notify_organisers(held(job), kind=ASK, key=job.key)
    if not job.store.restoration.list_held():
        job.store.restoration.let_go()
