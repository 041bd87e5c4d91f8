"""The words of an organiser's weekly note: a summary of "My tasks" and of the start page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from operator import itemgetter

from bot.features.home import callbacks, my_tasks, running
from bot.framework.callbacks import Callback
from bot.framework.dates import local_day, short_day, weekday_and_day
from bot.framework.feature import NEAR_FUTURE, Overview, Task
from bot.framework.records.declaration import type_of
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Button,
    Callout,
    Capitalised,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    joined,
    lines,
    screen,
)

MAX_OTHER_TASKS = 5
MAX_EVENTS = 3
MAX_COUNTS = 5
"""Together, the three lists fill at most three rows of numbered buttons in the chat."""


def placeholder() -> Screen:
    """Return what is queued in place of a note. It is sent only if writing the note fails."""
    return screen(
        Heading(Text("note-title")), Text("note-placeholder"), buttons=[_all_tasks_button()]
    )


def build_note(request: Request) -> Screen | None:
    """Return the user's note, or None if no task is pressing and no event is near."""
    overviews = [build(request) for build in request.app.features.overviews]
    pressing = []
    others = []
    for task in my_tasks.sort_tasks(my_tasks.list_tasks(request)):
        is_far_off = task.deadline is not None and task.deadline > request.now + NEAR_FUTURE
        if task.is_optional or is_far_off:
            others.append(task)
        else:
            pressing.append(task)
    events = _list_events(request, overviews, pressing)

    if pressing:
        title = Text.of("note-task-count", count=len(pressing) + len(others))
        opening = Text("note-start-with-task")
        first = _task_row(request, pressing[0])
        main_button = pressing[0].button
        others = pressing[1:] + others
    elif events:
        title = Text.of("note-event-count", count=len(events))
        opening = Text("note-start-with-event")
        day, event = events.pop(0)
        first = replace(event, details=[joined(short_day(request, day), *event.details)])
        main_button = Button(Text("record-open"), event.link)
    else:
        return None

    # One table, so that the chat's numbered buttons count through all three groups.
    rows = _list_task_rows(request, others)
    rows += _list_event_rows(events)
    rows += _list_count_rows(request, overviews)
    eyebrow = Text.of("note-eyebrow", day=weekday_and_day(request, request.today))
    subject = Text.of("note-subject", summary=title)
    note = screen(
        Heading(Capitalised(title), eyebrow=eyebrow),
        opening,
        Callout("neutral", first.title, text=lines(*first.details)),
        Table(rows, lambda row: row),
        Aside(Text("note-why")),
        buttons=[main_button.as_leading(), _all_tasks_button()],
    )
    return replace(note, email_subject=subject, is_email_signed=False)


def _all_tasks_button() -> Button:
    return Button(Text("menu-tasks"), callbacks.ShowTasks())


def _list_events(
    request: Request, overviews: Sequence[Overview], tasks: Sequence[Task]
) -> list[tuple[date, Row]]:
    """Return the near events by day, except those to which one of these tasks leads."""
    task_targets = [task.button.callback for task in tasks]
    events = []
    for overview in overviews:
        for day, row in overview.coming:
            if day <= request.today + NEAR_FUTURE and row.link not in task_targets:
                events.append((day, row))
    return sorted(events, key=itemgetter(0))


def _task_row(request: Request, task: Task) -> Row:
    if task.has_confidential_detail:
        task = replace(task, detail=None)
    row = my_tasks.task_row(request, task)
    return replace(row, buttons=(), lead=None, link=_link_of(request, task))


def _link_of(request: Request, task: Task) -> Callback:
    """Return where a task's title leads. It does not name the action, so it must not perform it."""
    target = task.button.callback
    if target is not None:
        route = request.app.routes[type(target)]
        if route.is_read_only or route.opens_form:
            return target
    return callbacks.ShowTasks()


def _choose_tasks(tasks: Sequence[Task]) -> list[Task]:
    """Return the tasks to list, in their order.

    Each kind gets a place before any gets a second one, or a hundred applications would hide the
    minutes. Tasks are of one kind if they have the same locale key and icon.
    """
    seen_kinds = set()
    first_of_kind = []
    repeated = []
    for position, task in enumerate(tasks):
        kind = (task.text.key, task.icon)
        if kind in seen_kinds or task.is_optional:
            repeated.append(position)
        else:
            first_of_kind.append(position)
        seen_kinds.add(kind)
    chosen = (first_of_kind + repeated)[:MAX_OTHER_TASKS]
    return [tasks[position] for position in sorted(chosen)]


def _list_task_rows(request: Request, tasks: Sequence[Task]) -> list[Row]:
    rows = [_task_row(request, task) for task in _choose_tasks(tasks)]
    if len(tasks) > len(rows):
        more = Text.of("note-more-tasks", count=len(tasks) - len(rows))
        rows.append(Row(more, link=callbacks.ShowTasks()))
    return [replace(row, group=Text("note-other-tasks")) for row in rows]


def _list_event_rows(events: Sequence[tuple[date, Row]]) -> list[Row]:
    rows = [replace(row, lead=day) for day, row in events[:MAX_EVENTS]]
    if len(events) > len(rows):
        rows.append(Row(Text.of("note-more-events", count=len(events) - len(rows))))
    return [replace(row, group=Text("home-coming")) for row in rows]


def _list_count_rows(request: Request, overviews: Sequence[Overview]) -> list[Row]:
    """Say how many have answered each open request, and by when the others should."""
    deadlines: dict[Callback | None, Text] = {}
    for turnout in request.store.responses.list_turnouts(request.now):
        page = type_of(request, turnout.subject).show(turnout.subject_id)
        day = short_day(request, local_day(request, turnout.due_at))
        deadlines[page] = Text.of("note-until", day=day)

    figures = running.list_figures(request, overviews)
    rows = []
    for figure in figures[:MAX_COUNTS]:
        count = Text.of("note-count", number=figure.number, unit=figure.unit)
        detail = joined(count, deadlines.get(figure.link), figure.note)
        rows.append(Row(figure.label, [detail], link=figure.link))
    if len(figures) > len(rows):
        rows.append(Row(Text("note-more-counts")))
    return [replace(row, group=Text("note-answers")) for row in rows]
