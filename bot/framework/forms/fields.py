"""A form as the fields of one page: which are shown, and what each holds."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from datetime import datetime, tzinfo
from functools import partial

from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, Question, Tell, Widget
from bot.lib.parsing.rich_text import RichText, html_to_text_with_urls, strip_html

_MAX_UNFOLDED_OPTIONAL_FIELDS = 10


def page_questions(form: Form, state: FormState) -> list[Question]:
    """Return the questions that apply now, or would after another choice on the same page."""
    questions = []
    for question in form.questions:
        if state.is_hidden(question.key) or is_asked_apart(form, question):
            continue
        if question.when(state) or find_condition(form, question, state):
            questions.append(question)
    return questions


def is_asked_apart(form: Form, question: Question) -> bool:
    """Return whether a question has a page to itself, and so is not among the fields."""
    return question.has_own_page and not form.is_edit


def list_folded_keys(form: Form, draft: Draft, keys_in_view: Collection[str]) -> list[str]:
    """Return the questions whose default is untouched, and those that only they could bring up.

    A form that asks nothing, such as an edit, is opened to change what it has, and so folds
    nothing unless it has very many optional fields. Nor is a single question folded.
    """
    questions = page_questions(form, draft.state)
    applicable_keys = {question.key for question in questions if question.when(draft.state)}
    asks_nothing = form.is_edit or applicable_keys <= draft.initial_answers.keys()
    optional_count = sum(question.optional for question in questions)
    if form.build_for or (asks_nothing and optional_count <= _MAX_UNFOLDED_OPTIONAL_FIELDS):
        return []
    keys: list[str] = []
    for question in questions:
        key = question.key
        if _stays_in_view(question) or key in (draft.step, *keys_in_view):
            continue
        if question.is_review_only:
            is_folded = draft.answers.get(key) == draft.initial_answers.get(key)
        else:
            condition = find_condition(form, question, draft.state)
            is_folded = key not in applicable_keys and condition.keys() <= set(keys)
        if is_folded:
            keys.append(key)
    return keys if len(keys) > 1 else []


def _stays_in_view(question: Question) -> bool:
    """Return True for files, and for the times and options that recipients go by: a deadline."""
    is_time_or_list = question.widget in {Widget.DATETIME, Widget.TEXTAREA}
    return question.is_file_list or (is_time_or_list and question.tell is Tell.ALWAYS)


def find_choice_condition(
    form: Form, question: Question, choice: str, state: FormState
) -> Mapping[str, list[str]]:
    """Return {key: choices} under which a question offers a choice; {} if no choice affects it."""
    return _find_enabling(form, question, partial(question.choices.offers, choice), state)


def find_condition(form: Form, question: Question, state: FormState) -> Mapping[str, list[str]]:
    """Return {key: choices} under which a question applies; {} if no choice affects it.

    The choice "" stands for a typed answer, or none.
    """
    return _find_enabling(form, question, question.when, state)


def _find_enabling(
    form: Form, question: Question, holds: Callable[[FormState], bool], state: FormState
) -> Mapping[str, list[str]]:
    for earlier in form.questions[: form.questions.index(question)]:
        if is_asked_apart(form, earlier):
            continue
        values = dict.fromkeys((*earlier.choices, "", state.get(earlier.key, "")))
        enabling = [value for value in values if holds(state.updated({earlier.key: value}))]
        if earlier.choices and 0 < len(enabling) < len(values):
            return {earlier.key: enabling}
    return {}


def field_text(question: Question, draft: Draft, zone: tzinfo) -> str:
    """Return the saved answer as the value of an HTML input, with a time in `zone`."""
    answer = draft.answers.get(question.key, "")
    if question.accepts_files:
        return html_to_text_with_urls(saved_content(question, draft).html)
    if question.input_kind is InputKind.FORMATTED:
        return strip_html(answer)
    if question.widget is Widget.DATETIME:
        with suppress(ValueError):  # a choice such as "now"
            return f"{datetime.fromisoformat(answer).astimezone(zone):%Y-%m-%dT%H:%M}"
    return answer


def saved_content(question: Question, draft: Draft) -> RichText:
    """Return the text and file references saved so far for a question that accepts files."""
    answer = draft.answers.get(question.key, "")
    if question.input_kind is InputKind.FILE:
        return RichText("", answer)
    return RichText.from_json(answer or "{}")


def as_typed(question: Question, text: str) -> str:
    """Convert a date picker's value to the format that parsers take; keep any other text."""
    formats = {Widget.DATE: "%d.%m.%Y", Widget.DATETIME: "%d.%m.%Y %H:%M"}
    with suppress(KeyError, ValueError):
        return datetime.fromisoformat(text).strftime(formats[question.widget])
    return text
