"""A correction that is typed at a review, such as "no, at 4 pm" (product rules 6 and 9).

The user is asked which answer it replaces, and so need not type it again.
"""

from __future__ import annotations

import html
import re
from dataclasses import replace

from bot.framework.forms import engine, reading, services, text_keys
from bot.framework.forms.callbacks import ResumeForm, UseCorrection
from bot.framework.forms.engine import (
    CORRECTION_KEY,
    Draft,
    InputKind,
    ParseContext,
    Question,
    Widget,
)
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text, screen
from bot.lib.parsing.datetimes import HourNeededError
from bot.lib.parsing.text import shorten_line
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.messages import AGREEMENT_PATTERN, OBJECTION_PATTERN, PREFERENCE_PATTERN

_ONLY_AGREEMENT = re.compile(rf"(?i)^(?:(?:{AGREEMENT_PATTERN})(?:[ ,.!]+|$))+$")
"""Matches the whole of "Yes, send it", but nothing of "Send the report"."""
_OBJECTION = re.compile(rf"(?i)^(?:{OBJECTION_PATTERN})(?:, |$)")
"""Matches the start of "No, at 4 pm", but not of "No. 5 Mill Lane"."""
_PREFERENCE = re.compile(rf"(?i)^(?:{PREFERENCE_PATTERN}) (?=(?:\w\w? )?\d)")
"""Matches the start of "Make it 4 pm", but not of the title "Make it happen".

A number must follow, at once or after a short preposition such as "at".
"""
_MAX_QUOTED_CHARS = 200


def ask_which_answer(request: Request, draft: Draft, typed: str) -> Screen:
    """Keep a text in the draft, and offer the questions that would accept it.

    Raises:
        Refusal: If there are none, or the text only says something like "yes, send it".
    """
    text = _OBJECTION.sub("", typed)
    text = _PREFERENCE.sub("", text)
    text = _ONLY_AGREEMENT.sub("", text)
    answers = {**draft.answers, CORRECTION_KEY: text}
    draft = replace(draft, answers=answers, version=draft.version + 1)
    questions = _list_accepting(request, draft)
    if not questions:
        raise Refusal("form-review-takes-buttons")
    services.save_draft(request, draft)
    buttons = [
        Button(text_keys.label_of(question), UseCorrection(draft.version, question.key))
        for question in questions
    ]
    back = Button(Text("form-back"), ResumeForm(draft.subject, draft.form))
    prompt = Text.of("form-which-answer", text=shorten_line(text, _MAX_QUOTED_CHARS))
    marker = services.load_route(request, draft).marker(request)
    return screen(prompt, buttons=[*buttons, back.as_fallback()]).marked(marker)


def use_correction(request: Request, draft: Draft, key: str) -> Screen:
    """Answer a question with the kept text, as if it had been typed there.

    Raises:
        Refusal: If the question is not among those on offer.
    """
    if key not in [question.key for question in _list_accepting(request, draft)]:
        raise Refusal("form-out-of-date")
    form = services.load_route(request, draft).form
    text = draft.answers[CORRECTION_KEY]
    markup = html.escape(text, quote=False)
    draft = engine.jump_to_question(form, draft, key)
    services.save_draft(request, draft)
    if form.read and reading.is_more_than_answer(request, form, draft, markup):
        draft = reading.add_text(request, form, draft, markup, request.now)
        return services.save_and_show_step(request, draft)
    return services.handle_answer(request, draft, text)


def _list_accepting(request: Request, draft: Draft) -> list[Question]:
    """Return the questions that accept the kept text. Those that accept any line come later."""
    form = services.load_route(request, draft).form
    questions = list(engine.applicable_questions(form, draft.answers))
    questions.sort(key=lambda question: (question.is_review_only, question.widget is Widget.LINE))
    return [question for question in questions if _accepts(request, draft, question)]


def _accepts(request: Request, draft: Draft, question: Question) -> bool:
    text = draft.answers.get(CORRECTION_KEY)
    if not text or question.is_picker or question.input_kind is not InputKind.TEXT:
        return False
    text = services.resolve_answer(request, question, draft, text)
    try:
        engine.parse_answers(question, text, ParseContext(draft.answers, request.local_now))
    except Refusal as refusal:
        return isinstance(refusal, HourNeededError)
    return True
