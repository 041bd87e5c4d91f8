"""Fitting the names of organisations into the boxes of the map."""

from __future__ import annotations

import pytest

from bot.lib.charts.text import REGULAR
from bot.plugins.cooperation.cluster_map.names import fit_names
from bot.plugins.cooperation.cluster_map.plan import TEXT_WIDTH

LONG = "Научно-производственное объединение медицинского приборостроения и материалов"


@pytest.mark.parametrize(
    ("name", "shown"),
    [
        ("ООО «Обь-Имплант»", "Обь-Имплант"),
        ('ООО "Обь-Имплант"', "Обь-Имплант"),
        ("АО «НПО «Медлуч»", "НПО «Медлуч»"),
        ("Фонд «КМИ»", "Фонд «КМИ»"),
        ("Daisy LLC", "Daisy LLC"),
        ("汉字", "…"),
    ],
)
def test_name_loses_its_legal_form_if_enough_is_left(name: str, shown: str):
    assert fit_names([name], TEXT_WIDTH, 2) == {name: [shown]}


@pytest.mark.parametrize("max_lines", [1, 2, 3])
@pytest.mark.parametrize(
    "names",
    [
        ["ООО «Обь-Имплант»", "АО «Обь-Имплант»"],
        ["АО «Обь-Имплант», филиал в Томске", "АО «Обь-Имплант», филиал в Омске"],
        [f"{LONG} № {number}" for number in range(120)],
        [f"{LONG} № {number} {LONG}" for number in range(12)],
        [f"ООО «{LONG} {end}»" for end in ("Север", "Северо-Запад", "Юг")],
        [LONG, f"{LONG} Сибири"],
        ["Ш" * 80 + end for end in "АБ"],
    ],
)
def test_names_that_would_shorten_alike_stay_different(names: list[str], max_lines: int):
    fitted = fit_names(names, TEXT_WIDTH, max_lines).values()
    assert len({tuple(lines) for lines in fitted}) == len(names)
    for lines in fitted:
        assert len(lines) <= max_lines
        assert max(map(REGULAR.measure, lines)) <= TEXT_WIDTH
