"""Words the reminder of a request, from the facts and the answers of its notice."""

from __future__ import annotations

from datetime import datetime

from bot.framework import dates
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Record
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    ButtonKind,
    Capitalised,
    Facts,
    Heading,
    Icon,
    Meta,
    Options,
    Screen,
    Text,
    Value,
    joined,
    lines,
    screen,
)

_DEADLINE_LABELS = (Text("email-deadline"), Text("email-answer-by"))


def build_reminder(
    context: Context, record: Record, due_at: datetime, remainder: Text | None = None
) -> Screen:
    """Build the reminder; `remainder` says what is left for one who has answered a part."""
    record_type = type_of(context, record)
    notice = _build_notice(context, record)
    until = dates.until_time(context, due_at)
    question = _extract_question(notice, omitted_fact=Capitalised(until))
    if due_at > context.now:
        deadline = Text.of("reminder-until", until=until)
    else:
        day = dates.short_day(context, dates.local_day(context, due_at))
        deadline = Text.of("reminder-late", day=day)
    addition = record_type.responding.reminder_part(context, record)
    answers = _build_answers(context, record, question)
    kind: Value = record_type.label
    if addition.email_heading:
        kind = addition.email_heading.eyebrow
    title = Text.of("reminder-title", title=record_type.title(record))
    opening: Text | None = Text.of("reminder-due", type=record_type.name, deadline=deadline)
    email_opening = Text.of("email-reminder", type=record_type.name)
    if remainder:
        opening = lines(remainder, deadline)
        email_opening = remainder
    reminder = screen(
        Heading(title),
        opening,
        *question.blocks,
        *addition.blocks,
        *answers.blocks,
        buttons=[*answers.buttons, *addition.buttons],
    )
    return reminder.reworded_for_email(
        _email_heading(context, record, notice, due_at, kind=kind, opening=email_opening),
        *[block for block in question.blocks if isinstance(block, Facts)],
        *(addition.email_body or addition.blocks),
        subject=title,
    )


def offer_answers(context: Context, record: Record) -> Screen:
    """Return the options and buttons that answer a record, and the button that opens it."""
    return _build_answers(context, record, repeat_question(context, record))


def _build_answers(context: Context, record: Record, question: Screen) -> Screen:
    answers = [button for button in question.buttons if button.kind is ButtonKind.OPTION]
    buttons = [button for button in question.buttons if button not in answers]
    buttons.append(Button(Text("record-open"), type_of(context, record).show(record.id)))
    options = None
    if answers:
        options = Options(None, answers, is_ballot=answers[0].is_ballot_option)
    return screen(options, buttons=buttons)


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
    if notice.email_heading:
        title = notice.email_heading.text
        meta += notice.email_heading.meta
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
    return _extract_question(_build_notice(context, record))


def _build_notice(context: Context, record: Record) -> Screen:
    build_notice = type_of(context, record).messages.notice
    if build_notice is None:
        return screen()
    return build_notice(context, record)


def _extract_question(notice: Screen, omitted_fact: Value = None) -> Screen:
    """Do what `repeat_question` says, without a fact that the caller states itself."""
    facts = [block for block in notice.blocks if isinstance(block, Facts)]
    answer_kinds = {ButtonKind.PRIMARY, ButtonKind.OPTION, ButtonKind.FALLBACK}
    buttons = [button for button in notice.actions if button.kind in answer_kinds]
    heading = notice.heading
    if heading is None or not heading.meta:
        return screen(*facts[:1], buttons=buttons)
    kept = [fact.text for fact in heading.meta if fact.text != omitted_fact]
    if not kept:
        return screen(buttons=buttons)
    return screen(lines(*kept), buttons=buttons)
