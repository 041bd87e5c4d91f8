"""The axis of a timeline."""

from __future__ import annotations

from datetime import date

from hypothesis import given
from hypothesis import strategies as st

from bot.channels.web.timeline import MAX_TICKS, Axis, build_axis
from bot.framework.i18n import Language
from bot.framework.rendered import RenderedBlock, RenderedRow


def row(first: str, last: str) -> RenderedRow:
    return RenderedRow(("",), span=(first, last))


def axis_of(*rows: RenderedRow, today: str = "") -> Axis:
    axis = build_axis(RenderedBlock("table", rows=rows, today=today), Language.EN)
    assert axis
    return axis


def test_axis_has_whole_months_and_names_a_new_year() -> None:
    axis = axis_of(row("2026-11-20", "2027-02-03"), today="2026-12-31")
    assert [tick.name for tick in axis.ticks] == ["Nov", "Dec", "2027", "Feb"]
    assert axis.today == 50
    assert axis.place_bar(row("2026-11-01", "2026-11-30")) == (0, 25)


def test_today_is_not_marked_outside_the_axis() -> None:
    assert axis_of(row("2016-07-05", "2016-12-31"), today="2026-12-31").today is None


def test_rows_without_dates_need_no_axis() -> None:
    assert build_axis(RenderedBlock("table", rows=(RenderedRow(("",)),)), Language.EN) is None


@given(st.dates(date(1990, 1, 1), date(2200, 1, 1)), st.dates(date(1990, 1, 1), date(2200, 1, 1)))
def test_any_span_is_visible_on_an_axis_with_few_names(first: date, last: date) -> None:
    item = row(first.isoformat(), last.isoformat())
    axis = axis_of(item)
    start, width = axis.place_bar(item)
    assert len(axis.ticks) <= MAX_TICKS + 1
    assert start >= 0
    assert width > 1
    assert start + width <= 100.01
