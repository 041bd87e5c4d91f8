"""Collecting, ordering and showing "My tasks" and the open tasks of an organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime

from bot.features.home import callbacks
from bot.features.home.views import menu_button
from bot.framework.feature import Task
from bot.framework.forms.engine import Draft, Form
from bot.framework.forms.services import list_resumable_drafts
from bot.framework.forms.views import delete_draft_button, resume_draft_button
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Deadline,
    Heading,
    Row,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    screen,
)

MAX_TASKS_IN_NOTICE = 8
_NO_DEADLINE = datetime.max.replace(tzinfo=UTC)


def list_tasks(request: Request) -> list[Task]:
    """Return the user's open tasks from all features, in no particular order."""
    tasks: list[Task] = []
    for list_feature_tasks in request.app.features.tasks:
        tasks += list_feature_tasks(request)
    return tasks


def count_tasks(request: Request) -> int:
    return len(list_tasks(request))


def sort_tasks(tasks: Sequence[Task]) -> list[Task]:
    """Return tasks sorted by priority, then by deadline with undated ones last."""
    return sorted(tasks, key=lambda task: (task.priority, task.deadline or _NO_DEADLINE))


def tasks_notice(title: Text, tasks: Sequence[Task], *, now: datetime) -> Screen:
    """List the most urgent tasks with full dates, and count the rest."""
    listed = sort_tasks(tasks)[:MAX_TASKS_IN_NOTICE]
    blocks: list[Block] = [
        Heading(title),
        Table(listed, lambda task: _task_row(task, now, task.deadline)),
    ]
    if len(tasks) > len(listed):
        blocks.append(Text.of("task-more", count=len(tasks) - len(listed)))
    return screen(*blocks)


def _task_row(task: Task, now: datetime, until: datetime | ShortTime | None) -> Row:
    """Return the row of a task. `until` is its deadline in the form in which to show it."""
    if task.deadline and task.deadline < now:
        late = Status(Text.of("task-late", until=until), "bad")
        return Row(task.text, [late], buttons=task.buttons)
    due = Text.of("task-until", until=Deadline(until)) if until else None
    return Row(task.text, [due], buttons=task.buttons)


def draft_task(form: Form, draft: Draft) -> Task:
    """Return the task of resuming or deleting an unfinished form."""
    text = Text.of("task-draft", form=form.title)
    delete = replace(delete_draft_button(draft), label=Text("task-delete"))
    return Task(None, text, resume_draft_button(draft), secondary_button=delete)


def tasks_screen(tasks: Sequence[Task], *, now: datetime) -> Screen:
    """List the tasks by priority and then deadline."""

    def to_row(task: Task) -> Row:
        until = ShortTime(task.deadline, now) if task.deadline else None
        return _task_row(task, now, until)

    blocks: list[Block] = [Heading(Text("task-heading")), Table(sort_tasks(tasks), to_row)]
    if not tasks:
        blocks.append(Text("task-empty"))
    return screen(*blocks, buttons=[menu_button()], source=callbacks.ShowTasks())


def list_draft_tasks(request: Request) -> list[Task]:
    """Return a task for each form that the user has partly filled in."""
    forms = request.app.forms
    drafts = [draft for draft in list_resumable_drafts(request) if draft.has_changes]
    return [draft_task(forms[draft.form].form, draft) for draft in drafts]
