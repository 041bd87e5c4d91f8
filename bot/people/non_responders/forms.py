"""The form that asks how a response was received outside the bot."""

from __future__ import annotations

from bot.people.non_responders.rules import LONGEST_SOURCE, SOURCES
from bot.ui.forms.engine import Asked, Form, Question
from bot.ui.parsing.text import line


def _source(text: str, _asked: Asked) -> str:
    return text if text in SOURCES else line(LONGEST_SOURCE)(text)


SOURCE = Form(
    "answer_source",
    (Question("source", _source, choices=SOURCES, labels="source-button"),),
)
