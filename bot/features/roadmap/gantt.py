"""The milestones as a Gantt chart, on its own screen and in a paper."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial

from bot.features.roadmap import callbacks, rules, views
from bot.features.roadmap.lateness import public_stage, stage_on_paper
from bot.features.roadmap.models import ActionItem, ActionItemStage, Milestone
from bot.framework.request import Request
from bot.framework.screen import Button, Heading, Screen, ShortDate, TableDate, Text, Value, screen
from bot.lib.charts.gantt import Gantt, GanttRow, Mark, split_into_pages

_MARKS = {
    ActionItemStage.PLANNED: Mark.AHEAD,
    ActionItemStage.SOON: Mark.UNDER_WAY,
    ActionItemStage.OVERDUE: Mark.LATE,
    ActionItemStage.REPORTED: Mark.REPORTED,
    ActionItemStage.DONE: Mark.DONE,
}
"""As on the road map's page, SOON is "in progress"."""
MARK_LABELS = {
    Mark.AHEAD: Text("gantt-ahead"),
    Mark.UNDER_WAY: Text("gantt-under-way"),
    Mark.LATE: Text("action-stage-overdue"),
    Mark.REPORTED: Text("action-stage-reported"),
    Mark.DONE: Text("action-stage-done"),
    Mark.DATE_ONLY: Text.of("as-is", text=""),
}


def mark_on_paper(milestone: Milestone, today: date) -> Mark:
    """Return the mark for a paper of the staff. It says what is late, and not what is in hand."""
    stage = stage_on_paper(milestone, today)
    if stage is None:
        return Mark.DATE_ONLY
    if stage is ActionItemStage.SOON:
        return Mark.AHEAD
    return _MARKS[stage]


def day_text(milestone: Milestone, day: date) -> Value:
    """Return a milestone's date for a narrow column: only its month, if the day is an estimate."""
    if rules.has_estimated_day(milestone):
        return ShortDate(day, "LLL y")
    return TableDate(day)


@dataclass(frozen=True)
class Schedule:
    """The pages of a chart, each of which is made only if it is asked for."""

    milestones: Sequence[Milestone]
    """Without cancelled ones. They are numbered in this order, from 1."""
    today: date
    find_mark: Callable[[ActionItem], Mark]
    find_phase: Callable[[ActionItem], Value]

    def list_pages(self) -> list[range]:
        """Return the positions of the milestones on each page."""
        titles = [_title(milestone) for milestone in self.milestones]
        phases = [self.find_phase(milestone) for milestone in self.milestones]
        return split_into_pages(titles, phases)

    def chart(self, page: range) -> Gantt[Value]:
        return Gantt(
            alt_text=Text("gantt-alt"),
            rows=tuple(self._row(position) for position in page),
            today=self.today.toordinal(),
            today_text=TableDate(self.today),
            title_header=Text("gantt-item"),
            day_header=Text("gantt-day"),
            month_names=Text("gantt-months"),
            quarter_names=Text("gantt-quarters"),
            bar_note=Text("gantt-bar"),
        )

    def _row(self, position: int) -> GanttRow[Value]:
        # Like the page, a row gives one date: with two it would tell what was reached late.
        milestone = self.milestones[position]
        day = milestone.day
        start = min(rules.start_date(milestone, self.milestones), day)
        mark = self.find_mark(milestone)
        return GanttRow(
            number=position + 1,
            title=_title(milestone),
            phase=self.find_phase(milestone),
            start=start.toordinal(),
            day=day.toordinal(),
            day_text=day_text(milestone, day),
            mark=mark,
            state=MARK_LABELS[mark],
        )


def _title(milestone: Milestone) -> str:
    return milestone.text[:1].upper() + milestone.text[1:]


def schedule_on_paper(milestones: Sequence[Milestone], today: date) -> Schedule:
    """Return the chart for a paper that only staff get, phase by phase."""
    find_mark = partial(mark_on_paper, today=today)
    return Schedule(rules.by_phase(milestones), today, find_mark, views.phase_text)


def _public_schedule(milestones: Sequence[Milestone], today: date) -> Schedule:
    """Return the chart in the road map's order. A picture gets forwarded, so nothing is late."""

    def find_mark(milestone: Milestone) -> Mark:
        stage = public_stage(milestone, today)
        return _MARKS[views.shown_stage(milestone, stage, milestones, today)]

    find_phase = partial(views.group_label, today=today)
    return Schedule(rules.in_timeline_order(milestones, today), today, find_mark, find_phase)


def chart_screen(request: Request, milestones: Sequence[Milestone], page_number: int) -> Screen:
    """Return a page of the chart, counted from 1, or the nearest page that there is."""
    schedule = _public_schedule(milestones, request.today)
    pages = schedule.list_pages()
    number = min(max(page_number, 1), len(pages))
    page = pages[number - 1]

    summary = Text("gantt-summary")
    if len(pages) > 1:
        summary = Text.of(
            "gantt-summary-of-page", first=page.start + 1, last=page.stop, total=len(milestones)
        )
    buttons = []
    if number < len(pages):
        buttons.append(Button(Text("gantt-next"), callbacks.ShowGantt(number + 1)).as_primary())
    if number > 1:
        buttons.append(Button(Text("gantt-previous"), callbacks.ShowGantt(number - 1)))
    buttons.append(Button(Text("form-back"), callbacks.ShowRoadmap()).as_back())
    return screen(
        Heading(Text("gantt-title"), summary=summary),
        schedule.chart(page),
        buttons=buttons,
        source=callbacks.ShowGantt(number),
    )
