"""Words the reminder of a request, which in a chat is its notice under a first line."""

from __future__ import annotations

from datetime import datetime

from bot.framework import dates
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import Record
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    ButtonKind,
    ChatOnly,
    Facts,
    Group,
    Heading,
    Icon,
    Meta,
    Options,
    Screen,
    Text,
    Value,
    by_channel,
    joined,
    lines,
    screen,
)

_DEADLINE_LABELS = (Text("email-deadline"), Text("email-answer-by"))
_ANSWER_KINDS = {ButtonKind.PRIMARY, ButtonKind.OPTION, ButtonKind.FALLBACK}


def build_reminder(
    context: Context, record: Record, due_at: datetime, remainder: Text | None = None
) -> Screen:
    """Build the reminder; `remainder` says what is left for one who has answered a part."""
    record_type = type_of(context, record)
    notice = record_type.build_notice(context, record)
    news = Text.of(record_type.responding.reminder_news, by=dates.by_time(due_at))
    if due_at <= context.now:
        news = Text.of("reminder-late-news", day=dates.local_day(context, due_at))
    addition = record_type.responding.reminder_part(context, record)
    reminder = repeat_notice(context, record, news).append(Group(remainder), *addition.blocks)
    reminder = reminder.append_buttons(*addition.buttons)
    facts = [block for block in notice.for_page().blocks if isinstance(block, Facts)]
    if notice.heading and notice.heading.meta:
        facts = []
        meta = [fact for fact in notice.heading.meta if fact.label not in _DEADLINE_LABELS]
        reminder = reminder.amend_heading(meta=meta)

    kind: Value = record_type.label
    if addition.email.heading:
        kind = addition.email.heading.eyebrow
    opening = remainder or Text.of("email-reminder", type=record_type.name)
    return reminder.reworded_for_email(
        _email_heading(context, record, notice, due_at, kind=kind, opening=opening),
        *facts[:1],
        *(addition.email.body or addition.blocks),
        subject=Text.of("reminder-title", type=record_type.name, title=record_type.title(record)),
    )


def repeat_notice(context: Context, record: Record, news: Text) -> Screen:
    """Return a record's notice under a line of news, which replaces any that it had.

    An email gets the title, the options, the buttons that answer, and "Open".
    """
    record_type = type_of(context, record)
    notice = record_type.build_notice(context, record)
    heading = notice.heading
    rest = notice.blocks
    if heading in rest:
        rest = rest[rest.index(heading) + 1 :]
    blocks = [block if isinstance(block, Options) else ChatOnly(block) for block in rest]
    buttons = [each if each.kind in _ANSWER_KINDS else each.chat_only() for each in notice.buttons]
    show = open_button(context, record)
    if record_type.messages.notice:
        show = show.not_in_chat()
    return screen(
        ChatOnly(news),
        heading or Heading(record_type.title(record)),
        *blocks,
        buttons=[*buttons, show],
        source=notice.source,
    ).marked(marker_of(context, record_type))


def open_button(context: Context, record: Record) -> Button:
    """Return the way to a record's card from a message that does not repeat it."""
    label = by_channel(chat=Text("record-details"), elsewhere=Text("record-open"))
    return Button(label, type_of(context, record).show(record.id))


def _email_heading(
    context: Context,
    record: Record,
    notice: Screen,
    due_at: datetime,
    *,
    kind: Value,
    opening: Text,
) -> Heading:
    """Repeat the title and the facts of the first email, and add the deadline if they lack it."""
    record_type = type_of(context, record)
    title: Value = record_type.title(record)
    meta: list[Meta] = []
    if notice.email.heading:
        title = notice.email.heading.text
        meta += notice.email.heading.meta
    elif notice.heading:
        meta += notice.heading.meta

    late = None
    if due_at <= context.now:
        late = Text.of("reminder-late", day=dates.local_day(context, due_at))
    elif not any(fact.label in _DEADLINE_LABELS for fact in meta):
        meta.append(Meta(Icon.CLOCK, dates.due_time(context, due_at), Text("email-answer-by")))
    return Heading(
        title,
        eyebrow=joined(Text("email-kind-reminder"), kind),
        summary=lines(opening, late),
        meta=meta,
    )


def repeat_question(context: Context, record: Record) -> Screen:
    """Return the key facts of a record's notice and the buttons that answer it, if it has any.

    The facts are those under its title or, if there are none, its first `Facts`.
    """
    notice = type_of(context, record).build_notice(context, record)
    buttons = [button for button in notice.actions if button.kind in _ANSWER_KINDS]
    if notice.heading and notice.heading.meta:
        return screen(lines(*(fact.text for fact in notice.heading.meta)), buttons=buttons)
    facts = [block for block in notice.blocks if isinstance(block, Facts)]
    return screen(*facts[:1], buttons=buttons)
