"""Finds the headings of a document.

Most real charters do not use heading styles, or misuse them. So chapters are also recognised as a
reader recognises them: short lines that stand out, with numbers rising 1, 2, 3.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, replace
from itertools import pairwise

from bot.features.documents.word.paragraphs import CELL_SEPARATOR, Line, Look
from bot.features.documents.word.rules import MAX_TITLE_CHARS, shorten

MIN_CHAPTERS = 2
MIN_UNNUMBERED_HEADINGS = 3
MAX_NUMBER_STEP = 3
"""Authors skip and repeat chapter numbers by mistake."""
MIN_SENTENCE_CHARS = 60

_NUMBER = re.compile(
    r"(?:(?P<word>(?i:часть|раздел|глава|статья|part|section|chapter|article|§)) ?(?:№ ?)?)?"
    r"(?P<number>\d{1,3}(?!\d|[.,]\d)|[IVXLІХ]+\b)(?P<stop> ?[.):–—-]*) ?"
)
_ROMAN_VALUES = {"I": 1, "І": 1, "V": 5, "X": 10, "Х": 10, "L": 50}  # with Cyrillic lookalikes
_ANNEX = re.compile(
    r"(?i:приложение|annex|appendix)(?: ?(?:№|No?\.?)? ?(?:\d+|[IVX]+|[A-ZА-Я])\b|$|(?= [кК] ))"
    r"(?! (?!к |to )[a-zа-я])"
)
_CONTENTS_TITLE = re.compile(r"(?:содержание|оглавление|(?:table of )?contents):?", re.IGNORECASE)
_PAGE_NUMBER = re.compile(r"(?:[._…] ?[._…]|…| стр\.) ?\d{1,3}$")


@dataclass(frozen=True)
class _Candidate:
    """A numbered line that may be a chapter's heading."""

    index: int
    series: str
    """The word before the number, such as "статья"; without one, "roman" or "arabic"."""
    number: int
    look: Look
    is_after_title: bool
    is_in_table: bool
    is_listed: bool = False
    """Whether the previous or the next number is on the adjacent line, as in a list."""

    @property
    def weight(self) -> float:
        return (1 + sum(self.look)) / (10 if self.is_listed or self.is_in_table else 1)


def find_headings(lines: list[Line]) -> dict[int, str]:
    """Return the titles in order, by the index of their line."""
    indexes = _possible_headings(lines)
    styled = _styled_headings(lines, indexes)
    candidates = _list_candidates(lines, indexes)
    annexes = _find_annexes(lines, indexes, candidates)
    end = min(annexes, default=len(lines))
    chapters = _find_chapters([each for each in candidates if each.index < end])
    headings: Collection[int]
    if not chapters or _is_within_styled_section(chapters, styled, len(lines)):
        headings = styled if len(styled) > 1 else _unnumbered_headings(lines, indexes) or styled
    else:
        headings = {*annexes, *_combine(lines, chapters, styled)}
    return {index: _title(lines, index, headings) for index in sorted(headings)}


def plain_title(title: str) -> str:
    """Return a title without letter case and its number, which an inserted section would shift."""
    number = _NUMBER.match(title) or re.match(r"[\d.]+ ", title)
    return (title[number.end() if number else 0 :] or title).casefold()


def _possible_headings(lines: list[Line]) -> list[int]:
    """Return the indexes of all lines but notes and a typed table of contents."""
    contents = range(0)
    for index, line in enumerate(lines[:-1]):
        if _CONTENTS_TITLE.fullmatch(line.text):  # it ends where its first entry is repeated
            titles = [plain_title(each.text).strip(" ._…|0123456789") for each in lines[index:]]
            repeats = (at for at, title in enumerate(titles[2:], 2) if title == titles[1])
            contents = range(index, index + next(repeats, 0))
            break
    return [
        index
        for index, line in enumerate(lines)
        if not (line.is_aside or index in contents or _PAGE_NUMBER.search(line.text))
    ]


def _styled_headings(lines: list[Line], indexes: list[int]) -> dict[int, int]:
    """Return the levels by line, without those levels whose style is used for ordinary clauses."""
    by_level = defaultdict(list)
    for index in indexes:
        by_level[lines[index].level].append(index)
    return {
        index: level
        for level, group in by_level.items()
        if level and 2 * sum(_is_sentence(lines[index].text) for index in group) <= len(group)
        for index in group
        if len(lines[index].text) <= 2 * MAX_TITLE_CHARS
    }


def _is_sentence(text: str) -> bool:
    is_punctuated = len(text) >= MIN_SENTENCE_CHARS and text.endswith((".", ":"))
    return is_punctuated or text.endswith((";", ",")) or len(text) > MAX_TITLE_CHARS


def _stands_out(line: Line) -> bool:
    return bool(line.level) or any(line.look)


def _list_candidates(lines: list[Line], indexes: list[int]) -> list[_Candidate]:
    candidates = list(filter(None, (_read_candidate(lines, index) for index in indexes)))
    roman, arabic = (
        [each.number for each in candidates if each.series == series]
        for series in ("roman", "arabic")
    )
    if not (1 in roman and 1 in arabic and len(roman) > 1):  # one series: "I.", "2.", "3."
        candidates = [
            replace(each, series="arabic") if each.series == "roman" else each
            for each in candidates
        ]
    places = {(each.series, each.index, each.number) for each in candidates}
    return [
        replace(each, is_listed=True)
        if any((each.series, each.index + step, each.number + step) in places for step in (-1, 1))
        else each
        for each in candidates
    ]


def _read_candidate(lines: list[Line], index: int) -> _Candidate | None:
    line = lines[index]
    match = _NUMBER.match(line.numbered_text)
    if not match or CELL_SEPARATOR in line.text or line.text.endswith((";", ",")):
        return None
    title, number = line.numbered_text[match.end() :], _parse_number(match["number"])
    is_short, has_stop = len(title) <= MAX_TITLE_CHARS, bool(match["stop"].strip())
    if title[:1].islower() and not (has_stop and _stands_out(line)):
        return None  # «Статья 5 применяется…», «25 участников»
    if match["word"]:
        series, is_heading = match["word"].casefold(), is_short or has_stop
    else:
        series = "arabic" if match["number"].isdigit() else "roman"
        following = lines[index + 1].numbered_text if index + 1 < len(lines) else ""
        has_clauses = following.startswith(f"{number}.1") and not _is_sentence(title)
        has_words = any(map(str.isalpha, title)) or (has_stop and following[:1].isupper())
        is_heading = is_short and has_words and (_stands_out(line) or has_clauses)
    is_after_title = (
        index > 0 and _stands_out(lines[index - 1]) and not _is_numbered(lines[index - 1])
    )
    candidate = _Candidate(index, series, number, line.look, is_after_title, line.is_in_table)
    return candidate if is_heading else None


def _is_numbered(line: Line) -> bool:
    return bool(line.number or line.text[0].isdigit() or _NUMBER.match(line.text))


def _parse_number(text: str) -> int:
    if text.isdigit():
        return int(text)
    values = [*(_ROMAN_VALUES[letter] for letter in text), 0]
    return sum(-value if value < following else value for value, following in pairwise(values))


def _find_annexes(lines: list[Line], indexes: list[int], candidates: list[_Candidate]) -> list[int]:
    """Return the lines that begin annexes: not a list of them, nor a mention in a chapter."""
    named = {
        index
        for index in indexes
        if _ANNEX.match(lines[index].numbered_text) and not _is_sentence(lines[index].text)
    }
    annexes = []
    for index in sorted(named):
        earlier = [each for each in candidates if each.index < index]
        is_numbering_continued = any(
            each.number > 1 for each in candidates[len(earlier) : len(earlier) + 1]
        )
        is_listed = index + 1 in named or (index - 1 in named and not _stands_out(lines[index]))
        if len(earlier) >= MIN_CHAPTERS and not (is_numbering_continued or is_listed):
            annexes.append(index)
    return annexes


def _find_chapters(candidates: list[_Candidate]) -> set[int]:
    """Return the lines of the best series, of one that encloses it, and of named subdivisions."""
    by_series = defaultdict(list)
    for candidate in candidates:
        by_series[candidate.series].append(candidate)
    chains = [_best_chain(group) for group in by_series.values()]
    chains = [chain for chain in chains if len(chain) >= MIN_CHAPTERS]
    if not chains:
        return set()
    best = max(chains, key=lambda chain: sum(each.weight for each in chain))
    enclosing = [chain for chain in chains if chain[0].index <= best[0].index < chain[-1].index]
    top = min(enclosing, key=lambda chain: chain[0].index)
    subdivisions = [
        each
        for each in candidates
        if each.series not in {top[0].series, "arabic", "roman"}
        and each.index > top[0].index
        and not each.is_listed
    ]
    return {each.index for each in (*top, *best, *subdivisions)}


def _best_chain(candidates: list[_Candidate]) -> list[_Candidate]:
    """Return the subsequence with rising numbers that looks most like a series of chapters."""
    scores: dict[_Candidate, float] = {}
    previous: dict[_Candidate, _Candidate | None] = {}
    best_ends: dict[tuple[int, Look], _Candidate] = {}
    for last, candidate in zip((None, *candidates), candidates, strict=False):
        scores[candidate], previous[candidate] = candidate.weight, None
        for end in best_ends.values():
            fit = _fit(end, candidate)
            if last and last is not end and _is_next_item(last, candidate, chapter=end):
                continue
            if fit and (score := scores[end] + fit * candidate.weight) > scores[candidate]:
                scores[candidate], previous[candidate] = score, end
        rival = best_ends.get((candidate.number, candidate.look), candidate)
        if scores[candidate] >= scores[rival]:
            best_ends[candidate.number, candidate.look] = candidate
    chain = [max(reversed(candidates), key=scores.__getitem__)]
    while earlier := previous[chain[-1]]:
        chain.append(earlier)
    return chain[::-1]


def _is_next_item(last: _Candidate, candidate: _Candidate, *, chapter: _Candidate) -> bool:
    """Whether a line continues a list inside the chapter rather than begins the next one."""
    is_next = (last.number + 1, last.look) == (candidate.number, candidate.look)
    return is_next and (candidate.is_listed or candidate.look != chapter.look)


def _fit(before: _Candidate, after: _Candidate) -> float:
    """Return how well one chapter follows another, from 0 (it cannot) to 2."""
    step, is_alike = after.number - before.number, before.look == after.look
    if 0 < step <= MAX_NUMBER_STEP:
        return (2 if is_alike else 1) / step
    is_restart = after.number == 1 and after.is_after_title
    is_list = before.is_listed or after.is_listed or before.is_in_table != after.is_in_table
    return 0.5 if is_alike and not is_list and (step == 0 or is_restart) else 0


def _is_within_styled_section(chapters: set[int], styled: dict[int, int], size: int) -> bool:
    """Whether the numbered lines are only a detail of a document that has proper headings."""
    start = min(chapters)
    end = min((index for index in styled if index > max(chapters)), default=size)
    return len(styled) > 1 and not styled.keys() & chapters and 2 * (end - start) <= size


def _combine(lines: list[Line], chapters: set[int], styled: dict[int, int]) -> set[int]:
    """Add to the chapters the other styled headings, except the lines of a title page."""
    first = min(chapters)
    top_level = styled[first] if chapters.issubset(styled) else 1
    return chapters | {
        index
        for index, level in styled.items()
        if index >= first
        or level < top_level
        or lines[index + 1].level > level
        or not _stands_out(lines[index + 1])
    }


def _unnumbered_headings(lines: list[Line], indexes: list[int]) -> list[int]:
    """Return the most frequent kind of short line that stands out above ordinary text."""
    by_look = defaultdict(list)
    for index in indexes:
        line = lines[index]
        is_short = not (_is_sentence(line.text) or line.text.endswith(":") or line.is_in_table)
        is_above_text = index + 1 < len(lines) and not _stands_out(lines[index + 1])
        if any(line.look) and is_short and is_above_text:
            by_look[line.look].append(index)
    found = max(by_look.values(), key=len, default=[])
    return found if len(found) >= MIN_UNNUMBERED_HEADINGS else []


def _title(lines: list[Line], index: int, headings: Collection[int]) -> str:
    """Return the heading's text with the next line, if that continues it."""
    line = lines[index]
    title = line.numbered_text
    for following in lines[index + 1 : index + 2]:
        if index + 1 in headings or _is_numbered(following) or not any(following.look):
            continue
        is_wrapped = following.look.is_capitals or following.text[0].islower()
        if _NUMBER.fullmatch(title) or (is_wrapped and following.look == line.look):
            title = f"{title} {following.text}"
    return shorten(title, MAX_TITLE_CHARS)
