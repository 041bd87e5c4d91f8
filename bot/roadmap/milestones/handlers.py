"""Handlers for one milestone: its card, its owner's reports and the organisers' decisions."""

from __future__ import annotations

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
from bot.ui.feature import Feature, FormRoute, InquiryTopic, Route, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import start_form
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Attachments, Screen, Text, Value, date_with_weekday, screen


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
    text = Text.of("milestone-file-of", number=callback.milestone_id)
    file = Attachments(details.completion_report.file)
    return screen(text, file, buttons=[views.milestone_button(details.milestone)])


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


def _check_is_open(request: Request, milestone_id: int) -> None:
    rules.check_is_open(request.store.roadmap.get(milestone_id))


def start_due_date_change(request: Request, callback: callbacks.ChangeDueDate) -> Screen:
    """Ask for a new due date and a reason; only an organiser's change needs no approval."""
    is_organiser = request.has_permission(Permission.MANAGE)
    form = forms.RESCHEDULE_FORM if is_organiser else forms.POSTPONEMENT_FORM
    return start_form(form, request, callback)


def start_rejection(request: Request, callback: callbacks.ReportCallback) -> Screen:
    """Ask the organiser why a completion report or a new due date is rejected."""
    is_completion = isinstance(callback, callbacks.RejectCompletion)
    kind = ReportKind.DONE if is_completion else ReportKind.POSTPONEMENT
    _get_pending_report(request, callback.milestone_id, kind, report_id=callback.report_id)
    form = forms.COMPLETION_REJECTION_FORM if is_completion else forms.POSTPONEMENT_REJECTION_FORM
    return start_form(form, request, callback)


def submit_completion_report(request: Request, draft: Draft) -> Screen:
    """Mark the milestone as reported and ask the organisers to confirm its completion."""
    milestone = request.store.roadmap.get(draft.subject)
    services.change_status(request, milestone, MilestoneStatus.REPORTED)
    report = services.new_report(request, milestone.id, ReportKind.DONE, draft.answers["done_note"])
    report = replace(report, file=draft.answers.get("done_file", ""))
    return _submit_report(request, report, "milestone reported done")


def submit_problem_report(request: Request, draft: Draft) -> Screen:
    """Save a problem with a milestone and notify the organisers."""
    report = services.new_report(request, draft.subject, ReportKind.PROBLEM, draft.answers["text"])
    return _submit_report(request, report, "milestone problem reported")


def resolve_problem(request: Request, callback: callbacks.ResolveProblem) -> Screen:
    """Mark the milestone's pending problem as resolved and notify the organisers."""
    details, problem = _get_pending_report(request, callback.milestone_id, ReportKind.PROBLEM)
    _resolve_report(request, problem, is_accepted=True)
    entry_hash = request.audit("milestone problem solved", **details.milestone.audit_details)
    notice = views.milestone_notice("milestone-problem-over", details.milestone)
    request.notify_organisers(notice, kind="milestone", key=entry_hash, exclude_id=request.actor.id)
    return show_milestone_card(request, details.milestone.id)


def submit_postponement(request: Request, draft: Draft) -> Screen:
    """Save a request for a new due date and ask the organisers to approve it."""
    report = _postponement_from_draft(request, draft)
    return _submit_report(request, report, "milestone postponement asked")


def _postponement_from_draft(request: Request, draft: Draft) -> MilestoneReport:
    """Validate the new due date and build an unsaved report."""
    milestone, reason = request.store.roadmap.get(draft.subject), draft.answers["why_moved"]
    due = date.fromisoformat(draft.answers["new_due"])
    rules.check_new_due_date(milestone, due, today=request.today)
    report = services.new_report(request, milestone.id, ReportKind.POSTPONEMENT, reason)
    return replace(report, was_due=milestone.due, new_due=due)


def _check_has_no_problem(request: Request, milestone_id: int) -> None:
    details = request.store.roadmap.get_details(milestone_id)
    rules.check_is_unfinished(details.milestone)
    if details.pending_report(ReportKind.PROBLEM):
        raise Refusal("milestone-problem-known")


def _check_may_reschedule(request: Request, milestone_id: int) -> None:
    details = request.store.roadmap.get_details(milestone_id)
    rules.check_is_open(details.milestone)
    if details.pending_report(ReportKind.POSTPONEMENT):
        raise Refusal("milestone-move-pending")


def _submit_report(request: Request, report: MilestoneReport, journal_action: str) -> Screen:
    """Save and audit a report, notify the organisers, and return a receipt."""
    services.save_report_for_review(request, report)
    milestone = request.store.roadmap.get(report.milestone_id)
    request.audit(journal_action, **milestone.audit_details)
    text = views.milestone_text(f"milestone-sent-{report.kind}", milestone)
    return screen(text, buttons=[views.milestone_button(milestone), views.roadmap_button()])


def is_report_pending(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the report in the key "<milestone id>:<report id>" is unanswered."""
    milestone_id, _, report_id = key.partition(":")
    reports = context.store.roadmap.get_details(int(milestone_id)).reports
    return any(str(report.id) == report_id and report.settled_at is None for report in reports)


def milestone_inquiry_title(request: Request, milestone_id: int) -> Text:
    """Name a milestone as the topic of an inquiry; refuse if the user may not see it."""
    milestone = request.store.roadmap.get(milestone_id)
    return Text.of("milestone-subject", title=views.milestone_title(milestone))


def confirm_completion(request: Request, callback: callbacks.ConfirmCompletion) -> Screen:
    """Mark a milestone as done on the date of its report and notify the whole cluster."""
    details, report = _get_pending_report(
        request, callback.milestone_id, ReportKind.DONE, report_id=callback.report_id
    )
    milestone = details.milestone
    done_on = report.at.astimezone(request.app.zone).date()
    _resolve_report(request, report, is_accepted=True)
    services.change_status(request, milestone, MilestoneStatus.DONE, done_on=done_on)
    services.announce_completion(request, details, done_on, request.actor.id)
    return show_milestone_card(request, milestone.id)


def submit_completion_rejection(request: Request, draft: Draft) -> Screen:
    """Put the milestone back in progress and send the reason to its owner."""
    details, report = _get_pending_report(request, draft.subject, ReportKind.DONE)
    milestone, facts = details.milestone, {"label-why_moved": draft.answers["text"]}
    _resolve_report(request, report, is_accepted=False, answer=draft.answers["text"])
    services.change_status(request, milestone, MilestoneStatus.IN_PROGRESS)
    notice = views.milestone_notice("milestone-returned", milestone, facts)
    return _announce(request, "milestone returned", milestone, notice)


def approve_postponement(request: Request, callback: callbacks.ApprovePostponement) -> Screen:
    """Apply the requested due date and notify the owner; the old date stays in the history."""
    details, report = _get_pending_report(
        request, callback.milestone_id, ReportKind.POSTPONEMENT, report_id=callback.report_id
    )
    rules.check_is_open(details.milestone)
    _resolve_report(request, report, is_accepted=True)
    notice = _apply_due_date(request, details.milestone, report)
    return _announce(request, "milestone moved", details.milestone, notice)


def submit_reschedule(request: Request, draft: Draft) -> Screen:
    """Change a due date without approval; notify the owner and the other organisers."""
    report = _postponement_from_draft(request, draft)
    request.store.roadmap.add_report(replace(report, settled_at=request.now, is_accepted=True))
    milestone = request.store.roadmap.get(draft.subject)
    notice = _apply_due_date(request, milestone, report)
    key = f"{milestone.id}:{report.new_due}:{request.now.isoformat()}"
    request.notify_organisers(notice, kind="milestone", key=key, exclude_id=request.actor.id)
    return _announce(request, "milestone moved", milestone, notice)


def _apply_due_date(request: Request, milestone: Milestone, report: MilestoneReport) -> Screen:
    """Move the milestone to the date of a postponement, and return the notice of that."""
    new_due = report.new_due or milestone.due
    rules.check_due_not_past(new_due, today=request.today)
    request.store.roadmap.reschedule(milestone.id, new_due)
    services.schedule_reminder(request, milestone.id)
    dates = {
        "milestone-was-due": date_with_weekday(milestone.due),
        "milestone-new-due": date_with_weekday(new_due),
    }
    return views.milestone_notice("milestone-moved", milestone, dates)


def submit_postponement_rejection(request: Request, draft: Draft) -> Screen:
    """Reject the requested due date and send the reason to the milestone's owner."""
    details, report = _get_pending_report(request, draft.subject, ReportKind.POSTPONEMENT)
    milestone, reason = details.milestone, draft.answers["text"]
    _resolve_report(request, report, is_accepted=False, answer=reason)
    facts: dict[str, Value] = {
        "table-due": date_with_weekday(milestone.due),
        "label-why_moved": reason,
    }
    notice = views.milestone_notice("milestone-not-moved", milestone, facts)
    return _announce(request, "milestone postponement refused", milestone, notice)


def choose_milestone_owner(request: Request, callback: callbacks.ChooseMilestoneOwner) -> Screen:
    """List the organisations to which an unfinished milestone can be reassigned."""
    milestone = _get_unfinished_milestone(request, callback.milestone_id)
    return views.owner_picker_screen(services.list_possible_owners(request), milestone)


def reassign_milestone(request: Request, callback: callbacks.ReassignMilestone) -> Screen:
    """Make another organisation responsible, and notify both it and the previous owner."""
    milestone = _get_unfinished_milestone(request, callback.milestone_id)
    organisation = request.store.organisations.get(callback.organisation_id)
    if not organisation.is_participant:
        raise Refusal("directory-missing")
    if not request.store.roadmap.reassign(milestone.id, organisation.id):
        raise Refusal("milestone-theirs-already")
    name = organisation.details.short_name
    services.record_event(request, milestone.id, ReportKind.ASSIGNED, note=name)
    notice = views.assignment_notice(milestone, name)
    entry_hash = request.audit("milestone assigned", **milestone.audit_details)
    for organisation_id in (milestone.organisation_id, organisation.id):
        request.notify_representatives(
            organisation_id, notice, kind="milestone", key=entry_hash, exclude_id=request.actor.id
        )
    return show_milestone_card(request, milestone.id)


def reopen_milestone(request: Request, callback: callbacks.ReopenMilestone) -> Screen:
    """Put a completed milestone back in progress and notify its owner."""
    milestone = request.store.roadmap.get(callback.milestone_id)
    rules.check_may_reopen(milestone)
    services.change_status(request, milestone, MilestoneStatus.IN_PROGRESS)
    services.record_event(request, milestone.id, ReportKind.REOPENED)
    notice = views.milestone_notice("milestone-reopened", milestone)
    return _announce(request, "milestone reopened", milestone, notice)


def _get_unfinished_milestone(request: Request, milestone_id: int) -> Milestone:
    milestone = request.store.roadmap.get(milestone_id)
    rules.check_is_unfinished(milestone)
    return milestone


def cancellation_warning(request: Request, draft: Draft) -> Text:
    """Return the confirmation text that names the milestone, its owner and the reason."""
    details = request.store.roadmap.get_details(draft.subject)
    values = {"name": details.owner_name, "reason": draft.answers["text"]}
    return views.milestone_text("milestone-cancel-sure", details.milestone, **values)


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Cancel a milestone, close its pending reports and notify its owner.

    It disappears from the roadmap, but its card and history remain.
    """
    milestone, reason = request.store.roadmap.get(draft.subject), draft.answers["text"]
    services.cancel_milestone(request, milestone, reason)
    notice = views.milestone_notice("milestone-cancelled", milestone, {"label-why_moved": reason})
    return _announce(request, "milestone cancelled", milestone, notice)


def _get_pending_report(
    request: Request, milestone_id: int, kind: ReportKind, *, report_id: int | None = None
) -> tuple[MilestoneDetails, MilestoneReport]:
    """Refuse if there is none, or it is not the report `report_id` that a button was shown for."""
    details = request.store.roadmap.get_details(milestone_id)
    report = details.pending_report(kind)
    if report is None or report_id not in {None, report.id}:
        raise Refusal("milestone-report-settled")
    return details, report


def _resolve_report(
    request: Request, report: MilestoneReport, *, is_accepted: bool, answer: str = ""
) -> None:
    request.store.roadmap.resolve_report(
        report.id,
        is_accepted=is_accepted,
        actor_id=request.actor.id,
        now=request.now,
        answer=answer,
    )


def _announce(
    request: Request, journal_action: str, milestone: Milestone, notice: Screen
) -> Screen:
    """Write the journal entry, notify the milestone's owner and return the card."""
    key = request.audit(journal_action, **milestone.audit_details)
    request.notify_representatives(
        milestone.organisation_id, notice, kind="milestone", key=key, exclude_id=request.actor.id
    )
    return show_milestone_card(request, milestone.id)


_OWNER, _ORGANISER = Permission.REPRESENT, Permission.MANAGE
_owner_route = partial(Route, permission=_OWNER, refresh=show_milestone)
_organiser_route = partial(Route, permission=_ORGANISER, refresh=show_milestone)
_form = partial(FormRoute, refresh=show_milestone_card, subject="milestone")

FEATURE = Feature(
    routes=(
        Route(callbacks.ShowMilestone, show_milestone, Permission.READ, allows_email_link=True),
        Route(callbacks.ShowMilestoneHistory, show_milestone_history, Permission.READ),
        _owner_route(callbacks.DownloadCompletionFile, download_completion_file),
        _owner_route(callbacks.MarkInProgress, mark_in_progress),
        _owner_route(callbacks.ReportCompletion, partial(start_form, forms.COMPLETION_FORM)),
        _owner_route(callbacks.ReportProblem, partial(start_form, forms.PROBLEM_FORM)),
        _owner_route(callbacks.ResolveProblem, resolve_problem),
        _owner_route(callbacks.ChangeDueDate, start_due_date_change),
        _organiser_route(callbacks.ConfirmCompletion, confirm_completion),
        _organiser_route(callbacks.RejectCompletion, start_rejection),
        _organiser_route(callbacks.ApprovePostponement, approve_postponement),
        _organiser_route(callbacks.RejectPostponement, start_rejection),
        Route(callbacks.ChooseMilestoneOwner, choose_milestone_owner, Permission.MANAGE),
        _organiser_route(callbacks.ReassignMilestone, reassign_milestone),
        _organiser_route(callbacks.ReopenMilestone, reopen_milestone),
        _organiser_route(callbacks.CancelMilestone, partial(start_form, forms.CANCELLATION_FORM)),
    ),
    forms=(
        _form(forms.COMPLETION_FORM, _OWNER, submit_completion_report, precondition=_check_is_open),
        _form(
            forms.PROBLEM_FORM, _OWNER, submit_problem_report, precondition=_check_has_no_problem
        ),
        _form(
            forms.POSTPONEMENT_FORM, _OWNER, submit_postponement, precondition=_check_may_reschedule
        ),
        _form(
            forms.RESCHEDULE_FORM, _ORGANISER, submit_reschedule, precondition=_check_may_reschedule
        ),
        _form(forms.COMPLETION_REJECTION_FORM, _ORGANISER, submit_completion_rejection),
        _form(forms.POSTPONEMENT_REJECTION_FORM, _ORGANISER, submit_postponement_rejection),
        _form(
            forms.CANCELLATION_FORM,
            _ORGANISER,
            submit_cancellation,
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
    inquiry_topics={"milestone": InquiryTopic(milestone_inquiry_title, callbacks.ShowMilestone)},
    jobs={ORGANISATION_DEACTIVATED_JOB: services.request_reassignment},
)
