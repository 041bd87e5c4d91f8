"""The roadmap screen and its summary."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from bot.home.menu.views import menu_button
from bot.people.models import Organisation
from bot.roadmap import callbacks
from bot.roadmap.milestones import rules as milestones_rules
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus
from bot.roadmap.milestones.views import (
    MILESTONE_COLUMNS,
    follow_up_button,
    milestones_table,
    numbered_title,
    phase_text,
    status_badge,
)
from bot.roadmap.overview import rules
from bot.roadmap.overview.chart import roadmap_chart
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Progress,
    Row,
    Screen,
    Status,
    Table,
    Text,
    screen,
)

MAX_NEXT_MILESTONES = 3


def roadmap_screen(
    milestones: Sequence[Milestone],
    get_owner: Callable[[int], Organisation],
    *,
    today: date,
    may_plan: bool,
    may_follow_up: bool,
) -> Screen:
    """Show the progress, the timeline and all milestones, the most urgent first."""

    def to_row(milestone: Milestone) -> Row:
        owner = get_owner(milestone.organisation_id).details.short_name
        cells = (milestone.due, status_badge(milestone, today), owner, phase_text(milestone))
        return Row(numbered_title(milestone), cells, callbacks.ShowMilestone(milestone.id))

    overdue = milestones_rules.overdue_milestones(milestones, today)
    columns = (*MILESTONE_COLUMNS, "table-owner", "table-phase")
    has_template = any(milestone.code for milestone in milestones)
    planning_buttons = [
        Button(Text("roadmap-new"), callbacks.ChooseNewMilestoneOwner()).as_primary(),
        None if has_template else Button(Text("roadmap-template"), callbacks.StartTemplate()),
        Button(Text("briefing-button"), callbacks.DownloadBriefing()),
    ]
    return screen(
        Heading(Text("roadmap")),
        _progress_facts(milestones, today) if milestones else Text("roadmap-empty"),
        _goal_text(milestones, today),
        roadmap_chart(milestones, today) if milestones else None,
        Table(rules.by_urgency(milestones), to_row, columns),
        buttons=[
            follow_up_button() if overdue and may_follow_up else None,
            *(planning_buttons if may_plan else []),
            menu_button(),
        ],
        source=callbacks.ShowRoadmap(),
    )


def progress_screen(milestones: Sequence[Milestone], *, today: date) -> Screen:
    """Summarise the roadmap for the dashboard."""
    return screen(
        Heading(Text("roadmap")),
        _progress_facts(milestones, today),
        milestones_table(rules.unfinished(milestones)[:MAX_NEXT_MILESTONES], today),
        buttons=[Button(Text("roadmap-all"), callbacks.ShowRoadmap()), menu_button()],
        source=callbacks.ShowRoadmapProgress(),
    )


def _progress_facts(milestones: Sequence[Milestone], today: date) -> Facts:
    done, total = rules.count_done(milestones), len(milestones)
    progress = Progress(Text.of("doc-done-of", done=done, planned=total), done, total)
    overdue = milestones_rules.overdue_milestones(milestones, today)
    return Facts(
        {
            "roadmap-done": progress,
            "roadmap-overdue": Status(len(overdue), "bad") if overdue else None,
        }
    )


def _goal_text(milestones: Sequence[Milestone], today: date) -> Text | None:
    goal = rules.find_final_milestone(milestones)
    if goal is None:
        return None
    if goal.status is MilestoneStatus.DONE:
        return Text.of("roadmap-goal-reached", day=goal.done_on) if goal.done_on else None
    days = (goal.due - today).days
    key = "roadmap-goal" if days >= 0 else "roadmap-goal-late"
    return Text.of(key, days=abs(days), day=goal.due)
