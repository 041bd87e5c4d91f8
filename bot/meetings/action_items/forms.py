"""The form for action items and the parser of its "who — what — when" lines."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Question
from bot.ui.forms.questions import read_day_ahead
from bot.ui.parsing.date_grammar import MONTHS, SHIFTS, WEEKDAYS
from bot.ui.parsing.text import paragraph

LONGEST = 3000
MOST_AT_ONCE = 20
_BETWEEN = re.compile(r"(?<!\s)\s+[—–-]+\s+|;\s*")
_PARTS = 3
_DAY = (
    r"\d{4}-\d\d-\d\d|\d{1,2}[./]\d{1,2}(?:[./]\d{2,4})?"
    rf"|\d{{1,2}}\s+(?:{'|'.join(MONTHS)})\b\.?(?:\s+\d{{4}}(?:\s*г(?:ода|\.)?)?)?"
    rf"|{'|'.join((*WEEKDAYS, *SHIFTS))}"
)
_UNTIL = re.compile(
    r"(?<![\s,(])[\s,(]*\b(?:в срок )?"
    rf"(?:до|к|не позднее|срок|by|until)\s+({_DAY})(?!\w)[.,;)]*",
    re.IGNORECASE,
)
_TASK = re.compile(r"(?<!\s)\s+(?=[а-яё]+(?:ть|ти|чь)(?:ся|сь)?(?!\w))|(?<!\s)\s+to\s+")
"""The space before a Russian infinitive, or an English "to"."""


@dataclass(frozen=True)
class Line:
    """The parts of a line such as «ЦКР НСО — подготовить справку — 11.07.2016»."""

    who: str
    text: str
    due: str
    """The date as typed; ISO 8601 once the form has accepted the answer."""


def read_lines(text: str) -> list[Line]:
    """Split each non-empty line into assignee, task and (unparsed) due date.

    Raises:
        Refusal: If a line lacks one of the three, or there are more than MAX_INPUT_LINES.
    """
    written = [line.strip() for line in text.splitlines() if line.strip()]
    if len(written) > MOST_AT_ONCE:
        raise Refusal("duties-too-many", most=MOST_AT_ONCE)
    return [_line(number, line) for number, line in enumerate(written, 1)]


def _line(number: int, written: str) -> Line:
    """Parse «ЦКР — справка — 11 июля» or «Иванову до 15 января подготовить устав»."""
    parts = [part.strip() for part in _BETWEEN.split(written)]
    if len(parts) < _PARTS and (found := _UNTIL.search(written)):
        rest = f"{written[: found.start()]} {written[found.end() :]}".strip()
        split = _BETWEEN if len(parts) == _PARTS - 1 else _TASK
        parts = [part.strip(" ,.") for part in (*split.split(rest, maxsplit=1), found[1])]
    if len(parts) < _PARTS or not all(parts):
        raise Refusal("duties-line-shape", number=number, line=written)
    who, *what, due = parts
    return Line(who, " — ".join(what), due)


def _duties(text: str, asked: Asked) -> str:
    """Return dash-separated lines with ISO dates, to be parsed again on submission."""
    read = enumerate(read_lines(paragraph(LONGEST)(text)), 1)
    return "\n".join(f"{one.who} — {one.text} — {_day(n, one, asked)}" for n, one in read)


def _day(number: int, line: Line, asked: Asked) -> str:
    try:
        return read_day_ahead(line.due, asked)
    except Refusal as refused:
        raise Refusal("duties-day-shape", number=number, due=line.due) from refused


DUTIES = Form("duties", (Question("duties", _duties),))
