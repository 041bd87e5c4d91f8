"""A milestone's card, and what the responsible report: begun, done, a problem, another date."""

from __future__ import annotations

from datetime import date

from bot.refusal import Refusal
from bot.roadmap.milestones import rules, views
from bot.roadmap.milestones.forms import DONE, MOVE, POSTPONEMENT, PROBLEM
from bot.roadmap.milestones.rules import (
    OPEN,
    Dossier,
    Kind,
    Milestone,
    MilestoneStatus,
    Report,
)
from bot.roadmap.oversight.views import OnMilestone, for_organisers
from bot.roadmap.reminders.rules import next_reminder
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Kept, Route, Subject, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen, Text


def open_milestone(request: Request, press: OnMilestone) -> Screen:
    return show_card(request, press.milestone_id)


def show_card(request: Request, milestone_id: int) -> Screen:
    """Show the card as it is now, with the buttons of whoever looks."""
    dossier = request.store.roadmap.get_dossier(milestone_id)
    is_organiser = request.may(Action.KEEP_ROADMAP)
    may_report = is_organiser or dossier.milestone.organisation_id in _mine(request)
    shown = views.card(dossier, today=request.today, may_report=may_report, may_decide=is_organiser)
    if not is_organiser or dossier.milestone.status not in rules.UNFINISHED:
        return shown
    lost = request.store.silent.list_lost({dossier.milestone.organisation_id})
    return for_organisers(shown, dossier.milestone, lost)


def open_history(request: Request, press: views.OpenHistory) -> Screen:
    dossier = request.store.roadmap.get_dossier(press.milestone_id)
    return views.history(dossier, zone=request.house.zone)


def open_file(request: Request, press: views.OpenFile) -> Screen:
    dossier = _theirs(request, press.milestone_id)
    if dossier.achievement is None or not dossier.achievement.file:
        raise Refusal("milestone-no-file")
    return views.file(dossier.milestone, dossier.achievement)


def start(request: Request, press: views.Start) -> Screen:
    dossier = _theirs(request, press.milestone_id)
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
    request.enter("milestone begun", **milestone.named)
    return show_card(request, milestone.id)


def report_done(request: Request, press: views.ReportDone) -> Screen:
    """Ask what was done."""
    milestone = _reportable(request, press.milestone_id)
    return open_form(request, DONE, subject=milestone.id)


def _reportable(request: Request, milestone_id: int) -> Milestone:
    milestone = _theirs(request, milestone_id).milestone
    rules.check_is_open(milestone)
    return milestone


def submit_done(request: Request, draft: Draft) -> Screen:
    """Report a milestone as done; an organiser has to confirm it."""
    milestone = _reportable(request, draft.subject)
    change_status(request, milestone.id, MilestoneStatus.REPORTED, was=OPEN)
    note, file = draft.answers["done_note"], draft.answers.get("done_file", "")
    report = Report(milestone.id, Kind.DONE, request.actor.id, request.now, note=note, file=file)
    return _bring(request, report, "milestone reported done", "milestone-done-reported")


def report_problem(request: Request, press: views.ReportProblem) -> Screen:
    """Ask what is in the way."""
    milestone = _without_problem(request, press.milestone_id)
    return open_form(request, PROBLEM, subject=milestone.id)


def submit_problem(request: Request, draft: Draft) -> Screen:
    """Bring the problem to the organisers."""
    milestone, note = _without_problem(request, draft.subject), draft.answers["text"]
    report = Report(milestone.id, Kind.PROBLEM, request.actor.id, request.now, note=note)
    return _bring(request, report, "milestone problem reported", "milestone-has-problem")


def solve_problem(request: Request, press: views.SolveProblem) -> Screen:
    dossier = _theirs(request, press.milestone_id)
    problem = rules.check_is_waiting(dossier.waiting(Kind.PROBLEM))
    request.store.roadmap.settle(problem.id, is_accepted=True, by=request.actor.id, now=request.now)
    about = request.enter("milestone problem solved", **dossier.milestone.named)
    said = views.notice("milestone-problem-over", dossier.milestone)
    request.tell_organisers(said, kind="milestone", about=about, but=request.actor.id)
    return show_card(request, dossier.milestone.id)


def ask_to_move(request: Request, press: views.AskToMove) -> Screen:
    """Ask for the new due date and the reason."""
    milestone = movable(request, press.milestone_id)
    form = MOVE if request.may(Action.KEEP_ROADMAP) else POSTPONEMENT
    return open_form(request, form, subject=milestone.id)


def submit_postponement(request: Request, draft: Draft) -> Screen:
    report = postponement(request, draft)
    return _bring(request, report, "milestone postponement asked", "milestone-move-wanted")


def postponement(request: Request, draft: Draft) -> Report:
    """Return what a form says about another due date, if the milestone takes it."""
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
    """Return a milestone about which no problem is reported yet."""
    dossier = _theirs(request, milestone_id)
    rules.check_is_unfinished(dossier.milestone)
    if dossier.waiting(Kind.PROBLEM):
        raise Refusal("milestone-problem-known")
    return dossier.milestone


def movable(request: Request, milestone_id: int) -> Milestone:
    """Return a milestone for which no other due date is asked yet."""
    dossier = _theirs(request, milestone_id)
    rules.check_is_open(dossier.milestone)
    if dossier.waiting(Kind.POSTPONEMENT):
        raise Refusal("milestone-move-waits")
    return dossier.milestone


def _bring(request: Request, report: Report, act: str, key: str) -> Screen:
    """Keep a report and bring it to the organisers; its author gets the card as a receipt."""
    milestone = keep_report(request, report, key)
    about = request.enter(act, **milestone.named)
    return request.give_receipt(show_card(request, milestone.id), about=about)


def keep_report(request: Request, report: Report, key: str) -> Milestone:
    """Keep a report that waits for an answer, and bring it to the other organisers."""
    number = request.store.roadmap.record(report)
    if number is None:
        raise Refusal("milestone-report-waits")
    dossier = request.store.roadmap.get_dossier(report.milestone_id)
    kept, me, subject = dossier.reports[-1], request.actor.id, f"{report.milestone_id}:{number}"
    asked = views.asked(key, dossier, kept, today=request.today)
    request.tell_organisers(asked, kind="milestone report", about=subject, of=me, but=me)
    return dossier.milestone


def is_report_waiting(occasion: Occasion, _person_id: int, about: str) -> bool:
    """Tell whether an organiser still has to answer a report."""
    milestone_id, _, report_id = about.partition(":")
    reports = occasion.store.roadmap.get_dossier(int(milestone_id)).reports
    return any(str(each.id) == report_id and each.settled_at is None for each in reports)


def change_status(
    request: Request,
    milestone_id: int,
    status: MilestoneStatus,
    *,
    was: tuple[MilestoneStatus, ...],
    done_on: date | None = None,
) -> None:
    """Change the status, unless somebody got there first, and set the next reminder."""
    if not request.store.roadmap.change_status(milestone_id, status, was=was, done_on=done_on):
        raise Refusal("milestone-changed-meanwhile")
    set_reminder(request, milestone_id)


def set_reminder(request: Request, milestone_id: int) -> None:
    roadmap = request.store.roadmap
    following = next_reminder(roadmap.get(milestone_id), after=request.local_now)
    roadmap.remind(milestone_id, following)


def record_event(
    request: Request, milestone_id: int, kind: Kind, *, note: str = "", source: str = ""
) -> None:
    """Keep in the history what needs no answer."""
    by, at = request.actor.id, request.now
    event = Report(
        milestone_id, kind, by, at, note=note, source=source, settled_at=at, is_accepted=True
    )
    request.store.roadmap.record(event)


def _theirs(request: Request, milestone_id: int) -> Dossier:
    """Return a milestone of the actor's organisations; an organiser may report on any."""
    dossier = request.store.roadmap.get_dossier(milestone_id)
    if not request.may(Action.KEEP_ROADMAP):
        rules.check_is_theirs(dossier.milestone, _mine(request))
    return dossier


def _mine(request: Request) -> set[int]:
    mine = request.store.organisations.list_of(request.actor.id)
    return {each.id for each in mine if each.is_confirmed}


def list_own(request: Request) -> Kept:
    """Return what the person said or did about milestones."""
    store, zone = request.store.roadmap, request.house.zone
    reports = store.list_reports_by(request.actor.id)
    return Kept(
        "kept-reports", [views.own(store.get(r.milestone_id), r, zone=zone) for r in reports]
    )


def name_subject(request: Request, milestone_id: int) -> Text:
    """Name a milestone to those who may know of it."""
    if not request.may(Action.SEE_ROADMAP):
        raise Refusal("milestone-none-such")
    milestone = request.store.roadmap.get(milestone_id)
    return Text.of("milestone-subject", title=views.titled(milestone))


FEATURE = Feature(
    routes=(
        Route(views.OpenMilestone, open_milestone, Action.SEE_ROADMAP),
        Route(views.OpenHistory, open_history, Action.SEE_ROADMAP, fresh=open_milestone),
        Route(views.OpenFile, open_file, Action.SEE_ROADMAP, fresh=open_milestone),
        Route(views.Start, start, Action.SEE_ROADMAP, fresh=open_milestone),
        Route(views.ReportDone, report_done, Action.SEE_ROADMAP, fresh=open_milestone),
        Route(views.ReportProblem, report_problem, Action.SEE_ROADMAP, fresh=open_milestone),
        Route(views.SolveProblem, solve_problem, Action.SEE_ROADMAP, fresh=open_milestone),
        Route(views.AskToMove, ask_to_move, Action.SEE_ROADMAP, fresh=open_milestone),
    ),
    forms=(
        FormRoute(DONE, Action.SEE_ROADMAP, submit_done, show_card, allows=_reportable),
        FormRoute(PROBLEM, Action.SEE_ROADMAP, submit_problem, show_card, allows=_without_problem),
        FormRoute(POSTPONEMENT, Action.SEE_ROADMAP, submit_postponement, show_card, allows=movable),
    ),
    before_send={"milestone": always, "milestone report": is_report_waiting},
    personal_data=(list_own,),
    inquiry_topics={"milestone": Subject(name_subject, views.OpenMilestone)},
)
