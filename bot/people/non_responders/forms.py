"""The form that asks how a response was received outside the bot."""

from __future__ import annotations

from bot.people.non_responders.rules import MAX_SOURCE_CHARS, RESPONSE_SOURCES
from bot.ui.forms.engine import Form, ParseContext, Question
from bot.ui.parsing.text import line_parser


def _parse_source(text: str, _context: ParseContext) -> str:
    return text if text in RESPONSE_SOURCES else line_parser(MAX_SOURCE_CHARS)(text)


RESPONSE_SOURCE_FORM = Form(
    "answer_source",
    (Question("source", _parse_source, choices=RESPONSE_SOURCES, label_prefix="source-button"),),
)
