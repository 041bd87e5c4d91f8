"""The routes of the register of decisions, its export, repeals and completed milestones."""

from __future__ import annotations

from functools import partial

from bot.features.assembly import callbacks
from bot.features.assembly.models import ASSEMBLY_ID, Body, Decision, LegalForce, Meeting
from bot.features.assembly.policies import DECISION_POLICY
from bot.features.decisions import dissents, milestones, page, register
from bot.features.decisions.callbacks import (
    ChooseCompletingDecision,
    CompleteMilestone,
    RepealDecision,
    UndoRepeal,
)
from bot.features.decisions.wording import (
    citation,
    decision_source,
    decision_text,
    get_legal_force,
    minutes_and_clause,
)
from bot.features.roadmap import news
from bot.features.roadmap.services import label_confirmation
from bot.framework.feature import Feature, MenuSection, merge_features
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.questions import in_user_language, pick, picked_ids
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Marker,
    Row,
    Screen,
    Text,
)
from bot.lib.reports import spreadsheet_writer

REPEALED_BY = "repealed_by"

_EXPORT_COLUMNS = (
    Text("table-decision-number"),
    Text("table-decision-date"),
    Text("table-decision-body"),
    Text("table-decision-text"),
    Text("table-decision-repealed-by"),
)

routes = Routes(Permission.SEE_MEETINGS, section=callbacks.ShowDecisions, marker=Marker.DOCUMENT)
routes.tab(
    MenuSection.DECISIONS,
    callbacks.ShowDecisions(),
    "menu-decisions",
    1,
    permission=Permission.READ,
)


@routes.page(callbacks.ShowDecisions, permission=Permission.READ, path="/decisions")
def show_decisions(request: Request) -> Screen:
    return register.register_screen(request)


@routes.page(callbacks.ShowBodyDecisions, permission=Permission.READ, path="/bodies/{}/decisions")
def show_body_decisions(request: Request, body: Body) -> Screen:
    return register.register_screen(request, body)


@routes.page(callbacks.ShowDecision, path="/decisions/{}")
def show_decision(request: Request, decision: Decision) -> Screen:
    return page.decision_screen(request, decision, _repeal_button(request, decision))


def cite_decision(context: Context, decision_id: int) -> Row:
    decision = context.store.decisions.get(decision_id)
    link = callbacks.ShowDecision(decision.id)
    words = decision_text(decision)
    if get_legal_force(context, decision) is LegalForce.ADVISORY:
        words = Text.of("resolution-advisory", text=words)
    return Row(citation(context, decision), [words], link)


@routes.page(ChooseCompletingDecision, permission=Permission.MANAGE, path="/minutes/{}/milestone")
def show_completing_decisions(request: Request, minutes: Meeting) -> Screen:
    return milestones.choice_screen(request, minutes)


@routes.form(
    CompleteMilestone,
    milestones.FORM,
    permission=Permission.MANAGE,
    refresh=show_decision,
    initial=milestones.propose_day,
    preview=milestones.review,
    submit_label=label_confirmation,
    sending_jobs=[news.JOB],
)
def submit_milestone(request: Request, decision: Decision, answers: Answers) -> Screen:
    return milestones.mark(request, decision, answers)


def _repeal_button(request: Request, decision: Decision) -> Button | None:
    if not request.actor.is_organiser:
        return None
    if decision.repealed_by_id:
        return Button(Text("decision-undo-repeal"), UndoRepeal(decision.id))
    if _list_repealing(request, decision):
        return Button(Text("decision-repeal"), RepealDecision(decision.id))
    return None


def _list_repealing(context: Context, decision: Decision) -> list[int]:
    """Return the ids of the decisions that can repeal this one, the latest first.

    Those are the later decisions of the same body or of the general assembly. What was voted on
    can only be repealed by another vote.
    """
    candidates = []
    for other in context.store.decisions.list_entries():
        is_later = (other.decided_on, other.id) > (decision.decided_on, decision.id)
        if other.meeting_id == decision.meeting_id:
            is_later = other.position > decision.position
        is_strong_enough = other.is_voted or decision.ballot is None
        if is_later and is_strong_enough and other.body_id in {decision.body_id, ASSEMBLY_ID}:
            candidates.append(other.id)
    return candidates


def _list_later_decisions(context: Context, decision_id: int) -> dict[int, str]:
    """Return {id: label} of the decisions that can repeal this one."""
    labels = {}
    ids = _list_repealing(context, context.store.decisions.get(decision_id))
    for other in context.store.decisions.get_many(ids).values():
        words = in_user_language(context, decision_text(other))
        labels[other.id] = f"{other.decided_on:%d.%m.%Y}: {' '.join(words.split())}"
    return labels


REPEAL_FORM = Form("repeal", (pick(REPEALED_BY, subject_options=_list_later_decisions),))


def describe_repeal(request: Request, answers: Answers) -> Text:
    [repealed_by_id] = picked_ids(answers[REPEALED_BY])
    later = request.store.decisions.get(repealed_by_id)
    return Text.of("decision-repeal-sure", text=decision_text(later), source=decision_source(later))


@routes.form(
    RepealDecision,
    REPEAL_FORM,
    permission=Permission.MANAGE,
    refresh=show_decision,
    preview=describe_repeal,
)
def repeal_decision(request: Request, decision: Decision, answers: Answers) -> Screen:
    [repealed_by_id] = picked_ids(answers[REPEALED_BY])
    return _save_repeal(request, decision, repealed_by_id)


def _list_repeal(_request: Request, decision: Decision) -> list[int | None]:
    return [decision.repealed_by_id]


@routes.button(
    UndoRepeal, permission=Permission.MANAGE, refresh=show_decision, rests_on=_list_repeal
)
def undo_repeal(request: Request, decision: Decision) -> Screen:
    return _save_repeal(request, decision, None)


def _save_repeal(request: Request, decision: Decision, repealed_by_id: int | None) -> Screen:
    request.store.decisions.save_repeal(decision.id, repealed_by_id)
    request.audit("repeal saved", decision=decision.id, repealed_by=repealed_by_id)
    for milestone in request.store.action_items.list_milestones():
        if milestone.decision_id == decision.id:
            request.redraw_cards(milestone)
    return show_decision(request, request.store.decisions.get(decision.id))


def export_decisions(context: Context, language: Language) -> spreadsheet_writer.Table:
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    decisions = {decision.id: decision for decision in context.store.decisions.list_all()}
    rows = []
    for decision in decisions.values():
        body = decision.body or translate(Text("body-assembly"))
        text = translate(decision_text(decision))
        repealed_by = ""
        if decision.repealed_by_id is not None:
            repealed_by = translate(citation(context, decisions[decision.repealed_by_id]))
        source = translate(minutes_and_clause(decision))
        rows.append((source, decision.decided_on, body, text, repealed_by))
    header = tuple(translate(column) for column in _EXPORT_COLUMNS)
    title = translate(Text("table-decisions"))
    return spreadsheet_writer.Table(title, header, tuple(rows), context.local_now)


_HOOKS = Feature(
    policies={"decision": DECISION_POLICY},
    exports={register.EXPORT_NAME: export_decisions},
    citations={"decision": cite_decision},
)
FEATURE = merge_features([routes.feature(hooks=_HOOKS), dissents.FEATURE])
