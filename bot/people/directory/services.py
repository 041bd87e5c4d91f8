"""A quarter of an hour after a request it is known whether anybody could be written to."""

from __future__ import annotations

from bot.people.directory import views
from bot.people.directory.rules import HEARD_WITHIN, Acquaintance
from bot.ui.request import Context, JobContext

UNHEARD = "acquaintance: unheard"
"""The due work of a request; the database keeps this name."""


def look_soon(context: Context, acquaintance: Acquaintance) -> None:
    when = context.now + HEARD_WITHIN
    context.store.jobs.schedule(UNHEARD, str(acquaintance.id), when)


def say_if_unheard(job: JobContext) -> None:
    """Tell whoever asked when the bot could write to nobody: organisers can help then."""
    acquaintance = job.store.acquaintances.get(int(job.key))
    if not acquaintance.waits:
        return
    if not job.store.acquaintances.is_within_reach(acquaintance.organisation_id):
        said = views.not_heard(acquaintance)
        job.notify(acquaintance, said, kind="contact unheard", key=job.key)
