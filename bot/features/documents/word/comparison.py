"""Compares two DOCX files: sections first, then paragraphs, then the words of those that differ.

Like `reader`, for use only in a child process with limits.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from functools import partial
from itertools import accumulate, groupby
from typing import NamedTuple

from bot.features.documents.word.outline import find_headings, plain_title
from bot.features.documents.word.package import Package, UnreadableError
from bot.features.documents.word.paragraphs import Line, Text
from bot.features.documents.word.rules import MAX_TEXT_CHARS, ChangedParagraph, Comparison

MIN_SIMILARITY = 0.4
"""The share of common words from which a paragraph counts as edited rather than replaced."""
SEARCH_DISTANCE = 150
"""How many paragraphs from its expected place an edited paragraph is looked for."""

WORD = re.compile(r"\d+(?:[.,]\d+)+|\w+(?:[-'’]\w+)*")
_TOKEN = re.compile(rf"{WORD.pattern}|\S")

_Pair = tuple[int, int]


class Passage(NamedTuple):
    """A line with its place in the outline."""

    line: Line
    section: str
    is_heading: bool
    place: int | None
    """The index of its section; -1 before the first heading.

    In the new file it is the index of the same section in the old one, or None.
    """


Aligned = tuple[Passage | None, Passage | None]
"""The old and the new version of a line. One is missing if it was inserted or deleted."""
_Matcher = Callable[[list[Passage], list[Passage]], list[_Pair]]


def compare_word(old: bytes, new: bytes) -> Comparison | None:
    """Return the differences with tracked changes accepted; None if a file cannot be read.

    Automatic numbers, formatting, headers, footers and the table of contents are not compared.
    A table row is one paragraph, with "|" between its cells.
    """
    try:
        old_lines, new_lines = (Text(Package(each, "")).read_body() for each in (old, new))
    except UnreadableError:
        return None
    changed, section = [], ""
    for before, after in align(old_lines, new_lines):
        if after:
            section = after.section
        elif before and before.is_heading:
            section = before.section
        old_text, new_text = wordings((before, after))
        if old_text != new_text:
            changed.append(ChangedParagraph(section, compare_words(old_text, new_text)))
    sizes = accumulate(len(each.section) + len(str(each.parts)) for each in changed)
    listed_count = sum(size <= MAX_TEXT_CHARS for size in sizes)
    added, removed = _count(changed, "added"), _count(changed, "removed")
    return Comparison(tuple(changed[:listed_count]), added, removed, len(changed) - listed_count)


def align(old: list[Line], new: list[Line]) -> list[Aligned]:
    """Return every line of both files in reading order, with its other version if it has one."""
    old_headings, new_headings = find_headings(old), find_headings(new)
    old_titles, new_titles = (
        [plain_title(title) for title in headings.values()]
        for headings in (old_headings, new_headings)
    )
    old_places = {index: index for index in range(len(old_titles))}
    new_places = dict(_equal_pairs(new_titles, old_titles))
    old_passages = _place_lines(old, old_headings, old_places)
    return list(_align(old_passages, _place_lines(new, new_headings, new_places), _MATCHERS))


def wordings(aligned: Aligned) -> tuple[str, str]:
    """Return the old and the new text; "" for a missing one."""
    before, after = aligned
    return before.line.text if before else "", after.line.text if after else ""


def _place_lines(
    lines: list[Line], headings: dict[int, str], places: dict[int, int]
) -> list[Passage]:
    passages, title, count = [], "", 0
    for index, line in enumerate(lines):
        if index in headings:
            title, count = headings[index], count + 1
        place = places.get(count - 1) if count else -1
        passages.append(Passage(line, title, index in headings, place))
    return passages


def _align(
    old: list[Passage], new: list[Passage], matchers: Sequence[_Matcher]
) -> Iterator[Aligned]:
    """Each matcher works on what lies between the pairs that the previous ones found."""
    if not (old and new and matchers):
        yield from ((passage, None) for passage in old)
        yield from ((None, passage) for passage in new)
        return
    for old_gap, new_gap, pair in _gaps(matchers[0](old, new)):
        yield from _align(old[old_gap], new[new_gap], matchers[1:])
        if pair:
            yield old[pair[0]], new[pair[1]]


def compare_words(old: str, new: str) -> tuple[tuple[str, str], ...]:
    """Return the `ChangedParagraph.parts` of two wordings."""
    old_tokens, new_tokens = list(_TOKEN.finditer(old)), list(_TOKEN.finditer(new))
    pairs = _equal_pairs([token[0] for token in old_tokens], [token[0] for token in new_tokens])
    matches = [(old_tokens[i].span(), new_tokens[j].span()) for i, j in pairs]
    parts, old_end, new_end = [], 0, 0
    for old_span, new_span in (*matches, ((len(old), len(old)), (len(new), len(new)))):
        removed, added = old[old_end : old_span[0]], new[new_end : new_span[0]]
        leading = trailing = ""
        if removed.startswith(" ") and added.startswith(" "):
            leading, removed, added = " ", removed[1:], added[1:]
        if removed.endswith(" ") and added.endswith(" "):
            trailing, removed, added = " ", removed[:-1], added[:-1]
        same = trailing + new[slice(*new_span)]
        parts += [("same", leading), ("removed", removed), ("added", added), ("same", same)]
        old_end, new_end = old_span[1], new_span[1]
    groups = groupby((part for part in parts if part[1]), key=lambda part: part[0])
    return tuple((kind, "".join(text for _, text in group)) for kind, group in groups)


def _count(paragraphs: list[ChangedParagraph], kind: str) -> int:
    parts = (part for paragraph in paragraphs for part in paragraph.parts)
    return sum(len(WORD.findall(text)) for part_kind, text in parts if part_kind == kind)


def _gaps(pairs: list[_Pair]) -> Iterator[tuple[slice, slice, _Pair | None]]:
    """Yield the unpaired items before each pair, and finally those after the last one."""
    old_start = new_start = 0
    for old_index, new_index in pairs:
        yield slice(old_start, old_index), slice(new_start, new_index), (old_index, new_index)
        old_start, new_start = old_index + 1, new_index + 1
    yield slice(old_start, None), slice(new_start, None), None


def _equal_pairs(old: Sequence[Hashable], new: Sequence[Hashable]) -> list[_Pair]:
    masks: dict[Hashable, int] = defaultdict(int)
    for index, item in enumerate(new):
        masks[item] |= 1 << index
    return _longest_chain((masks[item] for item in old), len(new))


def _equal_passages(old: list[Passage], new: list[Passage], *, in_section: bool) -> list[_Pair]:
    def keys(passages: list[Passage]) -> list[Hashable]:
        return [(passage.line.text, passage.place if in_section else None) for passage in passages]

    return _equal_pairs(keys(old), keys(new))


def _similar_passages(old: list[Passage], new: list[Passage], *, in_section: bool) -> list[_Pair]:
    """Pair edited paragraphs, either within one section or across different ones."""
    if len(old) == len(new) == 1 and old[0].is_heading == new[0].is_heading:
        return [(0, 0)] if (old[0].place == new[0].place) == in_section else []
    new_words = [set(WORD.findall(passage.line.text.lower())) for passage in new]
    masks = []
    for index, passage in enumerate(old):
        words, expected = set(WORD.findall(passage.line.text.lower())), index * len(new) // len(old)
        start = max(0, expected - SEARCH_DISTANCE)
        masks.append(
            sum(
                1 << position
                for position, other in enumerate(
                    new_words[start : expected + SEARCH_DISTANCE], start
                )
                if (passage.place == new[position].place) == in_section
                and 2 * len(words & other) > MIN_SIMILARITY * (len(words) + len(other))
            )
        )
    return _longest_chain(masks, len(new))


def _notes(old: list[Passage], new: list[Passage]) -> list[_Pair]:
    """Pair rewritten notes and text boxes by their order."""
    old_indexes, new_indexes = (
        [index for index, passage in enumerate(each) if passage.line.is_aside]
        for each in (old, new)
    )
    return list(zip(old_indexes, new_indexes, strict=False))


_MATCHERS = (
    partial(_equal_passages, in_section=True),
    partial(_similar_passages, in_section=True),
    partial(_equal_passages, in_section=False),  # under a renamed, inserted or deleted heading
    partial(_similar_passages, in_section=False),
    _notes,
)


def _longest_chain(masks: Iterable[int], new_length: int) -> list[_Pair]:
    """Return a longest common subsequence as (old index, new index) pairs.

    Bit j of mask i says that old item i matches new item j. The time depends only on the lengths,
    whereas `difflib` needs minutes for long texts with many repeated or scattered matches.

    Source: H. Hyyrö, "Bit-parallel LCS-length computation revisited", 2004.
    """
    ones = (1 << new_length) - 1
    rows = [ones]  # a zero bit marks a new item at which the subsequence grows
    for mask in masks:
        matched = rows[-1] & mask
        rows.append(((rows[-1] + matched) | (rows[-1] - matched)) & ones)
    pairs, old_index, new_index = [], len(rows) - 2, new_length - 1
    while old_index >= 0 and new_index >= 0:
        if rows[old_index + 1] >> new_index & 1:
            new_index -= 1
            continue
        if rows[old_index] >> new_index & 1:
            pairs.append((old_index, new_index))
            new_index -= 1
        old_index -= 1
    return pairs[::-1]
