"""Judges the steps of a walk by what the person saw before each (product rules 3, 6 and 10).

The walk is in Russian, and so are the words that are looked for.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from tests.support.crawl.effects import Effects, list_cleared_texts, list_deleted_files
from tests.support.crawl.walk import Step
from tests.support.plugins import collect_entries

MANY = 3

_WHOM = r"\b(все[мх]?|участник\w*|голосующим|\d+)\b"
"""All, participants, voters, or a number."""
_LABEL_SAYS_WHOM = re.compile(
    rf"(напомнить|сообщи(ть|в)|отправить|разослать|поприветствовать).*{_WHOM}", re.IGNORECASE
)
"""Remind, tell, send, send out or welcome; and then whom."""
_SENTENCE_SAYS_WHOM = re.compile(
    rf"{_WHOM}[^.\n]* (получат|узнают)\b|\b(получат|узнают) [^.\n]*{_WHOM}", re.IGNORECASE
)
"""Who will get it, or will hear."""
_LABEL_SAYS_CLEARS = re.compile("удалить|очистить|убрать|отменить", re.IGNORECASE)
"""Delete, clear, remove or undo."""

UNANNOUNCED_SENDING = {
    "PutToVote": "Opening a hall vote gains no press (rule 10). Its label is “To the phones”.",
    "SendAnnouncementNow": "“Send now” says that it sends, and the card names the recipients.",
}
"""The buttons that may write to many without the usual words, and why."""
OWN_CLEARING = {
    ("AnswerPoll", "poll_answers.marks"): "The press takes off the tick that it shows.",
    ("PutToVote", "ballots.typed_moment"): "People vote now, even if the words were typed earlier.",
    ("SetDone", "action_items.done_on"): "An item that is reopened was not done on any day.",
}
"""What a button clears by its very meaning, as (button, column), and why."""
UNANNOUNCED_DELETION = collect_entries("crawl", "UNANNOUNCED_DELETION")
"""The inputs that may delete a file without saying so, and why."""
PROMPT_TEXTS = {
    "text under ShowAgendaItem": "A running item's notes are unaffected (rule 6).",
}
"""The texts that are saved at once however late they come, and why."""


class Harm(StrEnum):
    SENDS = "writes to many"
    DELETES = "deletes a file"
    CLEARS = "clears another answer"
    LATE = "is saved five days late"


class Surprise(NamedTuple):
    """An input that does more than the person was told."""

    input: str
    harm: Harm
    detail: str


def find_surprises(step: Step, effects: Effects, actor_id: int) -> Iterator[Surprise]:
    """Judge a step, while the database is as it has left it."""
    name = step.input.name
    if step.lateness:
        if _is_saved(step) and name not in PROMPT_TEXTS:
            yield Surprise(name, Harm.LATE, step.lateness)
        return
    if step.input.is_agreement:
        return
    place = f"“{step.input.label}” on {step.page}"
    if not _says_whom(step) and effects.count_organisations_told(step.changes, actor_id) >= MANY:
        yield Surprise(name, Harm.SENDS, place)
    for file in list_deleted_files(step.changes):
        if not (file["reference"] in step.input.removed_files or name in UNANNOUNCED_DELETION):
            yield Surprise(name, Harm.DELETES, f"{file['name']}, by {place}")
    cleared = list_cleared_texts(step.changes)
    is_asked_for = len(cleared) == 1 and _LABEL_SAYS_CLEARS.search(step.input.label)
    for column, old_value in cleared.items():
        is_own = old_value in step.input.own_answer or (name, column) in OWN_CLEARING
        if not (is_asked_for or is_own):
            yield Surprise(name, Harm.CLEARS, f"{column}, by {place}")


def _says_whom(step: Step) -> bool:
    if step.input.name in UNANNOUNCED_SENDING or _LABEL_SAYS_WHOM.search(step.input.label):
        return True
    return bool(_SENTENCE_SAYS_WHOM.search(f"{step.input.label}\n{step.words}"))


def _is_saved(step: Step) -> bool:
    """Return False if the text is only held, under the question "What shall I do with this?"."""
    for change in step.changes:
        if not (change.table == "inbox_items" and change.row["state"] == "held"):
            return True
    return False
