"""Shared milestone operations, and the job that runs when an owner leaves the cluster."""

from __future__ import annotations

from bot.roadmap.milestones.rules import UNFINISHED
from bot.roadmap.milestones.views import left_alone
from bot.roadmap.overview.rules import MOST
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def find_responsible(job: JobContext) -> None:
    """Ask the organisers to reassign the unfinished milestones of a departed organisation.

    `job.key` is the organisation's id. Does nothing if it has been readmitted.
    """
    if asked := _ask(job, int(job.key)):
        about = f"{job.key}:{job.due_at.isoformat()}"
        job.notify_organisers(asked, kind="milestones left", key=about)


def ask_still(context: Context, _person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued notice with the milestones still to reassign; False if none remain."""
    return _ask(context, id_from_key(key)) or False


def _ask(context: Context, organisation_id: int) -> Screen | None:
    organisation = context.store.organisations.get(organisation_id)
    theirs = [
        milestone
        for milestone in context.store.roadmap.list_all(many=MOST)
        if milestone.organisation_id == organisation.id and milestone.status in UNFINISHED
    ]
    return left_alone(organisation, theirs) if theirs and not organisation.is_confirmed else None
