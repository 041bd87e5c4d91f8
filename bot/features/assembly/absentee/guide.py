"""The guide to legal forms, and the ready-made ballot on them."""

from __future__ import annotations

from bot.features.assembly import callbacks
from bot.features.assembly.absentee.legal_forms import LegalForm, Suitability, load_guide
from bot.features.assembly.absentee.proposals import propose
from bot.features.assembly.models import LEGAL_FORM_KEYS, Ballot, BallotKind, Option
from bot.features.roadmap.rules import LEGAL_FORM_CODE
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Facts, Heading, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal

_SUITABILITY_LABELS = {
    Suitability.HIGH: Text("guide-fit-high"),
    Suitability.MEDIUM: Text("guide-fit-medium"),
    Suitability.LOW: Text("guide-fit-low"),
    Suitability.NONE: Text("guide-fit-none"),
}
_OPTION_TITLES = {
    "association": Text("guide-option-association"),
    "ano": Text("guide-option-ano"),
    "ooo": Text("guide-option-ooo"),
    "nao": Text("guide-option-nao"),
    "fund": Text("guide-option-fund"),
    "economic_partnership": Text("guide-option-economic_partnership"),
    "existing_organisation": Text("guide-option-existing_organisation"),
    "other": Text("guide-option-other"),
}
"""The title of each of `LEGAL_FORM_KEYS` in the ready-made ballot."""

routes = Routes(Permission.READ, section=callbacks.ShowBallots)


@routes.page(callbacks.ShowGuide, path="/legal-forms")
def show_guide(request: Request) -> Screen:
    guide = load_guide()
    language = request.language

    def to_row(form: LegalForm) -> Row:
        details = (_SUITABILITY_LABELS[form.fit], form.fit_reason[language])
        link = callbacks.ShowLegalForm(guide.forms.index(form))
        return Row(form.short_name[language], details, link)

    columns = ("guide-column-form", "guide-column-fit", "guide-column-reason")
    buttons = []
    if request.actor.is_organiser:
        put_to_vote = Button(Text("guide-put-to-vote"), callbacks.NewLegalFormBallot())
        buttons.append(put_to_vote.as_primary())
    buttons.append(Button(Text("menu-ballots"), callbacks.ShowBallots()).as_back())
    return screen(
        Heading(Text("guide")),
        Text("guide-body"),
        Table(guide.forms, to_row, columns, main_columns=2),
        Text.of("as-is", text=guide.disclaimer[language]),
        buttons=buttons,
        source=callbacks.ShowGuide(),
    )


@routes.page(callbacks.ShowLegalForm, path="/legal-forms/{}")
def show_legal_form(request: Request, index: int) -> Screen:
    guide = load_guide()
    language = request.language
    if index >= len(guide.forms):
        raise Refusal("button-expired")
    form = guide.forms[index]
    facts = {
        "guide-pros": form.pros[language],
        "guide-cons": form.cons[language],
        "guide-founders": form.founders[language],
        "guide-governance": form.governance[language],
        "guide-profit": form.profit[language],
        "guide-member_liability": form.member_liability[language],
        "guide-exit": form.exit[language],
        "guide-laws": "; ".join(law[language] for law in form.laws),
    }
    return screen(
        Heading(form.name[language]),
        Text.of("guide-form", fit=_SUITABILITY_LABELS[form.fit], reason=form.fit_reason[language]),
        Facts(facts),
        Text.of("as-is", text=guide.disclaimer[language]),
        buttons=[Button(Text("guide-back"), callbacks.ShowGuide()).as_back()],
        source=callbacks.ShowLegalForm(index),
    )


@routes.button(callbacks.NewLegalFormBallot, permission=Permission.MANAGE, refresh=show_guide)
def propose_legal_forms(request: Request) -> Screen:
    translate = request.app.in_default_language
    options = tuple(Option(key, translate(_OPTION_TITLES[key])) for key in LEGAL_FORM_KEYS)
    question = translate(Text("guide-question"))
    ballot = Ballot(
        question=question,
        kind=BallotKind.CHOICE,
        options=options,
        milestone_id=request.store.action_items.find_id_by_code(LEGAL_FORM_CODE),
    )
    return propose(request, ballot)


FEATURE = routes.feature()
