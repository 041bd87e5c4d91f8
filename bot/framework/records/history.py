"""Who changed what in a record, and who may still have what was recalled."""

from __future__ import annotations

from collections.abc import Sequence

from bot.framework.confirmation import Confirmation
from bot.framework.forms import pickers
from bot.framework.forms.engine import InputKind, Question
from bot.framework.phones import phone_text
from bot.framework.records import access, callbacks, copies, responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Action, Change, Holder, Record, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Heading,
    Row,
    Screen,
    ShortTime,
    Table,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import strip_html

CONTEXT_CHARS = 40
"""Of a long text, how much is shown on each side of what was changed."""
MAX_EXCERPT_CHARS = 300


def show_history(request: Request, callback: callbacks.RecordCallback) -> Screen:
    return history_screen(request, callback.subject)


def history_screen(request: Request, subject: Subject) -> Screen:
    """List a record's changes, newest first, below the progress of any recall."""
    record_type, changes = type_of(request, subject), request.store.changes.list_for(subject)
    record = record_type.load(request, subject.id)
    questions = {question.key: question for question in record_type.editing.form.questions}

    def to_row(change: Change) -> Row:
        when = ShortTime(change.at, request.now)
        if change.action is Action.CANCELLED:
            key = f"{record_type.removal.cancel_wording}-cancelled-by"
            reason = Text.of("record-reason", reason=change.new_value)
            return Row(Text.of(key, at=when, name=change.author_name), [reason])
        title = Text.of(f"history-{change.action}", at=when, name=change.author_name)
        question = questions.get(change.field or "")
        return Row(title, [_describe_edit(question, change)] if question else [])

    erase = Button(Text("history-erase"), callbacks.EraseOldValues.of(subject)).as_destructive()
    back = Button(
        Text("form-back"), record_type.show(subject.id) if record else record_type.show_list
    )
    source = callbacks.ShowHistory.of(subject)
    is_cancelled = any(each.action is Action.CANCELLED for each in changes)
    is_recalling = any(each.is_waiting for each in request.store.copies.list_holders(subject))
    return screen(
        Heading(
            Text.of(
                "history-title", title=record_type.title(record) if record else record_type.label
            )
        ),
        *(responses.whom_to_call(request, record) if record and is_cancelled else ()),
        *_describe_recall(request, subject),
        Table(changes, to_row),
        buttons=[
            erase if _has_old_values(changes) and access.may_edit(request, subject) else None,
            back.as_back(),
        ],
        source=source,
        live=source if is_recalling else None,
    )


def _has_old_values(changes: Sequence[Change]) -> bool:
    return any(each.action is Action.EDITED and not each.is_erased for each in changes)


def _describe_edit(question: Question, change: Change) -> Text:
    label = Text(f"label-{question.key}")
    if change.is_erased:
        return Text.of("history-erased", label=label)
    return _was_and_now(question, change.old_value or "", change.new_value or "")


def _was_and_now(question: Question, old: str, new: str) -> Text:
    label = Text(f"label-{question.key}")
    if question.input_kind is InputKind.FORMATTED:
        old, new = _differing_parts(strip_html(old), strip_html(new))
        return Text.of("history-was-now", label=label, old=old, new=new)
    return Text.of(
        "history-was-now", label=label, old=display(question, old), new=display(question, new)
    )


def _differing_parts(old: str, new: str) -> tuple[str, str]:
    """Cut two versions of a long text down to where they differ."""
    pairs = enumerate(zip(old, new, strict=False))
    same_start = next((index for index, (a, b) in pairs if a != b), min(len(old), len(new)))
    pairs = enumerate(zip(old[same_start:][::-1], new[same_start:][::-1], strict=False))
    same_end = next(
        (index for index, (a, b) in pairs if a != b), min(len(old), len(new)) - same_start
    )
    start = old.rfind(" ", 0, max(same_start - CONTEXT_CHARS, 0)) + 1

    def cut(text: str) -> str:
        end = min(len(text) - same_end + CONTEXT_CHARS, start + MAX_EXCERPT_CHARS)
        return f"{'…' if start else ''}{text[start:end]}{'…' if text[end:] else ''}"

    return cut(old), cut(new)


def display(question: Question, value: str) -> object:
    """Return an answer, after `pickers.in_words`, as the variable of a `Text`."""
    return question.display(value) if value else Text("history-empty")


def describe_net_changes(
    context: Context, record: Record, changes: Sequence[Change]
) -> tuple[Text, ...]:
    """Return a line for each field that these changes, oldest first, have left different.

    The old wording of a text and the old files are left out: they may be what had to go.
    """
    record_type = type_of(context, record)
    current, lines = record_type.read_answers(context, record), []
    for question in record_type.editing.form.questions:
        first = next((change for change in changes if change.field == question.key), None)
        if first is None or question.key not in current:
            continue
        old, new = first.old_value or "", pickers.in_words(context, question, current[question.key])
        if old == new and not first.is_erased:
            continue
        if first.is_erased or question.input_kind in {InputKind.FILE, InputKind.FORMATTED}:
            label = Text(f"label-{question.key}")
            lines.append(Text.of("form-line", label=label, value=display(question, new)))
        else:
            lines.append(_was_and_now(question, old, new))
    return tuple(lines)


def _describe_recall(request: Request, subject: Subject) -> list[Block]:
    """Say how far a recall has got and list who may still have a copy; [] if there was none."""
    holders = request.store.copies.list_holders(subject)
    if not holders:
        return []
    remaining = [holder for holder in holders if holder.may_still_have_it]
    waiting = sum(holder.is_waiting and not holder.may_still_have_it for holder in holders)
    removed = len(holders) - len(remaining) - waiting

    def to_row(holder: Holder) -> Row:
        phone = phone_text(holder.phone) if holder.phone and request.actor.is_organiser else None
        title = Text.of(
            "recall-holder", name=holder.name, organisation=holder.organisation, phone=phone
        )
        return Row(title, [Text("recall-by-email" if holder.has_email else "recall-not-deleted")])

    return [
        Text.of("recall-progress", removed=removed, total=len(holders), waiting=waiting),
        Table(remaining, to_row, caption=Text("recall-may-still-have")),
    ]


def warn_of_erasure(_request: Request) -> Confirmation:
    return Confirmation(
        [Heading(Text("history-erase-sure")), Text("history-erase-body")], Text("history-erase-yes")
    )


def erase_old_values(request: Request, callback: callbacks.EraseOldValues) -> Screen:
    subject = callback.subject
    if _has_old_values(request.store.changes.list_for(subject)):
        request.store.changes.erase_values(subject)
        copies.remove_corrections(request, subject)
        request.audit(f"{subject.type} history erased", **{subject.type: subject.id})
    return history_screen(request, subject)
