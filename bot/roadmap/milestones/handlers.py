"""Handlers for one milestone: its card, its owner's reports and the organisers' decisions."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.people.directory.handlers import page_of_participants
from bot.people.organisations.rules import ORGANISATION_IS_OUT
from bot.refusal import Refusal
from bot.roadmap import callbacks
from bot.roadmap.milestones import rules, views
from bot.roadmap.milestones.forms import (
    CANCELLATION,
    DONE,
    DONE_RETURNED,
    DUE_KEPT,
    MOVE,
    POSTPONEMENT,
    PROBLEM,
)
from bot.roadmap.milestones.rules import (
    OPEN,
    UNFINISHED,
    Dossier,
    Kind,
    Milestone,
    MilestoneStatus,
    Report,
)
from bot.roadmap.milestones.services import ask_still, find_responsible
from bot.roadmap.overview.rules import MOST
from bot.roadmap.reminders.rules import next_reminder
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Subject, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, dated


def open_milestone(request: Request, callback: callbacks.OnMilestone) -> Screen:
    return show_card(request, callback.milestone_id)


def show_card(request: Request, milestone_id: int) -> Screen:
    """Show a milestone with the buttons that the current user may use."""
    dossier = request.store.roadmap.get_dossier(milestone_id)
    is_organiser = request.may(Permission.KEEP_ROADMAP)
    may_report = is_organiser or dossier.milestone.organisation_id in _mine(request)
    shown = views.card(dossier, today=request.today, may_report=may_report, may_decide=is_organiser)
    if not is_organiser or dossier.milestone.status not in rules.UNFINISHED:
        return shown
    lost = request.store.silent.list_lost({dossier.milestone.organisation_id})
    return views.for_organisers(shown, dossier.milestone, lost)


def open_history(request: Request, callback: callbacks.OpenHistory) -> Screen:
    dossier = request.store.roadmap.get_dossier(callback.milestone_id)
    return views.history(dossier, zone=request.app.zone)


def open_file(request: Request, callback: callbacks.OpenFile) -> Screen:
    """Send the completion report's attachment to the milestone's owner or an organiser."""
    dossier = _theirs(request, callback.milestone_id)
    if dossier.achievement is None or not dossier.achievement.file:
        raise Refusal("milestone-no-file")
    return views.file(dossier.milestone, dossier.achievement)


def start(request: Request, callback: callbacks.Start) -> Screen:
    """Set a milestone in progress, rejecting a pending completion report entered by staff."""
    dossier = _theirs(request, callback.milestone_id)
    milestone, entered = dossier.milestone, rules.entered_as_done(dossier)
    if entered:
        request.store.roadmap.settle(
            entered.id, is_accepted=False, by=request.actor.id, now=request.now
        )
    else:
        rules.check_may_start(milestone)
    was = (MilestoneStatus.PLANNED, MilestoneStatus.POSTPONED, MilestoneStatus.REPORTED)
    change_status(request, milestone.id, MilestoneStatus.IN_PROGRESS, was=was)
    record_event(request, milestone.id, Kind.STARTED)
    request.audit("milestone begun", **milestone.named)
    return show_card(request, milestone.id)


def report_done(request: Request, callback: callbacks.ReportDone) -> Screen:
    milestone = _reportable(request, callback.milestone_id)
    return open_form(request, DONE, subject=milestone.id)


def _reportable(request: Request, milestone_id: int) -> Milestone:
    milestone = _theirs(request, milestone_id).milestone
    rules.check_is_open(milestone)
    return milestone


def submit_done(request: Request, draft: Draft) -> Screen:
    """Mark the milestone as reported and ask the organisers to confirm its completion."""
    milestone = _reportable(request, draft.subject)
    change_status(request, milestone.id, MilestoneStatus.REPORTED, was=OPEN)
    note, file = draft.answers["done_note"], draft.answers.get("done_file", "")
    report = Report(milestone.id, Kind.DONE, request.actor.id, request.now, note=note, file=file)
    return _bring(request, report, "milestone reported done", "milestone-done-reported")


def report_problem(request: Request, callback: callbacks.ReportProblem) -> Screen:
    milestone = _without_problem(request, callback.milestone_id)
    return open_form(request, PROBLEM, subject=milestone.id)


def submit_problem(request: Request, draft: Draft) -> Screen:
    """Save a problem with a milestone and notify the organisers."""
    milestone, note = _without_problem(request, draft.subject), draft.answers["text"]
    report = Report(milestone.id, Kind.PROBLEM, request.actor.id, request.now, note=note)
    return _bring(request, report, "milestone problem reported", "milestone-has-problem")


def solve_problem(request: Request, callback: callbacks.SolveProblem) -> Screen:
    """Mark the milestone's pending problem as resolved and notify the organisers."""
    dossier = _theirs(request, callback.milestone_id)
    problem = rules.check_is_waiting(dossier.waiting(Kind.PROBLEM))
    request.store.roadmap.settle(problem.id, is_accepted=True, by=request.actor.id, now=request.now)
    about = request.audit("milestone problem solved", **dossier.milestone.named)
    said = views.notice("milestone-problem-over", dossier.milestone)
    request.notify_organisers(said, kind="milestone", key=about, exclude_id=request.actor.id)
    return show_card(request, dossier.milestone.id)


def ask_to_move(request: Request, callback: callbacks.AskToMove) -> Screen:
    """Ask for a new due date and a reason; only an organiser's change needs no approval."""
    milestone = movable(request, callback.milestone_id)
    form = MOVE if request.may(Permission.KEEP_ROADMAP) else POSTPONEMENT
    return open_form(request, form, subject=milestone.id)


def submit_postponement(request: Request, draft: Draft) -> Screen:
    """Save a request for a new due date and ask the organisers to approve it."""
    report = postponement(request, draft)
    return _bring(request, report, "milestone postponement asked", "milestone-move-wanted")


def postponement(request: Request, draft: Draft) -> Report:
    """Validate the new due date and build an unsaved report."""
    milestone = movable(request, draft.subject)
    due = date.fromisoformat(draft.answers["new_due"])
    rules.check_new_due(milestone, due, today=request.today)
    return Report(
        milestone.id,
        Kind.POSTPONEMENT,
        request.actor.id,
        request.now,
        note=draft.answers["why_moved"],
        was_due=milestone.due,
        new_due=due,
    )


def _without_problem(request: Request, milestone_id: int) -> Milestone:
    dossier = _theirs(request, milestone_id)
    rules.check_is_unfinished(dossier.milestone)
    if dossier.waiting(Kind.PROBLEM):
        raise Refusal("milestone-problem-known")
    return dossier.milestone


def movable(request: Request, milestone_id: int) -> Milestone:
    """Return an open milestone that has no pending postponement request, or refuse."""
    dossier = _theirs(request, milestone_id)
    rules.check_is_open(dossier.milestone)
    if dossier.waiting(Kind.POSTPONEMENT):
        raise Refusal("milestone-move-waits")
    return dossier.milestone


def _bring(request: Request, report: Report, act: str, key: str) -> Screen:
    """Save and audit a report, notify the organisers, and return the card as a receipt."""
    milestone = keep_report(request, report, key)
    about = request.audit(act, **milestone.named)
    return request.give_receipt(show_card(request, milestone.id), key=about)


def keep_report(request: Request, report: Report, key: str) -> Milestone:
    """Save a pending report, notify the other organisers and return its milestone.

    Args:
        heading_key: Locale key of the notice's first paragraph.

    Raises:
        Refusal: If the milestone already has a pending report of this kind.
    """
    number = request.store.roadmap.record(report)
    if number is None:
        raise Refusal("milestone-report-waits")
    dossier = request.store.roadmap.get_dossier(report.milestone_id)
    kept, me, subject = dossier.reports[-1], request.actor.id, f"{report.milestone_id}:{number}"
    asked = views.asked(key, dossier, kept, today=request.today)
    request.notify_organisers(
        asked, kind="milestone report", key=subject, mentions_id=me, exclude_id=me
    )
    return dossier.milestone


def is_report_waiting(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the report in the key "<milestone id>:<report id>" is unanswered."""
    milestone_id, _, report_id = key.partition(":")
    reports = context.store.roadmap.get_dossier(int(milestone_id)).reports
    return any(str(each.id) == report_id and each.settled_at is None for each in reports)


def change_status(
    request: Request,
    milestone_id: int,
    status: MilestoneStatus,
    *,
    was: tuple[MilestoneStatus, ...],
    done_on: date | None = None,
) -> None:
    """Set the status and reschedule the milestone's next reminder.

    Raises:
        Refusal: If the current status is not in `from_statuses`.
    """
    if not request.store.roadmap.change_status(milestone_id, status, was=was, done_on=done_on):
        raise Refusal("milestone-changed-meanwhile")
    set_reminder(request, milestone_id)


def set_reminder(request: Request, milestone_id: int) -> None:
    """Recalculate and save when the milestone's next reminder is due."""
    roadmap = request.store.roadmap
    following = next_reminder(roadmap.get(milestone_id), after=request.local_now)
    roadmap.remind(milestone_id, following)


def record_event(
    request: Request, milestone_id: int, kind: Kind, *, note: str = "", source: str = ""
) -> None:
    """Add an event that needs no review to the milestone's history; nobody is notified."""
    by, at = request.actor.id, request.now
    event = Report(
        milestone_id, kind, by, at, note=note, source=source, settled_at=at, is_accepted=True
    )
    request.store.roadmap.record(event)


def _theirs(request: Request, milestone_id: int) -> Dossier:
    """Return a milestone's details; refuse anyone but its owner and the organisers."""
    dossier = request.store.roadmap.get_dossier(milestone_id)
    if not request.may(Permission.KEEP_ROADMAP):
        rules.check_is_theirs(dossier.milestone, _mine(request))
    return dossier


def _mine(request: Request) -> set[int]:
    """Return the ids of the confirmed organisations that the user represents."""
    mine = request.store.organisations.list_of(request.actor.id)
    return {each.id for each in mine if each.is_confirmed}


def list_own(request: Request) -> PersonalData:
    """Return the user's milestone reports and events, for `/mydata`."""
    store, zone = request.store.roadmap, request.app.zone
    reports = store.list_reports_by(request.actor.id)
    return PersonalData(
        "kept-reports", [views.own(store.get(r.milestone_id), r, zone=zone) for r in reports]
    )


def name_subject(request: Request, milestone_id: int) -> Text:
    """Name a milestone as the topic of an inquiry; refuse if the user may not see it."""
    if not request.may(Permission.SEE_ROADMAP):
        raise Refusal("milestone-none-such")
    milestone = request.store.roadmap.get(milestone_id)
    return Text.of("milestone-subject", title=views.titled(milestone))


def confirm_done(request: Request, callback: callbacks.ConfirmDone) -> Screen:
    """Mark a milestone as done on the date of its report and notify the whole cluster."""
    dossier, report = _pressed(request, callback, Kind.DONE)
    roadmap, milestone = request.store.roadmap, dossier.milestone
    done_on = report.at.astimezone(request.app.zone).date()
    _settle(request, report, is_accepted=True)
    change_status(
        request,
        milestone.id,
        MilestoneStatus.DONE,
        was=(MilestoneStatus.REPORTED,),
        done_on=done_on,
    )
    roadmap.settle_all(milestone.id, by=request.actor.id, now=request.now)
    about = request.audit("milestone reached", **milestone.named)
    opened = rules.opened_by(milestone.id, roadmap.list_all(many=MOST))
    said = views.reached(dossier, opened, on=done_on)
    everybody = roadmap.list_everybody()
    request.notify_all(
        everybody, said, kind="milestone reached", key=about, exclude_id=request.actor.id
    )
    request.give_receipt(said, key=about)
    return show_card(request, milestone.id)


def return_done(request: Request, callback: callbacks.ReturnDone) -> Screen:
    """Ask the organiser what is missing from a milestone reported as done."""
    _pressed(request, callback, Kind.DONE)
    return open_form(request, DONE_RETURNED, subject=callback.milestone_id)


def submit_return(request: Request, draft: Draft) -> Screen:
    """Put the milestone back in progress and send the reason to its owner."""
    milestone, report = _waiting(request, draft.subject, Kind.DONE)
    why = draft.answers["text"]
    _settle(request, report, is_accepted=False, answer=why)
    was = (MilestoneStatus.REPORTED,)
    change_status(request, milestone.id, MilestoneStatus.IN_PROGRESS, was=was)
    return _announce(request, "milestone returned", milestone, "milestone-returned", why=why)


def approve_move(request: Request, callback: callbacks.ApproveMove) -> Screen:
    """Apply the requested due date and notify the owner; the old date stays in the history."""
    dossier, report = _pressed(request, callback, Kind.POSTPONEMENT)
    rules.check_is_open(dossier.milestone)
    _settle(request, report, is_accepted=True)
    return _moved(request, dossier.milestone, report)


def submit_move(request: Request, draft: Draft) -> Screen:
    """Change a due date without approval; notify the owner and the other organisers."""
    report = postponement(request, draft)
    now = request.now
    request.store.roadmap.record(replace(report, settled_at=now, is_accepted=True))
    return _moved(request, request.store.roadmap.get(draft.subject), report, tells_organisers=True)


def _moved(
    request: Request, milestone: Milestone, report: Report, *, tells_organisers: bool = False
) -> Screen:
    new = report.new_due
    if new is None:
        raise LookupError(report.id)
    rules.check_due(new, today=request.today)
    if not request.store.roadmap.move(milestone.id, was_due=milestone.due, due=new):
        raise Refusal("milestone-changed-meanwhile")
    set_reminder(request, milestone.id)
    days = {"was": dated(milestone.due), "new": dated(new)}
    if tells_organisers:
        said, me = views.notice("milestone-moved", milestone, **days), request.actor.id
        about = f"{milestone.id}:{new}:{request.now.isoformat()}"
        request.notify_organisers(said, kind="milestone", key=about, exclude_id=me)
    return _announce(request, "milestone moved", milestone, "milestone-moved", **days)


def refuse_move(request: Request, callback: callbacks.RefuseMove) -> Screen:
    """Ask the organiser why the due date will not change."""
    _pressed(request, callback, Kind.POSTPONEMENT)
    return open_form(request, DUE_KEPT, subject=callback.milestone_id)


def submit_refusal(request: Request, draft: Draft) -> Screen:
    """Reject the requested due date and send the reason to the milestone's owner."""
    milestone, report = _waiting(request, draft.subject, Kind.POSTPONEMENT)
    why = draft.answers["text"]
    _settle(request, report, is_accepted=False, answer=why)
    said = {"why": why, "due": dated(milestone.due)}
    act = "milestone postponement refused"
    return _announce(request, act, milestone, "milestone-not-moved", **said)


def choose_responsible(request: Request, callback: callbacks.ChooseResponsible) -> Screen:
    """List the organisations to which an unfinished milestone can be reassigned."""
    rules.check_is_unfinished(request.store.roadmap.get(callback.milestone_id))
    found = page_of_participants(request, callback.page)
    return views.choose_responsible(found, callback.milestone_id, page=callback.page)


def assign(request: Request, callback: callbacks.Assign) -> Screen:
    """Make another organisation responsible, and notify both it and the previous owner."""
    milestone = request.store.roadmap.get(callback.milestone_id)
    rules.check_is_unfinished(milestone)
    organisation = request.store.organisations.get(callback.organisation_id)
    if not organisation.is_confirmed:
        raise Refusal("participants-none-such")
    if not request.store.roadmap.assign(milestone.id, organisation.id):
        raise Refusal("milestone-theirs-already")
    name = organisation.particulars.short_name
    record_event(request, milestone.id, Kind.ASSIGNED, note=name)
    said = views.notice("milestone-assigned", milestone, name=name, due=dated(milestone.due))
    about = request.audit("milestone assigned", **milestone.named)
    for organisation_id in (milestone.organisation_id, organisation.id):
        _tell_responsible(request, said, organisation_id, about=about)
    return show_card(request, milestone.id)


def reopen(request: Request, callback: callbacks.Reopen) -> Screen:
    """Put a completed milestone back in progress and notify its owner."""
    milestone = request.store.roadmap.get(callback.milestone_id)
    rules.check_may_reopen(milestone)
    was = (MilestoneStatus.DONE,)
    change_status(request, milestone.id, MilestoneStatus.IN_PROGRESS, was=was)
    record_event(request, milestone.id, Kind.REOPENED)
    return _announce(request, "milestone reopened", milestone, "milestone-reopened")


def cancel(request: Request, callback: callbacks.Cancel) -> Screen:
    """Ask for the reason for cancelling an unfinished milestone."""
    _unfinished(request, callback.milestone_id)
    return open_form(request, CANCELLATION, subject=callback.milestone_id)


def _unfinished(request: Request, milestone_id: int) -> Milestone:
    milestone = request.store.roadmap.get(milestone_id)
    rules.check_is_unfinished(milestone)
    return milestone


def warn_of_cancellation(request: Request, draft: Draft) -> Text:
    """Return the confirmation text that names the milestone, its owner and the reason."""
    dossier = request.store.roadmap.get_dossier(draft.subject)
    return Text.of(
        "milestone-cancel-sure",
        number=dossier.milestone.id,
        title=views.titled(dossier.milestone),
        name=dossier.responsible,
        reason=draft.answers["text"],
    )


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Cancel a milestone, close its pending reports and notify its owner.

    It disappears from the roadmap, but its card and history remain.
    """
    milestone = _unfinished(request, draft.subject)
    why = draft.answers["text"]
    change_status(request, milestone.id, MilestoneStatus.CANCELLED, was=UNFINISHED)
    request.store.roadmap.settle_all(milestone.id, by=request.actor.id, now=request.now)
    record_event(request, milestone.id, Kind.CANCELLED, note=why)
    return _announce(request, "milestone cancelled", milestone, "milestone-cancelled", why=why)


def _pressed(request: Request, callback: callbacks.OnReport, kind: Kind) -> tuple[Dossier, Report]:
    """Return the details and the report that a button refers to; refuse if it is answered."""
    dossier = request.store.roadmap.get_dossier(callback.milestone_id)
    report = rules.check_is_waiting(dossier.waiting(kind))
    if report.id != callback.report_id:
        raise Refusal("milestone-report-settled")
    return dossier, report


def _waiting(request: Request, milestone_id: int, kind: Kind) -> tuple[Milestone, Report]:
    dossier = request.store.roadmap.get_dossier(milestone_id)
    return dossier.milestone, rules.check_is_waiting(dossier.waiting(kind))


def _settle(request: Request, report: Report, *, is_accepted: bool, answer: str = "") -> None:
    is_first = request.store.roadmap.settle(
        report.id, is_accepted=is_accepted, by=request.actor.id, now=request.now, answer=answer
    )
    if not is_first:
        raise Refusal("milestone-report-settled")


def _announce(
    request: Request, act: str, milestone: Milestone, key: str, **values: object
) -> Screen:
    """Write the journal entry, notify the milestone's owner and return the card."""
    about = request.audit(act, **milestone.named)
    said = views.notice(key, milestone, **values)
    _tell_responsible(request, said, milestone.organisation_id, about=about)
    return show_card(request, milestone.id)


def _tell_responsible(request: Request, said: Screen, organisation_id: int, *, about: str) -> None:
    request.notify_representatives(
        organisation_id, said, kind="milestone", key=about, exclude_id=request.actor.id
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenMilestone, open_milestone, Permission.SEE_ROADMAP),
        Route(callbacks.OpenHistory, open_history, Permission.SEE_ROADMAP, refresh=open_milestone),
        Route(callbacks.OpenFile, open_file, Permission.SEE_ROADMAP, refresh=open_milestone),
        Route(callbacks.Start, start, Permission.SEE_ROADMAP, refresh=open_milestone),
        Route(callbacks.ReportDone, report_done, Permission.SEE_ROADMAP, refresh=open_milestone),
        Route(
            callbacks.ReportProblem, report_problem, Permission.SEE_ROADMAP, refresh=open_milestone
        ),
        Route(
            callbacks.SolveProblem, solve_problem, Permission.SEE_ROADMAP, refresh=open_milestone
        ),
        Route(callbacks.AskToMove, ask_to_move, Permission.SEE_ROADMAP, refresh=open_milestone),
        Route(callbacks.ConfirmDone, confirm_done, Permission.KEEP_ROADMAP, refresh=open_milestone),
        Route(callbacks.ReturnDone, return_done, Permission.KEEP_ROADMAP, refresh=open_milestone),
        Route(callbacks.ApproveMove, approve_move, Permission.KEEP_ROADMAP, refresh=open_milestone),
        Route(callbacks.RefuseMove, refuse_move, Permission.KEEP_ROADMAP, refresh=open_milestone),
        Route(
            callbacks.ChooseResponsible,
            choose_responsible,
            Permission.KEEP_ROADMAP,
            refresh=open_milestone,
        ),
        Route(callbacks.Assign, assign, Permission.KEEP_ROADMAP, refresh=open_milestone),
        Route(callbacks.Reopen, reopen, Permission.KEEP_ROADMAP, refresh=open_milestone),
        Route(callbacks.Cancel, cancel, Permission.KEEP_ROADMAP, refresh=open_milestone),
    ),
    forms=(
        FormRoute(DONE, Permission.SEE_ROADMAP, submit_done, show_card, precondition=_reportable),
        FormRoute(
            PROBLEM,
            Permission.SEE_ROADMAP,
            submit_problem,
            show_card,
            precondition=_without_problem,
        ),
        FormRoute(
            POSTPONEMENT,
            Permission.SEE_ROADMAP,
            submit_postponement,
            show_card,
            precondition=movable,
        ),
        FormRoute(DONE_RETURNED, Permission.KEEP_ROADMAP, submit_return, show_card),
        FormRoute(MOVE, Permission.KEEP_ROADMAP, submit_move, show_card, precondition=movable),
        FormRoute(DUE_KEPT, Permission.KEEP_ROADMAP, submit_refusal, show_card),
        FormRoute(
            CANCELLATION,
            Permission.KEEP_ROADMAP,
            submit_cancellation,
            show_card,
            warning=warn_of_cancellation,
            precondition=_unfinished,
        ),
    ),
    before_send={
        "milestone": always_send,
        "milestone report": is_report_waiting,
        "milestone reached": always_send,
        "milestones left": ask_still,
    },
    personal_data=(list_own,),
    inquiry_topics={"milestone": Subject(name_subject, callbacks.OpenMilestone)},
    jobs={ORGANISATION_IS_OUT: find_responsible},
)
