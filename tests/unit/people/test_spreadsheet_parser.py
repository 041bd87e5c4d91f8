"""Parsing participant spreadsheets with varied headings and cell formats."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import cache
from zoneinfo import ZoneInfo

import pytest

from bot.legal_forms import LEGAL_FORMS
from bot.people.spreadsheets.headers import HEADING_SYNONYMS
from bot.people.spreadsheets.parser import parse_participants
from bot.people.spreadsheets.rules import (
    CHOICE_LABEL_PREFIXES,
    COLUMN_CHOICES,
    COLUMNS,
    EXAMPLE_INN,
    Entry,
    Layout,
    ParsedSheet,
    build_import_plan,
    details_from_entry,
)
from bot.ui.i18n import Language, Translator
from bot.ui.screen import Text

INN = "5499000018"
OTHER_INN = "5499000025"
NOW = datetime(2026, 3, 2, tzinfo=UTC)


@cache
def texts() -> Translator:
    return Translator(ZoneInfo("UTC"))


def parse_test_rows(*rows: tuple[str, ...]) -> ParsedSheet:
    sheet = [(number, row) for number, row in enumerate(rows, start=1) if any(row)]
    return parse_participants(
        {"": sheet} if sheet else {}, Layout(), texts(), NOW, lambda _done, _total: None
    )


def assert_heading_maps_to(heading: str, key: str) -> None:
    required = [HEADING_SYNONYMS[other][0] for other in ("short_name", "inn") if other != key]
    sheet = parse_test_rows((heading, *required), ("marker", "x", "x"))
    assert all(column.key for column in sheet.columns if column.heading)
    assert sheet.faulty[0].typed[key] == "marker"


def parse_valid_row(**cells: str) -> Entry:
    """Parse a single row under the standard headings."""
    row = {"short_name": "ООО «Ромашка»", "inn": INN} | cells
    listing = parse_test_rows(tuple(HEADING_SYNONYMS[key][0] for key in row), tuple(row.values()))
    assert listing.flaws == ()
    return listing.entries[0]


def parse_invalid_row(**cells: str) -> tuple[str, str, dict[str, object]]:
    """Parse a row with exactly one error; return its (column, message key, details)."""
    row = {"short_name": "ООО «Ромашка»", "inn": INN} | cells
    [error] = parse_test_rows(
        tuple(HEADING_SYNONYMS[key][0] for key in row), tuple(row.values())
    ).flaws
    return error.column, error.why, dict(error.details)


@pytest.mark.parametrize("language", Language)
@pytest.mark.parametrize("key", COLUMNS)
def test_template_headings_are_recognised_in_both_languages(key: str, language: Language):
    heading = texts().to_plain_text(Text(f"sheet-heading-{key}"), language)
    assert_heading_maps_to(heading, key)


@pytest.mark.parametrize(
    ("heading", "key"),
    [
        ("Наименование организации", "short_name"),
        ("Полное наименование\nучастника (по уставу)", "full_name"),
        ("ИНН\xa0/ КПП", "inn"),
        ("ОГРН(ИП)", "ogrn"),
        ("Конт. телефон", "phone"),
        ("Тел.", "phone"),
        ("Телефон контактного лица", "phone"),
        ("ФИО контактного лица", "name"),
        ("Адрес электронной почты", "email"),
        ("Юридический адрес", "address"),
        ("Должность", "position"),
        ("Роль в кластере*", "cluster_role"),
    ],
)
def test_common_heading_variants_are_recognised(heading: str, key: str):
    assert_heading_maps_to(heading, key)


def test_header_row_is_found_below_a_title():
    listing = parse_test_rows(
        ("Участники кластера на 17.12.2026",),
        (),
        ("№ п/п", "ИНН", "E-mail", "Организация", "Примечание"),
        ("1", INN, "a@example.org", "ООО «Ромашка»", "звонить утром"),
    )
    [entry] = listing.entries
    answers = {"short_name": "ООО «Ромашка»", "inn": INN, "email": "a@example.org"}
    assert entry == Entry(4, answers)
    assert [column.key for column in listing.columns] == [None, "inn", "email", "short_name", None]


@pytest.mark.parametrize("rows", [[], [("Название", "ИНН")], [("Название", "ИНН"), ("", "-")]])
def test_sheet_without_organisations_is_reported_as_empty(rows: list[tuple[str, ...]]):
    assert parse_test_rows(*rows).fault == "empty"


@pytest.mark.parametrize("header", [("ИНН", "Телефон"), ("=cmd|' /C calc'!A0",)])
def test_sheet_without_the_required_columns_is_reported(header: tuple[str, ...]):
    assert parse_test_rows(header, ("x", "y")).fault == "no_columns"


def test_example_row_of_the_template_is_skipped():
    assert parse_test_rows(("Название", "ИНН"), ("ООО «Пример»", EXAMPLE_INN)).fault == "empty"
    assert parse_test_rows(("Название", "ИНН"), ("ООО «Пример»", EXAMPLE_INN.lstrip("0"))).flaws


@pytest.mark.parametrize(
    ("column", "text", "expected"),
    [
        ("inn", "100000004", "0100000004"),  # Excel has dropped the zero
        ("inn", "ИНН 5499 000 018", INN),
        ("kpp", "10101001", "010101001"),
        ("kpp", "-", ""),
        ("phone", "8 (383) 000-00-01, 8-913-000-00-02", "+73830000001"),
        ("phone", "73830000001", "+73830000001"),
        ("phone", "+7 383 000-00-01, доб. 12", "+73830000001;ext=12"),
        ("phone", "нет", ""),
        ("email", "A@Example.org; b@example.org", "A@example.org"),
        ("legal_form", "ООО", "ooo"),
        ("legal_form", "Общество с ограниченной ответственностью", "ooo"),
        ("legal_form", "ФГУП", "other"),
        ("cluster_role", "наука", "science"),
        ("cluster_role", "Research", "science"),
        ("cluster_role", "Производитель", "core_manufacturer"),
        ("votes", "нет", "observes"),
        ("votes", "Да", "votes"),
        ("votes", "наблюдатель", "observes"),
        ("offers", "одно\nдругое", "одно\nдругое"),
        ("specialisation", "=cmd|' /C calc'!A0", "=cmd|' /C calc'!A0"),
    ],
)
def test_cell_values_are_normalised(column: str, text: str, expected: str):
    assert parse_valid_row(**{column: text}).answers.get(column, "") == expected


@pytest.mark.parametrize(
    ("column", "text", "reason", "details"),
    [
        ("inn", "12", "list-needs-inn", {}),
        ("inn", "5499000019", "list-wrong-checksum", {}),
        ("inn", "549900001O", "list-needs-inn", {}),
        ("inn", "54990000l8", "list-wrong-meant", {"meant": INN}),
        ("ogrn", "1,1655E+12", "list-wrong-rounded", {}),
        ("ogrn", "304540407000019", "list-needs-ogrn", {}),
        ("kpp", "12", "list-needs-kpp", {}),
        ("phone", "4-45-67\n4-45-68", "list-needs-phone", {}),
        ("phone", "4-45-67 4-45-68", "list-needs-phone", {}),
        ("name", "Ким a@example.org", "list-needs-name", {}),
        ("phone", "12", "list-needs-phone", {}),
        ("email", "почта", "list-needs-email", {}),
        ("cluster_role", "Завод", "list-needs-cluster_role", {}),
        ("votes", "может быть", "list-needs-votes", {}),
        ("position", "...", "list-needs-text", {}),
        ("specialisation", "ж" * 201, "list-wrong-long", {"limit": 200}),
    ],
)
def test_invalid_cell_is_reported_with_its_column_and_reason(
    column: str, text: str, reason: str, details: dict[str, object]
):
    assert parse_invalid_row(**{column: text}) == (column, reason, details)


def test_short_rows_are_accepted_and_total_rows_are_skipped():
    header = ("Название", "ИНН / КПП", "Адрес", "Почта")
    listing = parse_test_rows(
        header, ("ООО «Ромашка»", f"{INN} / 549901001"), ("Итого: 1",), ("", "", "Всего 1")
    )
    [entry] = listing.entries
    assert entry.answers == {"short_name": "ООО «Ромашка»", "inn": INN, "kpp": "549901001"}


def test_all_errors_are_reported_and_only_a_bad_name_rejects_the_row():
    listing = parse_test_rows(
        ("Название", "ИНН", "Почта"),
        ("ООО «Ромашка»", INN, "x"),
        ("", "", "b@example.org"),
        ("ООО «Василёк»", "12", "y"),
    )
    assert [entry.row for entry in listing.entries] == [2, 4]
    assert [(error.row, error.column) for error in listing.flaws] == [
        (2, "email"),
        (3, "short_name"),
        (4, "inn"),
        (4, "email"),
    ]


def test_repeated_inn_adds_a_contact_or_is_a_conflict():
    header = ("Название", "ИНН", "Контакт")
    first, second = ("ООО «Ромашка»", INN, "Анна"), ("ООО «Ромашка»", INN, "Борис")
    [entry] = parse_test_rows(header, first, second).entries
    assert entry.contacts == ({"name": "Анна"}, {"name": "Борис"})
    [error] = parse_test_rows(header, first, ("ООО «Василёк»", INN, "Борис")).flaws
    assert (error.row, error.why, error.details) == (3, "list-wrong-repeated", {"row": 2})


@pytest.mark.parametrize(
    ("heading", "text", "short"),
    [
        ("Наименование", "Общество с ограниченной ответственностью «Ромашка»", "ООО «Ромашка»"),
        ("Полное название", "Акционерное общество «Ромашка»", "АО «Ромашка»"),
        ("Наименование", "Институт " + "очень " * 20 + "важный", "Институт" + " очень" * 15 + "…"),
    ],
)
def test_single_name_column_gives_both_full_and_short_name(heading: str, text: str, short: str):
    [entry] = parse_test_rows((heading, "ИНН"), (text, INN)).entries
    assert (entry.name, entry.answers["full_name"]) == (short, text)
    assert entry.is_guessed


def test_parsed_spreadsheet_round_trips_through_json():
    listing = parse_test_rows(
        ("Название", "ИНН", "Контакт"), ("Р", INN, "Анна"), ("Р", INN, "Борис")
    )
    assert ParsedSheet.from_json(listing.to_json()) == listing
    invalid = parse_test_rows(("Название", "ИНН"), ("Р", "12"))
    assert ParsedSheet.from_json(invalid.to_json()) == invalid


def test_every_template_choice_is_recognised():
    for key, values in COLUMN_CHOICES.items():
        for value in values:
            for language in Language:
                label = texts().to_plain_text(
                    Text(f"{CHOICE_LABEL_PREFIXES[key]}-{value}"), language
                )
                assert parse_valid_row(**{key: label}).answers[key] == value


def test_vote_synonym_is_not_a_cluster_role():
    assert parse_invalid_row(cluster_role="yes")[:2] == ("cluster_role", "list-needs-cluster_role")


@pytest.mark.parametrize(
    "key", [key for key in COLUMNS if key not in {"short_name", "inn", "votes"}]
)
@pytest.mark.parametrize("cell", ["#Н/Д", "#REF!", "#ДЕЛ/0!"])
def test_bad_optional_cell_is_dropped_and_the_row_is_kept(key: str, cell: str):
    sheet = parse_test_rows(("Название", "ИНН", HEADING_SYNONYMS[key][0]), ("Лад", INN, cell))
    assert sheet.entries == (Entry(2, {"short_name": "Лад", "inn": INN}),)
    assert [(error.column, error.why) for error in sheet.flaws] == [(key, "list-wrong-formula")]


def test_altered_values_are_reported():
    sheet = parse_test_rows(
        ("Название", "ИНН", "Почта", "ОПФ"),
        ("Закрытое акционерное общество «Лад»", "549900018", "a@example.org, b@example.org", "КФХ"),
    )
    assert {note.column: note.details["value"] for note in sheet.altered} == {
        "short_name": "ЗАО «Лад»",
        "inn": "0549900018",
        "email": "a@example.org",
        "legal_form": "other",
    }


def test_legal_forms_are_those_of_the_application():
    for form in LEGAL_FORMS:
        for name in (f"{form.full_name} «Союз»", f"Лад ({form.abbreviation})"):
            details = details_from_entry(parse_valid_row(short_name=name))
            assert details.legal_form == (form.id or None), name


def test_register_with_title_merged_header_numbering_and_total():
    sheet = parse_test_rows(
        ("Реестр: участники кластера", "", "", "", "", ""),
        ("№", "Наименование", "Реквизиты", "", "Руководитель", ""),
        ("", "", "ИНН", "КПП", "ФИО", "Телефон"),
        ("1", "2", "3", "4", "5", "6"),
        ("Производители", "", "", "", "", ""),
        ("1", "Лад", INN, "", "Иванова Анна", ""),
        ("Итого", "1", "", "", "", ""),
    )
    assert sheet.entries == (Entry(6, {"short_name": "Лад", "inn": INN, "name": "Иванова Анна"}),)
    assert [row for row, _ in sheet.skipped] == [1, 4, 5, 7]
    assert (sheet.layout.header_row, sheet.flaws) == (2, ())


def test_names_that_resemble_headings_or_totals_are_kept():
    names = ["Компания Вектор", "Total Quality", "Итоговые решения"]
    sheet = parse_test_rows(("Наименование юрлица",), *((name,) for name in names))
    assert [entry.name for entry in sheet.entries] == names


def test_long_names_that_differ_only_at_the_end_are_different_organisations():
    rows = [(f"{'Учреждение здравоохранения ' * 5}№ {number}",) for number in (1, 2)]
    assert len(parse_test_rows(("Название",), *rows).entries) == 2


@pytest.mark.parametrize(
    "cell", ["вакансия", "нет данных", "Не указано.", "отсутствует", "Контактное лицо"]
)
def test_placeholder_is_no_name(cell: str):
    assert parse_valid_row(name=cell).contacts == ()


@pytest.mark.parametrize(
    ("headings", "has_position"),
    [
        (("Руководитель", "Должность руководителя", "Контактное лицо"), False),
        (("Руководитель", "Должность", "Контактное лицо"), False),
        (("Руководитель", "Контактное лицо", "Должность руководителя"), False),
        (("Руководитель", "Контактное лицо", "Должность"), True),
    ],
)
def test_contact_does_not_get_the_position_of_the_head(
    headings: tuple[str, ...], has_position: bool
):
    [entry] = parse_test_rows(("Контрагент", *headings), ("Лад", *["Иванов Иван"] * 3)).entries
    assert ("position" in entry.answers) == has_position


def parse_lines(*lines: str) -> ParsedSheet:
    return parse_test_rows(*(tuple(line.split(";")) for line in lines))


@pytest.mark.parametrize("row", ["Компания Обь;Ким Ян;директор", "Обь;Ким Ян;руководитель"])
def test_row_with_a_job_title_is_not_a_second_header_row(row: str):
    assert len(parse_lines("Организация;ФИО;", row, "Луч;Ли Ян;инженер").entries) == 2


def test_names_and_inns_are_found_without_a_header():
    sheet = parse_lines(f"1;ООО Лад;{INN};юрист", f"2;АО Обь;{OTHER_INN};директор")
    assert {row.name: row.inn for row in sheet.entries} == {"ООО Лад": INN, "АО Обь": OTHER_INN}


@pytest.mark.parametrize(
    ("cell", "name", "position"),
    [
        ("Орлова Анна\nПетров Иван, директор", "Орлова Анна", None),
        ("Генеральный директор Ким Олег, 89130000001", "Ким Олег", "Генеральный директор"),
        ("Ким А.А., и.о. ректора", "Ким А.А.", "и.о. ректора"),
        ("Ким Олег (директор по науке)", "Ким Олег", "директор по науке"),
        ("Ким И.О. директор", "Ким И.О.", "директор"),
        ("Орлов\nИван  Ильич", "Орлов Иван Ильич", None),
        ("Smith, John", "Smith, John", None),
    ],
)
def test_name_cell_gives_one_person(cell: str, name: str, position: str | None):
    answers = parse_valid_row(name=cell).answers
    assert (answers["name"], answers.get("position")) == (name, position)


@pytest.mark.parametrize(
    "header",
    [
        ["Название;Руководитель;Телефон;Контактное лицо;Почта"],
        ["Название;Руководитель;;Контактное лицо;", ";ФИО;Телефон;ФИО;Почта"],
    ],
)
def test_details_of_two_people_are_not_mixed(header: list[str]):
    sheet = parse_lines(*header, "Лад;Орлов Иван;89130000001;Ким Анна;k@example.org")
    assert sheet.entries[0].contacts == ({"name": "Ким Анна", "email": "k@example.org"},)
    assert sheet.columns[3].heading.startswith("Контактное лицо")
    assert sheet.has_two_header_rows == (len(header) == 2)


def test_people_in_several_columns_and_rows_are_joined():
    sheet = parse_lines("Название;Фамилия;Имя;Отчество", "Лад;Орлов;Иван;Ильич", ";Ли;Ян;-")
    assert sheet.entries[0].contacts == ({"name": "Орлов Иван Ильич"}, {"name": "Ли Ян"})


def test_row_with_an_invalid_inn_adds_nothing_to_its_namesake():
    sheet = parse_lines("Название;ИНН;ФИО", f"Лад;{INN};", "Лад;12;Ли Ян", "Обь;12;")
    plan = build_import_plan(sheet.entries, [])
    assert [(entry.row, entry.contacts) for entry in plan.new] == [(2, ()), (4, ())]
    assert plan.ambiguous_names == ("Лад",)


def test_unreadable_voting_cell_gives_an_observer():
    assert parse_lines("Название;Право голоса", "Лад;приостановлено").entries[0].is_observer


@pytest.mark.parametrize(
    ("heading", "cell", "phone"),
    [
        ("Контактное лицо", "Орлова Вера, 8-913-000-00-01, v@lad.ru", "+79130000001"),
        ("Контактные данные (телефон, e-mail)", "8 (383) 200-00-00, v@lad.ru", "+73832000000"),
        ("Почта", "v@lad.ru; +7 383 200-00-00", "+73832000000"),
    ],
)
def test_mixed_contact_cell_fills_the_empty_columns(heading: str, cell: str, phone: str) -> None:
    sheet = parse_test_rows(("Название", heading), ("Лад", cell))
    [entry] = sheet.entries
    assert (entry.answers["phone"], entry.answers["email"]) == (phone, "v@lad.ru")
    assert {"phone", "email"} <= {note.column for note in sheet.altered}
    [entry] = parse_test_rows(("Название", "ФИО", "Почта"), ("Лад", cell, "a@lad.ru")).entries
    assert entry.answers["email"] == "a@lad.ru"
