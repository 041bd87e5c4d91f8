"""The counter of a form: whatever people answer, what is left never becomes more."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as some

from bot.registry import FEATURES
from bot.ui.forms.engine import Draft, Form, applicable_questions, new_draft, step_progress

FORMS = [
    route.form
    for feature in FEATURES
    for route in feature.forms
    if not route.form.has_single_question
]


@pytest.mark.parametrize("form", FORMS, ids=lambda form: form.name)
@given(chosen=some.spreadsheet_importer(some.integers(0, 20), min_size=25, max_size=25))
def test_the_number_of_steps_never_grows(form: Form, chosen: list[int]):
    draft, before = new_draft(form), (0, 100)
    for number in chosen:
        if draft.step not in {question.key for question in form.questions}:
            break
        now = step_progress(form, draft)
        assert before[0] <= now[0] <= now[1] <= before[1], draft
        draft, before = answered_by(form, draft, number), now


def answered_by(form: Form, draft: Draft, number: int) -> Draft:
    """Answer the present question with one of its choices, or with some text."""
    question = next(one for one in form.questions if one.key == draft.step)
    answer = question.choices[number % len(question.choices)] if question.choices else "x"
    answers = {**draft.answers, question.key: answer}
    open_ = (
        q.key
        for q in applicable_questions(form, answers)
        if q.key not in answers and not q.on_demand
    )
    messages = {**draft.messages, str(len(answers)): question.key}
    return replace(draft, answers=answers, messages=messages, step=next(open_, "review"))
