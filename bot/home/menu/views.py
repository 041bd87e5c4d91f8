"""Screens of the menu, help, language choice, "My tasks" and the weekly digest."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from itertools import count

from bot.home import callbacks
from bot.ui.feature import MenuEntry, Task
from bot.ui.forms.engine import Draft, Form, step_progress
from bot.ui.forms.multi_message import PARTS_KEY, collected_parts
from bot.ui.forms.views import answer_lines, delete_draft_button, resume_draft_button
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import strip_html
from bot.ui.screen import Button, Screen, Text, button_rows, screen

MAX_LISTED_TASKS = 12
_NO_DEADLINE = datetime.max.replace(tzinfo=UTC)


def menu_screen(
    heading: Text,
    entries: Sequence[MenuEntry],
    draft: Draft | None,
    *,
    hints: Sequence[Text],
    web_app_url: str,
) -> Screen:
    """Return the main menu, with the buttons for an unfinished `draft` first.

    A link to the web app is added unless `web_app_url` is empty.
    """
    buttons = [Button(Text(entry.label), entry.callback) for entry in entries]
    web_app_rows = [[Button(Text("menu-page"), url=web_app_url)]] if web_app_url else []
    rows = [*unfinished_form_buttons(draft), *button_rows(buttons), *web_app_rows]
    return screen(heading, *hints, *unfinished_form_lines(draft), buttons=rows)


def unfinished_form_lines(draft: Draft | None) -> list[Text]:
    """Return one line naming the unfinished form, or [] without a draft."""
    return [Text.of("menu-unfinished", form=Text(f"form-name-{draft.form}"))] if draft else []


def unfinished_form_buttons(draft: Draft | None) -> list[list[Button]]:
    """Return one row of buttons to resume or delete the draft, or [] without a draft."""
    return [[resume_draft_button(draft), delete_draft_button(draft)]] if draft else []


def menu_heading(cluster_name: str, person_name: str, role: str) -> Text:
    return Text.of(
        "menu-standing", cluster=cluster_name, name=person_name, role=Text(f"role-{role}")
    )


def help_screen(commands: Sequence[str], inquiry_buttons: Sequence[Button]) -> Screen:
    """Return the help text with a description of each of the given commands."""
    lines = tuple(
        Text.of("help-line", command=name, does=Text(f"command-{name}")) for name in commands
    )
    return screen(
        Text("help"), Text.of("lines", lines=lines), buttons=[inquiry_buttons, [menu_button()]]
    )


def languages_screen() -> Screen:
    buttons = [
        Button(Text(f"language-{language}"), callbacks.SwitchLanguage(language))
        for language in Language
    ]
    return screen(Text("start-choose"), buttons=[buttons, [menu_button()]])


def menu_button() -> Button:
    return Button(Text("menu-button"), callbacks.ShowMenu())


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


def draft_personal_data_text(form: Form, draft: Draft) -> Text:
    """List everything entered in an unsubmitted form, for `/mydata`."""
    messages = (Text.of("as-is", text=strip_html(part.html)) for part in collected_parts(draft))
    listed_keys = {PARTS_KEY, *(question.key for question in form.questions)}
    other_answers = (
        Text.of("as-is", text=value)
        for key, value in draft.answers.items()
        if value and key not in listed_keys
    )
    lines = (*messages, *answer_lines(form, draft.answers), *other_answers)
    return Text.of("data-draft", form=Text(f"form-name-{form.name}"), lines=lines)
