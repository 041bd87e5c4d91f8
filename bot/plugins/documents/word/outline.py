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

from bot.plugins.documents import vocabulary
from bot.plugins.documents.word.paragraphs import CELL_SEPARATOR, Line, Look
from bot.plugins.documents.word.rules import MAX_TITLE_CHARS, shorten

MIN_CHAPTERS = 2
MIN_UNNUMBERED_HEADINGS = 3
MAX_NUMBER_STEP = 3
"""The largest step between two chapter numbers. Authors skip numbers by mistake."""
MIN_SENTENCE_CHARS = 60
MAX_HEADING_LINES = 8

# The series of numbers that have no word, such as "chapter", before them.
_ARABIC = "arabic"
_ROMAN = "roman"

_ROMAN_VALUES = {"I": 1, "V": 5, "X": 10, "L": 50, **vocabulary.ROMAN_DIGIT_LOOKALIKES}
_ROMAN_DIGITS = "".join(_ROMAN_VALUES)

_NUMBER = re.compile(
    rf"(?:(?P<word>(?i:{vocabulary.DIVISION_WORD_PATTERN})) ?(?:№ ?)?)?"
    rf"(?P<number>\d{{1,3}}(?!\d|[.,]\d)|[{_ROMAN_DIGITS}]+\b)"
    r"(?P<stop> ?[.):–—-]*) ?"
)
"""The number at the start of a heading: "Chapter 2. ", "IV) " or "3 ", but not "3.1"."""
_ANNEX = re.compile(
    rf"(?i:{vocabulary.ANNEX_WORD_PATTERN})"
    # Then comes a number or a letter, or nothing, or "to the charter".
    rf"(?: ?(?:№|No?\.?)? ?(?:\d+|[IVX]+|{vocabulary.ANNEX_LETTER_PATTERN})\b"
    rf"|$|(?= [{vocabulary.ANNEX_TO}{vocabulary.ANNEX_TO.upper()}] ))"
    # Any other word in lower case makes it a sentence about the annex.
    rf"(?! (?!{vocabulary.ANNEX_TO} |to ){vocabulary.LOWER_CASE_LETTER_PATTERN})"
)
_CONTENTS_TITLE = re.compile(rf"(?:{vocabulary.CONTENTS_TITLE_PATTERN}):?", re.IGNORECASE)
_PAGE_NUMBER = re.compile(
    rf"(?:[._…] ?[._…]|…| {vocabulary.PAGE_ABBREVIATION_PATTERN}) ?\d{{1,3}}$"
)
"""The end of an entry in a typed table of contents, as in "General provisions ..... 3"."""
_OPEN_END = re.compile(rf"(?:[,&/+–—-]| (?:{vocabulary.LINKING_WORD_PATTERN}))$", re.IGNORECASE)
"""The end of a line whose phrase must go on: a comma, a dash, a preposition or a conjunction."""
_OPEN_START = re.compile(rf"[«“\"(]|\w+(?:{vocabulary.OBLIQUE_ENDING_PATTERN})\b")
"""The start of a line that must continue a phrase, although it has a capital letter."""
_ITEM_MARK = re.compile(
    r"[•·*–—−-]|\(?\w{1,3}\)|[^\W\d][.] (?!\w\.)|\d{1,2}\.\d{1,2}(?!\d|\.\d{4})"
)
"""The start of a list's item or of a clause: a bullet, "a)", "b. " or "3.1", but not a date."""


@dataclass(frozen=True)
class _Candidate:
    """A numbered line that may be a chapter's heading."""

    index: int
    series: str
    """The word before the number, such as "article"; without one, _ROMAN or _ARABIC."""
    number: int
    look: Look
    is_after_title: bool
    """Whether the previous line stands out and has no number, as the title of a new part does."""
    is_in_table: bool
    is_listed: bool = False
    """Whether the previous or the next number is on the adjacent line, as in a list."""

    @property
    def weight(self) -> float:
        """How much it looks like a heading: more for each kind of emphasis, less in a list."""
        weight = 1 + sum(self.look)
        if self.is_listed or self.is_in_table:
            return weight / 10
        return weight


def find_headings(lines: list[Line]) -> dict[int, str]:
    """Return the titles in order, by the index of their first line."""
    joined = _join_wrapped_headings(lines)
    first_indexes = list(joined)
    titles = _find_titles(list(joined.values()))
    return {first_indexes[index]: title for index, title in titles.items()}


def _find_titles(lines: list[Line]) -> dict[int, str]:
    indexes = _possible_headings(lines)
    styled = _styled_headings(lines, indexes)
    candidates = _list_candidates(lines, indexes)
    annexes = _find_annexes(lines, indexes, candidates)
    main_text_end = min(annexes, default=len(lines))
    chapters = _find_chapters(
        [candidate for candidate in candidates if candidate.index < main_text_end]
    )
    headings: Collection[int]
    if chapters and not _is_within_styled_section(chapters, styled, len(lines)):
        headings = {*annexes, *_combine(lines, chapters, styled)}
    elif len(styled) > 1:
        headings = styled
    else:
        headings = _unnumbered_headings(lines, indexes) or styled
    return {index: _title(lines, index, headings) for index in sorted(headings)}


def plain_title(title: str) -> str:
    """Return a title without letter case and its number, which an inserted section would shift."""
    number = _NUMBER.match(title) or re.match(r"[\d.]+ ", title)
    words = title[number.end() :] if number else title
    return (words or title).casefold()


def _join_wrapped_headings(lines: list[Line]) -> dict[int, Line]:
    """Return the lines by index, with whatever may be a wrapped heading joined into one.

    Authors break a long heading with Enter or Shift+Enter. Once joined, it is judged by the same
    rules as a heading that was typed on one line.
    """
    joined = {}
    index = 0
    while index < len(lines):
        first = lines[index]
        parts = _list_wrapped_lines(lines, index)
        text = _join_texts(parts)
        is_long_sentence = len(text) > MAX_TITLE_CHARS and text.endswith((".", ":"))
        if len(parts) == 1 or is_long_sentence or text.endswith((";", ",")):
            joined[index] = first
            index += 1
        else:
            joined[index] = replace(first, text=shorten(text, MAX_TITLE_CHARS))
            index += len(parts)
    return joined


def _list_wrapped_lines(lines: list[Line], index: int) -> list[Line]:
    """Return a line and, if it may begin a heading, the lines that continue its phrase."""
    first = lines[index]
    parts = [first]
    may_be_heading = _stands_out(first) or _NUMBER.match(first.numbered_text)
    if not may_be_heading or _ANNEX.match(first.numbered_text) or CELL_SEPARATOR in first.text:
        return parts
    if index and _is_numbered(lines[index - 1]) and lines[index - 1].text.endswith((",", ";")):
        return parts  # the next item of a list
    for line in lines[index + 1 : index + MAX_HEADING_LINES]:
        if not (_is_set_alike(first, line) and _continues_phrase(first, parts[-1], line)):
            break
        parts.append(line)
    return parts


def _is_set_alike(first: Line, line: Line) -> bool:
    """Return whether a line's place and formatting allow it to belong to the heading `first`."""
    if line.is_aside != first.is_aside or line.is_in_table != first.is_in_table:
        return False
    if line.number or CELL_SEPARATOR in line.text or len(line.text) > MAX_TITLE_CHARS:
        return False
    if line.level:
        return line.level == first.level
    if not _stands_out(line) and not line.text.endswith((".", ":", ";", ",")):
        return True  # the author may have forgotten to format the rest
    if first.look.is_bold or first.look.is_centred:
        is_bold_too = first.look.is_bold and line.look.is_bold
        return is_bold_too or (first.look.is_centred and line.look.is_centred)
    return line.look == first.look


def _continues_phrase(first: Line, previous: Line, line: Line) -> bool:
    """Return whether `line` goes on where `previous` stopped, in the heading that `first` began."""
    is_finished = previous.text.endswith((".", "!", "?")) or _PAGE_NUMBER.search(previous.text)
    if is_finished or _begins_item_or_division(line):
        return False
    is_set_the_same = _stands_out(line) and line.look == first.look and _is_numbered(first)
    if previous.text.endswith((":", ";")):
        return is_set_the_same and line.text[0].islower() and not line.text.endswith((".", ";"))
    if _OPEN_END.search(previous.text):
        return True
    if not _stands_out(line) and (_stands_out(first) or _is_sentence(line.text)):
        return False
    if line.text.lstrip('(«"“')[:1].islower():
        return not first.numbered_text[0].islower()  # or all lines begin so, and it says nothing
    is_title_like = _stands_out(line) and not (_is_numbered(line) or _is_sentence(line.text))
    cannot_be_title = is_set_the_same and _OPEN_START.match(line.text) is not None
    return is_title_like and _is_numbered(first) and (line.is_after_break or cannot_be_title)


def _begins_item_or_division(line: Line) -> bool:
    if _ITEM_MARK.match(line.text):
        return True
    if line.text[0].islower():  # as in "article 5 of the law"
        return False
    number = _NUMBER.match(line.text)
    has_division_number = number and (number["word"] or number["stop"].strip())
    return bool(has_division_number or _ANNEX.match(line.text))


def _join_texts(lines: list[Line]) -> str:
    text = lines[0].text
    for line in lines[1:]:
        is_inside_word = text.endswith("-") and text[-2:-1].isalpha()
        if not is_inside_word:
            text += " "
        text += line.text
    return text


def _possible_headings(lines: list[Line]) -> list[int]:
    """Return the indexes of all lines but notes and a typed table of contents."""
    contents = _find_typed_contents(lines)
    indexes = []
    for index, line in enumerate(lines):
        if not (line.is_aside or index in contents or _PAGE_NUMBER.search(line.text)):
            indexes.append(index)
    return indexes


def _find_typed_contents(lines: list[Line]) -> range:
    """Return the lines of a table of contents that was typed by hand, if there is one.

    It begins with a title such as "Contents", and ends where its first entry is repeated.
    """
    for start, line in enumerate(lines[:-1]):
        if not _CONTENTS_TITLE.fullmatch(line.text):
            continue
        first_entry = _without_numbers(lines[start + 1])
        for end in range(start + 2, len(lines)):
            if _without_numbers(lines[end]) == first_entry:
                return range(start, end)
        break
    return range(0)


def _without_numbers(line: Line) -> str:
    """Return a title without its own number and its page number."""
    return plain_title(line.text).strip(" ._…|0123456789")


def _styled_headings(lines: list[Line], indexes: list[int]) -> dict[int, int]:
    """Return the levels by line, without those levels whose style is used for ordinary clauses."""
    indexes_by_level = defaultdict(list)
    for index in indexes:
        if lines[index].level:
            indexes_by_level[lines[index].level].append(index)
    levels = {}
    for level, group in indexes_by_level.items():
        sentence_count = sum(_is_sentence(lines[index].text) for index in group)
        if sentence_count > len(group) / 2:
            continue
        for index in group:
            if len(lines[index].text) <= 2 * MAX_TITLE_CHARS:
                levels[index] = level
    return levels


def _is_sentence(text: str) -> bool:
    is_punctuated = len(text) >= MIN_SENTENCE_CHARS and text.endswith((".", ":"))
    return is_punctuated or text.endswith((";", ",")) or len(text) > MAX_TITLE_CHARS


def _stands_out(line: Line) -> bool:
    return bool(line.level) or any(line.look)


def _list_candidates(lines: list[Line], indexes: list[int]) -> list[_Candidate]:
    candidates = []
    for index in indexes:
        candidate = _read_candidate(lines, index)
        if candidate is not None:
            candidates.append(candidate)
    return _mark_listed(_merge_mixed_series(candidates))


def _merge_mixed_series(candidates: list[_Candidate]) -> list[_Candidate]:
    """Treat "I.", "2.", "3." as one series, unless Roman and Arabic numbers each have their own."""
    numbers = defaultdict(list)
    for candidate in candidates:
        numbers[candidate.series].append(candidate.number)
    if 1 in numbers[_ROMAN] and 1 in numbers[_ARABIC] and len(numbers[_ROMAN]) > 1:
        return candidates
    merged = []
    for candidate in candidates:
        if candidate.series == _ROMAN:
            merged.append(replace(candidate, series=_ARABIC))
        else:
            merged.append(candidate)
    return merged


def _mark_listed(candidates: list[_Candidate]) -> list[_Candidate]:
    """Return the candidates with `is_listed` filled in."""
    places = {(candidate.series, candidate.index, candidate.number) for candidate in candidates}
    marked = []
    for candidate in candidates:
        previous_item = (candidate.series, candidate.index - 1, candidate.number - 1)
        next_item = (candidate.series, candidate.index + 1, candidate.number + 1)
        is_listed = previous_item in places or next_item in places
        marked.append(replace(candidate, is_listed=is_listed))
    return marked


def _read_candidate(lines: list[Line], index: int) -> _Candidate | None:
    """Return a line as a candidate if it begins with a number and may be a heading."""
    line = lines[index]
    match = _NUMBER.match(line.numbered_text)
    if not match or CELL_SEPARATOR in line.text or line.text.endswith((";", ",")):
        return None
    title = line.numbered_text[match.end() :]
    number = _parse_number(match["number"])
    is_short = len(title) <= MAX_TITLE_CHARS
    has_stop = bool(match["stop"].strip())
    if title[:1].islower() and not (has_stop and _stands_out(line)):
        return None  # a sentence, such as "Article 5 applies…" or "25 participants"

    if match["word"]:
        series = match["word"].casefold()
        is_heading = is_short or has_stop
    else:
        series = _ARABIC if match["number"].isdigit() else _ROMAN
        next_text = lines[index + 1].numbered_text if index + 1 < len(lines) else ""
        has_clauses = next_text.startswith(f"{number}.1") and not _is_sentence(title)
        has_words = any(map(str.isalpha, title)) or (has_stop and next_text[:1].isupper())
        is_heading = is_short and has_words and (_stands_out(line) or has_clauses)
    if not is_heading:
        return None

    is_after_title = (
        index > 0 and _stands_out(lines[index - 1]) and not _is_numbered(lines[index - 1])
    )
    return _Candidate(index, series, number, line.look, is_after_title, line.is_in_table)


def _is_numbered(line: Line) -> bool:
    return bool(line.number or line.text[0].isdigit() or _NUMBER.match(line.text))


def _parse_number(text: str) -> int:
    """Return the value of an Arabic or a Roman number."""
    if text.isdigit():
        return int(text)
    values = [_ROMAN_VALUES[letter] for letter in text]
    total = 0
    for value, next_value in pairwise([*values, 0]):
        if value < next_value:  # as the I of IV
            total -= value
        else:
            total += value
    return total


def _find_annexes(lines: list[Line], indexes: list[int], candidates: list[_Candidate]) -> list[int]:
    """Return the lines that begin annexes: not a list of them, nor a mention in a chapter."""
    named = set()
    for index in indexes:
        if _ANNEX.match(lines[index].numbered_text) and not _is_sentence(lines[index].text):
            named.add(index)
    annexes = []
    for index in sorted(named):
        earlier_count = sum(candidate.index < index for candidate in candidates)
        has_later = earlier_count < len(candidates)
        is_numbering_continued = has_later and candidates[earlier_count].number > 1
        is_listed = index + 1 in named or (index - 1 in named and not _stands_out(lines[index]))
        if earlier_count >= MIN_CHAPTERS and not (is_numbering_continued or is_listed):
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
    best = max(chains, key=_total_weight)
    enclosing = [chain for chain in chains if chain[0].index <= best[0].index < chain[-1].index]
    top = min(enclosing, key=lambda chain: chain[0].index)

    indexes = {candidate.index for candidate in top + best}
    for candidate in candidates:
        is_named_subdivision = candidate.series not in {top[0].series, _ARABIC, _ROMAN}
        if is_named_subdivision and candidate.index > top[0].index and not candidate.is_listed:
            indexes.add(candidate.index)
    return indexes


def _total_weight(chain: list[_Candidate]) -> float:
    return sum(candidate.weight for candidate in chain)


def _best_chain(candidates: list[_Candidate]) -> list[_Candidate]:
    """Return the subsequence with rising numbers that looks most like a series of chapters.

    This is dynamic programming. For each candidate, `scores` has the score of the best chain that
    ends in it, and `previous` has the chapter before it in that chain. Of the chains that end in
    the same number and look, only the best is worth continuing: `best_ends` keeps those.
    """
    scores: dict[_Candidate, float] = {}
    previous: dict[_Candidate, _Candidate | None] = {}
    best_ends: dict[tuple[int, Look], _Candidate] = {}
    last = None
    for candidate in candidates:
        scores[candidate] = candidate.weight
        previous[candidate] = None
        for end in best_ends.values():
            if last and last is not end and _is_next_item(last, candidate, chapter=end):
                continue
            fit = _fit(end, candidate)
            score = scores[end] + fit * candidate.weight
            if fit and score > scores[candidate]:
                scores[candidate] = score
                previous[candidate] = end
        rival = best_ends.get((candidate.number, candidate.look), candidate)
        if scores[candidate] >= scores[rival]:
            best_ends[candidate.number, candidate.look] = candidate
        last = candidate

    chain = [max(reversed(candidates), key=lambda candidate: scores[candidate])]
    while earlier := previous[chain[-1]]:
        chain.append(earlier)
    return chain[::-1]


def _is_next_item(last: _Candidate, candidate: _Candidate, *, chapter: _Candidate) -> bool:
    """Return whether a line continues a list inside the chapter, rather than begins a chapter."""
    is_next = candidate.number == last.number + 1 and candidate.look == last.look
    return is_next and (candidate.is_listed or candidate.look != chapter.look)


def _fit(before: _Candidate, after: _Candidate) -> float:
    """Return how well one chapter follows another, from 0 (it cannot) to 2."""
    step = after.number - before.number
    is_alike = before.look == after.look
    if 0 < step <= MAX_NUMBER_STEP:
        likeness = 2 if is_alike else 1
        return likeness / step
    is_restart = after.number == 1 and after.is_after_title
    is_list = before.is_listed or after.is_listed or before.is_in_table != after.is_in_table
    if is_alike and not is_list and (step == 0 or is_restart):
        return 0.5
    return 0


def _is_within_styled_section(chapters: set[int], styled: dict[int, int], line_count: int) -> bool:
    """Return whether the numbered lines are only a detail of a document with proper headings."""
    if len(styled) <= 1 or not chapters.isdisjoint(styled):
        return False
    last_chapter = max(chapters)
    later_headings = [index for index in styled if index > last_chapter]
    end = min(later_headings, default=line_count)
    return end - min(chapters) <= line_count / 2


def _combine(lines: list[Line], chapters: set[int], styled: dict[int, int]) -> set[int]:
    """Add to the chapters the other styled headings, except the lines of a title page."""
    first = min(chapters)
    top_level = styled[first] if chapters.issubset(styled) else 1
    headings = set(chapters)
    for index, level in styled.items():
        is_on_title_page = (
            index < first
            and level >= top_level
            and lines[index + 1].level <= level
            and _stands_out(lines[index + 1])
        )
        if not is_on_title_page:
            headings.add(index)
    return headings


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
    next_index = index + 1
    if (
        next_index < len(lines)
        and next_index not in headings
        and _continues_title(line, lines[next_index])
    ):
        title = f"{title} {lines[next_index].text}"
    return shorten(title, MAX_TITLE_CHARS)


def _continues_title(heading: Line, next_line: Line) -> bool:
    if _is_numbered(next_line) or not any(next_line.look):
        return False
    if _NUMBER.fullmatch(heading.numbered_text):  # "Chapter 2" alone, with its title below
        return True
    is_wrapped = next_line.look.is_capitals or next_line.text[0].islower()
    return is_wrapped and next_line.look == heading.look
