"""A Word file as another program reads it: python-docx stands in for the secretary's Word."""

from __future__ import annotations

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
from docx.document import Document
from hypothesis import given
from hypothesis import strategies as st

from bot.reports.docx_model import Block, Column, Strong, Style, paragraph, table
from bot.reports.docx_model import Document as Told
from bot.reports.docx_writer import build_docx

DAY = date(2026, 12, 17)


def opened(*parts: Block, title: str = "Протокол") -> Document:
    return docx.Document(BytesIO(written(*parts, title=title)))


def written(*parts: Block, title: str = "Протокол") -> bytes:
    return build_docx(Told(parts, title, "Кластер", "ru-RU", DAY))


def as_read(text: str) -> str:
    """Return a text without the characters for which XML has no place, whatever its spaces are."""
    lines = text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " ")
    return "".join(c for c in lines if c in "\n\t" or (c >= " " and c not in "\ufffe\uffff"))


@given(st.text(st.characters(exclude_categories=["Cs"]), max_size=300))
def test_whatever_people_type_comes_out_as_text(typed):
    rows = [(typed, "1"), ("", "2")]
    read = opened(paragraph(typed), table([Column(typed, 1), Column("№", 1)], rows), title=typed)
    assert as_read(read.paragraphs[0].text) == as_read(typed)
    assert as_read(read.core_properties.title) == as_read(typed)[:255]
    if typed:
        cells = [as_read(cell.text) for cell in read.tables[0].columns[0].cells]
        assert cells == [as_read(typed), as_read(typed), ""]


def test_marks_of_other_languages_are_text():
    typed = "{{ cluster }} <w:p> %s LANGUAGE &amp; 🩺 \x00\x08 конец"
    assert opened(paragraph(typed)).paragraphs[0].text == typed.replace("\x00\x08", "")


def test_the_same_words_make_the_same_bytes_on_any_day():
    made = written(paragraph("Протокол"))
    assert made == written(paragraph("Протокол"))
    with ZipFile(BytesIO(made)) as package:
        assert {part.date_time for part in package.infolist()} == {(1980, 1, 1, 0, 0, 0)}


def test_the_file_is_russian_on_a4_and_says_whose_it_is():
    read = opened(paragraph("Протокол"))
    page, about = read.sections[0], read.core_properties
    assert (page.page_width.mm, page.page_height.mm) == (
        pytest.approx(210, abs=1),
        pytest.approx(297, abs=1),
    )
    assert (about.author, about.language) == ("Кластер", "ru-RU")
    assert about.created.date() == DAY
    assert 'w:lang w:val="ru-RU"' in read.styles.element.xml


def test_pages_are_numbered_from_the_second():
    page = opened(paragraph("Протокол")).sections[0]
    assert page.different_first_page_header_footer
    assert "PAGE" in page.header._element.xml


def test_a_long_table_repeats_its_head_and_breaks_no_row():
    long = "Медтехника " * 100
    [read] = opened(table([Column("Кто", 1)], [("Анна",), (long,), ("Борис",)])).tables
    marks = [row._tr.xml for row in read.rows]
    assert ["w:tblHeader" in mark for mark in marks] == [True, False, False, False]
    assert ["w:cantSplit" in mark for mark in marks] == [True, True, False, True]


def test_nobody_signs_on_a_page_without_the_end_of_what_is_signed():
    sign = paragraph("Секретарь", style=Style.SIGNATURE)
    read = opened(
        paragraph("Итого"), sign, table([Column("Кто", 1)], [("Анна",), ("Борис",)]), sign
    )
    bound = [one.paragraph_format.keep_with_next for one in read.paragraphs]
    assert bound == [True, None, True, None]
    rows = [row.cells[0].paragraphs[0].paragraph_format for row in read.tables[0].rows]
    assert [row.keep_with_next for row in rows] == [True, None, True]


def test_a_line_ends_neither_before_a_dash_nor_inside_a_date():
    read = opened(paragraph("Протокол № 4 от 9 декабря 2016 г. — 80 % за")).paragraphs[0].text
    assert read.replace("\xa0", "~") == "Протокол №~4 от 9~декабря 2016~г.~— 80~% за"


def test_every_style_is_one_of_the_blank_file():
    read = opened(*(paragraph(Strong("Слово"), style=style) for style in Style))
    assert [one.style.style_id for one in read.paragraphs] == list(Style)


def test_a_column_without_words_is_left_out_unless_people_fill_it():
    columns = (Column("Кто", 5), Column("Почта", 3), Column("Подпись", 2, is_filled_by_hand=True))
    [read] = opened(table(columns, [("Анна", "", "")])).tables
    assert [cell.text for cell in read.rows[0].cells] == ["Кто", "Подпись"]
