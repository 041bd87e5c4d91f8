"""Following up milestone owners: manual reminders, and progress that staff enter for them."""

from __future__ import annotations

from collections import defaultdict
from datetime import datetime, time

from bot.people.non_responders.views import response_with_source_text
from bot.roadmap.milestones.rules import (
    Milestone,
    MilestoneReport,
    MilestoneStatus,
    ReportKind,
    check_is_open,
    check_may_start,
    first_overdue_day,
    overdue_milestones,
)
from bot.roadmap.milestones.services import change_status, record_event, save_report_for_review
from bot.roadmap.milestones.views import (
    milestone_button,
    milestone_notice,
    milestone_text,
    roadmap_button,
)
from bot.roadmap.reminders import services, views
from bot.roadmap.reminders.rules import MILESTONE_REMINDER_MESSAGE, MILESTONE_REMINDERS_JOB
from bot.ui.feature import Feature
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    RecordedResponse,
    Reminders,
    ResponseKind,
)
from bot.ui.request import Context, Request
from bot.ui.screen import Text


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
        for person in context.store.organisations.list_representatives(milestone.organisation_id):
            people[person.person_id] = person
            milestones_by_person[person.person_id].append(milestone)
    return [
        (person, views.reminder_digest(milestones_by_person[person.person_id], today=context.today))
        for person in people.values()
    ]


def _has_pending_update(context: Context, milestone_id: int, person_id: int) -> bool:
    own_ids = [each.id for each in context.store.organisations.list_for_person(person_id)]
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
        report = MilestoneReport(
            milestone.id, ReportKind.DONE, request.actor.id, request.now, source=source
        )
        save_report_for_review(request, report, "milestone-done-reported")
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


FEATURE = Feature(
    jobs={MILESTONE_REMINDERS_JOB: services.send_milestone_reminders},
    organisation_tasks=(services.list_organisation_milestone_tasks,),
    tasks=(services.list_milestone_tasks,),
    pending_responses={ResponseKind.MILESTONE: _PENDING_UPDATES},
    before_send={MILESTONE_REMINDER_MESSAGE: services.refresh_milestone_reminder},
    digests={MILESTONE_REMINDER_MESSAGE: services.combine_milestone_reminders},
)
