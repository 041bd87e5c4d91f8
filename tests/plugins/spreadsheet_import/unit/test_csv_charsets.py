"""A CSV file reads the same in whichever charset it was saved."""

from __future__ import annotations

from random import Random

import pytest

from bot.plugins.spreadsheet_import.reading.sheets import read_sheets

ORGANISATIONS = (
    *("ООО «Ромашка»", 'АО "Вектор"', "ООО Лад", "ФГБОУ ВО НГТУ", "ИП Яковлев", "Завод № 5"),
    *("НПО «Обь» — филиал", "Министерство экономики", "ЗАО СИБИРЬ", "ООО «МедТехИнвест»"),
)
PEOPLE = ("Иванов Иван Ильич", "Петрова А. С.", "Ёлкин Пётр", "Юлия Шмидт", "СИДОРОВ О.П.")


def assert_read_back(rows: list[tuple[str, ...]], charset: str) -> None:
    """A character that the charset lacks is saved as "?", as Excel does."""
    content = "\r\n".join(map(";".join, rows)).encode(charset, "replace")
    saved = [tuple(line.split(";")) for line in content.decode(charset).splitlines()]
    assert [cells for _, cells in read_sheets(content)[""]] == saved


def english_list(name: str, row_count: int) -> list[tuple[str, ...]]:
    rows = [(f"Acme {n} Ltd", "John Smith", f"john{n}@acme.example") for n in range(row_count)]
    rows.insert(row_count // 3, (name, "Tom Brown", "tom@lad.example"))
    return [("Organisation", "Contact", "Email"), *rows]


@pytest.mark.parametrize("charset", ["utf-8", "utf-16", "cp1251", "cp866", "mac_cyrillic"])
def test_small_russian_lists(charset: str) -> None:
    random = Random(1)
    for _ in range(50):
        rows: list[tuple[str, ...]] = [("Название", "Руководитель")]
        for _ in range(random.randint(1, 10)):
            rows.append((random.choice(ORGANISATIONS), random.choice(PEOPLE)))
        assert_read_back(rows, charset)


@pytest.mark.parametrize("charset", ["utf-8", "cp1252"])
@pytest.mark.parametrize("row_count", [1, 60, 400])
@pytest.mark.parametrize("name", ["Müller GmbH", "Société Générale", "O’Brien – West", "Škoda"])
def test_english_list_with_one_accented_name(name: str, row_count: int, charset: str) -> None:
    assert_read_back(english_list(name, row_count), charset)


@pytest.mark.parametrize("row_count", [1, 60, 400])
@pytest.mark.parametrize("name", ["ООО «Ромашка»", "Министерство экономики"])
def test_english_list_with_one_russian_name(name: str, row_count: int) -> None:
    assert_read_back(english_list(name, row_count), "cp1251")
