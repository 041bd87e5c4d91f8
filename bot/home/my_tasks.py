"""Collecting, ordering and showing "My tasks" and the open tasks of an organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from itertools import count

from bot.home import callbacks
from bot.home.menu.views import menu_button
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, MenuEntry, Route, Task
from bot.ui.forms.engine import Draft, Form, step_progress
from bot.ui.forms.services import list_resumable_drafts
from bot.ui.forms.views import delete_draft_button, resume_draft_button
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text, screen

MAX_LISTED_TASKS = 12
_NO_DEADLINE = datetime.max.replace(tzinfo=UTC)


def sort_tasks(tasks: Sequence[Task]) -> list[Task]:
    """Return tasks sorted by priority, then by deadline with undated ones last."""
    return sorted(tasks, key=lambda task: (task.priority, task.deadline or _NO_DEADLINE))


def tasks_screen(tasks: Sequence[Task], *, now: datetime, is_digest: bool = False) -> Screen:
    """Return "My tasks" or the weekly digest: the 12 most urgent, and a count of the rest."""
    if not tasks:
        return screen(Text("task-empty"), buttons=[[menu_button()]])
    listed = _number_duplicates(sort_tasks(tasks)[:MAX_LISTED_TASKS])
    lines = tuple(_task_line(task, now) for task in listed)
    result = screen(Text.of("task-week" if is_digest else "task-heading", lines=lines))
    if len(tasks) > len(listed):
        result = result.append(Text.of("task-more", count=len(tasks) - len(listed)))
    return result.append_buttons(*(task.buttons for task in listed), [menu_button()])


def with_tasks(base: Screen, tasks: Sequence[Task], *, now: datetime) -> Screen:
    """Append the first 12 tasks to a screen's text and put their buttons above its own."""
    listed = tasks[:MAX_LISTED_TASKS]
    text = Text.of("task-heading", lines=tuple(_task_line(task, now) for task in listed))
    return base.append(text).prepend_buttons(*([task.button] for task in listed))


def _number_duplicates(tasks: Sequence[Task]) -> list[Task]:
    """Number the text and buttons of tasks whose button labels are identical."""
    labels = [task.button.label for task in tasks]
    numbers = count(1)
    return [
        _with_number(task, next(numbers)) if labels.count(task.button.label) > 1 else task
        for task in tasks
    ]


def _with_number(task: Task, number: int) -> Task:
    button, *others = [
        replace(plain, label=Text.of("task-button-numbered", number=number, label=plain.label))
        for plain in task.buttons
    ]
    text = Text.of("task-numbered", number=number, what=task.text)
    return replace(task, text=text, button=button, secondary_button=next(iter(others), None))


def _task_line(task: Task, now: datetime) -> Text:
    if task.deadline is None:
        return Text.of("task-line", what=task.text)
    key = "task-line-late" if task.deadline < now else "task-line-until"
    return Text.of(key, what=task.text, until=task.deadline)


def draft_task(form: Form, draft: Draft) -> Task:
    """Return the task of resuming or deleting an unfinished form, showing its progress."""
    step, total = step_progress(form, draft)
    text = Text.of("task-draft", form=Text(f"form-name-{form.name}"), step=step, total=total)
    delete = replace(delete_draft_button(draft), label=Text("task-delete"))
    return Task(None, text, resume_draft_button(draft), secondary_button=delete)


def show_tasks(request: Request, _trigger: Callback | Command) -> Screen:
    """Show the user's open tasks from all features, by priority and then deadline."""
    tasks = [task for provider in request.app.features.tasks for task in provider(request)]
    return tasks_screen(tasks, now=request.now)


def list_draft_tasks(request: Request) -> list[Task]:
    """Return a task for each form that the user has partly filled in."""
    forms = request.app.forms
    drafts = [draft for draft in list_resumable_drafts(request) if draft.has_changes]
    return [draft_task(forms[draft.form].form, draft) for draft in drafts]


def list_organisation_tasks(context: Context, organisation_id: int) -> list[Task]:
    """Return an organisation's open tasks from all features, most urgent first."""
    hooks = context.app.features.organisation_tasks
    return sort_tasks([task for hook in hooks for task in hook(context, organisation_id)])


def with_organisation_tasks(context: Context, organisation_id: int, base_screen: Screen) -> Screen:
    """Add an organisation's open tasks, if any, to a screen such as its welcome."""
    tasks = list_organisation_tasks(context, organisation_id)
    return with_tasks(base_screen, tasks, now=context.now) if tasks else base_screen


FEATURE = Feature(
    routes=(
        Route("desk", show_tasks, Permission.SEE_TASKS),
        Route(callbacks.ShowTasks, show_tasks, Permission.SEE_TASKS),
    ),
    menu=(MenuEntry("menu-tasks", callbacks.ShowTasks(), Permission.SEE_TASKS, 1),),
    tasks=(list_draft_tasks,),
)
