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

from bot.features.documents.word import rules
from bot.features.documents.word.comparison import WORD, Aligned, align, compare_words, wordings
from bot.features.documents.word.package import Element, Package, UnreadableError, W
from bot.features.documents.word.paragraphs import CELL_SEPARATOR, Line, Text, wording
from bot.features.documents.word.rules import (
    Readability,
    Remark,
    RemarkKind,
    ReturnedFile,
    WordContent,
    shorten,
)

MAX_QUOTATION_CHARS = 600
"""For a commented passage."""
CONTEXT_WORDS = 8
"""How many unchanged words stay on each side of a change, and at the start of its paragraph."""
MIN_KEPT_SHARE = 0.3
"""A file that keeps less of the words sent out is another text, not an edited copy."""

_W14 = "{http://schemas.microsoft.com/office/word/2010/wordml}"
_W15 = "{http://schemas.microsoft.com/office/word/2012/wordml}"
_CLAUSE_NUMBER = re.compile(r"^(?:(?i:глава|раздел|статья|article) )?(?:\d{1,2}[.)])+ ")


class _Found(NamedTuple):
    place: int
    """An index into the aligned lines; -1 for a comment that has no place."""
    kind: RemarkKind
    quotation: str
    text: str


def read_word(content: bytes, name: str) -> WordContent:
    """Return the text with tracked changes accepted, within the limits."""
    try:
        lines = Text(Package(content, name)).read_body()
    except UnreadableError as error:
        return WordContent(error.readability)
    text = "\n".join(line.numbered_text for line in lines)
    return WordContent(Readability.READ, shorten(text, rules.MAX_TEXT_CHARS))


def read_returned(content: bytes, name: str, sent: bytes) -> ReturnedFile:
    """Return the new open comments, and the passages that differ from `sent`, within the limits.

    Both files are read with tracked changes accepted, so tracking makes no difference.
    """
    try:
        text = Text(Package(content, name))
        lines, comments = text.read_body(), list(_open_comments(text.package))
    except UnreadableError as error:
        return ReturnedFile(error.readability)
    try:
        original = Text(Package(sent, ""))
        sent_lines = original.read_body()
        inherited = Counter(body for _, body in _open_comments(original.package))
    except UnreadableError:
        sent_lines, inherited = [], Counter()
    aligned = align(sent_lines, lines)
    is_other_text = not _is_edited_copy(aligned)
    places = [place for place, (_, after) in enumerate(aligned) if after]
    found = [] if is_other_text else list(_changes(aligned))
    for comment_id, body in comments:
        inherited[body] -= 1
        if inherited[body] < 0:
            index, quotation = _passage(text, lines, comment_id)
            place = -1 if index is None else places[index]
            found.append(_Found(place, RemarkKind.COMMENT, quotation, body))
    remarks = _to_remarks(found, [] if is_other_text else aligned)
    limited = tuple(_limit(remarks))
    return ReturnedFile(Readability.READ, limited, is_cut=limited != remarks)


def _is_edited_copy(aligned: list[Aligned]) -> bool:
    sent_words = kept_words = 0
    for old, new in map(wordings, aligned):
        words = Counter(WORD.findall(old))
        sent_words += words.total()
        kept_words += (words & Counter(WORD.findall(new))).total()
    return kept_words > MIN_KEPT_SHARE * sent_words


def _to_remarks(found: list[_Found], aligned: list[Aligned]) -> tuple[Remark, ...]:
    """Sort what was found, and give it the section that it is in, or was inserted into."""
    sections: dict[int, tuple[int | None, str]] = {-1: (None, "")}
    for place, (before, _) in enumerate(aligned):
        if before and before.section:
            sections[place] = before.place, before.section
        else:
            sections[place] = sections[-1 if before else place - 1]
    return tuple(
        Remark(kind, *sections.get(place, sections[-1]), quotation, text)
        for place, kind, quotation, text in sorted(found, key=lambda each: each.place)
    )


def _limit(remarks: tuple[Remark, ...]) -> Iterator[Remark]:
    room = rules.MAX_TOTAL_REMARK_CHARS
    for remark in remarks[: rules.MAX_REMARKS]:
        quotation = shorten(remark.quotation, rules.MAX_REMARK_CHARS)
        text = shorten(remark.text, rules.MAX_REMARK_CHARS)
        room -= len(remark.section) + len(quotation) + len(text)
        if room < 0:
            return
        yield replace(remark, quotation=quotation, text=text)


def _open_comments(package: Package) -> Iterator[tuple[str, str]]:
    """Yield (id, text). A reply has the id and the state of the comment that it answers."""
    comments = package.items("comments", f"{W}comment")
    by_paragraph_id = {
        paragraph.get(f"{_W14}paraId"): comment
        for comment in comments
        for paragraph in comment.iterfind(f".//{W}p[@{_W14}paraId]")
    }
    parents: dict[Element, Element] = {}
    resolved = set()
    for state in package.items("commentsExtended", f"{_W15}commentEx"):
        comment = by_paragraph_id.get(state.get(f"{_W15}paraId"))
        parents[comment] = by_paragraph_id.get(state.get(f"{_W15}paraIdParent"), comment)
        if state.get(f"{_W15}done") in {"1", "true", "on"}:
            resolved.add(comment)
    bodies = Text(package)
    for comment in comments:
        parent, body = parents.get(comment, comment), bodies.read_comment(comment)
        if body and not {comment, parent} & resolved:
            yield parent.get(f"{W}id"), body


def _passage(text: Text, lines: list[Line], comment_id: str) -> tuple[int | None, str]:
    """Return the index of a comment's line and the text of its range, or else of that line."""
    reference = text.anchors.get(("commentReference", comment_id))
    start = text.anchors.get(("commentRangeStart", comment_id), reference)
    if start is None or not lines:
        return None, ""
    end = text.anchors.get(("commentRangeEnd", comment_id), reference or start)
    index = max(bisect_right(lines, start, key=lambda line: line.position) - 1, 0)
    in_range = text.pieces[start:end]
    pieces = [piece for piece in in_range if piece.is_aside == in_range[0].is_aside]
    line = lines[index]
    passage = wording(piece for piece in pieces if not piece.is_deleted) or wording(pieces)
    earlier_cells, cell, _ = line.text.partition(CELL_SEPARATOR + passage)
    if passage and cell:  # a cell alone does not say which row is meant
        passage = _shorten_context(earlier_cells) + cell
    return index, shorten(passage or line.text, MAX_QUOTATION_CHARS)


def _changes(aligned: list[Aligned]) -> Iterator[_Found]:
    """Yield a remark for each edited line, and for each inserted, deleted or replaced block."""
    may_be_renumbered = False
    for block in _changed_blocks(aligned):
        before, after = aligned[block[0]]
        old, new = _join(aligned[place] for place in block)
        if not (before and after):
            may_be_renumbered = True
        elif may_be_renumbered and _CLAUSE_NUMBER.sub("", old) == _CLAUSE_NUMBER.sub("", new):
            continue
        else:
            old, new = (f"{before.line.number} {each}".strip() for each in _narrow(old, new))
        yield _Found(block[0], RemarkKind.CHANGE, old, new)


def _changed_blocks(aligned: list[Aligned]) -> list[list[int]]:
    """Return the places of each change."""
    blocks: list[list[int]] = []
    for place, each in enumerate(aligned):
        old, new = wordings(each)
        if old == new:
            continue
        if blocks and blocks[-1][-1] == place - 1 and _is_one_change(aligned[blocks[-1][0]], each):
            blocks[-1].append(place)
        else:
            blocks.append([place])
    return blocks


def _is_one_change(first: Aligned, following: Aligned) -> bool:
    """Whether both are in a split or merged paragraph, or in one inserted or deleted block."""
    if all(first) or all(following):
        old, new = _join((first, following))
        return old.split() == new.split()
    deleted, _ = following
    return not (deleted and deleted.is_heading)


def _join(block: Iterable[Aligned]) -> tuple[str, str]:
    old, new = zip(*map(wordings, block), strict=True)
    return "\n".join(filter(None, old)), "\n".join(filter(None, new))


def _narrow(old: str, new: str) -> tuple[str, str]:
    """Return both wordings with an ellipsis for unchanged text that is far from every change."""
    if old.split() == new.split():
        return old, new
    parts = compare_words(old, new)
    texts = [_shorten_context(text) if kind == "same" else text for kind, text in parts]
    old, new = (
        "".join(text for (kind, _), text in zip(parts, texts, strict=True) if kind != left_out)
        for left_out in ("added", "removed")
    )
    return old, new


def _shorten_context(text: str) -> str:
    words = text.split(" ")
    if len(words) <= 3 * CONTEXT_WORDS:
        return text
    return " ".join((*words[:CONTEXT_WORDS], "…", *words[-CONTEXT_WORDS:]))
