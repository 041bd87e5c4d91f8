"""A text about one organisation gives its name and person; a list is told from it."""

from __future__ import annotations

import pytest

from bot.lib.parsing.organisation_text import (
    TypedText,
    is_list,
    is_more_than_name,
    split_enumeration,
)
from bot.lib.parsing.requisites import extract_requisites


def read(text: str) -> tuple[str, str]:
    assert not is_list(text)
    typed = TypedText(text)
    found = extract_requisites(text)
    name = typed.find_name(found)
    return name, typed.find_person(name, found).name


@pytest.mark.parametrize(
    "name",
    [
        "Министерство промышленности, торговли и развития предпринимательства",
        "Department for Business, Energy and Industrial Strategy",
        "Smith, Jones & Partners",
        "Новосибирский филиал ООО «Лад»",
        "ООО «Иванов и Партнёры»",
        "Институт ядерной физики им. Г. И. Будкера",
        "Торговый дом «Заря» (Томск)",
        "ИП Ким Олег Петрович",
        "Центр Специалист",
        "John Lewis",
        "Лад, ООО",
        "Acme, Inc.",
        "Школа № 12",
        "Мы вместе",
        "АНО «Мы вместе. Они с нами»",
        "Booking.com",
        "ООО hh.ru",
        "Yahoo! Japan",
        "St. Mary Hospital",
        "Завод им. Чкалова. Филиал № 2",
        "ООО «Ким и др.»",
        'ООО "Ким и др."',
        "Люди и другие звери",
    ],
)
def test_a_name_alone_stays_as_it_is(name: str) -> None:
    assert read(name) == (name, "")
    assert split_enumeration(name) == name
    assert not is_more_than_name(name)


@pytest.mark.parametrize(
    ("text", "name", "person"),
    [
        ("Add Kestrel Ltd, contact is Sam Okafor (CEO), 07700 900412", "Kestrel Ltd", "Sam Okafor"),
        (
            "Nick Harlow from Greenway Packaging wants to join, nick@example.org",
            "Greenway Packaging",
            "Nick Harlow",
        ),
        (
            "Can you add Bluebell Ltd? Tom Reed, CEO, t@example.org",
            "Bluebell Ltd",
            "Tom Reed",
        ),
        (
            "Company: Harbour Marine\nContact: Jo Bloggs\njb@example.org",
            "Harbour Marine",
            "Jo Bloggs",
        ),
        ("Организация: Технопарк\nКонтактное лицо: Ким Олег", "Технопарк", "Ким Олег"),
        ("Организация: Технопарк\nОтветственный: Ким Олег", "Технопарк", "Ким Олег"),
        (
            "С уважением,\nАнна Дорохова\nДиректор\nАО «Керамика»\n8 913 111-22-33",
            "АО «Керамика»",
            "Анна Дорохова",
        ),
        ("Просим включить ООО «Лад» в состав кластера.\nКим Олег", "ООО «Лад»", "Ким Олег"),
        ("Ким Олег, директор ООО «Лад», kim@example.org", "ООО «Лад»", "Ким Олег"),
        ("ИП Ким Олег Петрович, тел 8 913 111-22-33", "ИП Ким Олег Петрович", "Ким Олег Петрович"),
        ("ООО «Лад», директор Ким Олег, бухгалтер Орлова Анна, a@example.org", "ООО «Лад»", ""),
        ("ООО «Лад»\nИНН 5499000018\nБанк: ПАО Сбербанк", "ООО «Лад»", ""),
        ("1 Наименование ООО «Лад»\n2 ИНН 5499000018\n3 Банк ПАО Сбербанк", "ООО «Лад»", ""),
        ("ООО Лад 8 913 111-22-33", "ООО Лад", ""),
        ("ООО Лад, г. Томск, ул. Ленина, 5", "ООО Лад", ""),
        ("ООО «Бета-Мед» — оптовая торговля", "ООО «Бета-Мед»", ""),
        ("Blue Sky, Jo Bloggs, info@example.org", "", ""),
    ],
)
def test_the_name_and_person_are_found_or_left_empty(text: str, name: str, person: str) -> None:
    assert read(text) == (name, person)


@pytest.mark.parametrize(
    "text",
    [
        "Ромашка\nЛад",
        "1 АО «Альфа» Импланты www.alfa.example\n2 ООО Бета Оптовая торговля",
        "1 Alpha Ltd Implants a@alpha.example\n2 Beta Ltd Wholesale b@beta.example",
        "1 Alpha Ltd Implants\n2 Beta Ltd Wholesale",
        "Ромашка, Лад и Вектор",
        "ООО Лад и ООО Луч",
        "ООО «Лад» и ООО «Луч»",
        "Acme Ltd and Blue Sky Ltd",
        "ООО «Лад», ИНН 5499000018\nООО «Луч»",
        "Ромашка — Иванов Иван, i@example.org\nЛад — Петров Пётр, p@example.org",
    ],
)
def test_several_organisations_are_a_list(text: str) -> None:
    assert is_list(text)


@pytest.mark.parametrize(
    ("text", "name"),
    [
        (
            "Добавь ещё Центр развития, Ким Олег, k@crk.example. Они наблюдатели: не голосуют.",
            "Центр развития",
        ),
        ("Please add the Harbour Centre, John Smith, j@h.example. No vote.", "Harbour Centre"),
        ("Привет! Добавь Технопарк, Ким Олег, kim@example.org", "Технопарк"),
        ("Добавь пожалуйста Технопарк как наблюдателя", "Технопарк"),
        ("Добавь Технопарк. Очень просили.", "Технопарк"),
        ("Добавь ООО Лад. Они наблюдатели", "ООО Лад"),
        ("Add Kestrel Ltd, they only observe", "Kestrel Ltd"),
        ("ООО «Лад» и др.", "ООО «Лад»"),
        ("Технопарк и др, Ким Олег, kim@example.org", "Технопарк"),
        ("Acme Ltd etc.", "Acme Ltd"),
        ("Технопарк (https://park.example/a?b=1), Ким Олег, kim@example.org", "Технопарк"),
        ("ООО Лад www.lad.example\nИНН 5499000018", "ООО Лад"),
        ("ООО Лад lad.ru", "ООО Лад"),
        ("Ким Олег, kim@example.org. Будет наблюдателем", ""),
        ("Ким Олег, kim@example.org\nБудет наблюдателем", ""),
        ("Новый участник. Технопарк, Ким Олег, kim@example.org", ""),
        ("Добавь нам технопарк Академгородка", ""),
        ("We are Acme Ltd, John Smith, j@example.org", ""),
        ("https://lad.example", ""),
    ],
)
def test_words_around_a_name_are_never_the_name(text: str, name: str) -> None:
    assert read(text)[0] == name


@pytest.mark.parametrize(
    "text",
    [
        "Здравствуйте! Мы ООО «Ромашка», делаем протезы. Я Иванов Иван, директор",
        "Добрый день, ООО Ромашка",
        "Я директор ООО «Ромашка»",
        "Мы ООО Ромашка",
        "ООО «Ромашка», делаем протезы",
        "ООО «Ромашка», Иванов Иван",
        "Ромашка, ivanov@example.org",
        "We are Acme of Leeds",
        "Acme (https://acme.example)",
    ],
)
def test_an_introduction_is_more_than_a_name(text: str) -> None:
    assert is_more_than_name(text)


def test_unused_words_are_quoted_as_they_were_typed():
    typed = TypedText("Просим включить нас в кластер.\nООО «Оптика», производим эндоскопы")
    unused = typed.quote_unused(["ООО «Оптика»"])
    assert unused == "Просим включить нас в кластер. … производим эндоскопы"
