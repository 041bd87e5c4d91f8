"""Reads pasted "who — what — when" lines, and matches the names of assignees."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.lib.parsing.text import filled_lines
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import meetings as vocabulary
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER
from bot.lib.vocabulary.dates import DAY_OFFSETS, MONTHS, WEEKDAYS

MAX_INPUT_LINES = 20
_PART_COUNT = 3
"""The parts of a line: the assignee, the task and the due date."""

_SEPARATOR = re.compile(r"(?<!\s)\s+[—–-]+\s+|;\s*")
"""A dash between spaces, or a semicolon."""

_MONTH = "|".join(MONTHS)
_DAY_WORD = "|".join((*WEEKDAYS, *DAY_OFFSETS))
_DATE = (
    r"\d{4}-\d\d-\d\d"  # 2016-07-11
    r"|\d{1,2}[./]\d{1,2}(?:[./]\d{2,4})?"  # 11.07 or 11.07.2016
    rf"|\d{{1,2}}\s+(?:{_MONTH})\b\.?(?:\s+\d{{4}}(?:\s*{vocabulary.YEAR})?)?"  # 11 July 2016
    rf"|{_DAY_WORD}"  # Friday or tomorrow
)
_DEADLINE = re.compile(
    rf"(?<![\s,(])[\s,(]*\b(?:{vocabulary.WITHIN_THE_TERM} )?"
    rf"(?:{vocabulary.BY_DATE})\s+({_DATE})(?!\w)[.,;)]*",
    re.IGNORECASE,
)
"""A phrase such as "by 11 July", with the punctuation around it. Group 1 is the date."""

_TASK_START = re.compile(
    rf"(?<!\s)\s+(?=[{CYRILLIC_LOWER}]+{vocabulary.INFINITIVE_ENDING}(?!\w))"
    r"|(?<!\s)\s+to\s+"
)
"""The space before a Russian infinitive, or an English "to"."""


@dataclass(frozen=True)
class ActionItemLine:
    """The parts of a line such as "Ivanov — draft the charter — 11.07.2016"."""

    assignee: str
    text: str
    due: str
    """The date as typed; ISO 8601 once the form has accepted the answer."""


def parse_action_item_lines(text: str) -> list[ActionItemLine]:
    """Split each non-empty line into assignee, task and (unparsed) due date.

    Raises:
        Refusal: If a line lacks one of the three, or there are more than MAX_INPUT_LINES.
    """
    lines = filled_lines(text)
    if len(lines) > MAX_INPUT_LINES:
        raise Refusal("action-too-many", limit=MAX_INPUT_LINES)
    return [_parse_line(number, line) for number, line in enumerate(lines, 1)]


def _parse_line(number: int, line: str) -> ActionItemLine:
    """Parse "Ivanov — the charter — 11 July" or "Ivanov to draft the charter by 11 July"."""
    parts = [part.strip() for part in _SEPARATOR.split(line)]
    if len(parts) < _PART_COUNT:
        parts = _split_sentence(line, has_separator=len(parts) > 1)
    if len(parts) < _PART_COUNT or not all(parts):
        raise Refusal("action-line-shape", number=number, line=line)
    assignee, *task_parts, due = parts
    return ActionItemLine(assignee, " — ".join(task_parts), due)


def _split_sentence(line: str, *, has_separator: bool) -> list[str]:
    """Return the parts of a line whose date follows a word such as "by"; [] if it has none."""
    deadline = _DEADLINE.search(line)
    if deadline is None:
        return []
    rest = f"{line[: deadline.start()]} {line[deadline.end() :]}".strip()
    separator = _SEPARATOR if has_separator else _TASK_START
    parts = [*separator.split(rest, maxsplit=1), deadline[1]]
    return [part.strip(" ,.") for part in parts]
