"""The website's start page: the user's tasks, what is going on, and what comes next."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from operator import itemgetter

from bot.features.home import callbacks, dashboard_sections, my_tasks, running, standing
from bot.framework.dates import weekday_and_day
from bot.framework.feature import URGENT, Overview, Task
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Capitalised,
    Figure,
    Figures,
    Heading,
    Row,
    Screen,
    Section,
    Table,
    Text,
    lines,
    screen,
)
from bot.lib.parsing.person_names import name_to_greet

MAX_TASKS = 8
"""The start page links to "My tasks" for the rest."""
MAX_COMING_EVENTS = 4
FIGURES_PER_ROW = 3

_GREETINGS_FROM_HOUR = {
    0: Text("greeting-night"),
    5: Text("greeting-morning"),
    12: Text("greeting-afternoon"),
    18: Text("greeting-evening"),
}


def start_screen(request: Request) -> Screen:
    """Put the page together from the user's tasks and each feature's `Overview`."""
    overviews = [build(request) for build in request.app.features.overviews]
    tasks = my_tasks.list_tasks(request)
    summaries = [overview.summary for overview in overviews if overview.summary]
    blocks: list[Block] = []
    buttons = [button for overview in overviews for button in overview.buttons]
    shown_targets = [overview.question_page for overview in overviews]

    urgent = dashboard_sections.find_urgent(request)
    if urgent and urgent.source and urgent.primary_button:
        blocks.append(Section(Text("checklist"), urgent.source))
        shown_targets.append(urgent.primary_button.callback)
        summaries = summaries or [Text("home-setting-up")]
        buttons = [button.demoted() for button in buttons]
    if not request.has_permission(Permission.SEE_MEETINGS):
        blocks += standing.list_outsider_callouts(request)
    elif not summaries:
        summaries = [Text("home-quiet")]

    listed_tasks = [task for task in tasks if task.button.callback not in shown_targets]
    blocks += _task_blocks(request, listed_tasks)
    blocks += [overview.question for overview in overviews if overview.question]
    if not blocks:
        blocks.append(my_tasks.no_tasks_callout())
    blocks += _running_blocks(running.list_figures(request, overviews))

    heading = Heading(
        _greet(request),
        eyebrow=Capitalised(weekday_and_day(request, request.today)),
        summary=lines(*summaries),
    )
    page = screen(
        heading,
        *blocks,
        _aside(request, overviews),
        buttons=buttons,
        source=callbacks.ShowDashboard(),
    )
    return replace(page, task_count=len(tasks))


def _greet(request: Request) -> Text:
    last_change = max(hour for hour in _GREETINGS_FROM_HOUR if hour <= request.local_now.hour)
    greeting = _GREETINGS_FROM_HOUR[last_change]
    if not request.actor.name:
        return greeting
    return Text.of("greeting-by-name", greeting=greeting, name=name_to_greet(request.actor.name))


def _task_blocks(request: Request, tasks: Sequence[Task]) -> list[Block]:
    if not tasks:
        return []

    def to_row(task: Task) -> Row:
        row = my_tasks.task_row(request, task)
        if task.secondary_button:  # a phone hides the buttons of a row that is a link
            return row
        return replace(row, link=task.button.callback)

    listed = my_tasks.sort_tasks(tasks)
    link = None
    if len(tasks) > MAX_TASKS and request.has_permission(Permission.READ):
        listed = listed[:MAX_TASKS]
        link = Button(Text.of("page-all-rows", count=len(tasks)), callbacks.ShowTasks())
    return [Heading(Text("task-heading"), link=link), Table(listed, to_row)]


def _running_blocks(figures: Sequence[Figure]) -> list[Block]:
    if not figures:
        return []
    blocks: list[Block] = [Heading(Text("home-running"))]
    for start in range(0, len(figures), FIGURES_PER_ROW):
        blocks.append(Figures(figures[start : start + FIGURES_PER_ROW]))
    return blocks


def _aside(request: Request, overviews: Sequence[Overview]) -> Aside:
    events: list[tuple[date, Row]] = []
    for overview in overviews:
        events += overview.coming
        events += overview.closing
    events.sort(key=itemgetter(0))
    rows = [replace(row, lead=day) for day, row in events[:MAX_COMING_EVENTS]]

    blocks: list[Block] = [Table(rows, lambda row: row, caption=Text("home-coming"))]
    for overview in overviews:
        blocks += overview.aside
    for section in dashboard_sections.list_allowed(request):
        if section.position != URGENT:
            blocks.append(Section(Text(section.label), section.callback))
    return Aside(*blocks)
