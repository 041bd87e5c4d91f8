"""Following up milestones: reminders, tasks, and progress that staff enter for an owner."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta

from bot.people.non_responders.views import response_with_source_text
from bot.roadmap import callbacks
from bot.roadmap.milestones.rules import (
    MILESTONE_REMINDER_MESSAGE,
    MILESTONE_REMINDERS_JOB,
    TASK_LEAD_DAYS,
    Milestone,
    MilestoneDetails,
    MilestoneStatus,
    ReportKind,
    check_is_open,
    check_may_start,
    first_overdue_day,
    is_in_weekly_digest,
    is_latest_reminder,
    next_reminder_time,
    overdue_milestones,
)
from bot.roadmap.milestones.services import (
    change_status,
    new_report,
    record_event,
    save_report_for_review,
)
from bot.roadmap.milestones.views import (
    MAX_NOTICE_MILESTONES,
    milestone_button,
    milestone_notice,
    milestone_text,
    milestones_table,
    omitted_milestones_text,
    report_buttons,
    roadmap_button,
)
from bot.ui.feature import Feature, Task, id_from_key
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    RecordedResponse,
    Reminders,
    ResponseKind,
)
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Recipient, Request
from bot.ui.screen import Button, Facts, Heading, Screen, Text, date_with_weekday, screen

END_OF_DAY = time(23, 59)

MAX_TASKS = 20


def _list_awaited_milestones(context: Context, milestone_id: int) -> list[Milestone]:
    """Return this milestone if it is open, or all overdue ones if `milestone_id` is 0."""
    if milestone_id:
        milestone = context.store.roadmap.get(milestone_id)
        return [milestone] if milestone.is_open else []
    return overdue_milestones(context.store.roadmap.list_all(), context.today)


def _get_pending_updates(context: Context, milestone_id: int) -> PendingResponseList:
    milestones = _list_awaited_milestones(context, milestone_id)
    return PendingResponseList(
        Text("milestones-pending"),
        milestone_button(milestones[0]) if milestone_id and milestones else roadmap_button(),
        [
            PendingResponse(
                milestone.id,
                milestone.organisation_id,
                _overdue_since(context, milestone),
                description=milestone_text("milestone-named", milestone),
            )
            for milestone in milestones
        ],
        {
            ReportKind.STARTED.value: Text("milestone-entered-started"),
            ReportKind.DONE.value: Text("milestone-entered-done"),
        },
    )


def _overdue_since(context: Context, milestone: Milestone) -> datetime | None:
    day = first_overdue_day(milestone)
    return datetime.combine(day, time(), context.app.zone) if context.today >= day else None


def _build_manual_reminders(context: Context, milestone_id: int) -> Reminders:
    """Build one reminder per representative, covering all their milestones."""
    people, milestones_by_person = {}, defaultdict(list)
    for milestone in _list_awaited_milestones(context, milestone_id):
        for person in context.store.listings.list_for(milestone.organisation_id):
            people[person.person_id] = person
            milestones_by_person[person.person_id].append(milestone)
    return [
        (person, reminder_digest(milestones_by_person[person.person_id], today=context.today))
        for person in people.values()
    ]


def _has_pending_update(context: Context, milestone_id: int, person_id: int) -> bool:
    own_ids = context.store.organisations.list_ids_for_person(person_id)
    milestones = context.store.roadmap.list_open_for_organisations(own_ids)
    if milestone_id:
        return any(milestone.id == milestone_id for milestone in milestones)
    return bool(overdue_milestones(milestones, context.today))


def _enter_progress(
    request: Request, _subject: int, milestone_id: int, answer: str, source: str
) -> RecordedResponse:
    """Record a start or a completion for the owner; a completion still needs confirmation."""
    milestone, kind = request.store.roadmap.get(milestone_id), ReportKind(answer)
    if kind is ReportKind.STARTED:
        check_may_start(milestone)
        change_status(request, milestone, MilestoneStatus.IN_PROGRESS)
        record_event(request, milestone.id, ReportKind.STARTED, source=source)
    else:
        check_is_open(milestone)
        change_status(request, milestone, MilestoneStatus.REPORTED)
        save_report_for_review(
            request, replace(new_report(request, milestone.id, kind), source=source)
        )
    answer_text = response_with_source_text(Text(f"milestone-entered-{kind}"), source)
    notice = milestone_notice("milestone-entered", milestone, answer=answer_text)
    return RecordedResponse(
        milestone.organisation_id, notice.append(Text("milestone-entered-hint"))
    )


_PENDING_UPDATES = PendingResponseHooks(
    list_pending=_get_pending_updates,
    build_reminders=_build_manual_reminders,
    is_pending_for=_has_pending_update,
    record_response=_enter_progress,
)


def send_milestone_reminders(job: JobContext) -> None:
    """Send every milestone reminder that is due and schedule the next ones."""
    for milestone in job.store.roadmap.list_with_reminder_due(job.now):
        key = f"{milestone.id}:{milestone.due}:{job.today}"
        for person, notice in _build_reminders(job, milestone):
            job.notify(person, notice, kind=MILESTONE_REMINDER_MESSAGE, key=key)
        remind_at = next_reminder_time(milestone, after=job.local_now)
        job.store.roadmap.schedule_reminder(milestone.id, remind_at)


def _build_reminders(context: Context, milestone: Milestone) -> list[tuple[Recipient, Screen]]:
    """Return today's (recipient, reminder) pairs for a milestone.

    Organisers are included if it is past due or its owner has no representatives.
    """
    store, today = context.store, context.today
    organisation = store.organisations.get(milestone.organisation_id)
    details = store.roadmap.get_details(milestone.id)
    representatives = store.listings.list_for(organisation.id)
    representatives = representatives if organisation.is_participant else []
    reminders: dict[int, tuple[Recipient, Screen]] = {}
    if milestone.is_open and not is_in_weekly_digest(milestone, today):
        notice = reminder_notice(details, today=today, may_report=True)
        reminders = {
            person.person_id: (person, context.adapt_to_role(person, notice))
            for person in representatives
        }
    if today >= first_overdue_day(milestone) or not representatives:
        notice = reminder_notice(details, today=today, may_report=False)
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
    is_latest = is_latest_reminder(milestone, day, today=context.today)
    if str(milestone.due) != due or not is_latest:
        return False
    notices = {person.person_id: notice for person, notice in _build_reminders(context, milestone)}
    return person_id in notices and (day == str(context.today) or notices[person_id])


def combine_milestone_reminders(context: Context, _person_id: int, keys: Sequence[str]) -> Screen:
    """Merge a person's queued reminders, given by their message keys, into one message."""
    milestones = context.store.roadmap.list_by_ids(id_from_key(key) for key in keys)
    return reminder_digest(milestones, today=context.today)


def list_milestone_tasks(request: Request) -> list[Task]:
    """Return tasks for the user's open milestones that are overdue or due soon.

    Organisers also get the reports to review and one task for others' overdue milestones.
    """
    roadmap, until = request.store.roadmap, request.today + timedelta(TASK_LEAD_DAYS)
    owned = roadmap.list_open_for_organisations(request.list_acting_ids())
    own = [milestone for milestone in owned if milestone.due <= until][:MAX_TASKS]
    tasks = [_task(request, "task-milestone", milestone) for milestone in own]
    if not request.has_permission(Permission.MANAGE):
        return tasks
    milestones = {milestone.id: milestone for milestone in roadmap.list_all()}
    for report in roadmap.list_pending_reports(limit=MAX_TASKS):
        milestone = milestones.get(report.milestone_id) or roadmap.get(report.milestone_id)
        tasks.append(_task(request, f"task-report-{report.kind}", milestone))
    overdue = overdue_milestones(list(milestones.values()), request.today)
    if others := [milestone for milestone in overdue if milestone not in own]:
        task = _task(request, "task-overdue", others[0], count=len(others))
        show_all = Button(
            Text.of("task-overdue-button", count=len(others)), callbacks.ShowRoadmap()
        )
        tasks.append(replace(task, button=show_all) if len(others) > 1 else task)
    return tasks


def list_organisation_milestone_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    """Yield a task for each open milestone of the organisations, whenever it is due."""
    for milestone in context.store.roadmap.list_open_for_organisations(organisation_ids):
        task = _task(context, "task-milestone", milestone)
        yield milestone.organisation_id, replace(task, needs_authority=True)


def reminder_notice(details: MilestoneDetails, *, today: date, may_report: bool) -> Screen:
    """Say that a milestone is due soon, today or overdue; `may_report` adds report buttons."""
    milestone = details.milestone
    due, days = date_with_weekday(milestone.due), (milestone.due - today).days
    urgency = "soon" if days > 0 else "overdue" if days < 0 else "today"
    return screen(
        Heading(milestone_text(f"reminder-{urgency}", milestone, due=due, days=abs(days))),
        Facts({"table-owner": details.owner_name}),
        buttons=[*(report_buttons(details) if may_report else []), milestone_button(milestone)],
    )


def reminder_digest(milestones: Sequence[Milestone], *, today: date) -> Screen:
    """Build one reminder that lists up to MAX_NOTICE_MILESTONES, earliest due first."""
    earliest = sorted(milestones, key=lambda milestone: milestone.due)[:MAX_NOTICE_MILESTONES]
    return screen(
        Heading(Text.of("reminder-summary", count=len(milestones))),
        Text("reminder-summary-hint"),
        milestones_table(earliest, today),
        omitted_milestones_text(milestones),
        buttons=[roadmap_button()],
    )


def _task(context: Context, key: str, milestone: Milestone, **values: object) -> Task:
    """Return a task that opens the milestone and is due at the end of its due date."""
    deadline = datetime.combine(milestone.due, END_OF_DAY, context.app.zone)
    return Task(deadline, milestone_text(key, milestone, **values), milestone_button(milestone))


FEATURE = Feature(
    jobs={MILESTONE_REMINDERS_JOB: send_milestone_reminders},
    organisation_tasks=(list_organisation_milestone_tasks,),
    tasks=(list_milestone_tasks,),
    pending_responses={ResponseKind.MILESTONE: _PENDING_UPDATES},
    before_send={MILESTONE_REMINDER_MESSAGE: refresh_milestone_reminder},
    digests={MILESTONE_REMINDER_MESSAGE: combine_milestone_reminders},
)
