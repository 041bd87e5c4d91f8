"""Screens of the guide to legal forms."""

from __future__ import annotations

from collections.abc import Callable

from bot.ballots import callbacks
from bot.ballots.legal_form_guide.rules import Both, Guide, LegalForm
from bot.home.menu.views import menu_button
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language
from bot.ui.screen import Button, Screen, Text, in_rows, screen


def to_ballot(ballot_id: int) -> Button:
    return Button(Text("guide-to-ballot"), callbacks.OpenBallot(ballot_id))


def forms(guide: Guide, language: Language, *, ballot_id: int = 0) -> Screen:
    """List the legal forms; a non-zero `ballot_id` adds a button back to that ballot."""
    buttons = [
        Button(_said(form.short_name, language), _page_press(ballot_id)(place))
        for place, form in enumerate(guide.forms)
    ]
    disclaimer = _said(guide.disclaimer, language)
    return screen(Text("guide"), disclaimer, buttons=[*in_rows(buttons), *_out(ballot_id)])


def _page_press(ballot_id: int) -> Callable[[int], Callback]:
    return lambda place: (
        callbacks.OpenFormFor(ballot_id, place) if ballot_id else callbacks.OpenForm(place)
    )


def _out(ballot_id: int) -> list[list[Button]]:
    return [[to_ballot(ballot_id)] if ballot_id else [], [menu_button()]]


def page(guide: Guide, form: LegalForm, language: Language, *, ballot_id: int = 0) -> Screen:
    """Describe one legal form; a non-zero `ballot_id` adds a button back to that ballot."""
    head = Text.of(
        "guide-form",
        name=form.name[language],
        fit=Text(f"guide-fit-{form.fit}"),
        reason=form.fit_reason[language],
    )
    facts = ("pros", "cons", "founders", "governance", "profit", "member_liability", "exit")
    lines = tuple(Text.of(f"guide-{f}", text=getattr(form, f)[language]) for f in facts)
    laws = Text.of("guide-laws", laws="; ".join(law[language] for law in form.laws))
    back = Button(
        Text("guide-back"),
        callbacks.OpenGuideFor(ballot_id) if ballot_id else callbacks.OpenGuide(),
    )
    return screen(
        head,
        Text.of("lines", lines=(*lines, laws)),
        _said(guide.disclaimer, language),
        buttons=[[back], *_out(ballot_id)],
    )


def _said(both: Both, language: Language) -> Text:
    return Text.of("as-is", text=both[language])
