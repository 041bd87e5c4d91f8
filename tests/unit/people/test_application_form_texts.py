"""The words of the questionnaires: short, distinct, and never too long for one message."""

from __future__ import annotations

from bisect import bisect

import pytest

from bot.people.applications.forms import APPLICATION_FORM, JOINING_FORM
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, ParseContext, Question, review_questions
from bot.ui.i18n import Language
from bot.ui.screen import Text
from tests.support.samples.applications import (
    CONTACTS,
    LIMITS,
    NOW,
    ONE_QUESTION_FORMS,
    ORGANISATION,
    PROXY,
    QUESTIONS,
    TEXTS,
)

MESSAGE_OF_TELEGRAM = 4096


def _words(form: Form) -> list[str]:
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
def test_every_question_is_short_and_opens_with_what_is_asked(form: Form, language: Language):
    for key in _words(form):
        words = TEXTS.to_plain_text(Text(key), language)
        assert 0 < len(words) <= (22 if key.startswith("label-") else 300), key
        assert key.startswith("question-") == TEXTS.to_html(Text(key), language).startswith(
            "<b>"
        ), key


@pytest.mark.parametrize("language", list(Language))
def test_buttons_of_a_choice_are_short_and_differ(language: Language):
    for question in (q for q in APPLICATION_FORM.questions if q.choices):
        labels = [
            TEXTS.to_plain_text(Text(f"{question.label_prefix}-{c}"), language)
            for c in question.choices
        ]
        assert len({label.casefold() for label in labels}) == len(question.choices)
        assert max(map(len, labels)) <= 30


@pytest.mark.parametrize("sign", ["я", "Я\u0308\u0301", "\U0001f3e5"])
@pytest.mark.parametrize("language", list(Language))
def test_the_longest_review_fits_a_message_of_telegram(sign: str, language: Language):
    typed = ORGANISATION + PROXY + CONTACTS
    longest = {key: kept or said for key, said, kept in typed} | {
        "legal_form": "fgbou",
        "basis": "proxy",
    }
    longest |= {key: _longest(QUESTIONS[key], sign, limit=limit) for key, limit in LIMITS.items()}
    card = [TEXTS.to_plain_text(Text("form-review"), language)]
    for question in review_questions(APPLICATION_FORM, longest):
        label = Text(f"label-{question.key}")
        line = Text.of("form-line", label=label, value=question.display(longest[question.key]))
        card.append(TEXTS.to_plain_text(line, language))

    units = len("\n".join(card).encode("utf-16-le")) // 2
    assert 2000 < units < MESSAGE_OF_TELEGRAM - 500


def _longest(question: Question, sign: str, *, limit: int) -> str:
    """Fill the room with a sign; of one that Telegram counts double fewer fit."""

    def is_refused(count: int) -> bool:
        try:
            question.parse("1 Аб" + sign * count, ParseContext({}, NOW))
        except Refusal:
            return True
        return False

    most = bisect(range(1, limit), 0, key=is_refused)
    return question.parse("1 Аб" + sign * most, ParseContext({}, NOW))
