"""Reads a DOCX file: its text, or what a reviewer has added to the file sent out.

A crafted file can exhaust memory or CPU time, so use this only in a child process with limits.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from bot.plugins.documents.vocabulary import CLAUSE_WORD_PATTERN
from bot.plugins.documents.word import rules
from bot.plugins.documents.word.comparison import WORD, Aligned, align, compare_words, wordings
from bot.plugins.documents.word.package import Element, Package, UnreadableError, W
from bot.plugins.documents.word.paragraphs import CELL_SEPARATOR, Line, TextReader, wording
from bot.plugins.documents.word.rules import (
    PartKind,
    Readability,
    Remark,
    RemarkKind,
    ReturnedFile,
    WordContent,
    shorten,
)

MAX_QUOTATION_CHARS = 600
"""The limit on the passage that is quoted with a comment."""
CONTEXT_WORDS = 8
"""How many unchanged words stay on each side of a change, and at the start of its paragraph."""
MIN_KEPT_SHARE = 0.3
"""The share of the words sent out that an edited copy keeps. With less, it is another text."""

_W14 = "{http://schemas.microsoft.com/office/word/2010/wordml}"
_W15 = "{http://schemas.microsoft.com/office/word/2012/wordml}"
_CLAUSE_NUMBER = re.compile(rf"^(?:(?i:{CLAUSE_WORD_PATTERN}) )?(?:\d{{1,2}}[.)])+ ")
_NO_PLACE = -1
_NO_SECTION = (None, "")


class _UnsortedRemark(NamedTuple):
    """A remark that has yet to be put in order and given its section."""

    place: int
    """An index into the aligned lines, or _NO_PLACE for a comment that is attached to none."""
    kind: RemarkKind
    quotation: str
    text: str


def read_word(content: bytes, name: str) -> WordContent:
    """Return the text with tracked changes accepted, within the limits."""
    try:
        lines = TextReader(Package(content, name)).read_body()
    except UnreadableError as error:
        return WordContent(error.readability)
    text = "\n".join(line.numbered_text for line in lines)
    return WordContent(Readability.READ, shorten(text, rules.MAX_TEXT_CHARS))


def read_returned(content: bytes, name: str, sent: bytes) -> ReturnedFile:
    """Return the new open comments, and the passages that differ from `sent`, within the limits.

    Both files are read with tracked changes accepted, so tracking makes no difference.
    """
    try:
        reader = TextReader(Package(content, name))
        lines = reader.read_body()
        comments = list(_open_comments(reader.package))
    except UnreadableError as error:
        return ReturnedFile(error.readability)
    sent_lines, sent_comments = _read_sent(sent)
    aligned = align(sent_lines, lines)
    is_edited_copy = _is_edited_copy(aligned)

    found = list(_changes(aligned)) if is_edited_copy else []
    place_of_line = [place for place, (_, after) in enumerate(aligned) if after]
    for comment_id, body in comments:
        if sent_comments[body] > 0:  # it was already in the file sent out
            sent_comments[body] -= 1
            continue
        line_index, quotation = _passage(reader, lines, comment_id)
        place = _NO_PLACE if line_index is None else place_of_line[line_index]
        found.append(_UnsortedRemark(place, RemarkKind.COMMENT, quotation, body))

    sections = _find_sections(aligned) if is_edited_copy else {}
    remarks = _to_remarks(found, sections)
    limited = tuple(_limit(remarks))
    return ReturnedFile(Readability.READ, limited, is_cut=limited != remarks)


def _read_sent(sent: bytes) -> tuple[list[Line], Counter[str]]:
    """Return the lines of the file sent out and the texts of its comments; none if unreadable."""
    try:
        reader = TextReader(Package(sent, ""))
        lines = reader.read_body()
        comments = Counter(body for _, body in _open_comments(reader.package))
    except UnreadableError:
        return [], Counter()
    return lines, comments


def _is_edited_copy(aligned: list[Aligned]) -> bool:
    sent_words = kept_words = 0
    for old, new in map(wordings, aligned):
        words = Counter(WORD.findall(old))
        sent_words += words.total()
        kept_words += (words & Counter(WORD.findall(new))).total()
    return kept_words > MIN_KEPT_SHARE * sent_words


def _find_sections(aligned: list[Aligned]) -> dict[int, tuple[int | None, str]]:
    """Return, for each place, the index and the title of its section in the file sent out.

    An inserted line belongs to the section of the line before it.
    """
    sections = {}
    section: tuple[int | None, str] = _NO_SECTION
    for place, (before, _) in enumerate(aligned):
        if before and before.section:
            section = (before.place, before.section)
        elif before:
            section = _NO_SECTION
        sections[place] = section
    return sections


def _to_remarks(
    found: list[_UnsortedRemark], sections: dict[int, tuple[int | None, str]]
) -> tuple[Remark, ...]:
    """Put the remarks in the order of the document, and give each its section."""
    remarks = []
    for remark in sorted(found, key=lambda remark: remark.place):
        section_index, section = sections.get(remark.place, _NO_SECTION)
        remarks.append(Remark(remark.kind, section_index, section, remark.quotation, remark.text))
    return tuple(remarks)


def _limit(remarks: tuple[Remark, ...]) -> Iterator[Remark]:
    chars_left = rules.MAX_TOTAL_REMARK_CHARS
    for remark in remarks[: rules.MAX_REMARKS]:
        quotation = shorten(remark.quotation, rules.MAX_REMARK_CHARS)
        text = shorten(remark.text, rules.MAX_REMARK_CHARS)
        chars_left -= len(remark.section) + len(quotation) + len(text)
        if chars_left < 0:
            return
        yield replace(remark, quotation=quotation, text=text)


def _open_comments(package: Package) -> Iterator[tuple[str, str]]:
    """Yield the id and the text of each unresolved comment.

    A reply has the id of the comment that it answers, and is resolved together with it.
    """
    comments = package.items("comments", f"{W}comment")
    by_paragraph_id: dict[str, Element] = {}
    for comment in comments:
        for paragraph in comment.iterfind(f".//{W}p[@{_W14}paraId]"):
            by_paragraph_id[paragraph.get(f"{_W14}paraId")] = comment
    parents: dict[Element, Element] = {}
    resolved = set()
    for state in package.items("commentsExtended", f"{_W15}commentEx"):
        comment = by_paragraph_id.get(state.get(f"{_W15}paraId"))
        parents[comment] = by_paragraph_id.get(state.get(f"{_W15}paraIdParent"), comment)
        if state.get(f"{_W15}done") in {"1", "true", "on"}:
            resolved.add(comment)
    reader = TextReader(package)
    for comment in comments:
        parent: Element = parents.get(comment, comment)
        body = reader.read_comment(comment)
        if body and comment not in resolved and parent not in resolved:
            yield parent.get(f"{W}id"), body


def _passage(reader: TextReader, lines: list[Line], comment_id: str) -> tuple[int | None, str]:
    """Return the index of a comment's line and the text of its range, or else of that line."""
    reference = reader.anchors.get(("commentReference", comment_id))
    start = reader.anchors.get(("commentRangeStart", comment_id), reference)
    if start is None or not lines:
        return None, ""
    end = reader.anchors.get(("commentRangeEnd", comment_id), reference or start)
    index = max(bisect_right(lines, start, key=lambda line: line.position) - 1, 0)
    in_range = reader.pieces[start:end]
    pieces = [piece for piece in in_range if piece.is_aside == in_range[0].is_aside]
    line = lines[index]
    passage = wording(piece for piece in pieces if not piece.is_deleted) or wording(pieces)
    earlier_cells, last_cell, _ = line.text.partition(CELL_SEPARATOR + passage)
    if passage and last_cell:  # a cell alone does not say which row is meant
        passage = _shorten_context(earlier_cells) + last_cell
    return index, shorten(passage or line.text, MAX_QUOTATION_CHARS)


def _changes(aligned: list[Aligned]) -> Iterator[_UnsortedRemark]:
    """Yield a remark for each edited line, and for each inserted, deleted or replaced block."""
    may_be_renumbered = False
    for block in _changed_blocks(aligned):
        before, after = aligned[block[0]]
        old, new = _join(aligned[place] for place in block)
        if before and after:
            if may_be_renumbered and _CLAUSE_NUMBER.sub("", old) == _CLAUSE_NUMBER.sub("", new):
                continue  # only its number has shifted, after an insertion or deletion above
            old, new = _narrow(old, new)
            old = f"{before.line.number} {old}".strip()
            new = f"{before.line.number} {new}".strip()
        else:
            may_be_renumbered = True
        yield _UnsortedRemark(block[0], RemarkKind.CHANGE, old, new)


def _changed_blocks(aligned: list[Aligned]) -> list[list[int]]:
    """Return the places of the changed lines, grouped so that each group is one change."""
    blocks: list[list[int]] = []
    for place, pair in enumerate(aligned):
        old, new = wordings(pair)
        if old == new:
            continue
        follows_block = bool(blocks) and blocks[-1][-1] == place - 1
        if follows_block and _is_one_change(aligned[blocks[-1][0]], pair):
            blocks[-1].append(place)
        else:
            blocks.append([place])
    return blocks


def _is_one_change(first: Aligned, following: Aligned) -> bool:
    """Return whether both are in a split or merged paragraph, or one inserted or deleted block."""
    if all(first) or all(following):
        old, new = _join((first, following))
        return old.split() == new.split()
    deleted, _ = following
    return not (deleted and deleted.is_heading)


def _join(block: Iterable[Aligned]) -> tuple[str, str]:
    """Return the old and the new text of several lines."""
    old_lines = []
    new_lines = []
    for pair in block:
        old, new = wordings(pair)
        if old:
            old_lines.append(old)
        if new:
            new_lines.append(new)
    return "\n".join(old_lines), "\n".join(new_lines)


def _narrow(old: str, new: str) -> tuple[str, str]:
    """Return both wordings with an ellipsis for unchanged text that is far from every change."""
    if old.split() == new.split():
        return old, new
    old_pieces = []
    new_pieces = []
    for kind, text in compare_words(old, new):
        if kind is PartKind.REMOVED:
            old_pieces.append(text)
        elif kind is PartKind.ADDED:
            new_pieces.append(text)
        else:
            context = _shorten_context(text)
            old_pieces.append(context)
            new_pieces.append(context)
    return "".join(old_pieces), "".join(new_pieces)


def _shorten_context(text: str) -> str:
    words = text.split(" ")
    if len(words) <= 3 * CONTEXT_WORDS:
        return text
    return " ".join((*words[:CONTEXT_WORDS], "…", *words[-CONTEXT_WORDS:]))
