"""Who signs minutes, as people write it."""

from __future__ import annotations

from datetime import date

from bot.meetings.minutes_approval.rules import day_in, names_minutes, read_heads


def test_lines_without_labels_are_chair_secretary_and_tellers():
    assert read_heads("Сидоров П. П.") == {"chair": ["Сидоров П. П."]}
    said = "Сидоров П. П., директор\n\nСекретарёва О. И.\nПетров\nИванов"
    assert read_heads(said) == {
        "chair": ["Сидоров П. П., директор"],
        "secretary": ["Секретарёва О. И."],
        "counted": ["Петров", "Иванов"],
    }


def test_copied_labels_say_it_all():
    said = "Председательствующий: Сидоров\nСекретарь: Секретарёва\nСчётная комиссия: Петров\nИванов"
    whole = {"chair": ["Сидоров"], "secretary": ["Секретарёва"], "counted": ["Петров", "Иванов"]}
    assert read_heads(said) == whole
    assert read_heads("Chair: Sidorov\nSecretary: Orlova")["counted"] == []
    assert read_heads("Секретарь: Орлова") == {"secretary": ["Орлова"], "counted": []}


def test_a_file_tells_by_its_name_whose_minutes_it_has():
    assert day_in("Протокол 05.07.2016 (правка).docx") == date(2016, 7, 5)
    assert day_in("minutes_5-7-2016.odt") == date(2016, 7, 5)
    assert day_in("Смета 2016.xlsx") is None
    assert day_in("Протокол 32.13.2016.docx") is None
    assert names_minutes("ПРОТОКОЛ № 1.docx")
    assert not names_minutes("Смета.xlsx")
