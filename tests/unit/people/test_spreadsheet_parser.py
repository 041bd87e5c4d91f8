"""Parsing participant spreadsheets with varied headings and cell formats."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import cache
from zoneinfo import ZoneInfo

import pytest

from bot.people.spreadsheets.parser import HEADING_SYNONYMS, parse_participants
from bot.people.spreadsheets.rules import (
    CHOICE_LABEL_PREFIXES,
    COLUMN_CHOICES,
    COLUMNS,
    EXAMPLE_INN,
    Entry,
    ParsedSheet,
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
    return parse_participants([sheet], texts(), NOW, lambda _done, _total: None)


def assert_heading_maps_to(heading: str, key: str) -> None:
    required = [HEADING_SYNONYMS[other][0] for other in ("short_name", "inn") if other != key]
    sheet = parse_test_rows((heading, *required), ("marker", "x", "x"))
    assert sheet.unknown == ()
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
    assert listing.unknown == ("№ п/п", "Примечание")


@pytest.mark.parametrize("rows", [[], [("Название", "ИНН")], [("Название", "ИНН"), ("", "-")]])
def test_sheet_without_organisations_is_reported_as_empty(rows: list[tuple[str, ...]]):
    assert parse_test_rows(*rows).fault == "empty"


@pytest.mark.parametrize(
    "header", [("Название", "Телефон"), ("ИНН", "Телефон"), ("=cmd|' /C calc'!A0",)]
)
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


def test_all_errors_are_reported_and_no_row_is_accepted():
    listing = parse_test_rows(
        ("Название", "ИНН", "Почта"),
        ("ООО «Ромашка»", INN, "x"),
        ("", "", "b@example.org"),
        ("ООО «Василёк»", "", "y"),
    )
    assert listing.entries == ()
    assert [(error.row, error.column) for error in listing.flaws] == [
        (2, "email"),
        (3, "short_name"),
        (3, "inn"),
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
