"""Parsing the signatories of minutes and the names of uploaded files."""

from __future__ import annotations

from datetime import date

from bot.meetings.minutes.rules import (
    is_minutes_file_name,
    parse_date_in_file_name,
    parse_signatories,
)


def test_lines_without_labels_are_chair_secretary_and_tellers():
    assert parse_signatories("Сидоров П. П.") == {"chair": ["Сидоров П. П."]}
    text = "Сидоров П. П., директор\n\nСекретарёва О. И.\nПетров\nИванов"
    assert parse_signatories(text) == {
        "chair": ["Сидоров П. П., директор"],
        "secretary": ["Секретарёва О. И."],
        "counted": ["Петров", "Иванов"],
    }


def test_labelled_lines_are_assigned_by_label():
    text = "Председательствующий: Сидоров\nСекретарь: Секретарёва\nСчётная комиссия: Петров\nИванов"
    expected = {"chair": ["Сидоров"], "secretary": ["Секретарёва"], "counted": ["Петров", "Иванов"]}
    assert parse_signatories(text) == expected
    assert parse_signatories("Chair: Sidorov\nSecretary: Orlova")["counted"] == []
    assert parse_signatories("Секретарь: Орлова") == {"secretary": ["Орлова"], "counted": []}


def test_minutes_and_their_date_are_recognised_in_a_file_name():
    assert parse_date_in_file_name("Протокол 05.07.2016 (правка).docx") == date(2016, 7, 5)
    assert parse_date_in_file_name("minutes_5-7-2016.odt") == date(2016, 7, 5)
    assert parse_date_in_file_name("Смета 2016.xlsx") is None
    assert parse_date_in_file_name("Протокол 32.13.2016.docx") is None
    assert is_minutes_file_name("ПРОТОКОЛ № 1.docx")
    assert not is_minutes_file_name("Смета.xlsx")
