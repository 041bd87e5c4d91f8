"""Tells people what has happened to action items, in one message for all of them.

Each item remembers what was last told of it, and a job sends the difference: for milestones on
the next working morning, for other items once the editor has had time to correct them.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from functools import cache

from bot.features.roadmap import rules, views
from bot.features.roadmap.models import ActionItem, Stage
from bot.features.roadmap.rules import Event
from bot.framework.forms.questions import list_participants
from bot.framework.messages import MessageKind
from bot.framework.records import copies
from bot.framework.records.models import CORRECTION_WINDOW, Action, Audience, Subject
from bot.framework.request import Context, JobContext, Notification
from bot.framework.screen import Screen, Text, screen
from bot.lib.work_calendar import QUIET_HOURS_END

JOB = "notify of action items"
MILESTONES, OTHER_ITEMS = "milestones", "other items"
"""The keys of the job."""

NEWS = MessageKind("roadmap news", is_bulk=True, keeps_old_values=True)
WITHDRAWN = MessageKind("action item withdrawn", is_bulk=True)
ROADMAP = Subject("roadmap", 0)
"""The subject of a message about several items, which deleting one of them must not recall."""

News = tuple[tuple[Event, ActionItem], ...]


def list_owner_ids(context: Context, item: ActionItem) -> list[int]:
    """Return the participants that are to report on it; none until it is published."""
    if item.is_for_staff or item.has_owner_left or not item.published_on:
        return []
    if item.organisation_id:
        return [item.organisation_id]
    if item.body_id:
        return [each.organisation_id for each in context.store.bodies.list_members(item.body_id)]
    return list(list_participants(context))


def _list_assignee_ids(context: Context, item: ActionItem) -> set[int]:
    if item.person_id:
        return {item.person_id}
    return _list_people_ids(context, list_owner_ids(context, item))


def _list_people_ids(context: Context, organisation_ids: Sequence[int]) -> set[int]:
    addressees = context.store.copies.list_addressees(Audience(organisation_ids))
    return {each.person_id for each in addressees}


def schedule(context: Context, item: ActionItem, *, is_new: bool = False) -> None:
    """Arrange for a change to be told. A new action item is told at once, outside quiet hours."""
    if item.is_milestone:
        _schedule_morning(context)
        copies.schedule_posts(context, item)
    else:
        at = context.now if is_new else context.now + CORRECTION_WINDOW
        context.store.jobs.schedule(JOB, OTHER_ITEMS, context.app.calendar.next_sending_time(at))


def _schedule_morning(context: Context) -> None:
    morning = context.app.calendar.next_working_day_at(QUIET_HOURS_END, after=context.now)
    context.store.jobs.schedule(JOB, MILESTONES, morning)


def tell(job: JobContext) -> None:
    """Send each person one message, and come back every morning while a milestone is ahead."""
    is_morning = job.key == MILESTONES
    items = [
        each for each in job.store.action_items.list_to_tell() if each.is_milestone == is_morning
    ]
    news_by_person = _collect(job, items)
    build = cache(lambda news: _build_message(job, news))
    key, send_at = job.app.new_ref(), job.app.calendar.next_sending_time(job.now)
    notifications = []
    for person in job.store.copies.list_addressees(Audience(person_ids=[*news_by_person])):
        news = tuple(news_by_person[person.person_id])
        about = news[0][1] if len(news) == 1 else ROADMAP
        notifications.append(
            Notification(person, build(news), NEWS, key, not_before=send_at, about=about)
        )
    job.notify_each(notifications)
    _mark_told(job, items)
    if is_morning and any(item.is_open and item.due >= job.today for item in items):
        _schedule_morning(job)


def _collect(
    context: Context, items: Sequence[ActionItem]
) -> dict[int, list[tuple[Event, ActionItem]]]:
    """Return {person id: what is new to them}, with at most one event for each item."""
    everybody = cache(lambda: _list_people_ids(context, [*list_participants(context)]))
    news = defaultdict(list)
    for item in items:
        event, events = rules.find_event(item, context.today), {}
        if event and rules.is_news_for_everybody(item, event):
            events = dict.fromkeys(everybody(), event)
        elif event is Event.DONE and item.notified_stage is Stage.REPORTED:
            events = dict.fromkeys(context.store.organisers.list_ids(), event)
        elif event and item.is_assignee_notified:
            events = _for_assignees(context, item, event)
        if item.is_open and not (
            item.is_assignee_notified or item.is_backdated or item.is_reported
        ):
            events |= dict.fromkeys(_list_assignee_ids(context, item), Event.ASSIGNED)
        for person_id, own_event in events.items():
            if person_id != item.changed_by or own_event in {Event.SOON, Event.OVERDUE}:
                news[person_id].append((own_event, item))
    return news


def _for_assignees(context: Context, item: ActionItem, event: Event) -> dict[int, Event]:
    """Those who have reported on an item for everybody hear only of its cancellation."""
    if not item.is_for_everybody or event is Event.CANCELLED:
        return dict.fromkeys(_list_assignee_ids(context, item), event)
    responses = context.store.responses.list_for(Subject.of(item))
    reported_ids = {each.organisation_id for each in responses if each.answered_at}
    owing_ids = [id_ for id_ in list_owner_ids(context, item) if id_ not in reported_ids]
    own_event = Event.CLOSED if event is Event.DONE else event
    return dict.fromkeys(_list_people_ids(context, owing_ids), own_event)


def _build_message(context: Context, news: News) -> Screen:
    cancellations = (
        context.store.changes.find(Subject.of(item), Action.CANCELLED)
        for event, item in news
        if event is Event.CANCELLED
    )
    reasons = dict.fromkeys(each.new_value for each in cancellations if each)
    return views.news_message(news, *(Text.of("record-reason", reason=each) for each in reasons))


def _mark_told(context: Context, items: Sequence[ActionItem]) -> None:
    for item in items:
        told = replace(
            item,
            is_assignee_notified=not item.is_backdated,
            notified_stage=item.stage(context.today),
            notified_due=item.due,
        )
        if told != item:
            context.store.action_items.update(told)
            copies.schedule_posts(context, told)


def take_for_minutes(context: Context, meeting_id: int) -> dict[int, Text]:
    """Return {person id: the paragraph with their open items}, for the message with the minutes.

    The caller must send it: the items count as told.
    """
    of_meeting = context.store.action_items.list_for_meeting(meeting_id)
    items = [item for item in of_meeting if item.is_open and not item.is_milestone]
    by_person = defaultdict(list)
    for item in items:
        for person_id in _list_assignee_ids(context, item):
            by_person[person_id].append(item)
    _mark_told(context, [item for item in items if item.notified_stage is None])
    return {id_: views.news_paragraph(Event.ASSIGNED, own) for id_, own in by_person.items()}


def tell_withdrawn(context: Context, item: ActionItem, *, is_deleted: bool) -> None:
    """Tell those who knew of it as theirs. A deleted text is not quoted: it may be the mistake."""
    if not (item.is_open and item.is_assignee_notified):
        return
    text = Text.of("news-reassigned", text=item.text)
    context.notify_all(
        context.store.copies.list_addressees(
            Audience(person_ids=_list_assignee_ids(context, item))
        ),
        screen(Text.of("news-deleted", due=item.notified_due) if is_deleted else text),
        kind=WITHDRAWN,
        key=context.app.new_ref(),
        about=ROADMAP if is_deleted else item,
        exclude_id=context.actor_id,
        not_before=context.app.calendar.next_sending_time(context.now),
    )
