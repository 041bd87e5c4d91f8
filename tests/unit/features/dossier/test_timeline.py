"""The Gantt charts of the dossier."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from bot.features.dossier.timeline import draw_pages
from bot.features.roadmap.models import ActionItem, Phase

START = date(2026, 1, 15)


def monthly(count: int) -> list[ActionItem]:
    return [
        ActionItem(text="Step", due=START + timedelta(days=30 * index), phase=Phase.STRATEGY)
        for index in range(count)
    ]


@pytest.mark.parametrize(
    ("count", "lengths"), [(0, []), (1, [1]), (14, [14]), (15, [7, 8]), (40, [13, 13, 14])]
)
def test_every_milestone_is_drawn_once_under_its_number(count: int, lengths: list[int]):
    pages = list(draw_pages(monthly(count), START))

    assert [len(page.bars) for page in pages] == lengths
    labels = [bar.label for page in pages for bar in page.bars]
    assert labels == [f"{number}. Step" for number in range(1, count + 1)]


def test_a_report_made_years_later_keeps_the_axis_of_its_period():
    [chart] = draw_pages(monthly(12), date(2031, 3, 1))

    assert chart.marker is None
    assert {date.fromordinal(line.position).year for line in chart.grid} == {2026}
