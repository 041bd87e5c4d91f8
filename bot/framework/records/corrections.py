"""Words a correction so that it makes sense to somebody who no longer has the first message."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.framework.forms.text_keys import label_of
from bot.framework.records.answered import ReadersAnswers
from bot.framework.records.copies import fit_to_readers
from bot.framework.records.declaration import type_of
from bot.framework.records.history import describe_net_changes, select_edits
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
    opening: Text,
    lines: Sequence[Text],
    kind: Text | None = None,
) -> Screen:
    """Return a message that names a record and its changes, with its present facts and answers.

    Those are taken from its notice. The record's type then amends the message, and may also do
    what it announces, unless the request only reads. So call this once for all recipients.

    Args:
        changes: Those that are told, oldest first.
        opening: The sentence above the changes in an email.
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
    letter = NotInChat(opening, was_now, *facts)
    if news is None:
        rest.insert(0, ChatOnly(was_now))
    subject = Text.of(
        "record-changed-subject", kind=kind, title=notice.email.subject or record_type.title(record)
    )
    message = replace(message, blocks=(first_line, heading, letter, *rest))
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
    opening = Text("record-changed-opening")
    message = build_correction(request, record, changes, opening=opening, lines=lines)
    message = fit_to_readers(request, record, message)(request.actor.id)
    return ReadersAnswers(request, record, is_redrawing=True).show(request.actor.id, message)


def name_changes(context: Context, record: Record, changes: Sequence[Change]) -> Text | None:
    """Name what is different now, in the order of the form: "New place · New link"."""
    record_type = type_of(context, record)
    names = []
    for question in record_type.editing.form.questions:
        edits = select_edits(changes, question)
        if edits and describe_net_changes(context, record, edits):
            names.append(
                Text.of(
                    "record-changed-kind",
                    type=record_type.name,
                    field=question.key,
                    label=label_of(question),
                )
            )
    return joined(*names)
