"""Collecting, ordering and showing "My tasks" and the open tasks of an organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, date, datetime
from functools import partial, wraps

from bot.features.home import callbacks
from bot.features.home.views import menu_button
from bot.framework.callbacks import Callback
from bot.framework.dates import by_deadline, local_day, short_day, until_time, was_due
from bot.framework.email_links import NO_SUBJECT
from bot.framework.feature import PRIORITY_AT_RISK, Task, TaskProvider
from bot.framework.forms.draft import Draft
from bot.framework.forms.form import Form
from bot.framework.forms.services import list_resumable_drafts
from bot.framework.forms.views import delete_draft_button, resume_draft_button
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Callout,
    Capitalised,
    Heading,
    Icon,
    Marker,
    Row,
    Screen,
    StatusTone,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)

_NO_DEADLINE = datetime.max.replace(tzinfo=UTC)


def list_tasks(request: Request) -> list[Task]:
    """Return the user's open tasks from all features, in no particular order."""
    tasks: list[Task] = []
    for list_feature_tasks in request.app.features.tasks:
        tasks += list_feature_tasks(request)
    return tasks


def staff_only(provider: TaskProvider) -> TaskProvider:
    """Make a function that lists the tasks of organisers return none for anybody else."""

    @wraps(provider)
    def list_staff_tasks(request: Request) -> list[Task]:
        if not request.actor.is_organiser:
            return []
        return provider(request)

    return list_staff_tasks


def count_tasks(request: Request) -> int:
    return len(list_tasks(request))


def sort_tasks(tasks: Sequence[Task]) -> list[Task]:
    """Return tasks sorted by priority, then by deadline with undated ones last."""
    return sorted(tasks, key=lambda task: (task.priority, task.deadline or _NO_DEADLINE))


def _tasks_table(context: Context, tasks: Sequence[Task]) -> Table[Task]:
    in_chat = Table(tasks, partial(chat_row, context))
    return Table(tasks, partial(task_row, context), in_chat=in_chat)


def task_row(context: Context, task: Task) -> Row:
    """Return a task with its deadline. One that is late or at risk is amber."""
    tone: StatusTone = "neutral"
    if task.is_late or task.priority == PRIORITY_AT_RISK:
        tone = "warning"
    due: Value = None
    if task.deadline and task.deadline < context.now:
        tone = "warning"
        due = Text.of("task-late", day=short_day(context, local_day(context, task.deadline)))
    elif task.deadline:
        due = until_time(context, task.deadline)
    details = []
    if second_line := joined(task.detail, due):
        details.append(Capitalised(second_line))
    return Row(task.text, details, buttons=task.buttons, lead=task.icon, tone=tone)


def chat_row(context: Context, task: Task) -> Row:
    """Return a task as a chat lists it: a marker, a title and one detail."""
    row = task.in_chat or _default_chat_row(context, task)
    title = with_marker(task.marker or find_marker(context, task.button.callback), row.title)
    details = [Capitalised(detail) for detail in row.details if detail]
    return replace(row, title=title, details=details)


def _default_chat_row(context: Context, task: Task) -> Row:
    """Let a number open the task. A task with two ways to deal with it names both instead."""
    due: Value = None
    if task.deadline and task.deadline < context.now:
        due = was_due(context, task.deadline)
    elif task.deadline:
        due = by_deadline(context, task.deadline)
    row = Row(task.text, [joined(task.detail, due)], buttons=task.buttons)
    if task.secondary_button:
        return row
    return replace(row, link=find_link(context, task))


def find_link(context: Context, task: Task) -> Callback | None:
    """Return where a task's title or number leads. Neither names an action, so neither may act."""
    target = task.button.callback
    if target is not None:
        route = context.app.routes[type(target)]
        if route.is_read_only or route.opens_form:
            return target
    return None


def event_chat_row(context: Context, day: date, event: Row) -> Row:
    """Return one of `Overview.coming` in the same form as a task."""
    title = with_marker(find_marker(context, event.link), event.title)
    return Row(title, [joined(short_day(context, day), *event.details)], link=event.link)


def find_marker(context: Context, target: Callback | None) -> Marker | None:
    if target is None:
        return None
    return context.app.routes[type(target)].marker


def with_marker(marker: Marker | None, text: Value) -> Text:
    if marker is None:
        return Text.of("as-is", text=text)
    return Text.of("with-marker", marker=marker.value, text=text)


def draft_task(form: Form, draft: Draft) -> Task:
    """Return the task of resuming or deleting an unfinished form."""
    resume = resume_draft_button(draft)
    delete = replace(delete_draft_button(draft), label=Text("task-delete"))
    text = Text("task-draft")
    return Task(None, text, resume, delete, detail=form.title, icon=Icon.FILE, is_optional=True)


def no_tasks_callout() -> Callout:
    title = by_channel(elsewhere=Text("task-empty"))  # a chat's heading says it
    return Callout("good", title, text=Text("task-empty-hint"))


def tasks_screen(request: Request) -> Screen:
    """List the user's tasks by priority and then deadline."""
    tasks = sort_tasks(list_tasks(request))
    content = _tasks_table(request, tasks).or_if_empty(no_tasks_callout())
    count = Text.of("task-count", count=len(tasks))
    page = screen(
        Heading(by_channel(chat=count, elsewhere=Text("task-heading"))),
        content,
        buttons=[menu_button()],
        source=callbacks.ShowTasks(),
    )
    return replace(page, task_count=len(tasks))


def list_draft_tasks(request: Request) -> list[Task]:
    """Return a task for each form that the user has partly filled in."""
    forms = request.app.forms
    drafts = [draft for draft in list_resumable_drafts(request) if draft.has_changes]
    return [draft_task(forms[draft.form].form, draft) for draft in drafts]


def redraw_staff_tasks(context: Context) -> None:
    """Have the organisers' lists of tasks redrawn, since one of them may have done a task."""
    organiser_ids = context.store.organisers.list_ids()
    context.store.cards.mark_stale_for_people(NO_SUBJECT, organiser_ids, context.now)
