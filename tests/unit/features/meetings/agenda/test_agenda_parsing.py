"""Parsing a typed or pasted agenda."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.features.assembly.models import AgendaLine
from bot.features.meetings.agenda.parser import (
    decode_agenda,
    format_agenda,
    parse_agenda,
    parse_item,
)
from bot.lib.refusal import Refusal


@pytest.mark.parametrize(
    ("text", "item"),
    [
        ("Разное", AgendaLine("Разное")),
        ("Разное — 15", AgendaLine("Разное", None, 15)),
        ("О дорожной карте — ЦКР", AgendaLine("О дорожной карте", "ЦКР")),
        ("О карте — ЦКР — 15", AgendaLine("О карте", "ЦКР", 15)),
        ("1. О карте - ЦКР - 15 минут", AgendaLine("О карте", "ЦКР", 15)),
        ("2) О карте – ЦКР -- 15 мин.", AgendaLine("О карте", "ЦКР", 15)),
        ("On the map — Centre — 15 min", AgendaLine("On the map", "Centre", 15)),
        ("Медико-технологический кластер", AgendaLine("Медико-технологический кластер")),
        ("О форме — какой — директор — 5", AgendaLine("О форме — какой", "директор", 5)),
        ("— Разное — 15", AgendaLine("Разное", None, 15)),
        ("• 3. Разное", AgendaLine("Разное")),
        ("2016 год: итоги", AgendaLine("2016 год: итоги")),
        ("1. О карте (Кластеров П.), 20 минут", AgendaLine("О карте", "Кластеров П.", 20)),
        ("О карте (Секретарёва О. И., 10 мин)", AgendaLine("О карте", "Секретарёва О. И.", 10)),
        ("О карте (проект, 2016)", AgendaLine("О карте (проект, 2016)")),
        ("Повестка дня:\nРазное", AgendaLine("Разное")),
        ("ПОВЕСТКА\n1. Разное", AgendaLine("Разное")),
        ("Agenda\nРазное", AgendaLine("Разное")),
        ("Повестка дня и регламент", AgendaLine("Повестка дня и регламент")),
        ("Проект повестки дня общего собрания участников:\nРазное", AgendaLine("Разное")),
        (
            "1.О карте (докладчик – Иванов И. И., 10 мин.);",
            AgendaLine("О карте", "Иванов И. И.", 10),
        ),
        ("О карте (Иванов И. И.)", AgendaLine("О карте", "Иванов И. И.")),
        ("О карте (15 мин)", AgendaLine("О карте", None, 15)),
        ("О карте\nДокладчик: Иванов И. И., 10 мин.", AgendaLine("О карте", "Иванов И. И.", 10)),
        ("О карте\n(Иванов И. И., 10 минут)", AgendaLine("О карте", "Иванов И. И.", 10)),
        ("О карте\n(Иванов И. И.)", AgendaLine("О карте", "Иванов И. И.")),
        ("IV. О карте", AgendaLine("О карте")),
        ("1. О дорожной\nкарте — ЦКР", AgendaLine("О дорожной карте", "ЦКР")),
        ("10:00–10:15 О карте — ЦКР", AgendaLine("О карте", "ЦКР", 15)),
        ("10:00–10:15 О карте — ЦКР — 10", AgendaLine("О карте", "ЦКР", 10)),
        ("11:30 Разное", AgendaLine("Разное")),
        ("О взносе на 2027 год – 5000 руб.", AgendaLine("О взносе на 2027 год – 5000 руб.")),
        (
            "О карте – докл. Кластеров П.П., 10 минут",
            AgendaLine("О карте", "Кластеров П.П.", 10),
        ),
        ("Кластер – итоги года", AgendaLine("Кластер – итоги года")),
        ("О взносе, руб. — 5000", AgendaLine("О взносе, руб. — 5000")),
        ("О числе членов – 7", AgendaLine("О числе членов – 7")),
        ("1. Речи:\n- Лад – 5 мин\n- Мир – 20 мин", AgendaLine("Речи: Лад; Мир", None, 25)),
        ("Форум – 2027", AgendaLine("Форум – 2027")),
        ("О карте (проект) — 10", AgendaLine("О карте (проект)", None, 10)),
        ("О карте — Иванов И.И. - директор", AgendaLine("О карте", "Иванов И.И. - директор")),
        ("6. Разное.", AgendaLine("Разное")),
        ("О плане на 2027 г.", AgendaLine("О плане на 2027 г.")),
        ("О взносе 5 тыс. руб.", AgendaLine("О взносе 5 тыс. руб.")),
        (
            "2. О плане на 2027 год. Докладчик: Демидова А. А., 20 минут",
            AgendaLine("О плане на 2027 год", "Демидова А. А.", 20),
        ),
        ("О карте, докладчик — Демидова А. А.", AgendaLine("О карте", "Демидова А. А.")),
        ("О карте. Докладывает Демидова А. А.", AgendaLine("О карте", "Демидова А. А.")),
    ],
)
def test_line_is_split_into_title_speaker_and_duration(text: str, item: AgendaLine):
    assert parse_agenda(text).items == (item,)


def test_items_keep_the_order_of_their_lines():
    items = parse_agenda("Открытие\n\n 5. Доклад — ЦКР \nРазное").items
    assert [item.title for item in items] == ["Открытие", "Доклад", "Разное"]


def test_agenda_is_extracted_from_a_pasted_invitation():
    invitation = """Уважаемые коллеги!
Приглашаем вас 5 июля 2016 г. в 10:00 на общее собрание.

ПОВЕСТКА ДНЯ:
1.\tОткрытие собрания (Генеральный директор, 15 мин.);
2.\tО дорожной карте
\tДокладчик — Секретарёва О. И.

С уважением,
Секретарёва Ольга
+7 383 200-00-00"""
    assert parse_agenda(invitation).items == (
        AgendaLine("Открытие собрания", "Генеральный директор", 15),
        AgendaLine("О дорожной карте", "Секретарёва О. И."),
    )


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("123", "agenda-no-title"),
        ("Открытие — 0", "agenda-minutes"),
        ("Открытие — ЦКР — 601", "agenda-minutes"),
        ("О" * 301, "agenda-long-title"),
        (f"Открытие — докл. {'д' * 151}", "agenda-long-speaker"),
    ],
)
def test_invalid_correction_is_refused(text: str, key: str):
    with pytest.raises(Refusal, match=key):
        parse_item(text)


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("1. — 15", "agenda-no-title"),
        ("Повестка дня:", "agenda-no-title"),
        ("О\n" * 31, "agenda-too-many"),
    ],
)
def test_agenda_without_items_or_with_too_many_is_refused(text: str, key: str):
    with pytest.raises(Refusal, match=key):
        parse_agenda(text)


_MARKERS = ("", "1. ", "2. ", "3) ", "3.1. ", "II. ", "- ", "а) ", "4\t", "9:00–23:00 ")
_WORDS = ("слово#", "Слово#", "Word# И.И.", "#", "слово# " * 40, "# мин", "0", "400 мин")
_SEPARATORS = (" ", " — ", " – ", ", ", ". ", ": ", "; 2) ", "\t", " (", ") ", " докл. ")
_fields = st.tuples(st.sampled_from(_WORDS), st.sampled_from(_SEPARATORS)).map("".join)
_lines = st.tuples(
    st.sampled_from([*_MARKERS, "Докладчик: ", "Просим ", "\n"]),
    st.lists(_fields, max_size=3).map("".join),
    st.sampled_from(["", *_WORDS]),
).map("".join)


@given(
    st.sampled_from(["", "1. ", "• ", "Слово#\nПовестка:\n1. ", "1. Слово#\n3. Повестка:\n3.1. "]),
    st.lists(_lines, max_size=6),
)
def test_every_word_is_kept_or_left_out_and_no_item_refuses_the_agenda(start, lines):
    template = "\n".join([f"{start}Отчёт#", *lines])
    # Each "#" becomes a unique number, too large to be numbering or minutes.
    text = re.sub("#", lambda match: str(3000 + match.start()), template)
    parsed = parse_agenda(text)
    items = decode_agenda(format_agenda(parsed.items))
    shown = " ".join([*(f"{item.title} {item.speaker}" for item in items), *parsed.left_out])
    assert [word for word in re.findall(r"\w*\d{4}", text) if word not in shown] == []
    for item in items:
        assert len(item.title) <= 300
        assert len(item.speaker or "") <= 150
        assert item.duration_minutes is None or 1 <= item.duration_minutes <= 600


def test_minutes_that_contradict_those_of_the_item_are_left_out():
    parsed = parse_agenda("1. Речи – 10 мин\n- Мир – 20 мин")
    assert (parsed.items[0].duration_minutes, parsed.left_out) == (10, ("- Мир – 20 мин",))


def test_inline_list_may_be_in_lower_case():
    assert parse_agenda("Вопросы: 1) отчёт; 2) смета.").items == decode_agenda("отчёт\nсмета")


_phrases = st.from_regex(r"[А-Яа-я][А-Яа-я ]{0,20}[а-я]", fullmatch=True)


@given(st.lists(st.tuples(_phrases, _phrases, st.integers(1, 600)), min_size=1, max_size=30))
def test_agenda_round_trips_through_text(rows):
    items = parse_agenda(
        "\n".join(f"{title} — {speaker} — {minutes}" for title, speaker, minutes in rows)
    ).items
    assert decode_agenda(format_agenda(items)) == items
    assert [item.duration_minutes for item in items] == [minutes for *_, minutes in rows]


@pytest.mark.parametrize(
    ("before", "agenda", "after", "expected"),
    [
        (
            "Повестка дня:",
            "1. Отчёт\n2. Смета\n",
            "Явка обязательна.\nСовет кластера",
            "Отчёт\nСмета",
        ),
        ("Коллеги!\n05.07.2027, зал 2", "1) Отчёт;\n2) Смета", "Совет кластера", "Отчёт\nСмета"),
        ("1. Место: зал\nПовестка:", "1. Отчёт. 2. Смета.", "Приложения:\n1. Акт", "Отчёт\nСмета"),
        (
            "",
            "1\tОтчёт (НИР)\n2\tСмета",
            "V. Lee\nSend agenda items to:\nAnn",
            "Отчёт (НИР)\nСмета",
        ),
        ("1. Общие сведения\n2.2. Повестка дня собрания:", "1. Отчёт", "", "Отчёт"),
        ("", "1\tReport\tLee\t10 min\n2.\tСмета\tКим Б.", "", "Report — Lee — 10\nСмета — Ким Б."),
        ("Повестка:", "Отчёт\nСмета\n", "Материалы в правлении.\nСовет", "Отчёт\nСмета"),
        (
            "1. Форма: очная\n2. Повестка дня:",
            "2.1. Отчёт\n2.2. Смета",
            "3. Подпись",
            "Отчёт\nСмета",
        ),
        ("AGM", "a) Report\nb) Budget", "All welcome", "Report\nBudget"),
        ("", "1. Отчёт\nДокладчики:\n- Ли А.;\n- Ким Б.", "", "Отчёт — Ли А., Ким Б."),
        ("Notice\nThe agenda is:", "• Report\n• Budget", "Ann Lee", "Report\nBudget"),
        (
            "",
            "Вопрос 1: О письме\nМинистерства\nВопрос 2: Смета",
            "",
            "О письме Министерства\nСмета",
        ),
        (
            "",
            "1. Выборы:\n1) совета;\n2) ревизора.\n2. Смета",
            "",
            "Выборы: 1) совета; 2) ревизора\nСмета",
        ),
        (
            "",
            "1. Отчёт\n\nДокладчик:\nЛи А.,\nревизор\n1.1. Доходы",
            "",
            "Отчёт: 1.1. Доходы — Ли А., ревизор",
        ),
    ],
)
def test_notice_is_split_into_items_and_left_out_lines(before, agenda, after, expected):
    parsed = parse_agenda(f"{before}\n{agenda}\n{after}")
    assert parsed.items == decode_agenda(expected)
    assert parsed.left_out == (*before.splitlines(), *after.splitlines())


def test_dash_in_a_stored_title_does_not_make_a_speaker():
    stored = format_agenda([AgendaLine("Кластер — итоги", None, 5)])
    assert decode_agenda(stored) == (AgendaLine("Кластер – итоги", None, 5),)


def test_closing_sentence_of_a_one_line_notice_is_left_out():
    assert parse_agenda("1. Отчёт. 2. Разное. Явка обязательна.").left_out == ("Явка обязательна.",)


@pytest.mark.parametrize(
    ("text", "item"),
    [
        ("3. Избрание – Иванова И.И.", AgendaLine("Избрание – Иванова И.И.")),
        ("Лимит стоянки - 30 минут", AgendaLine("Лимит стоянки - 30 минут")),
        ("Лимит – 30 минут — 5 мин", AgendaLine("Лимит – 30 минут", None, 5)),
        ("Взнос — 5000 руб.", AgendaLine("Взнос — 5000 руб.")),
        ("Отчёт - без докладчика", AgendaLine("Отчёт")),
        ("Отчёт — ревизор", AgendaLine("Отчёт", "ревизор")),
        ("Отчёт — докладчик: ревизор", AgendaLine("Отчёт", "ревизор")),
        ("Отчёт - ревизор - 15", AgendaLine("Отчёт", "ревизор", 15)),
    ],
)
def test_correction_is_read_without_guessing(text: str, item: AgendaLine):
    assert parse_item(text) == item


def test_keycap_emoji_are_item_numbers() -> None:
    parsed = parse_agenda("Коллеги!\n1️⃣ Отчёт\nДокладчик: Ким\n2️⃣Смета\n🔟 Взносы\n1️⃣1️⃣ Разное")
    assert parsed.items == decode_agenda("Отчёт — Ким\nСмета\nВзносы\nРазное")
    assert parsed.left_out == ("Коллеги!",)
