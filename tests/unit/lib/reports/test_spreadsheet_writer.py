"""XLSX output: cell types, layout and print settings."""

from __future__ import annotations

from datetime import datetime
from io import BytesIO
from zipfile import ZipFile
from zoneinfo import ZoneInfo

from bot.lib.reports.spreadsheet_writer import Table, render_xlsx

NOON = datetime(2026, 11, 25, 12, 0, tzinfo=ZoneInfo("Asia/Novosibirsk"))
TABLE = Table(
    "Объявление 1",
    ("Организация", "Когда", "Как"),
    (("=1+1", NOON, ""), ("ООО «Обь-Имплант» " + "ж" * 80, None, "по почте")),
    NOON,
)


def read_xlsx_part(table: Table, name: str) -> str:
    with ZipFile(BytesIO(render_xlsx(table))) as archive:
        return archive.read(name).decode()


def test_text_is_never_written_as_a_formula():
    sheet, shared_strings = (
        read_xlsx_part(TABLE, "xl/worksheets/sheet1.xml"),
        read_xlsx_part(TABLE, "xl/sharedStrings.xml"),
    )
    assert "<f>" not in sheet
    assert "<t>=1+1</t>" in shared_strings
    assert "по почте" in shared_strings


def test_datetime_is_written_as_a_number_in_local_time():
    assert "<v>46351.5</v>" in read_xlsx_part(TABLE, "xl/worksheets/sheet1.xml")
    assert "dd.mm.yyyy hh:mm" in read_xlsx_part(TABLE, "xl/styles.xml")


def test_header_is_frozen_and_column_width_is_capped():
    sheet = read_xlsx_part(TABLE, "xl/worksheets/sheet1.xml")
    assert 'ySplit="1"' in sheet
    assert 'state="frozen"' in sheet
    assert 'width="60.7' in sheet


def test_row_height_grows_for_long_text():
    table = Table("Решения", ("Решение",), (("Утвердить " * 30,), ("Да",)), NOON)
    assert '<row r="2" spans="1:1" ht="75" customHeight="1">' in read_xlsx_part(
        table, "xl/worksheets/sheet1.xml"
    )
    assert '<row r="3" spans="1:1">' in read_xlsx_part(table, "xl/worksheets/sheet1.xml")


def test_print_layout_is_landscape_with_a_repeated_header():
    assert 'fitToHeight="0" orientation="landscape"' in read_xlsx_part(
        TABLE, "xl/worksheets/sheet1.xml"
    )
    assert "$1:$1</definedName>" in read_xlsx_part(TABLE, "xl/workbook.xml")


def test_wide_table_is_printed_legibly_on_several_pages_that_repeat_the_first_column():
    table = Table("Реестр", ("Наименование организации",) * 20, (), NOON)
    sheet = read_xlsx_part(table, "xl/worksheets/sheet1.xml")
    assert 'scale="75"' in sheet
    assert "fitToPage" not in sheet
    assert "$A:$A" in read_xlsx_part(table, "xl/workbook.xml")


def test_output_is_reproducible():
    assert render_xlsx(TABLE) == render_xlsx(TABLE)
    with ZipFile(BytesIO(render_xlsx(TABLE))) as archive:
        assert {part.date_time[0] for part in archive.infolist()} == {1980}


def test_empty_table_has_a_header():
    assert "Организация" in read_xlsx_part(
        Table("Пусто", TABLE.header, (), NOON), "xl/sharedStrings.xml"
    )


def test_sheet_title_is_truncated_to_31_characters():
    table = Table("О" * 40, TABLE.header, (), NOON)
    assert f'name="{"О" * 31}"' in read_xlsx_part(table, "xl/workbook.xml")
