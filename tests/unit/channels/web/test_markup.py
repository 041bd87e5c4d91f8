"""Converting a message's Telegram HTML into web page markup."""

from __future__ import annotations

import pytest

from bot.channels.web.markup import extract_numbered_list, split_heading, to_page_html

ONE, TWO = ("1", "a:1", ""), ("2", "a:2", "")


@pytest.mark.parametrize(
    ("text", "title", "rest"),
    [
        ("<b>Собрание</b>\nЗавтра", "Собрание", "Завтра"),
        ("Одна строка", "Одна строка", ""),
        ("<b>Начало\nпродолжение</b>", "", "<b>Начало\nпродолжение</b>"),
        ("я" * 200, "", "я" * 200),
        (f"Что на ул. Мира? {'Я' * 200}\nДа", "Что на ул. Мира?", f"{'Я' * 200}\nДа"),
    ],
)
def test_first_line_becomes_the_heading_when_suitable(text: str, title: str, rest: str) -> None:
    assert split_heading(text) == (title, rest)


def test_numbered_lines_replace_their_buttons() -> None:
    result = extract_numbered_list(
        "Выберите.\n\n1. Один\nи ещё\n2. Два\n\nКонец", [(ONE, TWO), (("Все", "b", ""),)]
    )
    assert (result.before, result.after) == ("Выберите.", "Конец")
    assert [(item.html, item.data) for item in result.items] == [
        ("Один\nи ещё", "a:1"),
        ("Два", "a:2"),
    ]
    assert [*result.rows] == [(), (("Все", "b", ""),)]


@pytest.mark.parametrize("text", ["1. Один", "<b>1. Один\n2. Два</b>", "Без списка"])
def test_button_without_a_matching_line_remains_a_button(text: str) -> None:
    assert extract_numbered_list(text, [(ONE, TWO)]).rows == [(ONE, TWO)]


def test_label_and_value_lines_become_a_definition_list() -> None:
    page = to_page_html("Срок: завтра\nМесто: <b>зал</b>\n\nЖдём: всех", expand_label="")
    assert "<div><dt>Срок:</dt><dd>завтра</dd></div>" in page
    assert "<dd><b>зал</b></dd>" in page
    assert "Ждём: всех" in page


def test_user_text_cannot_inject_html() -> None:
    page = to_page_html('Имя: <script>x</script>\nКто: <img src=x onerror="x">', expand_label="")
    assert "<script" not in page
    assert "<img" not in page
