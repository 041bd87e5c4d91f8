"""Keeps one organiser's text from overwriting what a colleague has saved meanwhile."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.forms import engine, text_keys
from bot.framework.forms.engine import Draft, Form, Question
from bot.framework.forms.services import save_and_show_step
from bot.framework.records.history import display
from bot.framework.request import Request
from bot.framework.screen import Screen
from bot.lib.refusal import Refusal


def ask_again(
    request: Request, form: Form, draft: Draft, question: Question, stored_answer: str
) -> Screen | None:
    """If both have changed an answer, ask again with the colleague's, and quote the user's own."""
    key = question.key
    initial_answer = draft.initial_answers.get(key, "")
    answer = draft.answers.get(key, initial_answer)
    if answer == initial_answer or stored_answer in {initial_answer, answer}:
        return None

    draft = replace(
        draft,
        answers={**draft.answers, key: stored_answer},
        initial_answers={**draft.initial_answers, key: stored_answer},
    )
    if question.applies(draft.answers):
        draft = engine.jump_to_question(form, draft, key)
    label = text_keys.label_of(question)
    refusal = Refusal("record-changed-meanwhile", label=label, yours=display(question, answer))
    return save_and_show_step(request, draft, refusal=refusal)
