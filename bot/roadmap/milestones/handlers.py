"""Handlers for one milestone: its card, its owner's reports and the organisers' decisions."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from functools import partial

from bot.people.organisations.rules import ORGANISATION_DEACTIVATED_JOB
from bot.refusal import Refusal
from bot.roadmap import callbacks
from bot.roadmap.milestones import forms, rules, services, views
from bot.roadmap.milestones.rules import (
    Milestone,
    MilestoneDetails,
    MilestoneReport,
    MilestoneStatus,
    ReportKind,
)
from bot.roadmap.milestones.services import show_milestone_card
from bot.ui.feature import Feature, FormRoute, InquiryTopic, PersonalData, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, Value, date_with_weekday, screen


def show_milestone(request: Request, callback: callbacks.MilestoneCallback) -> Screen:
    return show_milestone_card(request, callback.milestone_id)


def show_milestone_history(request: Request, callback: callbacks.ShowMilestoneHistory) -> Screen:
    details = request.store.roadmap.get_details(callback.milestone_id)
    return views.history_screen(details, zone=request.app.zone)


def download_completion_file(
    request: Request, callback: callbacks.DownloadCompletionFile
) -> Screen:
    """Send the completion report's attachment to the milestone's owner or an organiser."""
    details = request.store.roadmap.get_details(callback.milestone_id)
    if details.completion_report is None or not details.completion_report.file:
        raise Refusal("milestone-no-file")
    return views.attachment_screen(details.milestone, details.completion_report)


def mark_in_progress(request: Request, callback: callbacks.MarkInProgress) -> Screen:
    """Set a milestone in progress, rejecting a pending completion report entered by staff."""
    details = request.store.roadmap.get_details(callback.milestone_id)
    milestone = details.milestone
    if manual_report := rules.find_manual_completion_report(details):
        _resolve_report(request, manual_report, is_accepted=False)
    else:
        rules.check_may_start(milestone)
    services.change_status(request, milestone, MilestoneStatus.IN_PROGRESS)
    services.record_event(request, milestone.id, ReportKind.STARTED)
    request.audit("milestone begun", **milestone.audit_details)
    return show_milestone_card(request, milestone.id)


def start_completion_report(request: Request, callback: callbacks.ReportCompletion) -> Screen:
    milestone = _get_open_milestone(request, callback.milestone_id)
    return open_form(request, forms.COMPLETION_FORM, subject_id=milestone.id)


def _get_open_milestone(request: Request, milestone_id: int) -> Milestone:
    milestone = request.store.roadmap.get(milestone_id)
    rules.check_is_open(milestone)
    return milestone


def submit_completion_report(request: Request, draft: Draft) -> Screen:
    """Mark the milestone as reported and ask the organisers to confirm its completion."""
    milestone = _get_open_milestone(request, draft.subject)
    services.change_status(request, milestone, MilestoneStatus.REPORTED)
    note, file = draft.answers["done_note"], draft.answers.get("done_file", "")
    report = MilestoneReport(
        milestone.id, ReportKind.DONE, request.actor.id, request.now, note=note, file=file
    )
    return _submit_report(request, report, "milestone reported done", "milestone-done-reported")


def start_problem_report(request: Request, callback: callbacks.ReportProblem) -> Screen:
    milestone = _get_milestone_without_problem(request, callback.milestone_id)
    return open_form(request, forms.PROBLEM_FORM, subject_id=milestone.id)


def submit_problem_report(request: Request, draft: Draft) -> Screen:
    """Save a problem with a milestone and notify the organisers."""
    milestone, note = _get_milestone_without_problem(request, draft.subject), draft.answers["text"]
    report = MilestoneReport(
        milestone.id, ReportKind.PROBLEM, request.actor.id, request.now, note=note
    )
    return _submit_report(request, report, "milestone problem reported", "milestone-has-problem")


def resolve_problem(request: Request, callback: callbacks.ResolveProblem) -> Screen:
    """Mark the milestone's pending problem as resolved and notify the organisers."""
    details = request.store.roadmap.get_details(callback.milestone_id)
    problem = rules.check_is_pending(details.pending_report(ReportKind.PROBLEM))
    _resolve_report(request, problem, is_accepted=True)
    entry_hash = request.audit("milestone problem solved", **details.milestone.audit_details)
    notice = views.milestone_notice("milestone-problem-over", details.milestone)
    request.notify_organisers(notice, kind="milestone", key=entry_hash, exclude_id=request.actor.id)
    return show_milestone_card(request, details.milestone.id)


def start_due_date_change(request: Request, callback: callbacks.ChangeDueDate) -> Screen:
    """Ask for a new due date and a reason; only an organiser's change needs no approval."""
    milestone = _get_reschedulable_milestone(request, callback.milestone_id)
    is_organiser = request.has_permission(Permission.MANAGE_ROADMAP)
    form = forms.RESCHEDULE_FORM if is_organiser else forms.POSTPONEMENT_FORM
    return open_form(request, form, subject_id=milestone.id)


def submit_postponement(request: Request, draft: Draft) -> Screen:
    """Save a request for a new due date and ask the organisers to approve it."""
    report = _postponement_from_draft(request, draft)
    return _submit_report(request, report, "milestone postponement asked", "milestone-move-wanted")


def _postponement_from_draft(request: Request, draft: Draft) -> MilestoneReport:
    """Validate the new due date and build an unsaved report."""
    milestone = _get_reschedulable_milestone(request, draft.subject)
    due = date.fromisoformat(draft.answers["new_due"])
    rules.check_new_due_date(milestone, due, today=request.today)
    return MilestoneReport(
        milestone.id,
        ReportKind.POSTPONEMENT,
        request.actor.id,
        request.now,
        note=draft.answers["why_moved"],
        was_due=milestone.due,
        new_due=due,
    )


def _get_milestone_without_problem(request: Request, milestone_id: int) -> Milestone:
    details = request.store.roadmap.get_details(milestone_id)
    rules.check_is_unfinished(details.milestone)
    if details.pending_report(ReportKind.PROBLEM):
        raise Refusal("milestone-problem-known")
    return details.milestone


def _get_reschedulable_milestone(request: Request, milestone_id: int) -> Milestone:
    """Return an open milestone that has no pending postponement request, or refuse."""
    details = request.store.roadmap.get_details(milestone_id)
    rules.check_is_open(details.milestone)
    if details.pending_report(ReportKind.POSTPONEMENT):
        raise Refusal("milestone-move-pending")
    return details.milestone


def _submit_report(
    request: Request, report: MilestoneReport, journal_action: str, heading_key: str
) -> Screen:
    """Save and audit a report, notify the organisers, and return a receipt."""
    milestone = services.save_report_for_review(request, report, heading_key)
    entry_hash = request.audit(journal_action, **milestone.audit_details)
    text = views.milestone_text(f"milestone-sent-{report.kind}", milestone)
    receipt = screen(text, buttons=[views.milestone_button(milestone), views.roadmap_button()])
    return request.queue_receipt(receipt, key=entry_hash)


def is_report_pending(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the report in the key "<milestone id>:<report id>" is unanswered."""
    milestone_id, _, report_id = key.partition(":")
    reports = context.store.roadmap.get_details(int(milestone_id)).reports
    return any(str(report.id) == report_id and report.settled_at is None for report in reports)


def reports_personal_data(request: Request) -> PersonalData:
    """Return the user's milestone reports and events, for `/mydata`."""
    roadmap, zone = request.store.roadmap, request.app.zone
    reports = roadmap.list_reports_by_author(request.actor.id)
    lines = [
        views.personal_data_line(roadmap.get(report.milestone_id), report, zone=zone)
        for report in reports
    ]
    return PersonalData("data-reports", lines)


def milestone_inquiry_title(request: Request, milestone_id: int) -> Text:
    """Name a milestone as the topic of an inquiry; refuse if the user may not see it."""
    milestone = request.store.roadmap.get(milestone_id)
    return Text.of("milestone-subject", title=views.milestone_title(milestone))


def confirm_completion(request: Request, callback: callbacks.ConfirmCompletion) -> Screen:
    """Mark a milestone as done on the date of its report and notify the whole cluster."""
    details, report = _get_callback_report(request, callback, ReportKind.DONE)
    milestone = details.milestone
    done_on = report.at.astimezone(request.app.zone).date()
    _resolve_report(request, report, is_accepted=True)
    services.change_status(request, milestone, MilestoneStatus.DONE, done_on=done_on)
    notice, entry_hash = services.announce_completion(request, details, done_on, request.actor.id)
    request.queue_receipt(notice, key=entry_hash)
    return show_milestone_card(request, milestone.id)


def start_completion_rejection(request: Request, callback: callbacks.RejectCompletion) -> Screen:
    """Ask the organiser what is missing from a milestone reported as done."""
    _get_callback_report(request, callback, ReportKind.DONE)
    return open_form(request, forms.COMPLETION_REJECTION_FORM, subject_id=callback.milestone_id)


def submit_completion_rejection(request: Request, draft: Draft) -> Screen:
    """Put the milestone back in progress and send the reason to its owner."""
    milestone, report = _get_pending_report(request, draft.subject, ReportKind.DONE)
    reason = draft.answers["text"]
    _resolve_report(request, report, is_accepted=False, answer=reason)
    services.change_status(request, milestone, MilestoneStatus.IN_PROGRESS)
    return _announce(
        request,
        "milestone returned",
        milestone,
        "milestone-returned",
        facts={"label-why_moved": reason},
    )


def approve_postponement(request: Request, callback: callbacks.ApprovePostponement) -> Screen:
    """Apply the requested due date and notify the owner; the old date stays in the history."""
    details, report = _get_callback_report(request, callback, ReportKind.POSTPONEMENT)
    rules.check_is_open(details.milestone)
    _resolve_report(request, report, is_accepted=True)
    return _apply_due_date(request, details.milestone, report)


def submit_reschedule(request: Request, draft: Draft) -> Screen:
    """Change a due date without approval; notify the owner and the other organisers."""
    report = _postponement_from_draft(request, draft)
    request.store.roadmap.add_report(replace(report, settled_at=request.now, is_accepted=True))
    milestone = request.store.roadmap.get(draft.subject)
    return _apply_due_date(request, milestone, report, notify_organisers=True)


def _apply_due_date(
    request: Request,
    milestone: Milestone,
    report: MilestoneReport,
    *,
    notify_organisers: bool = False,
) -> Screen:
    new_due = report.new_due
    if new_due is None:
        raise LookupError(report.id)
    rules.check_due_not_past(new_due, today=request.today)
    if not request.store.roadmap.reschedule(milestone.id, was_due=milestone.due, due=new_due):
        raise Refusal("milestone-conflict")
    services.schedule_reminder(request, milestone.id)
    dates = {
        "milestone-was-due": date_with_weekday(milestone.due),
        "milestone-new-due": date_with_weekday(new_due),
    }
    if notify_organisers:
        notice = views.milestone_notice("milestone-moved", milestone, facts=dates)
        key = f"{milestone.id}:{new_due}:{request.now.isoformat()}"
        request.notify_organisers(notice, kind="milestone", key=key, exclude_id=request.actor.id)
    return _announce(request, "milestone moved", milestone, "milestone-moved", facts=dates)


def start_postponement_rejection(
    request: Request, callback: callbacks.RejectPostponement
) -> Screen:
    """Ask the organiser why the due date will not change."""
    _get_callback_report(request, callback, ReportKind.POSTPONEMENT)
    return open_form(request, forms.POSTPONEMENT_REJECTION_FORM, subject_id=callback.milestone_id)


def submit_postponement_rejection(request: Request, draft: Draft) -> Screen:
    """Reject the requested due date and send the reason to the milestone's owner."""
    milestone, report = _get_pending_report(request, draft.subject, ReportKind.POSTPONEMENT)
    reason = draft.answers["text"]
    _resolve_report(request, report, is_accepted=False, answer=reason)
    due = date_with_weekday(milestone.due)
    journal_action = "milestone postponement refused"
    return _announce(
        request,
        journal_action,
        milestone,
        "milestone-not-moved",
        facts={"table-due": due, "label-why_moved": reason},
    )


def choose_milestone_owner(request: Request, callback: callbacks.ChooseMilestoneOwner) -> Screen:
    """List the organisations to which an unfinished milestone can be reassigned."""
    milestone = _get_unfinished_milestone(request, callback.milestone_id)
    return views.owner_picker_screen(services.list_possible_owners(request), milestone)


def reassign_milestone(request: Request, callback: callbacks.ReassignMilestone) -> Screen:
    """Make another organisation responsible, and notify both it and the previous owner."""
    milestone = _get_unfinished_milestone(request, callback.milestone_id)
    organisation = request.store.organisations.get(callback.organisation_id)
    if not organisation.is_confirmed:
        raise Refusal("directory-missing")
    if not request.store.roadmap.reassign(milestone.id, organisation.id):
        raise Refusal("milestone-theirs-already")
    name = organisation.details.short_name
    services.record_event(request, milestone.id, ReportKind.ASSIGNED, note=name)
    notice = views.assignment_notice(milestone, name)
    entry_hash = request.audit("milestone assigned", **milestone.audit_details)
    for organisation_id in (milestone.organisation_id, organisation.id):
        _notify_owner(request, notice, organisation_id, key=entry_hash)
    return show_milestone_card(request, milestone.id)


def reopen_milestone(request: Request, callback: callbacks.ReopenMilestone) -> Screen:
    """Put a completed milestone back in progress and notify its owner."""
    milestone = request.store.roadmap.get(callback.milestone_id)
    rules.check_may_reopen(milestone)
    services.change_status(request, milestone, MilestoneStatus.IN_PROGRESS)
    services.record_event(request, milestone.id, ReportKind.REOPENED)
    return _announce(request, "milestone reopened", milestone, "milestone-reopened")


def start_cancellation(request: Request, callback: callbacks.CancelMilestone) -> Screen:
    """Ask for the reason for cancelling an unfinished milestone."""
    _get_unfinished_milestone(request, callback.milestone_id)
    return open_form(request, forms.CANCELLATION_FORM, subject_id=callback.milestone_id)


def _get_unfinished_milestone(request: Request, milestone_id: int) -> Milestone:
    milestone = request.store.roadmap.get(milestone_id)
    rules.check_is_unfinished(milestone)
    return milestone


def cancellation_warning(request: Request, draft: Draft) -> Text:
    """Return the confirmation text that names the milestone, its owner and the reason."""
    details = request.store.roadmap.get_details(draft.subject)
    return views.cancellation_warning_text(details, draft.answers["text"])


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Cancel a milestone, close its pending reports and notify its owner.

    It disappears from the roadmap, but its card and history remain.
    """
    milestone = _get_unfinished_milestone(request, draft.subject)
    reason = draft.answers["text"]
    services.cancel_milestone(request, milestone, reason)
    return _announce(
        request,
        "milestone cancelled",
        milestone,
        "milestone-cancelled",
        facts={"label-why_moved": reason},
    )


def _get_callback_report(
    request: Request, callback: callbacks.ReportCallback, kind: ReportKind
) -> tuple[MilestoneDetails, MilestoneReport]:
    """Return the details and the report that a button refers to; refuse if it is answered."""
    details = request.store.roadmap.get_details(callback.milestone_id)
    report = rules.check_is_pending(details.pending_report(kind))
    if report.id != callback.report_id:
        raise Refusal("milestone-report-settled")
    return details, report


def _get_pending_report(
    request: Request, milestone_id: int, kind: ReportKind
) -> tuple[Milestone, MilestoneReport]:
    details = request.store.roadmap.get_details(milestone_id)
    return details.milestone, rules.check_is_pending(details.pending_report(kind))


def _resolve_report(
    request: Request, report: MilestoneReport, *, is_accepted: bool, answer: str = ""
) -> None:
    was_pending = request.store.roadmap.resolve_report(
        report.id,
        is_accepted=is_accepted,
        actor_id=request.actor.id,
        now=request.now,
        answer=answer,
    )
    if not was_pending:
        raise Refusal("milestone-report-settled")


def _announce(
    request: Request,
    journal_action: str,
    milestone: Milestone,
    notice_key: str,
    *,
    facts: Mapping[str, Value] | None = None,
) -> Screen:
    """Write the journal entry, notify the milestone's owner and return the card."""
    entry_hash = request.audit(journal_action, **milestone.audit_details)
    notice = views.milestone_notice(notice_key, milestone, facts)
    _notify_owner(request, notice, milestone.organisation_id, key=entry_hash)
    return show_milestone_card(request, milestone.id)


def _notify_owner(request: Request, notice: Screen, organisation_id: int, *, key: str) -> None:
    request.notify_representatives(
        organisation_id, notice, kind="milestone", key=key, exclude_id=request.actor.id
    )


_owner_route = partial(Route, permission=Permission.REPORT_PROGRESS, refresh=show_milestone)
_organiser_route = partial(Route, permission=Permission.MANAGE_ROADMAP, refresh=show_milestone)

FEATURE = Feature(
    routes=(
        Route(callbacks.ShowMilestone, show_milestone, Permission.SEE_ROADMAP),
        Route(callbacks.ShowMilestoneHistory, show_milestone_history, Permission.SEE_ROADMAP),
        _owner_route(callbacks.DownloadCompletionFile, download_completion_file),
        _owner_route(callbacks.MarkInProgress, mark_in_progress),
        _owner_route(callbacks.ReportCompletion, start_completion_report),
        _owner_route(callbacks.ReportProblem, start_problem_report),
        _owner_route(callbacks.ResolveProblem, resolve_problem),
        _owner_route(callbacks.ChangeDueDate, start_due_date_change),
        _organiser_route(callbacks.ConfirmCompletion, confirm_completion),
        _organiser_route(callbacks.RejectCompletion, start_completion_rejection),
        _organiser_route(callbacks.ApprovePostponement, approve_postponement),
        _organiser_route(callbacks.RejectPostponement, start_postponement_rejection),
        Route(callbacks.ChooseMilestoneOwner, choose_milestone_owner, Permission.MANAGE_ROADMAP),
        _organiser_route(callbacks.ReassignMilestone, reassign_milestone),
        _organiser_route(callbacks.ReopenMilestone, reopen_milestone),
        _organiser_route(callbacks.CancelMilestone, start_cancellation),
    ),
    forms=(
        FormRoute(
            forms.COMPLETION_FORM,
            Permission.REPORT_PROGRESS,
            submit_completion_report,
            show_milestone_card,
            subject="milestone",
            precondition=_get_open_milestone,
        ),
        FormRoute(
            forms.PROBLEM_FORM,
            Permission.REPORT_PROGRESS,
            submit_problem_report,
            show_milestone_card,
            subject="milestone",
            precondition=_get_milestone_without_problem,
        ),
        FormRoute(
            forms.POSTPONEMENT_FORM,
            Permission.REPORT_PROGRESS,
            submit_postponement,
            show_milestone_card,
            subject="milestone",
            precondition=_get_reschedulable_milestone,
        ),
        FormRoute(
            forms.COMPLETION_REJECTION_FORM,
            Permission.MANAGE_ROADMAP,
            submit_completion_rejection,
            show_milestone_card,
            subject="milestone",
        ),
        FormRoute(
            forms.RESCHEDULE_FORM,
            Permission.MANAGE_ROADMAP,
            submit_reschedule,
            show_milestone_card,
            subject="milestone",
            precondition=_get_reschedulable_milestone,
        ),
        FormRoute(
            forms.POSTPONEMENT_REJECTION_FORM,
            Permission.MANAGE_ROADMAP,
            submit_postponement_rejection,
            show_milestone_card,
            subject="milestone",
        ),
        FormRoute(
            forms.CANCELLATION_FORM,
            Permission.MANAGE_ROADMAP,
            submit_cancellation,
            show_milestone_card,
            subject="milestone",
            warning=cancellation_warning,
            precondition=_get_unfinished_milestone,
        ),
    ),
    before_send={
        "milestone": always_send,
        "milestone report": is_report_pending,
        "milestone reached": always_send,
        "milestones left": services.refresh_reassignment_notice,
    },
    personal_data=(reports_personal_data,),
    inquiry_topics={"milestone": InquiryTopic(milestone_inquiry_title, callbacks.ShowMilestone)},
    jobs={ORGANISATION_DEACTIVATED_JOB: services.request_reassignment},
)
