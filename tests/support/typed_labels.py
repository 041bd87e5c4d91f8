"""Compares a saved record with the labels of the text from which it was made.

A labelled text is an object with "id", "job", "text" and "want", which has these labels:

* "title_words", "place_words", "question_words": parts of words that the value must contain;
* "start", "end", "reply_by", "deadline": "2027-03-04T14:00", or a day alone;
* "link": the address;
* "agenda", "options", "motions": how each item begins; a date poll's options are like "start";
* "rows": for each milestone its "title_words", "due" and "owner".

What has no label is not stated by the text. Here a field is named without "_words".
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any
from zoneinfo import ZoneInfo

from bot.features.meetings.rules import URL
from bot.lib.parsing.text_folding import fold_words

ZONE = ZoneInfo("Europe/Moscow")
TIME_FIELDS = ("start", "end", "reply_by", "deadline")
END_OF_DAY = "18:00"
"""The hour of a deadline that is only a day."""
_MAX_CHARS = {"title": 120, "place": 150, "question": 200}

Values = Mapping[str, Any]
"""Values or labels by field."""


class Verdict(StrEnum):
    FILLED = "filled"
    """Right, and never asked."""
    OFFERED = "offered"
    """Right by a press."""
    ASKED = "asked"
    """Right, but she had to type it."""
    MISSED = "missed"
    """Not in the record, and she could see that: the review showed it as left out, say."""
    WRONG = "wrong"
    """Not what the text says. That includes a stated time that silently kept its default."""


@dataclass(frozen=True)
class Finding:
    field: str
    verdict: Verdict
    got: object
    wanted: object


@dataclass(frozen=True)
class Record:
    """What was saved."""

    values: Values
    defaults: Values = field(default_factory=dict)
    """What a field would have if the text said nothing about it, unless that is None."""


@dataclass
class Dialogue:
    """What the secretary saw and did between her text and the saved record."""

    offers: list[tuple[str, str]] = field(default_factory=list)
    """The field and the full text of each offer."""
    pressed: set[str] = field(default_factory=set)
    """The fields that she gave by a press."""
    typed: set[str] = field(default_factory=set)
    """The fields that she typed, whether or not the text states them."""
    refused: set[str] = field(default_factory=set)
    """The fields whose labelled value the form refused when she typed it."""
    added_hour: str = ""
    """The hour that she chose for a start of which the text has only the day."""
    left_out: str = ""
    """The words that the review showed as left out."""

    def credit(self, name: str) -> Verdict:
        """Return the verdict on a field that has the right value."""
        if name in self.typed:
            return Verdict.ASKED
        if name in self.pressed:
            return Verdict.OFFERED
        return Verdict.FILLED


def to_local(at: datetime | None) -> str | None:
    """Return a time as the labels have it."""
    return f"{at.astimezone(ZONE):%Y-%m-%dT%H:%M}" if at else None


def to_labelled_date(option: str) -> str:
    """Turn a date poll's option "04.03.2027 14:00-16:00" into "2027-03-04T14:00"."""
    return re.sub(r"(\d\d)\.(\d\d)\.(\d{4}) ?([\d:]*).*", r"\3-\2-\1T\4", option).rstrip("T")


def is_date(label: str) -> bool:
    return bool(re.fullmatch(r"\d{4}-\d\d-\d\d(T\d\d:\d\d)?", label))


def matches(name: str, got: Any, want: Any) -> bool:
    """Return whether a field's value is the labelled one."""
    if not got:
        return False
    if name in _MAX_CHARS:
        is_clean = len(got) <= _MAX_CHARS[name] and not re.search(r"\d:\d\d|://", got)
        return is_clean and _contains(got, want)
    if name == "link":
        return URL.findall(got) == [want]
    if isinstance(want, str):
        return _is_same_time(name, got, want)
    if all(map(is_date, want)):
        return bool(got == sorted(want))
    return len(got) == len(want) and all(map(_begins_with, got, want))


def _is_same_time(name: str, got: str, want: str) -> bool:
    if name == "end":  # of a meeting that lasts for days, the text may give only the last day
        return got.startswith(want)
    if name in {"reply_by", "deadline"}:
        return got in {want, f"{want}T{END_OF_DAY}"}
    return got == want


def _fold(text: str) -> str:
    return " ".join(fold_words(text))


def _contains(text: str, parts: Sequence[str]) -> bool:
    return all(_fold(part) in _fold(text) for part in parts)


def _begins_with(item: str, beginning: str) -> bool:
    """Ignore the "That" with which an English motion may begin."""
    return _fold(item).removeprefix("that ").startswith(_fold(beginning).removeprefix("that "))


def judge(record: Record, wanted: Values, dialogue: Dialogue) -> Iterator[Finding]:
    """Yield a finding for each label, and for each value that has come from nowhere."""
    if "rows" in wanted:
        yield from _judge_rows(record.values["rows"], wanted["rows"], dialogue)
        return
    for name, want in wanted.items():
        got = record.values.get(name)
        yield Finding(name, _judge_stated(name, want, record, dialogue), got, want)
    for name, got in record.values.items():
        is_default = (got or None) == record.defaults.get(name)
        if not (name in wanted or name in dialogue.typed or is_default):
            yield Finding(name, Verdict.WRONG, got, None)


def _judge_stated(name: str, want: Any, record: Record, dialogue: Dialogue) -> Verdict:
    got = record.values.get(name)
    if name == "start" and dialogue.added_hour:
        want = f"{want}T{dialogue.added_hour}"
    if matches(name, got, want):
        return dialogue.credit(name)
    if name in dialogue.refused:
        return Verdict.MISSED
    is_missing = not got or got == record.defaults.get(name)
    if is_missing and name in {"place", "link", "agenda"}:
        words = [want] if name == "link" else want
        if _contains(dialogue.left_out, words):
            return Verdict.MISSED
    return Verdict.WRONG


def _judge_rows(
    rows: Sequence[Values], wanted: Sequence[Values], dialogue: Dialogue
) -> Iterator[Finding]:
    unmatched = list(rows)
    for want in wanted:
        words = want["title_words"]
        fitting = [row for row in unmatched if matches("title", row["title"], words)]
        if fitting:
            unmatched.remove(fitting[0])
            yield from _judge_row(fitting[0], want, dialogue)
        elif want.get("due"):  # without a date it is no milestone
            is_shown = _contains(dialogue.left_out, words)
            yield Finding("row title", Verdict.MISSED if is_shown else Verdict.WRONG, None, words)
            for name in ("due", "owner"):
                if want.get(name):
                    yield Finding(f"row {name}", Verdict.MISSED, None, want[name])
    for row in unmatched:
        yield Finding("row title", Verdict.WRONG, row["title"], None)


def _judge_row(row: Values, want: Values, dialogue: Dialogue) -> Iterator[Finding]:
    """An owner who is lacking is only missed: the review shows each row with its owner."""
    verdict = dialogue.credit("row title")
    if _fold(row["title"]) == _fold(want.get("owner") or ""):  # the owner's cell has its words too
        verdict = Verdict.WRONG
    yield Finding("row title", verdict, row["title"], want["title_words"])
    for key in ("due", "owner"):
        name = f"row {key}"
        got = row[key]
        label = want.get(key)
        if label and got == label:
            yield Finding(name, dialogue.credit(name), got, label)
        elif label and not got:
            yield Finding(name, Verdict.MISSED, got, label)
        elif label or (got and name not in dialogue.typed):
            yield Finding(name, Verdict.WRONG, got, label)
