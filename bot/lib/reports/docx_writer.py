"""Converts a `Document` to an editable Word file. Runs in `render_worker`.

Fonts, styles, lists and page numbers come from `styles_template.docx`: change them in Word.
"""

from __future__ import annotations

import re
from copy import deepcopy
from dataclasses import replace
from datetime import UTC, datetime, time
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import docx
from docx.document import Document as DocxFile
from docx.enum.section import WD_ORIENTATION
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.shared import Emu, Mm, Pt
from docx.table import Table as DocxTable
from docx.text.paragraph import Paragraph as DocxParagraph
from docx.text.run import Run
from lxml.etree import Element, SubElement

from bot.lib.reports.docx_model import (
    Added,
    Document,
    Paragraph,
    Picture,
    Removed,
    Span,
    Strong,
    Style,
    Table,
    TitlePage,
    paragraph,
)
from bot.lib.vocabulary.alphabet import CYRILLIC_UPPER
from bot.lib.vocabulary.dates import YEAR_LETTER

TEMPLATE_PATH = Path(__file__).parent / "styles_template.docx"

TEXT_WIDTH = Mm(165)
"""The page width between the margins."""

MAX_UNSPLIT_ROW_CHARS = 1_000
"""The length above which a table row may break across pages."""

MAX_PROPERTY_CHARS = 255
"""Word's limit for the title and author properties."""

CELL_NOTE_SIZE = Pt(9)
HANDWRITING_ROW_HEIGHT = Mm(9)
PORTRAIT_PICTURE_SIZE = (TEXT_WIDTH, Mm(235))
LANDSCAPE_PICTURE_SIZE = (Mm(252), Mm(155))
"""The greatest width and height."""

_CHANGE_PROPERTIES = {
    kind: parse_xml(f"<w:rPr {nsdecls('w')}>{properties}</w:rPr>")
    for kind, properties in (
        (Added, '<w:color w:val="005020"/><w:u w:val="single"/>'),
        (Removed, '<w:strike/><w:color w:val="A00000"/>'),
    )
}
"""The formatting of changed text, to copy into each run: `Run.font` is too slow for thousands."""

_INVALID_XML_CHARS = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_INITIAL = rf"[{CYRILLIC_UPPER}]\."
_UNBREAKABLE_SPACES = re.compile(
    r"(?<=№) (?=\d)"  # after the number sign
    r"| (?=[—–] )"  # before a dash
    r"|(?<=\d) (?=\w+ \d{4}\b)"  # between a day and its month
    rf"|(?<=\d) (?={YEAR_LETTER}\.|%)"  # before the abbreviation of "year", or a per cent sign
    r"|(?<=\d) (?=\d{3}\b)"  # between groups of digits
    rf"| (?={_INITIAL}\s?{_INITIAL})"  # before initials
    rf"|(?<=\b{_INITIAL}) (?={_INITIAL})"  # between initials
)
"""The spaces at which a line must not break."""


def build_docx(document: Document) -> bytes:
    """Return the DOCX file, built in this process. Equal documents give identical bytes."""
    file = docx.Document(str(TEMPLATE_PATH))
    _set_properties(file, document)
    is_landscape = False
    for block, next_block in zip(document.blocks, (*document.blocks[1:], None), strict=True):
        needs_landscape = isinstance(block, Picture) and block.is_landscape
        if needs_landscape != is_landscape:
            is_landscape = needs_landscape
            _start_section(file, is_landscape=is_landscape)
        precedes_signature = (
            isinstance(next_block, Paragraph) and next_block.style is Style.SIGNATURE
        )
        if isinstance(block, Paragraph):
            adjusted = replace(block, keep_with_next=block.keep_with_next or precedes_signature)
            _add_paragraph(file, adjusted)
        elif isinstance(block, Picture):
            _add_picture(file, block)
        elif isinstance(block, TitlePage):
            _add_title_page(file, block)
        else:
            keep_with_next = precedes_signature or block.is_kept_together
            _add_table(file, block, keep_with_next=keep_with_next)
            gap = paragraph(style=Style.GAP, keep_with_next=keep_with_next)
            _add_paragraph(file, gap)  # Word merges adjacent tables
    content = BytesIO()
    file.save(content)
    return _reset_zip_timestamps(content)


def _set_properties(file: DocxFile, document: Document) -> None:
    properties = file.core_properties
    properties.title = normalise_text(document.title)[:MAX_PROPERTY_CHARS]
    properties.author = normalise_text(document.author)[:MAX_PROPERTY_CHARS]
    properties.language = document.language
    properties.created = datetime.combine(document.created_on, time(), UTC)
    for language in file.styles.element.iter(qn("w:lang")):
        language.set(qn("w:val"), document.language)


def _add_paragraph(file: DocxFile, block: Paragraph) -> None:
    docx_paragraph = file.add_paragraph()
    _set_style(docx_paragraph, block.style)
    if block.keep_with_next:
        docx_paragraph.paragraph_format.keep_with_next = True
    if not block.is_numbered:
        _unnumber_last_paragraph(file)
    for span in block.spans:
        _add_run(docx_paragraph, span)


def _set_style(docx_paragraph: DocxParagraph, style: Style) -> None:
    """Set a style by its id, because `Paragraph.style` slowly searches all styles each time."""
    docx_paragraph.paragraph_format.element.style = style.value


def _add_run(docx_paragraph: DocxParagraph, span: Span) -> None:
    if isinstance(span, Strong):
        docx_paragraph.add_run(normalise_text(span.text), style="Strong")
    elif isinstance(span, Added | Removed):
        run = docx_paragraph.add_run(normalise_text(span.text))
        run.element.insert(0, deepcopy(_CHANGE_PROPERTIES[type(span)]))
    else:
        docx_paragraph.add_run(normalise_text(span))


def _start_section(file: DocxFile, *, is_landscape: bool) -> None:
    """Start a new page, which unlike the document's first one shows its number."""
    section = file.add_section()
    _set_style(file.paragraphs[-1], Style.GAP)  # it holds the break, and must not overflow the page
    section.different_first_page_header_footer = False
    if is_landscape:
        section.orientation = WD_ORIENTATION.LANDSCAPE
        section.page_width = Mm(297)
        section.page_height = Mm(210)
    else:
        section.orientation = WD_ORIENTATION.PORTRAIT
        section.page_width = Mm(210)
        section.page_height = Mm(297)


def _add_title_page(file: DocxFile, block: TitlePage) -> None:
    _add_paragraph(file, paragraph(Strong(block.author), style=Style.SUBTITLE))
    _add_paragraph(file, paragraph(block.title, style=Style.TITLE))
    for line in block.subtitles:
        _add_paragraph(file, paragraph(line, style=Style.SUBTITLE))
    author, title, *_ = file.paragraphs
    author.runs[0].font.size = Pt(14)
    title.runs[0].font.size = Pt(22)
    title.paragraph_format.space_before = Mm(85)
    _start_section(file, is_landscape=False)


def _add_picture(file: DocxFile, block: Picture) -> None:
    max_width, max_height = LANDSCAPE_PICTURE_SIZE if block.is_landscape else PORTRAIT_PICTURE_SIZE
    picture = file.add_picture(BytesIO(block.png), max_width)
    if picture.height > max_height:
        picture.width = Emu(max_width * max_height // picture.height)
        picture.height = max_height
    file.paragraphs[-1].alignment = WD_ALIGN_PARAGRAPH.CENTER
    [properties] = file.element.xpath("w:body/w:p[last()]//wp:docPr")
    properties.set("descr", normalise_text(block.alt_text))


def _add_table(file: DocxFile, block: Table, *, keep_with_next: bool) -> None:
    """Add a table; with `keep_with_next`, its last row is on the same page as what follows."""
    visible = block.visible_column_indexes()
    total_width = sum(block.columns[index].relative_width for index in visible)
    table = file.add_table(1, 0, "Table Grid")
    table.autofit = False
    for index in visible:
        table.add_column(Mm(TEXT_WIDTH.mm * block.columns[index].relative_width / total_width))
    for cell, index in zip(table.rows[0].cells, visible, strict=True):
        _set_style(cell.paragraphs[0], Style.CELL)
        if block.columns[index].is_centred:
            cell.paragraphs[0].alignment = WD_ALIGN_PARAGRAPH.CENTER
        cell.paragraphs[0].add_run()
    header = [column.header for column in block.columns]
    visible_rows = []
    for texts in (header, *block.rows):
        visible_rows.append([texts[index] for index in visible])
    _fill_last_table(file, visible_rows)
    if any(block.columns[index].is_filled_by_hand for index in visible):
        for row in table.rows[1:]:
            row.height = HANDWRITING_ROW_HEIGHT
    _format_cells(table, block)
    _keep_rows_together(table, block, keep_with_next=keep_with_next)


def _keep_rows_together(table: DocxTable, block: Table, *, keep_with_next: bool) -> None:
    rows_kept_with_next = {0}
    if block.is_kept_together:
        rows_kept_with_next.update(range(len(block.rows)))
    if keep_with_next:
        rows_kept_with_next.add(len(block.rows))
    for index in rows_kept_with_next:
        for cell in table.rows[index].cells:
            cell.paragraphs[0].paragraph_format.keep_with_next = True


def _format_cells(table: DocxTable, block: Table) -> None:
    """Make the header and the leading rows bold, and the notes in cells small, as `block` asks."""
    bold_rows = list(table.rows[1 : block.bold_row_count + 1])
    if block.has_bold_header:
        bold_rows.append(table.rows[0])
    for row in bold_rows:
        for cell in row.cells:
            cell.paragraphs[0].runs[0].bold = True

    for position, index in enumerate(block.visible_column_indexes()):
        if not block.columns[index].has_notes:
            continue
        for cell in table.column_cells(position):
            docx_paragraph = cell.paragraphs[0]
            first_line, _, note = docx_paragraph.text.partition("\n")
            if note:
                docx_paragraph.runs[0].text = first_line
                docx_paragraph.add_run(f"\n{note}").font.size = CELL_NOTE_SIZE


def _fill_last_table(file: DocxFile, rows: list[list[str]]) -> None:
    """Replace the table's only row with filled copies; the first copy is the header.

    This edits the XML: python-docx cannot repeat a header or keep a row on one page, and
    styling each cell through it is ten times slower.
    """
    [template] = file.element.xpath("w:body/w:tbl[last()]/w:tr")
    for index, texts in enumerate(rows):
        row = deepcopy(template)
        for run, text in zip(row.iter(qn("w:r")), texts, strict=True):
            Run(run, file).text = normalise_text(text)
        properties = Element(qn("w:trPr"))
        if sum(map(len, texts)) <= MAX_UNSPLIT_ROW_CHARS:
            SubElement(properties, qn("w:cantSplit"))
        if index == 0:
            SubElement(properties, qn("w:tblHeader"))
        row.insert(0, properties)
        template.addprevious(row)
    template.getparent().remove(template)


def _unnumber_last_paragraph(file: DocxFile) -> None:
    """Turn off the style's numbering in the XML; python-docx has no API for it."""
    [properties] = file.element.xpath("w:body/w:p[last()]/w:pPr")
    numbering = SubElement(properties, qn("w:numPr"))
    SubElement(numbering, qn("w:numId"), {qn("w:val"): "0"})


def normalise_text(text: str) -> str:
    """Unify line ends, drop characters that XML forbids and insert non-breaking spaces."""
    lines = text.replace("\r\n", "\n").replace("\r", "\n")
    return _UNBREAKABLE_SPACES.sub("\xa0", _INVALID_XML_CHARS.sub("", lines))


def _reset_zip_timestamps(file: BytesIO) -> bytes:
    """Date every entry 1 January 1980, to make the file reproducible."""
    content = BytesIO()
    with ZipFile(file) as original, ZipFile(content, "w") as package:
        for part in original.infolist():
            package.writestr(ZipInfo(part.filename), original.read(part), ZIP_DEFLATED)
    return content.getvalue()
