"""Collecting, ordering and showing "My tasks" and the open tasks of an organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from bot.features.home import callbacks
from bot.features.home.views import menu_button
from bot.framework.dates import local_day, short_day, until_time
from bot.framework.feature import PRIORITY_AT_RISK, Task
from bot.framework.forms.engine import Draft, Form
from bot.framework.forms.services import list_resumable_drafts
from bot.framework.forms.views import delete_draft_button, resume_draft_button
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Row,
    Screen,
    StatusTone,
    Table,
    Text,
    Value,
    joined,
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


def tasks_notice(context: Context, title: Text, tasks: Sequence[Task]) -> Screen:
    """List the most urgent tasks, and count the rest."""
    listed = sort_tasks(tasks)[:MAX_TASKS_IN_NOTICE]
    blocks: list[Block] = [Heading(title), Table(listed, partial(task_row, context))]
    if len(tasks) > len(listed):
        blocks.append(Text.of("task-more", count=len(tasks) - len(listed)))
    return screen(*blocks)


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


def draft_task(form: Form, draft: Draft) -> Task:
    """Return the task of resuming or deleting an unfinished form."""
    resume = resume_draft_button(draft)
    delete = replace(delete_draft_button(draft), label=Text("task-delete"))
    text = Text("task-draft")
    return Task(None, text, resume, delete, detail=form.title, icon=Icon.FILE, is_optional=True)


def no_tasks_callout() -> Callout:
    return Callout("good", Text("task-empty"), text=Text("task-empty-hint"))


def tasks_screen(request: Request) -> Screen:
    """List the user's tasks by priority and then deadline."""
    tasks = sort_tasks(list_tasks(request))
    content: Block = no_tasks_callout()
    if tasks:
        content = Table(tasks, partial(task_row, request))
    page = screen(
        Heading(Text("task-heading")),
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
