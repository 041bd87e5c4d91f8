"""Every form question and text parser accepts or refuses any input, and raises nothing else."""

from __future__ import annotations

import inspect
import pkgutil
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from html import escape
from importlib import import_module
from itertools import product
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st
from telegram import MessageEntity

import bot
from bot.channels.telegram.decode import decode_update, parse_update
from bot.features.assembly.models import BallotKind
from bot.framework.callbacks import CallbackCodec, UnknownCallbackError
from bot.framework.forms.engine import parse_answers
from bot.framework.forms.question_types import InputKind, ParseContext, Question
from bot.lib.parsing.choices import ChoiceKeys
from bot.lib.parsing.rich_text import RichText
from bot.lib.parsing.text import utf16_length
from bot.lib.refusal import Refusal
from tests.support.plugins import ALL_FEATURES, collect
from tests.support.samples.ballots import MOTION
from tests.support.steps.assembly import options

ZONE = ZoneInfo("Asia/Novosibirsk")
NOW = datetime(2026, 1, 31, 12, tzinfo=ZONE)
CONTEXT = ParseContext({"meeting_agenda": "Отчёт\nСмета"}, NOW)
FRAGMENTS = (
    *' \n\t.,:;@+-#()[«»"<&\\=²٥①İ😀\0',
    *("0", "1", "9" * 30, "1. ", "2) ", " — ", "10 мин", "Повестка:", "докл. ", "Ладов И.И."),
    *("31.02", "01.01.0000", "31.12.9999", "завтра ", "24:00", "через 999 ", " до ", " от "),
    *("9999-12-31T23:59-23:00", "0001-01-01T00:00+23:00", "ИНН 5499000018", "ООО ", "Директор "),
    *("http://[", "a@xn--.ru", "+7913", "document:a@", "{}", "[]", "null"),
)
TEXTS = st.lists(st.sampled_from(FRAGMENTS) | st.text(max_size=5), max_size=12).map("".join)

PARSER_NAME = re.compile(r"(?:parse|extract|normalise)_")
OTHER_ARGUMENTS = {
    "str": [""],
    "str | None": [None, ""],
    "int": [100],
    "bool": [False, True],
    "Regex": [r"\w"],
    "Sequence[tuple[Regex, str]]": [[(r"\w", "")]],
    "ChoiceKeys": [ChoiceKeys("question", "options", "deadline")],
    "Ballot": [
        MOTION,
        *(
            replace(MOTION, kind=kind, options=options(*"АБВ"), max_marks=2)
            for kind in (BallotKind.CHOICE, BallotKind.RANKING)
        ),
    ],
    "Sequence[int]": [(1, 2)],
    "Iterable[str]": [("орлова", "smith")],
    "date": [NOW.date()],
    "datetime": [NOW],
    "ZoneInfo": [ZONE],
    "ParseContext": [CONTEXT],
    "Question": [],  # each is fuzzed by `answer_question`
    "Callable[[str], str]": [str],
    "Callable[[str], bool]": [bool],
    "Callable[[date], None]": [str],
    "Sequence[ButtonRow]": [()],
}
"""Values by annotation for the parameters besides the text. A missing one fails the test."""
for arguments in collect("parser_arguments", "OTHER_ARGUMENTS"):
    OTHER_ARGUMENTS.update(arguments)


def call_parser(function: Callable[..., object], text: str) -> None:
    parameters = inspect.signature(function).parameters.values()
    required = {p.name: p.annotation for p in parameters if p.default is p.empty}
    text_name = next(name for name, annotation in required.items() if annotation == "str")
    documented = (ValueError,) if "ValueError" in (function.__doc__ or "") else ()
    for values in product(*(OTHER_ARGUMENTS[annotation] for annotation in required.values())):
        with suppress(Refusal, *documented):
            function(**dict(zip(required, values, strict=True)) | {text_name: text})


def answer_question(question: Question, text: str) -> None:
    if question.input_kind is InputKind.MESSAGE:
        text = RichText(escape(text), "document:a").to_json()
    with suppress(Refusal):
        value = parse_answers(question, text, CONTEXT).get(question.key)
        if value and isinstance(shown := question.display(value), datetime):
            shown.astimezone(ZONE)


def discover_parsers() -> Iterator[tuple[str, Callable[[str], object]]]:
    """Yield all questions, functions named like parsers, and those of `bot.lib.parsing`."""
    for form in (route.form for route in ALL_FEATURES.forms):
        for question in form.questions:
            yield f"{form.name}.{question.key}", partial(answer_question, question)
    for _, module, _ in pkgutil.walk_packages(bot.__path__, "bot."):
        if module.startswith(("bot.sandbox", "bot.__main__")) or module.endswith(".views"):
            continue
        for name, function in inspect.getmembers(import_module(module), inspect.isfunction):
            if function.__module__ != module or name.startswith("_"):
                continue
            types = {p.name: p.annotation for p in inspect.signature(function).parameters.values()}
            takes_text = "str" in list(types.values())[:2] and "bytes" not in types.values()
            reads_text = module.startswith("bot.lib.parsing") and {"text", "cell"} & types.keys()
            if (reads_text or PARSER_NAME.match(name)) and takes_text:
                yield f"{module}.{name}", partial(call_parser, function)


PARSERS = dict(discover_parsers())
CALLBACKS = [r.trigger for r in ALL_FEATURES.routes if not isinstance(r.trigger, str)]
CODEC = CallbackCodec(CALLBACKS)


@given(TEXTS)
def test_any_text_is_parsed_or_refused(text: str) -> None:
    for parse in PARSERS.values():
        parse(text)


@pytest.mark.parametrize("name", PARSERS)
def test_every_fragment_is_parsed_or_refused_alone_and_repeated(name: str) -> None:
    for fragment in FRAGMENTS:
        PARSERS[name](fragment)
        PARSERS[name](fragment * (1200 // len(fragment)))


@given(st.lists(st.sampled_from(FRAGMENTS) | st.integers().map(str), max_size=4))
def test_any_button_data_is_decoded_or_unknown(fields: list[str]) -> None:
    for callback in CALLBACKS:
        with suppress(UnknownCallbackError):
            CODEC.decode(":".join([callback.TAG, *fields]))


@given(TEXTS, st.data())
def test_any_telegram_message_is_decoded(text: str, data: st.DataObject) -> None:
    spans = st.lists(st.integers(0, len(text)), min_size=2, max_size=2).map(sorted)
    marks = data.draw(st.lists(st.tuples(st.sampled_from(MessageEntity.ALL_TYPES), spans)))
    user = {"id": 1, "is_bot": False, "first_name": text or "A"}
    entities = [
        {
            "type": mark,
            "offset": utf16_length(text[:start]),
            "length": utf16_length(text[start:end]),
            "url": text,
            "user": user,
        }
        for mark, (start, end) in marks
    ]
    file = {"file_id": "a", "file_unique_id": "a", "file_name": text, "mime_type": text}
    envelope = {"message_id": 1, "date": 1, "chat": {"id": 1, "type": "private"}, "from": user}
    for content in (
        {"text": text, "entities": entities},
        {"text": f"/{text}\ud800"},
        {"document": file, "caption": text, "caption_entities": entities},
        {"contact": {"phone_number": text, "first_name": text}},
    ):
        assert decode_update(parse_update({"update_id": 1, "message": envelope | content}))
        edit = envelope | content | {"edit_date": 2}
        assert decode_update(parse_update({"update_id": 1, "edited_message": edit}))
