"""What organisers do with milestones: confirm, move, give to another, reopen, cancel."""

from __future__ import annotations

from dataclasses import replace

from bot.people.organisations.rules import ORGANISATION_IS_OUT
from bot.people.participants.handlers import page_of_participants
from bot.refusal import Refusal
from bot.roadmap.lists.rules import MOST
from bot.roadmap.milestones import rules
from bot.roadmap.milestones.forms import MOVE
from bot.roadmap.milestones.handlers import (
    change_status,
    movable,
    open_milestone,
    postponement,
    record_event,
    set_reminder,
    show_card,
)
from bot.roadmap.milestones.rules import (
    UNFINISHED,
    Dossier,
    Kind,
    Milestone,
    MilestoneStatus,
    Report,
)
from bot.roadmap.milestones.views import notice, reached, titled
from bot.roadmap.oversight import views
from bot.roadmap.oversight.due_work import ask_still, find_responsible
from bot.roadmap.oversight.forms import CANCELLATION, DONE_RETURNED, DUE_KEPT
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen, Text, dated


def confirm_done(request: Request, press: views.ConfirmDone) -> Screen:
    """Confirm that a milestone is done, and tell the whole cluster."""
    dossier, report = _pressed(request, press, Kind.DONE)
    roadmap, milestone = request.store.roadmap, dossier.milestone
    done_on = report.at.astimezone(request.house.zone).date()
    _settle(request, report, is_accepted=True)
    change_status(
        request,
        milestone.id,
        MilestoneStatus.DONE,
        was=(MilestoneStatus.REPORTED,),
        done_on=done_on,
    )
    roadmap.settle_all(milestone.id, by=request.actor.id, now=request.now)
    about = request.enter("milestone reached", **milestone.named)
    opened = rules.opened_by(milestone.id, roadmap.list_all(many=MOST))
    said = reached(dossier, opened, on=done_on)
    everybody = roadmap.list_everybody()
    request.tell_all(everybody, said, kind="milestone reached", about=about, but=request.actor.id)
    request.give_receipt(said, about=about)
    return show_card(request, milestone.id)


def return_done(request: Request, press: views.ReturnDone) -> Screen:
    """Ask what is missing."""
    _pressed(request, press, Kind.DONE)
    return open_form(request, DONE_RETURNED, subject=press.milestone_id)


def submit_return(request: Request, draft: Draft) -> Screen:
    milestone, report = _waiting(request, draft.subject, Kind.DONE)
    why = draft.answers["text"]
    _settle(request, report, is_accepted=False, answer=why)
    was = (MilestoneStatus.REPORTED,)
    change_status(request, milestone.id, MilestoneStatus.IN_PROGRESS, was=was)
    return _announce(request, "milestone returned", milestone, "milestone-returned", why=why)


def approve_move(request: Request, press: views.ApproveMove) -> Screen:
    """Approve the new due date; the history keeps the old one."""
    dossier, report = _pressed(request, press, Kind.POSTPONEMENT)
    rules.check_is_open(dossier.milestone)
    _settle(request, report, is_accepted=True)
    return _moved(request, dossier.milestone, report)


def submit_move(request: Request, draft: Draft) -> Screen:
    """Move a due date at once; the other organisers hear of it, too."""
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
        said, me = notice("milestone-moved", milestone, **days), request.actor.id
        about = f"{milestone.id}:{new}:{request.now.isoformat()}"
        request.tell_organisers(said, kind="milestone", about=about, but=me)
    return _announce(request, "milestone moved", milestone, "milestone-moved", **days)


def refuse_move(request: Request, press: views.RefuseMove) -> Screen:
    """Ask why the due date stays."""
    _pressed(request, press, Kind.POSTPONEMENT)
    return open_form(request, DUE_KEPT, subject=press.milestone_id)


def submit_refusal(request: Request, draft: Draft) -> Screen:
    """Keep the due date, and tell the responsible why."""
    milestone, report = _waiting(request, draft.subject, Kind.POSTPONEMENT)
    why = draft.answers["text"]
    _settle(request, report, is_accepted=False, answer=why)
    said = {"why": why, "due": dated(milestone.due)}
    act = "milestone postponement refused"
    return _announce(request, act, milestone, "milestone-not-moved", **said)


def choose_responsible(request: Request, press: views.ChooseResponsible) -> Screen:
    rules.check_is_unfinished(request.store.roadmap.get(press.milestone_id))
    found = page_of_participants(request, press.page)
    return views.choose_responsible(found, press.milestone_id, page=press.page)


def assign(request: Request, press: views.Assign) -> Screen:
    """Make another organisation responsible; the old one and the new one are told."""
    milestone = request.store.roadmap.get(press.milestone_id)
    rules.check_is_unfinished(milestone)
    organisation = request.store.organisations.get(press.organisation_id)
    if not organisation.is_confirmed:
        raise Refusal("participants-none-such")
    if not request.store.roadmap.assign(milestone.id, organisation.id):
        raise Refusal("milestone-theirs-already")
    name = organisation.particulars.short_name
    record_event(request, milestone.id, Kind.ASSIGNED, note=name)
    said = notice("milestone-assigned", milestone, name=name, due=dated(milestone.due))
    about = request.enter("milestone assigned", **milestone.named)
    for organisation_id in (milestone.organisation_id, organisation.id):
        _tell_responsible(request, said, organisation_id, about=about)
    return show_card(request, milestone.id)


def reopen(request: Request, press: views.Reopen) -> Screen:
    milestone = request.store.roadmap.get(press.milestone_id)
    rules.check_may_reopen(milestone)
    was = (MilestoneStatus.DONE,)
    change_status(request, milestone.id, MilestoneStatus.IN_PROGRESS, was=was)
    record_event(request, milestone.id, Kind.REOPENED)
    return _announce(request, "milestone reopened", milestone, "milestone-reopened")


def cancel(request: Request, press: views.Cancel) -> Screen:
    """Ask for the reason of a cancellation."""
    _unfinished(request, press.milestone_id)
    return open_form(request, CANCELLATION, subject=press.milestone_id)


def _unfinished(request: Request, milestone_id: int) -> Milestone:
    milestone = request.store.roadmap.get(milestone_id)
    rules.check_is_unfinished(milestone)
    return milestone


def warn_of_cancellation(request: Request, draft: Draft) -> Text:
    dossier = request.store.roadmap.get_dossier(draft.subject)
    return Text.of(
        "milestone-cancel-sure",
        number=dossier.milestone.id,
        title=titled(dossier.milestone),
        name=dossier.responsible,
        reason=draft.answers["text"],
    )


def submit_cancellation(request: Request, draft: Draft) -> Screen:
    """Take a milestone off the road map; its card and history stay."""
    milestone = _unfinished(request, draft.subject)
    why = draft.answers["text"]
    change_status(request, milestone.id, MilestoneStatus.CANCELLED, was=UNFINISHED)
    request.store.roadmap.settle_all(milestone.id, by=request.actor.id, now=request.now)
    record_event(request, milestone.id, Kind.CANCELLED, note=why)
    return _announce(request, "milestone cancelled", milestone, "milestone-cancelled", why=why)


def _pressed(request: Request, press: views.OnReport, kind: Kind) -> tuple[Dossier, Report]:
    """Return the report to which the pressed button belongs, if it still waits."""
    dossier = request.store.roadmap.get_dossier(press.milestone_id)
    report = rules.check_is_waiting(dossier.waiting(kind))
    if report.id != press.report_id:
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
    """Enter a decision into the journal, tell the responsible of it, and show the card."""
    about = request.enter(act, **milestone.named)
    said = notice(key, milestone, **values)
    _tell_responsible(request, said, milestone.organisation_id, about=about)
    return show_card(request, milestone.id)


def _tell_responsible(request: Request, said: Screen, organisation_id: int, *, about: str) -> None:
    request.tell_representatives(
        organisation_id, said, kind="milestone", about=about, but=request.actor.id
    )


FEATURE = Feature(
    routes=(
        Route(views.ConfirmDone, confirm_done, Action.KEEP_ROADMAP, fresh=open_milestone),
        Route(views.ReturnDone, return_done, Action.KEEP_ROADMAP, fresh=open_milestone),
        Route(views.ApproveMove, approve_move, Action.KEEP_ROADMAP, fresh=open_milestone),
        Route(views.RefuseMove, refuse_move, Action.KEEP_ROADMAP, fresh=open_milestone),
        Route(
            views.ChooseResponsible, choose_responsible, Action.KEEP_ROADMAP, fresh=open_milestone
        ),
        Route(views.Assign, assign, Action.KEEP_ROADMAP, fresh=open_milestone),
        Route(views.Reopen, reopen, Action.KEEP_ROADMAP, fresh=open_milestone),
        Route(views.Cancel, cancel, Action.KEEP_ROADMAP, fresh=open_milestone),
    ),
    forms=(
        FormRoute(DONE_RETURNED, Action.KEEP_ROADMAP, submit_return, show_card),
        FormRoute(MOVE, Action.KEEP_ROADMAP, submit_move, show_card, allows=movable),
        FormRoute(DUE_KEPT, Action.KEEP_ROADMAP, submit_refusal, show_card),
        FormRoute(
            CANCELLATION,
            Action.KEEP_ROADMAP,
            submit_cancellation,
            show_card,
            warns=warn_of_cancellation,
            allows=_unfinished,
        ),
    ),
    before_send={"milestone reached": always, "milestones left": ask_still},
    jobs={ORGANISATION_IS_OUT: find_responsible},
)
