"""A pasted name never has the row's number, the next cell, a link or "and others" in it."""

from __future__ import annotations

import pytest

from bot.plugins.spreadsheet_import.models import Fault, NoteKind
from tests.plugins.spreadsheet_import.unit.test_spreadsheet_parser import paste


def list_names(text: str) -> list[str | None]:
    return [entry.values.get("short_name") for entry in paste(text).entries]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            (
                "№ Название Специализация Сайт\n"
                "1 АО «Альфа» Производство имплантатов www.alfa.example\n"
                '2 ООО "Бета" Оптовая торговля beta.ru'
            ),
            ["АО «Альфа»", 'ООО "Бета"'],
        ),
        (
            "7 Alpha Ltd Implants\n8 Beta LLC wholesale\n9 LLC Gamma",
            ["Alpha Ltd", "Beta LLC", "LLC Gamma"],
        ),
        ("1 АО «Альфа» Наука\n2 ИП Ким Олег Петрович", ["АО «Альфа»", "ИП Ким Олег Петрович"]),
        ("1 Сибирские протезы\n2 ООО Бета", ["Сибирские протезы", "ООО Бета"]),
        ("АО «Альфа» Импланты www.a.example\nТехнопарк Аренда www.t.example", ["АО «Альфа»", None]),
        ("Название Руководитель Телефон\nООО Бета Ким Олег Петрович 8 913 111-22-33", ["ООО Бета"]),
        ("1 Медицинский центр\n3 Сестры", ["1 Медицинский центр", "3 Сестры"]),
        (
            "Компания Контакт\nФГБУ «НИИТО» Минздрава",
            ["Компания Контакт", "ФГБУ «НИИТО» Минздрава"],
        ),
        ("ООО «Лад», АО «Луч» и др", ["ООО «Лад»", "АО «Луч»"]),
        ("ООО «Лад»\nи др.", ["ООО «Лад»", None]),
        ("1. ООО Лад (https://lad.example)\n2. Луч www.luch.example", ["ООО Лад", "Луч"]),
        ("Название\tИНН\nЛад (www.lad.example)\t5499000018", ["Лад"]),
    ],
)
def test_a_name_is_read_alone_or_not_at_all(text: str, names: list[str | None]) -> None:
    assert list_names(text) == names


def test_the_advice_about_cells_that_run_together_works() -> None:
    text = "1 АО «Альфа» Импланты\n2 ООО Бета Плюс Оптовая торговля"
    assert [note.key for note in paste(text).entries[1].notes] == [NoteKind.RUN_ON]
    assert list_names(text.replace("Плюс", "Плюс;")) == ["АО «Альфа»", "ООО Бета Плюс"]


@pytest.mark.parametrize(
    ("cells", "person"),
    [
        ("Наука", None),
        ("Wholesale Trade", None),
        ("Агеева М.С. директор", "Агеева М.С."),
        ("Ким Олег Петрович kim@example.org", "Ким Олег Петрович"),
    ],
)
def test_another_cell_is_not_taken_for_a_person(cells: str, person: str | None) -> None:
    entry = paste(f"1 АО «Альфа» {cells}\n2 ООО «Бета»").entries[0]
    assert (entry.values["short_name"], entry.values.get("name")) == ("АО «Альфа»", person)


@pytest.mark.parametrize(
    "table",
    [
        "Название\tСтатус\nООО Ромашка\tИсключен\nЗавод Прибор\tкандидат\nАО Заря\t",
        "Список участников\n\nНазвание\tСтатус\nООО Ромашка\tИсключен",
        "Company\tStatus\nAcme Trading\tExpelled\nBeta Ltd\tMember",
        "№\tСтатус\tОрганизация\n1\tисключен\tООО «Бриз»\n2\t\tООО «Гамма»",
        "Статус\tОрганизация\nисключен\tООО «Бриз»",
        "Право голоса\tОрганизация\nнет\tООО «Бриз»",
        "№ п/п\tНаименование организации\tСтатус\n1\tЗавод Прибор\tкандидат",
        "Название\tСтатус\tТелефон\tПочта\nЗавод Прибор\tкандидат\t\ta@example.org",
        "Название\tРуководитель\tСтатус\nАО «Юг»\tКим Олег Ильич, директор\tна паузе",
        "Название\tСтатус\nИП Ким Олег\tИсключен",
    ],
)
def test_statuses_that_have_run_into_other_cells_stop_the_import(table: str) -> None:
    assert paste(table).entries
    in_chat = paste(table.replace("\t", " "))
    assert (in_chat.fault, list(in_chat.entries)) == (Fault.RUN_ON, [])
