"""Reads pasted "who — what — when" lines, and matches the names of assignees."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.features.people.models import OrganisationDetails
from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import DAY_OFFSETS, MONTHS, WEEKDAYS

ALL_PARTICIPANTS_ALIASES = frozenset(
    {
        *("все", "все участники", "участники", "всем", "всем участникам", "участникам"),
        *("all", "everybody", "all participants"),
    }
)
MAX_INPUT_LINES = 20
_SEPARATOR = re.compile(r"(?<!\s)\s+[—–-]+\s+|;\s*")
_PART_COUNT = 3
_DATE = (
    r"\d{4}-\d\d-\d\d|\d{1,2}[./]\d{1,2}(?:[./]\d{2,4})?"
    rf"|\d{{1,2}}\s+(?:{'|'.join(MONTHS)})\b\.?(?:\s+\d{{4}}(?:\s*г(?:ода|\.)?)?)?"
    rf"|{'|'.join((*WEEKDAYS, *DAY_OFFSETS))}"
)
_DEADLINE = re.compile(
    r"(?<![\s,(])[\s,(]*\b(?:в срок )?"
    rf"(?:до|к|не позднее|срок|by|until)\s+({_DATE})(?!\w)[.,;)]*",
    re.IGNORECASE,
)
_TASK_START = re.compile(r"(?<!\s)\s+(?=[а-яё]+(?:ть|ти|чь)(?:ся|сь)?(?!\w))|(?<!\s)\s+to\s+")
"""The space before a Russian infinitive, or an English "to"."""


@dataclass(frozen=True)
class ActionItemLine:
    """The parts of a line such as «ЦКР НСО — подготовить справку — 11.07.2016»."""

    assignee: str
    text: str
    due: str
    """The date as typed; ISO 8601 once the form has accepted the answer."""


def parse_action_item_lines(text: str) -> list[ActionItemLine]:
    """Split each non-empty line into assignee, task and (unparsed) due date.

    Raises:
        Refusal: If a line lacks one of the three, or there are more than MAX_INPUT_LINES.
    """
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    if len(lines) > MAX_INPUT_LINES:
        raise Refusal("action-too-many", limit=MAX_INPUT_LINES)
    return [_parse_line(number, line) for number, line in enumerate(lines, 1)]


def _parse_line(number: int, line: str) -> ActionItemLine:
    """Parse «ЦКР — справка — 11 июля» or «Иванову до 15 января подготовить устав»."""
    parts = [part.strip() for part in _SEPARATOR.split(line)]
    if len(parts) < _PART_COUNT and (deadline := _DEADLINE.search(line)):
        rest = f"{line[: deadline.start()]} {line[deadline.end() :]}".strip()
        separator = _SEPARATOR if len(parts) == _PART_COUNT - 1 else _TASK_START
        parts = [part.strip(" ,.") for part in (*separator.split(rest, maxsplit=1), deadline[1])]
    if len(parts) < _PART_COUNT or not all(parts):
        raise Refusal("action-line-shape", number=number, line=line)
    assignee, *task_parts, due = parts
    return ActionItemLine(assignee, " — ".join(task_parts), due)


def means_all_participants(assignee: str) -> bool:
    """Return whether a typed assignee is a phrase such as «все» or "everybody"."""
    return assignee.casefold().strip(" .") in ALL_PARTICIPANTS_ALIASES


def names_organisation(assignee: str, details: OrganisationDetails) -> bool:
    """Return whether each word of `assignee` starts a word of the organisation's names or INN."""
    known = fold_words(f"{details.short_name} {details.full_name} {details.inn or ''}")
    words = fold_words(assignee)
    return bool(words) and all(any(each.startswith(word) for each in known) for word in words)


def find_name_index(assignee: str, names: Sequence[str]) -> int | None:
    """Return the index of the equal name, else 0 if there is only one name, else None.

    Case and punctuation are ignored.
    """
    for index, name in enumerate(names):
        if _normalise_name(name) == _normalise_name(assignee):
            return index
    return 0 if len(names) == 1 else None


def _normalise_name(name: str) -> str:
    return re.sub(r"[^\w]+", " ", fold_case(name)).strip()
