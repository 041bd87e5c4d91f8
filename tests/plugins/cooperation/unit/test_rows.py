"""Reading the rows of a pasted table of links."""

from __future__ import annotations

import pytest

from bot.features.people.models import Organisation, OrganisationDetails, OrganisationStatus
from bot.features.roadmap.rows import split_table
from bot.plugins.cooperation.rows import Names, read_rows

ALPHA, BETA, GAMMA, GAMMA_PLUS, DELTA_LLC, DELTA_JSC = range(6)
NAMES = Names(
    Organisation(
        id_, OrganisationDetails(short_name=name, full_name=name), OrganisationStatus.VOTES
    )
    for id_, name in enumerate(
        ["ООО «Альфа»", "АО «Бета-Мед»", "Гамма", "Гамма Плюс", "ООО «Дельта»", "АО «Дельта»"]
    )
)


def read(text: str) -> list[tuple[object, ...] | None]:
    return [
        row and (row.supplier.id, row.customer.id, *row.cells)
        for _line, row in read_rows(split_table(text), NAMES)
    ]


@pytest.mark.parametrize(
    "text",
    [
        "ООО «Альфа»\tАО «Бета-Мед»\tтара, плёнка",
        "1\tАльфа\tБета-Мед\tтара, плёнка",
        "Альфа | тара, плёнка | Бета-Мед",
        "2. альфа — бета-мед — тара, плёнка",
        "Альфа → Бета-Мед: тара, плёнка",
        "Альфа;Бета-Мед;тара, плёнка",
        '3 ООО "Альфа" АО "Бета-Мед" тара, плёнка',
        "№\tПоставщик\tПолучатель\tПредмет\nАльфа\tБета-Мед\tтара, плёнка",
        "Покупатель Поставщик Что\nБета-Мед Альфа тара, плёнка",
    ],
)
def test_row_is_read_however_its_cells_are_divided(text: str) -> None:
    assert read(text) == [(ALPHA, BETA, "тара, плёнка")]


@pytest.mark.parametrize(
    "text",
    [
        "Альфа | Бета | тара",
        "Алфа | Бета-Мед | тара",
        "АО «Альфа» | Бета-Мед | тара",
        "Альфа | Дельта | тара",
        "Альфа | Альфа | тара",
        "Альфа | Бета-Мед",
        "Альфа | Бета-Мед | Гамма | тара",
        "Альфа Гамма Плюс тара",
        "Бета-Мед «Альфа Сервис» тара",
        "Бета-Мед — Альфа Сервис — тара",
        "ООО | ООО | тара",
        "—",
    ],
)
def test_line_without_two_exact_names_and_a_subject_is_left_out(text: str) -> None:
    assert read(text) == [None]


def test_legal_form_and_quotation_marks_tell_similar_names_apart() -> None:
    assert read("АО Дельта «Гамма Плюс» тара") == [(DELTA_JSC, GAMMA_PLUS, "тара")]
