"""The text of a DOCX as paragraphs that know their wording before and after tracked changes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from enum import IntFlag
from typing import NamedTuple

from bot.documents.word.outline import Numbering, Styles
from bot.documents.word.package import Element, Package, W
from bot.documents.word.rules import Section

MAX_TITLE_CHARS = 300


class View(IntFlag):
    """The states of the document in which something is present."""

    OLD = 1
    """With all tracked changes rejected."""
    NEW = 2
    """With all tracked changes accepted."""
    BOTH = 3


_VIEW_BY_REVISION = {
    **dict.fromkeys((f"{W}ins", f"{W}moveTo", f"{W}cellIns"), View.NEW),
    **dict.fromkeys((f"{W}del", f"{W}moveFrom", f"{W}cellDel"), View.OLD),
}
_PROPERTIES = {f"{W}tr": f"{W}trPr", f"{W}tc": f"{W}tcPr"}
_SKIPPED = {W + tag for tag in ("pPr", "rPr", "trPr", "tcPr", "tblPr", "sectPr")}
_CHARACTERS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SYMBOLS = {"2D": "−", "A3": "≤", "B0": "°", "B1": "±", "B3": "≥", "B4": "×", "B7": "•", "BE": "—"}
"""The commonest characters of the Symbol font, by the last byte of their code."""


class Piece(NamedTuple):
    text: str
    view: View


@dataclass(eq=False)
class Paragraph:
    element: Element
    mark: View
    """Where its paragraph mark is present. Without the mark it continues in the next paragraph."""
    is_aside: bool
    """Whether it is in a text box, note, header or footer."""
    is_contents: bool
    """Whether it belongs to a table of contents, which the editor generates."""
    pieces: list[Piece] = field(default_factory=list)

    def text(self, view: View) -> str:
        return wording(self.pieces, view)

    def row(self) -> Element | None:
        """Return the table row, if the paragraph is the only one in its cell."""
        cell = self.element.getparent()
        if cell.tag != f"{W}tc":
            return None
        neighbours = (self.element.itersiblings(f"{W}p", preceding=back) for back in (True, False))
        return cell.getparent() if all(next(each, None) is None for each in neighbours) else None


class Line(NamedTuple):
    """A non-empty paragraph of one view, made of one or more paragraphs of the file."""

    paragraphs: list[Paragraph]
    text: str
    heading: Section | None


@dataclass
class _Field:
    """A field, such as a cross-reference: an instruction, then the result that is displayed."""

    instruction: str = ""
    has_result: bool = False
    paragraphs: set[Paragraph] = field(default_factory=set)
    """Those that hold text of the result."""


class Text:
    """Reads paragraphs in order; a text box or note follows the paragraph that refers to it."""

    def __init__(self, package: Package) -> None:
        self.paragraphs: list[Paragraph] = []
        self.anchors: dict[tuple[str, str], tuple[int, int]] = {}
        """(tag, comment id) -> (index of the paragraph, index of the next piece in it)."""
        self._package = package
        self._styles = Styles(package)
        self._notes = {
            (f"{kind}Reference", note.get(f"{W}id")): note
            for kind in ("footnote", "endnote")
            for note in package.items(f"{kind}s", W + kind)
        }
        self._asides: list[tuple[Element, View]] = []
        self._open_fields: list[_Field] = []

    def read(self, story: Element, view: View = View.BOTH) -> list[Paragraph]:
        """Add and return the paragraphs of the body, a comment, a note, a header and so on."""
        start, outer_fields, self._open_fields = len(self.paragraphs), self._open_fields, []
        self._walk(story, view, None, is_aside=story.tag != f"{W}body")
        self._open_fields = outer_fields
        return self.paragraphs[start:]

    def lines(self, view: View) -> Iterator[Line]:
        """Yield the paragraphs as they are in one view, without the table of contents."""
        numbering = Numbering(self._package, self._styles)
        for group in _join_paragraphs(self.paragraphs, view):
            filled = [paragraph for paragraph in group if paragraph.text(view).strip()]
            first = filled[0] if filled else group[-1]
            if first.is_contents or not (filled or first.mark & view):
                continue
            properties = _properties(first.element, view)
            number = "" if first.is_aside else numbering.next_number(properties)
            if not filled:
                continue
            text = " ".join("".join(paragraph.text(view) for paragraph in group).split())
            level = 0 if first.is_aside else self._styles.heading_level(properties)
            heading = (
                Section(shorten(f"{number} {text}", MAX_TITLE_CHARS), level) if level else None
            )
            yield Line(group[group.index(first) : group.index(filled[-1]) + 1], text, heading)

    def _walk(
        self, parent: Element, view: View, paragraph: Paragraph | None, *, is_aside: bool
    ) -> None:
        for element in parent:
            tag = element.tag
            if tag in _SKIPPED:
                continue
            if tag == f"{W}txbxContent":
                self._asides.append((element, view))
            elif tag == f"{W}p" and not paragraph:
                self._read_paragraph(element, view, is_aside=is_aside)
            elif tag.endswith("}AlternateContent"):  # each branch holds the same content
                branches = [branch for branch in element if "".join(branch.itertext()).strip()]
                self._walk(branches[:1], view, paragraph, is_aside=is_aside)
            elif len(element) and tag != f"{W}fldChar":
                inner_view = view & _VIEW_BY_REVISION.get(tag, View.BOTH)
                if tag in _PROPERTIES:
                    inner_view = _tracked_view(element.find(_PROPERTIES[tag]), view)
                self._walk(element, inner_view, paragraph, is_aside=is_aside)
            else:
                self._read_leaf(element, view, paragraph)

    def _read_paragraph(self, element: Element, view: View, *, is_aside: bool) -> None:
        mark = _tracked_view(element.find(f"{W}pPr/{W}rPr"), view)
        is_contents = self._styles.is_contents(element.find(f"{W}pPr"))
        paragraph = Paragraph(element, mark, is_aside, is_contents)
        self.paragraphs.append(paragraph)
        self._walk(element, view, paragraph, is_aside=is_aside)
        for open_field in self._open_fields:  # a field that is never closed must not hide the rest
            open_field.has_result = True
        asides, self._asides = self._asides, []
        for story, story_view in asides:
            self.read(story, story_view)

    def _read_leaf(self, element: Element, view: View, paragraph: Paragraph | None) -> None:
        name = element.tag.rpartition("}")[2]
        if name.startswith("comment"):
            index = len(self.paragraphs) - bool(paragraph)
            position = (index, len(paragraph.pieces) if paragraph else 0)
            self.anchors.setdefault((name, element.get(f"{W}id")), position)
        elif name in {"footnoteReference", "endnoteReference"}:
            if (note := self._notes.pop((name, element.get(f"{W}id")), None)) is not None:
                self._asides.append((note, view))
        elif name in {"fldChar", "instrText", "delInstrText"}:
            self._follow_field(element)
        elif paragraph and (text := _leaf_text(name, element)):
            if all(each.has_result for each in self._open_fields):
                paragraph.pieces.append(Piece(text, view))
            for open_field in self._open_fields:
                open_field.paragraphs.add(paragraph)

    def _follow_field(self, element: Element) -> None:
        kind = element.get(f"{W}fldCharType")
        if kind == "begin":
            self._open_fields.append(_Field())
        elif not self._open_fields:
            return
        elif kind == "separate":
            self._open_fields[-1].has_result = True
        elif kind == "end":
            closed = self._open_fields.pop()
            for paragraph in closed.paragraphs:
                paragraph.is_contents |= closed.instruction.upper().split()[:1] == ["TOC"]
        else:
            self._open_fields[-1].instruction += element.text or ""


def wording(pieces: Iterable[Piece], view: View) -> str:
    return "".join(piece.text for piece in pieces if piece.view in {view, View.BOTH})


def shorten(text: str, max_chars: int) -> str:
    """Return the text on one line, cut with an ellipsis if it is too long."""
    text = " ".join(text.split())
    return text if len(text) <= max_chars else text[: max_chars - 1].rstrip() + "…"


def _leaf_text(name: str, element: Element) -> str:
    if name in {"t", "delText"}:
        return (element.text or "").replace("\xad", "")
    if name == "sym":
        return _SYMBOLS.get(element.get(f"{W}char", "")[-2:].upper(), "□")
    return _CHARACTERS.get(name, "")


def _tracked_view(properties: Element | None, view: View) -> View:
    """Narrow `view` by the revisions in the properties of a paragraph mark, row or cell."""
    for child in () if properties is None else properties:
        view &= _VIEW_BY_REVISION.get(child.tag, View.BOTH)
    return view


def _properties(paragraph: Element, view: View) -> Element | None:
    former = paragraph.find(f"{W}pPr/{W}pPrChange/{W}pPr") if view is View.OLD else None
    return paragraph.find(f"{W}pPr") if former is None else former


def _join_paragraphs(paragraphs: list[Paragraph], view: View) -> list[list[Paragraph]]:
    """Group each paragraph whose mark is absent from `view` with the next one in its container."""
    groups: list[list[Paragraph]] = []
    continued: dict[Element, list[Paragraph]] = {}
    for paragraph in paragraphs:
        group = continued.pop(paragraph.element, [])
        if not group:
            groups.append(group)
        group.append(paragraph)
        if not paragraph.mark & view:
            following = paragraph.element.itersiblings(f"{W}p", f"{W}tbl")
            continued[next(following, None)] = group
    return groups
