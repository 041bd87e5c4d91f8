"""Each example in a question, or in the refusal of an answer, is accepted by that question."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.framework.forms import text_keys
from bot.framework.forms.draft import FormState
from bot.framework.forms.engine import parse_answers
from bot.framework.forms.question_types import ParseContext, Question, Widget
from bot.lib.refusal import Refusal
from tests.support.labels import en, ru
from tests.support.paths import locale_files
from tests.support.plugins import ALL_FEATURES

FIRST_MOMENT = datetime(2026, 3, 2, 17, tzinfo=ZoneInfo("Asia/Novosibirsk"))
MOMENTS = [FIRST_MOMENT + timedelta(days=53 * step) for step in range(7)]
"""Every weekday and every season: "Friday" and "11 July" are not understood on all of them."""
MISTAKES = ("?", "abc", "12ab345", "123-45-67", "+7 383", "a@b", "5.13", "Monday", "03/04")
ASKING_FOR_MORE = {
    "application-name-first",
    "staff-needs-name-and-email",
    "meeting-guest-needs-name",
    "poll-needs-options",
}
"""The example of an address or a date was understood, but is only a part of the answer."""

EXAMPLE = re.compile(
    r"(?:[Нн]апример|Пример даты|[Ff]or example|of a date|such as)[:,]?(\s.+)", re.DOTALL
)
NEXT_SENTENCE = re.compile(r"(?<![A-ZА-Я])\.(?: [A-ZА-Я].*|$)", re.DOTALL)
QUOTED = re.compile(r"[«“](.+?)[»”]")
OR = re.compile(" или | or ")


def list_examples(text: str, question: Question) -> list[str]:
    """Return the quoted or listed alternatives, or else the one example, which may be a list."""
    found = EXAMPLE.search(text)
    if found is None:
        return []
    text = NEXT_SENTENCE.sub("", found[1].strip())
    if QUOTED.match(text):
        return QUOTED.findall(text)
    examples = [text]
    if question.widget in {Widget.DATE, Widget.DATETIME} or question.key == "column_unit":
        examples = [part.rpartition(": ")[2] for part in text.split(", ")]
    return [alternative for example in examples for alternative in OR.split(example)]


def list_typed_questions() -> Iterator[tuple[str, Question]]:
    """Yield the questions that take a text, each after the key of its prompt."""
    for route in ALL_FEATURES.forms:
        for question in route.form.questions:
            if question.widget not in {Widget.RADIO, Widget.SWITCH, Widget.CHECKBOXES}:
                yield text_keys.prompt_key(route.form, question, FormState()), question


def find_refusal(question: Question, text: str, now: datetime, **answers: str) -> Refusal | None:
    try:
        parse_answers(question, text, ParseContext(answers, now))
    except Refusal as refusal:
        return refusal
    return None


def list_refused(examples: list[tuple[Question, str]]) -> set[tuple[str, str, str]]:
    """Return (question, example, refusal) for those that fail on any day."""
    refused = set()
    for question, example in examples:
        for now in MOMENTS:
            if refusal := find_refusal(question, example, now):
                refused.add((question.key, example, refusal.key))
    return refused


@pytest.mark.parametrize(("language", "translate"), [("ru", ru), ("en", en)])
def test_examples_in_questions_are_accepted(language, translate):
    messages = "".join(path.read_text(encoding="utf-8") for path in locale_files(language))
    examples = []
    for key, question in list_typed_questions():
        if f"\n{key} =" in messages:
            examples += [(question, each) for each in list_examples(translate(key), question)]
    assert examples
    assert list_refused(examples) == set()


@pytest.mark.parametrize("translate", [ru, en])
def test_examples_in_refusals_are_accepted(translate):
    examples = []
    for _key, question in list_typed_questions():
        for mistake in MISTAKES:
            if refusal := find_refusal(question, mistake, FIRST_MOMENT):
                text = translate(refusal.key, **refusal.details)
                examples += [(question, each) for each in list_examples(text, question)]
    assert examples
    assert {each for each in list_refused(examples) if each[-1] not in ASKING_FOR_MORE} == set()


@pytest.mark.parametrize("key", ["poll_question", "ballot_question", "meeting_guests"])
def test_a_line_that_is_shortened_as_advised_is_accepted(key):
    text = "Щедрость" * 400
    questions = [question for _, question in list_typed_questions() if question.key == key]
    assert questions
    for question in questions:
        refusal = find_refusal(question, text, FIRST_MOMENT, ballot_kind="choice")
        shortened = text[: -refusal.details["excess"]]
        assert find_refusal(question, shortened, FIRST_MOMENT, ballot_kind="choice") is None
