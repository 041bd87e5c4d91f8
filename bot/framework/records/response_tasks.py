"""Lists unanswered requests as tasks: for those who must answer and, once late, for staff."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime

from bot.framework.dates import by_deadline, was_due
from bot.framework.feature import Task
from bot.framework.menu import find_section_icon
from bot.framework.records import access
from bot.framework.records.call_list import call_button
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import (
    Response,
    Subject,
)
from bot.framework.records.responses import OVERDUE_TASK_TTL, list_owed_by
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    Icon,
    Row,
    Text,
    joined,
)


def _title(context: Context, subject: Subject) -> Text:
    title = type_of(context, subject).title(access.load(context, subject))
    return Text.of("as-is", text=title)


def _to_tasks(context: Context, awaited: Sequence[Response]) -> dict[Subject, Task]:
    """Return one task for each record, however many of its responses are awaited."""
    deadlines = {response.subject: response.due_at for response in awaited}
    tasks = {}
    for subject, due_at in deadlines.items():
        card = type_of(context, subject).show(subject.id)
        title = _title(context, subject)
        tasks[subject] = Task(
            due_at,
            title,
            Button(Text.of("response-task-button", type=subject.type), card),
            detail=Text.of("response-task", type=subject.type),
            icon=find_section_icon(context, card),
            in_chat=Row(title, [_describe_duty(context, subject, due_at)], link=card),
        )
    return tasks


def _describe_duty(context: Context, subject: Subject, due_at: datetime) -> Text | None:
    """Return "Vote by 11 January, 18:00", or say that a late answer is still awaited."""
    if due_at < context.now:
        return joined(Text.of("response-task", type=subject.type), was_due(context, due_at))
    return Text.of("response-task-due", type=subject.type, deadline=by_deadline(context, due_at))


def list_organisation_tasks(context: Context, ids: Collection[int]) -> dict[int, list[Task]]:
    """Map each of these organisations to the requests that it has yet to answer, by deadline."""
    awaited = context.store.responses.list_missing(ids, context.now - OVERDUE_TASK_TTL)
    by_subject = _to_tasks(context, awaited)
    tasks: dict[int, list[Task]] = {organisation_id: [] for organisation_id in ids}
    for response in awaited:
        tasks[response.organisation_id].append(by_subject[response.subject])
    return tasks


def list_tasks(request: Request) -> list[Task]:
    """Return what the user's organisations have yet to answer and, for staff, whom to call."""
    awaited = list_owed_by(request, request.actor.id)
    tasks = list(_to_tasks(request, awaited).values())
    if not request.actor.is_organiser:
        return tasks
    overdue = request.store.responses.count_overdue(request.now - OVERDUE_TASK_TTL, request.now)
    for subject, count in overdue.items():
        record_type = type_of(request, subject)
        record = access.load(request, subject)
        if record_type.responding.has_own_reminders(record):
            continue
        title = record_type.title(record)
        text = Text.of("call-list-task", type=subject.type, count=count)
        detail = joined(title, Text("call-list-task-late"))
        button = call_button(subject)
        task = Task(None, text, button, detail=detail, icon=Icon.PHONE, is_late=True)
        tasks.append(replace(task, marker=marker_of(request, record_type)))
    return tasks
