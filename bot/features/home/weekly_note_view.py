"""The words of an organiser's weekly note: a summary of "My tasks" and of the start page."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from dataclasses import replace
from datetime import date
from operator import itemgetter
from typing import TypeVar

from bot.features.home import callbacks, my_tasks, running
from bot.framework.callbacks import Callback
from bot.framework.dates import local_day, short_day, weekday_and_day
from bot.framework.feature import NEAR_FUTURE, Overview, Task
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Turnout
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Figure,
    Folded,
    Heading,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    by_channel,
    describe_rest,
    joined,
    lines,
    screen,
)

T = TypeVar("T")
Event = tuple[date, Row]
"""A meeting, a milestone or an expected signature, with its day."""

EMAIL_LIST_LENGTH = 10
"""How many tasks an email lists, and how many events and counts of answers."""
CHAT_ROWS = 4
"""How many tasks and events a chat numbers. It folds the others."""
MAX_KINDS = 9
"""A list grows beyond its length to show one thing of each kind, but no further than this."""


def placeholder() -> Screen:
    """Return what is queued in place of a note. It is sent only if writing the note fails."""
    return screen(
        Heading(Text("note-title")), Text("note-placeholder"), buttons=[_all_tasks_button()]
    )


def build_note(request: Request) -> Screen | None:
    """Return the user's note, or None if no task is pressing and no event is near."""
    overviews = [build(request) for build in request.app.features.overviews]
    tasks = _list_pressing_tasks(request)
    events = _list_events(request, overviews, tasks)
    chat_blocks = _list_chat_blocks(request, tasks, events)

    if tasks:
        title = Text.of("note-task-count", count=len(tasks))
        chat_title = Text.of("task-count", count=len(tasks))
        opening = Text("note-start-with-task")
        task = tasks.pop(0)
        first = _task_row(request, task)
        main_button = task.button
    elif events:
        title = Text.of("note-event-count", count=len(events))
        chat_title = title
        opening = Text("note-start-with-event")
        day, event = events.pop(0)
        first = replace(event, details=[joined(short_day(request, day), *event.details)])
        main_button = Button(Text("record-open"), event.link)
    else:
        return None

    eyebrow = Text.of("note-eyebrow", day=weekday_and_day(request, request.today))
    subject = Text.of("note-subject", summary=title)
    note = screen(
        Heading(Capitalised(by_channel(chat=chat_title, elsewhere=title)), eyebrow=eyebrow),
        ChatOnly(*chat_blocks),
        NotInChat(
            opening,
            Callout("neutral", first.title, text=lines(*first.details)),
            _build_table(request, tasks, events, running.list_figures(request, overviews)),
        ),
        Aside(Text("note-why")),
        buttons=[main_button.as_primary().not_in_chat(), _all_tasks_button()],
    )
    return note.amend_email(subject=subject, is_signed=False)


def _all_tasks_button() -> Button:
    return Button(Text("menu-tasks"), callbacks.ShowTasks())


def _list_chat_blocks(
    request: Request, tasks: Sequence[Task], events: Sequence[Event]
) -> list[Block | None]:
    """Return the top of "My tasks", then the events. Further ones are named in the fold."""
    rows = []
    for task in _choose(tasks, _kind_of_task, CHAT_ROWS):
        row = my_tasks.chat_row(request, task)
        if task.has_confidential_detail:
            row = replace(row, details=())
        rows.append(replace(row, link=row.link or callbacks.ShowTasks(), buttons=()))
    rest = describe_rest("task-more", len(tasks), shown=len(rows))
    for day, event in _choose(events, _kind_of_event, CHAT_ROWS):
        row = my_tasks.event_chat_row(request, day, event)
        rows.append(replace(row, group=Text("home-coming")))
    return [
        Table(rows[:CHAT_ROWS], lambda row: row),
        Folded(Table(rows[CHAT_ROWS:], lambda row: replace(row, link=None))),
        rest,
    ]


def _build_table(
    request: Request, tasks: Sequence[Task], events: Sequence[Event], figures: Sequence[Figure]
) -> Table[Row]:
    """Return the email's three groups: tasks, events and counts of answers."""
    turnouts = _load_turnouts(request)
    rows = _list_task_rows(request, tasks)
    rows += _list_event_rows(events)
    for figure in figures[:EMAIL_LIST_LENGTH]:
        rows.append(_count_row(request, figure, turnouts.get(figure.link)))
    return Table(rows, lambda row: row)


def _list_pressing_tasks(request: Request) -> list[Task]:
    """Return the user's tasks, most urgent first, without drafts and distant deadlines."""
    pressing = []
    for task in my_tasks.sort_tasks(my_tasks.list_tasks(request)):
        is_far_off = task.deadline is not None and task.deadline > request.now + NEAR_FUTURE
        if not task.is_optional and not is_far_off:
            pressing.append(task)
    return pressing


def _list_events(
    request: Request, overviews: Sequence[Overview], tasks: Sequence[Task]
) -> list[Event]:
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
    if task.advice:
        row = replace(row, details=[*row.details, task.advice])
    link = my_tasks.find_link(request, task) or callbacks.ShowTasks()
    return replace(row, buttons=(), lead=None, link=link)


def _choose(items: Sequence[T], find_kind: Callable[[T], Hashable], length: int) -> list[T]:
    """Return the items to list, in their order: the first of each kind, and more up to `length`.

    Otherwise a hundred applications would hide the minutes, and three milestones a meeting.
    """
    first_of_kind: dict[Hashable, int] = {}
    for position, item in enumerate(items):
        first_of_kind.setdefault(find_kind(item), position)
    chosen = set(list(first_of_kind.values())[:MAX_KINDS])
    for position in range(len(items)):
        if len(chosen) >= length:
            break
        chosen.add(position)
    return [items[position] for position in sorted(chosen)]


def _kind_of_task(task: Task) -> Hashable:
    return task.text.key, task.icon, task.is_late


def _kind_of_event(event: Event) -> Hashable:
    _day, row = event
    return type(row.link).__name__


def _list_task_rows(request: Request, tasks: Sequence[Task]) -> list[Row]:
    rows = [_task_row(request, task) for task in _choose(tasks, _kind_of_task, EMAIL_LIST_LENGTH)]
    if len(tasks) > len(rows):
        more = Text.of("note-more-tasks", count=len(tasks) - len(rows))
        rows.append(Row(more, link=callbacks.ShowTasks()))
    return [replace(row, group=Text("note-other-tasks")) for row in rows]


def _list_event_rows(events: Sequence[Event]) -> list[Row]:
    rows = [
        replace(row, lead=day) for day, row in _choose(events, _kind_of_event, EMAIL_LIST_LENGTH)
    ]
    if len(events) > len(rows):
        rows.append(Row(Text.of("note-more-events", count=len(events) - len(rows))))
    return [replace(row, group=Text("home-coming")) for row in rows]


def _load_turnouts(request: Request) -> dict[Callback | None, Turnout]:
    """Return the turnout of each open request, by its page."""
    turnouts: dict[Callback | None, Turnout] = {}
    for turnout in request.store.responses.list_turnouts(request.now):
        page = type_of(request, turnout.subject).show(turnout.subject_id)
        turnouts[page] = turnout
    return turnouts


def _count_row(request: Request, figure: Figure, turnout: Turnout | None) -> Row:
    """Say how many have answered an open request, and by when the others should."""
    row = Row(figure.label, link=figure.link, group=Text("note-answers"))
    if turnout is None:
        count = Text.of("note-count", number=figure.number, unit=figure.unit)
        return replace(row, details=[joined(count, figure.note)])
    # The turnout stands in the left column, and the figure's own total would contradict it.
    until = Text.of("note-until", day=short_day(request, local_day(request, turnout.due_at)))
    detail = joined(figure.without_total, until, figure.note)
    label = Text.of("email-count", done=turnout.answered, total=turnout.total)
    return replace(row, details=[detail], email_label=label)
