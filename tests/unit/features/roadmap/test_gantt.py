"""The Gantt chart stays legible, whatever the number, titles and dates of the milestones."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.roadmap import views
from bot.features.roadmap.gantt import Schedule, schedule_on_paper
from bot.features.roadmap.models import ActionItem, Phase, State
from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text
from bot.lib.charts.drawing import Box, Drawing, Line, Marker, Rectangle
from bot.lib.charts.gantt import Gantt, Mark
from bot.lib.charts.stored import load_chart
from tests.support.drawings import CLEARANCE, assert_legible, list_labels, list_texts, overlap

TODAY = date(2026, 12, 29)
TITLES = (
    "Устав",
    "Матрица функциональной связанности и карта кластера",
    "Approval of the development programme and of the list of joint projects " * 4,
    "Ш" * 200,
    "От $5 🚀\x07\n汉 до $7",
    "🚀",
)
TRANSLATOR = Translator(ZoneInfo("UTC"))


def milestones_in(days: Sequence[int], title: str = "Устав") -> list[ActionItem]:
    """Return milestones of one phase that are due so many days from today."""
    return [
        ActionItem(id=number, text=title, due=TODAY + timedelta(day), phase=Phase.STRATEGY)
        for number, day in enumerate(days)
    ]


def translate(schedule: Schedule, language: Language = Language.RU) -> list[Gantt[str]]:
    def to_text(value: object) -> str:
        return TRANSLATOR.to_plain_text(Text.of("as-is", text=value), language)

    return [schedule.chart(page).translate(to_text) for page in schedule.list_pages()]


def draw(milestones: Sequence[ActionItem], language: Language = Language.RU) -> Drawing:
    [chart] = translate(schedule_on_paper(milestones, TODAY), language)
    drawing = chart.lay_out()
    check(drawing)
    return drawing


def check(drawing: Drawing) -> None:
    """Check that no label touches another one, a bar or a line, and that nothing is red."""
    assert_legible(drawing)
    boxes = [(label.text, label.box.expand(CLEARANCE)) for label in list_labels(drawing)]
    for shape in drawing.shapes:
        if isinstance(shape, Line):
            line_box = Box(*shape.points[0], *shape.points[-1]).expand(shape.width / 2)
            assert not [text for text, box in boxes if overlap(box, line_box)]
        red, green, _ = bytes.fromhex((getattr(shape, "fill", None) or shape.colour)[1:])
        assert red < 2 * green


@pytest.mark.parametrize("language", Language)
@pytest.mark.parametrize("count", [1, 2, 3, 15, 19, 20, 21, 22, 41, 100])
def test_every_milestone_is_drawn_once_and_legibly(count: int, language: Language):
    milestones = []
    for number, item in enumerate(milestones_in(range(-40, 11 * count - 40, 11))):
        changes = {"text": TITLES[number % len(TITLES)], "phase": list(Phase)[number // 15]}
        if number % 7 > 4:
            changes |= {"phase": None, "project_id": number, "project": TITLES[2]}
        milestones.append(replace(item, **changes))
    schedule = Schedule(milestones, TODAY, lambda item: list(Mark)[item.id % 5], views.phase_text)

    charts = translate(schedule, language)

    assert [row.number for chart in charts for row in chart.rows] == list(range(1, count + 1))
    for chart in charts:
        check(chart.lay_out())


def test_a_page_has_about_twenty_rows_and_never_a_single_leftover():
    for count in range(1, 101):
        pages = schedule_on_paper(milestones_in(range(count)), TODAY).list_pages()
        assert [position for page in pages for position in page] == list(range(count))
        assert all(20 <= len(page) <= 22 for page in pages[:-1])
        assert len(pages[-1]) >= min(count, 3)


@pytest.mark.parametrize("language", Language)
@pytest.mark.parametrize("span", [0, 7, 20, 33, 50, 200, 330, 400, 640, 1500, 3000, 7305, 30000])
def test_axis_is_legible_for_any_span_in_any_season(span: int, language: Language):
    for first in (*range(-370, 30, 29), -span, 5000):
        drawing = draw(milestones_in([first, first + span // 2, first + span]), language)
        markers = [shape for shape in drawing.shapes if isinstance(shape, Marker)]
        assert not {marker.shape for marker in markers} & {"left", "right"}


@pytest.mark.parametrize(
    ("span", "language", "labels"),
    [
        (7, Language.RU, {"дек 2026", "28–3", "янв 2027", "4–10", "29.12.2026"}),
        (150, Language.RU, {"2026", "дек", "2027", "янв", "май"}),
        (150, Language.EN, {"Dec", "May", "29 Dec 2026"}),
        (500, Language.RU, {"2026", "IV кв.", "2027", "I кв."}),
        (500, Language.EN, {"Q4", "Q1"}),
        (1500, Language.RU, {"2026", "2027", "2031"}),
        (7305, Language.RU, {"2025", "2030", "2045"}),
    ],
)
def test_axis_names_weeks_months_quarters_or_years(span: int, language: Language, labels: set[str]):
    assert labels <= set(list_texts(draw(milestones_in([1, span // 2, span]), language)))


@pytest.mark.parametrize(("far_day", "shape"), [(-4400, "left"), (9000, "right")])
def test_one_far_off_date_squeezes_no_other_bars(far_day: int, shape: str):
    drawing = draw(milestones_in([far_day, 20, 50, 110]))

    assert {"янв", "фев", f"{TODAY + timedelta(far_day):%d.%m.%Y}"} <= set(list_texts(drawing))
    assert [each.shape for each in drawing.shapes if isinstance(each, Marker)].count(shape) == 1


def test_far_off_dates_at_both_ends_are_left_out():
    assert {"янв", "фев"} <= set(list_texts(draw(milestones_in([-4400, 20, 50, 110, 9999]))))


@pytest.mark.parametrize("first", [-2000, 2000])
def test_axis_does_not_stretch_to_a_distant_today(first: int):
    texts = list_texts(draw(milestones_in([first, first + 30, first + 60])))

    assert not {"29.12.2026", "2026"} & set(texts)


def test_legend_explains_only_what_is_drawn():
    words = {"выполнено", "в плане", "срок прошёл", "в работе", "есть отчёт"}
    assert words & set(list_texts(draw(milestones_in([3, 60])))) == {"в плане"}

    [item] = milestones_in([60])
    drawing = draw([replace(item, state=State.DONE, done_on=TODAY)])
    assert list_texts(drawing).count("выполнено") == 2
    assert not any(isinstance(shape, Rectangle) and shape.is_bar for shape in drawing.shapes)
    assert "полоса" not in str(list_texts(drawing))


def test_estimated_day_is_given_only_as_a_month():
    [item] = milestones_in([-50])
    item = replace(item, code="register", state=State.DONE, done_on=item.due, published_on=TODAY)

    texts = list_texts(draw([item], Language.EN))

    assert "Nov 2026" in texts
    assert "9 Nov 2026" not in texts


def test_chart_is_restored_from_a_queued_message():
    [chart] = translate(schedule_on_paper(milestones_in([-3, 60]), TODAY))

    restored = load_chart(json.loads(json.dumps(chart, default=vars)))

    assert restored is not None
    assert restored.content_hash() == chart.content_hash()
