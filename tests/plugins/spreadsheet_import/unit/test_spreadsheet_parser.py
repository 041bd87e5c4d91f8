"""Parsing lists of participants: varied headings, cell formats and pasted text."""

from __future__ import annotations

from functools import cache
from zoneinfo import ZoneInfo

import pytest

from bot.features.people.models import ListingRole, OrganisationStatus
from bot.features.people.sheet_columns import COLUMNS
from bot.features.people.sheet_labels import CHOICES
from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text
from bot.lib.parsing.person_names import NameAndPosition, split_name_and_position
from bot.plugins.figures.vocabulary.headings import HEADING_SYNONYMS
from bot.plugins.spreadsheet_import.cells import RowParser, list_choice_spellings
from bot.plugins.spreadsheet_import.models import Entry, Layout, ParsedList
from bot.plugins.spreadsheet_import.parser import parse_pasted, parse_sheets
from bot.plugins.spreadsheet_import.pasted import join_messages
from bot.plugins.spreadsheet_import.reading.trimming import MAX_ROWS

INN = "5499000018"
OTHER_INN = "5499000025"


@cache
def texts() -> Translator:
    return Translator(ZoneInfo("UTC"))


@cache
def row_parser() -> RowParser:
    return RowParser(list_choice_spellings(texts()), "RU")


def parse_rows(*rows: tuple[str, ...], layout: Layout | None = None) -> ParsedList:
    sheet = [(number, row) for number, row in enumerate(rows, start=1) if any(row)]
    return parse_sheets({"": sheet} if sheet else {}, layout or Layout(), row_parser())


def parse_lines(*lines: str) -> ParsedList:
    return parse_rows(*(tuple(line.split(";")) for line in lines))


def paste(text: str) -> ParsedList:
    return parse_pasted([text], Layout(), row_parser())


def values(parsed: ParsedList) -> list[dict[str, str]]:
    return [dict(entry.values) for entry in parsed.entries]


def names(parsed: ParsedList) -> list[str]:
    return [entry.values["short_name"] for entry in parsed.entries]


def keys(parsed: ParsedList) -> list[str | None]:
    return [column.key for column in parsed.columns]


def parse_cells(**cells: str) -> Entry:
    """Parse a single row under the standard headings."""
    row = {"short_name": "ООО «Ромашка»", "inn": INN} | cells
    return parse_rows(tuple(HEADING_SYNONYMS[key][0] for key in row), (*row.values(),)).entries[0]


@pytest.mark.parametrize("language", Language)
def test_headings_of_the_export_are_recognised(language: Language):
    header = [texts().to_plain_text(Text(f"sheet-heading-{key}"), language) for key in COLUMNS]
    assert keys(parse_rows(tuple(header), ("Лад",))) == list(COLUMNS)


@pytest.mark.parametrize("language", Language)
def test_choices_of_the_export_are_recognised(language: Language):
    for key, labels in CHOICES.items():
        for value, label in labels.items():
            cell = texts().to_plain_text(Text(label), language)
            assert parse_cells(**{key: cell}).values[key] == value


@pytest.mark.parametrize(
    ("heading", "cell", "key"),
    [
        ("Полное наименование\nучастника (по уставу)", "Общество «Лад»", "full_name"),
        ("ИНН\xa0/ КПП", f"{INN}/549901001", "inn"),
        ("ИНН организации", "5499000019", "inn"),
        ("ОГРН(ИП)", "1165499000017", "ogrn"),
        ("Конт. телефон", "2-11-00", "phone"),
        ("Тел.", "?!", "phone"),
        ("Телефон контактного лица", "8 913 000-00-01", "phone"),
        ("Контакт (телефон)", "8 913 000-00-01", "phone"),
        ("ФИО контактного лица", "Орлова А.П.", "name"),
        ("ФИО контактного лица", "Директор Ким Олег, 2-11-00", "name"),
        ("Адрес электронной почты", "a@example.org", "email"),
        ("Адрес эл. почты", "a@example.org", "email"),
        ("Адрес", "a@example.org", "email"),
        ("Куда писать", "a@example.org", "email"),
        ("Адрес места нахождения", "Омск", "address"),
        ("Роль в кластере*", "Наука", "cluster_role"),
        ("Роль", "основной представитель", "role"),
        ("Статус", "наблюдатель", "status"),
        ("Право голоса (да/нет)", "нет", "status"),
        ("Адрес сайта", "лад.рф", None),
        ("Адрес в Telegram", "@lad_omsk", None),
        ("Участие в выставке", "нет", None),
        ("Роль в проекте", "соисполнитель", None),
        ("Дата присвоения ОГРН", "12.03.2016", None),
        ("Наличие ИНН", "да", None),
        ("Профиль в соцсети", "https://vk.com/lad", None),
        ("Вид деятельности (код)", "32.50", None),
        ("Представитель с", "12.03.2016", None),
        ("Контакт в Telegram", "@orlova", None),
        ("Почта (индекс)", "644000", None),
        ("Полное наименование банка", "ПАО «Сбербанк»", None),
    ],
)
def test_cells_decide_what_a_heading_only_hints_at(heading: str, cell: str, key: str | None):
    assert keys(parse_rows(("Название", heading), ("ООО «Лад»", cell))) == ["short_name", key]


@pytest.mark.parametrize(
    "lines",
    [
        ("Полное наименование;Наименование региона", "ООО «Лад»;Омская область"),
        ("Полное наименование;Наименование банка", "ООО «Лад»;ПАО «Сбербанк»"),
        ("Наименование региона;Наименование юрлица", "Омская область;ООО «Лад»"),
        ("Название проекта;Полное наименование заявителя", "Новый протез;ООО «Лад»"),
        ("Полное наименование;Вышестоящая организация", "ООО «Лад»;АО «Холдинг»"),
        ("Company website;Company name", "lad.example.org;ООО «Лад»"),
        ("Участник с;Наименование юрлица", "2016;ООО «Лад»"),
    ],
)
def test_organisation_is_not_named_after_another_column(lines: tuple[str, str]):
    [entry] = parse_lines(f"{lines[0]};ИНН", f"{lines[1]};{INN}").entries
    assert entry.values["short_name"] == entry.values.get("full_name", "ООО «Лад»") == "ООО «Лад»"


def test_repeated_values_are_not_the_names():
    parsed = parse_lines("Название района;Название юрлица", "Северный;Лад", "Северный;Обь")
    assert names(parsed) == ["Лад", "Обь"]


def test_inexact_short_name_is_kept_beside_the_full_one():
    header = "Полное наименование;Краткое наименование юрлица"
    parsed = parse_lines(header, "Институт химии растворов;ИХР РАН", "Завод «Лад»;Лад")
    assert names(parsed) == ["ИХР РАН", "Лад"]


def test_website_is_not_the_address():
    parsed = parse_lines("Название;Адрес сайта;Адрес места нахождения", "Лад;www.lad.ru;г. Омск")
    assert values(parsed) == [{"short_name": "Лад", "address": "г. Омск"}]


def test_inn_of_the_head_is_not_the_organisations():
    parsed = parse_lines("Название;ИНН руководителя;ИНН юрлица", f"Лад;500100732259;{INN}")
    assert values(parsed) == [{"short_name": "Лад", "inn": INN}]


def test_header_row_is_found_below_a_title():
    parsed = parse_rows(
        ("Участники кластера на 17.12.2026",),
        (),
        ("№ п/п", "ИНН", "E-mail", "Организация", "Примечание"),
        ("1", INN, "a@example.org", "ООО «Ромашка»", "звонить утром"),
    )
    assert values(parsed) == [{"short_name": "ООО «Ромашка»", "inn": INN, "email": "a@example.org"}]
    assert (parsed.entries[0].row, keys(parsed)) == (4, [None, "inn", "email", "short_name", None])


@pytest.mark.parametrize("rows", [[], [("Название", "ИНН")], [("Название", "ИНН"), ("", "-")]])
def test_sheet_without_organisations_is_reported_as_empty(rows: list[tuple[str, ...]]):
    assert parse_rows(*rows).fault == "empty"


def test_sheet_without_names_or_with_too_many_rows_is_reported():
    assert parse_rows(("ИНН", "Телефон"), ("x", "y")).fault == "no_names"
    assert parse_rows(("Название",), *[("Лад",)] * MAX_ROWS).fault == "too_large"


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
        ("legal_form", "Общество с ограниченной ответственностью", "ooo"),
        ("legal_form", "ФГУП", "other"),
        ("cluster_role", "наука", "science"),
        ("cluster_role", "Производитель", "core_manufacturer"),
        ("status", "нет", OrganisationStatus.OBSERVES),
        ("status", "Да", OrganisationStatus.VOTES),
        ("status", "приостановлено", OrganisationStatus.OBSERVES),
        ("role", "Основной", ListingRole.MAIN),
        ("offers", "одно\nдругое", "одно\nдругое"),
        ("specialisation", "=cmd|' /C calc'!A0", "=cmd|' /C calc'!A0"),
        *(("name", cell, "") for cell in ("вакансия", "Не указано.", "Контактное лицо")),
    ],
)
def test_cell_values_are_normalised(column: str, text: str, expected: str):
    assert parse_cells(**{column: text}).values.get(column, "") == expected


@pytest.mark.parametrize(
    ("column", "text", "reason"),
    [
        ("inn", "12", "invalid"),
        ("inn", "5499000019", "checksum"),
        ("inn", "54990000l8", "typo"),
        ("ogrn", "1,1655E+12", "rounded"),
        ("ogrn", "304540407000019", "invalid"),
        ("kpp", "12", "invalid"),
        ("phone", "4-45-67\n4-45-68", "invalid"),
        ("phone", "4-45-67 4-45-68", "invalid"),
        ("name", "Ким a@example.org", "invalid"),
        ("email", "почта", "invalid"),
        ("cluster_role", "yes", "invalid"),
        ("position", "...", "invalid"),
        ("specialisation", "ж" * 201, "too-long"),
        *((key, "#Н/Д", "formula") for key in COLUMNS if key not in {"short_name", "status"}),
    ],
)
def test_invalid_cell_is_left_out_with_a_reason(column: str, text: str, reason: str):
    entry = parse_cells(**{column: text})
    assert [(note.column, note.key) for note in entry.notes] == [(column, reason)]
    assert column not in entry.values
    assert entry.values["short_name"] == "ООО «Ромашка»"


def test_a_telephone_in_a_position_is_not_published():
    entry = parse_cells(name="Вера Орлова", position="директор, 8 913 000-00-02")
    assert [note.column for note in entry.notes] == ["position"]
    assert "position" not in entry.values
    assert entry.values["phone"] == "+79130000002"


def test_altered_values_are_reported():
    [entry] = parse_lines(
        "Название;ИНН;Почта", "Лад;549900018;a@example.org, b@example.org"
    ).entries
    *altered, surplus = entry.notes
    assert {note.column: note.values["value"] for note in altered} == {
        "inn": "0549900018",
        "email": "a@example.org",
    }
    assert (surplus.key, surplus.values) == ("surplus", {"cell": "b@example.org"})


def test_short_rows_are_accepted_and_total_rows_are_skipped():
    parsed = parse_lines(
        "Название;ИНН / КПП;Адрес", f"Лад;{INN} / 549901001", "Итого: 1", ";;Всего 1"
    )
    assert values(parsed) == [{"short_name": "Лад", "inn": INN, "kpp": "549901001"}]


@pytest.mark.parametrize(
    ("heading", "text", "short"),
    [
        ("Наименование", "Общество с ограниченной ответственностью «Ромашка»", "ООО «Ромашка»"),
        ("Полное название", "Акционерное общество «Ромашка»", "АО «Ромашка»"),
        ("Наименование", "Институт " + "очень " * 20 + "важный", "Институт" + " очень" * 15 + "…"),
    ],
)
def test_single_name_column_gives_both_full_and_short_name(heading: str, text: str, short: str):
    assert values(parse_rows((heading,), (text,))) == [{"short_name": short, "full_name": text}]


def test_register_with_title_merged_header_numbering_and_total():
    parsed = parse_lines(
        "Реестр: участники кластера;;;;;",
        "№;Наименование;Реквизиты;;Руководитель;",
        ";;ИНН;КПП;ФИО;Телефон",
        "1;2;3;4;5;6",
        "Производители;;;;;",
        f"1;Лад;{INN};;Иванова Анна;",
        "Итого;1;;;;",
    )
    assert values(parsed) == [{"short_name": "Лад", "inn": INN, "name": "Иванова Анна"}]
    assert ([row for row, _ in parsed.skipped], parsed.header_row) == ([1, 4, 5, 7], 2)


def test_names_that_resemble_headings_or_totals_are_kept():
    firms = ["Компания Вектор", "Total Quality", "Итоговые решения"]
    assert names(parse_lines("Наименование юрлица", *firms)) == firms


@pytest.mark.parametrize(
    ("headings", "has_position"),
    [
        ("Руководитель;Должность руководителя;Контактное лицо", False),
        ("Руководитель;Должность;Контактное лицо", False),
        ("Руководитель;Контактное лицо;Должность руководителя", False),
        ("Руководитель;Контактное лицо;Должность", True),
    ],
)
def test_contact_does_not_get_the_position_of_the_head(headings: str, has_position: bool):
    [entry] = parse_lines(f"Контрагент;{headings}", "Лад" + ";Иванов Иван" * 3).entries
    assert ("position" in entry.values) == has_position


@pytest.mark.parametrize("row", ["Компания Обь;Ким Ян;директор", "Обь;Ким Ян;руководитель"])
def test_row_with_a_job_title_is_not_a_second_header_row(row: str):
    assert len(parse_lines("Организация;ФИО;", row, "Луч;Ли Ян;инженер").entries) == 2


def test_columns_are_found_without_a_header():
    parsed = parse_lines(
        f"1;Лад;{INN};Ким Ян;директор;8 913 000-00-01;a@example.org", f"2;Обь;{OTHER_INN};;;;"
    )
    assert keys(parsed) == [None, "short_name", "inn", "name", "position", "phone", "email"]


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
    found = parse_cells(name=cell).values
    assert (found["name"], found.get("position")) == (name, position)


@pytest.mark.parametrize(
    "header",
    [
        ["Название;Руководитель;Телефон;Контактное лицо;Почта"],
        ["Название;Руководитель;;Контактное лицо;", ";ФИО;Телефон;ФИО;Почта"],
    ],
)
def test_details_of_two_people_are_not_mixed(header: list[str]):
    parsed = parse_lines(*header, "Лад;Орлов Иван;89130000001;Ким Анна;k@example.org")
    assert values(parsed) == [{"short_name": "Лад", "name": "Ким Анна", "email": "k@example.org"}]
    assert parsed.columns[3].title.startswith("Контактное лицо")


def test_people_in_several_columns_and_rows_are_joined():
    parsed = parse_lines("Название;Фамилия;Имя;Отчество", "Лад;Орлов;Иван;Ильич", ";Ли;Ян;-")
    assert values(parsed) == [
        {"short_name": "Лад", "name": "Орлов Иван Ильич"},
        {"short_name": "Лад", "name": "Ли Ян"},
    ]


@pytest.mark.parametrize(
    ("heading", "cell", "phone"),
    [
        ("Контактное лицо", "Орлова Вера, 8-913-000-00-01, v@lad.ru", "+79130000001"),
        ("Контактные данные (телефон, e-mail)", "8 (383) 200-00-00, v@lad.ru", "+73832000000"),
        ("Почта", "v@lad.ru; +7 383 200-00-00", "+73832000000"),
    ],
)
def test_mixed_contact_cell_fills_the_empty_columns(heading: str, cell: str, phone: str):
    [entry] = parse_rows(("Название", heading), ("Лад", cell)).entries
    assert (entry.values["phone"], entry.values["email"]) == (phone, "v@lad.ru")
    [entry] = parse_rows(("Название", "ФИО", "Почта"), ("Лад", cell, "a@lad.ru")).entries
    assert entry.values["email"] == "a@lad.ru"


def test_a_correction_moves_a_meaning_or_leaves_a_column_out():
    layout = Layout(columns=((2, "short_name"), (3, "")), excluded_rows=(3,))
    rows = [("Название", "Кто это", "Адрес"), ("x", "Лад", "Омск"), ("y", "Обь", "Омск")]
    assert values(parse_rows(*rows, layout=layout)) == [{"short_name": "Лад"}]


ORLOVA = {"name": "Орлова Анна", "email": "director@lad.ru"}
PHONE = {"phone": "+79130000001"}


@pytest.mark.parametrize(
    ("line", "firm", "details"),
    [
        ("ООО Лад — Орлова Анна, director@lad.ru, +7 913 000-00-01", "ООО Лад", ORLOVA | PHONE),
        ("12. ООО Лад - Орлова Анна <director@lad.ru>;", "ООО Лад", ORLOVA),
        ("1)\tЛад: Орлова Анна, e-mail: director@lad.ru, тел. 89130000001", "Лад", ORLOVA | PHONE),
        ("• Лад; Орлова Анна; director@lad.ru", "Лад", ORLOVA),
        ("Лад | Орлова Анна | director@lad.ru", "Лад", ORLOVA),
        ("Лад   Орлова Анна   director@lad.ru", "Лад", ORLOVA),
        ("Лад, ООО — Орлова Анна (director@lad.ru)", "Лад, ООО", ORLOVA),
        ("ООО Лад (Орлова Анна, director@lad.ru)", "ООО Лад", ORLOVA),
        ("Орлова Анна, ООО Лад, director@lad.ru", "ООО Лад", ORLOVA),
        ("Сибирские Протезы, Орлова Анна, director@lad.ru", "Сибирские Протезы", ORLOVA),
        ('ООО "Лад, Омск" Орлова Анна director@lad.ru', 'ООО "Лад, Омск"', ORLOVA),
        (f"ООО Лад {INN} Орлова Анна director@lad.ru", "ООО Лад", ORLOVA | {"inn": INN}),
        (f"ООО Лад (ИНН {INN}), г. Омск", "ООО Лад", {"inn": INN}),
        ("ООО Лад Ким Олег Ильич", "ООО Лад", {"name": "Ким Олег Ильич"}),
        ("Лад, директор Ким О.И.", "Лад", {"name": "Ким О.И.", "position": "директор"}),
        ("Лад — Ким Олег, юрист", "Лад", {"name": "Ким Олег", "position": "юрист"}),
        ("Лад director@lad.ru", "Лад", {"email": "director@lad.ru"}),
        ("ИП Ким Олег Ильич, 9130000001", "ИП Ким Олег Ильич", PHONE),
        ("ООО Лад (Жанна Берёзкина)", "ООО Лад", {"name": "Жанна Берёзкина"}),
        ("Lad Ltd (Orlova Anna)", "Lad Ltd", {"name": "Orlova Anna"}),
        ("Gamma Institute (Орлова Анна) director@lad.ru", "Gamma Institute", ORLOVA),
        ("Лад (Орлова Анна, director@lad.ru)", "Лад", ORLOVA),
        ("Лад (директор Ким Я.П.)", "Лад", {"name": "Ким Я.П.", "position": "директор"}),
        ("АО Лад (контакт — Орлова Анна, director@lad.ru)", "АО Лад", ORLOVA),
        ("Lad Ltd, Anna Orlova, CEO", "Lad Ltd", {"name": "Anna Orlova", "position": "CEO"}),
    ],
)
def test_pasted_line_is_split_into_organisation_and_person(
    line: str, firm: str, details: dict[str, str]
):
    assert values(paste(line)) == [{"short_name": firm, **details}]


@pytest.mark.parametrize("title", ["", "Участники кластера\n", "Название\n", "Вот они:\n\n"])
@pytest.mark.parametrize("marker", ["", "1. ", "- "])
def test_one_name_per_line_is_kept_whole(title: str, marker: str):
    firms = [
        "Институт химии, биологии и медицины",
        "ООО «Лад»",
        "Сибирские Протезы",
        "Завод — филиал № 2",
        "ФГБУ НИИТО им. Я.Л. Цивьяна",
        "АО «Обь» (Новый Уренгой)",
        "Завод Металлист (Владимир)",
        "Школа 1580",
        "3Д Принт",
    ]
    assert names(paste(title + "\n".join(marker + firm for firm in firms))) == firms


@pytest.mark.parametrize("separator", ["\t", ";", "; ", ", ", " | ", " — "])
@pytest.mark.parametrize("has_header", [True, False])
def test_pasted_cells_are_read_with_or_without_headings(separator: str, has_header: bool):
    rows = [("Лад", INN, "Орлова Анна", "director@lad.ru"), ("АО «Обь»", "", "Ким Ян", "")]
    header = [("Организация", "ИНН", "ФИО", "Почта")] if has_header else []
    assert values(paste("\n".join(map(separator.join, [*header, *rows])).strip())) == [
        {"short_name": "Лад", "inn": INN, **ORLOVA},
        {"short_name": "АО «Обь»", "name": "Ким Ян"},
    ]


@pytest.mark.parametrize(
    "text",
    [
        "ООО Лад — Орлова Анна, director@lad.ru; Ким Ян, kim@lad.ru",
        "ООО Лад\nОрлова Анна, director@lad.ru\nКим Ян, kim@lad.ru",
        "ООО Лад\nОрлова Анна\ndirector@lad.ru\n\nКим Ян\nkim@lad.ru",
    ],
)
def test_further_people_belong_to_the_organisation_before_them(text: str):
    assert values(paste(text)) == [
        {"short_name": "ООО Лад", **ORLOVA},
        {"short_name": "ООО Лад", "name": "Ким Ян", "email": "kim@lad.ru"},
    ]


@pytest.mark.parametrize(
    "line", ["ООО «Лад {0}» — Орлова Анна, a{0}@lad.ru", "Завод {0}\tОрлова Анна\ta{0}@lad.ru"]
)
def test_paste_survives_a_cut_at_any_character(line: str):
    for padding in range(45):
        lines = [line.format("0" * padding), *(line.format(number) for number in range(200))]
        text = "\n".join(lines)
        parts = [text[:4096].strip(), text[4096:].strip()]  # as Telegram delivers them
        cut_line = text[:4096].count("\n")
        joined = join_messages(parts).splitlines()
        assert len(joined) == len(lines), padding
        assert joined[cut_line].replace(" ", "") == lines[cut_line].replace(" ", "")


@pytest.mark.parametrize(
    "lines",
    [
        ("shortName;inn;oktmo_name", f"Лад;{INN};Город Обь", f"Луч;{OTHER_INN};Город Обь"),
        ("region_name;okved_name;orgName", "Томская область;Торговля;Лад", "Алтай;Связь;Луч"),
        ("Название;Юрлицо", "Новосибирск;Лад", "г. Бердск;Луч"),
        ("Участник;Место работы", "Орлова Анна Ильинична;Лад", "Ким Олег Петрович;Луч"),
        ("Наименование ОКВЭД;Наименование ЮЛ", "Производство;Лад", "Торговля;Луч"),
        ("management_name;name_short;bank_name", "Ким О.П.;Лад;АО Юг", "Ли А.И.;Луч;АО Север"),
        ("Наименование;Головная организация", "Лад;АО «Юг»", "Луч;ПАО «Север»"),
        ("Name;Employer", "Anna Orlova;Лад LLC", "Oleg Kim;Луч LLC"),
        ("name;title", "Город Обь;Лад LLC", "Город Обь;Луч LLC"),
    ],
)
def test_cells_decide_which_column_has_the_names(lines: tuple[str, ...]):
    assert [name.removesuffix(" LLC") for name in names(parse_lines(*lines))] == ["Лад", "Луч"]


def test_participants_may_be_towns_or_entrepreneurs():
    assert names(parse_lines("Наименование;Руководитель", "Город Обь;Ким Олег")) == ["Город Обь"]
    assert names(parse_lines("Наименование;Сфера", "Ким О.П.;торговля")) == ["Ким О.П."]


@pytest.mark.parametrize("name", ["Орлова Анна Ильинична", "И.О. Орлова", "John Smith"])
@pytest.mark.parametrize(
    "title",
    [
        "И.О. директора",
        "врио",
        "ВРИО генерального директора",
        "зам. ген. директора",
        "И.О. зав. лабораторией",
        "Acting CEO",
        "Head of Sales",
        "д.м.н., проф.",
    ],
)
def test_a_title_before_a_name_is_the_position(title: str, name: str):
    cell = f"{title} {name}"
    for entry in (parse_cells(name=cell), *paste(f"ООО «Лад» — {cell}, a@lad.ru").entries):
        assert (entry.values["name"], entry.values["position"]) == (name, title)
    assert split_name_and_position(cell) == NameAndPosition(name, title)


@pytest.mark.parametrize("name", ["И.О. Орлова", "Орлова И.О.", "Д.М. Новиков"])
def test_initials_are_no_title(name: str):
    assert parse_cells(name=name).values["name"] == name
    assert parse_cells(name=f"{name} директор").values["name"] == name


def test_a_title_alone_is_no_name():
    assert "name" not in parse_cells(name="И.О. директора").values


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("АО «Вектор» — Екатерина, kate@example.org", "Екатерина"),
        ("АО «Вектор» Гульнара +7 913 000-00-01", "Гульнара"),
        ("АО «Вектор», Kate, kate@example.org", "Kate"),
        ("АО «Вектор» — Екатерина", "Екатерина"),
        ("АО «Вектор», директор Орлова, kate@example.org", "Орлова"),
        ("АО «Вектор», Новосибирск, kate@example.org", None),
        ("АО «Вектор» — Приёмная, kate@example.org", None),
    ],
)
def test_a_pasted_name_may_be_one_word(line: str, name: str | None):
    [entry] = values(paste(line))
    assert (entry["short_name"], entry.get("name")) == ("АО «Вектор»", name)


@pytest.mark.parametrize("rest", ["тел. 12-34", "kim(at)lad.ru", "kim.lad.ru"])
@pytest.mark.parametrize("person", ["", " — Ким Олег"])
def test_what_is_not_understood_in_a_line_is_noted(person: str, rest: str):
    [entry] = paste(f"ООО «Лад»{person}, {rest}").entries
    assert entry.values["short_name"] == "ООО «Лад»"
    assert [note.values["cell"] for note in entry.notes] == [rest]


@pytest.mark.parametrize("label", ["INN", "TIN:", "Tax ID"])
def test_english_labels_in_a_pasted_line(label: str):
    assert values(paste(f"Daisy LLC, {label} {INN}")) == [{"short_name": "Daisy LLC", "inn": INN}]


@pytest.mark.parametrize(
    ("headings", "cells"),
    [
        ("Фамилия представителя;Имя представителя;Отчество представителя", "Орлова;Анна;Ильинична"),
        ("Представитель: фамилия;Представитель: имя", "Орлова;Анна"),
        ("Имя;Отчество;Фамилия", "Анна;Ильинична;Орлова"),
        ("Contact first name;Contact last name", "Anna;Orlova"),
    ],
)
def test_parts_of_a_name_make_one_person(headings: str, cells: str):
    [entry] = values(parse_lines(f"Название;{headings};Почта", f"ООО «Лад»;{cells};a@lad.example"))
    assert entry["name"] == cells.replace(";", " ")
    assert entry["email"] == "a@lad.example"


def test_first_of_two_emails_divided_by_a_space_is_taken_and_the_other_noted():
    entry = parse_cells(email="a@lad.example b@lad.example")
    assert entry.values["email"] == "a@lad.example"
    assert entry.notes[-1].values["cell"] == "b@lad.example"
