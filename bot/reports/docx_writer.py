"""Converts a `Document` to an editable Word file. Runs as a child of `docx_process`.

Styles, list formats and page numbers come from `blank.docx`: change them in Word, not here.
"""

from __future__ import annotations

import re
import sys
from contextlib import suppress
from copy import deepcopy
from dataclasses import replace
from datetime import UTC, datetime, time
from io import BytesIO
from multiprocessing.connection import Connection
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import docx
from docx.document import Document as File
from docx.oxml.ns import qn
from docx.shared import Mm
from docx.styles.style import ParagraphStyle
from docx.text.paragraph import Paragraph as Written
from docx.text.run import Run
from lxml.etree import Element, SubElement

from bot.reports.docx_model import Document, Paragraph, Strong, Style, Table, Words, paragraph
from bot.reports.process_limits import keep_within_limits

BLANK = Path(__file__).parent / "blank.docx"

WIDTH = Mm(165)
"""The page width between the margins."""

LONGEST_WHOLE = 1_000
"""A longer table row may break across pages."""

LONGEST_PROPERTY = 255
"""Word's limit for the title and author properties."""

IDLE = 60

ROOM_TO_SIGN = Mm(9)

_NOT_IN_XML = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_NO_BREAK = re.compile(r"(?<=№) (?=\d)| (?=[—–] )|(?<=\d) (?=\w+ \d{4}\b)|(?<=\d) (?=г\.|%)")
"""Spaces inside a date, between a number and its sign, and before a dash."""


def write(told: Document) -> bytes:
    """Return the DOCX file, built in this process. Equal documents give identical bytes."""
    file, content = docx.Document(str(BLANK)), BytesIO()
    _describe(file, told)
    styles = {style.style_id: style for style in file.styles if isinstance(style, ParagraphStyle)}
    for part, following in zip(told.parts, (*told.parts[1:], None), strict=True):
        is_signed = isinstance(following, Paragraph) and following.style is Style.SIGNATURE
        if isinstance(part, Paragraph):
            bound = replace(part, is_bound=part.is_bound or is_signed)
            _add_paragraph(file, bound, styles[part.style])
        else:
            _add_table(file, part, styles[Style.CELL], is_signed=is_signed)
            gap = paragraph(style=Style.GAP, is_bound=is_signed)
            _add_paragraph(file, gap, styles[gap.style])  # Word merges adjacent tables
    file.save(content)
    return _undated(content)


def _describe(file: File, told: Document) -> None:
    about = file.core_properties
    about.title = clean(told.title)[:LONGEST_PROPERTY]
    about.author = clean(told.author)[:LONGEST_PROPERTY]
    about.language = told.language
    about.created = datetime.combine(told.day, time(), UTC)
    for language in file.styles.element.iter(qn("w:lang")):
        language.set(qn("w:val"), told.language)


def _add_paragraph(file: File, told: Paragraph, style: ParagraphStyle) -> None:
    written = file.add_paragraph(style=style)
    if told.is_bound:
        written.paragraph_format.keep_with_next = True
    if not told.is_numbered:
        _unnumber_last_paragraph(file)
    for words in told.words:
        _add_run(written, words)


def _add_run(written: Written, words: Words) -> None:
    if isinstance(words, Strong):
        written.add_run(clean(words.text), style="Strong")
    else:
        written.add_run(clean(words))


def _add_table(file: File, told: Table, cell_style: ParagraphStyle, *, is_signed: bool) -> None:
    """Add a table, keeping its last row on the same page as a signature that follows."""
    shown = told.shown()
    shares = sum(told.columns[at].share for at in shown)
    table = file.add_table(1, 0, "Table Grid")
    table.autofit = False
    for at in shown:
        table.add_column(Mm(WIDTH.mm * told.columns[at].share / shares))
    for cell in table.rows[0].cells:
        cell.paragraphs[0].style = cell_style
        cell.paragraphs[0].add_run()
    header = [column.head for column in told.columns]
    _fill_last_table(file, [[row[at] for at in shown] for row in (header, *told.rows)])
    if any(told.columns[at].is_filled_by_hand for at in shown):
        for row in table.rows[1:]:
            row.height = ROOM_TO_SIGN
    for at in {0, len(told.rows)} if is_signed else {0}:
        for cell in table.rows[at].cells:
            cell.paragraphs[0].paragraph_format.keep_with_next = True


def _fill_last_table(file: File, rows: list[list[str]]) -> None:
    """Replace the table's only row with filled copies; the first copy is the header.

    This edits the XML: python-docx cannot repeat a header or keep a row on one page, and
    styling each cell through it is ten times slower.
    """
    [template] = file.element.xpath("w:body/w:tbl[last()]/w:tr")
    for index, texts in enumerate(rows):
        row = deepcopy(template)
        for run, text in zip(row.iter(qn("w:r")), texts, strict=True):
            Run(run, file).text = clean(text)
        properties = Element(qn("w:trPr"))
        if sum(map(len, texts)) <= LONGEST_WHOLE:
            SubElement(properties, qn("w:cantSplit"))
        if index == 0:
            SubElement(properties, qn("w:tblHeader"))
        row.insert(0, properties)
        template.addprevious(row)
    template.getparent().remove(template)


def _unnumber_last_paragraph(file: File) -> None:
    """Turn off the style's numbering in the XML; python-docx has no API for it."""
    [properties] = file.element.xpath("w:body/w:p[last()]/w:pPr")
    numbering = SubElement(properties, qn("w:numPr"))
    SubElement(numbering, qn("w:numId"), {qn("w:val"): "0"})


def clean(text: str) -> str:
    """Unify line ends, drop characters that XML forbids and insert non-breaking spaces."""
    lines = text.replace("\r\n", "\n").replace("\r", "\n")
    return _NO_BREAK.sub("\xa0", _NOT_IN_XML.sub("", lines))


def _undated(file: BytesIO) -> bytes:
    """Date every entry 1 January 1980, to make the file reproducible."""
    content = BytesIO()
    with ZipFile(file) as dated, ZipFile(content, "w") as package:
        for part in dated.infolist():
            package.writestr(ZipInfo(part.filename), dated.read(part), ZIP_DEFLATED)
    return content.getvalue()


def main() -> None:
    """Render documents from the pipe (descriptor in argv[1]) until it closes or goes idle."""
    with Connection(int(sys.argv[1])) as line, suppress(EOFError, ConnectionError):
        while line.poll(IDLE):
            keep_within_limits()
            line.send_bytes(write(line.recv()))


if __name__ == "__main__":
    main()
