"""Screens of the menu, help, language choice, "My tasks" and the weekly digest."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from itertools import count

from bot.home import callbacks
from bot.ui.feature import MenuEntry, Task
from bot.ui.forms.engine import Draft, Form, place_in
from bot.ui.forms.multi_message import PARTS, gathered
from bot.ui.forms.views import answer_lines, delete_button, resume_button
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import words
from bot.ui.screen import Button, Screen, Text, in_rows, screen

MOST = 12
_NO_DEADLINE = datetime.max.replace(tzinfo=UTC)


def menu(
    standing: Text,
    entries: Sequence[MenuEntry],
    draft: Draft | None,
    *,
    advice: Sequence[Text],
    page: str,
) -> Screen:
    """Return the main menu, with the buttons for an unfinished `draft` first.

    A link to the web app is added unless `web_app_url` is empty.
    """
    buttons = [Button(Text(entry.label), entry.callback) for entry in entries]
    own = [[Button(Text("menu-page"), url=page)]] if page else []
    rows = [*resume(draft), *in_rows(buttons), *own]
    return screen(standing, *advice, *unfinished(draft), buttons=rows)


def unfinished(draft: Draft | None) -> list[Text]:
    """Return one line naming the unfinished form, or [] without a draft."""
    return [Text.of("menu-unfinished", form=Text(f"form-name-{draft.form}"))] if draft else []


def resume(draft: Draft | None) -> list[list[Button]]:
    """Return one row of buttons to resume or delete the draft, or [] without a draft."""
    return [[resume_button(draft), delete_button(draft)]] if draft else []


def standing(cluster: str, name: str, role: str) -> Text:
    return Text.of("menu-standing", cluster=cluster, name=name, role=Text(f"role-{role}"))


def help_screen(commands: Sequence[str], ask: Sequence[Button]) -> Screen:
    """Return the help text with a description of each of the given commands."""
    lines = tuple(
        Text.of("help-line", command=name, does=Text(f"command-{name}")) for name in commands
    )
    return screen(Text("help"), Text.of("lines", lines=lines), buttons=[ask, [menu_button()]])


def languages() -> Screen:
    buttons = [
        Button(Text(f"language-{each}"), callbacks.SwitchLanguage(each)) for each in Language
    ]
    return screen(Text("entrance-choose"), buttons=[buttons, [menu_button()]])


def menu_button() -> Button:
    return Button(Text("menu-button"), callbacks.OpenMenu())


def in_order(rows: Sequence[Task]) -> list[Task]:
    """Return tasks sorted by priority, then by deadline with undated ones last."""
    return sorted(rows, key=lambda row: (row.place, row.until or _NO_DEADLINE))


def week(rows: Sequence[Task], *, now: datetime) -> Screen:
    """Return the Monday digest: the first 12 tasks with buttons, and a count of the rest."""
    listed = _told_apart(rows[:MOST])
    lines = tuple(_line(row, now) for row in listed)
    more = [Text.of("desk-more", count=len(rows) - MOST)] if len(rows) > MOST else []
    buttons = [row.buttons for row in listed]
    return screen(Text.of("desk-week", lines=lines), *more, buttons=[*buttons, [menu_button()]])


def desk(rows: Sequence[Task], *, now: datetime) -> Screen:
    """Return "My tasks": the first 12 as given, with buttons, and a count of the rest."""
    if not rows:
        return screen(Text("desk-empty"), buttons=[[menu_button()]])
    shown = _told_apart(rows[:MOST])
    lines = tuple(_line(row, now) for row in shown)
    more = [Text.of("desk-more", count=len(rows) - MOST)] if len(rows) > MOST else []
    buttons = [row.buttons for row in shown]
    return screen(Text.of("desk", lines=lines), *more, buttons=[*buttons, [menu_button()]])


def with_rows(shown: Screen, rows: Sequence[Task], *, now: datetime) -> Screen:
    """Append the first 12 tasks to a screen's text and put their buttons above its own."""
    said = Text.of("desk", lines=tuple(_line(row, now) for row in rows[:MOST]))
    buttons = tuple((row.button,) for row in rows[:MOST])
    return replace(shown, paragraphs=(*shown.paragraphs, said), buttons=(*buttons, *shown.buttons))


def _told_apart(rows: Sequence[Task]) -> list[Task]:
    """Number the text and buttons of tasks whose button labels are identical."""
    labels = [row.button.label for row in rows]
    numbers = count(1)
    return [
        _with_number(row, next(numbers)) if labels.count(row.button.label) > 1 else row
        for row in rows
    ]


def _with_number(row: Task, number: int) -> Task:
    button, *others = [
        replace(b, label=Text.of("desk-button-numbered", number=number, label=b.label))
        for b in row.buttons
    ]
    text = Text.of("desk-numbered", number=number, what=row.text)
    return replace(row, text=text, button=button, instead=next(iter(others), None))


def _line(row: Task, now: datetime) -> Text:
    if row.until is None:
        return Text.of("desk-line", what=row.text)
    key = "desk-line-late" if row.until < now else "desk-line-until"
    return Text.of(key, what=row.text, until=row.until)


def unfinished_desk(form: Form, draft: Draft) -> Task:
    """Return the task of resuming or deleting an unfinished form, showing its progress."""
    step, total = place_in(form, draft)
    text = Text.of("desk-draft", form=Text(f"form-name-{form.name}"), step=step, total=total)
    delete = replace(delete_button(draft), label=Text("desk-delete"))
    return Task(None, text, resume_button(draft), instead=delete)


def draft(form: Form, begun: Draft) -> Text:
    """List everything entered in an unsubmitted form, for `/mydata`."""
    messages = (Text.of("as-is", text=words(part.html)) for part in gathered(begun))
    beside = {PARTS, *(question.key for question in form.questions)}
    rest = (Text.of("as-is", text=v) for k, v in begun.answers.items() if v and k not in beside)
    lines = (*messages, *answer_lines(form, begun.answers), *rest)
    return Text.of("kept-draft", form=Text(f"form-name-{form.name}"), lines=lines)
