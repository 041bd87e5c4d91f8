"""The messages that tell what has happened to milestones and action items.

They name no person, so that erasing a person need not find them. The functions that a group's post
shares with them name no organisation either.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from enum import Enum, auto
from functools import partial

from bot.features.roadmap import callbacks, overview, past_events, rules, views
from bot.features.roadmap.models import ActionItem, ActionItemStage, Report
from bot.features.roadmap.rules import Event
from bot.features.roadmap.views import (
    assignee_in_sentence,
    assignee_on_paper,
    report_excerpt,
)
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.history import describe_reason
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import (
    Block,
    Button,
    Capitalised,
    ChatOnly,
    Closing,
    Facts,
    Group,
    Heading,
    Marker,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    Value,
    joined,
    lines,
    screen,
)

News = tuple[tuple[Event, ActionItem], ...]
"""What one person is told in one message."""


class Reader(Enum):
    """What the reader of the news of one item can do about it."""

    OWNER = auto()
    """Owes the report, and may give it."""
    STAFF = auto()
    OTHER = auto()


_DATED_NEWS_KEYS = {
    Event.OVERDUE: "news-was-due",
    Event.SOON: "news-due-soon",
    Event.REMINDER: "news-due-reminder",
}
"""A chat's first lines for one milestone, which have its date."""

LATE_PROMPTS = {
    Reader.OWNER: Text("news-late-for-owner"),
    Reader.STAFF: Text("news-late-for-staff"),
    Reader.OTHER: Text("news-says-overdue"),
}

_MILESTONE_HEADING_KEYS = {
    Event.ASSIGNED: "news-milestone-assigned",
    Event.DONE: "news-milestone-done",
    Event.REOPENED: "news-milestone-reopened",
    Event.CANCELLED: "news-milestone-cancelled",
    Event.MOVED: "news-milestone-moved",
    Event.OVERDUE: "news-milestone-overdue",
    Event.SOON: "news-milestone-soon",
    Event.REMINDER: "news-milestone-reminder",
}
"""CLOSED is missing: everybody hears that a milestone is DONE."""

_ACTION_HEADING_KEYS = {
    Event.ASSIGNED: "news-action-assigned",
    Event.DONE: "news-action-done",
    Event.CLOSED: "news-action-closed",
    Event.REOPENED: "news-action-reopened",
    Event.CANCELLED: "news-action-cancelled",
    Event.MOVED: "news-action-moved",
}
"""Other items are never SOON or OVERDUE: the framework reminds their owners."""

_MILESTONE_SENTENCE_KEYS = {
    Event.ASSIGNED: "news-says-assigned",
    Event.DONE: "news-says-done",
    Event.REOPENED: "news-says-reopened",
    Event.CANCELLED: "news-says-cancelled",
    Event.MOVED: "news-says-moved",
    Event.OVERDUE: "news-says-overdue",
    Event.SOON: "news-says-soon",
    Event.REMINDER: "news-says-reminder",
}

_ACTION_SENTENCE_KEYS = {
    Event.ASSIGNED: "news-says-assigned",
    Event.DONE: "news-says-action-done",
    Event.CLOSED: "news-says-cancelled",
    Event.REOPENED: "news-says-reopened",
    Event.CANCELLED: "news-says-cancelled",
    Event.MOVED: "news-says-moved",
}


def paragraph(event: Event, items: Sequence[ActionItem], heading: Text | None = None) -> Text:
    """Return a heading for the event and a line for each item, of which there is at least one."""
    item_lines = []
    for item in items:
        item_lines.append(Text.of("news-line", text=item.text, details=_details(event, item)))
    return Text.of(
        "news-paragraph", heading=heading or caption(event, items), lines=lines(*item_lines)
    )


def caption(event: Event, items: Sequence[ActionItem]) -> Text:
    """Say what has happened to these items, such as "Milestones reached"."""
    if _is_correction(event, items):
        return Text.of(
            "news-milestone-corrected", news=Text.of("news-milestone-done", count=len(items))
        )
    keys = _MILESTONE_HEADING_KEYS if items[0].is_milestone else _ACTION_HEADING_KEYS
    return Text.of(keys[event], count=len(items))


def _is_correction(event: Event, items: Sequence[ActionItem]) -> bool:
    """Return whether people already know that these are reached; see `keep_telling_choice`."""
    return event is Event.DONE and all(
        item.is_move_public and item.notified_stage is ActionItemStage.REPORTED for item in items
    )


def _sentence(event: Event, items: Sequence[ActionItem]) -> Text:
    if _is_correction(event, items):
        return Text("record-changed-opening")
    keys = _MILESTONE_SENTENCE_KEYS if items[0].is_milestone else _ACTION_SENTENCE_KEYS
    return Text.of(keys[event], count=len(items))


def _details(event: Event, item: ActionItem) -> Text:
    """Say whose an item is and when it is due."""
    if _names_old_date(event, item):
        return Text.of("news-moved", old=item.notified_due, due=item.due)
    if not _names_owner(item):
        return Text.of("news-details-no-owner", event=str(event), day=item.day)
    who = assignee_in_sentence(replace(item, person=None))
    return Text.of("news-details", event=str(event), due=item.day, who=who)


def _names_owner(item: ActionItem) -> bool:
    """Return False if it has no owner, or a decision completed it: that is the voters' work."""
    return not (item.is_unassigned or item.decision_id)


def _names_old_date(event: Event, item: ActionItem) -> bool:
    """Return whether the date has changed. A missed one is not repeated once it is moved."""
    return event is Event.MOVED and item.notified_stage is not ActionItemStage.OVERDUE


def _is_reopened_in_public(event: Event, item: ActionItem) -> bool:
    """Return whether everybody reads of it. They get no date, which may be new or missed."""
    return (
        event is Event.REOPENED
        and item.is_milestone
        and item.notified_stage is ActionItemStage.DONE
    )


def group_by_event(news: News) -> dict[Event, list[ActionItem]]:
    """Return the items of each event that occurs, in the order of `Event`."""
    items_by_event = {}
    for event in Event:
        items = [item for item_event, item in news if item_event is event]
        if items:
            items_by_event[event] = items
    return items_by_event


def news_notice(
    context: Context, news: News, reasons: Sequence[Text], reader: Reader = Reader.OTHER
) -> Screen:
    """Return a message with this news, the `reasons` for its cancellations, and what comes next."""
    buttons = [roadmap_button()]
    blocks: list[Block | None]
    if len(news) == 1:
        event, item = news[0]
        blocks = [
            ChatOnly(*_describe_in_chat(context, event, item, reader)),
            NotInChat(*_describe_in_letter(context, event, item)),
            explain_move(context, event, item),
        ]
        buttons = list_next_steps(context, event, item, reader)
        link = Button(Text("record-open"), callbacks.ShowActionItem(item.id))
    else:
        blocks = [*_describe_several(context, news)]
        link = Button(Text("roadmap-show"), callbacks.ShowRoadmap())
    blocks += [Group(*reasons), Closing(describe_next(context, news))]
    if any(event is Event.DONE and item.phase for event, item in news):
        milestones = context.store.action_items.list_milestones()
        progress = overview.progress_figure(milestones)
        if progress.done != progress.total:  # a full bar would say that the plan is complete
            blocks.append(ChatOnly(Closing(overview.progress_bar(milestones))))
    notice = screen(*blocks, buttons=[button.chat_only() for button in buttons])
    if len(news) > 1:
        notice = notice.introduced_for_email(kind=Text("menu-roadmap"))
    return notice.append_buttons(link.as_primary().not_in_chat()).marked(Marker.MILESTONE)


def reminder_part(context: Context, item: ActionItem) -> Screen:
    """Let an owner report straight from the chat's reminder of an action item."""
    expected = views.captioned(Text("action-expected"), item.result)
    buttons = [button.chat_only() for button in views.owner_buttons(context, item)]
    return screen(ChatOnly(*expected), buttons=buttons)


def list_next_steps(
    context: Context, event: Event, item: ActionItem, reader: Reader
) -> list[Button]:
    if reader is Reader.OWNER:
        return views.owner_buttons(context, item)
    if reader is Reader.STAFF and event in {Event.OVERDUE, Event.REMINDER}:
        close = Button(Text("action-done"), callbacks.MarkReached(item.id))
        return [close.as_primary(), Button(Text("record-edit"), EditRecord.of(item))]
    is_done_with_report = event is Event.DONE and item.is_reported
    if is_done_with_report and (reader is Reader.STAFF or _list_public_reports(context, item)):
        return [
            Button(Text("task-reported-button"), callbacks.ShowActionItem(item.id)),
            roadmap_button(),
        ]
    return [roadmap_button()]


def roadmap_button() -> Button:
    return Button(Text("menu-roadmap"), callbacks.ShowRoadmap())


def _describe_in_chat(
    context: Context, event: Event, item: ActionItem, reader: Reader
) -> list[Block | None]:
    first_line: Text | None = caption(event, [item])
    title: Value = Capitalised(item.text)
    day = None
    if event in _DATED_NEWS_KEYS:
        first_line = Text.of(_DATED_NEWS_KEYS[event], day=item.due)
    elif event is Event.DONE and item.is_milestone:
        if not _is_correction(event, [item]):
            first_line = None
        title = Text.of("news-reached", title=title)
        day = joined(Text("menu-roadmap"), item.done_on)
    elif item.is_open and not _is_reopened_in_public(event, item):
        day = _details(event, item)
    blocks: list[Block | None] = [
        first_line,
        Heading(title),
        lines(day, views.project_text(item)),
    ]
    if event is Event.DONE:
        blocks += views.captioned(Text("news-fact-result"), describe_result(context, item))
        for key, excerpt in _caption_report(context, item).items():
            blocks += views.captioned(Text(key), excerpt)
    elif item.is_open:
        blocks += views.captioned(Text("action-expected"), item.result)
    if reader is not Reader.OWNER and _names_owner(item):
        blocks.append(views.owner_line(replace(item, person=None)))
    if event is Event.OVERDUE:
        blocks.append(Closing(LATE_PROMPTS[reader]))
    return blocks


def _describe_in_letter(context: Context, event: Event, item: ActionItem) -> list[Block]:
    facts: dict[str, Value] = {}
    if event is Event.DONE:
        facts["news-fact-result"] = describe_result(context, item)
        facts |= _caption_report(context, item)
        facts["label-action_done_on"] = item.done_on
    elif event is Event.MOVED:
        facts["news-fact-new-due"] = item.due
    elif not _is_reopened_in_public(event, item):
        facts["label-action_due"] = item.due
    if _names_old_date(event, item):
        facts["news-fact-old-due"] = item.notified_due
    facts["news-fact-project"] = item.project
    if _names_owner(item):
        facts["news-fact-owner"] = assignee_on_paper(item)
    if event in {Event.ASSIGNED, Event.SOON, Event.REMINDER}:
        facts["action-expected"] = item.result
    heading = Heading(Capitalised(item.text), eyebrow=caption(event, [item]))
    return [heading, _sentence(event, [item]), Facts(facts)]


def _describe_several(context: Context, news: News) -> list[Block]:
    """Return a list for each kind of event. If there is only one kind, it is the title."""
    items_by_event = group_by_event(news)
    if len(items_by_event) == 1:
        event, items = items_by_event.popitem()
        table = Table(items, partial(_to_row, context, event))
        sentence: Block = NotInChat(_sentence(event, items))
        if event is Event.OVERDUE:
            sentence = Closing(_sentence(event, items))
        return [Heading(caption(event, items)), sentence, table]
    blocks: list[Block] = [Heading(Text("news-several")), NotInChat(Text("news-says-several"))]
    for event, items in items_by_event.items():
        to_row = partial(_to_row, context, event)
        blocks.append(Table(items, to_row, caption=caption(event, items)))
    return blocks


def _to_row(context: Context, event: Event, item: ActionItem) -> Row:
    details: list[Value] = [views.project_text(item)]
    if not _is_reopened_in_public(event, item):
        details += [_details(event, item), explain_move(context, event, item)]
    if event is Event.DONE:
        result: Value = describe_result(context, item)
        report = _find_public_report(context, item)
        if report and not result:
            result = report_excerpt(report)
            if report.is_entered:
                details.append(Text("news-report-is-entered"))
        if result:
            details.append(Text.of("news-result", result=result))
    return Row(Capitalised(item.text), details)


def explain_move(
    context: Context, event: Event, item: ActionItem, clean: Callable[[str], str] = str
) -> Text | None:
    """Return the untold reasons for an item's new date, oldest first, if that date is news."""
    reason_ids = {item.private_reason_id, item.public_reason_id} - {None}
    if not reason_ids or event not in {Event.MOVED, Event.ASSIGNED}:
        return None
    changes = reversed(context.store.changes.list_for(Subject.of(item)))
    reasons = {change.new_value: change for change in changes if change.id in reason_ids}
    texts: list[Text | None] = []
    for change in reasons.values():
        key = "news-new-reason" if any(texts) else "record-reason"
        texts.append(describe_reason([change], clean, key))
    return lines(*texts)


def describe_result(context: Context, item: ActionItem) -> Text | None:
    """Say what a milestone that is reached has brought; None if nothing is known.

    That is what staff entered, the decision that completed it, or the meeting that it stood for.
    It is never the expected result.
    """
    if not item.is_milestone:
        return None
    if item.achieved_result:
        return Text.of("as-is", text=item.achieved_result)
    if item.decision_id:
        decision = context.app.features.citations["decision"](context, item.decision_id)
        [words] = decision.details
        return Text.of("news-decided", words=words, citation=decision.title)
    if item.code == rules.ASSEMBLY_CODE and item.done_on:
        attended_count = past_events.count_attendance(context, item.done_on)
        if attended_count:
            return Text.of("news-assembly-held", count=attended_count)
    return None


def _caption_report(context: Context, item: ActionItem) -> dict[str, Value]:
    """Return {key of its caption: the start of the public report}; {} if there is none."""
    report = _find_public_report(context, item)
    if report is None:
        return {}
    key = "news-fact-entered-report" if report.is_entered else "news-fact-report"
    return {key: report_excerpt(report)}


def _find_public_report(context: Context, item: ActionItem) -> Report | None:
    """Return the owner's latest report on a milestone that all members may read, if any."""
    if item.decision_id:
        return None
    return next(iter(_list_public_reports(context, item)), None)


def _list_public_reports(context: Context, item: ActionItem) -> list[Report]:
    reports = context.store.action_items.list_reports(item.id)
    return [report for report in reports if item.shows_to_all(report)]


def describe_next(context: Context, news: News, clean: Callable[[str], str] = str) -> Text | None:
    """Name the milestone that follows those which were reached, if one is planned.

    One that has news of its own is not named again.

    Args:
        clean: Takes out of its typed text what the readers must not see.
    """
    reached = [item for event, item in news if event is Event.DONE and item.is_milestone]
    if not reached:
        return None
    milestones = context.store.action_items.list_milestones()
    ahead = rules.find_next(reached[-1], milestones, context.today)
    following = ahead or rules.find_next(reached[-1], milestones, date.min)
    if following is None or any(item.id == following.id for _event, item in news):
        return None
    # The date of a late one would say that it is late.
    key = "news-next" if ahead else "news-next-undated"
    return Text.of(key, text=clean(following.text), due=following.due)
