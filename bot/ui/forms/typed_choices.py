"""Recognises the label of a form button that the user typed instead of pressing it."""

from __future__ import annotations

from bot.ui.forms.engine import Draft, Form, Question
from bot.ui.forms.views import offered
from bot.ui.i18n import matches
from bot.ui.request import Request
from bot.ui.screen import Text

_BUTTONS = ("form-back", "form-keep", "form-remove", "form-skip", "form-cancel")


def button_meant(request: Request, form: Form, text: str) -> str | None:
    """Return the locale key, such as "form-back", of the button whose label was typed, or None.

    "Later" is reported as "form-cancel".
    """
    later = ("form-later",) if form.takes_a_while else ()
    word = matches(text, {key: _said(request, Text(key)) for key in (*_BUTTONS, *later)})
    return "form-cancel" if word in later else word


def answer_meant(request: Request, question: Question, draft: Draft, text: str) -> str:
    """Return the value of the choice or suggestion with this label or id, else the text itself."""
    choices = {c: _said(request, Text(f"{question.labels}-{c}")) for c in question.choices}
    offers = {id_: _said(request, label) for id_, label in offered(question, draft)}
    meant = matches(text, choices | offers) or text
    if meant in offers:
        return question.offers(draft.answers).answers[int(meant[1:])][1]
    return meant


def _said(request: Request, label: Text) -> str:
    return request.app.renderer.texts.plain(label, request.language)
