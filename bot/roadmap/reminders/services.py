"""The milestone reminder job, and milestone tasks for owners and organisers."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import timedelta

from bot.roadmap.milestones.rules import Milestone, first_overdue_day, overdue_milestones
from bot.roadmap.reminders import rules, views
from bot.ui.feature import Task, id_from_key
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Recipient, Request
from bot.ui.screen import Screen

MAX_REVIEW_TASKS = 20


def send_milestone_reminders(job: JobContext) -> None:
    """Send every milestone reminder that is due and schedule the next ones."""
    for milestone in job.store.roadmap.list_with_reminder_due(job.now):
        key = f"{milestone.id}:{milestone.due}:{job.today}"
        for person, notice in _build_reminders(job, milestone):
            job.notify(person, notice, kind=rules.MILESTONE_REMINDER_MESSAGE, key=key)
        remind_at = rules.next_reminder_time(milestone, after=job.local_now)
        job.store.roadmap.schedule_reminder(milestone.id, remind_at)


def _build_reminders(context: Context, milestone: Milestone) -> list[tuple[Recipient, Screen]]:
    """Return today's (recipient, reminder) pairs for a milestone.

    Organisers are included if it is past due or its owner has no representatives.
    """
    store, today = context.store, context.today
    organisation = store.organisations.get(milestone.organisation_id)
    details = store.roadmap.get_details(milestone.id)
    representatives = store.organisations.list_representatives(organisation.id)
    representatives = representatives if organisation.is_confirmed else []
    reminders: dict[int, tuple[Recipient, Screen]] = {}
    if milestone.is_open and not rules.is_in_weekly_digest(milestone, today):
        notice = views.reminder_notice(details, today=today, may_report=True)
        reminders = {person.person_id: (person, notice) for person in representatives}
    if today >= first_overdue_day(milestone) or not representatives:
        notice = views.reminder_notice(details, today=today, may_report=False)
        for organiser in store.organisers.list_all():
            reminders.setdefault(organiser.person_id, (organiser, notice))
    return list(reminders.values())


def refresh_milestone_reminder(context: Context, person_id: int, key: str) -> Screen | bool:
    """Check a queued reminder with the key "<milestone id>:<due date>:<date queued>".

    Returns:
        False if it is outdated or no longer concerns the person, True if it was queued today, and
        otherwise the reminder rebuilt for today.
    """
    milestone_id, due, day = key.split(":")
    milestone = context.store.roadmap.get(int(milestone_id))
    is_latest = rules.is_latest_reminder(milestone, day, today=context.today)
    if str(milestone.due) != due or not is_latest:
        return False
    notices = {person.person_id: notice for person, notice in _build_reminders(context, milestone)}
    return person_id in notices and (day == str(context.today) or notices[person_id])


def combine_milestone_reminders(context: Context, _person_id: int, keys: Sequence[str]) -> Screen:
    """Merge a person's queued reminders, given by their message keys, into one message."""
    milestones = context.store.roadmap.list_by_ids(id_from_key(key) for key in keys)
    return views.reminder_digest(milestones, today=context.today)


def list_milestone_tasks(request: Request) -> list[Task]:
    """Return tasks for the user's open milestones that are overdue or due soon.

    Organisers also get the reports to review and one task for others' overdue milestones.
    """
    zone = request.app.zone
    until = request.today + timedelta(rules.TASK_LEAD_DAYS)
    own_milestones = request.store.roadmap.list_due_for_person(request.actor.id, until=until)
    tasks = [views.milestone_task(milestone, zone=zone) for milestone in own_milestones]
    if not request.has_permission(Permission.MANAGE_ROADMAP):
        return tasks
    pending_reports = request.store.roadmap.list_pending_reports(limit=MAX_REVIEW_TASKS)
    reported = request.store.roadmap.list_by_ids(report.milestone_id for report in pending_reports)
    milestones = {milestone.id: milestone for milestone in reported}
    review_tasks = [
        views.review_task(milestones[report.milestone_id], report.kind, zone=zone)
        for report in pending_reports
    ]
    past_due = overdue_milestones(request.store.roadmap.list_all(), request.today)
    own_ids = {milestone.id for milestone in own_milestones}
    others = [milestone for milestone in past_due if milestone.id not in own_ids]
    return [*tasks, *review_tasks, *views.overdue_summary_tasks(others, zone=zone)]


def list_organisation_milestone_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    """Yield a task for each open milestone of the organisations, whenever it is due."""
    for milestone in context.store.roadmap.list_open_for_organisations(organisation_ids):
        yield milestone.organisation_id, views.milestone_task(milestone, zone=context.app.zone)
