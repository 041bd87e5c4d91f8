"""Words a correction so that it makes sense to somebody who no longer has the first message."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.framework.records.declaration import type_of
from bot.framework.records.models import Change, Record
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    ButtonKind,
    Callout,
    Facts,
    Heading,
    Options,
    Screen,
    Text,
    screen,
)


def build_correction(
    context: Context,
    record: Record,
    changes: Sequence[Change],
    *,
    opening: Text,
    lines: Sequence[Text],
) -> Screen:
    """Return a message that names a record and its changes, with its present facts and answers.

    Those are taken from its notice. The record's type then amends the message, and may also do
    what it announces, so call this once for all recipients.

    Args:
        changes: Those that are told, oldest first.
        opening: The sentence above the changes.
        lines: What each changed field was and is now.
    """
    record_type = type_of(context, record)
    notice = screen()
    if record_type.messages.notice:
        notice = record_type.messages.notice(context, record)

    title = Text.of("record-changed", title=record_type.title(record))
    heading = Heading(title, eyebrow=record_type.label)
    if notice.heading:
        heading = replace(heading, summary=notice.heading.summary, meta=notice.heading.meta)
    facts = [block for block in notice.blocks if isinstance(block, Facts | Callout | Options)]
    buttons = [button for button in notice.buttons if button.kind is ButtonKind.PRIMARY]
    buttons.append(Button(Text("record-open"), record_type.show(record.id)))
    message = screen(
        heading, opening, Text.of("lines", lines=tuple(lines)), *facts, buttons=buttons
    )
    subject = Text.of(
        "record-changed-subject",
        field=_find_only_field(changes),
        title=notice.email_subject or record_type.title(record),
    )
    message = replace(message, email_subject=subject)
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
