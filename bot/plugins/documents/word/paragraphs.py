"""The text of a DOCX as lines, with tracked changes accepted."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from bot.lib.parsing.text import join_filled
from bot.plugins.documents.word.package import Element, Package, W
from bot.plugins.documents.word.rules import MAX_TITLE_CHARS
from bot.plugins.documents.word.styles import Numbering, Styles

CELL_SEPARATOR = " | "

_DELETIONS = {f"{W}del", f"{W}moveFrom", f"{W}cellDel"}
_PROPERTIES = {f"{W}tr": f"{W}trPr", f"{W}tc": f"{W}tcPr"}
_SKIPPED = {W + tag for tag in ("pPr", "rPr", "trPr", "tcPr", "tblPr", "sectPr")}
_CHARACTERS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SYMBOLS = {"2D": "−", "A3": "≤", "B0": "°", "B1": "±", "B3": "≥", "B4": "×", "B7": "•", "BE": "—"}
"""The commonest characters of the Symbol font, by the last byte of their code."""
_EQUIVALENTS = str.maketrans("\u2011", "-", "\xad\u200b\ufeff")
"""Characters that editors add, drop or replace when they save a file."""


class Look(NamedTuple):
    """The formatting that sets a heading apart from the text."""

    is_bold: bool = False
    is_centred: bool = False
    is_capitals: bool = False


@dataclass(frozen=True)
class Line:
    """A paragraph, a part of one between line breaks, or a table row. Never empty."""

    text: str
    position: int
    """The index of its first piece in `TextReader.pieces`."""
    number: str
    """The automatic number, such as "2.1.", or ""."""
    level: int
    """The heading level of its style; 0 for body text."""
    look: Look
    """Its formatting; all false if the line is too long for a heading."""
    is_aside: bool
    """Whether it is in a text box or note."""
    is_in_table: bool
    is_after_break: bool = False
    """Whether a line break, not a paragraph mark, parts it from the line before."""

    @property
    def numbered_text(self) -> str:
        return f"{self.number} {self.text}".strip()


class Piece(NamedTuple):
    """The text of one XML element, such as a `w:t` or a tab."""

    text: str
    position: int
    """Its index in `TextReader.pieces`."""
    run: Element
    is_deleted: bool
    is_aside: bool


@dataclass(eq=False)
class _Paragraph:
    element: Element
    is_mark_deleted: bool
    """Whether its paragraph mark is deleted, so that it continues in the next paragraph."""
    is_aside: bool
    is_contents: bool
    """Whether it belongs to a table of contents, which the editor generates."""
    pieces: list[Piece] = field(default_factory=list)
    """Its text, without the deleted pieces."""

    def row(self) -> Element | None:
        """Return the table row, if the paragraph is the only one in its cell."""
        cell = self.element.getparent()
        if cell.tag != f"{W}tc":
            return None
        previous_paragraph = next(self.element.itersiblings(f"{W}p", preceding=True), None)
        next_paragraph = next(self.element.itersiblings(f"{W}p"), None)
        if previous_paragraph is None and next_paragraph is None:
            return cell.getparent()
        return None


@dataclass
class _Field:
    """A field, such as a cross-reference: an instruction, then the result that is displayed."""

    instruction: str = ""
    has_result: bool = False
    paragraphs: set[_Paragraph] = field(default_factory=set)
    """The paragraphs that hold text of the result."""


class TextReader:
    """Reads paragraphs in order; a text box or note follows the paragraph that refers to it."""

    def __init__(self, package: Package) -> None:
        self.package = package
        self.pieces: list[Piece] = []
        """All that has been read, deleted text included, with a space after each paragraph."""
        self.anchors: dict[tuple[str, str], int] = {}
        """Where comments start and end: (tag, comment id) -> index of the next piece."""
        self._paragraphs: list[_Paragraph] = []
        self._styles = Styles(package)
        self._notes: dict[tuple[str, str], Element] = {}
        """The notes not yet read, by the tag and the id of the element that refers to them."""
        for kind in ("footnote", "endnote"):
            for note in package.items(f"{kind}s", W + kind):
                self._notes[f"{kind}Reference", note.get(f"{W}id")] = note
        self._asides: list[tuple[Element, bool]] = []
        """The notes and text boxes to read after this paragraph, and whether each is deleted."""
        self._open_fields: list[_Field] = []

    def read_body(self) -> list[Line]:
        """Return the document's lines, without headers, footers and the table of contents."""
        numbering = Numbering(self.package, self._styles)
        lines: list[Line] = []
        previous_row = None
        for paragraph in _join_paragraphs(self._read(self.package.body)):
            if paragraph.is_contents:
                continue
            row = paragraph.row()
            for line in self._split(paragraph, numbering):
                if row is not None and row is previous_row:
                    lines[-1] = replace(lines[-1], text=lines[-1].text + CELL_SEPARATOR + line.text)
                else:
                    lines.append(line)
                previous_row = row
        return lines

    def read_comment(self, comment: Element) -> str:
        """Return the text of a `w:comment`, with a line for each paragraph."""
        texts = (wording(paragraph.pieces) for paragraph in self._read(comment))
        return join_filled("\n", texts)

    def _split(self, paragraph: _Paragraph, numbering: Numbering) -> Iterator[Line]:
        """Yield a paragraph's lines. Text pasted from a website has breaks for paragraph marks."""
        properties = paragraph.element.find(f"{W}pPr")
        is_aside = paragraph.is_aside
        number = ""
        level = 0
        if not is_aside:
            number = numbering.next_number(properties)
            level = self._styles.heading_level(properties)
        is_in_table = paragraph.element.getparent().tag == f"{W}tc"
        if level or paragraph.row() is not None:
            groups = [paragraph.pieces]  # a heading or a cell stays on one line
        else:
            groups = _split_at_breaks(paragraph.pieces)
        is_after_break = False
        for pieces in groups:
            text = wording(pieces)
            if not text:
                is_after_break = False  # an empty line parts paragraphs
                continue
            look = self._look(pieces, properties) if len(text) <= MAX_TITLE_CHARS else Look()
            position = pieces[0].position
            yield Line(text, position, number, level, look, is_aside, is_in_table, is_after_break)
            is_after_break = True
            number = ""  # only the first line has the paragraph's number

    def _look(self, pieces: list[Piece], properties: Element) -> Look:
        words = [piece for piece in pieces if any(map(str.isalpha, piece.text))]

        def is_mostly(tag: str) -> bool:
            marked = (piece for piece in words if self._styles.is_on(tag, piece.run, properties))
            return 2 * len(wording(marked)) > len(wording(words))

        is_capitals = wording(words).isupper() or is_mostly("caps")
        return Look(is_mostly("b"), self._styles.is_centred(properties), is_capitals)

    def _read(self, story: Element, *, is_deleted: bool = False) -> list[_Paragraph]:
        """Return the paragraphs of the body, a comment, a note or a text box."""
        start = len(self._paragraphs)
        outer_fields = self._open_fields
        self._open_fields = []
        self._walk(story, None, is_deleted=is_deleted, is_aside=story.tag != f"{W}body")
        self._open_fields = outer_fields
        return self._paragraphs[start:]

    def _walk(
        self, parent: Element, paragraph: _Paragraph | None, *, is_deleted: bool, is_aside: bool
    ) -> None:
        """Read the children of an element. `paragraph` is the one that they are in, if any."""
        for element in parent:
            tag = element.tag
            if tag in _SKIPPED:
                continue
            if tag == f"{W}txbxContent":
                self._asides.append((element, is_deleted))
            elif tag == f"{W}p" and not paragraph:
                self._read_paragraph(element, is_deleted=is_deleted, is_aside=is_aside)
            elif tag.endswith("}AlternateContent"):  # each branch holds the same content
                branches = [branch for branch in element if "".join(branch.itertext()).strip()]
                self._walk(branches[:1], paragraph, is_deleted=is_deleted, is_aside=is_aside)
            elif len(element) and tag != f"{W}fldChar":
                is_marked = tag in _PROPERTIES and _has_deletion(element.find(_PROPERTIES[tag]))
                is_gone = is_deleted or is_marked or tag in _DELETIONS
                self._walk(element, paragraph, is_deleted=is_gone, is_aside=is_aside)
            else:
                self._read_leaf(element, paragraph, is_deleted=is_deleted)

    def _read_paragraph(self, element: Element, *, is_deleted: bool, is_aside: bool) -> None:
        is_mark_deleted = is_deleted or _has_deletion(element.find(f"{W}pPr/{W}rPr"))
        is_contents = self._styles.is_contents(element.find(f"{W}pPr"))
        paragraph = _Paragraph(element, is_mark_deleted, is_aside, is_contents)
        self._paragraphs.append(paragraph)
        self._walk(element, paragraph, is_deleted=is_deleted, is_aside=is_aside)
        self.pieces.append(Piece(" ", len(self.pieces), element, is_mark_deleted, is_aside))
        for open_field in self._open_fields:  # a field that is never closed must not hide the rest
            open_field.has_result = True
        asides = self._asides
        self._asides = []
        for story, is_story_deleted in asides:
            self._read(story, is_deleted=is_story_deleted)

    def _read_leaf(
        self, element: Element, paragraph: _Paragraph | None, *, is_deleted: bool
    ) -> None:
        name = element.tag.rpartition("}")[2]
        if name.startswith("comment"):
            self.anchors.setdefault((name, element.get(f"{W}id")), len(self.pieces))
        elif name in {"footnoteReference", "endnoteReference"}:
            note = self._notes.pop((name, element.get(f"{W}id")), None)
            if note is not None:
                self._asides.append((note, is_deleted))
        elif name in {"fldChar", "instrText", "delInstrText"}:
            self._follow_field(element)
        elif paragraph is not None:
            text = _leaf_text(name, element)
            if text:
                self._add_piece(text, element.getparent(), paragraph, is_deleted=is_deleted)

    def _add_piece(
        self, text: str, run: Element, paragraph: _Paragraph, *, is_deleted: bool
    ) -> None:
        """Add text to a paragraph, unless it is part of a field's instruction."""
        if all(open_field.has_result for open_field in self._open_fields):
            piece = Piece(text, len(self.pieces), run, is_deleted, paragraph.is_aside)
            self.pieces.append(piece)
            if not is_deleted:
                paragraph.pieces.append(piece)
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
            is_contents = closed.instruction.upper().split()[:1] == ["TOC"]
            if is_contents:
                for paragraph in closed.paragraphs:
                    paragraph.is_contents = True
        else:
            self._open_fields[-1].instruction += element.text or ""


def wording(pieces: Iterable[Piece]) -> str:
    """Return the text on one line, spelled the same whichever program saved it."""
    text = "".join(piece.text for piece in pieces).translate(_EQUIVALENTS)
    return " ".join(unicodedata.normalize("NFC", text).split())


def _split_at_breaks(pieces: list[Piece]) -> list[list[Piece]]:
    groups: list[list[Piece]] = [[]]
    for piece in pieces:
        if piece.text == "\n":
            groups.append([])
        else:
            groups[-1].append(piece)
    return groups


def _leaf_text(name: str, element: Element) -> str:
    if name in {"t", "delText"}:
        return element.text or ""
    if name == "sym":
        return _SYMBOLS.get(element.get(f"{W}char", "")[-2:].upper(), "□")
    return _CHARACTERS.get(name, "")


def _has_deletion(properties: Element | None) -> bool:
    """Return whether these properties of a paragraph mark, row or cell say that it is deleted."""
    return properties is not None and any(child.tag in _DELETIONS for child in properties)


def _join_paragraphs(paragraphs: list[_Paragraph]) -> list[_Paragraph]:
    """Add to each paragraph whose mark is deleted the text of the next one in its container."""
    joined: list[_Paragraph] = []
    continued: dict[Element, _Paragraph] = {}
    for paragraph in paragraphs:
        first = continued.pop(paragraph.element, paragraph)
        if first is not paragraph:
            first.pieces += paragraph.pieces
        elif paragraph.is_mark_deleted and not wording(paragraph.pieces):
            continue
        else:
            joined.append(paragraph)
        if paragraph.is_mark_deleted:
            following = paragraph.element.itersiblings(f"{W}p", f"{W}tbl")
            continued[next(following, None)] = first
    return joined
