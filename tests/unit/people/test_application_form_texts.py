"""Length limits of the texts in application forms."""

from __future__ import annotations

from bisect import bisect

import pytest

from bot.people.applications.forms import APPLICATION_FORM, JOINING_FORM
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, ParseContext, Question, review_questions
from bot.ui.i18n import Language
from bot.ui.screen import Text
from tests.support.samples.applications import (
    CONTACT_STEPS,
    MAX_ANSWER_CHARS,
    NOW,
    ONE_QUESTION_FORMS,
    ORGANISATION_STEPS,
    PROXY_STEPS,
    QUESTIONS,
    TEXTS,
)

TELEGRAM_MESSAGE_UTF16_UNITS = 4096


def _message_keys(form: Form) -> list[str]:
    keys = [q.key if q.key != "text" else form.name for q in form.questions if not q.confirms]
    questions = [f"question-{key}" for key in keys]
    return (
        questions
        + [f"label-{key}" for key in keys if not form.has_single_step]
        + [f"form-name-{form.name}"]
    )


@pytest.mark.parametrize("language", list(Language))
@pytest.mark.parametrize(
    "form", [APPLICATION_FORM, JOINING_FORM, *ONE_QUESTION_FORMS], ids=lambda f: f.name
)
def test_questions_are_short_and_start_in_bold(form: Form, language: Language):
    for key in _message_keys(form):
        text = TEXTS.to_plain_text(Text(key), language)
        assert 0 < len(text) <= (22 if key.startswith("label-") else 300), key
        assert key.startswith("question-") == TEXTS.to_html(Text(key), language).startswith(
            "<b>"
        ), key


@pytest.mark.parametrize("language", list(Language))
def test_choice_labels_are_short_and_distinct(language: Language):
    for question in (q for q in APPLICATION_FORM.questions if q.choices):
        labels = [
            TEXTS.to_plain_text(Text(f"{question.label_prefix}-{c}"), language)
            for c in question.choices
        ]
        assert len({label.casefold() for label in labels}) == len(question.choices)
        assert max(map(len, labels)) <= 30


@pytest.mark.parametrize("character", ["я", "Я\u0308\u0301", "\U0001f3e5"])
@pytest.mark.parametrize("language", list(Language))
def test_longest_review_fits_one_telegram_message(character: str, language: Language):
    steps = ORGANISATION_STEPS + PROXY_STEPS + CONTACT_STEPS
    longest = {key: stored or text for key, text, stored in steps} | {
        "legal_form": "fgbou",
        "basis": "proxy",
    }
    longest |= {
        key: _longest_answer(QUESTIONS[key], character, limit=limit)
        for key, limit in MAX_ANSWER_CHARS.items()
    }
    card = [TEXTS.to_plain_text(Text("form-review"), language)]
    for question in review_questions(APPLICATION_FORM, longest):
        label = Text(f"label-{question.key}")
        line = Text.of("form-line", label=label, value=question.display(longest[question.key]))
        card.append(TEXTS.to_plain_text(line, language))

    units = len("\n".join(card).encode("utf-16-le")) // 2
    assert 2000 < units < TELEGRAM_MESSAGE_UTF16_UNITS - 500


def _longest_answer(question: Question, character: str, *, limit: int) -> str:
    """Return the longest accepted answer made by repeating `character`."""

    def is_refused(count: int) -> bool:
        try:
            question.parse("1 Аб" + character * count, ParseContext({}, NOW))
        except Refusal:
            return True
        return False

    max_count = bisect(range(1, limit), 0, key=is_refused)
    return question.parse("1 Аб" + character * max_count, ParseContext({}, NOW))
