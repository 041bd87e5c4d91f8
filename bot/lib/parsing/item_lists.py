"""Finds the list in a message, such as an agenda or a poll's options, and the lines around it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import takewhile

from bot.lib.parsing.clauses import capitalise, is_only_about_answers, is_quoted
from bot.lib.parsing.patterns import CAPITAL, says
from bot.lib.parsing.sentences import list_dates, to_sentences
from bot.lib.parsing.text import has_list_marker, normalise_filled, normalise_text
from bot.lib.vocabulary import reading as words

_PICTURE = "[\u2190-\u2bff\U0001f000-\U0001faff]"


def number_lines(items: Iterable[str]) -> list[str]:
    return [f"{number}. {capitalise(item)}" for number, item in enumerate(items, 1)]


def split_lines(text: str) -> list[str]:
    """Return the lines, also the blank ones, without emoji, or with bullets in their place.

    A list that is numbered within one line gets a line for each item, unless the line is quoted.
    """
    text = re.sub("([0-9])\ufe0f?\u20e3", r"\1. ", text)
    text = re.sub(rf"(?im)^(?:{words.ITEM_LABEL}) (?:№ ?)?(\d\d?)[.:)] ", r"\1. ", text)
    text = re.sub(rf"(?m)^(?i:{words.ITEM_LABEL}) [A-J][.:)] ", "• ", text)
    text = re.sub(r"(?m)^\((\d\d?)\) ", r"\1) ", text)
    if re.search(r"(?m)^A[.)] .*\nB[.)] ", text):
        text = re.sub("(?m)^[A-J][.)] ", "• ", text)
    text = re.sub(r"(?m)^[-_=]{2,}", "", re.sub("(?m)^[☐☑✅]", "• ", text))  # rules and boxes
    if re.search(
        rf"(?ms)\A(?>.*?^1 {CAPITAL}).*^2 {CAPITAL}", text
    ):  # a table that has lost its tabs
        text = re.sub(rf"(?m)^(\d\d?) (?={CAPITAL})", r"\1. ", text)
    lines = []
    for line in map(normalise_text, text.splitlines()):
        # The list begins at the "1." that is nearest to its "2.". A number before that is no
        # marker, as in "Room 1. Agenda: 1. Charter 2. Fees".
        first_item = re.search(r"(?<!\S)1([.)]) \D(?:(?! 1\1 \D).)* 2\1 ", line)
        if first_item and not is_quoted(line):
            before, items = line[: first_item.start()], line[first_item.start() :]
            lines += normalise_filled([before])
            lines += _split_items(items, sign=first_item[1])
        else:
            lines.append(line)
    first_characters = Counter(line[:1] for line in lines)
    for index, line in enumerate(lines):
        is_bullet = re.match(_PICTURE, line) and first_characters[line[0]] > 1
        marker = "• " if is_bullet else ""
        lines[index] = marker + normalise_text(re.sub(_PICTURE, " ", line))
    return lines


def _split_items(line: str, sign: str) -> list[str]:
    """Cut a line that begins with a list, whose numbers are followed by `sign`: "." or ")".

    A number that a list of this length cannot reach is no marker, as in "2. Fees. Room 14. Thanks".
    The list may skip one number by a typo.
    """
    after_number = rf"{re.escape(sign)} \D"
    length = len(re.findall(rf"(?<!\S)\d\d?{after_number}", line))
    numbers = "|".join(map(str, range(1, length + 2)))
    return re.split(rf" (?=(?:{numbers}){after_number})", line)


@dataclass(frozen=True)
class CutText:
    """A text as its one list, and the lines around it."""

    before: list[str]
    items: list[str]
    """The lines of the list, with their markers."""
    after: list[str]


def cut_marked_list(lines: Sequence[str]) -> CutText | None:
    """Find the lines from the first bullet or number to the last; None unless there are two.

    A deadline that ends the last item's line is no part of it: "2. Fees. Please vote by Friday".
    """
    marked = [index for index, line in enumerate(lines) if has_list_marker(line)]
    if len(marked) <= 1:
        return None
    first = marked[0]
    *items, last = normalise_filled(lines[first : marked[-1] + 1])
    after = list(lines[marked[-1] + 1 :])
    for each in list_dates(to_sentences([last]))[-1:]:
        item, _clause, rest = last.rpartition(f"{each.clause} {each.text}")
        if says(r"\w\w[.,;] $", item) and each.is_limit and is_only_about_answers(each.clause):
            last = item.rstrip(" ,")
            after.insert(0, f"{each.clause} {each.text}{rest}")
    return CutText(list(lines[:first]), [*items, last], after)


def cut_plain_list(lines: Sequence[str], start: int) -> CutText:
    """Take the lines from `start` as items, up to a blank line, "Vote by Friday" or "Thanks"."""

    def is_item(line: str) -> bool:
        if not line or says(f"^(?:{words.SIGN_OFF})", line):
            return False
        days = [each for each in list_dates(to_sentences([line])) if each.has_day]
        return not any(is_only_about_answers(each.clause) for each in days)

    rest = "\n".join(lines[start:]).strip().splitlines()
    items = list(takewhile(is_item, rest))
    return CutText(list(lines[:start]), items, rest[len(items) :])
