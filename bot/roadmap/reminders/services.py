"""The milestone reminder job, and milestone tasks for owners and organisers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.roadmap.milestones.rules import OPEN, Milestone
from bot.roadmap.overview.rules import MOST, overdue
from bot.roadmap.reminders import views
from bot.roadmap.reminders.rules import (
    DESK_DAYS,
    REMINDER,
    is_last_reminder,
    is_said_on_monday,
    next_reminder,
)
from bot.ui.feature import Task, id_from_key
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Recipient, Request
from bot.ui.screen import Screen

MOST_ON_DESK = 20


def remind(job: JobContext) -> None:
    """Send every milestone reminder that is due and schedule the next ones."""
    for milestone in job.store.roadmap.list_to_remind(job.now):
        about = f"{milestone.id}:{milestone.due}:{job.today}"
        for person, said in _reminders(job, milestone):
            job.notify(person, said, kind=REMINDER, key=about)
        following = next_reminder(milestone, after=job.local_now)
        job.store.roadmap.remind(milestone.id, following)


def _reminders(context: Context, milestone: Milestone) -> list[tuple[Recipient, Screen]]:
    """Return today's (recipient, reminder) pairs for a milestone.

    Organisers are included if it is past due or its owner has no representatives.
    """
    store, today = context.store, context.today
    organisation = store.organisations.get(milestone.organisation_id)
    name = organisation.particulars.short_name
    acting = store.organisations.list_representatives(organisation.id)
    acting = acting if organisation.is_confirmed else []
    is_told = is_said_on_monday(milestone, context.today)
    responsible = acting if milestone.status in OPEN and not is_told else []
    mine = views.reminder(milestone, name, today=today, may_report=True)
    theirs = views.reminder(milestone, name, today=today, may_report=False)
    known = {person.person_id for person in responsible}
    organisers = store.organisers.list_all() if milestone.due < today or not acting else []
    others = [(o, theirs) for o in organisers if o.person_id not in known]
    return [*((person, mine) for person in responsible), *others]


def remind_still(context: Context, person_id: int, key: str) -> Screen | bool:
    """Check a queued reminder with the key "<milestone id>:<due date>:<date queued>".

    Returns:
        False if it is outdated or no longer concerns the person, True if it was queued today, and
        otherwise the reminder rebuilt for today.
    """
    number, due, day = key.split(":")
    milestone = context.store.roadmap.get(int(number))
    if str(milestone.due) != due or not is_last_reminder(milestone, day, today=context.today):
        return False
    said = {person.person_id: said for person, said in _reminders(context, milestone)}
    return person_id in said and (day == str(context.today) or said[person_id])


def remind_together(context: Context, _person_id: int, abouts: Sequence[str]) -> Screen:
    """Merge a person's queued reminders, given by their message keys, into one message."""
    numbers = [id_from_key(about) for about in abouts]
    return views.summary(context.store.roadmap.list_of(numbers), today=context.today)


def list_waiting(request: Request) -> list[Task]:
    """Return tasks for the user's open milestones that are overdue or due soon.

    Organisers also get the reports to review and one task for others' overdue milestones.
    """
    zone = request.app.zone
    until = request.today + timedelta(DESK_DAYS)
    mine = request.store.roadmap.list_due_for(request.actor.id, until=until)
    rows = [views.due_row(milestone, zone=zone) for milestone in mine]
    if not request.may(Permission.KEEP_ROADMAP):
        return rows
    waiting = request.store.roadmap.list_waiting(many=MOST_ON_DESK)
    about = request.store.roadmap.list_of(report.milestone_id for report in waiting)
    milestones = {milestone.id: milestone for milestone in about}
    reports = [views.report_row(milestones[r.milestone_id], r.kind, zone=zone) for r in waiting]
    late = overdue(request.store.roadmap.list_all(many=MOST), request.today)
    known = {milestone.id for milestone in mine}
    others = [milestone for milestone in late if milestone.id not in known]
    return [*rows, *reports, *views.overdue_row(others, zone=zone)]


def list_ahead(context: Context, organisation_id: int) -> list[Task]:
    """Return a task for each open milestone of the organisation, whenever it is due."""
    found = context.store.roadmap.list_open_of(organisation_id)
    return [views.due_row(milestone, zone=context.app.zone) for milestone in found]
