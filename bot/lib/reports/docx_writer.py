"""Converts a `Document` to an editable Word file. Runs in `render_worker`.

Fonts, styles, lists and page numbers come from `styles_template.docx`: change them in Word.
"""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace
from datetime import UTC, datetime, time
from io import BytesIO
from itertools import zip_longest
from pathlib import Path
from typing import cast
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import docx
from docx.document import Document as DocxFile
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.oxml.table import CT_Tbl
from docx.oxml.text.paragraph import CT_P
from docx.shared import Emu, Mm, Pt
from docx.table import Table as DocxTable
from docx.text.paragraph import Paragraph as DocxParagraph
from lxml.etree import Element, SubElement, _Element

from bot.lib.reports.docx_model import (
    Block,
    ContentsEntry,
    Document,
    KeyFigures,
    Paragraph,
    Picture,
    RuledTable,
    Signature,
    SignedCopy,
    Strong,
    Style,
    Table,
    paragraph,
)
from bot.lib.reports.docx_ruled_tables import (
    MAX_UNSPLIT_ROW_CHARS,
    TEXT_WIDTH,
    build_key_figures,
    build_ruled_table,
    build_signature,
)
from bot.lib.reports.docx_text import add_run, add_text, normalise_text, set_style

TEMPLATE_PATH = Path(__file__).parent / "styles_template.docx"

MAX_PROPERTY_CHARS = 255
"""Word's limit for the title and author properties."""

CELL_NOTE_SIZE = Pt(9)
HANDWRITING_ROW_HEIGHT = Mm(9)
MAX_PICTURE_HEIGHT = Mm(235)


def build_docx(document: Document) -> bytes:
    """Return the DOCX file, built in this process. Equal documents give identical bytes."""
    file = docx.Document(str(TEMPLATE_PATH))
    _set_properties(file, document)
    blocks = [block for block in document.blocks if not _is_empty_table(block)]
    for block, next_block in zip_longest(blocks, blocks[1:]):
        precedes_signature = _is_signature(next_block)
        if isinstance(block, Paragraph):
            adjusted = replace(block, keep_with_next=block.keep_with_next or precedes_signature)
            _add_paragraph(file, adjusted)
        elif isinstance(block, ContentsEntry):
            _add_contents_entry(file, block)
        elif isinstance(block, RuledTable | KeyFigures):
            _add_ruled_table(file, block, next_block)
        elif isinstance(block, Signature):
            _append(file, build_signature(block))
            _add_paragraph(file, paragraph(style=Style.GAP))
        elif isinstance(block, Picture):
            _add_picture(file, block)
        else:
            keep_with_next = precedes_signature or block.is_kept_together
            _add_table(file, block, keep_with_next=keep_with_next)
            gap = paragraph(style=Style.GAP, keep_with_next=keep_with_next)
            _add_paragraph(file, gap)  # Word merges adjacent tables
    return _save(file)


def build_signed_copy(copy: SignedCopy) -> bytes:
    """Return the file with the note under its signatories or, if it has none, at its end.

    The lines to sign on are no longer drawn. Every word stays, whichever version wrote the file.
    """
    file = docx.Document(BytesIO(copy.file))
    for tab in file.styles.element.xpath(f"w:style[@w:styleId='{Style.SIGNATURE}']//w:tab"):
        tab.set(qn("w:leader"), "none")

    note = _start_paragraph(file, Style.CELL).paragraph_format
    borders = SubElement(note.element.pPr, qn("w:pBdr"))
    for side in ("w:top", "w:left", "w:bottom", "w:right"):
        SubElement(borders, qn(side), {qn("w:val"): "single", qn("w:sz"): "8", qn("w:space"): "6"})
    note.keep_together = True
    note.space_before = Pt(18)
    note.left_indent = note.right_indent = Pt(7)  # the frame stays within the margins
    add_run(note.element, Strong(copy.title))
    add_run(note.element, f"\n{copy.text}")

    signatories = file.element.xpath(f"w:body/w:p[w:pPr/w:pStyle/@w:val='{Style.SIGNATURE}']")
    if signatories:
        DocxParagraph(signatories[-1], file).paragraph_format.keep_with_next = True
        signatories[-1].addnext(note.element)
    return _save(file)


def _is_empty_table(block: Block) -> bool:
    """Return whether it has nothing to show. Word cannot open a table that has no cells."""
    if isinstance(block, Table):
        return not block.visible_column_indexes()
    if isinstance(block, RuledTable):
        return not block.rows and not block.total
    return isinstance(block, KeyFigures) and not block.figures


def _is_signature(block: Block | None) -> bool:
    """Return whether it is a place to sign, which must never stand alone on a page."""
    if isinstance(block, Paragraph):
        return block.style is Style.SIGNATURE
    return isinstance(block, Signature)


def _set_properties(file: DocxFile, document: Document) -> None:
    properties = file.core_properties
    properties.title = normalise_text(document.title)[:MAX_PROPERTY_CHARS]
    properties.author = normalise_text(document.author)[:MAX_PROPERTY_CHARS]
    properties.language = document.language
    properties.created = datetime.combine(document.created_on, time(), UTC)
    for language in file.styles.element.iter(qn("w:lang")):
        language.set(qn("w:val"), document.language)


def _append(file: DocxFile, element: _Element) -> None:
    """Add a paragraph or table. To do that, python-docx would search the whole body each time."""
    page_settings = file.element.body[-1]
    page_settings.addprevious(element)


def _start_paragraph(file: DocxFile, style: Style) -> DocxParagraph:
    element = OxmlElement("w:p")
    _append(file, element)
    docx_paragraph = DocxParagraph(cast("CT_P", element), file)
    set_style(docx_paragraph, style)
    return docx_paragraph


def _add_paragraph(file: DocxFile, block: Paragraph) -> None:
    docx_paragraph = _start_paragraph(file, block.style)
    if block.style is Style.COVER_FOOT:
        _move_to_foot_of_page(docx_paragraph)  # first: python-docx keeps the rest in valid order
    if block.keep_with_next:
        docx_paragraph.paragraph_format.keep_with_next = True
    if block.starts_page:
        docx_paragraph.paragraph_format.page_break_before = True
        docx_paragraph.paragraph_format.space_before = Pt(0)
    if block.bookmark:
        _add_bookmark(docx_paragraph, block.bookmark)
    for span in block.spans:
        add_run(docx_paragraph.paragraph_format.element, span)


def _move_to_foot_of_page(docx_paragraph: DocxParagraph) -> None:
    """Put a paragraph in a frame. LibreOffice would ignore a frame that its style defines."""
    frame = Element(qn("w:framePr"))
    position = {"w": str(TEXT_WIDTH.twips), "hAnchor": "margin", "vAnchor": "margin"}
    for name, value in (position | {"yAlign": "bottom", "wrap": "around"}).items():
        frame.set(qn(f"w:{name}"), value)
    docx_paragraph.paragraph_format.element.pPr.append(frame)


def _add_bookmark(docx_paragraph: DocxParagraph, name: str) -> None:
    element = docx_paragraph.paragraph_format.element
    identifier = str(len(element.xpath("../w:p/w:bookmarkStart")))
    SubElement(element, qn("w:bookmarkStart"), {qn("w:id"): identifier, qn("w:name"): name})
    SubElement(element, qn("w:bookmarkEnd"), {qn("w:id"): identifier})


def _add_contents_entry(file: DocxFile, entry: ContentsEntry) -> None:
    """Add a link to a bookmark."""
    element = _start_paragraph(file, Style.CONTENTS_ENTRY).paragraph_format.element
    link = SubElement(element, qn("w:hyperlink"), {qn("w:anchor"): entry.bookmark})
    add_run(link, entry.text)


def _add_picture(file: DocxFile, block: Picture) -> None:
    run = _start_paragraph(file, Style.FIGURE).add_run()
    picture = run.add_picture(BytesIO(block.png), TEXT_WIDTH)
    if picture.height > MAX_PICTURE_HEIGHT:
        picture.width = Emu(TEXT_WIDTH * MAX_PICTURE_HEIGHT // picture.height)
        picture.height = MAX_PICTURE_HEIGHT
    [properties] = run.element.xpath(".//wp:docPr")
    properties.set("descr", normalise_text(block.alt_text))
    # Without these, LibreOffice leaves 3 mm around the picture, which pushes it into the margin.
    [inline] = run.element.xpath(".//wp:inline")
    for distance in ("distT", "distB", "distL", "distR"):
        inline.set(distance, "0")


def _add_ruled_table(
    file: DocxFile, block: RuledTable | KeyFigures, next_block: Block | None
) -> None:
    """Add a table. Its last row stays on one page with a remark or signature that follows."""
    precedes_remark = isinstance(next_block, Paragraph) and next_block.style is Style.REMARK
    ends_page = isinstance(next_block, Paragraph) and next_block.starts_page
    if isinstance(block, KeyFigures):
        table = build_key_figures(block)
    else:
        keep_with_next = precedes_remark or _is_signature(next_block)
        table = build_ruled_table(block, keep_with_next=keep_with_next)
    _append(file, table)
    if not precedes_remark and not ends_page:
        _add_paragraph(file, paragraph(style=Style.GAP, keep_with_next=_is_signature(next_block)))


def _add_table(file: DocxFile, block: Table, *, keep_with_next: bool) -> None:
    """Add a table; with `keep_with_next`, its last row is on the same page as what follows."""
    visible = block.visible_column_indexes()
    total_width = sum(block.columns[index].relative_width for index in visible)
    element = CT_Tbl.new_tbl(1, 0, TEXT_WIDTH)
    _append(file, element)
    table = DocxTable(element, file)
    table.style = "Table Grid"
    table.autofit = False
    for index in visible:
        table.add_column(Mm(TEXT_WIDTH.mm * block.columns[index].relative_width / total_width))
    for cell, index in zip(table.rows[0].cells, visible, strict=True):
        set_style(cell.paragraphs[0], Style.CELL)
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
            add_text(run, text)
        properties = Element(qn("w:trPr"))
        if sum(map(len, texts)) <= MAX_UNSPLIT_ROW_CHARS:
            SubElement(properties, qn("w:cantSplit"))
        if index == 0:
            SubElement(properties, qn("w:tblHeader"))
        row.insert(0, properties)
        template.addprevious(row)
    template.getparent().remove(template)


def _save(file: DocxFile) -> bytes:
    """Return the bytes, with every entry dated 1 January 1980 to make them reproducible."""
    saved = BytesIO()
    file.save(saved)
    content = BytesIO()
    with ZipFile(saved) as original, ZipFile(content, "w") as package:
        for part in original.infolist():
            package.writestr(ZipInfo(part.filename), original.read(part), ZIP_DEFLATED)
    return content.getvalue()
