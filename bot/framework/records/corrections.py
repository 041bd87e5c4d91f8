"""Words a correction so that it makes sense to somebody who no longer has the first message."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.framework.records.answered import ReadersAnswers
from bot.framework.records.copies import fit_to_readers
from bot.framework.records.declaration import type_of
from bot.framework.records.history import describe_net_changes, describe_reason, select_edits
from bot.framework.records.models import Change, Record, Subject
from bot.framework.records.reminder_text import repeat_notice
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Callout,
    ChatOnly,
    Facts,
    Heading,
    NotInChat,
    Screen,
    Text,
    by_channel,
    joined,
)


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


def redraw_correction(request: Request, record: Record, key: str) -> Screen | None:
    """Return a correction with the present values; None if `key` names no change that stands."""
    if not key.startswith("changes "):
        return None
    history = reversed(request.store.changes.list_for(Subject.of(record)))
    changes = [change for change in history if str(change.id) in key.split()]
    lines = describe_net_changes(request, record, changes)
    if not lines:
        return None
    message = build_correction(request, record, changes, lines=lines)
    message = fit_to_readers(request, record, message)(request.actor.id)
    return ReadersAnswers(request, record, is_redrawing=True).show(request.actor.id, message)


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
