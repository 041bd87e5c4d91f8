"""Words a correction so that it makes sense to somebody who no longer has the first message."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.framework.records.declaration import type_of
from bot.framework.records.models import Change, Record
from bot.framework.records.reminder_text import repeat_notice
from bot.framework.request import Context
from bot.framework.screen import (
    Callout,
    ChatOnly,
    Facts,
    Heading,
    NotInChat,
    Screen,
    Text,
    by_channel,
)


def build_correction(
    context: Context,
    record: Record,
    changes: Sequence[Change],
    *,
    opening: Text,
    lines: Sequence[Text],
    kind: Text | None = None,
) -> Screen:
    """Return a message that names a record and its changes, with its present facts and answers.

    Those are taken from its notice. The record's type then amends the message, and may also do
    what it announces, so call this once for all recipients.

    Args:
        changes: Those that are told, oldest first.
        opening: The sentence above the changes in an email.
        lines: What each changed field was and is now.
        kind: The news in a few words. By default it follows from the changed field.
    """
    record_type = type_of(context, record)
    notice = record_type.build_notice(context, record)

    kind = kind or Text.of(
        "record-changed-kind", type=record_type.name, field=_find_only_field(changes)
    )
    news = record_type.messages.correction_news(context, record, changes)
    was_now = Text.of("lines", lines=tuple(lines))
    facts = [block for block in notice.for_page().blocks if isinstance(block, Facts | Callout)]
    message = repeat_notice(context, record, news or kind)
    first_line, _heading, *rest = message.blocks
    heading = notice.heading or Heading(record_type.title(record))
    title = Text.of("record-changed", title=record_type.title(record))
    heading = replace(
        heading,
        text=by_channel(chat=heading.text, elsewhere=title),
        eyebrow=record_type.label,
        status=None,
    )
    letter = NotInChat(opening, was_now, *facts)
    if news is None:
        rest.insert(0, ChatOnly(was_now))
    subject = Text.of(
        "record-changed-subject", kind=kind, title=notice.email_subject or record_type.title(record)
    )
    message = replace(message, blocks=(first_line, heading, letter, *rest), email_subject=subject)
    message = record_type.messages.amend_correction(context, record, changes, message)
    if notice.email_heading is None:
        return message
    email_heading = replace(message.heading or heading, meta=notice.email_heading.meta)
    return replace(message, email_heading=email_heading)


def _find_only_field(changes: Sequence[Change]) -> str:
    """Return the key of the question that all these changes are about, or else "several"."""
    fields = {change.field for change in changes if change.field}
    if len(fields) == 1:
        return fields.pop()
    return "several"
