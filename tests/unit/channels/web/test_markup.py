"""How the words of a message are set as a page."""

from __future__ import annotations

import pytest

from bot.channels.web.markup import extract_numbered_list, split_heading, to_page_html

ONE, TWO = ("1", "a:1", ""), ("2", "a:2", "")


@pytest.mark.parametrize(
    ("said", "title", "rest"),
    [
        ("<b>Собрание</b>\nЗавтра", "Собрание", "Завтра"),
        ("Одна строка", "Одна строка", ""),
        ("<b>Начало\nпродолжение</b>", "", "<b>Начало\nпродолжение</b>"),
        ("я" * 200, "", "я" * 200),
        (f"Что на ул. Мира? {'Я' * 200}\nДа", "Что на ул. Мира?", f"{'Я' * 200}\nДа"),
    ],
)
def test_the_first_line_is_the_heading_where_it_can_be(said: str, title: str, rest: str) -> None:
    assert split_heading(said) == (title, rest)


def test_numbered_lines_take_the_place_of_their_buttons() -> None:
    found = extract_numbered_list(
        "Выберите.\n\n1. Один\nи ещё\n2. Два\n\nКонец", [(ONE, TWO), (("Все", "b", ""),)]
    )
    assert (found.before, found.after) == ("Выберите.", "Конец")
    assert [(item.html, item.data) for item in found.items] == [
        ("Один\nи ещё", "a:1"),
        ("Два", "a:2"),
    ]
    assert [*found.rows] == [(), (("Все", "b", ""),)]


@pytest.mark.parametrize("said", ["1. Один", "<b>1. Один\n2. Два</b>", "Без списка"])
def test_a_button_without_its_line_stays_a_button(said: str) -> None:
    assert extract_numbered_list(said, [(ONE, TWO)]).rows == [(ONE, TWO)]


def test_facts_stand_below_one_another() -> None:
    page = to_page_html("Срок: завтра\nМесто: <b>зал</b>\n\nЖдём: всех", expand_label="")
    assert "<div><dt>Срок:</dt><dd>завтра</dd></div>" in page
    assert "<dd><b>зал</b></dd>" in page
    assert "Ждём: всех" in page


def test_nothing_that_people_write_becomes_markup_of_the_page() -> None:
    page = to_page_html('Имя: <script>x</script>\nКто: <img src=x onerror="x">', expand_label="")
    assert "<script" not in page
    assert "<img" not in page
