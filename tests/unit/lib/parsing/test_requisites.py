"""Extracting requisites from pasted tables, letterheads and contracts."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.lib.parsing.legal_forms import abbreviate_legal_form, detect_legal_form, expand_legal_form
from bot.lib.parsing.person_names import (
    NameAndPosition,
    split_introduction,
    split_name_and_position,
)
from bot.lib.parsing.requisites import extract_requisites
from bot.sandbox.demo.cluster import DemoParticipant, load_participants, requisites_text
from tests.support.samples.requisites import ENGLISH, LETTERHEAD, ONE_CELL_PER_LINE, TABLE


def test_table_is_parsed_and_bank_details_are_ignored():
    parsed = extract_requisites(TABLE)

    assert parsed.inns == ("5499000018",)
    assert (parsed.kpp, parsed.ogrn) == ("540701001", "1165499000017")
    assert parsed.full_name == (
        "Общество с ограниченной ответственностью «Сибирские медицинские системы»"
    )
    assert (parsed.short_name, parsed.legal_form) == ("ООО «СМС»", "ooo")
    assert parsed.address == (
        "630090, Новосибирская область, г. Новосибирск, ул. Инженерная, д. 5, офис 12"
    )
    assert parsed.person == NameAndPosition("Петров Пётр Петрович", "Генеральный директор")
    assert (parsed.phone, parsed.email) == ("+73830000001", "info@example.org")


def test_table_with_one_cell_per_line_is_parsed():
    parsed = extract_requisites(ONE_CELL_PER_LINE)

    assert parsed.inns == ("5499000138",)
    assert parsed.full_name.endswith("«НИИ восстановительной хирургии» Минздрава России")
    assert (parsed.short_name, parsed.legal_form) == ("ФГБУ «НИИ ВХ»", "fgbu")
    assert parsed.address == "630091, г. Новосибирск, ул. Фрунзе, 17"
    assert parsed.person == NameAndPosition("Петрова Мария Ивановна", "Директор")
    assert parsed.phone == "+73833633131"


def test_single_line_letterhead_is_parsed():
    parsed = extract_requisites(LETTERHEAD)

    assert parsed.inns == ("5499000025",), "the other one is the bank's"
    assert parsed.full_name == "ООО «Ромашка»", "it is not spelt out"
    assert parsed.short_name == "ООО «Ромашка»"
    assert parsed.address == "630000, г. Новосибирск, ул. Примерная, д. 1"
    assert parsed.person == NameAndPosition("Иванов И. И.", "Директор")


def test_english_labels_are_recognised():
    parsed = extract_requisites(ENGLISH)

    assert (parsed.inns, parsed.kpp) == (("5499000025",), "549901001")
    assert parsed.legal_form == "ooo"
    assert parsed.address == "1 Primernaya st., Novosibirsk, 630000, Russia"
    assert parsed.person == NameAndPosition("John Smith", "General Director")


NUMBERED_LIST = """1. Полное наименование: Государственное бюджетное учреждение здравоохранения \
Новосибирской области "Городская больница № 25"
2. Сокращённое наименование: ГБУЗ НСО "ГБ № 25"
3. Юридический и фактический адрес: 630075, г. Новосибирск, ул. А. Невского, 1а
4. ИНН: 5499000177  КПП: 549901001
5. Банк: СИБИРСКОЕ ГУ БАНКА РОССИИ//УФК по Новосибирской области
6. БИК ТОФК: 015004950
7. Казначейский счёт: 03224643500000005100
8. ФИО руководителя: Иванова Мария Петровна
9. Должность руководителя: Главный врач
10. Телефон приёмной: 8 (383) 271-21-49, факс 271-21-50"""
CONTRACT = """Заказчик: АО «Институт прикладной физики», в лице ректора Федорова Ивана Петровича, \
действующего на основании Устава
АО «ИПФ»
Юр. адрес: Новосибирск, ул. Арбузова, 1/1
ИНН 5499000064 КПП 549901001"""


def test_numbered_list_is_parsed():
    parsed = extract_requisites(NUMBERED_LIST)

    assert parsed.full_name.endswith("Новосибирской области «Городская больница № 25»")
    assert (parsed.short_name, parsed.legal_form) == ("ГБУЗ НСО «ГБ № 25»", "gbuz")
    assert parsed.address == "630075, г. Новосибирск, ул. А. Невского, 1а"
    assert (parsed.inns, parsed.kpp) == (("5499000177",), "549901001")
    assert parsed.person == NameAndPosition("Иванова Мария Петровна", "Главный врач")
    assert parsed.phone == "+73832712149"


def test_party_details_of_a_contract_are_parsed():
    parsed = extract_requisites(CONTRACT)

    assert parsed.full_name == "АО «Институт прикладной физики»"
    assert parsed.address == "Новосибирск, ул. Арбузова, 1/1"
    assert parsed.person == NameAndPosition(), "a name in another case is left alone"


@pytest.mark.parametrize("participant", load_participants(), ids=lambda participant: participant.id)
def test_requisites_of_every_demo_participant_are_parsed(participant: DemoParticipant):
    parsed = extract_requisites(requisites_text(participant))

    assert parsed.inns == (participant.inn,)
    for key in ("ogrn", "kpp", "full_name", "short_name", "legal_form", "address"):
        assert getattr(parsed, key) == getattr(participant, key)


@pytest.mark.parametrize(
    ("text", "inns", "kpp"),
    [
        ("ИНН 5499000018\nБИК 045004641", ("5499000018",), ""),
        ("ИНН/КПП 5499000018/549901001", ("5499000018",), "549901001"),
        ("ИНН 5499000018 / КПП 549901001", ("5499000018",), "549901001"),
        ("5499000018, 549901001, 1165499000017", ("5499000018",), "549901001"),
        ("ИНН 5499 000 018", ("5499000018",), ""),
        ("Тел. 5499000018, ИНН 5499000025", ("5499000025",), ""),
        ("Телефон: 5499000018", (), ""),
        ("ИНН: 5499000018\nИНН: 5499000025", ("5499000018", "5499000025"), ""),
        ("Р/с 40702810000000000002, БИК 045004641, ИНН 5499000018", ("5499000018",), ""),
        (
            (
                "Банк: ПАО Сбербанк\nИНН: 7707083893, КПП 773601001\n"
                'Организация: ООО "Вектор"\nИНН: 5499000032 КПП: 549901001'
            ),
            ("5499000032",),
            "549901001",
        ),
        ("ИНН 5499000019", (), ""),
    ],
)
def test_inn_and_kpp_are_distinguished_from_similar_numbers(
    text: str, inns: tuple[str, ...], kpp: str
):
    parsed = extract_requisites(text)

    assert (parsed.inns, parsed.kpp) == (inns, kpp)


def test_an_entrepreneur_is_the_head_and_has_no_kpp():
    parsed = extract_requisites(
        "ИП Образцов Олег Олегович\nИНН 549900001242\nОГРНИП 316549900000122"
    )

    assert (parsed.inns, parsed.ogrn, parsed.kpp) == (("549900001242",), "316549900000122", "")
    assert parsed.person.name == "Образцов Олег Олегович"


@pytest.mark.parametrize(
    ("name", "form", "short"),
    [
        ("Общество с ограниченной ответственностью «Х-1»", "ooo", "ООО «Х-1»"),
        ("АО «Вектор»", "nao", "АО «Вектор»"),
        ("Публичное акционерное общество «Вектор»", "pao", "ПАО «Вектор»"),
        ("ОАО «Вектор»", "", "ОАО «Вектор»"),
        ("ГБУЗ НСО «Больница»", "gbuz", "ГБУЗ НСО «Больница»"),
        ("АОР «Народное»", "", "АОР «Народное»"),
        ("Фондовый рынок", "", "Фондовый рынок"),
        ("Министерство здравоохранения", "authority", "Министерство здравоохранения"),
        ("Ministry of Industry", "authority", "Ministry of Industry"),
    ],
)
def test_legal_form_and_short_name_are_derived_from_the_name(name: str, form: str, short: str):
    assert (detect_legal_form(name), abbreviate_legal_form(name)) == (form, short)


def test_abbreviated_legal_form_is_expanded():
    assert expand_legal_form("ООО Ромашка") == "Общество с ограниченной ответственностью Ромашка"
    assert expand_legal_form("Ромашка") == "Ромашка"


@pytest.mark.parametrize(
    ("text", "name", "position"),
    [
        ("Анна Демидова", "Анна Демидова", ""),
        ("Анна Демидова, директор", "Анна Демидова", "директор"),
        (
            "Петров Пётр Петрович генеральный директор",
            "Петров Пётр Петрович",
            "генеральный директор",
        ),
        ("директор Петров П.П.", "Петров П.П.", "директор"),
        ("Иванов, Иван", "Иванов, Иван", ""),
        ("Мамедов Али Гасан оглы", "Мамедов Али Гасан оглы", ""),
    ],
)
def test_name_and_position_are_split(text: str, name: str, position: str):
    assert split_name_and_position(text) == NameAndPosition(name, position)


@given(st.text() | st.text('ИНН КПП:/\n\t1234567890«»"Банк.,'))
def test_any_text_is_parsed_within_the_length_limits(text: str):
    parsed = extract_requisites(text)

    assert len(parsed.full_name) <= 300
    assert len(parsed.short_name) <= 100
    assert len(parsed.address) <= 300


@pytest.mark.parametrize(
    ("header", "name"),
    [
        ("ОБЩЕСТВО С ОГРАНИЧЕННОЙ ОТВЕТСТВЕННОСТЬЮ\n«ЛАД»", "ООО «ЛАД»"),
        ('Карточка\nОбщество с ограниченной\nответственностью\n\n"Лад\nи Ко"', "ООО «Лад и Ко»"),
        ("Открытое акционерное общество\nЗавод\n«Лад»", "ОАО Завод «Лад»"),
        ("Индивидуальный предприниматель\nЛадов Иван Ильич", "ИП Ладов Иван Ильич"),
        ("ООО Лад\n630000, Новосибирск, БЦ «Юг»", "ООО Лад"),
    ],
)
def test_name_over_several_lines_is_joined(header, name):
    assert extract_requisites(f"{header}\nИНН 5499000018").short_name == name


@pytest.mark.parametrize(
    "title", ["ген. директор", "Гендиректор", "Ген.дир.", "И.о. директора", "Гл. врач"]
)
def test_abbreviated_title_names_the_head(title):
    head = extract_requisites(f"Фин. директор Югов А.А.\n{title} Ладов И.И.").person
    assert (head.name, head.position) == ("Ладов И.И.", title)


@pytest.mark.parametrize(
    ("text", "name"),
    [
        (
            "Министерство науки\nФедеральное государственное\nбюджетное учреждение\n«Обь»",
            "ФГБУ «Обь»",
        ),
        (
            "Министерство науки\nФедеральное государственное бюджетное\nучреждение науки\nИХ РАН",
            "ФГБУН ИХ РАН",
        ),
        ("Банк получатель: ПАО «Юг»\nПолучатель: ООО «Лад»", "ООО «Лад»"),
        ("ГАУ «Обь»\nБИК 045004001\nПолучатель: УФК по области", "ГАУ «Обь»"),
        ("Реквизиты СНТ «Заря»:", "СНТ «Заря»"),
        ("Добрый день! Наши реквизиты: ООО Лад, инн 5499000018", "ООО Лад"),
    ],
)
def test_own_name_is_found_among_other_text(text, name):
    assert extract_requisites(text).short_name == name


@pytest.mark.parametrize(
    "title",
    [
        "Коммерческий директор",
        "Финансовый директор",
        "Заместитель генерального директора",
        "Finance Director",
    ],
)
def test_other_director_is_not_the_head(title):
    assert (
        extract_requisites(f"{title}: Ким А.А.\nДиректор: Орлов И.И.").person.name == "Орлов И.И."
    )


def test_number_may_follow_its_label_without_a_space():
    found = extract_requisites("инн5499000018 кпп549901001 inn5499000018@example.org")
    assert (found.inns, found.kpp) == (("5499000018",), "549901001")
    assert found.email == "inn5499000018@example.org"


def test_address_after_the_name_of_a_bank_is_not_taken():
    assert extract_requisites("АНО Лад\nБанк: ПАО «Юг», адрес: г. Обь").address == ""
    assert extract_requisites("АНО Лад\nБИК 045004001\nАдрес: г. Обь").address == "г. Обь"


FULL_NAME = "Общество с ограниченной ответственностью «Лад»"


@pytest.mark.parametrize("label", ["", "Исполнитель: ", "Полное и сокращённое наименование\t"])
@pytest.mark.parametrize(
    "names",
    [
        f"{FULL_NAME}\n(ООО «Лад»)",
        f'{FULL_NAME} (ООО "Лад"),',
        f"{FULL_NAME}\nООО «Лад»",
        f"{FULL_NAME} / ООО «Лад»",
        f"{FULL_NAME}, ООО «Лад»",
        f"{FULL_NAME} (далее — ООО «Лад»)",
        f"{FULL_NAME} (сокращённо ООО «Лад»)",
        f"{FULL_NAME} (сокращённое наименование: ООО «Лад»)",
        f"{FULL_NAME} (далее — «Исполнитель»)",
        f"{FULL_NAME} (ООО «Лад»), именуемое в дальнейшем «Исполнитель», в лице директора",
        f"{FULL_NAME}\n630000, г. Новосибирск, ул. Примерная, 1",
        f"ООО «Лад» ({FULL_NAME})",
    ],
)
def test_second_spelling_of_a_name_does_not_become_part_of_it(label, names):
    found = extract_requisites(f"{label}{names}\nИНН 5499000018")
    assert (found.full_name, found.short_name) == (FULL_NAME, "ООО «Лад»")


def test_short_name_in_brackets_is_taken():
    found = extract_requisites("Заказчик: Акционерное общество «Завод «Юг-Металл» (АО «ЗЮМ»)")
    assert found.full_name == "Акционерное общество «Завод «Юг-Металл»"
    assert found.short_name == "АО «ЗЮМ»"


@pytest.mark.parametrize(
    "name",
    [
        "ГАУ Республики Саха (Якутия) «Технопарк»",
        "ООО «Лад (Сибирь)»",
        "Банк «Юг» (ПАО)",
        "АНО «Наука, Фонд и дело»",
    ],
)
def test_brackets_and_commas_of_a_name_are_kept(name):
    assert extract_requisites(f"Наименование: {name}").short_name == name


CELLS = {
    "Полное наименование": FULL_NAME,
    "Система налогообложения": "УСН",
    "ИНН": "5499000018",
    "КПП": "549901001",
    "ОГРН": "1165499000017",
    "Юридический адрес": "630000, г. Новосибирск, ул. Примерная, 1",
    "Директор": "Ладов Иван Ильич",
    "Телефон": "8 383 000-00-01",
    "БИК": "045004641",
}
COLUMNS = "\n".join([*CELLS, *CELLS.values()])


@pytest.mark.parametrize(
    "text",
    [
        COLUMNS,
        f"Карточка предприятия\n\n{COLUMNS}\n",
        "\n\n".join([*(f"{label}:" for label in CELLS), *CELLS.values()]),
        "\t".join(CELLS) + "\n" + "\t".join(CELLS.values()),
    ],
    ids=["columns", "title", "colons", "rows"],
)
def test_labels_that_all_precede_their_values_are_paired_with_them(text):
    labelled = "\n".join(f"{k}: {v}" for k, v in CELLS.items() if v != "УСН")
    assert extract_requisites(text) == extract_requisites(labelled)


@pytest.mark.parametrize(
    "text",
    [
        COLUMNS.replace("ответственностью ", "ответственностью\n"),
        COLUMNS.replace("УСН\n", ""),
        f"{COLUMNS}\nСпасибо",
    ],
    ids=["wrapped value", "empty cell", "more text"],
)
def test_values_are_recognised_by_their_form_if_the_columns_differ_in_length(text):
    found = extract_requisites(text)
    assert (found.inns, found.ogrn) == (("5499000018",), "1165499000017")
    assert (found.short_name, found.address) == ("ООО «Лад»", CELLS["Юридический адрес"])


def test_two_labels_above_two_values_are_paired():
    found = extract_requisites("ИНН\nТелефон\n5499000018\n8 383 000-00-01")
    assert (found.inns, found.phone) == (("5499000018",), "+73830000001")


@pytest.mark.parametrize(
    ("text", "number"),
    [
        ("ООО «Ромашка», ИНН 5499000273", "5499000273"),
        ("Daisy LLC, INN 5499000273", "5499000273"),
        ("ООО «Ромашка», 5499000273", "5499000273"),
        ("Daisy Ltd, Tax ID 549900001", "549900001"),
        ("Ромашка, ИНН 5499000018, ОГРН 1025400000001", "1025400000001"),
        ("АО «Лад» ИНН 5499000273\nБИК 045004001 ИНН 5499000018", "5499000273"),
    ],
)
def test_a_mistyped_number_is_reported(text: str, number: str):
    found = extract_requisites(text)
    assert (found.wrong_inn or found.wrong_ogrn) == number


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Daisy LLC, INN 5499000018", "Daisy LLC"),
        ("Daisy Ltd TIN: 5499000018", "Daisy Ltd"),
        ("Daisy (Tax ID 5499000018)", "Daisy"),
        ("INN 5499000018, Daisy LLC", "Daisy LLC"),
        ("The Tin Box LLC, INN 5499000018", "The Tin Box LLC"),
        ("Здравствуйте, наш ИНН 5499000018", ""),
    ],
)
def test_a_name_on_one_line_with_its_number(text: str, name: str):
    found = extract_requisites(text)
    assert (found.short_name, found.inns, found.wrong_inn) == (name, ("5499000018",), "")


@pytest.mark.parametrize(
    ("text", "address"),
    [
        (
            "ООО «Лад», ИНН 5499000280, г. Обь, ул. Мира 5, тел. 8 913 123 45 67",
            "г. Обь, ул. Мира 5",
        ),
        ("Daisy LLC, INN 5499000280, 5 Lenin St, Novosibirsk", "5 Lenin St, Novosibirsk"),
        (
            "ООО Лад\nИНН 5499000280\nБердск, Красный проспект, д. 5",
            "Бердск, Красный проспект, д. 5",
        ),
        ("ООО Лад, ул. Мира 3, ИНН 5499000280", "ул. Мира 3"),
        ("ООО «Улица 8», ИНН 5499000280", ""),
        ("ООО Проспект 2, ИНН 5499000280", ""),
    ],
)
def test_an_address_without_a_label_is_known_by_its_street(text: str, address: str) -> None:
    assert extract_requisites(text).address == address


@pytest.mark.parametrize(
    "text",
    [
        "Общество с ограниченной ответственностью «Лад»\nCompany Name Lad LLC",
        "Company name: Lad LLC\nНаименование: ООО «Лад»",
    ],
)
def test_translated_name_does_not_replace_the_registered_one(text: str):
    requisites = extract_requisites(text)
    assert requisites.full_name.endswith("«Лад»")
    assert requisites.full_name in text
    assert requisites.short_name == "ООО «Лад»"


@pytest.mark.parametrize(
    ("name", "position"),
    [
        ("борис заречный", "генеральный директор"),
        ("Борис Заречный", "владелец"),
        ("Борис Заречный", "медицинский директор"),
        ("Борис", "директор"),
        ("Мамедов Али Гасан оглы", "директор"),
        ("Мамедов Али Гасан оглы", ""),
        ("Заречный Борис петрович", ""),
        ("John Smith", "CEO"),
        ("john smith", "ceo"),
        ("John Smith", "owner"),
        ("Jan van der Berg", "Head of Sales"),
        ("Anna Maria della Rosa", ""),
        ("John Rector", ""),
    ],
)
def test_introduction_needs_no_comma(name: str, position: str):
    assert split_introduction(f"{name} {position}") == NameAndPosition(name, position)
