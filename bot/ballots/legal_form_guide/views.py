"""Screens of the guide to legal forms."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.legal_form_guide.rules import Guide, LegalForm, Translations
from bot.home.menu.views import menu_button
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language
from bot.ui.screen import Button, Screen, Text, button_rows, screen


def back_to_ballot_button(ballot_id: int) -> Button:
    return Button(Text("guide-to-ballot"), callbacks.ShowBallot(ballot_id))


def guide_screen(guide: Guide, language: Language, *, ballot_id: int = 0) -> Screen:
    """List the legal forms; a non-zero `ballot_id` adds a button back to that ballot."""
    buttons = [
        Button(_localised_text(form.short_name, language), _form_callback(ballot_id, index))
        for index, form in enumerate(guide.forms)
    ]
    disclaimer = _localised_text(guide.disclaimer, language)
    rows = [*button_rows(buttons), *_navigation_rows(ballot_id)]
    return screen(Text("guide"), disclaimer, buttons=rows)


def _form_callback(ballot_id: int, index: int) -> Callback:
    if ballot_id:
        return callbacks.ShowLegalFormFromBallot(ballot_id, index)
    return callbacks.ShowLegalForm(index)


def _navigation_rows(ballot_id: int) -> list[list[Button]]:
    return [[back_to_ballot_button(ballot_id)] if ballot_id else [], [menu_button()]]


def legal_form_screen(
    guide: Guide, form: LegalForm, language: Language, *, ballot_id: int = 0
) -> Screen:
    """Describe one legal form; a non-zero `ballot_id` adds a button back to that ballot."""
    fit = Text(f"guide-fit-{form.fit}")
    reason = form.fit_reason[language]
    heading = Text.of("guide-form", name=form.name[language], fit=fit, reason=reason)
    facts = ("pros", "cons", "founders", "governance", "profit", "member_liability", "exit")
    lines = tuple(Text.of(f"guide-{fact}", text=getattr(form, fact)[language]) for fact in facts)
    laws = Text.of("guide-laws", laws="; ".join(law[language] for law in form.laws))
    back = callbacks.ShowGuideFromBallot(ballot_id) if ballot_id else callbacks.ShowGuide()
    return screen(
        heading,
        Text.of("lines", lines=(*lines, laws)),
        _localised_text(guide.disclaimer, language),
        buttons=[[Button(Text("guide-back"), back)], *_navigation_rows(ballot_id)],
    )


def _localised_text(translations: Translations, language: Language) -> Text:
    return Text.of("as-is", text=translations[language])
