"""Chooses what to put into the fields of a form's page."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bot.framework.forms import engine, fields
from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question, Widget
from bot.lib.refusal import is_refused
from bot.sandbox.demo.cluster import requisites_text
from tests.support import users
from tests.support.crawl.inputs import NEEDED_ANSWERS, find_answer
from tests.support.crawl.roles import Role

_TEXTS = (
    "Совсем другие слова",
    "Иван Петров",
    "2",
    "2025",
    "+7 913 123-45-67",
    "new@example.org",
    "https://example.org/room",
    users.participant(13).inn,
    users.participant(13).ogrn,
    "540601001",
    "В зале\nВ парке",
)
_TEXTS_BY_WIDGET = {
    Widget.DATE: ("2026-03-01", "2026-03-20", "2026-12-31"),
    Widget.DATETIME: (
        "2026-03-20T12:00",
        "2026-03-27T12:00",
        "2026-03-10T12:00",
        "2026-03-01T12:00",
    ),
}
_TEXTS_BY_QUESTION = {
    "listing_name": "Иван Новиков",
    "listing_power_until": "2026-12-31",
    "organisation_short_name": "ООО «Новое»",
    "applicant_organisation": "ООО «Новое»",
    "poll_dates": "20.03.2026\n23.03.2026\n24.03.2026",
}
"""Tried first."""

_KNOWN_EMAIL = Role.EMAIL_MEMBER.email
TYPED_CAUSES = [
    ("listing_holder", {"listing_name": "Иван Новиков", "listing_email": _KNOWN_EMAIL}),
    ("listing_holder", {"staff_newcomer": f"Иван Новиков, {_KNOWN_EMAIL}"}),
    ("listing_old_address", {"listing_name": "Иван Новиков", "listing_renamed": "successor"}),
    (
        "organisation_same",
        {"organisation_short_name": users.participant(2).short_name.replace("ООО", "АО")},
    ),
    ("absentee_split", {"ballot_question": "Утвердить:\n1. План работы\n2. Смету расходов"}),
    ("applicant_ogrn", {"applicant_organisation": requisites_text(users.participant(13))}),
    ("applicant_email", {"applicant_phone": "+7 913 123-45-67, new@example.org"}),
]
"""For a question that no choice brings up: the texts that do, on a page with the first."""


def list_texts(form: Form, draft: Draft, question: Question, now: datetime) -> list[str]:
    """Return texts that the question's parser accepts, the most promising first."""
    candidates = [_TEXTS_BY_QUESTION.get(question.key)]
    if question.widget in _TEXTS_BY_WIDGET:
        candidates += _TEXTS_BY_WIDGET[question.widget]
    else:
        candidates.append(NEEDED_ANSWERS.get(form.name if form.build_for else question.key))
        usual = find_answer(form, replace(draft, step=question.key), now)
        is_any_text = usual.endswith("12:00")  # the crawl's first try, which a free text accepts
        candidates += [*_TEXTS, usual] if is_any_text else [usual, *_TEXTS]
    texts = [text for text in candidates if text]
    if question.accepts_files:
        return texts
    context = ParseContext(draft.answers, now, draft.control, is_whole_answer=True)

    def is_accepted(text: str) -> bool:
        typed = fields.as_typed(question, text)
        return not is_refused(lambda: engine.parse_answers(question, typed, context))

    return list(filter(is_accepted, texts)) or texts


def list_asked_keys(form: Form, state: FormState) -> set[str]:
    """Return the questions that belong among a page's fields, given these answers."""
    questions = engine.applicable_questions(form, state)
    return {each.key for each in questions if not fields.is_asked_apart(form, each)}


def plan_choices(
    form: Form, state: FormState, options: Mapping[str, Sequence[str]], covered: set[str]
) -> list[dict[str, str]]:
    """Return sets of choices that between them bring up every question that choices can.

    Args:
        options: The values of the page's radio buttons and switches, by question.
        covered: The questions that earlier plans bring up. Those of the new plans are added.
    """
    plans = []
    seen = set()
    queue: list[dict[str, str]] = [{}]
    for choices in queue:  # grows: fewer choices are tried first
        keys = frozenset(list_asked_keys(form, state.updated(choices)))
        if keys in seen:
            continue
        seen.add(keys)
        if not keys <= covered:
            covered |= keys
            plans.append(choices)
        for key, values in options.items():
            if key in keys and key not in choices:
                queue += [{**choices, key: value} for value in values]
    return plans
