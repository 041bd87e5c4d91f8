"""A form as the fields of one page: which are shown, and what each holds."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime, tzinfo

from bot.framework.forms.engine import HIDDEN_KEY, Answers, Draft, Form, InputKind, Question, Widget
from bot.lib.parsing.rich_text import RichText, html_to_text_with_urls, strip_html


def page_questions(form: Form, answers: Answers) -> list[Question]:
    """Return the questions that apply now, or would after another choice on the same page."""
    hidden_keys = answers.get(HIDDEN_KEY, "").split()
    questions = []
    for question in form.questions:
        if question.key in hidden_keys:
            continue
        if question.when(answers) or find_condition(form, question, answers):
            questions.append(question)
    return questions


def find_condition(form: Form, question: Question, answers: Answers) -> Mapping[str, list[str]]:
    """Return {key: choices} under which a question applies; {} if no choice affects it.

    The choice "" stands for a typed answer, or none.
    """
    for earlier in form.questions[: form.questions.index(question)]:
        values = dict.fromkeys((*earlier.choices, "", answers.get(earlier.key, "")))
        enabling = [value for value in values if question.when({**answers, earlier.key: value})]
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
