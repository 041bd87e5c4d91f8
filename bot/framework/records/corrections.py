"""Words a correction so that it makes sense to somebody who no longer has the first message."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.framework.forms.question_types import InputKind
from bot.framework.messages import SentMessage, load_sent
from bot.framework.records.answered import ReadersAnswers
from bot.framework.records.copies import CHANGED, fit_to_readers
from bot.framework.records.declaration import type_of
from bot.framework.records.history import (
    describe_net_changes,
    describe_reason,
    select_edits,
    was_and_now,
)
from bot.framework.records.models import Change, Record
from bot.framework.records.reminder_text import repeat_notice
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Callout,
    ChatOnly,
    Facts,
    Heading,
    Markup,
    NotInChat,
    Screen,
    Text,
    by_channel,
    joined,
    lines,
)
from bot.lib.parsing.rich_text import strip_html

_UNDOING = "undoing"


def build_correction(
    context: Context,
    record: Record,
    changes: Sequence[Change],
    *,
    lines: Sequence[Text],
    kind: Text | None = None,
) -> Screen:
    """Return a message that names a record and its changes, with its present facts and answers.

    Those are taken from its notice. The record's type then amends the message, and may also do
    what it announces, unless the request only reads. So call this once for all recipients.

    Args:
        changes: Those that are told, oldest first.
        lines: What each changed field was and is now.
        kind: The news in a few words. By default it names the changed fields.
    """
    record_type = type_of(context, record)
    notice = record_type.build_notice(context, record)

    kind = kind or name_changes(context, record, changes) or Text("record-changed-news")
    news = record_type.messages.correction_news(context, record, changes)
    was_now = Text.of("lines", lines=tuple(lines))
    facts = [block for block in notice.for_page().blocks if isinstance(block, Facts | Callout)]
    message = repeat_notice(context, record, Text.of("record-news", news=news or kind))
    first_line, _heading, *rest = message.blocks
    heading = notice.heading or Heading(record_type.title(record))
    title = Text.of("record-changed", title=record_type.title(record))
    heading = replace(
        heading,
        text=by_channel(chat=heading.text, elsewhere=title),
        eyebrow=record_type.label,
        status=None,
    )
    reason = describe_reason(changes)
    letter = NotInChat(Text("record-changed-opening"), reason, was_now, *facts)
    in_chat = ChatOnly(was_now if news is None else None, reason)
    subject = Text.of("record-changed-subject", kind=kind, title=record_type.title(record))
    message = replace(message, blocks=(first_line, heading, letter, in_chat, *rest))
    message = message.amend_email(subject=subject)
    message = record_type.messages.amend_correction(context, record, changes, message)
    if notice.email.heading is None:
        return message
    email_heading = replace(message.heading or heading, meta=notice.email.heading.meta)
    return message.amend_email(heading=email_heading)


def correction_key(changes: Sequence[Change]) -> str:
    """Return the key of a correction's message, from which `redraw_correction` builds it again."""
    return " ".join(["changes", *(str(change.id) for change in changes)])


def undoing_key(changes: Sequence[Change]) -> str:
    """Return the key of a correction that only lists these changes: they undid a mistaken edit."""
    return f"{correction_key(changes)} {_UNDOING}"


def redraw_correction(request: Request, record: Record, card: SentMessage) -> Screen | None:
    """Return a correction with the present values; None for any other, or if it becomes a card."""
    if not _is_correction(card) or type_of(request, record).messages.becomes_card(request, record):
        return None
    changes = _list_told_changes(request, card)
    was_now = describe_net_changes(request, record, changes)
    kind = None
    if not was_now:  # the record is back to what it was, or the news is no edit
        was_now = _list_told_lines(request, record, card)
        kind = _name_told_changes(request, record, card)
    if card.key.endswith(_UNDOING):
        changes = []
    message = build_correction(request, record, changes, lines=was_now, kind=kind)
    message = fit_to_readers(request, record, message)(request.actor.id)
    return ReadersAnswers(request, record, is_redrawing=True).show(request.actor.id, message)


def describe_correction(request: Request, record: Record, card: SentMessage) -> Text | None:
    """Return a correction's first line, old and new values and reason; None for any other message.

    They are those of its own day, whatever has changed since.
    """
    if not _is_correction(card):
        return None
    first_line = Text.of("record-news", news=_name_told_changes(request, record, card))
    reason = describe_reason(_list_told_changes(request, card))
    return lines(first_line, *_list_told_lines(request, record, card), reason)


def _is_correction(card: SentMessage) -> bool:
    """Go by the key too: a correction that brings new files is of the kind NOTICE."""
    return card.kind == CHANGED.name or card.key.startswith("changes ")


def _list_told_changes(context: Context, card: SentMessage) -> list[Change]:
    history = reversed(context.store.changes.list_for(card.subject))
    return [change for change in history if str(change.id) in card.key.split()]


def _name_told_changes(context: Context, record: Record, card: SentMessage) -> Text:
    """Return the bold words with which a correction was sent.

    One of the kind NOTICE is named anew: its stored text follows the record.
    """
    if card.kind == CHANGED.name and card.body:
        first_line, *_rest = load_sent(card).html.split("\n")
        _marker, _tag, words = first_line.partition("<b>")
        return Text.of("as-is", text=strip_html(words))
    changes = _list_told_changes(context, card)
    return name_changes(context, record, changes) or Text("record-changed-news")


def _list_told_lines(context: Context, record: Record, card: SentMessage) -> tuple[Text, ...]:
    """Return the "was / now" lines of a correction as they were sent.

    Long texts and files are left out: they may have had to go since.
    """
    changes = _list_told_changes(context, card)
    if card.body and not changes:  # a new time zone is in no history, but the email has its lines
        _opening, *told = [block for block in load_sent(card).body if block.kind == "text"]
        return tuple(Text.of("as-is", text=Markup(block.html)) for block in told)
    was_now = []
    for question in type_of(context, record).editing.form.questions:
        edits = select_edits(changes, question)
        if not edits or question.input_kind in {InputKind.FILE, InputKind.FORMATTED}:
            continue
        old = edits[0].old_value or ""
        new = edits[-1].new_value or ""
        if old != new:
            was_now.append(was_and_now(question, old, new))
    return tuple(was_now)


def name_changes(context: Context, record: Record, changes: Sequence[Change]) -> Text | None:
    """Name what is different now, in the order of the form: "New place · New link"."""
    record_type = type_of(context, record)
    names = {}  # by their words, since all the fields without a name of their own share one
    for question in record_type.editing.form.questions:
        edits = select_edits(changes, question)
        if edits and describe_net_changes(context, record, edits):
            name = Text.of("record-changed-kind", type=record_type.name, field=question.key)
            names[context.app.in_default_language(name)] = name
    return joined(*names.values())
