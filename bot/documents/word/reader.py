"""Reads the headings, comments and tracked changes of a DOCX file.

A crafted file can exhaust memory or CPU time, so use this only in a child process with limits.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from itertools import groupby, pairwise

from bot.documents.word.package import Element, Package, UnreadableError, W
from bot.documents.word.paragraphs import Line, Paragraph, Piece, Text, View, shorten, wording
from bot.documents.word.rules import CELL_SEPARATOR, Readability, Remark, RemarkKind, WordContent

MAX_SECTIONS = 2_000
MAX_REMARKS = 3_000
MAX_QUOTATION_CHARS = 600
"""For a commented passage. The text of a comment and a change are never cut."""
CONTEXT_CHARS = 120
"""How much unchanged text stays on each side of a change."""
MAX_CELL_CHARS = 60
"""For the other cells of the table row that a remark is in."""

_W14 = "{http://schemas.microsoft.com/office/word/2010/wordml}"
_W15 = "{http://schemas.microsoft.com/office/word/2012/wordml}"

_Found = tuple[tuple[int, int], RemarkKind, str, str]
"""((index of the paragraph, index of the piece), kind, quotation, text)."""


def read_word(content: bytes, name: str) -> WordContent:
    """Return the sections as they are with changes rejected, and the remarks in document order.

    A remark's quotation and text do not depend on ids, dates, the division into runs or edits
    to other paragraphs, so they are the same after another program has saved the file.
    """
    try:
        return _read(Package(content, name))
    except UnreadableError as error:
        return WordContent(error.readability)


def _read(package: Package) -> WordContent:
    text = Text(package)
    for story in (*package.parts("header"), *package.parts("footer"), package.body):
        text.read(story)
    old_lines = list(text.lines(View.OLD))
    headings = {line.paragraphs[0]: line.heading for line in old_lines if line.heading}
    section_indexes, count = [], 0
    for paragraph in text.paragraphs:
        count += paragraph in headings
        section_indexes.append(count - 1 if count else None)
    rows = _Rows(text.paragraphs)
    found = [*_comments(package, text, old_lines, rows), *_changes(text, old_lines, rows)]
    if len(headings) > MAX_SECTIONS or len(found) > MAX_REMARKS:
        raise UnreadableError(Readability.TOO_LARGE)
    remarks = tuple(
        Remark(kind, section_indexes[index] if index >= 0 else None, quotation, remark_text)
        for (index, _), kind, quotation, remark_text in sorted(found, key=lambda each: each[0])
    )
    return WordContent(Readability.READ, tuple(headings.values()), remarks)


class _Rows:
    """The table rows with changes rejected. One cell alone would not say where a remark is."""

    def __init__(self, paragraphs: list[Paragraph]) -> None:
        self._cells: dict[Element, dict[Element, str]] = defaultdict(lambda: defaultdict(str))
        for paragraph in paragraphs:
            if (cell := paragraph.element.getparent()).tag == f"{W}tc":
                self._cells[cell.getparent()][cell] += f"{paragraph.text(View.OLD)} "

    def surround(self, wording: str, first: Paragraph, last: Paragraph) -> str:
        """Put a wording of these paragraphs between the other cells, if they are in one row."""
        start, end = first.element.getparent(), last.element.getparent()
        row = self._cells.get(start.getparent(), {})
        if start not in row or end not in row:
            return wording
        cells, texts = list(row), [shorten(text, MAX_CELL_CHARS) for text in row.values()]
        parts = (*texts[: cells.index(start)], wording, *texts[cells.index(end) + 1 :])
        return CELL_SEPARATOR.join(filter(None, parts))


def _comments(package: Package, text: Text, old_lines: list[Line], rows: _Rows) -> Iterator[_Found]:
    """Yield the open comments. A reply has the passage and state of the comment that it answers."""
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
    old_texts = {paragraph: line.text for line in old_lines for paragraph in line.paragraphs}
    for comment in comments:
        parent = parents.get(comment, comment)
        body = _tidy("\n".join(paragraph.text(View.NEW) for paragraph in bodies.read(comment)))
        if body and not {comment, parent} & resolved:
            position, quotation = _passage(text, parent.get(f"{W}id"), old_texts, rows)
            yield position, RemarkKind.COMMENT, quotation, body


def _passage(
    text: Text, comment_id: str, old_texts: dict[Paragraph, str], rows: _Rows
) -> tuple[tuple[int, int], str]:
    """Return the position and text of a comment's range, or of its paragraph if that is empty."""
    reference = text.anchors.get(("commentReference", comment_id))
    start = text.anchors.get(("commentRangeStart", comment_id), reference)
    if start is None or start[0] >= len(text.paragraphs):
        return (-1, 0), ""
    end = text.anchors.get(("commentRangeEnd", comment_id), reference or start)
    first = text.paragraphs[start[0]]
    pieces: list[Piece] = []
    for index, paragraph in enumerate(text.paragraphs[start[0] : end[0] + 1], start[0]):
        if paragraph.is_aside == first.is_aside:
            stop = end[1] if index == end[0] else None
            pieces += paragraph.pieces[start[1] if paragraph is first else 0 : stop]
            pieces.append(Piece(" ", paragraph.mark if paragraph.row() is None else View.BOTH))
    passage = wording(pieces, View.OLD).strip() or wording(pieces, View.NEW).strip()
    passage = passage or old_texts.get(first, first.text(View.NEW))
    last = text.paragraphs[min(end[0], len(text.paragraphs) - 1)]
    return start, rows.surround(shorten(passage, MAX_QUOTATION_CHARS), first, last)


def _changes(text: Text, old_lines: list[Line], rows: _Rows) -> Iterator[_Found]:
    """Yield one remark per changed paragraph or per run of wholly changed paragraphs."""
    positions = {paragraph: index for index, paragraph in enumerate(text.paragraphs)}
    headings = {line.paragraphs[0] for line in old_lines if line.heading}
    runs: list[list[list[Paragraph]]] = []
    for group in _connected_paragraphs(text.paragraphs, [*old_lines, *text.lines(View.NEW)]):
        if not _views(group) or group[0].is_contents:
            continue
        if runs and group[0] not in headings and _is_one_change(runs[-1][-1], group):
            runs[-1].append(group)
        else:
            runs.append([group])
    for run in runs:
        old, new = _run_wording(run, View.OLD), _run_wording(run, View.NEW)
        if old != new:
            old, new = (rows.surround(each, run[0][0], run[-1][-1]) for each in (old, new))
            yield (positions[run[0][0]], 0), RemarkKind.CHANGE, old, new


def _connected_paragraphs(paragraphs: list[Paragraph], lines: list[Line]) -> list[list[Paragraph]]:
    """Group the paragraphs that a tracked split or merge connects."""
    previous = {after: before for line in lines for before, after in pairwise(line.paragraphs)}
    groups: dict[Paragraph, list[Paragraph]] = {}
    for paragraph in paragraphs:
        groups[paragraph] = groups[previous[paragraph]] if paragraph in previous else []
        groups[paragraph].append(paragraph)
    return [group for paragraph, group in groups.items() if paragraph not in previous]


def _is_one_change(before: list[Paragraph], after: list[Paragraph]) -> bool:
    """Whether two neighbours belong to one inserted, deleted or replaced block of text.

    Another author's paragraphs may have been in the file sent out, and must stay recognisable.
    """
    views = _views(before) | _views(after)
    if View.BOTH in views or _authors(before[-1].element) != _authors(after[0].element):
        return False
    is_sibling = before[-1].element.getparent() is after[0].element.getparent()
    return len(views) == 1 or (is_sibling and before[-1].mark != View.BOTH)


def _views(group: list[Paragraph]) -> set[View]:
    pieces = (piece for paragraph in group for piece in paragraph.pieces)
    return {piece.view for piece in pieces if piece.view and piece.text.strip()}


def _authors(paragraph: Element) -> set[str]:
    revisions = paragraph.iter(f"{W}ins", f"{W}del", f"{W}moveTo", f"{W}moveFrom")
    return {revision.get(f"{W}author") for revision in revisions}


def _run_wording(run: list[list[Paragraph]], view: View) -> str:
    """Return a line for each paragraph or table row, with "|" between cells."""
    parts, previous_row = [], None
    for group in run:
        pieces = [piece for each in group for piece in (*each.pieces, Piece("\n", each.mark))]
        if text := _tidy(wording(_shorten_context(pieces[:-1]), view)):
            row = group[0].row()
            parts += [CELL_SEPARATOR if row is not None and row is previous_row else "\n", text]
            previous_row = row
    return "".join(parts[1:])


def _shorten_context(pieces: list[Piece]) -> list[Piece]:
    """Replace unchanged text that is far from every change with an ellipsis, between words."""
    visible = (piece for piece in pieces if piece.view)
    joined = [
        Piece("".join(piece.text for piece in group), view)
        for view, group in groupby(visible, key=lambda piece: piece.view)
    ]
    for index, (text, view) in enumerate(joined):
        if view == View.BOTH and len(text) > 2 * CONTEXT_CHARS:
            head = re.sub(r"(?<=\s)\S*$", "", text[:CONTEXT_CHARS]) if index else ""
            tail = (
                re.sub(r"^\S*(?=\s)", "", text[-CONTEXT_CHARS:]) if index < len(joined) - 1 else ""
            )
            joined[index] = Piece(f"{head}…{tail}", view)
    return joined


def _tidy(text: str) -> str:
    """Collapse spaces and drop empty lines."""
    return "\n".join(filter(None, (" ".join(line.split()) for line in text.split("\n"))))
