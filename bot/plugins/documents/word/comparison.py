"""Compares two DOCX files: sections first, then paragraphs, then the words of those that differ.

Like `reader`, for use only in a child process with limits.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from functools import partial
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from bot.plugins.documents.word.outline import find_headings, plain_title
from bot.plugins.documents.word.package import Package, UnreadableError
from bot.plugins.documents.word.paragraphs import Line, TextReader
from bot.plugins.documents.word.rules import (
    MAX_TEXT_CHARS,
    ChangedParagraph,
    Comparison,
    Part,
    PartKind,
)

MIN_SIMILARITY = 0.4
"""The share of common words from which a paragraph counts as edited rather than replaced."""
SEARCH_DISTANCE = 150
"""How many paragraphs from its expected place an edited paragraph is looked for."""

WORD = re.compile(r"\d+(?:[.,]\d+)+|\w+(?:[-'’]\w+)*")
_TOKEN = re.compile(rf"{WORD.pattern}|\S")

_Pair = tuple[int, int]
"""The index of an old item and the index of the new item that it matches."""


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
"""A function that pairs some of the old passages with new ones, keeping their order."""


def compare_word(old: bytes, new: bytes) -> Comparison | None:
    """Return the differences with tracked changes accepted; None if a file cannot be read.

    Automatic numbers, formatting, headers, footers and the table of contents are not compared.
    A table row is one paragraph, with "|" between its cells.
    """
    try:
        old_lines = TextReader(Package(old, "")).read_body()
        new_lines = TextReader(Package(new, "")).read_body()
    except UnreadableError:
        return None
    changed = []
    section = ""
    for before, after in align(old_lines, new_lines):
        if after:
            section = after.section
        elif before and before.is_heading:
            section = before.section
        old_text, new_text = wordings((before, after))
        if old_text != new_text:
            changed.append(ChangedParagraph(section, compare_words(old_text, new_text)))
    listed = _take_within_limit(changed)
    return Comparison(
        paragraphs=tuple(listed),
        words_added=_count_words(changed, PartKind.ADDED),
        words_removed=_count_words(changed, PartKind.REMOVED),
        omitted_paragraphs=len(changed) - len(listed),
    )


def _take_within_limit(paragraphs: list[ChangedParagraph]) -> list[ChangedParagraph]:
    """Return the first paragraphs, as many as take about MAX_TEXT_CHARS when they are stored."""
    total_chars = 0
    for index, paragraph in enumerate(paragraphs):
        stored_parts = tuple((kind.value, text) for kind, text in paragraph.parts)
        total_chars += len(paragraph.section) + len(str(stored_parts))
        if total_chars > MAX_TEXT_CHARS:
            return paragraphs[:index]
    return paragraphs


def align(old: list[Line], new: list[Line]) -> list[Aligned]:
    """Return every line of both files in reading order, with its other version if it has one."""
    old_headings = find_headings(old)
    new_headings = find_headings(new)
    old_titles = [plain_title(title) for title in old_headings.values()]
    new_titles = [plain_title(title) for title in new_headings.values()]
    old_places = {index: index for index in range(len(old_titles))}
    new_places = dict(_equal_pairs(new_titles, old_titles))
    old_passages = _place_lines(old, old_headings, old_places)
    new_passages = _place_lines(new, new_headings, new_places)
    return list(_align(old_passages, new_passages, _MATCHERS))


def wordings(aligned: Aligned) -> tuple[str, str]:
    """Return the old and the new text; "" for a missing one."""
    before, after = aligned
    old_text = before.line.text if before else ""
    new_text = after.line.text if after else ""
    return old_text, new_text


def _place_lines(
    lines: list[Line], headings: dict[int, str], places: dict[int, int]
) -> list[Passage]:
    """Give each line its section. `places` maps a section's index to its `Passage.place`."""
    passages = []
    title = ""
    section_index = -1
    place: int | None = -1
    for index, line in enumerate(lines):
        is_heading = index in headings
        if is_heading:
            title = headings[index]
            section_index += 1
            place = places.get(section_index)
        passages.append(Passage(line, title, is_heading, place))
    return passages


def _align(
    old: list[Passage], new: list[Passage], matchers: Sequence[_Matcher]
) -> Iterator[Aligned]:
    """Pair passages with the first matcher, and those between its pairs with the other ones."""
    if not (old and new and matchers):
        for passage in old:
            yield passage, None
        for passage in new:
            yield None, passage
        return
    pairs = matchers[0](old, new)
    for old_gap, new_gap, pair in _gaps(pairs):
        yield from _align(old[old_gap], new[new_gap], matchers[1:])
        if pair is not None:
            old_index, new_index = pair
            yield old[old_index], new[new_index]


def compare_words(old: str, new: str) -> tuple[Part, ...]:
    """Return the `ChangedParagraph.parts` of two wordings."""
    old_tokens = list(_TOKEN.finditer(old))
    new_tokens = list(_TOKEN.finditer(new))
    pairs = _equal_pairs([token[0] for token in old_tokens], [token[0] for token in new_tokens])
    parts = []
    old_position = 0
    new_position = 0
    for old_index, new_index in pairs:
        old_token = old_tokens[old_index]
        new_token = new_tokens[new_index]
        removed = old[old_position : old_token.start()]
        added = new[new_position : new_token.start()]
        parts += _replacement_parts(removed, added)
        parts.append((PartKind.SAME, new_token[0]))
        old_position = old_token.end()
        new_position = new_token.end()
    parts += _replacement_parts(old[old_position:], new[new_position:])
    return _merge_parts(parts)


def _replacement_parts(removed: str, added: str) -> list[Part]:
    """Describe the text between two equal words. A space that both versions have is unchanged."""
    leading = ""
    trailing = ""
    if removed.startswith(" ") and added.startswith(" "):
        leading = " "
        removed = removed[1:]
        added = added[1:]
    if removed.endswith(" ") and added.endswith(" "):
        trailing = " "
        removed = removed[:-1]
        added = added[:-1]
    return [
        (PartKind.SAME, leading),
        (PartKind.REMOVED, removed),
        (PartKind.ADDED, added),
        (PartKind.SAME, trailing),
    ]


def _merge_parts(parts: list[Part]) -> tuple[Part, ...]:
    """Drop the empty parts, and join neighbours of the same kind."""
    non_empty = [(kind, text) for kind, text in parts if text]
    merged = []
    for kind, group in groupby(non_empty, key=itemgetter(0)):
        merged.append((kind, "".join(text for _, text in group)))
    return tuple(merged)


def _count_words(paragraphs: list[ChangedParagraph], kind: PartKind) -> int:
    count = 0
    for paragraph in paragraphs:
        for part_kind, text in paragraph.parts:
            if part_kind == kind:
                count += len(WORD.findall(text))
    return count


def _gaps(pairs: list[_Pair]) -> Iterator[tuple[slice, slice, _Pair | None]]:
    """Yield the unpaired items before each pair, and finally those after the last one."""
    old_start = new_start = 0
    for old_index, new_index in pairs:
        yield slice(old_start, old_index), slice(new_start, new_index), (old_index, new_index)
        old_start = old_index + 1
        new_start = new_index + 1
    yield slice(old_start, None), slice(new_start, None), None


def _equal_pairs(old: Sequence[Hashable], new: Sequence[Hashable]) -> list[_Pair]:
    """Pair as many equal items as possible without changing their order."""
    masks: dict[Hashable, int] = defaultdict(int)
    for index, item in enumerate(new):
        masks[item] |= 1 << index
    return _longest_chain((masks[item] for item in old), len(new))


def _equal_passages(old: list[Passage], new: list[Passage], *, in_section: bool) -> list[_Pair]:
    """Pair unchanged paragraphs, either within one section or in any."""

    def key(passage: Passage) -> Hashable:
        if in_section:
            return passage.line.text, passage.place
        return passage.line.text

    return _equal_pairs([key(passage) for passage in old], [key(passage) for passage in new])


def _similar_passages(old: list[Passage], new: list[Passage], *, in_section: bool) -> list[_Pair]:
    """Pair edited paragraphs, either within one section or across different ones."""
    if len(old) == len(new) == 1 and old[0].is_heading == new[0].is_heading:
        is_same_section = old[0].place == new[0].place
        return [(0, 0)] if is_same_section == in_section else []
    new_words = [_word_set(passage) for passage in new]
    masks = []
    for old_index, passage in enumerate(old):
        words = _word_set(passage)
        expected_index = old_index * len(new) // len(old)
        start = max(0, expected_index - SEARCH_DISTANCE)
        end = min(len(new), expected_index + SEARCH_DISTANCE)
        mask = 0
        for new_index in range(start, end):
            is_same_section = passage.place == new[new_index].place
            if is_same_section == in_section and _are_similar(words, new_words[new_index]):
                mask |= 1 << new_index
        masks.append(mask)
    return _longest_chain(masks, len(new))


def _word_set(passage: Passage) -> set[str]:
    return set(WORD.findall(passage.line.text.lower()))


def _are_similar(words: set[str], other_words: set[str]) -> bool:
    """Return whether the Sørensen-Dice coefficient of two sets exceeds MIN_SIMILARITY."""
    return 2 * len(words & other_words) > MIN_SIMILARITY * (len(words) + len(other_words))


def _notes(old: list[Passage], new: list[Passage]) -> list[_Pair]:
    """Pair rewritten notes and text boxes by their order."""
    old_indexes = [index for index, passage in enumerate(old) if passage.line.is_aside]
    new_indexes = [index for index, passage in enumerate(new) if passage.line.is_aside]
    return list(zip(old_indexes, new_indexes, strict=False))


_MATCHERS = (
    partial(_equal_passages, in_section=True),
    partial(_similar_passages, in_section=True),
    partial(_equal_passages, in_section=False),  # under a renamed, inserted or deleted heading
    partial(_similar_passages, in_section=False),
    _notes,
)
"""The ways to pair passages, the most certain first."""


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

    # Walk back from the ends of both sequences to collect the pairs.
    pairs = []
    old_index = len(rows) - 2
    new_index = new_length - 1
    while old_index >= 0 and new_index >= 0:
        if rows[old_index + 1] >> new_index & 1:
            new_index -= 1
            continue
        if rows[old_index] >> new_index & 1:
            pairs.append((old_index, new_index))
            new_index -= 1
        old_index -= 1
    return pairs[::-1]
