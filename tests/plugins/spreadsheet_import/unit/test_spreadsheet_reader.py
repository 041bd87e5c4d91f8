"""Reading XLSX and CSV files as rows of text."""

from __future__ import annotations

import zipfile
from datetime import UTC, date, datetime
from io import BytesIO
from typing import Any

import pytest
from xlsxwriter import Workbook

from bot.lib.reports.spreadsheet_writer import Table, render_csv, render_xlsx
from bot.plugins.spreadsheet_import.reading.sheets import (
    MAX_UNPACKED_BYTES,
    NumberCell,
    Row,
    UnreadableReason,
    UnreadableSpreadsheetError,
    read_sheets,
)

NOON = datetime(2026, 12, 17, 12, tzinfo=UTC)


def make_xlsx(*rows: tuple[Any, ...], hidden: bool = False) -> bytes:
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as xlsx:
        first, second = xlsx.add_worksheet("Первый"), xlsx.add_worksheet("Второй")
        second.write(0, 0, "второй")
        if hidden:
            second.hide()
        date_format = xlsx.add_format({"num_format": "dd.mm.yyyy"})
        for number, cells in enumerate(rows):
            for column, cell in enumerate(cells):
                first.write(
                    number, column, cell, *([date_format] if isinstance(cell, date) else [])
                )
    return buffer.getvalue()


def read_first_sheet(content: bytes) -> list[Row]:
    return next(iter(read_sheets(content).values()), [])


def test_numbers_and_dates_become_text_and_row_numbers_are_preserved():
    rows = read_first_sheet(
        make_xlsx((), ("ИНН", 7707083893, 0.5), (), (date(2016, 7, 5), True, ""))
    )
    assert rows == [(2, ("ИНН", "7707083893", "0.5")), (4, ("05.07.2016", "True", ""))]


def test_hidden_sheets_are_skipped():
    assert len(list(read_sheets(make_xlsx(("а",))))) == 2
    assert len(list(read_sheets(make_xlsx(("а",), hidden=True)))) == 1


@pytest.mark.parametrize("encoding", ["cp1251", "utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("separator", [";", "\t", ","])
def test_csv_encoding_and_separator_are_detected(encoding: str, separator: str):
    text = f'Название{separator}ИНН\r\n"ООО ""Ёлка""\nи сын"{separator}0012345673\r\n'
    assert read_first_sheet(text.encode(encoding)) == [
        (1, ("Название", "ИНН")),
        (2, ('ООО "Ёлка"\nи сын', "0012345673")),
    ]


def test_excel_separator_line_is_not_a_row():
    assert read_first_sheet(b"sep=|\r\na|b;c\r\n") == [(2, ("a", "b;c"))]


def test_an_exported_heading_is_no_formula_and_comes_back():
    header = ("Название", "+/- к плану")
    content = render_csv(Table("Т", header, (("Лад", "5"),), NOON))
    assert b";+" not in content
    assert read_first_sheet(content)[0][1] == header


def test_exported_text_cells_round_trip():
    cells = ("=1+1", "+7 383 000-00-01", "-", "@x", "0012345673", "1165499000017", "5499000018")
    table = Table("Т", tuple("абвгдеж"), (cells,), NOON)
    content = render_csv(table)
    assert content.startswith(b"\xef\xbb\xbf")
    for unsafe_prefix in (b";=", b";+", b"\n=", b";-", b";@", b";0"):
        assert unsafe_prefix not in content
    assert tuple(cell.strip() for cell in read_first_sheet(content)[1][1]) == cells
    assert read_first_sheet(render_xlsx(table))[1][1] == cells


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (b"PK\x03\x04 is no book", UnreadableReason.BROKEN),
        (b"\xd0\xcf\x11\xe0" + b"x" * 600, UnreadableReason.BROKEN),
        (b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), UnreadableReason.PROTECTED),
        (b"\x00\x01\x02", UnreadableReason.BROKEN),
        (b'"' + b"x" * 200_000, UnreadableReason.BROKEN),
    ],
)
def test_unreadable_file_reports_the_reason(content: bytes, reason: UnreadableReason):
    with pytest.raises(UnreadableSpreadsheetError) as raised:
        list(read_sheets(content))
    assert raised.value.reason is reason


def test_zip_bomb_is_rejected():
    buffer = BytesIO()
    with (
        zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive,
        archive.open("xl/worksheets/sheet1.xml", "w") as part,
    ):
        for _ in range(MAX_UNPACKED_BYTES // 2**20 + 1):
            part.write(bytes(2**20))
    with pytest.raises(UnreadableSpreadsheetError) as raised:
        list(read_sheets(buffer.getvalue()))
    assert raised.value.reason is UnreadableReason.TOO_LARGE


def test_empty_file_has_no_rows():
    assert read_first_sheet(b"") == []
    assert read_first_sheet(b"\r\n;;\r\n") == []


@pytest.mark.parametrize(
    ("text", "width"),
    [
        (
            (
                "Наименование;ИНН;Адрес\n"
                "ООО «Лад»;5499000018;630000, Обская обл., г. Обь, ул. Лесная, д. 1, оф. 2"
            ),
            3,
        ),
        ("Реестр, 2026\nНазвание;ИНН;Адрес, индекс\nЛад;1;Обь, Лесная, 1", 3),
        ("Реестр\nучастников\nкластера\nНазвание\tИНН\nЛад\t1", 2),
        ("Название,Телефоны\nЛад,1; 2; 3; 4\nОбь,5; 6; 7; 8", 2),
        ("Название|Адрес\nЛад|Обь, Лесная, 1", 2),
        ("Название\nЛад\nЦентр науки, техники и права", 1),
    ],
)
def test_punctuation_inside_cells_is_not_taken_for_the_separator(text: str, width: int):
    assert len(read_first_sheet(text.encode())[-1][1]) == width


def test_empty_sheets_are_skipped():
    assert list(read_sheets(make_xlsx())) == ["Второй"]


def test_unpaired_quotes_do_not_hide_rows():
    rows = read_first_sheet(("Название;Адрес;Прочее\n" + 'Лад;Обь, 1;"\n' * 4).encode())
    assert [cells[0] for _, cells in rows] == ["Название", *["Лад"] * 4]


def test_stray_quotes_are_kept():
    rows = read_first_sheet('"Лад" ООО;"а;б"\n"НПО "Обь";"в\n""г"""'.encode())
    assert [cells for _, cells in rows] == [('"Лад" ООО', "а;б"), ('"НПО "Обь"', 'в\n"г"')]


@pytest.mark.parametrize("encoding", ["cp1251", "cp866"])
@pytest.mark.parametrize("inn", ["5499000018.0", "5499000018,00", '="5499000018"'])
def test_export_of_an_accounting_program_is_read(encoding: str, inn: str):
    content = f"ООО Ромашка;{inn};1.0".encode(encoding)
    assert read_sheets(content) == {"": [(1, ("ООО Ромашка", "5499000018", "1.0"))]}


def test_real_numbers_are_exact_and_told_from_typed_ones():
    [(_, cells)] = read_first_sheet(make_xlsx((1.125, "1.125", 0.1 + 0.2, 1e-7, 0.1 + 0.2 - 0.3)))
    assert cells == ("1.125", "1.125", "0.3", "0.0000001", "0")
    assert [isinstance(cell, NumberCell) for cell in cells] == [True, False, True, True, True]


def test_a_percent_format_is_read_as_it_is_shown():
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as xlsx:
        xlsx.add_worksheet("Пустой")
        sheet = xlsx.add_worksheet()
        for column, number_format in enumerate((9, "0.0%", '0.00"%"', "0.00"), start=26):
            sheet.write_number(2, column, 0.07, xlsx.add_format({"num_format": number_format}))
    assert read_first_sheet(buffer.getvalue()) == [(3, ("7%", "7.0%", "0.07%", "0.07"))]


@pytest.mark.parametrize(
    ("number", "number_format", "shown"),
    [
        (1200, '"$"#,##0', "$1200"),
        (-1200, "[$$-409]#,##0.00;[Red]([$$-409]#,##0.00)", "-$1200.00"),
        (1200, r'_-* #,##0\ "₽"_-;\-* #,##0\ "₽"_-;_-* "-"\ "₽"_-;_-@_-', "1200 ₽"),
        (2_450_000, '0.0,," млн"', "2.5 млн"),
        (1 / 3, "0.0%", "33.3%"),
        (1234567, "00000000", "01234567"),
        (32.5, "0.00", "32.50"),
        (32.5, "0.##", "32.5"),
        (1.125, "@", "1.125"),
        (12, 'General" чел."', "12 чел."),
        (5499000018, "#,##0.00", "5499000018"),
        (5499000018, "0.00E+00", "5499000018"),
        (3830000001, "[<=9999999]###-####;(###) ###-####", "3830000001"),
    ],
)
def test_a_number_is_read_as_its_format_shows_it(number: float, number_format: str, shown: str):
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as xlsx:
        xlsx.add_worksheet().write(0, 0, number, xlsx.add_format({"num_format": number_format}))
    assert read_first_sheet(buffer.getvalue()) == [(1, (shown,))]
