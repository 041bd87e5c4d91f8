"""Shows staff on a record's card how many organisations have got it and have answered."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.records import access, copies
from bot.framework.records.call_list import call_button
from bot.framework.records.declaration import type_of
from bot.framework.records.models import (
    Progress,
    Record,
    Subject,
)
from bot.framework.records.reminders import list_remind_button
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Aside,
    Button,
    ChatOnly,
    Figure,
    Figures,
    Group,
    Heading,
    NotInChat,
    Screen,
    Text,
)


def _count_progress(context: Context, record: Record) -> Progress:
    """Return the sums of what `_list_delivered` and `list_for` list, without loading their rows."""
    record_type = type_of(context, record)
    ids = record_type.messages.audience(context, record).organisation_ids
    progress = context.store.copies.count_progress(Subject.of(record), ids)
    if record_type.messages.notice or not progress.asked:
        return progress
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    reachable_ids = set(ids).difference(unreachable)
    count = len(reachable_ids)
    return replace(progress, total=len(ids), arrived=count, arrived_or_queued=count)


def with_progress(
    request: Request,
    record: Record,
    card: Screen,
    *,
    has_own_turnout: bool,
    is_correction_waiting: bool,
) -> Screen:
    """Add "27 of 30" for delivery and responses, the call list's button and "Remind".

    Only staff get them. If there is nothing to add, the very same `card` is returned.
    """
    if not request.actor.is_organiser or access.is_cancelled(request, record):
        return card
    record_type = type_of(request, record)
    progress = _count_progress(request, record)
    has_notice = record_type.messages.notice is not None
    if not progress.total or not (progress.asked or has_notice):
        return card

    figures = []
    bars = []
    if has_notice and not is_correction_waiting:
        figures.append(_share(Text("record-delivered"), progress.arrived, progress.total))
        bars.append(_delivery_bar(record, figures[-1], progress, is_brief=has_own_turnout))
    if progress.asked:
        answered_label = Text(record_type.responding.answered_label)
        figures.append(_share(answered_label, progress.answered, progress.asked))
        if not has_own_turnout:
            bars.append(_bar("record-share", figures[-1]))

    caption = Heading(Text("record-delivery") if has_notice else Text("record-responses"))
    if call := _follow_up_button(record, progress):
        caption = replace(caption, link=Button(call.label, call.callback))
        card = card.append_buttons(call.chat_only())
    card = card.append_buttons(*list_remind_button(request, record))
    return card.append(
        NotInChat(Aside(caption, Figures(figures, as_bars=True))),
        ChatOnly(Figures(bars)),
        Group(_warn_of_failed_post(request, record)),
    )


def _follow_up_button(record: Record, progress: Progress) -> Button | None:
    """Return the call list's button, named after its most urgent part; None if it is empty."""
    call = call_button(record)
    if progress.answered < progress.asked:
        return replace(call.as_primary(), count=progress.asked - progress.answered)
    if progress.entered:
        return replace(call, label=Text("call-list-entered-button"))
    if progress.arrived_or_queued < progress.total:
        return replace(call, label=Text("call-list-unreached-button"))
    return None


def _delivery_bar(record: Record, share: Figure, progress: Progress, *, is_brief: bool) -> Figure:
    if not progress.arrived and progress.arrived_or_queued == progress.total:
        return Figure(Text.of("record-sending", count=progress.total), "")
    if is_brief and progress.arrived == progress.total:
        return Figure(Text("record-delivered-to-all"), "")
    return _bar("record-delivered-to", share, type=Subject.of(record).type)


def _bar(key: str, share: Figure, **values: str) -> Figure:
    """Return a share as one phrase, which a chat writes after the bar."""
    phrase = Text.of(key, label=share.label, done=share.done, total=share.total, **values)
    return replace(share, label=phrase, number="", unit=None)


def _share(label: Text, done: int, total: int) -> Figure:
    return Figure(label, done, Text.of("of-total", total=total), done=done, total=total)


def _warn_of_failed_post(context: Context, record: Record) -> Text | None:
    if all(post.is_sent or post.is_pending for post in copies.list_posts(context, record)):
        return None
    return Text("record-post-failed")
