"""Who changed what in a record, and who may still have what was recalled."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from datetime import datetime
from os.path import commonprefix
from typing import Any

from bot.framework.confirmation import Confirmation
from bot.framework.forms import pickers, text_keys
from bot.framework.forms.question_types import InputKind, Question
from bot.framework.forms.questions import MOVE_REASON
from bot.framework.phones import phone_text
from bot.framework.records import access, callbacks, copies
from bot.framework.records.declaration import CancelText, RecordType, marker_of, type_of
from bot.framework.records.models import CORRECTION_WINDOW, Action, Change, Holder, Record, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Group,
    Heading,
    Row,
    Screen,
    ShortTime,
    Table,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import strip_html
from bot.lib.vocabulary.reading import BECAUSE

CONTEXT_CHARS = 40
"""How much of a long text is shown on each side of what was changed."""
MAX_EXCERPT_CHARS = 300

_ACTION_TEXT_KEYS = {
    Action.CREATED: "history-created",
    Action.EDITED: "history-edited",
    Action.DELETED: "history-deleted",
}
"""The titles of the entries. That of a cancellation depends on the type of record."""


def show_history(request: Request, callback: callbacks.RecordCallback) -> Screen:
    return history_screen(request, callback.subject)


def history_screen(request: Request, subject: Subject) -> Screen:
    """List a record's changes, newest first, below the progress of any recall.

    The record may have been deleted. While a recall is under way, the screen is a live card.
    """
    record_type = type_of(request, subject)
    changes = request.store.changes.list_for(subject)
    record = record_type.load(request, subject.id)

    title: str | Text
    if record is None:
        title = record_type.label
        back = record_type.show_list
    else:
        title = record_type.title(record)
        back = record_type.show(subject.id)

    blocks: list[Block] = [Heading(Text("history-title"), summary=title)]
    holders = request.store.copies.list_holders(subject)
    if holders:
        blocks += _describe_recall(request, holders)
    blocks.append(_changes_table(request, record_type, record, changes))

    buttons = []
    if _has_old_values(changes) and access.may_edit(request, subject):
        erase = Button(Text("history-erase"), callbacks.EraseOldValues.of(subject))
        buttons.append(erase.as_destructive())
    buttons.append(Button(Text("form-back"), back).as_back())

    source = callbacks.ShowHistory.of(subject)
    is_recalling = any(holder.is_waiting for holder in holders)
    live = source if is_recalling else None
    page = screen(*blocks, buttons=buttons, source=source, live=live)
    return page.marked(marker_of(request, record_type))


def _changes_table(
    request: Request, record_type: RecordType[Any], record: Record | None, changes: Sequence[Change]
) -> Table[Change]:
    questions = record_type.editing.form.questions_by_key
    describe_part = None
    if record is not None:
        describe_part = record_type.editing.describe_parts(request, record)

    def to_row(change: Change) -> Row:
        details: list[Text | None] = []
        if change.action is Action.CANCELLED:
            title_key = record_type.removal.cancel_text_key(CancelText.HISTORY_ENTRY)
            details.append(Text.of("record-reason", reason=change.new_value))
        else:
            title_key = _ACTION_TEXT_KEYS[change.action]
            if change.field in questions:
                details.append(_describe_edit(questions[change.field], change))
            elif change.field == MOVE_REASON:
                details.append(describe_reason([change]))
            elif change.field is not None and describe_part:
                details.append(describe_part(change))
        return entry_row(request, change, title_key, details)

    return Table(changes, to_row)


def entry_row(
    context: Context, change: Change, title_key: str, details: Sequence[Text | None]
) -> Row:
    """Return a row that says who acted and when, above the details."""
    time = ShortTime(change.at, context.now)
    entry = Text.of(title_key, at=time, name=change.author_name)
    return Row(entry, details, lead=Avatar(change.author_name or ""))


def _has_old_values(changes: Sequence[Change]) -> bool:
    return any(change.action is Action.EDITED and not change.is_erased for change in changes)


def _describe_edit(question: Question, change: Change) -> Text:
    if change.is_erased:
        return Text.of("history-erased", label=Text(text_keys.label_key(question.key)))
    return was_and_now(question, change.old_value or "", change.new_value or "")


def was_and_now(question: Question, old: str, new: str) -> Text:
    """Return a field's name above its old and new answers, which are given in words."""
    label = Text(text_keys.label_key(question.key))
    if question.input_kind is InputKind.FORMATTED:
        old, new = _differing_parts(strip_html(old), strip_html(new))
        return Text.of("history-was-now", label=label, old=old, new=new)
    return Text.of(
        "history-was-now", label=label, old=display(question, old), new=display(question, new)
    )


def _differing_parts(old: str, new: str) -> tuple[str, str]:
    """Cut two versions of a long text down to where they differ, with some context."""
    prefix_length = _common_prefix_length(old, new)
    old_rest = old[prefix_length:]
    new_rest = new[prefix_length:]
    suffix_length = _common_prefix_length(old_rest[::-1], new_rest[::-1])
    start = old.rfind(" ", 0, max(prefix_length - CONTEXT_CHARS, 0)) + 1  # at the start of a word

    def cut(text: str) -> str:
        end = min(len(text) - suffix_length + CONTEXT_CHARS, start + MAX_EXCERPT_CHARS)
        excerpt = text[start:end]
        if start > 0:
            excerpt = f"…{excerpt}"
        if end < len(text):
            excerpt = f"{excerpt}…"
        return excerpt

    return cut(old), cut(new)


def _common_prefix_length(first: str, second: str) -> int:
    return len(commonprefix([first, second]))  # noqa: RUF071 - they are texts, not paths


def display(question: Question, value: str) -> object:
    """Return an answer, after `pickers.in_words`, as the variable of a `Text`."""
    if not value:
        return Text("history-empty")
    return question.display(value)


def select_edits(changes: Sequence[Change], question: Question) -> list[Change]:
    """Return the changes of the answer to this question."""
    return [change for change in changes if change.field == question.key]


def list_last_moves(
    context: Context, record: Record, *, after: datetime, until: datetime
) -> list[Change]:
    """Return the changes of the last moves in a period that make one message, oldest first.

    An edit that moved nothing is left out, together with any reason that was given for it.
    """
    changes = context.store.changes.list_for(Subject.of(record))[::-1]
    move_key = type_of(context, record).editing.move_key
    times = {each.at for each in changes if each.field == move_key and after < each.at <= until}
    gathered: list[Change] = []
    for change in changes:
        if change.at not in times:
            continue
        if gathered and change.at - gathered[-1].at >= CORRECTION_WINDOW:
            gathered = []
        gathered.append(change)
    return gathered


def describe_reason(
    changes: Sequence[Change], clean: Callable[[str], str] = str, key: str = "record-reason"
) -> Text | None:
    """Return the last reason for a move among these changes, if one was given and is not erased.

    Args:
        clean: Takes out of its typed text what the readers must not see.
        key: The message that introduces it.
    """
    reason = {change.field: change.new_value for change in changes}.get(MOVE_REASON)
    if not reason:
        return None
    return Text.of(key, reason=clean(re.sub(rf"(?i)^(?:{BECAUSE}),? ", "", reason)))


def describe_net_changes(
    context: Context, record: Record, changes: Sequence[Change]
) -> tuple[Text, ...]:
    """Return a line for each field that these changes, oldest first, have left different.

    The old wording of a text and the old files are left out: they may be what had to go.
    """
    record_type = type_of(context, record)
    current = record_type.read_answers(context, record)
    lines = []
    for question in record_type.editing.form.questions:
        edits = select_edits(changes, question)
        if not edits or question.key not in current:
            continue
        first = edits[0]
        old = first.old_value or ""
        new = pickers.in_words(context, question, current[question.key])
        if old == new and not first.is_erased:
            continue
        if first.is_erased or question.input_kind in {InputKind.FILE, InputKind.FORMATTED}:
            label = Text(text_keys.label_key(question.key))
            lines.append(Text.of("form-line", label=label, value=display(question, new)))
        else:
            lines.append(was_and_now(question, old, new))
    return tuple(lines)


def _describe_recall(request: Request, holders: Sequence[Holder]) -> list[Block]:
    """Say how far a recall has got, and list who may still have a copy."""
    remaining = [holder for holder in holders if holder.may_still_have_it]
    waiting_count = sum(holder.is_waiting and not holder.may_still_have_it for holder in holders)
    removed_count = len(holders) - len(remaining) - waiting_count

    def to_row(holder: Holder) -> Row:
        phone = None
        if holder.phone and request.actor.is_organiser:
            phone = phone_text(holder.phone)
        title = Text.of(
            "recall-holder", name=holder.name, organisation=holder.organisation, phone=phone
        )
        if holder.has_email:
            return Row(title, [Text("recall-by-email")])
        return Row(title, [Text("recall-not-deleted")])

    progress = Text.of(
        "recall-progress", removed=removed_count, total=len(holders), waiting=waiting_count
    )
    return [
        Group(progress),
        Table(remaining, to_row, caption=Text("recall-may-still-have")),
    ]


def warn_of_erasure(_request: Request) -> Confirmation:
    return Confirmation(
        [Heading(Text("history-erase-sure")), Text("history-erase-body")], Text("history-erase-yes")
    )


def erase_old_values(request: Request, callback: callbacks.EraseOldValues) -> Screen:
    """Erase the values in a record's history, and recall the messages that quote them."""
    subject = callback.subject
    if _has_old_values(request.store.changes.list_for(subject)):
        request.store.changes.erase_values(subject)
        copies.remove_corrections(request, subject)
        copies.update_copies(request, subject)  # a correction may have taken a notice's place
        request.audit(f"{subject.type} history erased", **{subject.type: subject.id})
    return history_screen(request, subject)


def is_erased_since(context: Context, subject: Subject, since: datetime) -> bool:
    """Return whether a record's old values were erased at this time or later."""
    if not any(change.is_erased for change in context.store.changes.list_for(subject)):
        return False  # this spares a scan of the journal
    action = f"{subject.type} history erased"
    erasure = context.store.journal.find_last(action, **{subject.type: subject.id})
    return erasure is None or erasure.at >= since
