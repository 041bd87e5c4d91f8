"""The screen of one decision: its words, how it was taken, and the dissents from it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Ballot, Decision, Dissent, LegalForce
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.votes import load_own_box
from bot.features.assembly.views import altered_callout, show_meeting
from bot.features.decisions import milestones, views, wording
from bot.framework.callbacks import Callback
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Figure,
    Figures,
    Heading,
    Icon,
    Meta,
    NotInChat,
    Quoted,
    Row,
    Screen,
    Status,
    Table,
    Text,
    lines,
    screen,
)

_LEGAL_FORCE_SENTENCES = {
    LegalForce.ADVISORY: Text("decision-force-advisory"),
    LegalForce.FOUNDING_PREPARATORY: Text("decision-force-founding_preparatory"),
    LegalForce.STATUTORY: Text("decision-force-statutory"),
}


def decision_screen(request: Request, decision: Decision, repeal_button: Button | None) -> Screen:
    store = request.store
    heading = _heading(decision)
    blocks: list[Block] = [ChatOnly(lines(heading.eyebrow)), heading]
    if decision.repealed_by_id is not None:
        blocks.append(_repeal_callout(request, store.decisions.get(decision.repealed_by_id)))
    blocks.append(_adoption_callout(request, decision))
    blocks += milestones.milestone_callouts(request, decision)

    subject: Ballot | AgendaItem
    if ballot := decision.ballot:
        subject = ballot
        blocks += _vote_blocks(request, ballot)
        box = load_own_box(request, ballot)
        dissent_buttons = views.dissent_buttons(request, ballot, box)
    else:
        subject = store.agenda.get(decision.agenda_item_id)
        dissent_buttons = views.item_dissent_buttons(request, subject)
    dissents = views.list_dissents(request, subject)
    blocks.append(NotInChat(_dissent_aside(dissents, dissent_buttons)))
    blocks.append(ChatOnly(Quoted(*map(views.dissent_text, dissents))))

    back: Callback = callbacks.ShowDecisions()
    if not request.has_permission(Permission.READ):
        back = show_meeting(store.meetings.get(decision.meeting_id))
    buttons = [*dissent_buttons, repeal_button, Button(Text("form-back"), back).as_back()]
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
    """Say how the decision was taken, with the way to its papers."""
    buttons = []
    if decision.clause:
        extract = Button(Text("decision-extract"), callbacks.GetExtract(decision.agenda_item_id))
        buttons.append(extract.as_primary())
    buttons.append(Button(Text("decision-minutes"), callbacks.ShowMinutes(decision.meeting_id)))

    title = Text("decision-adopted") if decision.ballot else Text("decision-adopted-without-vote")
    text = _LEGAL_FORCE_SENTENCES[wording.get_legal_force(request, decision)]
    if decision.repealed_by_id:
        return Callout("neutral", title, text=text, buttons=buttons)
    return Callout("good", title, text=text, buttons=buttons)


def _vote_blocks(request: Request, ballot: Ballot) -> list[Block]:
    """Return the main numbers of the vote. The ballot's own screen has the rest."""
    if ballot.mismatches:
        return [altered_callout()]
    outcome = ballots.count(request, ballot)
    figures = []
    if not ballot.has_selection:
        figures.append(_share(Text("decision-for"), outcome.leader_votes, outcome.took_part))
    figures.append(_share(Text("decision-took-part"), outcome.took_part, outcome.eligible))
    link = Button(Text("decision-ballot"), callbacks.ShowBallot(ballot.id))
    return [Heading(Text("decision-vote"), link=link), Figures(figures)]


def _share(label: Text, count: int, total: int) -> Figure:
    return Figure(label, count, unit=Text.of("of-total", total=total), done=count, total=total)


def _dissent_aside(dissents: Sequence[Dissent], buttons: Sequence[Button]) -> Aside:
    """Return the dissents. The first of `buttons`, if the user has any, adds one."""
    if not (dissents or buttons):
        return Aside()
    caption = Heading(Text("decision-dissents"))
    if buttons:
        caption = replace(caption, link=replace(buttons[0], label=Text("decision-add-dissent")))
    if not dissents:
        return Aside(caption, Text("decision-no-dissents"))
    return Aside(caption, Table(dissents, _dissent_row))


def _dissent_row(dissent: Dissent) -> Row:
    note = None
    if dissent.is_entered:
        note = Text("dissent-is-entered")
    lead = Avatar(dissent.organisation, is_organisation=True)
    return Row(dissent.organisation, [dissent.text, note], lead=lead)
