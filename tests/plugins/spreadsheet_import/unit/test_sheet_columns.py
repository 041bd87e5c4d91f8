"""What the other columns of a sheet would become: their names, units, years and kinds."""

from __future__ import annotations

from decimal import Decimal
from functools import cache
from io import BytesIO
from zoneinfo import ZoneInfo

import pytest
from xlsxwriter import Workbook

from bot.framework.i18n import Translator
from bot.plugins.figures.columns.models import NO_YEAR, ColumnKind, RegisterColumn
from bot.plugins.spreadsheet_import.cells import RowParser, list_choice_spellings
from bot.plugins.spreadsheet_import.models import OWN_COLUMN, Layout, ParsedList
from bot.plugins.spreadsheet_import.own_columns.headings import (
    ColumnFinder,
    ColumnHeading,
    parse_heading,
)
from bot.plugins.spreadsheet_import.own_columns.models import Answer, ColumnsPlan, Fit
from bot.plugins.spreadsheet_import.own_columns.offers import list_offers
from bot.plugins.spreadsheet_import.own_columns.planning import plan_values
from bot.plugins.spreadsheet_import.parser import parse_pasted, parse_sheets
from bot.plugins.spreadsheet_import.reading.sheets import (
    NumberCell,
    NumberCellWithoutFormat,
    read_sheets,
)
from bot.plugins.spreadsheet_import.rules import Register, plan_import

NUMBER = ColumnKind.NUMBER
TEXT = ColumnKind.TEXT
YES_NO = ColumnKind.YES_NO
REVENUE = RegisterColumn(id=1, name="Выручка", kind=NUMBER, unit="млн руб.", is_yearly=True)
FEE = RegisterColumn(id=2, name="Взнос 2025", kind=NUMBER, unit="руб.")
AREA = RegisterColumn(id=3, name="Площадь", kind=NUMBER, unit="акры")
PHONE = RegisterColumn(id=4, name="Телефон бухгалтерии", kind=TEXT)
COLUMNS = (REVENUE, FEE, AREA, PHONE)


@cache
def row_parser() -> RowParser:
    return RowParser(list_choice_spellings(Translator(ZoneInfo("UTC"))), "RU")


def parse_rows(*rows: tuple[str, ...], layout: Layout | None = None) -> ParsedList:
    sheet = list(enumerate(rows, start=1))
    return parse_sheets({"": sheet}, layout or Layout(), row_parser(), own_columns=COLUMNS)


def make_plan(parsed: ParsedList) -> ColumnsPlan:
    organisations = plan_import(parsed.entries, Register(), {}).organisations
    return plan_values(list_offers(parsed, COLUMNS, {}, 2026), organisations, (), {}, {})


def plan_column(title: str, *cells: str) -> ColumnsPlan:
    rows = [(f"ООО «Завод {number}»", cell) for number, cell in enumerate(cells)]
    return make_plan(parse_rows(("Название", title), *rows))


@pytest.mark.parametrize(
    ("title", "name", "unit", "year"),
    [
        ("Выручка, млн руб., 2025", "Выручка", "млн руб.", 2025),
        ("Выручка за 2024 г. (тыс. руб.)", "Выручка", "тыс. руб.", 2024),
        ("Выручка в 2024 году,\nтыс.руб. без НДС", "Выручка", "тыс.руб. без НДС", 2024),
        ("Выручка (млн ₽, 2025)", "Выручка", "млн ₽", 2025),
        ("Выручка (план) 2025 в млн руб.", "Выручка (план)", "млн руб.", 2025),
        ("Выручка-2025", "Выручка", None, 2025),
        ("Employees 2025", "Employees", None, 2025),
        ("FY2025 revenue in USD", "revenue", "USD", 2025),
        ("Численность (2025), чел.", "Численность", "чел.", 2025),
        ("Доля экспорта, %", "Доля экспорта", "%", NO_YEAR),
        ("Площадь, кв. м", "Площадь", "кв. м", NO_YEAR),
        *(
            (title, title, None, NO_YEAR)
            for title in (
                *("Число сотрудников", "Number of employees", "Взнос, к оплате", "2025"),
                *("Долг на 01.01.2025", "Рост 2024–2025", "ISO 9001:2015", "План до 2030 года"),
            )
        ),
    ],
)
def test_heading_has_a_name_a_unit_and_a_year(title: str, name: str, unit: str | None, year: int):
    assert parse_heading(title) == ColumnHeading(name, unit, year)


@pytest.mark.parametrize(
    ("title", "column", "fit"),
    [
        ("ВЫРУЧКА за 2024 год (миллионов рублей)", REVENUE, Fit.SAME),
        ("Выручка 2024", REVENUE, Fit.SAME),
        ("Выручка, тыс. руб., 2024", REVENUE, Fit.OTHER_UNIT),
        ("Выручка, млн $, 2024", REVENUE, Fit.OTHER_UNIT),
        ("Выручка, млн руб.", REVENUE, Fit.LACKS_YEAR),
        ("Выручка (план), 2024", None, Fit.NEW),
        ("Взнос за 2025 г., ₽", FEE, Fit.SAME),
        ("Взнос за 2024 г., ₽", None, Fit.NEW),
        ("площадь (акры)", AREA, Fit.SAME),
        ("Площадь, га", AREA, Fit.OTHER_UNIT),
        ("Площадь 2024", AREA, Fit.HAS_YEAR),
    ],
)
def test_heading_finds_its_column_by_meaning(title: str, column: RegisterColumn | None, fit: Fit):
    match = ColumnFinder(COLUMNS).match(title)
    assert (match.column, match.fit) == (column, fit)


@pytest.mark.parametrize(
    ("title", "cells", "kind"),
    [
        ("Долг", ("1 250,5", "-3", "", "уточнить"), NUMBER),
        ("Долг", ("нет", "нет", "5000"), NUMBER),
        ("Долг, руб.", ("много", "мало", "5000"), NUMBER),
        ("Сумма счёта", ("100", "200"), NUMBER),
        ("Number of employees", ("1", "0", "1"), NUMBER),
        ("Оплатил", ("Да", "нет", "True", "обещал"), YES_NO),
        ("Оплатил", ("нет", "—"), YES_NO),
        ("Заметка", ("5", "3D-печать", "2 счёта не оплачены"), TEXT),
        ("ОКВЭД", ("32.50", "72.19"), TEXT),
        ("Расчётный счёт", ("40702810000000000001",), TEXT),
        ("№ договора", ("15", "16"), TEXT),
        ("Индекс", ("630090",), TEXT),
        ("Шифр", ("007", "15", "16"), TEXT),
        ("Вступил", ("12.03.2016", "01.02.2017"), TEXT),
        ("Год основания", ("1998", "2004"), TEXT),
    ],
)
def test_kind_is_judged_by_the_cells(title: str, cells: tuple[str, ...], kind: ColumnKind):
    assert [column.kind for column in plan_column(title, *cells).new_columns] == [kind]


@pytest.mark.parametrize("title", ["№", "№ п/п", "N п.п.", "#", "No.", ""])
def test_numbers_of_rows_are_not_offered(title: str):
    assert not plan_column(title, "1", "2").offers


def test_an_empty_column_is_not_offered():
    assert not plan_column("Заметка", "", "—", "нет данных").offers


def test_a_unit_that_all_cells_name_is_that_of_the_column():
    plan = plan_column("Доля", NumberCell("12.125%"), "7 %", "0")
    assert plan.new_columns[0].unit == "%"
    assert [change.new for change in plan.changes] == [Decimal("12.125"), 7, 0]


def test_a_share_in_a_file_without_formats_is_asked_about():
    plan = plan_column("Доля, %", NumberCellWithoutFormat("0.15"), NumberCellWithoutFormat("40"))
    assert [list(question.readings) for question in plan.questions] == [[15, Decimal("0.15")]]
    assert [change.new for change in plan.changes] == [40]


@pytest.mark.parametrize(
    ("cell", "problem"),
    [
        ("1,250", "ambiguous"),
        ("12 тыс.", "unit"),
        ("1.250 $", "unit"),
        (NumberCell("15%"), "unit"),
        ("10–15", "number"),
        ("True", "number"),
        ("#ДЕЛ/0!", "formula"),
        (NumberCell("40702810000000000000"), "rounded"),
    ],
)
def test_what_cannot_be_read_is_not_stored(cell: str, problem: str):
    plan = plan_column("Выручка 2025", cell)
    assert not plan.changes
    assert [unread.note.values["problem"] for unread in plan.unread] == [problem]


def test_a_decimal_comma_that_splits_a_pasted_row_is_noticed():
    parsed = parse_pasted(["Название,Долг\nЛад,12,5\nЛуч,7"], Layout(), row_parser())
    plan = make_plan(parsed)
    assert [change.new for change in plan.changes] == [7]
    assert len(plan.unread) == 1


def test_years_under_a_merged_heading_make_one_column():
    plan = make_plan(
        parse_rows(("Название", "Экспорт, млн $", ""), ("", "2024", "2025 г."), ("Лад", "1", "2"))
    )
    assert [(column.name, column.unit) for column in plan.new_columns] == [("Экспорт", "млн $")]
    assert [(change.key.year, change.new) for change in plan.changes] == [(2024, 1), (2025, 2)]


def test_years_in_different_units_are_not_mixed():
    header = ("Название", "Экспорт 2024, тыс. $", "Экспорт 2025, млн $")
    plan = make_plan(parse_rows(header, ("Лад", "1", "2")))
    assert [column.name for column in plan.new_columns] == ["Экспорт", "Экспорт (млн $)"]


@pytest.mark.parametrize(
    ("title", "layout"),
    [("Телефон бухгалтерии", Layout()), ("Телефон", Layout(columns=((2, OWN_COLUMN),)))],
)
def test_an_own_column_is_not_taken_for_a_built_in_one(title: str, layout: Layout):
    parsed = parse_rows(("Название", title), ("Лад", "8 913 000-00-01"), layout=layout)
    assert parsed.entries[0].values == {"short_name": "Лад"}
    assert [change.new for change in make_plan(parsed).changes] == ["8 913 000-00-01"]


def test_a_second_column_of_people_is_kept_only_on_request():
    rows = (("Название", "Контактное лицо", "Руководитель"), ("Лад", "Ким Ян", "Орлова Анна"))
    [offer] = make_plan(parse_rows(*rows)).offers
    assert offer.column is None


def test_words_above_figures_are_headings_even_if_none_is_known():
    parsed = parse_rows(("Долги",), ("Фирма", "Долг"), ("ООО «Лад»", "1 250,5"))
    assert [entry.values for entry in parsed.entries] == [{"short_name": "ООО «Лад»"}]
    assert [column.name for column in make_plan(parsed).new_columns] == ["Долг"]


def test_a_year_that_no_column_can_have_stays_in_the_name():
    [column] = plan_column("Выручка 2050, млн руб.", "1").new_columns
    assert (column.name, column.is_yearly) == ("Выручка 2050", False)


@pytest.mark.parametrize(
    ("header", "titles"),
    [
        (["Название;Выручка 2025;Штат", ";тыс. руб.;"], ["Выручка 2025 тыс. руб.", "Штат"]),
        (["Название;Штат;", ";план;факт"], ["Штат план", "Штат факт"]),
        (["Название;2025 год;", ";Доход;Штат"], ["2025 год Доход", "2025 год Штат"]),
        ([";2025 год;", "Название;Доход;Штат"], ["2025 год Доход", "2025 год Штат"]),
        (["Название;Штат;", ";2024;2025", ";чел.;чел."], ["Штат 2024 чел.", "Штат 2025 чел."]),
        (["Название;Доход;Штат", "Производители;;"], ["Доход", "Штат"]),
    ],
)
def test_heading_is_read_from_all_its_rows(header: list[str], titles: list[str]):
    parsed = parse_rows(*(tuple(line.split(";")) for line in [*header, "ООО «Лад»;9000;12"]))

    assert [column.title for column in parsed.other_columns] == titles
    assert [column.heading for column in parsed.columns[1:]] == titles
    assert [column.first_values for column in parsed.columns[1:]] == ["9000", "12"]


def make_styled_workbook() -> bytes:
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.merge_range("B1:B2", "Название")
        sheet.merge_range("C1:C2", "Участие")
        sheet.merge_range("D1:F1", "2025 год")
        sheet.write_row("D2", ["Черновик", "Экспорт", "Прибыль", "Штат"])
        sheet.set_column("D:D", options={"hidden": True})
        sheet.write_column("B3", ["ООО «Лад»", "ООО «Обь»", "ООО «Скрытое»"])
        sheet.set_row(4, options={"hidden": True})
        sheet.write("B6", "ООО «Бывшее»", book.add_format({"font_strikeout": True}))
        sheet.write_column("B7", ["Итого", "На одного"])
        sheet.merge_range("C3:C4", "наблюдатель")
        sheet.write_column("D3", [1] * 6)
        sheet.write_column("E3", [1200] * 6, book.add_format({"num_format": '"$"#,##0'}))
        sheet.write("F3", "(1 250)")
        sheet.write("G3", 5)
        sheet.write_formula("G4", "=G3*2", None, "")
    return buffer.getvalue()


def test_workbook_is_read_as_it_looks():
    parsed = parse_sheets(read_sheets(make_styled_workbook()), Layout(), row_parser())
    planned = plan_import(parsed.entries, Register(), {}).organisations
    plan = make_plan(parsed)

    votes = {each.organisation.name: each.organisation.votes for each in planned}
    assert votes == {"ООО «Лад»": False, "ООО «Обь»": False}
    assert [text.split(";")[0] for _, text in parsed.skipped] == [
        "ООО «Скрытое»",
        "ООО «Бывшее»",
        "Итого",
    ]
    assert [(each.name, each.unit, each.is_yearly) for each in plan.new_columns] == [
        ("Экспорт", "$", True),
        ("Прибыль", None, True),
        ("Штат", None, False),
    ]
    assert [change.new for change in plan.changes] == [1200, -1250, 5, 1200]
    assert [each.note.values["problem"] for each in plan.unread] == ["formula"]


def test_number_far_off_the_others_is_pointed_out():
    plan = plan_column("Выручка 2025", "120", "0", "900", "2400000000")
    assert [change.new for change in plan.far_off] == [2_400_000_000]


@pytest.mark.parametrize(
    ("title", "cells", "kind"),
    [
        ("Бухгалтерия", ("+79130000001", "89130000002"), TEXT),
        ("Факс", ("(383) 200-11-22", "4-45-67"), TEXT),
        ("Для связи", ("Орлова, 8 913 000 00 01", "Ким, kim@lad.example", "уточнить"), TEXT),
    ],
)
def test_contacts_become_a_column_only_if_staff_say_so(
    title: str, cells: tuple[str, ...], kind: ColumnKind
):
    rows = [(f"ООО «Завод {number}»", cell) for number, cell in enumerate(cells)]
    parsed = parse_rows(("Название", title), *rows)
    [offer] = list_offers(parsed, COLUMNS, {}, 2026)
    assert offer.answer == Answer.LEAVE_OUT
    [kept] = list_offers(parsed, COLUMNS, {str(offer.digest): Answer.NEW_COLUMN}, 2026)
    assert kept.column.kind is kind


@pytest.mark.parametrize(
    ("title", "cell", "column", "value"),
    [
        ("Телефон 2", "8 913 000-00-02", "phone", "+79130000002"),
        ("Мобильный телефон", "9130000002", "phone", "+79130000002"),
        ("Доп. e-mail", "kim@lad.example", "email", "kim@lad.example"),
        ("Телефон секретаря", "8 913 000-00-02", "phone", None),
        ("Email of the accountant", "kim@lad.example", "email", None),
        ("Факс", "8 383 200-00-02", "phone", None),
    ],
)
def test_a_second_contact_fills_only_an_empty_field_of_its_owner(
    title: str, cell: str, column: str, value: str | None
):
    parsed = parse_rows(
        ("Название", "Контактное лицо", "Телефон", "Почта", title),
        ("ООО «Лад»", "Анна Орлова", "+79130000001", "anna@lad.example", cell),
        ("ООО «Строй»", "Пётр Ким", "", "", cell),
    )
    full, filled = parsed.entries
    assert (full.values["phone"], full.values["email"]) == ("+79130000001", "anna@lad.example")
    assert filled.values.get(column) == value
    assert make_plan(parsed).new_columns == []


def test_the_telephone_of_another_person_fills_nothing():
    parsed = parse_rows(
        ("Название", "Контактное лицо", "Телефон", "Руководитель", "Телефон"),
        ("ООО «Лад»", "Анна Орлова", "+79130000001", "Иван Соколов", "+79130000002"),
        ("ООО «Строй»", "Пётр Ким", "", "Олег Лугов", "+79130000003"),
    )
    assert "phone" not in parsed.entries[1].values
    assert make_plan(parsed).new_columns == []
