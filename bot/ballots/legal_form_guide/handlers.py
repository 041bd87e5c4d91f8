"""Handlers of the reference guide to legal forms."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.legal_form_guide.rules import LegalForm, load_guide
from bot.ballots.overview.views import back_to_ballot_button
from bot.home.menu.views import menu_button
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Facts, Heading, Row, Screen, Table, Text, screen


def show_guide(
    request: Request, callback: callbacks.ShowGuide | callbacks.ShowGuideFromBallot
) -> Screen:
    """List the legal forms that the guide describes."""
    guide, language, ballot_id = load_guide(), request.language, getattr(callback, "ballot_id", 0)

    def to_row(form: LegalForm) -> Row:
        link: Callback = callbacks.ShowLegalForm(guide.forms.index(form))
        if ballot_id:
            link = callbacks.ShowLegalFormFromBallot(ballot_id, guide.forms.index(form))
        details = (Text(f"guide-fit-{form.fit}"), form.fit_reason[language])
        return Row(form.short_name[language], details, link)

    columns = ("guide-column-form", "guide-column-fit", "guide-column-reason")
    return screen(
        Heading(Text("guide")),
        Text("guide-body"),
        Table(guide.forms, to_row, columns, main_columns=2),
        Text.of("as-is", text=guide.disclaimer[language]),
        buttons=[back_to_ballot_button(ballot_id) if ballot_id else menu_button()],
        source=callback,
    )


def show_legal_form(
    request: Request, callback: callbacks.ShowLegalForm | callbacks.ShowLegalFormFromBallot
) -> Screen:
    guide, language, ballot_id = load_guide(), request.language, getattr(callback, "ballot_id", 0)
    if callback.index >= len(guide.forms):
        raise Refusal("guide-no-such-form")
    form = guide.forms[callback.index]
    names = ("pros", "cons", "founders", "governance", "profit", "member_liability", "exit")
    facts = {f"guide-{name}": getattr(form, name)[language] for name in names}
    buttons = [Button(Text("guide-back"), callbacks.ShowGuide()).as_back()]
    if ballot_id:
        forms = Button(Text("guide-back"), callbacks.ShowGuideFromBallot(ballot_id))
        buttons = [forms, back_to_ballot_button(ballot_id)]
    return screen(
        Heading(form.name[language]),
        Text.of("guide-form", fit=Text(f"guide-fit-{form.fit}"), reason=form.fit_reason[language]),
        Facts({**facts, "guide-laws": "; ".join(law[language] for law in form.laws)}),
        Text.of("as-is", text=guide.disclaimer[language]),
        buttons=buttons,
        source=callback,
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowGuide, show_guide, Permission.USE_OWN_DATA),
        Route(callbacks.ShowLegalForm, show_legal_form, Permission.USE_OWN_DATA),
        Route(callbacks.ShowGuideFromBallot, show_guide, Permission.USE_OWN_DATA),
        Route(callbacks.ShowLegalFormFromBallot, show_legal_form, Permission.USE_OWN_DATA),
    )
)
