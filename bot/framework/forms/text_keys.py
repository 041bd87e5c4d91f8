"""The keys of the locale messages that are named after a form or a question.

Only this module and `Form.title` put such keys together. tests/lint/test_locales.py calls the same
functions to find the messages that are missing or left over.
"""

from __future__ import annotations

from bot.framework.forms.draft import FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question
from bot.framework.screen import Text


def label_of(question: Question) -> Text:
    return question.label or Text(label_key(question.key))


def prompt_of(form: Form, question: Question, state: FormState) -> Text:
    own_prompt = question.chat_prompt(state) or question.prompt
    return own_prompt or Text(prompt_key(form, question, state))


def choice_label(question: Question, choice: str) -> Text:
    return question.choices.labels.get(choice) or Text(choice_key(question, choice))


def label_key(question_key: str) -> str:
    """Return the key of an answer's short name, as shown in a review or a history."""
    return f"label-{question_key}"


def prompt_key(form: Form, question: Question, state: FormState) -> str:
    """Return the key of the message that asks a question, given the earlier answers."""
    return f"question-{_prompt_name(form, question, state)}"


def field_key(form: Form, question: Question, state: FormState) -> str:
    """Return the key of the optional message that replaces the prompt on a web page."""
    return f"field-{_prompt_name(form, question, state)}"


def _prompt_name(form: Form, question: Question, state: FormState) -> str:
    name = question.key
    if question.prompt_key:
        name = question.prompt_key(state)
    if name == "text":  # many forms have a question with this key, and each words it differently
        return form.name
    return name


def choice_key(question: Question, choice: str) -> str:
    """Return the key of the label of one of a question's `choices`."""
    return f"{question.choices.label_prefix}-{choice}"


def submit_key(form: Form) -> str:
    """Return the key of the submit button's label, for a form without a `submit_label`."""
    return f"form-send-{form.name}"
