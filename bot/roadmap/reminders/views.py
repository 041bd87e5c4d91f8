"""Milestone reminders and task list entries."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, time, tzinfo

from bot.roadmap import callbacks
from bot.roadmap.milestones.rules import Milestone, ReportKind
from bot.roadmap.milestones.views import (
    milestone_button,
    milestone_line,
    milestone_text,
    report_buttons,
    roadmap_button,
)
from bot.ui.feature import Task
from bot.ui.screen import Button, Screen, Text, button_rows, date_with_weekday, screen

MAX_DIGEST_MILESTONES = 16
END_OF_DAY = time(23, 59)


def reminder_notice(
    milestone: Milestone, owner_name: str, *, today: date, may_report: bool
) -> Screen:
    """Say that a milestone is due soon, today or overdue; `may_report` adds report buttons."""
    text = milestone_text(
        f"reminder-{_urgency(milestone, today)}",
        milestone,
        due=date_with_weekday(milestone.due),
        days=abs((milestone.due - today).days),
        responsible=owner_name,
    )
    buttons = report_buttons(milestone) if may_report else []
    return screen(text, buttons=[*buttons, [milestone_button(milestone), roadmap_button()]])


def reminder_digest(milestones: Sequence[Milestone], *, today: date) -> Screen:
    """Build one reminder that lists up to MAX_DIGEST_MILESTONES, earliest due first."""
    earliest = sorted(milestones, key=lambda milestone: milestone.due)[:MAX_DIGEST_MILESTONES]
    lines = tuple(milestone_line(milestone, today=today) for milestone in earliest)
    omitted_count = len(milestones) - len(lines)
    omitted_note = [Text.of("reminder-more", count=omitted_count)] if omitted_count else []
    buttons = button_rows([milestone_button(milestone) for milestone in earliest])
    heading = Text.of("reminder-summary", count=len(milestones), lines=lines)
    return screen(heading, *omitted_note, buttons=[*buttons, [roadmap_button()]])


def _urgency(milestone: Milestone, today: date) -> str:
    days = (milestone.due - today).days
    if days == 0:
        return "today"
    return "soon" if days > 0 else "overdue"


def milestone_task(milestone: Milestone, *, zone: tzinfo) -> Task:
    """Return the owner's task for a milestone, due at the end of its due date."""
    deadline = datetime.combine(milestone.due, END_OF_DAY, zone)
    text = milestone_text("task-milestone", milestone)
    return Task(deadline, text, milestone_button(milestone))


def review_task(milestone: Milestone, kind: ReportKind, *, zone: tzinfo) -> Task:
    """Return an organiser's task to review a pending report of this kind."""
    deadline = datetime.combine(milestone.due, END_OF_DAY, zone)
    text = Text.of(f"task-report-{kind}", number=milestone.id)
    return Task(deadline, text, milestone_button(milestone))


def overdue_summary_tasks(milestones: Sequence[Milestone], *, zone: tzinfo) -> list[Task]:
    """Return a single task that covers all these overdue milestones; [] if there are none."""
    if not milestones:
        return []
    first = min(milestones, key=lambda milestone: milestone.due)
    deadline = datetime.combine(first.due, END_OF_DAY, zone)
    text = milestone_text("task-overdue", first, count=len(milestones))
    label = Text.of("roadmap-tab-overdue", count=len(milestones))
    show_all = Button(label, callbacks.ShowRoadmap(callbacks.RoadmapView.OVERDUE, 0))
    return [Task(deadline, text, show_all if len(milestones) > 1 else milestone_button(first))]
