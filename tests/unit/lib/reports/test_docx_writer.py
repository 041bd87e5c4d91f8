"""DOCX output, read back with python-docx."""

from __future__ import annotations

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
from docx.document import Document
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from bot.lib.reports.docx_model import (
    Block,
    Column,
    Picture,
    Strong,
    Style,
    paragraph,
    table,
)
from bot.lib.reports.docx_model import Document as DocumentModel
from bot.lib.reports.docx_writer import build_docx

DAY = date(2026, 12, 17)


def build_and_parse(*parts: Block, title: str = "Протокол") -> Document:
    return docx.Document(BytesIO(build_bytes(*parts, title=title)))


def build_bytes(*parts: Block, title: str = "Протокол") -> bytes:
    return build_docx(DocumentModel(parts, title, "Кластер", "ru-RU", DAY))


def normalise(text: str) -> str:
    """Normalise line breaks and spaces, and drop characters that XML forbids."""
    lines = text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " ")
    return "".join(c for c in lines if c in "\n\t" or (c >= " " and c not in "\ufffe\uffff"))


@given(st.text(st.characters(exclude_categories=["Cs"]), max_size=300))
def test_arbitrary_text_round_trip(typed):
    rows = [(typed, "1"), ("", "2")]
    document = build_and_parse(
        paragraph(typed), table([Column(typed, 1), Column("№", 1)], rows), title=typed
    )
    assert normalise(document.paragraphs[0].text) == normalise(typed)
    assert normalise(document.core_properties.title) == normalise(typed)[:255]
    if typed:
        cells = [normalise(cell.text) for cell in document.tables[0].columns[0].cells]
        assert cells == [normalise(typed), normalise(typed), ""]


def test_markup_and_template_syntax_are_written_as_text():
    text = "{{ cluster }} <w:p> %s LANGUAGE &amp; 🩺 \x00\x08 конец"
    assert build_and_parse(paragraph(text)).paragraphs[0].text == text.replace("\x00\x08", "")


def test_output_is_reproducible():
    content = build_bytes(paragraph("Протокол"))
    assert content == build_bytes(paragraph("Протокол"))
    with ZipFile(BytesIO(content)) as package:
        assert {part.date_time for part in package.infolist()} == {(1980, 1, 1, 0, 0, 0)}


def test_document_has_a4_size_language_and_author():
    document = build_and_parse(paragraph("Протокол"))
    section, properties = document.sections[0], document.core_properties
    assert (section.page_width.mm, section.page_height.mm) == (
        pytest.approx(210, abs=1),
        pytest.approx(297, abs=1),
    )
    assert (properties.author, properties.language) == ("Кластер", "ru-RU")
    assert properties.created.date() == DAY
    assert 'w:lang w:val="ru-RU"' in document.styles.element.xml


def test_page_numbers_start_on_the_second_page():
    section = build_and_parse(paragraph("Протокол")).sections[0]
    assert section.different_first_page_header_footer
    assert "PAGE" in section.header._element.xml


def test_table_repeats_its_header_and_splits_only_long_rows():
    long_text = "Медтехника " * 100
    [parsed_table] = build_and_parse(
        table([Column("Кто", 1)], [("Анна",), (long_text,), ("Борис",)])
    ).tables
    rows_xml = [row._tr.xml for row in parsed_table.rows]
    assert ["w:tblHeader" in xml for xml in rows_xml] == [True, False, False, False]
    assert ["w:cantSplit" in xml for xml in rows_xml] == [True, True, False, True]


def test_signature_stays_on_the_page_of_the_preceding_content():
    signature = paragraph("Секретарь", style=Style.SIGNATURE)
    document = build_and_parse(
        paragraph("Итого"), signature, table([Column("Кто", 1)], [("Анна",), ("Борис",)]), signature
    )
    keep_with_next = [block.paragraph_format.keep_with_next for block in document.paragraphs]
    assert keep_with_next == [True, None, True, None]
    rows = [row.cells[0].paragraphs[0].paragraph_format for row in document.tables[0].rows]
    assert [row.keep_with_next for row in rows] == [True, None, True]


def test_non_breaking_spaces_protect_dashes_dates_and_numbers():
    text = (
        build_and_parse(paragraph("Протокол № 4 от 9 декабря 2016 г. — 80 % за")).paragraphs[0].text
    )
    assert text.replace("\xa0", "~") == "Протокол №~4 от 9~декабря 2016~г.~— 80~% за"


def test_every_style_exists_in_the_template():
    document = build_and_parse(*(paragraph(Strong("Слово"), style=style) for style in Style))
    assert [block.style.style_id for block in document.paragraphs] == list(Style)


def test_empty_column_is_omitted_unless_filled_by_hand():
    columns = (Column("Кто", 5), Column("Почта", 3), Column("Подпись", 2, is_filled_by_hand=True))
    [parsed_table] = build_and_parse(table(columns, [("Анна", "", "")])).tables
    assert [cell.text for cell in parsed_table.rows[0].cells] == ["Кто", "Подпись"]


@pytest.mark.parametrize("pixels", [(1440, 500), (720, 1400)])
def test_a_picture_fills_its_page_without_distortion(pixels: tuple[int, int]):
    png = BytesIO()
    Image.new("1", pixels).save(png, "PNG")
    document = build_and_parse(Picture(png.getvalue(), "График"))
    [picture], page = document.inline_shapes, document.sections[-1]
    width = page.page_width - page.left_margin - page.right_margin
    height = page.page_height - page.top_margin - page.bottom_margin
    assert 0.9 < round(max(picture.width / width, picture.height / height), 2) <= 1
    assert picture.width / picture.height == pytest.approx(pixels[0] / pixels[1], rel=0.01)
    assert 'descr="График"' in document.paragraphs[0]._p.xml
