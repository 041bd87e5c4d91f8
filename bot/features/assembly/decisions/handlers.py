"""The register of decisions, its export, and repeals."""

from __future__ import annotations

from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.decisions import dissents, views
from bot.features.assembly.decisions.wording import decision_number, decision_text
from bot.features.assembly.models import ASSEMBLY_ID, Decision
from bot.features.assembly.operations.votes import load_accessible_box
from bot.features.assembly.views import body_name, show_meeting
from bot.framework.feature import Feature, merge_features
from bot.framework.forms.engine import Answers, Form
from bot.framework.forms.questions import pick, picked_ids
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Facts, Heading, Row, Screen, Status, Table, Text, screen
from bot.lib.reports import spreadsheet_writer

REPEALED_BY = "repealed_by"

routes = Routes(Permission.SEE_MEETINGS)


@routes.page(callbacks.ShowDecisions, permission=Permission.READ, path="/decisions")
def show_decisions(request: Request) -> Screen:
    decisions = request.store.decisions.list_all()
    names = {body.id: body_name(body) for body in request.store.bodies.list_all()}

    def to_row(decision: Decision) -> Row:
        source = Text.of(
            "decision-source", number=decision_number(decision), body=names[decision.body_id]
        )
        repealed = Status(Text("decision-repealed"), "bad") if decision.repealed_by_id else None
        link = callbacks.ShowDecision(decision.id)
        return Row(decision_text(decision), [source, repealed], link=link)

    return screen(
        Heading(Text("decisions")),
        Table(decisions, to_row) if decisions else Text("decisions-none"),
        buttons=[
            Button(Text("minutes-all"), callbacks.ShowAllMinutes()),
            Button(Text("form-back"), callbacks.ShowBallots()).as_back(),
        ],
        source=callbacks.ShowDecisions(),
    )


@routes.page(callbacks.ShowDecision, path="/decisions/{}")
def show_decision(request: Request, decision: Decision) -> Screen:
    store = request.store
    ballot, meeting = store.ballots.get(decision.ballot_id), store.meetings.get(decision.meeting_id)
    repeal = store.decisions.get(decision.repealed_by_id) if decision.repealed_by_id else None
    facts = {
        "decision-body": body_name(store.bodies.get(decision.body_id)),
        "decision-legal-force": Text(f"decision-force-{ballot.terms.legal_force}"),
        "decision-repealed-by": decision_number(repeal) if repeal else None,
    }
    extract = Button(Text("decision-extract"), callbacks.GetExtract(ballot.agenda_item_id))
    back = callbacks.ShowDecisions() if request.has_permission(Permission.READ) else None
    return screen(
        Heading(Text.of("decision-title", number=decision_number(decision))),
        decision_text(decision),
        Facts(facts),
        *views.dissent_blocks(request, ballot),
        buttons=[
            Button(Text("decision-ballot"), callbacks.ShowBallot(ballot.id)),
            Button(Text("decision-minutes"), callbacks.ShowMinutes(meeting.id)),
            extract if store.minutes.find_latest(meeting.id) else None,
            Button(Text("decision-repealing"), callbacks.ShowDecision(repeal.id))
            if repeal
            else None,
            *views.dissent_buttons(request, ballot, load_accessible_box(request, ballot)),
            _repeal_button(request, decision) if request.actor.is_organiser else None,
            Button(Text("form-back"), back or show_meeting(meeting)).as_back(),
        ],
        source=callbacks.ShowDecision(decision.id),
    )


def _repeal_button(request: Request, decision: Decision) -> Button | None:
    if decision.repealed_by_id:
        return Button(Text("decision-undo-repeal"), callbacks.UndoRepeal(decision.id))
    repeal = Button(Text("decision-repeal"), callbacks.RepealDecision(decision.id))
    return repeal if _list_later(request, decision.id) else None


def _list_later(context: Context, decision_id: int) -> dict[int, str]:
    """Return the later decisions of the same body or of the general assembly, the latest first."""
    decision = context.store.decisions.get(decision_id)
    return {
        each.id: f"{each.number}/{each.year}: {each.question}"
        for each in context.store.decisions.list_all()
        if (each.decided_on, each.id) > (decision.decided_on, decision.id)
        and each.body_id in {decision.body_id, ASSEMBLY_ID}
    }


REPEAL_FORM = Form("repeal", (pick(REPEALED_BY, subject_options=_list_later),))


def describe_repeal(request: Request, answers: Answers) -> Text:
    [repealed_by_id] = picked_ids(answers[REPEALED_BY])
    later = request.store.decisions.get(repealed_by_id)
    return Text.of("decision-repeal-sure", number=decision_number(later), text=decision_text(later))


@routes.form(
    callbacks.RepealDecision,
    REPEAL_FORM,
    permission=Permission.MANAGE,
    refresh=show_decision,
    preview=describe_repeal,
)
def repeal_decision(request: Request, decision: Decision, answers: Answers) -> Screen:
    [repealed_by_id] = picked_ids(answers[REPEALED_BY])
    return _save_repeal(request, decision, repealed_by_id)


@routes.button(callbacks.UndoRepeal, permission=Permission.MANAGE, refresh=show_decision)
def undo_repeal(request: Request, decision: Decision) -> Screen:
    return _save_repeal(request, decision, None)


def _save_repeal(request: Request, decision: Decision, repealed_by_id: int | None) -> Screen:
    request.store.decisions.save_repeal(decision.id, repealed_by_id)
    request.audit("repeal saved", decision=decision.id, repealed_by=repealed_by_id)
    return show_decision(request, request.store.decisions.get(decision.id))


def export_decisions(context: Context, language: Language) -> spreadsheet_writer.Table:
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    decisions = {each.id: each for each in context.store.decisions.list_all()}
    names = {body.id: body_name(body) for body in context.store.bodies.list_all()}
    rows = tuple(
        (
            str(each.number),
            each.decided_on,
            translate(Text.of("as-is", text=names[each.body_id])),
            translate(decision_text(each)),
            translate(decision_number(decisions[each.repealed_by_id]))
            if each.repealed_by_id
            else "",
        )
        for each in decisions.values()
    )
    columns = ("number", "date", "body", "text", "repealed-by")
    header = tuple(translate(Text(f"table-decision-{column}")) for column in columns)
    title = translate(Text("table-decisions"))
    return spreadsheet_writer.Table(title, header, rows, context.local_now)


_HOOKS = Feature(exports={"decisions": export_decisions})
FEATURE = merge_features([routes.feature(hooks=_HOOKS), dissents.FEATURE])
