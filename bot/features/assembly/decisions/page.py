"""The screen of one decision: its words, how it was taken, and the dissents from it."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.counting.rules import count_totals
from bot.features.assembly.decisions import views, wording
from bot.features.assembly.models import AgendaItem, Ballot, Decision, Dissent, LegalForce
from bot.features.assembly.operations.votes import load_accessible_box
from bot.features.assembly.views import show_meeting
from bot.framework.callbacks import Callback
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Meta,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)

_LEGAL_FORCE_SENTENCES = {
    LegalForce.ADVISORY: Text("decision-force-advisory"),
    LegalForce.FOUNDING_PREPARATORY: Text("decision-force-founding_preparatory"),
    LegalForce.STATUTORY: Text("decision-force-statutory"),
}


def decision_screen(request: Request, decision: Decision, repeal_button: Button | None) -> Screen:
    store = request.store
    blocks: list[Block] = [_heading(decision)]
    if decision.repealed_by_id is not None:
        blocks.append(_repeal_callout(request, store.decisions.get(decision.repealed_by_id)))
    blocks.append(_adoption_callout(request, decision))

    subject: Ballot | AgendaItem
    buttons: list[Button | None] = []
    if ballot := decision.ballot:
        subject = ballot
        buttons += views.dissent_buttons(request, ballot, load_accessible_box(request, ballot))
    else:
        subject = store.agenda.get(decision.agenda_item_id)
        buttons += views.item_dissent_buttons(request, subject)
    dissents = views.list_dissents(request, subject)
    blocks.append(Table(dissents, _dissent_row, caption=Text("decision-dissents")))

    back: Callback = callbacks.ShowDecisions()
    if not request.has_permission(Permission.READ):
        back = show_meeting(store.meetings.get(decision.meeting_id))
    buttons = [repeal_button, *buttons, Button(Text("form-back"), back).as_back()]
    return screen(*blocks, buttons=buttons, source=callbacks.ShowDecision(decision.id))


def _heading(decision: Decision) -> Heading:
    badge = None
    if decision.repealed_by_id:
        badge = Status(Text("decision-repealed"))
    return Heading(
        wording.decision_title(decision),
        eyebrow=Text.of("decision-title", day=decision.decided_on),
        status=badge,
        meta=[
            Meta(Icon.BODY, decision.body or Text("body-assembly")),
            Meta(Icon.FILE, Capitalised(wording.minutes_and_clause(decision))),
        ],
    )


def _repeal_callout(request: Request, repealing: Decision) -> Callout:
    return Callout(
        "warning",
        Text("decision-is-repealed"),
        text=Text.of("decision-repealed-by", source=wording.citation(request, repealing)),
        buttons=[Button(Text("decision-repealing"), callbacks.ShowDecision(repealing.id))],
    )


def _adoption_callout(request: Request, decision: Decision) -> Callout:
    """Say how the decision was taken, with the way to its papers and its ballot."""
    buttons = []
    if decision.clause:
        extract = Button(Text("decision-extract"), callbacks.GetExtract(decision.agenda_item_id))
        buttons.append(extract.as_primary())
    buttons.append(Button(Text("decision-minutes"), callbacks.ShowMinutes(decision.meeting_id)))

    if ballot := decision.ballot:
        totals = request.store.votes.load_totals([ballot.id])[ballot.id]
        outcome = wording.outcome_text(ballot, count_totals(ballot, totals))
        title = Text.of("decision-adopted", outcome=outcome)
        text = _LEGAL_FORCE_SENTENCES[ballot.terms.legal_force]
        buttons.append(Button(Text("decision-ballot"), callbacks.ShowBallot(ballot.id)))
    else:
        title = Text("decision-adopted-without-vote")
        text = Text("decision-typed-is-signed")
    if decision.repealed_by_id:
        return Callout("neutral", title, text=text, buttons=buttons)
    return Callout("good", title, text=text, buttons=buttons)


def _dissent_row(dissent: Dissent) -> Row:
    note = None
    if dissent.is_entered:
        note = Text("dissent-is-entered")
    lead = Avatar(dissent.organisation, is_organisation=True)
    return Row(dissent.organisation, [dissent.text, note], lead=lead)
