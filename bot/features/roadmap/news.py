"""Tells people what has happened to action items, in one message for all of them.

Each item remembers what was last told of it, and a job sends the difference: for milestones on
the next working morning, for other items once the editor has had time to correct them.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from functools import cache

from bot.features.roadmap import notices, rules
from bot.features.roadmap.models import ActionItem, Stage
from bot.features.roadmap.notices import News
from bot.features.roadmap.rules import Event
from bot.framework.forms.questions import list_participants
from bot.framework.messages import MessageKind
from bot.framework.records import copies
from bot.framework.records.models import CORRECTION_WINDOW, Action, Audience, Subject
from bot.framework.request import Context, JobContext, Notification
from bot.framework.screen import Heading, Screen, Text, screen
from bot.lib.work_calendar import QUIET_HOURS_END

JOB = "notify of action items"
MILESTONES = "milestones"
"""The key of the job that runs in the morning."""
OTHER_ITEMS = "other items"
"""The key of the job that runs soon after a change."""

NEWS = MessageKind("roadmap news", is_bulk=True, keeps_old_values=True)
WITHDRAWN = MessageKind("action item withdrawn", is_bulk=True)
ROADMAP = Subject("roadmap", 0)
"""The subject of a message about several items, which deleting one of them must not recall."""


def list_owner_ids(context: Context, item: ActionItem) -> list[int]:
    """Return the participants that are to report on it; none until it is published."""
    if item.is_for_staff or item.has_owner_left or not item.published_on:
        return []
    if item.organisation_id:
        return [item.organisation_id]
    if item.body_id:
        members = context.store.bodies.list_members(item.body_id)
        return [member.organisation_id for member in members]
    return list(list_participants(context))


def _list_assignee_ids(context: Context, item: ActionItem) -> set[int]:
    if item.person_id:
        return {item.person_id}
    return _list_people_ids(context, list_owner_ids(context, item))


def _list_people_ids(context: Context, organisation_ids: Sequence[int]) -> set[int]:
    addressees = context.store.copies.list_addressees(Audience(organisation_ids))
    return {addressee.person_id for addressee in addressees}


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
    candidates = job.store.action_items.list_to_tell()
    items = [item for item in candidates if item.is_milestone == is_morning]
    news_by_person = _collect_news(job, items)

    @cache  # most people get the same news
    def build_message(news: News) -> Screen:
        return _build_message(job, news)

    key = job.app.new_ref()
    send_at = job.app.calendar.next_sending_time(job.now)
    notifications = []
    for person in job.store.copies.list_addressees(Audience(person_ids=list(news_by_person))):
        news = tuple(news_by_person[person.person_id])
        _event, first_item = news[0]
        about = first_item if len(news) == 1 else ROADMAP
        notifications.append(
            Notification(person, build_message(news), NEWS, key, not_before=send_at, about=about)
        )
    job.notify_each(notifications)
    _mark_notified(job, items)

    if is_morning and any(item.is_open and item.due >= job.today for item in items):
        _schedule_morning(job)


def _collect_news(
    context: Context, items: Sequence[ActionItem]
) -> dict[int, list[tuple[Event, ActionItem]]]:
    """Return {person id: what is new to them}, with at most one event for each item."""

    @cache
    def list_everybody() -> set[int]:
        member_ids = _list_people_ids(context, list(list_participants(context)))
        return member_ids.union(context.store.organisers.list_ids())

    news = defaultdict(list)
    for item in items:
        event = rules.find_event(item, context.today)
        events_by_person = {}
        if event and rules.is_news_for_everybody(item, event):
            events_by_person = dict.fromkeys(list_everybody(), event)
        elif event is Event.OVERDUE:
            events_by_person = dict.fromkeys(context.store.organisers.list_ids(), event)
            events_by_person |= _for_assignees(context, item, event)
        elif event is Event.DONE and item.notified_stage is Stage.REPORTED:
            events_by_person = dict.fromkeys(context.store.organisers.list_ids(), event)
        elif event and item.is_assignee_notified:
            events_by_person = _for_assignees(context, item, event)

        awaits_report = item.is_open and not item.is_backdated and not item.is_reported
        if awaits_report and not item.is_assignee_notified:
            events_by_person |= dict.fromkeys(_list_assignee_ids(context, item), Event.ASSIGNED)

        for person_id, person_event in events_by_person.items():
            is_caused_by_time = person_event in {Event.SOON, Event.OVERDUE}
            if person_id != item.changed_by or is_caused_by_time:
                news[person_id].append((person_event, item))
    return news


def _for_assignees(context: Context, item: ActionItem, event: Event) -> dict[int, Event]:
    """Return {person id: event} for the assignees who should hear of an event.

    Those who have already reported on an item for everybody hear only of its cancellation.
    """
    if not item.is_for_everybody or event is Event.CANCELLED:
        return dict.fromkeys(_list_assignee_ids(context, item), event)
    responses = context.store.responses.list_for(Subject.of(item))
    reported_ids = {response.organisation_id for response in responses if response.answered_at}
    owner_ids = list_owner_ids(context, item)
    owing_ids = [owner_id for owner_id in owner_ids if owner_id not in reported_ids]
    if event is Event.DONE:
        event = Event.CLOSED
    return dict.fromkeys(_list_people_ids(context, owing_ids), event)


def _build_message(context: Context, news: News) -> Screen:
    """Return the message with this news, and once each reason for a cancellation in it."""
    reasons = []
    for event, item in news:
        if event is not Event.CANCELLED:
            continue
        cancellation = context.store.changes.find(Subject.of(item), Action.CANCELLED)
        if cancellation and cancellation.new_value not in reasons:
            reasons.append(cancellation.new_value)
    reason_lines = [Text.of("record-reason", reason=reason) for reason in reasons]
    return notices.news_notice(context, news, reason_lines)


def _mark_notified(context: Context, items: Sequence[ActionItem]) -> None:
    for item in items:
        notified = replace(
            item,
            is_assignee_notified=not item.is_backdated,
            notified_stage=item.stage(context.today),
            notified_due=item.due,
        )
        if notified != item:
            context.store.action_items.update(notified)
            copies.schedule_posts(context, notified)


def take_for_minutes(context: Context, meeting_id: int) -> dict[int, Text]:
    """Return {person id: the paragraph with their open items}, for the message with the minutes.

    The caller must send it: the items count as told.
    """
    items = _list_open_of_meeting(context, meeting_id)
    _mark_notified(context, [item for item in items if item.notified_stage is None])
    return describe_for_minutes(context, meeting_id)


def _list_open_of_meeting(context: Context, meeting_id: int) -> list[ActionItem]:
    of_meeting = context.store.action_items.list_for_meeting(meeting_id)
    return [item for item in of_meeting if item.is_open and not item.is_milestone]


def describe_for_minutes(context: Context, meeting_id: int) -> dict[int, Text]:
    """Return the paragraphs of `take_for_minutes` as they are now, and mark nothing as told."""
    by_person = defaultdict(list)
    for item in _list_open_of_meeting(context, meeting_id):
        for person_id in _list_assignee_ids(context, item):
            by_person[person_id].append(item)
    return {
        person_id: notices.paragraph(Event.ASSIGNED, assigned_items)
        for person_id, assigned_items in by_person.items()
    }


def tell_withdrawn(context: Context, item: ActionItem, *, is_deleted: bool) -> None:
    """Tell the assignees who knew of an open item that it was deleted or given to another.

    The text of a deleted item is not quoted, since it may have been the mistake.
    """
    if not (item.is_open and item.is_assignee_notified):
        return
    if is_deleted:
        title = Text("news-deleted-title")
        text = Text.of("news-deleted", due=item.notified_due)
    else:
        title = Text.of("news-reassigned-title", text=item.text)
        text = Text("news-reassigned")
    about = ROADMAP if is_deleted else item
    assignees = Audience(person_ids=_list_assignee_ids(context, item))
    context.notify_all(
        context.store.copies.list_addressees(assignees),
        screen(Heading(title), text),
        kind=WITHDRAWN,
        key=context.app.new_ref(),
        about=about,
        exclude_id=context.actor_id,
        not_before=context.app.calendar.next_sending_time(context.now),
    )
