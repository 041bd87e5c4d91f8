"""Milestone reminders and task list entries."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, time, tzinfo

from bot.roadmap import callbacks
from bot.roadmap.milestones.rules import Kind, Milestone
from bot.roadmap.milestones.views import (
    line_of,
    open_button,
    report_buttons,
    roadmap_button,
    titled,
)
from bot.ui.feature import Task
from bot.ui.screen import Button, Screen, Text, dated, in_rows, screen

MOST_IN_SUMMARY = 16
END_OF_DAY = time(23, 59)


def reminder(milestone: Milestone, responsible: str, *, today: date, may_report: bool) -> Screen:
    """Say that a milestone is due soon, today or overdue; `may_report` adds report buttons."""
    text = Text.of(
        f"reminder-{_when(milestone, today)}",
        number=milestone.id,
        title=titled(milestone),
        due=dated(milestone.due),
        days=abs((milestone.due - today).days),
        responsible=responsible,
    )
    buttons = report_buttons(milestone) if may_report else []
    return screen(text, buttons=[*buttons, [open_button(milestone), roadmap_button()]])


def summary(milestones: Sequence[Milestone], *, today: date) -> Screen:
    """Build one reminder that lists several milestones, earliest due first."""
    shown = sorted(milestones, key=lambda m: m.due)[:MOST_IN_SUMMARY]
    lines = tuple(line_of(m, today=today) for m in shown)
    more = len(milestones) - len(lines)
    rest = [Text.of("reminder-more", count=more)] if more else []
    buttons = in_rows([open_button(m) for m in shown])
    head = Text.of("reminder-summary", count=len(milestones), lines=lines)
    return screen(head, *rest, buttons=[*buttons, [roadmap_button()]])


def _when(milestone: Milestone, today: date) -> str:
    days = (milestone.due - today).days
    if days == 0:
        return "today"
    return "soon" if days > 0 else "overdue"


def due_row(milestone: Milestone, *, zone: tzinfo) -> Task:
    """Return the owner's task for a milestone, due at the end of its due date."""
    until = datetime.combine(milestone.due, END_OF_DAY, zone)
    text = Text.of("desk-milestone", number=milestone.id, title=titled(milestone))
    return Task(until, text, open_button(milestone))


def report_row(milestone: Milestone, kind: Kind, *, zone: tzinfo) -> Task:
    """Return an organiser's task to review a pending report of this kind."""
    until = datetime.combine(milestone.due, END_OF_DAY, zone)
    return Task(until, Text.of(f"desk-report-{kind}", number=milestone.id), open_button(milestone))


def overdue_row(milestones: Sequence[Milestone], *, zone: tzinfo) -> list[Task]:
    """Return a single task that covers all these overdue milestones; [] if there are none."""
    if not milestones:
        return []
    first = min(milestones, key=lambda m: m.due)
    until = datetime.combine(first.due, END_OF_DAY, zone)
    text = Text.of("desk-overdue", count=len(milestones), number=first.id, title=titled(first))
    every = Text.of("roadmap-tab-overdue", count=len(milestones))
    show = Button(every, callbacks.OpenRoadmap(callbacks.View.OVERDUE, 0))
    return [Task(until, text, show if len(milestones) > 1 else open_button(first))]
