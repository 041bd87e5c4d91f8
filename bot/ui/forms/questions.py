"""Builders of common form questions: text, choice, future date and file."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from datetime import date
from zoneinfo import ZoneInfo

from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Question, Takes, always
from bot.ui.parsing.datetimes import day
from bot.ui.screen import Text, dated

Applies = Callable[[Mapping[str, str]], bool]

FILE = re.compile(r"(?:document|photo):[A-Za-z0-9_-]{1,250}")
"""Matches the reference to an uploaded file."""


def typed(
    key: str,
    parse: Callable[[str], str],
    *,
    when: Applies = always,
    optional: bool = False,
    said_by: tuple[str, ...] = (),
) -> Question:
    """Build a free-text question whose parser does not need the other answers."""
    return Question(
        key, lambda text, _asked: parse(text), when=when, optional=optional, said_by=said_by
    )


def one_question(name: str, parse: Callable[[str], str], *, is_final: bool = False) -> Form:
    """Build a form with one free-text question, whose answer has the key "text"."""
    return Form(name, (typed("text", parse),), is_final=is_final)


def choice(key: str, choices: tuple[str, ...], *, when: Applies = always) -> Question:
    """Build a question answered with one of several buttons.

    The choice "ooo" of the key "legal_form" is labelled by the locale message `legal-form-ooo`.
    """
    labels = key.replace("_", "-")

    def parse(chosen: str, _asked: Asked) -> str:
        if chosen not in choices:
            raise Refusal("form-choose-button")
        return chosen

    return Question(
        key,
        parse,
        choices=choices,
        labels=labels,
        when=when,
        shown=lambda value: Text(f"{labels}-{value}"),
    )


def day_ahead(key: str) -> Question:
    """Build a question that accepts today or a later date and stores it in ISO format."""
    return Question(key, read_day_ahead, shown=lambda value: dated(date.fromisoformat(value)))


def read_day_ahead(text: str, asked: Asked) -> str:
    """Parse text such as "tomorrow" to an ISO date; raise Refusal unless it is today or later."""
    zone = asked.now.tzinfo
    if not isinstance(zone, ZoneInfo):
        raise TypeError(zone)
    return day(text, asked.now, zone).isoformat()


SCANS = (".pdf", ".jpg", ".jpeg", ".png")
PAPERS = (*SCANS, ".docx", ".doc", ".xlsx", ".xls", ".pptx", ".ppt", ".odt", ".ods", ".rtf")


def attachment(
    key: str, *, kinds: tuple[str, ...] = SCANS, when: Applies = always, optional: bool = True
) -> Question:
    """Build a question that asks for a file and stores "document:<id>" or "photo:<id>"."""
    return Question(
        key,
        _file,
        when=when,
        shown=lambda _reference: Text("form-file-attached"),
        optional=optional,
        takes=Takes.FILE,
        kinds=kinds,
    )


def _file(reference: str, _asked: Asked) -> str:
    if not FILE.fullmatch(reference):
        raise Refusal("form-expects-file")
    return reference
