"""Reading a typed text takes steps in proportion to its length, whatever it consists of.

A step is a call, and the `text` that a function is given adds to it. What a pattern does within
`re` is not seen here; see `tests/unit/lib/parsing/test_backtracking.py`.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta
from functools import partial
from itertools import product

import pytest

from bot.framework.forms.checked_reading import read_checked
from bot.framework.forms.engine import parse_answers
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, ParseContext
from bot.framework.request import Request
from bot.lib.refusal import Refusal
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.long_runs import (
    GROWTH,
    MAX_STEP_GROWTH,
    StepCounter,
    check_messages_are_linear,
    list_texts,
)
from tests.support.plugins import ALL_FEATURES
from tests.support.steps.announcements import ANNA, set_up_audience
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER, STRANGER
from tests.support.world import World

Parser = Callable[[str], object]


def count_steps(parse: Parser, text: str) -> int:
    counter = StepCounter()
    with suppress(Refusal), counter.counting():
        parse(text)
    return counter.steps


def list_superlinear(parsers: dict[Parser, str], length: int) -> list[tuple[str, str, int, int]]:
    """Return the name, the start of the text and both counts wherever the steps grow too fast."""
    for parse in parsers:
        with suppress(Refusal):
            parse("ООО «Лад», 5 мая")  # compiling the patterns would count for a short text
    found = []
    pairs = zip(list_texts(length), list_texts(GROWTH * length), strict=True)
    for (short, long), (parse, name) in product(pairs, parsers.items()):
        few = count_steps(parse, short)
        many = count_steps(parse, long)
        if many > MAX_STEP_GROWTH * few:
            found.append((name, short[:20], few, many))
    return found


def test_a_parser_that_reads_the_rest_at_each_bracket_is_noticed() -> None:
    def clean(text: str) -> str:
        return text.strip()

    def parse(typed: str) -> list[str]:
        return [clean(typed[index:]) for index, sign in enumerate(typed) if sign == "("]

    assert list_superlinear({parse: "quadratic"}, 100)


async def test_each_question_is_linear(world: World) -> None:
    context = ParseContext({}, world.clock.now().astimezone(world.app.context.zone))
    parsers = {}
    for route in ALL_FEATURES.forms:
        for question in route.form.questions:
            if question.input_kind in {InputKind.TEXT, InputKind.FORMATTED}:
                parse = partial(parse_answers, question, context=context)
                parsers[question.parse, question.parse_many] = (parse, question.key)
    assert parsers
    found = list_superlinear(dict(parsers.values()), 100)
    assert found == []


def list_contexts(request: Request, form: Form) -> list[ParseContext]:
    """Return a context for each kind of poll or ballot, with what an edited record would have."""
    start = request.local_now + timedelta(days=9)
    saved = {
        "action_due": start.date().isoformat(),
        "meeting_start": start.isoformat(),
        "meeting_format": "hall",
    }
    kinds = [
        {question.key: choice}
        for question in form.questions
        for choice in question.choices
        if question.key.endswith("_kind")
    ]
    return [ParseContext(saved | kind, request.local_now) for kind in kinds or [{}]]


async def test_each_reader_of_a_whole_message_is_linear(world: World) -> None:
    def check(request: Request) -> list[tuple[str, str, int, int]]:
        forms = {route.form.read: route.form for route in ALL_FEATURES.forms if route.form.read}
        parsers = {}
        for form in forms.values():
            for context in list_contexts(request, form):
                read = partial(read_checked, request, form, context=context, now=context.now)
                parsers[read] = form.name
        assert parsers
        return list_superlinear(parsers, 60)

    await start_and_consent(world, ORGANISER)
    found = await as_organiser(world, check)
    assert found == []


@pytest.mark.parametrize("person", [STRANGER, ANNA, ORGANISER])
async def test_free_text_is_linear(world: World, person: int) -> None:
    await set_up_audience(world)
    await start_and_consent(world, STRANGER)
    await check_messages_are_linear(world, person)
