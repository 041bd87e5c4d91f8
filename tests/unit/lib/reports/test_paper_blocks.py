"""Ruled tables, key figures, contents and signatures, read back with python-docx."""

from __future__ import annotations

from datetime import date
from io import BytesIO

import docx
import pytest
from docx.document import Document as DocxFile
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.table import Table as DocxTable

from bot.lib.reports.docx_column_widths import MIN_FLEXIBLE_MM
from bot.lib.reports.docx_model import (
    Alignment,
    Block,
    Cell,
    Column,
    ContentsEntry,
    Document,
    GroupRow,
    KeyFigure,
    KeyFigures,
    Paragraph,
    RuledColumn,
    RuledTable,
    Signature,
    Strong,
    Style,
    cell,
    paragraph,
    table,
)
from bot.lib.reports.docx_ruled_tables import BLANK, TEXT_WIDTH
from bot.lib.reports.docx_writer import build_docx

COLUMNS = (RuledColumn("Кто"), RuledColumn("Сколько", 25, Alignment.RIGHT))
ROWS = (("Завод", "1"), ("Вуз", "2"))


def build_and_parse(*blocks: Block) -> DocxFile:
    document = Document(blocks, "Досье", "Кластер", "ru-RU", date(2026, 12, 17))
    return docx.Document(BytesIO(build_docx(document)))


def read_rows(parsed: DocxTable) -> list[list[str]]:
    """Return the texts. A cell that spans columns is repeated in each."""
    return [[place.text for place in row.cells] for row in parsed.rows]


def list_rows_with(tag: str, parsed: DocxTable) -> list[int]:
    return [index for index, row in enumerate(parsed.rows) if f"<w:{tag}/>" in row._tr.xml]


def test_table_has_a_repeated_header_groups_notes_and_a_total():
    rows = (GroupRow("Наука", "(1)"), (cell("Вуз", "Институт", notes=["Томск", None]), cell()))
    [parsed] = build_and_parse(RuledTable(COLUMNS, rows, (Strong("Итого"), "0"))).tables
    assert read_rows(parsed) == [
        ["Кто", "Сколько"],
        ["Наука (1)", "Наука (1)"],
        ["Вуз\nИнститут\nТомск", ""],
        ["Итого", "0"],
    ]
    assert list_rows_with("tblHeader", parsed) == [0]
    assert parsed.cell(2, 0).paragraphs[-1].style.style_id == Style.RULED_CELL_NOTE
    assert parsed.cell(3, 1).paragraphs[0].alignment == WD_ALIGN_PARAGRAPH.RIGHT


def test_table_without_headers_has_no_header_row():
    [parsed] = build_and_parse(RuledTable((RuledColumn(), RuledColumn()), ROWS)).tables
    assert read_rows(parsed) == [["Завод", "1"], ["Вуз", "2"]]


@pytest.mark.parametrize(
    "block", [RuledTable(COLUMNS, ()), KeyFigures(()), table([Column("Кто", 1)], [])]
)
def test_table_with_nothing_to_show_is_left_out(block: Block):
    assert build_and_parse(block).tables == []


@pytest.mark.parametrize(
    ("widths", "expected"),
    [
        ((None, 25), [140, 25]),
        ((None, 25, None), [70, 25, 70]),
        ((10, 20), [55, 110]),
        ((None, 150, 150), [MIN_FLEXIBLE_MM / 2, 75, 75]),
    ],
)
def test_columns_fill_the_width_of_the_text(widths: tuple[int | None, ...], expected: list[int]):
    columns = tuple(RuledColumn("Кто", width) for width in widths)
    [parsed] = build_and_parse(RuledTable(columns, (("1",) * len(widths),))).tables
    assert [column.width.mm for column in parsed.columns] == pytest.approx(expected, abs=0.1)


def test_only_a_long_row_may_break_across_pages():
    rows = (("Завод", "1"), ("Медтехника " * 100, "2"), (cell(*["Вуз"] * 16), "3"))
    [parsed] = build_and_parse(RuledTable(COLUMNS, rows)).tables
    assert list_rows_with("cantSplit", parsed) == [0, 1]


def test_total_never_stands_alone_on_a_page():
    [parsed] = build_and_parse(RuledTable(COLUMNS, ROWS, ("Итого", "3"))).tables
    assert list_rows_with("keepNext", parsed) == [1, 2]


def test_a_page_neither_ends_after_the_first_row_nor_begins_with_the_last():
    [parsed] = build_and_parse(RuledTable(COLUMNS, ROWS * 7)).tables

    assert list_rows_with("keepNext", parsed) == [1, 13]


def test_a_short_table_stays_on_one_page():
    [parsed] = build_and_parse(RuledTable(COLUMNS, ROWS * 3)).tables

    assert list_rows_with("keepNext", parsed) == [1, 2, 3, 4, 5]


@pytest.mark.parametrize(
    ("header", "content", "expected_mm"),
    [
        ("ОГРН", cell("1", notes=["316549900000122"]), 32.5),
        ("Соглашение подписано", "да", 26.3),
        ("Срок", "в течение года", 22),
        ("Сайт", "x" * 100, 22),
    ],
)
def test_column_grows_a_little_so_that_a_wider_font_breaks_no_word(
    header: str, content: str | Cell, expected_mm: float
):
    columns = (RuledColumn("Кто"), RuledColumn(header, 22))

    [parsed] = build_and_parse(RuledTable(columns, (("Завод", content),))).tables

    assert parsed.columns[1].width.mm == pytest.approx(expected_mm, abs=0.5)


@pytest.mark.parametrize(
    ("next_block", "kept_rows"),
    [
        (paragraph("Примечание", style=Style.REMARK), [1, 2]),
        (Signature("Директор", "Орлова"), [1, 2]),
        (paragraph("Текст", style=Style.PROSE), [1]),
    ],
)
def test_last_row_stays_with_a_remark_or_signature(next_block: Block, kept_rows: list[int]):
    parsed = build_and_parse(RuledTable(COLUMNS, ROWS), next_block).tables[0]
    assert list_rows_with("keepNext", parsed) == kept_rows


def test_a_paragraph_follows_every_table_so_that_word_merges_none():
    ruled = RuledTable(COLUMNS, ROWS)
    figures = KeyFigures((KeyFigure("Участников", "21"),))
    body = build_and_parse(figures, ruled, ruled, Signature(None, None)).element.body
    assert len(body.xpath("w:tbl[following-sibling::*[1][self::w:p]]")) == 4


@pytest.mark.parametrize(
    ("count", "expected"), [(1, [1]), (2, [2]), (3, [3]), (4, [4]), (5, [3, 2]), (6, [3, 3])]
)
def test_key_figures_fill_each_of_their_rows(count: int, expected: list[int]):
    figures = (KeyFigure("Участников", "21", "из них новых: 2"),) * count
    [parsed] = build_and_parse(KeyFigures(figures)).tables
    assert [len(row._tr.tc_lst) for row in parsed.rows] == expected
    assert parsed.cell(0, 0).text == "Участников\n21\nиз них новых: 2"
    for row in parsed.rows:
        width = sum(tile.width.mm for tile in row._tr.tc_lst)
        assert width == pytest.approx(TEXT_WIDTH.mm, abs=0.5)


def test_signature_has_blanks_for_what_is_unknown_and_stays_with_the_text():
    file = build_and_parse(
        paragraph("Текст"), Signature("Директор", "Орлова"), Signature(None, None)
    )
    assert read_rows(file.tables[0]) == [["Директор", BLANK, "Орлова"]]
    assert read_rows(file.tables[1]) == [[BLANK, BLANK, BLANK]]
    assert file.paragraphs[0].paragraph_format.keep_with_next


def test_contents_point_to_bookmarks_and_store_no_page_numbers():
    file = build_and_parse(
        ContentsEntry("Участники", "first"),
        ContentsEntry("Проекты", "second"),
        Paragraph(("Участники",), Style.CHAPTER, bookmark="first"),
        Paragraph(("Проекты",), Style.CHAPTER, bookmark="second"),
    )
    find = file.element.xpath
    assert find("//w:hyperlink/@w:anchor") == ["first", "second"]
    assert find("//w:bookmarkStart/@w:name") == ["first", "second"]
    assert not find("//w:fldSimple")
    assert find("//w:bookmarkStart/@w:id") == find("//w:bookmarkEnd/@w:id") == ["0", "1"]
    assert "updateFields" not in file.settings.element.xml


def test_a_number_too_long_for_its_tile_gets_smaller_type():
    figures = tuple(KeyFigure("Выручка", value) for value in ("21", "5 241", "1 790 123 440,5"))

    [parsed] = build_and_parse(KeyFigures(figures)).tables

    sizes = [parsed.cell(0, index).paragraphs[1].runs[0].font.size for index in (0, 4, 8)]
    assert sizes[:2] == [None, None]
    assert 12 < sizes[2].pt < 22
