"""Reads and writes the form's field with the resolution of a choice.

The field has a text with a place for the winner, or lines for single options, or both::

    Entrust the audit to ___.
    Nobody this year: Postpone the audit until 2028.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import NamedTuple

from bot.features.assembly.models import WINNER_PLACE, Ballot
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.ballots import WINNER_PLACE_PATTERNS

MIN_TYPO_WORD_CHARS = 4
"""In a shorter word, such as "LLC" or "LLP", one letter changes the meaning."""

_WINNER_PLACES = [re.compile(pattern, re.IGNORECASE) for pattern in WINNER_PLACE_PATTERNS]


class Resolutions(NamedTuple):
    common: str | None
    """The resolution for any winner, with WINNER_PLACE."""
    by_title: dict[str, str]
    """The resolutions that were typed for single options."""

    def to_text(self) -> str:
        """Return the text of the field, which `read_resolutions` takes apart again."""
        lines = []
        if self.common:
            lines.append(self.common)
        for title, resolution in self.by_title.items():
            lines.append(f"{title}: {resolution}")
        return "\n".join(lines)


def list_typed(ballot: Ballot) -> Resolutions:
    """Return a ballot's resolutions without the ready-made ones."""
    by_title = {}
    for option in ballot.options:
        if option.typed_resolution:
            by_title[option.title] = option.typed_resolution
    return Resolutions(ballot.resolution, by_title)


def read_resolutions(text: str, titles: Collection[str]) -> Resolutions:
    """Take the field apart. The winner follows a common text that has no place for it.

    Raises:
        Refusal: If a line seems to be for one option, but there is no such option.
    """
    common_lines = []
    by_title = {}
    for line in text.splitlines():
        title, resolution = _split_line(line, titles)
        if title is not None:
            by_title[title] = _mark_place(resolution).replace(WINNER_PLACE, title)
        elif ": " in line and WINNER_PLACE not in _mark_place(line):
            raise Refusal("ballot-resolution-no-option", option=line.partition(": ")[0])
        else:
            common_lines.append(line)
    if not common_lines:
        return Resolutions(None, by_title)
    common = _mark_place(" ".join(common_lines))
    if WINNER_PLACE not in common:
        common = f"{common.rstrip(' .')} {WINNER_PLACE}"
    if not common.endswith((".", "!", "…")):
        common += "."
    return Resolutions(common, by_title)


def follow_options(text: str, old_titles: Collection[str], titles: Collection[str]) -> str:
    """Return the field after the options have changed. A removed or reworded one loses its line."""
    typed = read_resolutions(text, old_titles)
    by_title = {}
    for old_title, resolution in typed.by_title.items():
        title = _find_mended_title(old_title, titles)
        if title is not None and _find_mended_title(title, old_titles) == old_title:
            by_title[title] = resolution
    return Resolutions(typed.common, by_title).to_text()


def _split_line(line: str, titles: Collection[str]) -> tuple[str | None, str]:
    """Return the title that a line begins with, and the rest. A title may contain colons too."""
    for colon in reversed(list(re.finditer(r":\s*(?=\S)", line))):
        title = find_title(line[: colon.start()], titles)
        if title is not None:
            return title, line[colon.end() :]
    return None, line


def _mark_place(text: str) -> str:
    """Replace the clearest mark for the winner's place that a text has with WINNER_PLACE."""
    for pattern in _WINNER_PLACES:
        if pattern.search(text):
            return pattern.sub(WINNER_PLACE, text)
    return text


def find_title(typed: str, titles: Collection[str]) -> str | None:
    """Return the title that was meant: the same one, but for case and punctuation."""
    same_words = [title for title in titles if fold_words(title) == fold_words(typed)]
    return _find_mended_title(typed, same_words)


def _find_mended_title(typed: str, titles: Collection[str]) -> str | None:
    """Return the same title, or else the only one that is a typo away."""
    if typed in titles:
        return typed
    matches = [title for title in titles if is_same_title(typed, title)]
    if len(matches) == 1:
        return matches[0]
    return None


def is_same_title(first: str, second: str) -> bool:
    """Return whether two titles differ only in case, punctuation and a typo in a word.

    "Asociation" is still "Association", but "Public JSC" is not "Non-public JSC".
    """
    first_words = fold_words(first)
    second_words = fold_words(second)
    if len(first_words) != len(second_words):
        return False
    return all(map(_is_same_word, first_words, second_words))


def _is_same_word(first: str, second: str) -> bool:
    """Return whether at most one letter after the first is wrong, missing or out of order."""
    if first == second:
        return True
    if min(len(first), len(second)) < MIN_TYPO_WORD_CHARS or not (first + second).isalpha():
        return False
    if first[0] != second[0]:  # "Tomsk" is no typo of "Omsk"
        return False
    while first[:1] == second[:1]:  # skip the letters before the difference
        first = first[1:]
        second = second[1:]
    is_wrong = first[1:] == second[1:]
    is_missing = first[1:] == second or first == second[1:]
    is_swapped = first[:2] == second[:2][::-1] and first[2:] == second[2:]
    return is_wrong or is_missing or is_swapped
