"""The messages that tell what has happened to milestones and action items.

They name no person, so that erasing a person need not find them.
"""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.roadmap import callbacks, rules
from bot.features.roadmap.models import ActionItem, Stage
from bot.features.roadmap.rules import Event
from bot.features.roadmap.views import assignee_on_paper
from bot.framework.request import Context
from bot.framework.screen import Block, Button, Heading, Icon, Meta, Screen, Text, lines, screen

News = tuple[tuple[Event, ActionItem], ...]
"""What one person is told in one message."""

_MILESTONE_HEADING_KEYS = {
    Event.ASSIGNED: "news-milestone-assigned",
    Event.DONE: "news-milestone-done",
    Event.REOPENED: "news-milestone-reopened",
    Event.CANCELLED: "news-milestone-cancelled",
    Event.MOVED: "news-milestone-moved",
    Event.OVERDUE: "news-milestone-overdue",
    Event.SOON: "news-milestone-soon",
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
"""Other items are never announced as SOON or OVERDUE: their owners have reminders."""


def paragraph(event: Event, items: Sequence[ActionItem]) -> Text:
    """Return a heading for the event and a line for each item, of which there is at least one."""
    return Text.of("news-paragraph", heading=_heading(event, items), lines=_list(event, items))


def _heading(event: Event, items: Sequence[ActionItem]) -> Text:
    keys = _MILESTONE_HEADING_KEYS if items[0].is_milestone else _ACTION_HEADING_KEYS
    return Text.of(keys[event], count=len(items))


def _list(event: Event, items: Sequence[ActionItem]) -> Text:
    item_lines = []
    for item in items:
        item_lines.append(Text.of("news-line", text=item.text, details=_details(event, item)))
        if event is Event.DONE and item.is_milestone and item.result:
            item_lines.append(Text.of("news-result", result=item.result))
    return lines(*item_lines)


def _details(event: Event, item: ActionItem) -> Text:
    """Say whose an item is and when it is due. A missed date is not repeated once it is moved."""
    if event is Event.MOVED and item.notified_stage is not Stage.OVERDUE:
        return Text.of("news-moved", old=item.notified_due, due=item.due)
    return Text.of("news-details", event=str(event), due=item.due, who=assignee_on_paper(item))


def news_notice(context: Context, news: News, reasons: Sequence[Text]) -> Screen:
    """Return a message with this news, the `reasons` for its cancellations, and what comes next."""
    if len(news) == 1:
        event, item = news[0]
        blocks = _describe_one(context, event, item)
        button = Button(Text("record-open"), callbacks.ShowActionItem(item.id))
    else:
        blocks = _describe_several(news)
        button = Button(Text("roadmap-show"), callbacks.ShowRoadmap())
    return screen(*blocks, *reasons, _describe_next(context, news), buttons=[button])


def _describe_one(context: Context, event: Event, item: ActionItem) -> list[Block]:
    title = Text.of("news-title", heading=_heading(event, [item]), text=item.text)
    blocks: list[Block] = [Heading(title, meta=[Meta(Icon.MILESTONE, _details(event, item))])]
    if event is Event.DONE and item.is_milestone:
        if item.result:
            blocks.append(Text.of("news-result", result=item.result))
        if item.decision_id:
            decision = context.app.features.citations["decision"](context, item.decision_id)
            blocks.append(Text.of("action-done-by-decision", citation=decision.title))
    elif event in {Event.ASSIGNED, Event.SOON} and item.result:
        blocks.append(Text.of("news-expected", result=item.result))
    return blocks


def _describe_several(news: News) -> list[Block]:
    """Return a paragraph for each kind of event. If there is only one kind, it is the title."""
    items_by_event = {}
    for event in Event:
        items = [item for item_event, item in news if item_event is event]
        if items:
            items_by_event[event] = items
    if len(items_by_event) == 1:
        event, items = items_by_event.popitem()
        return [Heading(_heading(event, items)), _list(event, items)]
    blocks: list[Block] = [Heading(Text("news-several"))]
    for event, items in items_by_event.items():
        blocks.append(paragraph(event, items))
    return blocks


def _describe_next(context: Context, news: News) -> Text | None:
    """Name the milestone that follows those which were reached, if there are both."""
    reached = [item for event, item in news if event is Event.DONE and item.is_milestone]
    if not reached:
        return None
    milestones = context.store.action_items.list_milestones()
    following = rules.find_next(reached[-1], milestones, context.today)
    if following is None:
        return None
    who = assignee_on_paper(following)
    return Text.of("news-next", text=following.text, due=following.due, who=who)
