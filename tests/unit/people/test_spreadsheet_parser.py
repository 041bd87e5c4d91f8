"""Lists as secretaries keep them: whatever the columns are called, and in any order."""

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
OTHER = "5499000025"


@cache
def texts() -> Translator:
    return Translator(ZoneInfo("UTC"))


def read(*rows: tuple[str, ...]) -> ParsedSheet:
    sheet = [(number, row) for number, row in enumerate(rows, start=1) if any(row)]
    return parse_participants([sheet], texts(), datetime.now(UTC), lambda _done, _many: None)


def read_one(**cells: str) -> Entry:
    """Read a list of one row whose columns are called as we call them."""
    told = {"short_name": "ООО «Ромашка»", "inn": INN} | cells
    listing = read(tuple(HEADING_SYNONYMS[key][0] for key in told), tuple(told.values()))
    assert listing.flaws == ()
    return listing.entries[0]


def why(**cells: str) -> tuple[str, str, dict[str, object]]:
    """Read such a row that has one mistake; return its column and what belongs there."""
    told = {"short_name": "ООО «Ромашка»", "inn": INN} | cells
    [flaw] = read(tuple(HEADING_SYNONYMS[key][0] for key in told), tuple(told.values())).flaws
    return flaw.column, flaw.why, dict(flaw.details)


@pytest.mark.parametrize("language", Language)
@pytest.mark.parametrize("key", COLUMNS)
def test_our_own_headings_are_known_in_both_languages(key: str, language: Language):
    heading = texts().to_plain_text(Text(f"list-heading-{key}"), language)
    must = {"short_name": "название", "inn": "инн"}
    head = (heading, *(word for other, word in must.items() if other != key))
    listing = read(head, *[("x",) * len(head)])
    assert listing.unknown == ()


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
def test_a_heading_is_known_by_its_usual_words(heading: str, key: str):
    usual = {"short_name": "Название", "inn": "ИНН"}
    head = (heading, *(word for other, word in usual.items() if other != key))
    assert read(head, ("x",) * len(head)).unknown == ()


def test_headings_may_stand_anywhere_below_a_title():
    listing = read(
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
def test_a_list_without_organisations_says_so(rows: list[tuple[str, ...]]):
    assert read(*rows).fault == "empty"


@pytest.mark.parametrize(
    "head", [("Название", "Телефон"), ("ИНН", "Телефон"), ("=cmd|' /C calc'!A0",)]
)
def test_a_table_that_lists_no_participants_says_so(head: tuple[str, ...]):
    assert read(head, ("x", "y")).fault == "no_columns"


def test_the_example_of_the_template_is_no_participant():
    assert read(("Название", "ИНН"), ("ООО «Пример»", EXAMPLE_INN)).fault == "empty"
    assert read(("Название", "ИНН"), ("ООО «Пример»", EXAMPLE_INN.lstrip("0"))).flaws


@pytest.mark.parametrize(
    ("column", "typed", "kept"),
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
def test_a_cell_means_what_it_means_to_people(column: str, typed: str, kept: str):
    assert read_one(**{column: typed}).answers.get(column, "") == kept


@pytest.mark.parametrize(
    ("column", "typed", "reason", "details"),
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
def test_a_mistake_is_named_with_what_belongs_there(
    column: str, typed: str, reason: str, details: dict[str, object]
):
    assert why(**{column: typed}) == (column, reason, details)


def test_a_row_may_end_early_and_a_line_of_totals_is_nobody():
    head = ("Название", "ИНН / КПП", "Адрес", "Почта")
    listing = read(
        head, ("ООО «Ромашка»", f"{INN} / 549901001"), ("Итого: 1",), ("", "", "Всего 1")
    )
    [entry] = listing.entries
    assert entry.answers == {"short_name": "ООО «Ромашка»", "inn": INN, "kpp": "549901001"}


def test_every_mistake_of_every_row_is_named_and_nothing_is_taken():
    listing = read(
        ("Название", "ИНН", "Почта"),
        ("ООО «Ромашка»", INN, "x"),
        ("", "", "b@example.org"),
        ("ООО «Василёк»", "", "y"),
    )
    assert listing.entries == ()
    assert [(flaw.row, flaw.column) for flaw in listing.flaws] == [
        (2, "email"),
        (3, "short_name"),
        (3, "inn"),
        (4, "inn"),
        (4, "email"),
    ]


def test_a_second_row_about_an_organisation_adds_a_contact_or_contradicts():
    head = ("Название", "ИНН", "Контакт")
    first, second = ("ООО «Ромашка»", INN, "Анна"), ("ООО «Ромашка»", INN, "Борис")
    [entry] = read(head, first, second).entries
    assert entry.contacts == ({"name": "Анна"}, {"name": "Борис"})
    [flaw] = read(head, first, ("ООО «Василёк»", INN, "Борис")).flaws
    assert (flaw.row, flaw.why, flaw.details) == (3, "list-wrong-repeated", {"row": 2})


@pytest.mark.parametrize(
    ("heading", "typed", "short"),
    [
        ("Наименование", "Общество с ограниченной ответственностью «Ромашка»", "ООО «Ромашка»"),
        ("Полное название", "Акционерное общество «Ромашка»", "АО «Ромашка»"),
        ("Наименование", "Институт " + "очень " * 20 + "важный", "Институт" + " очень" * 15 + "…"),
    ],
)
def test_one_column_serves_for_both_names(heading: str, typed: str, short: str):
    [entry] = read((heading, "ИНН"), (typed, INN)).entries
    assert (entry.name, entry.answers["full_name"]) == (short, typed)
    assert entry.is_guessed


def test_a_list_is_the_same_after_it_was_kept():
    listing = read(("Название", "ИНН", "Контакт"), ("Р", INN, "Анна"), ("Р", INN, "Борис"))
    assert ParsedSheet.from_json(listing.to_json()) == listing
    flawed = read(("Название", "ИНН"), ("Р", "12"))
    assert ParsedSheet.from_json(flawed.to_json()) == flawed


def test_every_value_of_the_template_is_understood():
    for key, values in COLUMN_CHOICES.items():
        for value in values:
            for language in Language:
                label = texts().to_plain_text(
                    Text(f"{CHOICE_LABEL_PREFIXES[key]}-{value}"), language
                )
                assert read_one(**{key: label}).answers[key] == value
