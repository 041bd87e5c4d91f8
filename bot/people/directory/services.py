"""Paging through participants, and the job that reports undeliverable contact requests."""

from __future__ import annotations

from bot.people.directory import views
from bot.people.directory.rules import HEARD_WITHIN, Acquaintance
from bot.ui.request import Context, JobContext

UNHEARD = "acquaintance: unheard"
"""Stored job kind; the key is the id of the contact request."""


def look_soon(context: Context, acquaintance: Acquaintance) -> None:
    """Schedule `notify_if_unreachable` to run after REACHABILITY_CHECK_DELAY."""
    when = context.now + HEARD_WITHIN
    context.store.jobs.schedule(UNHEARD, str(acquaintance.id), when)


def say_if_unheard(job: JobContext) -> None:
    """Notify the sender of a pending contact request if no recipient can be reached."""
    acquaintance = job.store.acquaintances.get(int(job.key))
    if not acquaintance.waits:
        return
    if not job.store.acquaintances.is_within_reach(acquaintance.organisation_id):
        said = views.not_heard(acquaintance)
        job.notify(acquaintance, said, kind="contact unheard", key=job.key)
