"""The Monday digest of tasks that are due soon or overdue, and of the week's news."""

from __future__ import annotations

from bot.home.my_tasks import list_organisation_tasks, tasks_notice
from bot.home.weekly_digest.rules import (
    DIGEST_HORIZON,
    is_weekly_digest_time,
    next_weekly_digest_at,
)
from bot.ui.feature import Feature, Task
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Screen, Text

WEEKLY_DIGEST_JOB = "week begins"
"""Stored kind of both the job and its message."""


def send_weekly_digest(job: JobContext) -> None:
    """Send representatives and organisers their tasks due within 14 days or overdue.

    Schedules itself for the next Monday. A late run on another day sends nothing. `job.key` is
    the number of the batch of news to collect, or "" for the first.
    """
    job.store.jobs.schedule(WEEKLY_DIGEST_JOB, "", next_weekly_digest_at(job.local_now))
    if not is_weekly_digest_time(job.local_now):
        return
    batch = int(job.key or 0)
    has_more = [news.collect(job, batch) for news in job.app.features.weekly_news]
    if any(has_more):
        job.store.jobs.schedule(WEEKLY_DIGEST_JOB, str(batch + 1), job.now)
        return
    people: list[Recipient] = []
    for representatives in job.store.organisations.list_representatives_by_organisation().values():
        people += representatives
    people += job.store.organisers.list_all()
    for person in {person.person_id: person for person in people}.values():
        if digest := _build_digest(job, person.person_id):
            job.notify(person, digest, kind=WEEKLY_DIGEST_JOB, key=f"{job.today:%Y%m%d}")


def refresh_weekly_digest(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued digest from the person's current tasks, just before sending.

    Returns False, dropping it, if nothing is left or `key` (YYYYMMDD) is not today.
    """
    if key != f"{context.today:%Y%m%d}":
        return False
    return _build_digest(context, person_id) or False


def _build_digest(context: Context, person_id: int) -> Screen | None:
    """List the person's and their organisations' tasks due soon, then news; None if empty."""
    tasks: list[Task] = []
    organisations = context.store.organisations.list_for_person(person_id)
    own_ids = [organisation.id for organisation in organisations if organisation.is_confirmed]
    for organisation_id in own_ids:
        open_tasks = list_organisation_tasks(context, organisation_id)
        tasks += [task for task in open_tasks if task not in tasks]
    for hook in context.app.features.person_tasks:
        tasks += hook(context, person_id)
    horizon = context.now + DIGEST_HORIZON
    due_soon = [task for task in tasks if task.deadline and task.deadline < horizon]
    digest = tasks_notice(Text("task-week"), due_soon, now=context.now) if due_soon else Screen(())
    for news in context.app.features.weekly_news:
        digest = digest.append(*news.show(context, own_ids))
    return digest if digest.blocks else None


FEATURE = Feature(
    jobs={WEEKLY_DIGEST_JOB: send_weekly_digest},
    before_send={WEEKLY_DIGEST_JOB: refresh_weekly_digest},
)
